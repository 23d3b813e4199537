"""The roll of a meeting: who may vote, who is present, who acts for whom, and who took part in each result."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.conduct.actors import are_deputies_voteless, get_deputy_limit
from bot.rules.conduct.meetings import may_take_chair
from bot.rules.conduct.votes import may_give_proxy
from bot.rules.decision.franchise import build_roll
from bot.rules.decision.money import find_current_class
from bot.rules.decision.participation import NO_LAPSES
from bot.rules.decision.rights import can_cast_free_proxy, split_alternates
from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import EDITION, FOURTH_EDITION, Alternate, Capacity, Channel, Choice, MeetingVote, Record
from bot.rules.terms.offices import list_officer_seats, map_second_seats
from bot.rules.terms.parts import Terms
from bot.services.matters.headings import find_scope
from bot.services.matters.interests import MatterInterest, list_interests, list_item_interests
from bot.services.participants.attendance import map_deputies_at, map_nominees, not_sent, only_attends, unsent
from bot.services.participants.attendance_history import begun_for, lapsed_by
from bot.services.participants.contacts import find_unconfirmed, is_unconfirmed_on
from bot.services.participants.cover import drop_wider_proxies, lasts, list_accepted_cover
from bot.services.participants.decision_roles import Room, doubled_seats
from bot.services.participants.meeting_facts import MeetingFacts, carry_proxy, map_carried_seats, map_present_seats
from bot.services.participants.meeting_roles import (
    has_changed_hands,
    list_ended_since,
    load_meeting,
    put_there,
    without_unconfirmed_nominee,
)
from bot.services.participants.proxy_instructions import add_unheld, apply_instructions
from bot.services.participants.recusals import as_conflict, list_withdrawn_on
from bot.services.participants.seats import as_at_meeting, judged_as_of, reseat_cover, seated_at, terms_on
from bot.services.results.facts import DecisionFacts, date_namings
from bot.services.results.ratification_votes import MeetingAsked, find_ratification_item
from bot.services.results.rules_input import build_record
from bot.services.results.voters import find_instructed_seats
from storage.facts import (
    AgendaItem,
    Decision,
    Elector,
    ItemConflict,
    LodgedProxy,
    Mandate,
    MandateKind,
    Meeting,
    Nomination,
    OfferState,
)
from storage.transaction import Transaction

# The roll of a meeting: who may vote, who is present, who acts for whom, the proxies held and who is in the chair.
# A roll is the facts that a motion would start with if it were put now. `build_record` converts them as for a real
# motion, so a count taken before a vote, or for a ratification, cannot differ from the count of the vote itself.


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingRoll:
    """The roll of one meeting, for one matter or for the meeting as a whole."""

    meeting: MeetingFacts
    facts: DecisionFacts

    def to_record(self, decision_class: str = "", attempt: int = 1) -> Record:
        """Return the input of `decide` for a motion of this class (by default the first), before anyone has voted."""
        name = decision_class or self.facts.decision.decision_class
        record = build_record(self.facts)
        return replace(record, decision_class=name, attempt=attempt, had_quorum=name in self.meeting.begun)

    @property
    def recused_members(self) -> frozenset[str]:
        """The seats whose own member is ruled out, even if an alternate may vote instead."""
        return self.facts.ruled.seats

    @property
    def ruled_out(self) -> frozenset[str]:
        """The seats in which the person present, or else the member, may take no part."""
        record = self.to_record()
        barred_alternates = {alternate.seat for alternate in record.alternates if alternate.recused}
        return build_roll(self.meeting.terms, record).recused | barred_alternates

    @property
    def ruled_out_people(self) -> frozenset[str]:
        """The people present in those seats, including a deputy who is barred by the ruling on their member."""
        return frozenset(self.meeting.there[seat] for seat in self.ruled_out if seat in self.meeting.there)

    @property
    def unconfirmed_seats(self) -> frozenset[str]:
        """The seats whose deputy is there but does not count, because their address is not confirmed."""
        return frozenset(seat for seat, person in self.meeting.there.items() if person in self.facts.unconfirmed)

    @property
    def instructed_seats(self) -> tuple[str, ...]:
        """The seats whose proxy has an instruction that would count."""
        record = self.to_record()
        counted = build_roll(self.meeting.terms, record).proxied
        return tuple(proxy.grantor for proxy in record.proxies if proxy.grantor in counted)

    @property
    def possible_chairs(self) -> tuple[str, ...]:
        """The seats that can take over the chair: those with an office if any, then members, then alternates."""
        meeting, terms, ruled_out = self.meeting, self.meeting.terms, self.ruled_out
        taking_part = meeting.there.keys() - ruled_out - self.unconfirmed_seats
        present = [seat.id for seat in terms.seats if seat.id in taking_part]
        officers = meeting.officers.values()
        able = tuple(seat for seat in present if seat in officers or may_take_chair(terms, seat))
        members = tuple(seat for seat in able if meeting.there[seat] == meeting.holders.get(seat))
        return tuple(seat for seat in officers if seat in members) or members or able

    @property
    def needs_hand_over(self) -> bool:
        """Whether the person in the chair is ruled out, and someone can take over."""
        return self.meeting.chair_seat in self.ruled_out and bool(self.possible_chairs)


def take_roll(
    tx: Transaction,
    meeting: MeetingFacts,
    item: AgendaItem | None = None,
    interests: Iterable[MatterInterest | ItemConflict] | None = None,
    *,
    unconfirmed: frozenset[str] | None = None,
) -> MeetingRoll:
    """Take the roll for an agenda item or, without one, for the meeting as a whole.

    The interests are those in the item's scope, with their current rulings, unless `interests` gives others.
    Likewise, `unconfirmed` replaces the deputies whose address keeps them out of a confidential item.
    """
    item_id, closed_at = item.id if item else "", meeting.sitting.closed_at
    if interests is None:
        interests = list_item_interests(tx, item) if item else ()
    stand_ins = put_there(
        tx, meeting.terms, meeting.meeting.id, meeting.holders, closed_at, item=item_id, answers=meeting.nominee_answers
    )
    if unconfirmed is None:
        unconfirmed = find_unconfirmed_at(tx, meeting, item)
    at_item = replace(meeting.at_item(item_id), put_there=stand_ins)
    scope = find_scope(tx, item) if item else None
    mandates = apply_instructions(tx, list_mandates(tx, meeting), meeting.meeting.id, scope)
    roll = assemble_roll(at_item, interests, mandates, unconfirmed=unconfirmed)
    # Until the member answers, a deputy counts here. Whatever depends on that waits when it is recorded.
    sendings = tx.sendings(meeting.meeting.id) if roll.facts.nominations else ()
    answers = tuple(sending for sending in sendings if sending.sent is not None and not sending.stand_in)
    return replace(roll, facts=replace(roll.facts, sendings=answers)) if answers else roll


def find_unconfirmed_at(tx: Transaction, meeting: MeetingFacts, item: AgendaItem | None) -> frozenset[str]:
    """Return the deputies present whose email address keeps them out of an item, because it is confidential."""
    if item is None or find_scope(tx, item).confidential is None:
        return frozenset()
    deputies = (person for seat, person in meeting.there.items() if person != meeting.holders.get(seat, person))
    return frozenset(person for person in deputies if find_unconfirmed(tx, meeting.body.id, person))


def list_mandates(tx: Transaction, meeting: MeetingFacts) -> list[Mandate]:
    """Return the deputies and proxies that are in force at a meeting, and the named deputies who could attend."""
    at = judged_as_of(meeting.meeting, meeting.sitting.closed_at or tx.now())
    cover = [*list_accepted_cover(tx, meeting.body.id), *list_ended_since(tx, meeting.meeting, meeting.sitting)]
    cover = [mandate for mandate in reseat_cover(tx, cover, meeting.holders) if _is_in_force(meeting, mandate, at)]
    return add_unheld(tx, drop_wider_proxies(cover), meeting.meeting, meeting.holders)


def assemble_roll(
    meeting: MeetingFacts,
    interests: Iterable[MatterInterest | ItemConflict] = (),
    mandates: Iterable[Mandate] = (),
    *,
    unconfirmed: frozenset[str] = frozenset(),
) -> MeetingRoll:
    """Build the roll from facts that are already loaded. `mandates` must be in force."""
    mandates = sorted(mandates, key=lambda mandate: (not mandate.only_when_away, mandate.given_at, mandate.id))
    holders = meeting.holders
    electorate = tuple(Elector(seat=seat, person=person) for seat, person in holders.items())
    there = {seat: person for seat, person in meeting.there.items() if seat in holders and person not in unconfirmed}
    motion = _draft_motion(meeting)
    seconds = map_carried_seats(meeting.terms, motion, holders)
    counted = map_present_seats(seconds, holders, there)
    there = {counted[seat]: person for seat, person in there.items()}
    presiding = counted.get(meeting.chair_seat, meeting.chair_seat)
    acting = {seat: person for seat, person in there.items() if person != holders[seat]}
    room = Room(meeting=meeting.meeting.id, there=there, agreed=False, presiding=presiding, sent=frozenset(acting))
    facts = DecisionFacts(
        decision=motion,
        electorate=electorate,
        holders=holders,
        doubled=doubled_seats(meeting.terms, electorate, motion),
        officer_seats=list_officer_seats(meeting.terms, seconds),
        lapses=meeting.lapses,
        room=room,
        put_there=meeting.put_there,
        conflicts=tuple(as_conflict(meeting, interest) for interest in interests),
        nominations=_list_nominations(meeting, acting, mandates),
        named_at={} if get_deputy_limit(meeting.terms) is None else date_namings(mandates),
        proxies=_list_proxies(meeting, (carry_proxy(mandate, seconds) for mandate in mandates)),
        unconfirmed=unconfirmed,
        ballots=(),
        signature=None,
        ratification=None,
    )
    return MeetingRoll(meeting=meeting, facts=facts)


def _is_in_force(meeting: MeetingFacts, mandate: Mandate, at: datetime) -> bool:
    """Whether an accepted mandate holds at the meeting. Once that is over, accepting one changes nothing."""
    applies = mandate.only_when_away or lasts(mandate, at, meeting.meeting.id)
    if meeting.holders.get(mandate.seat) != mandate.given_by or not applies:
        return False
    is_open = meeting.sitting.began_at is not None and meeting.sitting.closed_at is None
    is_recorded_for_meeting = mandate.meeting is not None and mandate.recorded_by is not None
    return is_open or is_recorded_for_meeting or (mandate.answered_at is not None and mandate.answered_at <= at)


def _draft_motion(meeting: MeetingFacts) -> Decision:
    return Decision(
        team=meeting.meeting.team,
        id="",
        ref="",
        body=meeting.body.id,
        title="",
        text="",
        decision_class=next(iter(meeting.terms.classes)),
        channel=Channel.MEETING,
        opened_by="",
        opened_at=meeting.meeting.held_at,
        terms=meeting.body.terms,
        text_sha="",
        electorate_sha="",
        edition=meeting.edition,
    )


def _list_nominations(
    meeting: MeetingFacts, acting: Mapping[str, str], mandates: Iterable[Mandate]
) -> tuple[Nomination, ...]:
    named = (mandate for mandate in mandates if mandate.kind is MandateKind.ALTERNATE)
    authority = {(mandate.seat, mandate.person): mandate.authority for mandate in named}
    return tuple(
        Nomination(
            team=meeting.meeting.team,
            id="",
            body=meeting.body.id,
            decision=None,
            seat=seat,
            person=person,
            nominated_by="",
            nominated_at=meeting.meeting.held_at,
            state=OfferState.ACCEPTED,
            authority=authority.get((seat, person)),
        )
        for seat, person in acting.items()
    )


def _list_proxies(meeting: MeetingFacts, mandates: Iterable[Mandate]) -> tuple[LodgedProxy, ...]:
    """Return each seat's earliest proxy that is instructed, or whose holder is still a member."""
    proxies: dict[str, LodgedProxy] = {}
    for mandate in mandates:
        holder = mandate.holder or ""
        is_held = meeting.holders.get(holder) == mandate.person
        if is_held and mandate.instruction:  # A vote that its holder has no room for counts without them.
            held = sum(proxy.holder == holder for proxy in proxies.values())
            is_held = bool(may_give_proxy(meeting.terms, by=mandate.seat, holder=holder, holder_has=held).met)
        if (is_held or mandate.instruction) and mandate.seat not in proxies:
            proxies[mandate.seat] = LodgedProxy(
                team=mandate.team,
                id=mandate.id,
                decision="",
                grantor=mandate.seat,
                holder=holder if is_held else "",
                holder_person=mandate.person if is_held else "",
                instruction=mandate.instruction,
                is_binding=mandate.instruction is not None,
                lodged_by=mandate.given_by,
                lodged_at=mandate.given_at,
                state=OfferState.ACCEPTED,
            )
    return tuple(proxies.values())


