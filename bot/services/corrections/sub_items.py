"""Extend a correction of who was at a heading, or who chaired it, to the heading's parts."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.corrections.options import list_attendance
from bot.services.corrections.timeline import load_timeline
from bot.services.matters.headings import list_parts
from storage.facts.record_corrections import AttendanceChange, ChairChange

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts.record_corrections import Change
    from storage.transaction import Transaction


def include_parts(tx: Transaction, meeting: MeetingFacts, change: Change) -> Change:
    """Return the change with the parts of each heading that it names, so that its preview lists them."""
    if isinstance(change, ChairChange) and change.items:
        return replace(change, items=_add_parts(tx, meeting, change.items))
    if isinstance(change, AttendanceChange) and change.missed:
        listed = {(row.seat, row.person): row.missed for row in list_attendance(tx, meeting)}
        preset = listed.get((change.seat, change.person), ())
        return replace(change, missed=_add_parts(tx, meeting, change.missed, preset))
    return change


def _add_parts(
    tx: Transaction, meeting: MeetingFacts, chosen: tuple[str, ...], preset: tuple[str, ...] = ()
) -> tuple[str, ...]:
    """A heading that the form had preset, or whose parts were chosen one by one, adds nothing."""
    items = tx.items(meeting.meeting.id)
    added: set[str] = set()
    for heading in set(chosen).difference(preset):
        parts = {part.id for part in list_parts(items, heading)}
        if parts.isdisjoint(chosen):
            added |= parts
    return (*chosen, *(item for item in load_timeline(tx, meeting).items if item in added))
