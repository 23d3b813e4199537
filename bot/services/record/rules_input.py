"""What the rules are told of a decision, and from which rows; `heard_in_time` leaves out what came too late."""

from __future__ import annotations

from dataclasses import asdict, replace
from typing import TYPE_CHECKING

from bot.rules.decision.missed import exclude_lapsed
from bot.rules.decision.stages import find_objectors
from bot.rules.engine.decide import MAX_MISSING_ANSWERS, decide
from bot.rules.facts.record import Alternate, Ballot, Capacity, Choice, Proxy, Record, Weighed
from bot.services.people.missed import lapsed_on
from bot.services.people.on_decision import decides_alone, doubled_seats, sitting_in
from bot.services.people.recusals import recusals
from bot.services.people.room import room_of
from bot.services.people.standing_in import put_there
from bot.services.people.unconfirmed_alternates import latest
from bot.services.record.consensus_sought import seeks_consensus
from bot.services.record.facts import CONSENSUS_ANSWERS, DecisionFacts, is_casting_vote_disowned
from bot.services.record.presence_denials import fallen
from storage.canonical import canonical
from storage.facts import OfferState, Said, StepKind
from storage.facts.around_meetings import Denies

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Conflict, Decision, Statement, Step
    from storage.transaction import Transaction


def load_facts(tx: Transaction, decision: Decision) -> DecisionFacts:
    """Read what is on record of a decision."""
    terms, electorate = tx.terms_on(decision), tx.electorate(decision.id)
    conflicts, proxies = tx.conflicts(decision.id), tx.proxies(decision.id)
    statements, steps = tx.statements(decision.id), tx.steps(decision.id)
    barred = recusals(drop_later_rulings(conflicts, decision.closed_at)).people
    room = room_of(tx, decision, without=frozenset() if terms.conflicts.counts_as_present else barred)
    answer = tx.ratification(decision.id)
    free = any(one.state is OfferState.ACCEPTED and one.instruction is None for one in proxies)
    seated = {one.seat: one.person for one in electorate}
    facts = DecisionFacts(
        decision=decision,
        electorate=electorate,
        holders=sitting_in(tx, decision, electorate),
        doubled=doubled_seats(terms, electorate),
        lapses=lapsed_on(tx, decision, terms),
        alone=decides_alone(terms, decision, electorate),
        room=room,
        put_there=frozenset() if room is None else put_there(tx, terms, room.meeting, seated, decision.closed_at),
        sendings=() if room is None else tx.sendings(room.meeting),
        nominations=tx.nominations(decision=decision.id),
        conflicts=conflicts,
        proxies=proxies,
        proxy_votes=tx.proxy_votes(decision.id) if free else (),
        ballots=tx.ballots(decision.id),
        statements=statements,
        steps=steps,
        objecting=find_objecting_seats(terms, decision, statements, steps),
        signature=tx.signature(decision.id),
        ratification=answer,
        fallen=answer is not None and fallen(tx, decision, answer),
        discussing=decision.votes_from is not None and decision.discussed_at(tx.now()),
        wants_reasons="against" in (terms.ballots.reasons or ()),
    )
    facts = _as_weighed(_on_whose_word(facts, terms), terms)
    return replace(facts, denials=tx.denials(decision.id)) if facts.presence_unsure else facts


