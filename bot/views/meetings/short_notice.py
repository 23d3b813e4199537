"""The private message in which a member gives or withdraws consent to short notice."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import button
from bot.views.components.message_data import renders
from bot.views.meetings.meeting import render_message, state_of
from bot.views.meetings.who_is_there import who

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Message
    from bot.views.components.message_data import Data


@renders("short-notice")
def render_consent(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Show whether the reader's consent is recorded and whether there is enough, with a button to change it."""
    short, reader = brief.short_notice, brief.reader.person if brief.reader else ""
    if short is None:
        return render_message(brief, words, words.say("consent-not-needed"))
    consents, is_enough = reader in short.consenting, bool(short.finding.met)
    state = "lacking" if not is_enough else "recorded" if consents else "not-given"
    headline = words.say(f"consent-{state}")
    if brief.sitting.state != "called":
        return render_message(brief, words, headline, [state_of(brief, words)])
    lines = [words.say("consent-called-by", who=who(brief, brief.sitting.called_by))]
    if not is_enough:
        lines = [words.finding(short.finding, brief.terms), words.say("consent-or-reschedule")]
    if consents:
        change = button("meeting.withdraw-consent", words.say("button-withdraw-consent"), brief.meeting.id)
    else:
        change = button("meeting.consent", words.say("button-consent"), brief.meeting.id)
    return render_message(brief, words, headline, lines, [change] if reader in short.members else [])
