"""Work out who casts each member's vote, who has yet to vote, and whether a member can replace their deputy's vote.

Start with `map_voters`, which requests, reminders and receipts all read. No one is asked for a vote that would not
count.
"""

from dataclasses import replace
from typing import NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import are_deputies_voteless, get_deputy_limit
from bot.rules.decision.franchise import build_roll, build_sets, find_voteless
from bot.rules.decision.quorum import resolve_rules
from bot.rules.decision.rights import can_cast_free_proxy, split_alternates
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Capacity, Channel, Record
from bot.rules.forecast.certainty import still_to_come
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import not_met
from bot.services.participants.cover import is_absence_recorded
from bot.services.participants.decision_roles import Right, doubled_seats
from bot.services.results.facts import DecisionFacts, find_second_votes, has_binding_vote
from bot.services.results.rules_input import build_alternates, build_record, load_facts
from storage.facts import CastBallotFact, Decision, LodgedProxy, Nomination, OfferState, Statement
from storage.message_keys import make_key, name_vote_reminder
from storage.transaction import Transaction

MEMBER_RESTORED = "member-restored"
"""A deputy's vote gave way to the member's earlier one."""


class Voter(NamedTuple):
    """Who casts one seat's vote on one piece of business. It reveals no choice."""

    member: str
    person: str
    """The member or deputy who is asked for a ballot. Empty if it is left to a proxy, or no one is in the room."""
    deputy: str = ""
    """The deputy who may vote in the member's place."""
    deputies: tuple[str, ...] = ()
    """Every deputy who may vote, including standing ones, who act alongside their member."""
    proxy: LodgedProxy | None = None
    """The free proxy that applies."""

    @property
    def reserve(self) -> str:
        """The proxy's holder, if a deputy comes before them."""
        return self.proxy.holder_person if self.proxy and self.deputy else ""


def map_voters(terms: Terms, facts: DecisionFacts) -> dict[str, Voter]:
    """Return who casts the vote of each voting seat that is filled, whether or not they have done so.

    A member who is in the room comes first, then their instruction, then a deputy who may vote on this business, and
    then the holder of a free proxy. A member who has none of these is asked themselves. The rules count in this order.
    """
    over = find_seats_over_limit(terms, facts)
    deputies, proxies = _map_deputies(terms, facts, over), _map_free_proxies(facts)
    instructed = {
        proxy.grantor for proxy in facts.proxies_in_force if proxy.grantor not in proxies and proxy.instruction
    }
    there = {} if facts.room is None else facts.room.there
    voters = {}
    for seat, member in facts.holders.items():
        if seat not in terms.voters or (member is None and seat not in there):
            continue
        able, proxy = deputies.get(seat, ()), proxies.get(seat)
        covering = (offer.person for offer in able if seat in there or not offer.standing)
        deputy = "" if seat in instructed else next(covering, "")
        if facts.room is None:
            person = deputy or ("" if proxy or seat in instructed else member)
        else:
            person = there.get(seat, "")
            if person and not deputy and seat not in over:  # The rules use no proxy for a seat that is occupied.
                proxy = None
        voters[seat] = Voter(member or "", person or "", deputy, tuple(offer.person for offer in able), proxy)
    return voters


def map_reserves(terms: Terms, facts: DecisionFacts) -> dict[str, Voter]:
    """Return the voter of each seat that has a proxy in reserve."""
    voters = map_voters(terms, facts) if facts.proxies and facts.nominations else {}
    return {seat: voter for seat, voter in voters.items() if voter.reserve}


def _map_deputies(terms: Terms, facts: DecisionFacts, over_limit: frozenset[str]) -> dict[str, list[Nomination]]:
    """Return, by seat, the deputies who may read the business and vote on it. One for this vote alone comes first."""
    deputies: dict[str, list[Nomination]] = {}
    if not facts.nominations or are_deputies_voteless(terms):
        return deputies
    ruled, room = facts.ruled, facts.room
    for offer in sorted(facts.nominations, key=lambda offer: offer.mandate is not None):
        if offer.state is not OfferState.ACCEPTED or (room is not None and room.there.get(offer.seat) != offer.person):
            continue
        has_vote = offer.authority is not False and offer.seat not in over_limit
        is_barred = offer.seat in ruled.barred({offer.seat: offer.person}, acting=True)
        if has_vote and not is_barred and offer.person not in facts.unconfirmed:
            deputies.setdefault(offer.seat, []).append(offer)
    return deputies