def build_record(facts: DecisionFacts, *, at_close: bool = False) -> Record:
    """What the rules are told. `at_close`: without the casting vote, and what was ruled, signed and ratified since."""
    facts = rewind_to_close(facts) if at_close else apply_denials(facts)
    decision, room, said, ballots = facts.decision, facts.room, facts.statements, build_ballots(facts)
    seats = {elector.seat: elector.person for elector in facts.electorate}
    # an alternate acts only where the seat's holder has not voted
    others = facts.acting - {ballot.seat for ballot in ballots if ballot.capacity is Capacity.SELF}
    alternates = build_alternates(facts, others, until=decision.closed_at if at_close else None)
    doubled = (facts.doubled - facts.acting) | (facts.acted_in_second_seat - {one.seat for one in alternates})
    casting = facts.casting if not at_close and not is_casting_vote_disowned(facts) else None
    presiding = casting.seat if casting else (room.presiding or None) if room else None
    told = Record(
        decision_class=decision.judged_as,
        opened_as=decision.decision_class if decision.said_money else "",
        channel=decision.channel,
        attempt=decision.attempt,
        opened_at=decision.votes_from or decision.opened_at,
        closes_at=decision.closed_at or decision.closes_at,
        decided_by=facts.alone,
        vacant=frozenset(seat for seat, person in seats.items() if person is None) | doubled,
        doubled=doubled,
        seconds=facts.acted_in_second_seat - doubled,
        present=frozenset() if room is None else room.present(seats),
        vouched=facts.vouched,
        unsure=facts.presence_unsure,
        alternates=alternates,
        recused=(facts.recused | facts.cleared).intersection(seats),
        unruled=find_unruled_seats(facts),
        proxies=build_proxies(facts),
        ballots=ballots,
        objections=room.objecting if room is not None and room.agreed else facts.objecting,
        lacks_authority=frozenset(one.seat for one in said if one.kind is Said.LACKS_AUTHORITY),
        unreasoned=facts.unreasoned,
        had_quorum=room is not None and room.had_quorum,
        positions=build_positions(said),
        presiding=presiding,
        stands_in=presiding in facts.put_there,
        casting=casting.choice if casting else None,
        signed=facts.signature.signed if not at_close and facts.signature else None,
        ratified=facts.ratification.ratified if not at_close and facts.ratification and not facts.fallen else None,
        unopposed=not at_close and decision.unopposed_at is not None,
        weighed=facts.weighed,
        edition=decision.edition,
    )
    return exclude_lapsed(told, facts.lapses)


def build_positions(said: tuple[Statement, ...]) -> dict[str, Choice]:
    """By organisation: what it wrote beforehand."""
    return {one.organisation: one.choice for one in said if one.kind is Said.POSITION and one.choice is not None}


def serialize_record(record: Record) -> str:
    """What the rules were told, as the log stands for it: whoever has it can count the decision again."""
    return canonical(asdict(record)).decode()


def rewind_to_close(facts: DecisionFacts) -> DecisionFacts:
    """The facts as they stood when it closed: a ruling that came later was none yet."""
    return replace(facts, conflicts=drop_later_rulings(facts.conflicts, facts.decision.closed_at))


def drop_later_rulings(conflicts: tuple[Conflict, ...], closed: datetime | None) -> tuple[Conflict, ...]:
    """The declared interests without the rulings that came after a moment; None: with all of them."""
    return tuple(
        one
        if closed is None or one.ruled_at is None or one.ruled_at <= closed
        else replace(one, ruling=None, ruled_by=None, ruled_at=None)
        for one in conflicts
    )


def apply_denials(facts: DecisionFacts) -> DecisionFacts:
    """The facts with what members have said since of whether they were there: whoever was not has voted by proxy."""
    said = {one.seat: one.said for one in facts.denials if one.seat in facts.presence_unsure}
    if facts.room is None or not said:
        return facts
    there = {seat: who for seat, who in facts.room.there.items() if said.get(seat) is not Denies.ABSENT}
    return replace(facts, room=replace(facts.room, there=there), presence_unsure=facts.presence_unsure - said.keys())


def _on_whose_word(facts: DecisionFacts, terms: Terms) -> DecisionFacts:
    """The facts with what only somebody else says of who is there; not where that made no difference when it closed.

    For a time a proxy counted as if whoever gave it was away, whatever somebody else said.
    """
    room = facts.room
    seconds = facts.doubled & facts.acting if facts.sendings else frozenset()
    vouched = frozenset(room.vouched) if room is not None and facts.proxies and not room.agreed else frozenset()
    if not (seconds or vouched):
        return facts
    given = {one.grantor for one in facts.proxies_in_force if one.instruction is not None}
    unsure = vouched & given - facts.responded - facts.acting
    known = (
        replace(facts, acted_in_second_seat=seconds, presence_unsure=unsure),
        replace(facts, acted_in_second_seat=seconds, vouched=vouched),
    )
    return next((one for one in known if _was_announced(one, terms)), facts)


