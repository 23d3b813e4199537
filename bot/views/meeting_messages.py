"""Every kind of message about a meeting, and what draws it."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

from bot.views.meetings import (
    agenda,
    alternate_confirmations,
    apologies,
    attendance,
    declarations,
    invitations,
    meeting,
    moving,
    standing_down,
    tomorrow,
)
from bot.views.minutes import actions as points
from bot.views.minutes import copy_forms, corrections, drafted, letters

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Message

Render = Callable[[Any, Mapping[str, object], "Words"], "Message | None"]
"""A brief for the recipient (None: about nothing), the parcel's data, the words -> a message, or nothing to say."""


def _at(draw: Callable[[MeetingBrief, Mapping[str, object], Words], Message | None]) -> Render:
    """A message about a meeting: what is drawn is the meeting as it stands when the message is sent."""

    def render(about: MeetingBrief | None, data: Mapping[str, object], words: Words) -> Message | None:
        return None if about is None else draw(about, data, words.naming(about.held))

    return render


AT_MEETINGS: Mapping[str, Render] = {
    "meeting-notice": _at(meeting.notice),
    "meeting-panel": _at(meeting.panel),
    "meeting-stood-down": _at(standing_down.stood_down),
    "stand-down-asked": _at(standing_down.stand_down_asked),
    "alternate-noted": _at(alternate_confirmations.noted),
    "alternate-confirmed": _at(alternate_confirmations.confirmed),
    "agenda": _at(agenda.agenda),
    "agenda-asked": _at(agenda.agenda_asked),
    "item-left-out": _at(agenda.item_left_out),
    "invited": _at(invitations.invited),
    "invited-to-all": _at(invitations.invited_to_all),
    "invitation-ended": _at(invitations.ended),
    "guest-by-hand": _at(invitations.by_hand),
    "meeting-moved": _at(moving.moved),
    "meeting-tomorrow": _at(tomorrow.tomorrow),
    "declare-asked": _at(declarations.declare_asked),
    "absent-asked": _at(apologies.absent_asked),
    "chair-absent": _at(apologies.chair_absent),
    "stand-in-named": _at(apologies.stand_in_named),
    "view-given": _at(apologies.view_given),
    "minutes-released": _at(copy_forms.released),
    "copies-refused": _at(letters.refused),
    "meeting-over": _at(drafted.over),
    "minutes-ready": _at(drafted.ready),
    "minutes-draft": _at(drafted.draft),
    "minutes-correction": _at(corrections.correction),
    "minutes-corrected": _at(corrections.answered),
    "minutes-redrafted": _at(corrections.redrafted),
    "minutes-approved": _at(drafted.approved),
    "action-given": _at(points.action_given),
    "chair-handed": _at(attendance.chair_handed),
}
"""Messages about a meeting: the parcel names it, and it is looked up when the message is sent."""
