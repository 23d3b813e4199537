"""Old calls that rendered the form for putting a motion, which is now two steps of "Run meeting"."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.console.reading import Console
from bot.services.console.steps import MeetingStep, Stage
from bot.text import holder_of
from bot.views.components import form
from bot.views.components.blocks import Block, button
from bot.views.console.motions import ask_details
from bot.views.console.screen import render_console
from bot.views.meetings.motions import ask_supporters, needs_supporters
from bot.views.meetings.who_is_there import quorum_line

if TYPE_CHECKING:
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words


def put(brief: MeetingBrief, one: ItemBrief, words: Words) -> Block:
    step = MeetingStep(stage=Stage.DISCUSSION, item=one.item.id)
    reader = brief.reader.person if brief.reader else ""
    return render_console(Console(meeting=brief, step=step, reader=reader, item=one), words)


def render_put_options(brief: MeetingBrief, item: ItemBrief, words: Words, *, is_open: bool) -> list[Block]:
    reveal = button("put.more", words.say("open-more"), item.item.id)
    return form.more_options(reveal, ask_details(item, brief.terms, words), is_open=is_open)


def supporters_asked(brief: MeetingBrief, words: Words) -> list[Block]:
    return ask_supporters(brief, words) if needs_supporters(brief) else []


def recused_line(one: ItemBrief, brief: MeetingBrief, words: Words) -> str:
    if one.quorum is None:
        return ""
    seats = words.listing([holder_of(brief.terms, seat, words) for seat in one.recused])
    quorum = words.say("vote-quorum", said=quorum_line(brief, one.quorum, words))
    return words.say("item-and", first=words.say("item-recused", seats=seats), second=quorum) if one.recused else quorum
