"""The forms that supply what a write-up's agenda lacks: an item, a sub-item or the date of earlier minutes."""

from __future__ import annotations

from itertools import takewhile
from typing import TYPE_CHECKING

from bot.services.agenda.missing_items import map_main_items
from bot.services.common.fields import ITEM_TITLE_LIMIT, REASON_LIMIT
from bot.views.components import form
from bot.views.components.blocks import OPTIONS, Block, paragraph, rich
from bot.views.components.form import question
from bot.views.console.screen import number_item
from storage.facts import StandingItem

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words


def render_missing_item(brief: MeetingBrief, words: Words) -> Block:
    """Ask for an item's title and place. At first it follows the rest of the public business."""
    main = map_main_items(brief.labels)
    items = [entry for _, entry in brief.agenda if entry.item.id in main]
    public = (entry.item for entry in items if entry.confidential is None)
    business = [item.id for item in takewhile(lambda item: item.standing != StandingItem.OTHER_BUSINESS, public)]
    last = business[-1] if business else ""
    places = [(entry.item.id, number_item(entry, brief, words)) for entry in items[-OPTIONS:]]
    fields = [
        _ask_title(words),
        form.chosen(question("after", "write-up-after", words), places, entered=last),
        form.typed(question("confidential", "open-confidential", words, optional=True), most=REASON_LIMIT),
    ]
    return form.sheet("console.add-item", "item", fields, words, about=brief.meeting.id)


def render_sub_item(brief: MeetingBrief, words: Words) -> Block:
    """Ask for the title of a sub-item of the current item."""
    entry = brief.current
    blocks = [rich(paragraph(number_item(entry, brief, words), bold=True))] if entry else []
    blocks.append(_ask_title(words))
    return form.sheet("console.sub-item", "item", blocks, words, about=brief.sitting.item)


def render_minutes_date(brief: MeetingBrief, words: Words) -> Block:
    """Ask which meeting's minutes the current item is for."""
    day = form.day(question("day", "write-up-minutes-date", words))
    return form.sheet("console.minutes", "minutes-date", [day], words, about=brief.sitting.item)


def _ask_title(words: Words) -> Block:
    return form.typed(question("title", "item-title", words), most=ITEM_TITLE_LIMIT)
