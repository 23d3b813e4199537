"""Find the results at a meeting that depend on a bar that only a recorder has lifted, and who must confirm them."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Result
from bot.services.people.at_meeting import load_meeting
from bot.services.people.bars import find_recorded_lift, list_lifters
from bot.services.people.occasion import Occasion
from bot.services.people.presiding import presides_there
from bot.services.people.recusals import list_declared_at
from bot.services.record.ratification_votes import judged_there
from bot.services.record.rules_input import build_record

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from bot.rules.facts.record import MeetingVote
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Conflict, Decision, ItemConflict, MatterRuling, Ratification
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordedLift:
    """A result depends on `recorder`'s word that a barred member took part. One of `rulers` must confirm it."""

    recorder: str
    rulers: frozenset[str]


def find_motion_lift(tx: Transaction, facts: DecisionFacts, counters: Collection[str]) -> RecordedLift | None:
    """Return the lifted bars on which a motion's result depends. `counters` recorded its votes."""
    motion = facts.decision
    lifts = _map_lifts(tx, facts.conflicts if facts.room else (), motion.matter, counters)
    if not lifts or not _could_differ(tx, facts.as_confirmed, lifts):
        return None
    occasion = Occasion.for_vote(tx, motion, tx.terms_on(motion), presides_there(tx, motion))
    return _describe(tx, occasion, motion.matter, lifts)


def find_answer_lift(tx: Transaction, decision: Decision, answer: Ratification) -> RecordedLift | None:
    """Return the lifted bars on which a meeting's answer on a ratification depends."""
    item = next((item for item in tx.items(answer.meeting) if item.decision == decision.id), None)
    if item is None:
        return None
    entries = (entry for entry in list_declared_at(tx, item.meeting) if entry.item == item.id)
    lifts = _map_lifts(tx, entries, item.matter, [answer.recorded_by])
    meeting = load_meeting(tx, item.meeting, lock=False) if lifts else None
    if meeting is None:
        return None
    if answer.vote is not None and tx.terms_on(decision).ballots.shown != "never":
        without = _without_rulings(answer.vote, {entry.seat for entry in lifts})
        if judged_there(tx, decision, without, ratified=answer.ratified).met:
            return None
    return _describe(tx, Occasion.for_item(tx, meeting, item.id), item.matter, lifts)


def _map_lifts(
    tx: Transaction, entries: Iterable[Conflict | ItemConflict], matter: str, counters: Collection[str]
) -> dict[Conflict | ItemConflict, MatterRuling]:
    """A ruler who entered all the votes has counted the member in, so is not asked again."""
    lifts = ((entry, find_recorded_lift(tx, entry, matter)) for entry in entries)
    return {entry: lift for entry, lift in lifts if lift is not None and set(counters) != {lift.ruled_by}}


def _describe(
    tx: Transaction, occasion: Occasion, matter: str, lifts: dict[Conflict | ItemConflict, MatterRuling]
) -> RecordedLift:
    return RecordedLift(
        recorder=next(iter(lifts.values())).recorded_by or "",
        rulers=frozenset.intersection(*(frozenset(list_lifters(tx, occasion, entry, matter)) for entry in lifts)),
    )


def _could_differ(tx: Transaction, facts: DecisionFacts, lifts: Collection[Conflict | ItemConflict]) -> bool:
    """Count the motion as if these interests had no ruling yet, so that the rules try every answer.

    A secret ballot always waits, because otherwise the wait would reveal the member's vote.
    """
    terms = tx.terms_on(facts.decision)
    unruled = (
        replace(entry, ruling=None, ruled_by=None, ruled_at=None) if entry in lifts else entry
        for entry in facts.conflicts
    )
    counted, without = (
        decide(terms, build_record(version, at_close=True), at=facts.decision.closed_at)
        for version in (facts, replace(facts, conflicts=tuple(unruled)))
    )
    if counted.is_void or counted.result is Result.INQUORATE:
        return False
    return terms.ballots.shown == "never" or without.result is Result.UNDETERMINED or without.result != counted.result


def _without_rulings(vote: MeetingVote, seats: set[str]) -> MeetingVote:
    """Put in doubt the seats' own votes, and any that their deputies cast or that they cast as proxies."""
    return replace(
        vote,
        unruled=(*vote.unruled, *sorted(seats)),
        alternates=tuple(replace(row, unruled=True) if row.seat in seats else row for row in vote.alternates),
        proxies=tuple(replace(row, unruled=True) if row.holder in seats else row for row in vote.proxies),
    )