def _as_weighed(facts: DecisionFacts, terms: Terms) -> DecisionFacts:
    """The facts with how many missing answers were weighed together when the decision closed."""
    if len(facts.sendings) + len(facts.conflicts) <= MAX_MISSING_ANSWERS:
        return facts
    return next((one for one in (replace(facts, weighed=how) for how in Weighed) if _was_announced(one, terms)), facts)


def _was_announced(facts: DecisionFacts, terms: Terms) -> bool:
    """Whether these facts make of a closed decision what was announced; True of one that is not closed."""
    closed, outcome = facts.decision.closed_at, facts.decision.outcome
    return outcome is None or closed is None or decide(terms, build_record(facts, at_close=True), at=closed) == outcome


def build_alternates(facts: DecisionFacts, seats: frozenset[str], *, until: datetime | None) -> tuple[Alternate, ...]:
    """Who acts in these seats, the first notified first: terms may let only so many act at once.

    As their members speak for them by a moment, and without those whom the member did not send.
    """
    named = dict.fromkeys(one.seat for one in facts.nominations if one.state is OfferState.ACCEPTED)
    cleared, barred, possibly = facts.cleared, facts.ruled.people, facts.unruled.people
    sent, said = facts.alternates, latest(facts.sendings, until)
    there = {**sent, **(facts.room.there if facts.room else {}), **{one.seat: one.cast_by for one in facts.ballots}}
    told = []
    for seat in (*named, *sorted(seats - named.keys())):
        word = said.get((seat, there.get(seat, "")))
        if seat in seats and (word is None or word.sent is not False):
            one = Alternate(
                seat=seat,
                cleared=seat in cleared,
                unruled=sent.get(seat) in possibly - barred,
                recused=sent.get(seat) in barred,
                unconfirmed=word is not None and word.sent is None,
                attends=word is not None and word.attends,
            )
            told.append(one)
    return tuple(told)


def find_unruled_seats(facts: DecisionFacts) -> frozenset[str]:
    """The seats that a ruling could still bar, whoever acts in them."""
    return facts.unruled.barred(facts.voted_themselves) - facts.recused


def build_proxies(facts: DecisionFacts) -> tuple[Proxy, ...]:
    """The proxies in force. A ruling on whoever gave one, or chose how it votes, bars it."""
    barred, possibly, unruled = facts.ruled.people, facts.unruled.people, find_unruled_seats(facts)
    free = {one.id for one in facts.proxies if one.instruction is None}
    told = []
    for one in facts.proxies_in_force:
        by = {one.lodged_by, one.holder_person} if one.id in free else {one.lodged_by}
        recused = not by.isdisjoint(barred)
        doubtful = one.grantor not in unruled and not recused and not by.isdisjoint(possibly)
        proxy = Proxy(grantor=one.grantor, holder=one.holder, instruction=one.instruction)
        told.append(replace(proxy, unruled=doubtful, recused=recused))
    return tuple(told)


def build_ballots(facts: DecisionFacts) -> tuple[Ballot, ...]:
    """The ballots that stand; while agreement is sought, what was answered: a concern is presence and no assent."""
    if not facts.consenting:
        cast = sorted(facts.ballots, key=lambda one: (one.cast_at, one.id))
        return tuple(Ballot(seat=b.seat, choice=b.choice, capacity=b.capacity, cast_at=b.cast_at) for b in cast)
    chosen = {Said.AGREE: Choice.FOR}
    return tuple(
        Ballot(seat=one.seat, choice=chosen.get(one.kind, Choice.ABSTAIN), capacity=one.capacity, cast_at=one.at)
        for one in sorted(facts.not_objecting, key=lambda one: (one.at, one.id))
    )


def find_objecting_seats(
    terms: Terms, decision: Decision, statements: tuple[Statement, ...], steps: tuple[Step, ...]
) -> frozenset[str] | None:
    """Who stands in the way of agreement; None where no agreement is sought, or the chair moved on to the vote."""
    if not seeks_consensus(terms, decision) or any(step.kind is StepKind.VOTE for step in steps):
        return None
    said = {kind: [one.seat for one in statements if one.kind is kind] for kind in CONSENSUS_ANSWERS}
    return find_objectors(terms, concerned=said[Said.CONCERN], blocking=said[Said.BLOCK])
