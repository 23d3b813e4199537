"""Build the input of the rules engine: `load_facts` reads a decision's rows, and `build_record` converts them."""

from collections.abc import Mapping
from dataclasses import asdict, replace
from datetime import datetime

from bot.rules.conduct.actors import get_deputy_limit
from bot.rules.decision.participation import exclude_lapsed, list_entitled, set_aside_lost_votes
from bot.rules.decision.stages import find_objectors
from bot.rules.engine.decide import MAX_MISSING_ANSWERS, decide
from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import (
    THIRD_EDITION,
    Alternate,
    Ballot,
    Capacity,
    Channel,
    Choice,
    Entry,
    Proxy,
    Record,
    Ruling,
    UnnamedCount,
    Weighed,
)
from bot.rules.terms.offices import list_officer_seats
from bot.rules.terms.parts import Terms
from bot.services.participants.attendance import latest, map_nominees
from bot.services.participants.attendance_history import lapsed_on
from bot.services.participants.contacts import is_unconfirmed_on
from bot.services.participants.decision_roles import Room, doubled_seats, find_urgent_seat, get_seat_holders, room_of
from bot.services.participants.meeting_facts import map_carried_seats, map_seconds_on
from bot.services.participants.meeting_roles import put_there
from bot.services.participants.recusals import recusals
from bot.services.participants.seats import map_current_officers
from bot.services.results.denials import fallen
from bot.services.results.facts import (
    DecisionFacts,
    DepartedVotes,
    can_call_vote,
    can_skip_vote,
    find_barred_seats,
    find_second_votes,
    find_stopped_seats,
    find_unruled_second_seats,
    get_entry,
    is_casting_vote_disowned,
    is_naming_void,
    is_vote_called,
    list_unruled_seconds,
    load_namings,
    load_proxies,
    seeks_consensus,
)
from bot.services.results.ratification_votes import describe_proxy
from storage.canonical import canonical
from storage.facts import Conflict, Decision, DecisionState, Nomination, OfferState, Said, Statement, Step, StepKind
from storage.facts.around_meetings import Denies
from storage.facts.decisions import reseat_electors
from storage.facts.departures import Departure
from storage.facts.record_corrections import Hold
from storage.facts.stating import CONSENSUS_ANSWERS, Verdict
from storage.transaction import Transaction


def load_facts(tx: Transaction, decision: Decision) -> DecisionFacts:
    """Load everything that is stored about a decision."""
    return tx.derive_once(_load_facts, decision.id, decision)


def _load_facts(tx: Transaction, decision: Decision) -> DecisionFacts:
    return load_facts_with(tx, decision, tx.departures(decision.id))


def load_departed_votes(tx: Transaction, decision: Decision, departures: tuple[Departure, ...]) -> DepartedVotes:
    terms, frozen = tx.terms_on(decision), tx.frozen_electorate(decision.id)
    holders = {elector.seat: elector.person for elector in reseat_electors(frozen, departures)}
    seconds = map_seconds_on(terms, decision, holders)
    counting = {person: seconds.get(seat, seat) for seat, person in holders.items() if person}
    people = {who for row in (*departures, *tx.departures(decision.id)) for who in (row.person, row.successor)}
    moves = {
        (row.seat, row.person): counting[row.person]
        for row in (*frozen, *tx.electorate(decision.id))
        if row.person and row.person in people.intersection(counting) and counting[row.person] != row.seat
    }
    # At a meeting, a deputy acts for the seat's member, whoever entered them on the attendance list.
    nominations = () if decision.channel is Channel.MEETING else tx.nominations(decision=decision.id)
    return DepartedVotes(departures=departures, nominations=nominations, moves=moves)


