"""Whether anybody has something to declare for a meeting: the question to each member, and who has not answered."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, person
from bot.views.components.blocks import Block, Message, actions, button, note, paragraph, rich
from bot.views.components.fields import declaring_cited
from bot.views.meetings.items import item_title
from bot.views.meetings.meeting import named, nothing_to_declare

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief

Data = Mapping[str, object]
TAKEN, MAX_ITEMS = ("proposed", "accepted"), 20


def declare_asked(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """To a member, with the agenda: one tap for nothing to declare, or the form for one item."""
    asked = words.say("declare-asked", cited=declaring_cited(brief, words), **named(brief, words))
    if brief.sitting.state not in ("called", "sitting"):
        return note([asked, words.say(f"meeting-state-{brief.sitting.state}")])
    show = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
    if not brief.around.mine:
        return note([asked, words.say("declare-answered")], actions("declare", declare_on_item(brief, words), show))
    matters = [item_title(one, words) for one in brief.items if one.item.kind == "matter" and one.item.state in TAKEN]
    on_it = [words.say("declare-agenda", items=words.listing(matters[:MAX_ITEMS]))] if matters else []
    row = actions("declare", nothing_to_declare(brief, words), declare_on_item(brief, words), show)
    return note([asked, *on_it], row)


def asked_to_declare(brief: MeetingBrief, words: Words) -> list[Block]:
    """Below an agenda, to a member who has not answered: whether there is anything to declare, with both answers."""
    if brief.reader is None or not brief.around.mine or brief.sitting.state not in ("called", "sitting"):
        return []
    asked = words.say("tomorrow-conflict", cited=declaring_cited(brief, words))
    row = actions("declare", nothing_to_declare(brief, words), declare_on_item(brief, words))
    return [rich(paragraph(asked)), row]


def declare_on_item(brief: MeetingBrief, words: Words) -> Block:
    return button("item.conflict", words.say("button-item-conflict"), brief.meeting.id)


def silent_line(brief: MeetingBrief, words: Words) -> str:
    """Who is there and has not said whether there is anything to declare, until that item is dealt with."""
    silent = [brief.holders.get(seat) or "" for seat in brief.around.undeclared]
    if not silent:
        return ""
    return words.say("declare-silent", people=words.listing(map(person, silent)), cited=declaring_cited(brief, words))