def asked_at(
    tx: Transaction,
    facts: DecisionFacts,
    meeting: Meeting,
    deputies: Iterable[tuple[str, str]] | None = None,
    *,
    recorded: MeetingVote | None = None,
    until: datetime | None = None,
    with_nominee: bool = False,
    also_present: Mapping[str, str] | None = None,
    seat_changes: Mapping[str, str] | None = None,
) -> MeetingAsked:
    """Return the meeting that is asked to ratify, as it is now or was when it closed, before anyone has answered.

    For a meeting that was not run in Quorate, `deputies` has each (seat, deputy) that is said to have attended.
    By default they are those on its attendance list. A deputy who counted in the `recorded` answer still counts.
    `until` gives an earlier attendance. `with_nominee` counts an unconfirmed nomination, for an answer that can wait.
    `also_present` has people, by seat, to count where that attendance has no one.
    `seat_changes` has people, by seat, who take the seat for this item because of the rulings on it, or "" for no one.
    """
    held = replace(load_as_held(tx, meeting, until), nominee_answers=(True, None) if with_nominee else (True,))
    decision, noted = facts.decision, held.sitting.began_at is not None
    named = () if noted else list_named_deputies(tx, held)
    if not noted:
        claimed = tx.present_seats(meeting.id, until=until).items() if deputies is None else deputies
        seats = {person: seat for seat, person in claimed if (seat, person) in named}  # One seat for each person.
        held = replace(held, there={seat: person for person, seat in seats.items()})
    if also_present:
        held = replace(held, there={**also_present, **held.there})
    if seat_changes:
        held = replace(held, there={seat: who for seat, who in {**held.there, **seat_changes}.items() if who})
    held = replace(held, edition=_find_edition(tx, held, decision, recorded))
    item = find_ratification_item(tx, decision, meeting)
    unconfirmed = _find_unconfirmed(tx, held, decision, recorded.acting if recorded else ())
    roll = take_roll(tx, held, item, list_interests(tx, decision.matter), unconfirmed=unconfirmed)
    judged = find_current_class(held.terms, tx.terms_on(decision).decision_class(decision.judged_as))
    vote = _convert_roll(roll, judged.id)
    vote = _keep_binding(tx, vote, decision, meeting, recorded)
    vote = replace(vote, terms="" if held.body.terms == decision.terms else held.body.terms)
    people = {seat.id: held.there.get(seat.id) or held.holders.get(seat.id) for seat in held.terms.seats}
    counted = {seat: person for seat, person in people.items() if person and seat not in (*vote.vacant, *vote.barred)}
    holders = {seat: person for seat in people if (person := held.holders.get(seat)) and seat not in vote.vacant}
    known = tx.people([*counted.values(), *holders.values(), *(person for _, person in named)])
    return MeetingAsked(
        meeting=meeting,
        noted=noted,
        people=counted,
        vote=vote,
        names={ident: person.name for ident, person in known.items()},
        terms=held.terms,
        holders=holders,
        named=named,
        unconfirmed=roll.unconfirmed_seats,
        deputies={} if noted else held.there,
        seat_changes=seat_changes or {},
    )


