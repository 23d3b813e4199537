"""A text field that is longer than Slack's 3,000 characters: a run of boxes, with another whenever the last fills up.

Handlers see one field. The first box has the field's name as its block ID. Each later one adds `+`, its number and, if
stored text was split there, a letter for the white space at the split.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from bot.rules.parsing.notes import clean_notes
from bot.services.agenda.notes import NOTE_LIMIT
from bot.text import Words, width
from bot.views.components import form
from bot.views.components.blocks import BLOCKS_IN_MODAL, Block
from bot.views.components.form import MAX_TYPED, Field
from bot.views.components.shortened import cut_at_break

TYPING = "notes"
"""The action ID under which Slack reports typing in a box."""
NEARLY_FULL = 2500
"""A box that holds this much is followed by another. Stored text is split here too, which leaves room for editing."""
_GAPS = {"p": "\n\n", "l": "\n", "s": " ", "n": ""}
_LATER_BOX = re.compile(r"(.+)\+\d+([plsn]?)")


@dataclass(frozen=True, slots=True, kw_only=True)
class Boxes:
    """One field of an open form. `shown` and `typed` hold each box's text as rendered and now, by block ID."""

    action: str
    shown: Mapping[str, str]
    typed: Mapping[str, str]


def get_field_name(block_id: str) -> str:
    match = _LATER_BOX.fullmatch(block_id)
    return match[1] if match else block_id


def is_box(element: Mapping[str, Any]) -> bool:
    return element.get("type") == "plain_text_input" and element["action_id"].partition("~")[0] == TYPING


def read_boxes(view: Mapping[str, Any]) -> dict[str, Boxes]:
    """Return a view's fields of this kind, by name. A box whose text Slack did not send counts as unchanged."""
    state = (view.get("state") or {}).get("values") or {}
    fields: dict[str, Boxes] = {}
    for block in view.get("blocks") or ():
        if is_box(element := block.get("element", {})):
            box, action, shown = block["block_id"], element["action_id"], element.get("initial_value", "")
            typed = state.get(box, {}).get(action, {"value": shown}).get("value") or ""
            field = fields.get(get_field_name(box)) or Boxes(action=action, shown={}, typed={})
            fields[get_field_name(box)] = replace(
                field, shown={**field.shown, box: shown}, typed={**field.typed, box: typed}
            )
    return fields


def join_boxes(texts: Mapping[str, str]) -> str:
    """Return a field's whole text. An added box starts a new line, unless the one before it was filled to the end."""
    whole = previous = ""
    for box, text in texts.items():
        if text:
            match = _LATER_BOX.fullmatch(box)
            gap = _GAPS.get(match[2] if match else "", "" if width(previous) == MAX_TYPED else "\n")
            whole, previous = whole + gap + text if whole else text, text
    return whole


def render_boxes(field: Field, text: str, words: Words, before: Boxes | None = None) -> list[Block]:
    """Render a field that holds `text`. `before` is the same field in the view that is being replaced.

    Slack resets a box whose action ID changes, and with it anything typed while the new view was on its way. So the ID
    changes only if `text` is news to the reader.
    """
    for texts in (before.typed, before.shown) if before else ():
        is_same = clean_notes(join_boxes(texts)) == clean_notes(text)
        if before and is_same and all(width(part) <= MAX_TYPED for part in texts.values()):
            spare = _name_spare_box(field.name, before.typed)
            return _render(replace(field, action=before.action), {**texts, **dict.fromkeys(spare, "")}, words)
    token = hashlib.sha256(f"{before.action if before else ''}{text}".encode()).hexdigest()[:12]
    texts = _split(field.name, clean_notes(text))
    spare = _name_spare_box(field.name, texts)
    return _render(replace(field, action=f"{TYPING}~{token}"), {**texts, **dict.fromkeys(spare, "")}, words)


def add_spare_boxes(view: Mapping[str, Any], words: Words) -> Block | None:
    """Return an open form with another box after each that is nearly full, or None if it needs none."""
    blocks = list(view["blocks"])
    for name, boxes in read_boxes(view).items():
        for spare in _name_spare_box(name, boxes.typed) if len(blocks) < BLOCKS_IN_MODAL else ():
            places = [index for index, block in enumerate(blocks) if block.get("block_id") in boxes.typed]
            field = Field(name=name, label=blocks[places[0]]["label"]["text"], optional=True, action=boxes.action)
            blocks.insert(places[-1] + 1, _render(field, {spare: ""}, words)[0])
    return form.replace_blocks(view, blocks) if len(blocks) > len(view["blocks"]) else None


def restore_boxes(view: Block, before: Sequence[Block]) -> Block:
    """Give a view's boxes their earlier initial text, so that what was typed still counts as unsaved."""
    boxes = {block["block_id"]: block for block in before if is_box(block.get("element", {}))}
    return {**view, "blocks": [boxes.get(block.get("block_id"), block) for block in view["blocks"]]}


def _name_spare_box(name: str, texts: Mapping[str, str]) -> list[str]:
    is_needed = width([*texts.values()][-1]) >= NEARLY_FULL and width(join_boxes(texts)) < NOTE_LIMIT
    return [f"{name}+{len(texts) + 1}"] if is_needed else []


def _split(name: str, text: str) -> dict[str, str]:
    texts, box = {}, name
    while width(text) > MAX_TYPED:
        head = cut_at_break(text, NEARLY_FULL)
        letter, gap = next((letter, gap) for letter, gap in _GAPS.items() if text.startswith(gap, len(head)))
        texts[box], text = head, text[len(head) + len(gap) :]
        box = f"{name}+{len(texts) + 1}{letter}"
    return {**texts, box: text}


def _render(field: Field, texts: Mapping[str, str], words: Words) -> list[Block]:
    blocks = []
    later = replace(field, label=words.say("notes-continued", label=field.label), hint="")
    for box, text in texts.items():
        block = form.typed(field if box == field.name else replace(later, name=box), lines=True)
        block["element"] |= {"initial_value": text} if text else {}
        blocks.append(form.report_typing(block, field.action))
    return blocks
