"""Let a line of the agenda stand for the minutes of a meeting that Quorate does not have, so they can be approved."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.rules.parsing.agendas import Standing, find_standing
from bot.services.agenda.outside_minutes import (
    add_outside_minutes,
    check_minutes_date,
    is_typed_minutes,
    remove_outside_minutes,
)
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_unknown
from bot.services.console.opening_items import OpenItem, open_item
from bot.services.matters.interests import list_interests
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.meeting_refusals import refuse_at
from bot.services.record.outcomes import list_motions
from storage.facts import Act, ItemKind, ItemState, StandingItem

if TYPE_CHECKING:
    from bot.services.meetings.running import ItemTaken
    from storage.facts import AgendaItem, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DateMinutes:
    """`day` (YYYY-MM-DD) is that of the meeting which the minutes record."""

    act: Act
    item: str
    day: str


def can_date_minutes(item: AgendaItem, earlier: Meeting | None, *, has_business: bool) -> bool:
    """Return whether an item is for minutes that have no date yet, or a typed one that can still be changed."""
    if item.kind is ItemKind.MINUTES:
        return item.state is ItemState.ACCEPTED and is_typed_minutes(earlier)
    is_plain = item.kind is ItemKind.MATTER or item.standing == StandingItem.MATTERS_ARISING
    is_free = not (has_business or item.decision) and item.confidential is None
    is_here = item.state in (ItemState.ACCEPTED, ItemState.DONE)
    return is_plain and is_free and is_here and find_standing(item.title) is Standing.MINUTES


def date_minutes(tx: Transaction, command: DateMinutes) -> ItemTaken | Refusal | FieldErrors:
    """Make the item the one that approves those minutes, and open it. It keeps its number, title and notes."""
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "item", meeting, command.act.person)) is not None:
        return refuse_at(tx, "item", finding, meeting)
    has_business = bool(list_motions(tx, item) or list_interests(tx, item.matter))
    if not can_date_minutes(item, tx.meeting(item.decision), has_business=has_business):
        return refuse_unknown("step-changed")
    if (error := check_minutes_date(tx, meeting, command.day)) is not None:
        return FieldErrors(errors={"day": error})
    taken = open_item(tx, OpenItem(act=command.act, item=item.id))
    if isinstance(taken, Refusal):
        return taken
    earlier = add_outside_minutes(tx, meeting, command.day)
    tx.update_item(item.id, kind=ItemKind.MINUTES, standing="", decision=earlier, first_settled_at=None, progress="")
    if item.kind is ItemKind.MINUTES:
        remove_outside_minutes(tx, meeting, item)
    return taken