def load_facts_with(tx: Transaction, decision: Decision, departures: tuple[Departure, ...]) -> DecisionFacts:
    """Load a decision's facts as they are with these late departures, which may differ from those stored."""
    terms, electorate = tx.terms_on(decision), reseat_electors(tx.frozen_electorate(decision.id), departures)
    conflicts, proxies = tx.conflicts(decision.id), load_proxies(tx, decision)
    statements, steps = tx.statements(decision.id), tx.steps(decision.id)
    ballots = tx.ballots(decision.id)
    if departures or tx.departures(decision.id):
        departed = load_departed_votes(tx, decision, departures)
        proxies = departed.choose_proxies(proxies, tx.proxy_votes(decision.id))
        statements = departed.choose_statements(statements)
        # Without a departure, no one else would have voted in its seat after it was entered.
        if departures != tx.departures(decision.id):
            ignored = {row.seat: row.until for row in tx.departures(decision.id) if row not in departures}
            cast = tx.ballots(decision.id, live_only=False)
            ballots = departed.choose_ballots(
                [row for row in cast if row.cast_at <= ignored.get(row.seat, row.cast_at)]
            )
    barred = recusals(drop_later_rulings(conflicts, decision.closed_at)).people
    nominations = tx.nominations(decision=decision.id)
    unconfirmed = _find_unconfirmed(tx, decision, nominations)
    room = room_of(tx, decision, without=unconfirmed if terms.conflicts.counts_as_present else unconfirmed | barred)
    ratification = tx.ratification(decision.id)
    has_free_proxy = any(proxy.state is OfferState.ACCEPTED and proxy.instruction is None for proxy in proxies)
    seated = {elector.seat: elector.person for elector in electorate}
    facts = DecisionFacts(
        decision=decision,
        electorate=electorate,
        holders=get_seat_holders(tx, decision, electorate),
        doubled=doubled_seats(terms, electorate, decision),
        officer_seats=list_officer_seats(terms, map_carried_seats(terms, decision, seated)),
        lapses=lapsed_on(tx, decision, terms),
        alone=(alone := find_urgent_seat(terms, decision, electorate)),
        chair_away=terms.is_reserve_for_chair(alone),
        room=room,
        put_there=frozenset()
        if room is None
        else put_there(tx, terms, room.meeting, seated, decision.closed_at, item=room.item, answers=()),
        sendings=() if room is None else tx.sendings(room.meeting),
        nominations=nominations,
        unconfirmed=unconfirmed,
        conflicts=conflicts,
        proxies=proxies,
        proxy_votes=tx.proxy_votes(decision.id) if has_free_proxy else (),
        ballots=ballots,
        departures=departures,
        is_naming_void=is_naming_void(tx, decision, departures),
        statements=statements,
        steps=steps,
        objecting=find_objecting_seats(terms, decision, statements, steps),
        signature=tx.signature(decision.id),
        ratification=ratification,
        fallen=ratification is not None and fallen(tx, decision, ratification),
        discussing=decision.votes_from is not None and decision.discussed_at(tx.now()),
        vote_called=can_skip_vote(terms, replace(decision, money_class=None)) and is_vote_called(steps),
        needs_no_vote=can_call_vote(terms, decision, steps),
        wants_reasons="against" in (terms.ballots.reasons or ()),
    )
    facts = _add_new_officers(tx, facts, terms) if decision.channel is Channel.REMOTE else facts
    facts = _load_rule_answers(tx, facts, terms) if terms.unchecked else facts
    facts = _load_deputy_order(tx, _load_hand_over(tx, facts), terms)
    facts = replace(facts, denials=tx.denials(decision.id)) if facts.presence_unsure else facts
    return replace(facts, is_recorded_casting_void=True) if _is_recorded_casting_void(terms, facts) else facts


def _add_new_officers(tx: Transaction, facts: DecisionFacts, terms: Terms) -> DecisionFacts:
    """Let a rule about an office count someone who took it during the vote, in the seat in which they take part."""
    decision = facts.decision
    if decision.state is not DecisionState.OPEN:
        seats = decision.new_officers or {}
    else:
        own = {row.person: row.seat for row in facts.electorate if facts.holders.get(row.seat) == row.person}
        own |= {person: seat for seat, person in facts.responders.items()}
        officers = map_current_officers(tx, decision.body, terms)
        unused = {seat: person for seat, person in officers.items() if seat not in facts.responded | facts.doubled}
        moved = {seat: own[person] for seat, person in unused.items() if own.get(person, seat) != seat}
        seats = dict(set(list_officer_seats(terms, moved)).difference(facts.officer_seats))
    if not seats:
        return facts
    return replace(
        facts, new_officers=seats, officer_seats=tuple(sorted({**dict(facts.officer_seats), **seats}.items()))
    )


