"""What one is asked about standing a meeting down, and told once it is."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, own
from bot.views.components.blocks import Message, actions, button, note
from bot.views.meetings.meeting import named

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief

Data = Mapping[str, object]


def stood_down(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """To everybody: the meeting is not held, and why."""
    reason = words.say("stood-down-why", reason=own(brief.sitting.reason, 500))
    return note([words.say("stood-down", **named(brief, words)), reason])


def stand_down_asked(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """To whoever must agree as well: why it is to be stood down, and one button."""
    cited = words.cited(brief.terms.meetings.stand_down.clause)
    asked = words.say("stand-down-asked", cited=cited, **named(brief, words))
    reason = words.say("stood-down-why", reason=own(brief.sitting.reason, 500))
    if brief.sitting.state != "called":
        done = "meeting-state-stood-down" if brief.sitting.state == "stood-down" else "meeting-is-held"
        return note([asked, reason, words.say(done)])
    yes = button("meeting.agree-stand-down", words.say("button-agree-stand-down"), brief.meeting.id)
    return note([asked, reason], actions("stand-down", yes))
