"""The form that closes a write-up from its agenda. One question covers the items with nothing entered."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.meetings.untouched import WriteUpAnswers
from bot.views.components import form
from bot.views.components.blocks import Block, section
from bot.views.components.form import Field
from bot.views.console.parts import list_choices
from bot.views.meetings.closing import render_log, render_ties, render_unput_motions, render_unrecorded_elections
from bot.views.meetings.meeting import which
from bot.views.meetings.times import render_times
from bot.views.meetings.untouched_parts import ask_about_parts, ask_about_untouched, list_items
from bot.views.papers.minute_order import sort_as_taken
from storage.facts import ItemKind

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.console.reading import Console
    from bot.services.meetings.untouched import Unfinished
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

_AGENDA = "agenda"


def render_closing(console: Console, unfinished: Unfinished, words: Words, notice: str = "") -> Block:
    words = words.in_currency(console.meeting.terms.currency)
    brief = console.meeting
    blocks = [section(notice)] if notice else []
    blocks += [
        which(brief, words),
        *render_ties(brief, words),
        *render_unput_motions(brief, console.unput_motions, words),
        *render_unrecorded_elections(brief, words),
        *ask_about_untouched(unfinished.untouched, words),
        *ask_about_parts("closing-parts", console.untouched_parts, brief, words),
        *_describe_formal(unfinished, brief, words),
        *_ask_about_order(console, words),
        *render_times(brief, words),
        *(render_log(brief, words) if brief.terms.meetings.closing.financial_log else ()),
        *list_items("write-up-untouched-list", unfinished.untouched, brief, words),
    ]
    return form.sheet("console.close", "closing", blocks, words, about=brief.meeting.id)


def _describe_formal(unfinished: Unfinished, brief: MeetingBrief, words: Words) -> list[Block]:
    """Say how the formal items that have nothing entered will be minuted."""
    formal = set(unfinished.formal)
    declarations = formal & {entry.item.id for entry in brief.items if entry.item.kind is ItemKind.DECLARATIONS}
    blocks = list_items("write-up-formal", formal - declarations, brief, words)
    has_note = any(entry.item.note for entry in brief.items if declarations & {entry.item.id, entry.item.heading})
    if declarations and not has_note and not any(entry.interests for _, entry in brief.part_one):
        blocks.append(section(words.say("write-up-no-declarations")))
    return blocks


def _ask_about_order(console: Console, words: Words) -> list[Block]:
    """Items can be entered in any order, so that order says nothing about the meeting's until someone says so."""
    brief = console.meeting
    if brief.sitting.taken_order or (sort_as_taken(brief.agenda, brief) == brief.agenda and not console.has_gone_back):
        return []
    field = Field(name="order", label=words.say("write-up-order"))
    return [form.picked(field, list_choices("write-up-order", (_AGENDA, "entered"), words), entered=_AGENDA)]


def read_answers(values: Mapping[str, str]) -> WriteUpAnswers:
    return WriteUpAnswers(
        dealt_with=values.get("untouched", "").partition(":")[2], in_agenda_order=values.get("order") == _AGENDA
    )