def _keep_binding(
    tx: Transaction, vote: MeetingVote, decision: Decision, meeting: Meeting, recorded: MeetingVote | None
) -> MeetingVote:
    """Keep the rule by which a stored answer counted each proxy. Before 0.8.0, a deputy outranked an instruction."""
    if not any(proxy.binding for proxy in vote.proxies):
        return vote
    if recorded is None and (stored := tx.ratification(decision.id)) is not None and stored.meeting == meeting.id:
        recorded = stored.vote
    proxies = recorded.proxies if recorded else ()
    earlier = {proxy.grantor for proxy in proxies if proxy.instruction and not proxy.binding} & {*vote.acting}
    kept = (
        replace(proxy, binding=False) if proxy.grantor in earlier and proxy.holder else proxy for proxy in vote.proxies
    )
    return replace(vote, proxies=tuple(kept))


def _find_edition(tx: Transaction, meeting: MeetingFacts, decision: Decision, recorded: MeetingVote | None) -> int:
    """Return the edition that keeps someone with two roles in the seat in which a stored answer counted them."""
    earlier = map_second_seats(meeting.terms, meeting.holders, FOURTH_EDITION)
    changed = earlier.keys() - map_second_seats(meeting.terms, meeting.holders).keys()
    stored = tx.ratification(decision.id) if changed and recorded is None else None
    if stored is not None and stored.meeting == meeting.meeting.id:
        recorded = stored.vote
    return FOURTH_EDITION if recorded is not None and changed.intersection(recorded.doubled) else EDITION


