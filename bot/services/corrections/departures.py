"""Correct an open meeting's attendance and motions for departures that were entered after it began."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.corrections.attendance import correct_attendance, remove_from_seat
from bot.services.corrections.business import list_closed_motions
from bot.services.decisions.departures import store_departures
from storage.facts.record_corrections import DepartureChange

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.services.corrections.business import Edits
    from bot.services.corrections.ratifications import Question
    from bot.services.corrections.timeline import Timeline
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts.record_corrections import RecordCorrection
    from storage.transaction import Transaction


def correct_members(  # noqa: PLR0917 - one case of applying a correction
    tx: Transaction,
    meeting: MeetingFacts,
    timeline: Timeline,
    change: DepartureChange,
    correction: RecordCorrection,
    edits: Mapping[str, Edits],
) -> None:
    for seat in dict.fromkeys(line.seat for line in change.removed):
        remove_from_seat(tx, meeting, timeline, [line for line in change.removed if line.seat == seat], correction)
    for line in change.added:
        correct_attendance(tx, meeting, timeline, line, correction)
    for vote in change.added_votes:
        edits[vote.decision].votes[vote.seat] = vote.choice
    for motion in list_closed_motions(tx, meeting.meeting.id):
        store_departures(tx, motion, change.departures)


def with_recorded_members(question: Question, corrections: Sequence[RecordCorrection]) -> Question:
    """Return a ratification as it was before these corrections. Its roll already allows for a waiting departure."""
    vote = question.entered.vote if question.entered else None
    if vote is None or not any(isinstance(correction.change, DepartureChange) for correction in corrections):
        return question
    roll = replace(question.asked.vote, vacant=vote.vacant, doubled=vote.doubled)
    others = tuple(with_recorded_members(other, corrections) for other in question.others)
    return replace(question, asked=replace(question.asked, vote=roll), others=others)
