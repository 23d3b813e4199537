"""Finish a heading's untouched parts in the step of "Run meeting" that finishes the heading."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.agenda.standing import is_welcome
from bot.services.alternates.seat_returns import return_seats
from bot.services.meetings.running import find_next_item
from bot.services.meetings.untouched import finish_untouched
from bot.services.people.at_meeting import load_meeting, unsettled
from bot.services.people.sitting_changes import change
from storage.facts import ItemState, SittingState

if TYPE_CHECKING:
    from collections.abc import Collection

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def find_current_item(tx: Transaction, meeting: MeetingFacts) -> AgendaItem | None:
    """Return the item that the next step may finish. Starting the meeting finishes a welcome that comes first."""
    if meeting.sitting.state is SittingState.CALLED:
        return next(filter(is_welcome, unsettled(tx.items(meeting.meeting.id))[:1]), None)
    return tx.item(meeting.sitting.item) if meeting.sitting.item else None


def finish_with_heading(tx: Transaction, heading_id: str, parts: Collection[str]) -> None:
    """If the heading is now finished, finish these parts and move on past them."""
    heading = tx.item(heading_id)
    meeting = load_meeting(tx, heading.meeting) if heading else None
    if heading is None or meeting is None or heading.state is not ItemState.DONE:
        return
    finish_untouched(tx, meeting, parts)
    if meeting.sitting.item in parts:
        following = find_next_item(tx, heading)
        return_seats(tx, change(tx, meeting, item=following), following)
