"""The read model for the check of a pasted agenda."""

from dataclasses import dataclass

from bot.services.briefs.meeting import MeetingBrief, brief_of_house
from bot.services.meetings.agenda_check import AgendaCheck
from bot.services.meetings.agenda_editing import AddItems, preview_added_items
from bot.services.meetings.calling import CallMeeting, preview_called_agenda
from bot.services.participants.kept_out import (
    KeptOutChoices,
    offer_for_new,
)
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaCheckBrief:
    check: AgendaCheck
    meeting: MeetingBrief
    """The agenda as the reader may see it. Take every title from here."""
    kept_out: KeptOutChoices


def describe_check(tx: Transaction, command: AddItems | CallMeeting) -> AgendaCheckBrief | None:
    """Return the check for a form, or None if it would be refused. This prepares the agenda, so only rehearse it."""
    check = preview_added_items(tx, command) if isinstance(command, AddItems) else preview_called_agenda(tx, command)
    if check is None:
        return None
    return AgendaCheckBrief(
        check=check,
        meeting=brief_of_house(tx, check.meeting, command.act.person),
        kept_out=offer_for_new(tx, check.meeting.body.id),
    )