def find_awaited_nominee(tx: Transaction, decision: Decision, meeting: MeetingFacts, vote: MeetingVote | None) -> str:
    """Return the seat whose unconfirmed nomination let someone stand in for the Chair on a ratification, or ""."""
    held = meeting.meeting
    nominees = map_nominees(tx.sendings(held.id)) if vote is not None and vote.stands_in else {}
    if vote is None or None not in nominees.values():
        return ""
    item = find_ratification_item(tx, decision, held)
    item_id = item.id if item else ""
    if vote.presiding in put_there(tx, meeting.terms, held.id, meeting.holders, item=item_id, answers=(True,)):
        return ""
    hand_over = tx.item_chairs(held.id).get(item_id)
    seats = (vote.presiding, tx.presided(held.id, hand_over.at) if hand_over else "")
    return next((seat for seat in seats if nominees.get(seat, False) is None), "")


def _find_unconfirmed(
    tx: Transaction, meeting: MeetingFacts, decision: Decision, counted: Collection[str]
) -> frozenset[str]:
    """Return the deputies present whose address keeps them out of a decision, except in the `counted` seats."""
    deputies = ((seat, person) for seat, person in meeting.there.items() if person != meeting.holders.get(seat, person))
    return frozenset(
        person for seat, person in deputies if seat not in counted and is_unconfirmed_on(tx, decision, person)
    )


