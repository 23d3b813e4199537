"""Bring yearly business forward to the booked meeting before the one that would take it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.agenda.agreement import ask_setters
from bot.services.agenda.coming import apply_move
from bot.services.agenda.items import is_late_from
from bot.services.agenda.schedule import Schedule
from bot.services.agenda.unfinished import Move
from bot.services.agenda.yearly_business import plan_year
from bot.services.common.permissions import not_met
from bot.services.meetings.agenda_editing import EDIT, AgendaEdited, load_editable
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_refusals import refuse_at
from storage.facts import Act

if TYPE_CHECKING:
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class BringForward:
    act: Act
    meeting: str
    """The meeting that is to take it."""
    task: str


def bring_forward(tx: Transaction, command: BringForward) -> AgendaEdited | Refusal:
    """Put a task's business on an earlier agenda as the acting user's own item. Removing that item undoes this."""
    meeting = load_editable(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    year = plan_year(tx, Schedule(tx, meeting.body))
    business = next((business for business in year if business.due.key == command.task), None)
    if business is None or business.earlier is None or business.earlier.id != command.meeting:
        return refuse_at(tx, EDIT, not_met(meeting.terms, "business-moved", "meeting"), meeting)
    if business.source is not None and is_item_hidden(tx, business.source.id, tx.act.person):
        return refuse_at(tx, EDIT, not_met(meeting.terms, "item-hidden", "meeting"), meeting)
    is_late = is_late_from(tx, meeting, tx.act.person)
    move = Move(
        remove=business.pending,
        to=command.meeting,
        source=business.source,
        task=business.due,
        is_proposed=True,
        is_late=is_late,
    )
    if (item := apply_move(tx, move)) is not None:
        data = {"item": item.id, "late": is_late, "title": tx.text(item.title)}
        tx.log(meeting.body.id, "slack:agenda:item-added", data)
        if is_late:
            ask_setters(tx, meeting, item.id)
    return AgendaEdited(meeting=command.meeting, needs_agreement=is_late)