def _is_recorded_casting_void(terms: Terms, facts: DecisionFacts) -> bool:
    """Return whether a recorded casting vote would not count on the corrected record, even if it were confirmed."""
    if facts.decision.correction is None or facts.recorded_casting is None:
        return False
    confirmed = facts.as_confirmed
    if is_casting_vote_disowned(confirmed):
        return True
    outcome = decide(terms, replace(build_record(confirmed), entry=None))
    is_certain = outcome.waiting_for.isdisjoint({Waiting.MEMBER, Waiting.RULING})
    return is_certain and all(finding.code != "casting-vote" for finding in outcome.findings)


def _load_hand_over(tx: Transaction, facts: DecisionFacts) -> DecisionFacts:
    """Someone who takes over one item from the Chair's nominee stands in only if the nominee does."""
    room = facts.room
    if room is None or not map_nominees(facts.sendings):
        return facts
    hand_over = tx.item_chairs(room.meeting, facts.decision.closed_at).get(room.item)
    return facts if hand_over is None else replace(facts, handed_over_by=tx.presided(room.meeting, hand_over.at))


def _load_deputy_order(tx: Transaction, facts: DecisionFacts, terms: Terms) -> DecisionFacts:
    """Add when each deputy was named, and then everything that depends on who acts.

    Earlier releases took deputies in the order of their rows. A result that was announced on that order keeps it.
    """

    def complete(facts: DecisionFacts) -> DecisionFacts:
        return _infer_weighing(_mark_second_hand_presence(_load_count(tx, facts, terms), terms), terms)

    if get_deputy_limit(terms) is None or not facts.nominations:
        return complete(facts)
    candidates = complete(replace(facts, named_at=load_namings(tx, facts))), complete(facts)
    return next((candidate for candidate in candidates if _matches_announced_outcome(candidate, terms)), candidates[0])


def _load_rule_answers(tx: Transaction, facts: DecisionFacts, terms: Terms) -> DecisionFacts:
    """A confirmation lapses if the cost is corrected. A rule that was not met stays so."""
    answers = tuple(
        answer
        for answer in tx.rule_answers(facts.decision.id)
        if answer.verdict is Verdict.NOT_MET or answer.amount_pence == facts.decision.amount_pence
    )
    unanswered = {rule.id for rule in terms.unchecked} - {answer.rule for answer in answers}
    return replace(facts, rule_answers=answers, unanswered_rules=frozenset(unanswered))


def _load_count(tx: Transaction, facts: DecisionFacts, terms: Terms) -> DecisionFacts:
    stored = None if facts.room is None else tx.unnamed_count(facts.decision.id)
    return facts if stored is None else with_count(facts, terms, stored.count)


def with_count(facts: DecisionFacts, terms: Terms, count: UnnamedCount | None) -> DecisionFacts:
    """Return the facts with this count without names, and the people whom it can include."""
    if count is None or facts.room is None:
        return replace(facts, unnamed=None, count_voters={})
    people = {proxy.grantor: proxy.holder_person for proxy in facts.proxies_in_force} | dict(facts.room.there)
    seats = list_entitled(terms, build_record(facts, at_close=True))
    return replace(facts, unnamed=count, count_voters={seat: people[seat] for seat in seats if seat in people})


def _find_unconfirmed(tx: Transaction, decision: Decision, nominations: tuple[Nomination, ...]) -> frozenset[str]:
    """Return the deputies whose address keeps them out. An address that is confirmed later changes no result."""
    if decision.state is DecisionState.CLOSED:
        return frozenset(nomination.person for nomination in nominations if nomination.left_out)
    deputies = {nomination.person for nomination in nominations}
    unconfirmed = frozenset(person for person in deputies if is_unconfirmed_on(tx, decision, person))
    if unconfirmed and decision.channel is Channel.MEETING:
        # A vote from before the motion was marked still counts, and at a meeting that needs its voter in the room.
        return unconfirmed - {ballot.cast_by for ballot in tx.ballots(decision.id)}
    return unconfirmed