def list_named_deputies(tx: Transaction, meeting: MeetingFacts) -> tuple[tuple[str, str], ...]:
    mandates = (mandate for mandate in list_mandates(tx, meeting) if mandate.kind is MandateKind.ALTERNATE)
    return tuple(dict.fromkeys((mandate.seat, mandate.person) for mandate in mandates if meeting.in_time(mandate)))


def load_as_held(tx: Transaction, meeting: Meeting, moment: datetime | None = None) -> MeetingFacts:
    """Load a meeting with the terms and members of its day, leaving out deputies whom the member denies sending."""
    facts = load_meeting(tx, meeting.id, lock=False)
    if facts is None:
        raise LookupError(meeting.id)
    sitting, begun = facts.sitting, facts.sitting.began_at is not None
    until = (sitting.closed_at if begun else meeting.held_at) or tx.now()
    at = judged_as_of(meeting, until)
    body = replace(facts.body, terms=terms_on(tx, meeting.body, at))
    terms, denied = tx.terms(body.terms), not_sent(tx.sendings(meeting.id))
    present = tx.present_seats(meeting.id, until=moment or sitting.closed_at) if begun else {}
    holders = seated_at(tx, meeting, terms, until)
    return replace(
        without_unconfirmed_nominee(tx, facts),
        body=body,
        terms=terms,
        holders=holders,
        begun=begun_for(tx, terms, meeting.id, holders, moment or sitting.closed_at),
        there={seat: person for seat, person in present.items() if (seat, person) not in denied},
        lapses=lapsed_by(tx, meeting.body, terms, at) if begun else NO_LAPSES,
    )


def _convert_roll(roll: MeetingRoll, decision_class: str) -> MeetingVote:
    """Convert a roll to the form in which a ratification stores it."""
    meeting, record = roll.meeting, roll.to_record(decision_class)
    alternates = [
        replace(alternate, attends=alternate.attends or are_deputies_voteless(meeting.terms))
        for alternate in record.alternates
    ]

    def in_order(seats: frozenset[str]) -> tuple[str, ...]:
        return tuple(seat.id for seat in meeting.terms.seats if seat.id in seats)

    acting = frozenset(alternate.seat for alternate in alternates)
    surplus = frozenset(alternate.seat for alternate in split_alternates(meeting.terms, record)[1])
    return MeetingVote(
        present=in_order((record.present | acting) - record.doubled),
        acting=in_order(acting - surplus) + in_order(surplus),  # The count takes them in this order.
        vacant=in_order(record.vacant),
        doubled=in_order(record.doubled),
        officer_seats=record.officer_seats,
        unruled_seconds=record.unruled_seconds,
        recused=in_order(build_roll(meeting.terms, record).recused),
        unruled=in_order(record.unruled),
        presiding=record.presiding or "",
        stands_in=record.stands_in,
        had_quorum=record.had_quorum,
        lapsed=tuple(sorted(record.lapsed.items())),
        proxies=record.proxies,
        alternates=tuple(alternate for alternate in alternates if alternate != Alternate(seat=alternate.seat)),
    )