def _map_free_proxies(facts: DecisionFacts) -> dict[str, LodgedProxy]:
    """Return, by seat, each free proxy that has been cast, or whose holder is still a member."""
    free = [proxy for proxy in facts.proxies if proxy.state is OfferState.ACCEPTED and proxy.instruction is None]
    if not free:
        return {}
    sitting, cast = set(facts.holders.values()), {vote.proxy for vote in facts.proxy_votes}
    return {proxy.grantor: proxy for proxy in free if proxy.id in cast or proxy.holder_person in sitting}


def find_voteless_present(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats that have someone at the meeting, but no ordinary vote. It is empty between meetings."""
    if facts.room is None or not (terms.tie.only_vote or facts.acting):
        return frozenset()
    return find_voteless(terms, build_record(facts)).intersection(facts.room.there)


def find_instructed_seats(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats in which the member's instructed vote counts, so that a deputy has none."""
    if not any(proxy.is_binding for proxy in facts.proxies):
        return frozenset()
    return build_roll(terms, build_record(facts)).instructed


def is_response_needed(terms: Terms, decision: Decision) -> bool:
    """Return whether the deputy of a member who has instructed a vote adds to the quorum only by responding."""
    if decision.channel is Channel.MEETING or terms.alternates is None or terms.proxies is None:
        return False
    return terms.alternates.counts_as_present and not terms.proxies.counts_as_present


def explain_instructed(terms: Terms, seat: str) -> Finding:
    return not_met(terms, "member-has-instructed", "proxies", seat=seat)


def check_instructed(tx: Transaction, decision: Decision, terms: Terms, right: Right) -> Finding | None:
    """Return a `Finding` if this is a deputy who has nothing to add, because their member's instructed vote counts."""
    if right.capacity is Capacity.SELF or is_response_needed(terms, decision):
        return None
    is_instructed = has_binding_vote(tx, decision, right.seat)
    is_instructed = is_instructed and right.seat in find_instructed_seats(terms, load_facts(tx, decision))
    return explain_instructed(terms, right.seat) if is_instructed else None


def find_seats_over_limit(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats in which a deputy's vote does not count, or would not, because others were named first."""
    if get_deputy_limit(terms) is None or not (facts.nominations or facts.acting):
        return frozenset()
    over = frozenset(deputy.seat for deputy in split_alternates(terms, build_record(facts))[1])
    return over if facts.room is not None else over | _find_seats_without_place(terms, facts)


def _find_seats_without_place(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats whose deputy has not voted between meetings, and has no place left.

    A deputy who is covering, or has been asked to, keeps their place before they vote. Otherwise they would displace a
    vote that had already been accepted.
    """
    offers = tuple(
        replace(offer, state=OfferState.ACCEPTED) if offer.state is OfferState.OFFERED else offer
        for offer in facts.nominations
    )
    facts = replace(facts, nominations=offers)
    record = build_record(facts)
    acting = frozenset(deputy.seat for deputy in record.alternates)
    waiting = {offer.seat for offer in offers if offer.state is OfferState.ACCEPTED} - facts.responded
    named = build_alternates(facts, acting | waiting, until=None)
    covering = waiting.intersection(facts.alternates) - facts.recused
    placed = acting | {deputy.seat for deputy in named if deputy.seat in covering and not deputy.attends}

    def has_no_place(seat: str) -> bool:
        rivals = tuple(deputy for deputy in named if deputy.seat in placed or deputy.seat == seat)
        return any(deputy.seat == seat for deputy in split_alternates(terms, replace(record, alternates=rivals))[1])

    return frozenset(filter(has_no_place, waiting))


def explain_deputy_limit(terms: Terms) -> Finding:
    return not_met(terms, "too-many-deputies", "alternates", number=get_deputy_limit(terms) or 0)


def check_second_vote(tx: Transaction, decision: Decision, terms: Terms, right: Right) -> Finding | None:
    """Return a `Finding` if this is a deputy at a meeting whose member already counts in another seat."""
    if right.capacity is Capacity.SELF or decision.channel is not Channel.MEETING:
        return None
    if right.seat not in doubled_seats(terms, tx.electorate(decision.id), decision):
        return None
    is_second = right.seat in find_second_votes(load_facts(tx, decision))
    return not_met(terms, "doubled", "membership", seats=(right.seat,)) if is_second else None


def check_deputy_limit(tx: Transaction, decision: Decision, terms: Terms, right: Right) -> Finding | None:
    """Return a `Finding` if this is a deputy whose vote would not count, because of the limit on deputies."""
    if right.capacity is Capacity.SELF or get_deputy_limit(terms) is None:
        return None
    is_over = right.seat in find_seats_over_limit(terms, load_facts(tx, decision))
    return explain_deputy_limit(terms) if is_over else None


def map_awaited_proxies(terms: Terms, facts: DecisionFacts) -> dict[LodgedProxy, Voter]:
    """Return each free proxy that has yet to be cast and could count, even if voting has not begun, with its voter.

    There are none once a meeting has ended.
    """
    room = facts.room
    if not facts.proxies or (room is not None and room.has_dispersed):
        return {}
    settled = facts.answered.keys() | facts.recused | {vote.seat for vote in facts.proxy_votes}
    return {
        voter.proxy: voter
        for seat, voter in map_voters(terms, facts).items()
        if voter.proxy and seat not in settled and not (room is not None and voter.deputy)
    }


def map_unused_proxies(terms: Terms, facts: DecisionFacts) -> dict[LodgedProxy, Voter]:
    """Return those of the awaited proxies whose holders can cast them now."""
    castable = {proxy.id for proxy in list_uncast_proxies(facts)}
    awaited = map_awaited_proxies(terms, facts) if castable else {}
    return {proxy: voter for proxy, voter in awaited.items() if proxy.id in castable}


def list_uncast_proxies(facts: DecisionFacts) -> tuple[LodgedProxy, ...]:
    """Return the free proxies whose holders could choose a vote and have not, whether or not they are asked to."""
    if facts.consenting or facts.discussing or facts.needs_no_vote or facts.unnamed:
        return ()
    room, free = facts.room, _map_free_proxies(facts)
    return tuple(
        proxy
        for proxy in facts.proxies_in_force
        if proxy.instruction is None and proxy.grantor in free
        if proxy.grantor not in facts.answered and proxy.grantor not in facts.recused
        if room is None or can_cast_free_proxy(proxy.holder, room.there, room.sent)
    )


def find_proxied_seats(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats whose vote has been cast by proxy and would count if the vote closed now."""
    return frozenset(build_roll(terms, build_record(facts)).proxied if facts.proxies_in_force else ())


def act_owed(terms: Terms, facts: DecisionFacts) -> str:
    """Return the response that members are asked for: "vote", "consent" or "consent-or-block"."""
    if not facts.consenting:
        return "vote"
    return "consent-or-block" if terms.consensus is not None and terms.consensus.block else "consent"


def owing(terms: Terms, facts: DecisionFacts) -> tuple[tuple[str, str], ...]:
    """Return (seat, person) for each member or deputy whose ballot is awaited.

    At a meeting, those present are listed until it ends, even if they had given a proxy. A seat is left out if it is
    recused, or its organisation has already voted.
    """
    room = facts.room
    if facts.discussing or facts.needs_no_vote or facts.unnamed or (room and (room.agreed or room.has_dispersed)):
        return ()
    settled = facts.responded | facts.recused | spoken_for(terms, facts)
    if room is None:
        settled |= facts.lapses.voteless.keys() | find_seats_voted_elsewhere(facts)
    else:
        settled |= find_voteless_present(terms, facts) | find_second_votes(facts)
    voters = map_voters(terms, facts).items()
    return tuple((seat, voter.person) for seat, voter in voters if voter.person and seat not in settled)


def find_seats_voted_elsewhere(facts: DecisionFacts) -> frozenset[str]:
    """Return the unused seats whose member has cast their one vote in another seat, and has no deputy in this one."""
    voters = {ballot.cast_by for ballot in facts.ballots} | {
        response.person for response in facts.consensus.values() if facts.consenting
    }
    seats = frozenset(seat for seat, person in facts.holders.items() if person in voters)
    return seats.difference(facts.responded, facts.alternates)


def list_outstanding_votes(terms: Terms, facts: DecisionFacts) -> tuple[str, ...]:
    """Return the seats whose vote on a motion can still be cast and count: in person, by an alternate or by free proxy.

    An organisation's vote is settled only once its lead has voted. No choice is read, so the answer reveals none.
    """
    if facts.room is None or facts.room.agreed or facts.unnamed:
        return ()
    record = build_record(facts)
    able = {seat for seat, person in facts.room.there.items() if person not in facts.ruled.people | facts.unconfirmed}
    able -= find_voteless(terms, record)
    able |= {proxy.grantor for proxy in list_uncast_proxies(facts) if proxy.grantor not in facts.room.there}
    if terms.ballots.unit == "organisation":
        voted = facts.answered.keys() - build_roll(terms, record).refused.keys()
        able -= {seat.id for seat in terms.seats if terms.leads.get(seat.organisation or "") in voted}
    return tuple(seat for seat in still_to_come(terms, record) if seat in able)


def list_other_deputies(terms: Terms, facts: DecisionFacts) -> tuple[tuple[str, str], ...]:
    """Return (seat, person) for each deputy who could cast an outstanding vote, but whom `owing` does not name.

    These are mainly standing deputies, who are asked alongside their member. At a meeting only those present vote.
    """
    if not facts.nominations or facts.room is not None or facts.discussing:
        return ()
    owed = owing(terms, facts)
    seats = {seat for seat, _ in owed} | (facts.ruled.for_alternates - facts.responded)
    seats |= _find_awaited_for_quorum(terms, facts)
    voters = map_voters(terms, facts).items()
    deputies = dict.fromkeys((seat, deputy) for seat, voter in voters if seat in seats for deputy in voter.deputies)
    return tuple(deputy for deputy in deputies if deputy not in owed)


def _find_awaited_for_quorum(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats with an instructed vote in which a deputy's response could help to meet the quorum."""
    if not is_response_needed(terms, facts.decision) or facts.needs_no_vote:
        return frozenset()
    seats = find_instructed_seats(terms, facts) - facts.responded
    return seats if seats and not _is_quorate(terms, build_record(facts)) else frozenset()


def _is_quorate(terms: Terms, record: Record) -> bool:
    sets = build_sets(terms, build_roll(terms, record))
    return bool(resolve_rules(terms, terms.decision_class(record.decision_class), record, sets).quorum.met)


def list_asked(terms: Terms, facts: DecisionFacts) -> tuple[tuple[str, str], ...]:
    """Return (seat, person) for everyone who is asked for an outstanding vote, deputies included."""
    return (*owing(terms, facts), *list_other_deputies(terms, facts))


def spoken_for(terms: Terms, facts: DecisionFacts) -> frozenset[str]:
    """Return the seats whose organisation has cast its one vote, except the lead, whose vote would override it.

    Between meetings, responses also count towards the quorum, so no seat is returned until the quorum is met.
    """
    if terms.ballots.unit != "organisation" or facts.consenting or not (facts.ballots or facts.proxies):
        return frozenset()
    record = build_record(facts)
    if facts.room is None and not _is_quorate(terms, record):
        return frozenset()
    counted = build_roll(terms, record)
    leads = frozenset(terms.leads.values())
    return frozenset(seat.id for seat in terms.seats if seat.organisation in counted.votes and seat.id not in leads)


def reminder_key(kind: str, decision: Decision, about: str, slot: str) -> str:
    """Return a reminder's deduplication key. It changes if the deadline moves, so the reminder is sent again."""
    key = make_key(kind, name_vote_reminder(decision.id, about, slot))
    if not (decision.money_class or decision.extended_at or decision.chair_extended_at) or decision.closes_at is None:
        return key
    until = f"{decision.closes_at.astimezone(ZoneInfo(decision.zone)):%Y-%m-%dT%H:%M}"
    has_moved = not decision.closes_as_entered.startswith(until)
    return make_key(kind, name_vote_reminder(decision.id, about, slot, until)) if has_moved else key


def get_voter(vote: CastBallotFact | Statement) -> str:
    return vote.person if isinstance(vote, Statement) else vote.cast_by


def find_member_covered(tx: Transaction, decision: Decision, vote: CastBallotFact | Statement) -> str | None:
    """Return the member on whose behalf a deputy voted or responded. It is never that member's successor."""
    if vote.capacity is not Capacity.ALTERNATE:
        return None
    if decision.channel is Channel.MEETING:  # There, whoever took the attendance may have entered the deputy.
        return next((elector.person for elector in tx.electorate(decision.id) if elector.seat == vote.seat), None)
    own = [n for n in tx.nominations(decision=decision.id) if (n.seat, n.person) == (vote.seat, get_voter(vote))]
    return own[-1].nominated_by if own else None


def can_replace_deputy_vote(
    tx: Transaction, decision: Decision, terms: Terms, vote: CastBallotFact | Statement, member: str
) -> bool:
    """Return whether a member's own vote would replace this one. At a meeting, a deputy's vote stands.

    If the terms forbid changing a vote, it can be replaced only if an officer, and not the member, started the cover.
    """
    if decision.channel is Channel.MEETING or find_member_covered(tx, decision, vote) != member:
        return False
    if isinstance(vote, Statement) or terms.ballots.may_change or is_only_response(tx, decision, vote):
        return True
    return is_absence_recorded(tx, decision.body, vote.seat, vote.cast_at)


def is_only_response(tx: Transaction, decision: Decision, vote: CastBallotFact | Statement) -> bool:
    """Return whether a deputy's vote counts only towards the quorum, because their member's instructed vote counts."""
    if vote.capacity is not Capacity.ALTERNATE or not has_binding_vote(tx, decision, vote.seat):
        return False
    return vote.seat in find_instructed_seats(tx.terms_on(decision), load_facts(tx, decision))