def build_record(facts: DecisionFacts, *, at_close: bool = False) -> Record:
    """Convert stored facts to a `Record`. `at_close` leaves out what came later, such as rulings and a signature."""
    if facts.unnamed is None or at_close:
        return _build_record(facts, at_close=at_close)
    return set_aside_lost_votes(_build_record(facts, at_close=True), _build_record(facts, at_close=False))


def _build_record(facts: DecisionFacts, *, at_close: bool) -> Record:
    counted = rewind_to_close(facts) if at_close else apply_denials(facts)
    record = _add_rule_answers(_convert_facts(counted, at_close=at_close), facts, at_close=at_close)
    if facts.chair_away:
        record = replace(record, chair_away=True)
    return exclude_lapsed(_add_nomination(record, facts, at_close=at_close), facts.lapses)


def _add_nomination(record: Record, facts: DecisionFacts, *, at_close: bool) -> Record:
    """Let the person presiding stand in on a nomination that someone else recorded, unless the Chair denies it."""
    if record.stands_in or not facts.sendings or facts.room is None:
        return record
    closed_at = facts.decision.closed_at
    nominees = map_nominees(facts.sendings, closed_at, answered_by=closed_at if at_close else None)
    seats = (record.presiding, facts.handed_over_by if record.presiding == facts.room.presiding else "")
    answers = {answer for seat, answer in nominees.items() if seat in seats} - {False}
    return replace(record, stands_in=True, stand_in_unconfirmed=True not in answers) if answers else record


def _convert_facts(facts: DecisionFacts, *, at_close: bool) -> Record:
    decision, room, statements, ballots = facts.decision, facts.room, facts.statements, build_ballots(facts)
    seats = {elector.seat: elector.person for elector in facts.electorate}
    alternates, doubled = _find_acting(facts, ballots, at_close=at_close)
    casting, presiding = _find_casting_vote(facts, at_close=at_close)
    return Record(
        decision_class=decision.judged_as,
        opened_as=decision.decision_class if decision.said_money else "",
        channel=decision.channel,
        attempt=decision.attempt,
        rescinds=bool(decision.rescinds),
        opened_at=decision.votes_from or decision.opened_at,
        closes_at=decision.closed_at or decision.closes_at,
        decided_by=facts.alone,
        vacant=frozenset(seat for seat, person in seats.items() if person is None) | doubled,
        doubled=doubled,
        officer_seats=facts.officer_seats,
        unruled_seconds=list_unruled_seconds(facts),
        seconds=facts.acted_in_second_seat - doubled,
        present=frozenset() if room is None else room.present(seats) - _find_deputising(room, decision),
        vouched=facts.vouched,
        unsure=facts.presence_unsure,
        alternates=alternates,
        recused=(facts.recused | facts.cleared).intersection(seats),
        unruled=find_unruled_seats(facts),
        proxies=build_proxies(facts),
        ballots=ballots,
        objections=room.objecting if room is not None and room.agreed else facts.objecting,
        lacks_authority=frozenset(statement.seat for statement in statements if statement.kind is Said.LACKS_AUTHORITY),
        unreasoned=facts.unreasoned,
        had_quorum=room is not None and room.had_quorum,
        positions=build_positions(statements),
        presiding=presiding,
        stands_in=presiding in facts.put_there,
        quorum_stand_in=facts.stand_in_seat,
        casting=casting,
        signed=facts.signature.signed if not at_close and facts.signature else None,
        ratified=facts.ratification.ratified if not at_close and facts.ratification and not facts.fallen else None,
        unopposed=not at_close and decision.unopposed_at is not None,
        weighed=facts.weighed,
        edition=decision.edition,
        vote_called=facts.vote_called,
        casting_ended=None if at_close else facts.casting_ended,
        entry=_find_entry(facts, at_close=at_close),
        unnamed=facts.unnamed,
        cost_pence=decision.rule_cost_pence,
        lacks_cost=bool(decision.lacks_cost),
        is_out_of_order=bool(decision.is_out_of_order),
    )


