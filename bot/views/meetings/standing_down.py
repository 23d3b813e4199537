"""Messages about cancelling a meeting."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, own
from bot.views.components.blocks import Block, Message, button
from bot.views.components.callers import name_awaited
from bot.views.components.message_data import renders
from bot.views.meetings.meeting import render_message

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief

Data = Mapping[str, object]


@renders("meeting-stood-down")
def stood_down(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Tell everyone that the meeting is cancelled, and why."""
    return render_message(brief, words, words.say("headline-cancelled"), quoted=own(brief.sitting.reason, 500))


@renders("stand-down-asked")
def stand_down_asked(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask someone to agree to a cancellation. Once it is settled, show the outcome instead."""
    if brief.sitting.state == "stood-down":
        return stood_down(brief, data, words)
    if brief.sitting.state != "called":
        return render_message(brief, words, words.say("headline-not-cancelled"))
    if brief.reader is not None and not brief.reader.stands_down:
        return render_message(brief, words, words.say("stand-down-asked-done"))
    agree = button("meeting.agree-stand-down", words.say("button-agree-stand-down"), brief.meeting.id)
    reason = own(brief.sitting.reason, 500)
    return render_message(brief, words, words.say("headline-agree-cancel"), (), [agree], quoted=reason)


def offer_cancelling(brief: MeetingBrief, words: Words, *, with_day: bool = False) -> list[Block]:
    """Return the button that cancels a meeting, if the reader has a say in that.

    `with_day` is for a list of meetings, where the button is in a menu and so has no label for screen readers.
    """
    if brief.reader is None or not brief.reader.stands_down or brief.sitting.state != "called":
        return []
    label = words.say("title-stand-down")
    if with_day:
        label = words.say("button-about", label=label, ref=words.past(brief.meeting.held_at, brief.meeting.zone))
    return [button("meeting.stand-down", label, brief.meeting.id)]


def describe_who_cancels(brief: MeetingBrief, words: Words) -> str:
    """Say whom to ask, if the reader arranges the meeting but can't cancel it."""
    if not (brief.around.may_change_venue and brief.stand_down_waits) or offer_cancelling(brief, words):
        return ""
    seats = [name_awaited(brief, seat, words.naming(brief.held)) for seat in brief.stand_down_waits]
    return words.say("meetings-who-cancels", body=own(brief.body.name, 100), seats=words.listing(seats))
