"""A field for a person, with a button that swaps Slack's user picker for a name and an email address."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bot.views.components import form
from bot.views.components.blocks import Block, actions, button

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.text import Words

SWAP = "person.swap"
"""The button's action ID and block ID. A form has at most one such field."""
EMAIL, _TYPED = ".email", "typed."
_CHANGE_LIST = f"{SWAP}~list"
"""The same action. Its suffix, which handlers ignore, keeps the IDs in one block apart."""
TO_OUTSIDE, TO_SLACK = "outside", "slack"
MAX_NAME, MAX_EMAIL = 80, 254


def ask_for_person(
    field: form.Field, words: Words, entered: Mapping[str, str] | None = None, *, preset: str = ""
) -> list[Block]:
    """Render the picker or, if `entered` shows that it was swapped, the name and address.

    The name keeps the picker's block ID, so that errors about the person appear there.
    """
    email = field.name + EMAIL
    if entered is None or email not in entered:
        return [form.somebody(field, entered=preset), actions(SWAP, button(SWAP, words.say("button-by-email"), "-"))]
    label, action = words.say("person-name", label=field.label), _TYPED + (field.action or field.name)
    address = form.question(email, "person-email", words, optional=field.optional)
    return [
        form.typed(replace(field, label=label, hint="", action=action), entered=entered[field.name], most=MAX_NAME),
        form.typed(address, entered=entered[email], most=MAX_EMAIL),
        actions(SWAP, button(SWAP, words.say("button-from-list"), json.dumps([field.label, field.hint]))),
    ]


def render_list_buttons(words: Words, *, is_outside: bool) -> Block:
    """Render the buttons for a field that also has a list of the people who are known outside Slack."""
    label, value = ("button-in-slack", TO_SLACK) if is_outside else ("button-not-in-slack", TO_OUTSIDE)
    change = button(_CHANGE_LIST, words.say(label), value)
    return actions(SWAP, button(SWAP, words.say("button-by-email"), "-"), change)


def is_outside_list(buttons: Mapping[str, Any]) -> bool:
    return any(element.get("value") == TO_SLACK for element in buttons["elements"])


def find_person_field(blocks: Sequence[Mapping[str, Any]]) -> tuple[int, int] | None:
    """Return the positions of the field and of its buttons, if the form has them."""
    end = next((index for index, block in enumerate(blocks) if block.get("block_id") == SWAP), 0)
    fields = [
        index for index, block in enumerate(blocks[:end]) if "element" in block and EMAIL not in block["block_id"]
    ]
    return (fields[-1], end) if fields else None


def swap_fields(view: Mapping[str, Any], words: Words, to: str = "") -> Block:
    """Return an open form as it was filled in, with the list that `to` names, or the other way of giving the person."""
    blocks = form.list_filled_blocks(view)
    if (place := find_person_field(blocks)) is None:
        return form.replace_blocks(view, blocks)
    start, end = place
    shown, name = blocks[start], blocks[start]["block_id"]
    if to in (TO_OUTSIDE, TO_SLACK):
        blocks[start] = {**shown, "element": {"type": "users_select", "action_id": shown["element"]["action_id"]}}
        blocks[end] = render_list_buttons(words, is_outside=to == TO_OUTSIDE)
        return form.replace_blocks(view, blocks)
    if shown["element"]["type"] == "users_select":
        label, hint, entered = (
            shown["label"]["text"],
            shown.get("hint", {}).get("text", ""),
            {name: "", name + EMAIL: ""},
        )
    else:
        (label, hint), entered = json.loads(blocks[end]["elements"][0]["value"]), None
    action = shown["element"]["action_id"].removeprefix(_TYPED)
    field = form.Field(name=name, label=label, hint=hint, optional=shown.get("optional", False), action=action)
    return form.replace_blocks(view, [*blocks[:start], *ask_for_person(field, words, entered), *blocks[end + 1 :]])
