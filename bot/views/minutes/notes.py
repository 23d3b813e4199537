"""Render the form for editing the notes in a meeting's minutes, and warn of untranslated notes."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING, Any

from bot.rules.terms.titles import elsewhere_of
from bot.text import BOTH, own
from bot.views.components import form
from bot.views.components.blocks import Block, paragraph, rich
from bot.views.components.boxes import TYPING, get_field_name, is_box, read_boxes, render_boxes
from bot.views.components.form import Field, question
from bot.views.meetings.items import listed_title
from bot.views.meetings.meeting import heading
from bot.views.meetings.partners_away import partners_away
from bot.views.meetings.times import render_times, render_venue
from bot.views.papers.head import OTHER
from bot.views.papers.runs import tongue_of

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

NOTE, MAX_ITEMS, TITLE = 1500, 90, 100
MAX_TEXT = 40_000
"""The characters of notes in one form. Slack sends them back twice, and the request must be small enough to accept."""
OTHER_ITEM = "other-item"


def notes(brief: MeetingBrief, words: Words) -> Block:
    """Render the form for the times, venue and each item's notes. Once the draft is sent, it asks what has changed."""
    summary = form.typed(question("summary", "notes-summary", words), lines=True, most=NOTE)
    return form.sheet(
        "minutes.notes",
        "notes",
        [
            rich(paragraph(heading(brief, words), bold=True)),
            *partners_away(brief, "", words),
            *([summary] if brief.sitting.minutes == "draft" else []),
            *render_times(brief, words),
            render_venue(brief, words),
            *([rich(paragraph(words.say("minutes-notes-in-file")))] if brief.file is not None else []),
            *note_fields(brief, words),
        ],
        words,
        about=brief.meeting.id,
    )


def note_fields(brief: MeetingBrief, words: Words, first: str = "", kept: Sequence[Block] = ()) -> list[Block]:
    """Render the fields of as many items as fit in a form, and a menu of the rest.

    The item `first` is given room before the others. The blocks in `kept` hold unsaved text, and stay as they are.
    """
    items = {entry.item.id: entry for _, entry in _list_noted(brief) if not entry.is_withheld}
    shown = {ident: blocks for ident in items if (blocks := [block for block in kept if _get_item(block) == ident])}
    order = list(items)
    start = order.index(first) if first in items else 0
    for ident in (ident for ident in (*order[start:], *order[:start]) if ident not in shown):
        fields = _render_fields(items[ident], brief, words)
        blocks = [*(block for group in shown.values() for block in group), *fields]
        length = sum(len(block["element"].get("initial_value", "")) for block in blocks)
        if len(blocks) <= MAX_ITEMS and (length <= MAX_TEXT or ident == order[start]):
            shown[ident] = fields
    others = [(ident, listed_title(entry, brief, words)) for ident, entry in items.items() if ident not in shown]
    menu = question(OTHER_ITEM, "notes-other-item", words, optional=True, action=f"{TYPING}~item")
    return [
        *([form.chosen(menu, others, at_once=True)] if others else []),
        *(block for ident in items for block in shown.get(ident, ())),
    ]


def _list_noted(brief: MeetingBrief) -> list[tuple[int, ItemBrief]]:
    """Return the items whose notes appear in the minutes. A secretary's own file replaces those of Part I."""
    return brief.agenda if brief.file is None else brief.part_two


def show_other_item(view: Mapping[str, Any], brief: MeetingBrief, words: Words, item: str) -> Block:
    """Return an open form with the fields of `item` in place of some that have not been edited."""
    fields = read_boxes(view).items()
    edited = {name.partition(".")[2] for name, boxes in fields if boxes.typed != boxes.shown}
    old = [block for block in view["blocks"] if is_box(block.get("element", {})) or block["block_id"] == OTHER_ITEM]
    new = note_fields(brief, words, item, [block for block in old if _get_item(block) in edited])
    return form.replace_blocks(view, [*(block for block in view["blocks"] if block not in old), *new])


def _get_item(block: Block) -> str:
    return get_field_name(block["block_id"]).partition(".")[2]


def _render_fields(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[Block]:
    """Render a field for an item's notes, and one for their translation if there is or should be one."""
    item, title = entry.item, listed_title(entry, brief, words)
    blocks = render_boxes(Field(name=f"note.{item.id}", label=title, optional=True), item.note, words)
    if brief.body.language == BOTH or elsewhere_of(item.note):
        language = _pick_other_language(item.note, words)
        label = words.say(f"note-in-{language}", title=own(title, TITLE))
        field = Field(name=f"note-{language}.{item.id}", label=label, optional=True)
        blocks += render_boxes(field, elsewhere_of(item.note).get(language, ""), words)
    return blocks


def _pick_other_language(note: str, words: Words) -> str:
    """Return the language that a note should be translated into.

    If the note's language can't be detected, it is assumed to be the reader's.
    """
    return next(iter(elsewhere_of(note)), "") or OTHER.get(tongue_of(note) or words.language, "en")


def untranslated(brief: MeetingBrief, words: Words) -> list[str]:
    """Return a line for each language that counts the notes not yet translated into it, for a bilingual body."""
    if brief.body.language != BOTH:
        return []
    alone = [
        entry.item.note for _, entry in _list_noted(brief) if entry.item.note and not elsewhere_of(entry.item.note)
    ]
    missing = Counter(_pick_other_language(note, words) for note in alone)
    return [words.say(f"notes-not-in-{language}", count=missing[language]) for language in sorted(missing)]