def _add_rule_answers(record: Record, facts: DecisionFacts, *, at_close: bool) -> Record:
    answers = () if at_close else facts.rule_answers
    met = facts.assumed_rules.union(row.rule for row in answers if row.verdict is not Verdict.NOT_MET)
    not_met = frozenset(row.rule for row in answers if row.verdict is Verdict.NOT_MET)
    return replace(record, rules_met=met, rules_not_met=not_met) if met or not_met else record


def _find_entry(facts: DecisionFacts, *, at_close: bool) -> Entry | None:
    """Return why the recorded votes give no result, if they don't. A correction's hold comes after the close."""
    if facts.room is not None and facts.room.lacks_notice:
        return Entry.WITHOUT_NOTICE
    entry = get_entry(step for step in facts.steps if step.kind is StepKind.TO_CONFIRM) if at_close else facts.entry
    if entry is not None or facts.decision.hold is None or at_close:
        return entry
    return Entry.REFUSED if facts.decision.hold is Hold.REFUSED else Entry.UNCONFIRMED


def _find_deputising(room: Room, decision: Decision) -> frozenset[str]:
    """Return the seats that do not count as present, because their holder counts as a deputy in another."""
    return room.deputising if decision.edition > THIRD_EDITION else frozenset()


def _find_casting_vote(facts: DecisionFacts, *, at_close: bool) -> tuple[Choice | None, str | None]:
    """Return the casting vote, if any, and the presiding seat, which is the one that gave it."""
    casting = facts.casting or facts.recorded_casting
    if casting is not None and not at_close and not is_casting_vote_disowned(facts):
        return casting.choice, casting.seat
    return None, (facts.room.presiding or None) if facts.room else None


def _find_acting(
    facts: DecisionFacts, ballots: tuple[Ballot, ...], *, at_close: bool
) -> tuple[tuple[Alternate, ...], frozenset[str]]:
    """Return the alternates who act, and the second seats that have no vote because no alternate acts in them."""
    acting = facts.acting - find_second_votes(facts)
    # An alternate acts only if the seat's holder has not voted.
    alternate_seats = acting - {ballot.seat for ballot in ballots if ballot.capacity is Capacity.SELF}
    alternates = build_alternates(facts, alternate_seats, until=facts.decision.closed_at if at_close else None)
    doubled = (facts.doubled - acting) | (facts.acted_in_second_seat - {alternate.seat for alternate in alternates})
    return alternates, doubled


def build_positions(said: tuple[Statement, ...]) -> dict[str, Choice]:
    """Return the written position that each organisation submitted in advance."""
    return {
        statement.organisation: statement.choice
        for statement in said
        if statement.kind is Said.POSITION and statement.choice is not None
    }


def serialize_record(record: Record) -> str:
    """Serialise a record canonically for the audit log, so that anyone who has it can recount the decision."""
    values = asdict(record)
    newer = ("stand_in_unconfirmed", "lacks_cost", "chair_away", "officer_seats", "unruled_seconds", "quorum_stand_in")
    for name in (*newer, "is_out_of_order"):
        if not values[name]:
            del values[name]  # Records from before these facts existed keep their hashes.
    values["proxies"] = list(map(describe_proxy, record.proxies))
    return canonical(values).decode()


def rewind_to_close(facts: DecisionFacts) -> DecisionFacts:
    """Return the facts without the rulings that were given after the close."""
    return replace(facts, conflicts=drop_later_rulings(facts.conflicts, facts.decision.closed_at))


def drop_later_rulings(conflicts: tuple[Conflict, ...], closed: datetime | None) -> tuple[Conflict, ...]:
    """Return the declared interests with any ruling after `closed` removed. If `closed` is None, keep every ruling."""
    return tuple(
        conflict
        if closed is None or conflict.ruled_at is None or conflict.ruled_at <= closed
        else replace(conflict, ruling=None, ruled_by=None, ruled_at=None)
        for conflict in conflicts
    )


def apply_denials(facts: DecisionFacts) -> DecisionFacts:
    """Apply what members have since said about their presence. A member who was absent has voted by proxy."""
    answers = {denial.seat: denial.said for denial in facts.denials if denial.seat in facts.presence_unsure}
    if facts.room is None or not answers:
        return facts
    present = {seat: person for seat, person in facts.room.there.items() if answers.get(seat) is not Denies.ABSENT}
    return replace(
        facts, room=replace(facts.room, there=present), presence_unsure=facts.presence_unsure - answers.keys()
    )


