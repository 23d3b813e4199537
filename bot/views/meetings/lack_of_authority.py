"""Ask whose lack of authority defers an item, and tell that person."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.meetings.lack_of_authority import LACKS_AUTHORITY
from bot.text import own, person
from bot.views.components import form
from bot.views.components.blocks import button
from bot.views.components.message_data import renders, text_of
from bot.views.meetings.items import cite_item, item_title
from bot.views.meetings.meeting import render_message

if TYPE_CHECKING:
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block, Message
    from bot.views.components.message_data import Data

MAX_NAME = 60


def ask_who_lacks_authority(entry: ItemBrief, brief: MeetingBrief, words: Words, entered: str = "") -> list[Block]:
    """Render the optional question, or nothing if no one can be named."""
    choices = [
        (seat, own(brief.names.get(who, ""), MAX_NAME) or words.say("somebody")) for seat, who in entry.nameable.items()
    ]
    field = form.question(LACKS_AUTHORITY, "authority-who", words, optional=True)
    return [form.chosen(field, choices, entered=entered or entry.item.authority_seat or "")] if choices else []


@renders("authority-recorded")
def render_authority_recorded(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell someone that they were recorded as lacking authority. A confidential item's title is left out."""
    entry = next((entry for entry in brief.items if entry.item.id == text_of(data, "item")), None)
    is_about_deputy = brief.reader is not None and brief.reader.person != text_of(data, "member")
    # An email is rendered without confidential fields, so only the message's own data says who was named.
    is_unreadable = entry is not None and entry.is_withheld and entry.item.state == "deferred"
    if entry is None or (entry.item.authority_person != text_of(data, "member") and not is_unreadable):
        return render_message(
            brief, words, words.say("authority-recorded-deputy-over" if is_about_deputy else "authority-recorded-over")
        )
    title = item_title(entry, words) if entry.confidential is None else cite_item(entry.item.id, brief, words)
    recorder = person(entry.item.authority_recorded_by or text_of(data, "by"))
    lines = [words.say("authority-recorded-deputy" if is_about_deputy else "authority-recorded-by", who=recorder)]
    buttons = []
    is_correctable = brief.sitting.state == "closed" and not brief.sitting.has_approved_minutes
    if is_correctable and brief.reader is not None and brief.reader.belongs:
        lines.append(words.say("authority-recorded-wrong"))
        buttons.append(button("minutes.correct", words.say("title-correct"), brief.meeting.id))
    headline = words.say("authority-recorded")
    return render_message(brief, words, headline, lines, buttons, title=title[:1].upper() + title[1:])
