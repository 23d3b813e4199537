"""The day before a meeting: when and where it is, what is on its agenda, and whether one has a conflict with it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.text import Words, own
from bot.views.components.blocks import (
    Message,
    actions,
    bullets,
    button,
    header,
    markup,
    message,
    note,
    paragraph,
    rich,
    spaced,
)
from bot.views.meetings.declarations import asked_to_declare
from bot.views.meetings.items import item_title
from bot.views.meetings.meeting import NAME, coming, kind_of, token, when, where

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief

Data = Mapping[str, object]
AHEAD, ALWAYS_THERE, MAX_ITEMS = ("proposed", "accepted"), ("declarations", "minutes"), 10
"""Items that stand on every agenda are not what it is about."""


def tomorrow(brief: MeetingBrief, _data: Data, words: Words) -> Message | None:
    """To each member and the secretariat; whoever has sent apologies reads only how to take them back."""
    title = words.say("notice-title", kind=kind_of(brief, words), body=own(brief.body.name, NAME))
    lead = words.say("colon", label=title, said=when(brief, words))
    if brief.sitting.state in ("closed", "stood-down"):
        return note([lead, words.say(f"meeting-state-{brief.sitting.state}")])
    said, row = coming(brief, words)
    row.append(button("agenda.show", words.say("button-agenda"), brief.meeting.id))
    place = where(brief, words)
    blocks = [header(title), markup(words.say("notice-when", token=token(brief, words)))]
    if place:
        blocks.append(rich(*(paragraph(line) for line in spaced(place))))
    if brief.reader is not None and not brief.around.absent.keys().isdisjoint(brief.reader.seats):
        return message([lead, said], [*blocks, rich(paragraph(said)), actions("meeting", *row)])
    items = [item_title(one, words) for one in brief.items if _is_matter(one.item.kind.value, one.item.state.value)]
    if items:
        blocks.append(rich(paragraph(words.say("tomorrow-agenda"), bold=True), bullets(items[:MAX_ITEMS])))
    if said:
        blocks.append(rich(paragraph(said)))
    blocks += asked_to_declare(brief, words)
    return message([lead, *place, *items[:MAX_ITEMS]], [*blocks, actions("meeting", *row)])


def _is_matter(kind: str, state: str) -> bool:
    """Whether an item is still to come, and stands not on every agenda."""
    return state in AHEAD and kind not in ALWAYS_THERE