def _mark_second_hand_presence(facts: DecisionFacts, terms: Terms) -> DecisionFacts:
    """Mark the seats whose presence rests only on someone else's word.

    A closed decision must replay to the outcome that was announced, so try the current treatment first and then the
    older ones. Under one of them, a proxy counted as if its grantor was absent, whatever anyone else said. If no
    marking reproduces the outcome, return the facts unmarked.
    """
    room = facts.room
    second_seats = facts.doubled & facts.acting if facts.sendings else frozenset()
    vouched = frozenset(room.vouched) if room is not None and facts.proxies and not room.agreed else frozenset()
    if not (second_seats or vouched):
        return facts
    grantors = {proxy.grantor for proxy in facts.proxies_in_force if proxy.instruction is not None}
    unsure = vouched & grantors - facts.responded - facts.acting
    candidates = (
        replace(facts, acted_in_second_seat=second_seats, presence_unsure=unsure),
        replace(facts, acted_in_second_seat=second_seats, vouched=vouched),
    )
    return next((candidate for candidate in candidates if _matches_announced_outcome(candidate, terms)), facts)


def _infer_weighing(facts: DecisionFacts, terms: Terms) -> DecisionFacts:
    """Set `weighed` to the method of weighing many missing answers that reproduces the announced outcome."""
    if len(facts.sendings) + len(facts.conflicts) <= MAX_MISSING_ANSWERS:
        return facts
    return next(
        (
            candidate
            for candidate in (replace(facts, weighed=method) for method in Weighed)
            if _matches_announced_outcome(candidate, terms)
        ),
        facts,
    )


def _matches_announced_outcome(facts: DecisionFacts, terms: Terms) -> bool:
    """Return whether these facts reproduce the announced outcome. True for a decision that has not closed."""
    closed_at, outcome = facts.decision.closed_at, facts.decision.outcome
    return (
        outcome is None
        or closed_at is None
        or decide(terms, build_record(facts, at_close=True), at=closed_at) == outcome
    )


def build_alternates(facts: DecisionFacts, seats: frozenset[str], *, until: datetime | None) -> tuple[Alternate, ...]:
    """Return the alternates acting in `seats`, in order of nomination, because the terms may limit how many act.

    Use the members' confirmations up to `until`, and leave out anyone whom the member denies sending.
    """
    voters = {(ballot.seat, ballot.cast_by) for ballot in facts.ballots}
    named = dict.fromkeys(
        offer.seat
        for offer in _sort_by_naming(facts)
        if offer.state is OfferState.ACCEPTED or (offer.had_voted and (offer.seat, offer.person) in voters)
    )
    cleared, barred, possibly_barred = facts.cleared, facts.ruled.people, facts.unruled.people
    sent, sendings = facts.alternates, latest(facts.sendings, until)
    person_by_seat = {
        **sent,
        **(facts.room.there if facts.room else {}),
        **{ballot.seat: ballot.cast_by for ballot in facts.ballots},
    }
    stopped = find_stopped_seats(facts, facts.conflicts)
    possibly_stopped = find_stopped_seats(facts, facts.conflicts, Ruling.WITHDRAW) | find_unruled_second_seats(facts)
    alternates = []
    for seat in (*named, *sorted(seats - named.keys())):
        sending = sendings.get((seat, person_by_seat.get(seat, "")))
        if seat in seats and (sending is None or sending.sent is not False):
            is_barred = sent.get(seat) in barred or seat in stopped
            alternate = Alternate(
                seat=seat,
                cleared=seat in cleared,
                unruled=not is_barred and (sent.get(seat) in possibly_barred or seat in possibly_stopped),
                recused=is_barred,
                unconfirmed=sending is not None and sending.sent is None,
                attends=(sending is not None and sending.attends) or _is_unauthorised(facts, seat, person_by_seat),
            )
            alternates.append(alternate)
    return tuple(alternates)