def cast_free_proxies(vote: MeetingVote, choices: Mapping[str, Choice], unused: Collection[str] = ()) -> MeetingVote:
    """Cast each free proxy whose holder is present: as `choices` says, or else as its holder voted.

    The proxies of the seats in `unused` are not cast, and nor are those that a deputy has replaced.
    """
    holders = (proxy.holder for proxy in vote.proxies if can_cast_free_proxy(proxy.holder, vote.counted, vote.acting))
    own = {seat: None if seat in vote.not_voting else vote.get_choice(seat) for seat in holders}
    proxies = (
        replace(proxy, instruction=choices.get(proxy.grantor, own[proxy.holder]))
        if proxy.instruction is None and proxy.holder in own and proxy.grantor not in (*unused, *vote.acting)
        else proxy
        for proxy in vote.proxies
    )
    return replace(vote, proxies=tuple(proxies))


def apply_later_rulings(recorded: MeetingVote, current: MeetingVote) -> MeetingVote:
    """Return a recorded vote with the rulings it was waiting for, taken from the current roll. Nothing else changes."""
    alternates = {alternate.seat: alternate for alternate in current.alternates}
    alternates |= {seat: Alternate(seat=seat, recused=True) for seat in current.doubled}  # Its member is ruled out.
    proxies = {proxy.grantor: proxy for proxy in current.proxies}
    empty = [second for second, _ in recorded.unruled_seconds if second in {*current.doubled} - {*recorded.doubled}]
    return replace(
        recorded,
        vacant=(*recorded.vacant, *empty),
        doubled=(*recorded.doubled, *empty),
        recused=(*recorded.recused, *(seat for seat in recorded.unruled if seat in current.recused)),
        unruled=tuple(seat for seat in recorded.unruled if seat in current.unruled),
        alternates=tuple(
            alternates.get(alternate.seat, Alternate(seat=alternate.seat)) if alternate.unruled else alternate
            for alternate in recorded.alternates
        ),
        proxies=tuple(
            replace(proxy, unruled=now.unruled, recused=now.recused)
            if proxy.unruled and (now := proxies.get(proxy.grantor, replace(proxy, unruled=False)))
            else proxy
            for proxy in recorded.proxies
        ),
    )


@dataclass(frozen=True, slots=True)
class Participant:
    """A person, and the seat in which they took part. Both the giver and the holder of a proxy do so in the giver's."""

    seat: str
    person: str
    through_deputy: bool = False
    """They are the seat's member, and a deputy acted for them."""


def list_participants(tx: Transaction, terms: Terms, facts: DecisionFacts, outcome: Outcome) -> list[Participant]:
    """Return who took part in a closed decision, except those whom a ruling kept out of the count."""
    facts = _drop_cleared_after_count(tx, facts)
    barred, ruled_out = facts.recused | facts.set_aside, facts.ruled.people
    acted = [
        participant
        for participant in _list_actors(terms, facts, outcome)
        if participant.seat not in barred
        if participant.person not in ruled_out or participant.seat not in outcome.refused
    ]
    deputised = {participant.seat for participant in acted if _is_deputy(facts, participant)}
    members = ((seat, facts.holders.get(seat)) for seat in sorted(deputised))
    return [*acted, *(Participant(seat, member, through_deputy=True) for seat, member in members if member)]


def _drop_cleared_after_count(tx: Transaction, facts: DecisionFacts) -> DecisionFacts:
    """Removing an interest does not put its member's hand in an earlier count, unless the numbers need it."""
    stored = tx.unnamed_count(facts.decision.id) if facts.unnamed else None
    if stored is None or stored.count is None:
        return facts
    cleared = {entry.seat for entry in list_withdrawn_on(tx, facts.decision.id)}
    uncounted = cleared.difference(stored.seats.split(","))
    voters = {seat: person for seat, person in facts.count_voters.items() if seat not in uncounted}
    return replace(facts, count_voters=voters) if stored.count.total <= len(voters) else facts


