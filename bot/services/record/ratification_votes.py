"""Who is at the meeting that is asked to ratify, whom a conflict bars there, how it voted, and whether that stands."""

from __future__ import annotations

from dataclasses import asdict, dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.decision.money import find_current_class
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import MeetingVote
from bot.rules.forecast.ratified import RULING_NEEDED, ratified_there
from bot.services.common.permissions import not_met
from bot.services.people.at_meeting import put_there
from bot.services.people.missed import lapsed_by
from bot.services.people.on_decision import doubled_seats
from bot.services.people.recusals import recusals
from bot.services.people.seats import held_on, judged_as_of, terms_on
from bot.services.people.unconfirmed_alternates import doubted
from storage.facts import Conflict, Elector, ItemKind, PresenceState

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, ItemConflict, Meeting
    from storage.transaction import Transaction

EVERYBODY = "everybody"
"""Stands in a list of seats for all who sent no apologies."""
THERE = frozenset({PresenceState.PRESENT, PresenceState.ACTING})


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingAsked:
    """The meeting that is asked to ratify, before it is known how it voted."""

    meeting: Meeting
    noted: bool
    """It was begun here, so the record says who was there; else whoever records its answer does."""
    people: Mapping[str, str]
    """Seats that count on this decision: who was there in each, or holds it."""
    vote: MeetingVote
    names: Mapping[str, str]
    terms: Terms
    """By which it is judged."""
    short: Finding | None = None
    """Why those who are on record as being there can answer nothing."""


def asked_at(tx: Transaction, facts: DecisionFacts, meeting: Meeting) -> MeetingAsked:
    """The meeting as the record knows it: as it is now, or was when it closed. Whoever was recused stays so."""
    decision = facts.decision
    sitting = tx.sitting(meeting.id)
    noted = sitting is not None and sitting.began_at is not None
    at = judged_as_of(meeting, (sitting.closed_at if noted and sitting is not None else meeting.held_at) or tx.now())
    sha = terms_on(tx, decision.body, at)
    terms = tx.terms(sha)
    holders = held_on(tx, decision.body, terms, at)
    here = tx.presences(meeting.id, until=sitting.closed_at) if noted and sitting is not None else ()
    unsent = {(one.seat, one.person) for one in doubted(tx.sendings(meeting.id))}
    there = {one.seat: one for one in here if one.state in THERE and (one.seat, one.person) not in unsent}
    people = {seat.id: there[seat.id].person if seat.id in there else holders.get(seat.id) for seat in terms.seats}
    acting = tuple(seat for seat in people if seat in there and there[seat].state is PresenceState.ACTING)
    doubled = doubled_seats(terms, [Elector(seat=seat, person=person) for seat, person in people.items()])
    lapsed = lapsed_by(tx, decision.body, terms, at).absent(there) if noted else {}
    empty = doubled.difference(acting) | lapsed.keys()
    barred = {one.declared_by for one in facts.conflicts if one.ruling is not None and one.ruling.recuses}
    recused = {seat for seat, person in people.items() if seat in facts.recused or person in barred}
    unruled = facts.unruled.barred(people) - recused
    vote = MeetingVote(
        present=tuple(seat for seat in people if seat in there),
        acting=acting,
        vacant=tuple(seat for seat, person in people.items() if person is None or seat in empty),
        doubled=tuple(seat for seat in people if seat in doubled.difference(acting)),
        recused=tuple(seat for seat in people if seat in recused),
        unruled=tuple(seat for seat in people if seat in unruled),
        presiding=sitting.presiding if sitting is not None else "",
        stands_in=sitting is not None
        and sitting.presiding in put_there(tx, terms, meeting.id, holders, sitting.closed_at),
        terms="" if sha == decision.terms else sha,
    )
    vote = ruled_out_there(tx, decision, meeting, vote, people)
    counted = {seat: who for seat, who in people.items() if who and seat not in {*vote.vacant, *vote.recused}}
    names = {ident: person.name for ident, person in tx.people(list(counted.values())).items()}
    return MeetingAsked(meeting=meeting, noted=noted, people=counted, vote=vote, names=names, terms=terms)