def _sort_by_naming(facts: DecisionFacts) -> list[Nomination]:
    """Return the nominations with the deputy who was named first at the front. Any without a date come last."""
    dated = [offer for offer in facts.nominations if (offer.seat, offer.person) in facts.named_at]
    dated.sort(key=lambda offer: facts.named_at[offer.seat, offer.person])
    return dated + [offer for offer in facts.nominations if (offer.seat, offer.person) not in facts.named_at]


def _is_unauthorised(facts: DecisionFacts, seat: str, person_by_seat: Mapping[str, str]) -> bool:
    """Return whether a seat's alternate was named without the authority to vote. Earlier editions ignored this."""
    if facts.decision.edition <= THIRD_EDITION or any(ballot.seat == seat for ballot in facts.ballots):
        return False
    person = person_by_seat.get(seat)
    named = (nomination for nomination in facts.nominations if (nomination.seat, nomination.person) == (seat, person))
    current = max(named, key=lambda nomination: nomination.state is OfferState.ACCEPTED, default=None)
    return current is not None and current.authority is False


def find_unruled_seats(facts: DecisionFacts) -> frozenset[str]:
    """Return the seats that an outstanding ruling could still bar, regardless of who acts in them."""
    return find_barred_seats(facts, facts.unruled) - facts.recused


def build_proxies(facts: DecisionFacts) -> tuple[Proxy, ...]:
    """Return the proxies in force. A ruling against the person who gave a proxy, or chose its vote, bars the proxy."""
    barred, possibly_barred, unruled = facts.ruled.people, facts.unruled.people, find_unruled_seats(facts)
    free = {lodged.id for lodged in facts.proxies if lodged.instruction is None}
    answered = {
        seat for seat, answer in facts.consensus.items() if facts.consenting and answer.capacity is Capacity.SELF
    }
    proxies = []
    for lodged in facts.proxies_in_force:
        deciders = {lodged.lodged_by, lodged.holder_person} if lodged.id in free else {lodged.lodged_by}
        recused = not deciders.isdisjoint(barred)
        doubtful = lodged.grantor not in unruled and not recused and not deciders.isdisjoint(possibly_barred)
        proxy = Proxy(grantor=lodged.grantor, holder=lodged.holder, instruction=lodged.instruction)
        binding = bool(lodged.is_binding) and lodged.grantor not in answered  # The member's own objection is no ballot.
        proxies.append(replace(proxy, unruled=doubtful, recused=recused, binding=binding))
    return tuple(proxies)


def build_ballots(facts: DecisionFacts) -> tuple[Ballot, ...]:
    """Return the live ballots or, at the consensus stage, the answers of those who do not object, as ballots.

    Agreement becomes a vote for. A concern becomes an abstention: it counts as presence but not as assent.
    """
    if not facts.consenting:
        cast = sorted(facts.ballots, key=lambda ballot: (ballot.cast_at, ballot.id))
        former, set_aside = facts.former_voters, facts.set_aside
        return tuple(
            Ballot(
                seat=ballot.seat,
                choice=ballot.choice,
                capacity=ballot.capacity,
                cast_at=ballot.cast_at,
                unruled=ballot.seat in former and ballot.cast_by in facts.unruled.people,
            )
            for ballot in cast
            if ballot.seat not in set_aside
        )
    choices = {Said.AGREE: Choice.FOR}
    return tuple(
        Ballot(
            seat=answer.seat,
            choice=choices.get(answer.kind, Choice.ABSTAIN),
            capacity=answer.capacity,
            cast_at=answer.at,
        )
        for answer in sorted(facts.not_objecting, key=lambda answer: (answer.at, answer.id))
    )


def find_objecting_seats(
    terms: Terms, decision: Decision, statements: tuple[Statement, ...], steps: tuple[Step, ...]
) -> frozenset[str] | None:
    """Return the seats that block agreement. None if no consensus is sought, or the chair has moved on to a vote."""
    if not seeks_consensus(terms, decision) or any(step.kind is StepKind.VOTE for step in steps):
        return None
    seats_by_answer = {
        kind: [statement.seat for statement in statements if statement.kind is kind] for kind in CONSENSUS_ANSWERS
    }
    return find_objectors(terms, concerned=seats_by_answer[Said.CONCERN], blocking=seats_by_answer[Said.BLOCK])