def _list_actors(terms: Terms, facts: DecisionFacts, outcome: Outcome) -> Iterator[Participant]:
    for ballot in facts.ballots:
        yield Participant(ballot.seat, ballot.cast_by)
    for answer in facts.consensus.values() if facts.consenting else ():
        yield Participant(answer.seat, answer.person)
    for seat, person in facts.count_voters.items():
        yield Participant(seat, person)
    if facts.room is not None and facts.room.agreed:
        for seat, person in facts.room.there.items():
            if seat in terms.voters and person not in facts.ruled.people:
                yield Participant(seat, person)
    yield from _list_proxy_voters(facts, find_instructed_seats(terms, facts))
    if facts.casting is not None:
        yield Participant(facts.casting.seat, facts.casting.person)
    if facts.alone or any(finding.code == "planned" for finding in outcome.findings):
        yield Participant(facts.alone or "", facts.decision.opened_by)


def _list_proxy_voters(facts: DecisionFacts, instructed: frozenset[str]) -> Iterator[Participant]:
    is_agreed = facts.room is not None and facts.room.agreed
    for proxy in facts.proxies_in_force:
        is_used = proxy.instruction is not None or is_agreed or proxy.grantor in facts.count_voters
        if is_used and (proxy.grantor in instructed or proxy.grantor not in facts.responded):
            yield Participant(proxy.grantor, proxy.lodged_by)
            if proxy.holder_person and proxy.holder_person not in facts.ruled.people:
                yield Participant(proxy.grantor, proxy.holder_person)


def _is_deputy(facts: DecisionFacts, participant: Participant) -> bool:
    if (ballot := facts.answered.get(participant.seat)) is not None:
        return ballot.capacity is Capacity.ALTERNATE
    return participant.seat in facts.acting and participant.person != facts.holders.get(participant.seat)


def list_ratifiers(tx: Transaction, meeting: Meeting, vote: MeetingVote, at: datetime) -> list[Participant]:
    """Return who took part in the answer on ratification that was entered at this time."""
    held = load_as_held(tx, meeting, at)
    deputies = map_deputies_at(tx, meeting.id, vote.acting, at)
    participants = []
    for seat in vote.counted:
        if seat not in held.terms.voters or seat in vote.not_voting:
            continue
        if member := held.holders.get(seat):
            participants.append(Participant(seat, member, through_deputy=seat in vote.acting))
        if seat in deputies:
            participants.append(Participant(seat, deputies[seat]))
    if vote.casting is not None and vote.casting.choice is not None:
        participants.append(Participant(vote.casting.seat, vote.casting.person))
    for proxy in vote.proxies:
        is_used = proxy.instruction is not None and not proxy.recused
        is_absent = proxy.grantor not in vote.present or (proxy.binding and proxy.grantor in vote.acting)
        if is_used and is_absent and proxy.grantor not in vote.barred:
            people = (held.holders.get(proxy.grantor), held.holders.get(proxy.holder))
            participants += [Participant(proxy.grantor, person) for person in people if person]
    return participants


def map_witnesses(
    tx: Transaction,
    meeting: Meeting,
    there: Mapping[str, str],
    holders: Mapping[str, str | None],
    is_free: Callable[[str], bool],
) -> dict[str, str]:
    """Return, by seat, the members in post who were `there` and are free to confirm, and likewise their deputies.

    A deputy had a vote, and was named or confirmed by a member who would also have been free to confirm.
    """
    holders = as_at_meeting(tx, meeting, holders, there)
    free = {
        seat: person
        for seat, person in there.items()
        if (member := holders.get(seat)) and all(map(is_free, {person, member}))
    }
    others = {seat: person for seat, person in free.items() if person != holders[seat]}
    deputies = _select_voting_deputies(tx, meeting, others) if others else set()
    return {seat: person for seat, person in free.items() if seat not in others or seat in deputies}


def _select_voting_deputies(tx: Transaction, meeting: Meeting, others: Mapping[str, str]) -> set[str]:
    """Return the seats in which these people voted as deputies. Anyone else among them is a member who has left."""
    held, unconfirmed = load_as_held(tx, meeting), unsent(tx, meeting.id)
    if are_deputies_voteless(held.terms):
        return set()
    named = (mandate for mandate in list_mandates(tx, held) if mandate.kind is MandateKind.ALTERNATE)
    authority = {(mandate.seat, mandate.person): mandate.authority for mandate in named}
    return {
        seat
        for seat, person in others.items()
        if seat in held.terms.voters and person != held.holders.get(seat) and not has_changed_hands(tx, held, seat)
        if (seat, person) not in unconfirmed and authority.get((seat, person)) is not False
        if not only_attends(tx, meeting.id, seat, person)
    }