def said_present(tx: Transaction, asked: MeetingAsked, said: tuple[str, ...]) -> tuple[str, ...]:
    """Who was there, as whoever records it says; by one word everybody but those who had sent apologies."""
    if EVERYBODY not in said:
        return tuple(seat for seat in asked.people if seat in said)
    away = {one.seat for one in tx.presences(asked.meeting.id) if one.state is PresenceState.APOLOGIES}
    return tuple(seat for seat in asked.people if seat not in away)


def judged_there(tx: Transaction, decision: Decision, vote: MeetingVote, *, ratified: bool) -> Finding:
    """Whether a meeting that voted so has answered so: by the terms of its day, and their class for such a decision.

    By both, where a member said of one that was opened under another class that it commits money.
    """
    own = tx.terms_on(decision)
    terms = tx.terms(vote.terms) if vote.terms else own
    judged, opened = (
        find_current_class(terms, own.decision_class(name)).id for name in (decision.judged_as, decision.decision_class)
    )
    own_class = "" if opened == judged else opened
    return ratified_there(terms, judged, vote, ratified=ratified, opened_as=own_class, edition=decision.edition)


def too_few(tx: Transaction, facts: DecisionFacts, asked: MeetingAsked) -> Finding | None:
    """Why those who are on record as being there can neither ratify a decision nor refuse to; None where they can."""
    finding = judged_there(tx, facts.decision, asked.vote, ratified=False)
    return None if finding.met or finding.code == RULING_NEEDED or not asked.noted else finding


def hangs(tx: Transaction, facts: DecisionFacts, vote: MeetingVote, *, ratified: bool) -> bool:
    """Whether it depends on a missing ruling that a meeting which voted so has ratified, or refused."""
    return judged_there(tx, facts.decision, vote, ratified=ratified).code == RULING_NEEDED


def on_record(vote: MeetingVote | None) -> dict[str, object] | None:
    """What the audit log keeps of it: seats, in lists as JSON has them."""
    if vote is None:
        return None
    kept = {name: list(said) if isinstance(said, tuple) else said for name, said in asdict(vote).items()}
    for late in ("unruled", "terms", "stands_in"):
        if not kept[late]:
            del kept[late]  # answers were logged before the record had a place for it
    return kept


def ruled_out_there(
    tx: Transaction, decision: Decision, meeting: Meeting, vote: MeetingVote, people: Mapping[str, str | None]
) -> MeetingVote:
    """The vote without those whom a ruling on the item bars. `people`: who is there in each seat, or holds it."""
    declared = _declared(tx, decision, meeting)
    if not declared:
        return vote
    holders = tx.holders(decision.body)
    ruled = recusals(_as_on_a_decision(one, holders) for one in declared)
    own = ruled.barred({seat: who for seat, who in people.items() if seat not in vote.acting})
    sent = ruled.barred({seat: people[seat] for seat in vote.acting}, acting=True)
    barred = {*vote.recused, *(own - {*vote.acting}), *(sent & {*vote.acting})}
    return replace(vote, recused=tuple(seat for seat in people if seat in barred))


def unruled_there(tx: Transaction, decision: Decision, meeting: Meeting) -> Finding | None:
    """Why it cannot be recorded yet what the meeting said: nobody ruled on an interest, and somebody can."""
    seats = {one.seat for one in _declared(tx, decision, meeting) if one.ruling is None and one.asked is not None}
    if not seats:
        return None
    return not_met(tx.terms_on(decision), "item-unruled", "conflicts", seats=tuple(sorted(seats)))


def _declared(tx: Transaction, decision: Decision, meeting: Meeting) -> tuple[ItemConflict, ...]:
    """The interests declared on the item that stands for this decision on the agenda."""
    asked = (one for one in tx.items(meeting.id) if one.kind is ItemKind.RATIFICATION and one.decision == decision.id)
    item = next(asked, None)
    return tx.item_conflicts(meeting.id, item.id) if item is not None else ()


def _as_on_a_decision(one: ItemConflict, holders: Mapping[str, str | None]) -> Conflict:
    return Conflict(
        team=one.team,
        id=one.id,
        decision="",
        seat=one.seat,
        declared_by=one.declared_by,
        kind=one.kind,
        nature=one.nature,
        declared_at=one.declared_at,
        ruling=one.ruling,
        bars_seat=holders.get(one.seat) == one.declared_by,
    )
