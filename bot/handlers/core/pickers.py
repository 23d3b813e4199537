"""Slack's user picker cannot offer people outside Slack, so each picker gets a second list on its way out.

A field from `ask_for_person` shows one list at a time, so that Slack does not label a needed field as optional.
The two are folded back into one field when the form comes in. Handlers and views see only that field.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from bot.text import Words
from bot.views.components.blocks import BLOCKS_IN_MODAL, LABEL, group_options, plain
from bot.views.components.person_field import find_person_field, is_outside_list, render_list_buttons
from bot.views.people.away import FORM, NAMING

Block = Mapping[str, Any]
View = Mapping[str, Any]
SECOND, REQUIRED = "+outside", "+required"
"""The suffixes of a second list's block ID. Both lists are optional in Slack, so the ID says if one is needed."""
ONLY = "+only"
"""The suffix of a second list that is shown in place of its picker."""
_LIST_TYPES = {"users_select": "static_select", "multi_users_select": "multi_static_select"}


def list_pickers(view: View) -> list[Block]:
    """Return a form's user pickers, unless they have their second lists already."""
    blocks = view.get("blocks") or ()
    if any(SECOND in block.get("block_id", "") for block in blocks):
        return []
    return [block for block in blocks if block.get("element", {}).get("type") in _LIST_TYPES]


def find_deputy_committee(view: View) -> str:
    """Return the committee's ID if the form's only user picker is for the reader's own deputy, or else ""."""
    fields = [picker["block_id"] for picker in list_pickers(view)]
    is_for_deputy = view.get("callback_id") in (FORM, NAMING) and fields == ["person"]
    return str(view["private_metadata"]).split()[0] if is_for_deputy else ""


def list_preset(picker: Block) -> list[str]:
    element = picker["element"]
    return [element["initial_user"]] if "initial_user" in element else list(element.get("initial_users", ()))


def add_second_lists(view: View, people: Mapping[str, str], label: str, words: Words | None = None) -> View:
    """Put a list of `people`, which are names by ID, below each user picker.

    If the form has no room for them all, those that hold one of these people come first, so that no one is dropped.
    With `words`, the field from `ask_for_person` gets a button that changes lists instead.
    """
    pickers = list_pickers(view)
    if words is not None and (place := find_person_field(view["blocks"])) and view["blocks"][place[0]] in pickers:
        pickers.remove(view["blocks"][place[0]])
        view = _show_one_list(view, place, people, words)
    pickers.sort(key=lambda picker: people.keys().isdisjoint(list_preset(picker)))
    fitting = {picker["block_id"] for picker in pickers[: BLOCKS_IN_MODAL - len(view["blocks"])]}
    blocks: list[Block] = []
    for block in view["blocks"]:
        blocks += _split_picker(block, people, label) if block.get("block_id") in fitting else [block]
    return {**view, "blocks": blocks}


def _show_one_list(view: View, place: tuple[int, int], people: Mapping[str, str], words: Words) -> View:
    blocks, (field, row) = list(view["blocks"]), place
    picker = blocks[field]
    is_outside = is_outside_list(blocks[row]) or not people.keys().isdisjoint(list_preset(picker))
    if is_outside:
        element = _split_picker(picker, people, picker["label"]["text"])[1]["element"]
        blocks[field] = {**picker, "block_id": picker["block_id"] + SECOND + ONLY, "element": element}
    blocks[row] = render_list_buttons(words, is_outside=is_outside)
    return {**view, "blocks": blocks}


def _restore_picker(block: Block) -> Block:
    """Return the picker that a second list replaced. Any other block is returned as it is."""
    if not block["block_id"].endswith(ONLY):
        return block
    element = {"type": "users_select", "action_id": block["element"]["action_id"]}
    return {**block, "block_id": block["block_id"].partition(SECOND)[0], "element": element}


def _split_picker(picker: Block, people: Mapping[str, str], label: str) -> list[Block]:
    options = [{"text": plain(name, LABEL), "value": ident} for ident, name in people.items()]
    element, preset = picker["element"], list_preset(picker)
    second = {"type": _LIST_TYPES[element["type"]], "action_id": element["action_id"], **group_options(options)}
    if chosen := [option for option in options if option["value"] in preset]:
        second |= {"initial_option": chosen[0]} if element["type"] == "users_select" else {"initial_options": chosen}
    block_id = picker["block_id"] + SECOND + ("" if picker.get("optional") else REQUIRED)
    return [
        {**picker, "optional": True, "element": _preset(element, [user for user in preset if user not in people])},
        {"type": "input", "block_id": block_id, "label": plain(label, LABEL), "optional": True, "element": second},
    ]


def _preset(element: Block, users: Sequence[str]) -> Block:
    bare = {key: value for key, value in element.items() if not key.startswith("initial_")}
    if not users:
        return bare
    return bare | ({"initial_user": users[0]} if element["type"] == "users_select" else {"initial_users": users})


def fold_second_lists(view: View) -> tuple[View, dict[str, str], dict[str, str]]:
    """Return the view as it was before it got second lists, with what was chosen in them moved to their pickers.

    Also return the block ID of each second list that was used, and the message key of each error, both by field.
    """
    seconds = {str(block.get("block_id")): block for block in view.get("blocks") or ()}
    seconds = {block_id: block for block_id, block in seconds.items() if SECOND in block_id}
    if not seconds:
        return view, {}, {}
    blocks = {
        block["block_id"]: block for block in map(_restore_picker, view["blocks"]) if block["block_id"] not in seconds
    }
    values, used, errors = dict(view["state"]["values"]), {}, {}
    for block_id, second in seconds.items():
        name = block_id.partition(SECOND)[0]
        picker = blocks[name]
        is_required = block_id.endswith(REQUIRED) or not picker.get("optional")
        preset = [*list_preset(picker), *_list_values(second["element"], "initial_option")]
        blocks[name] = {**picker, "optional": not is_required, "element": _preset(picker["element"], preset)}
        kind, action = picker["element"]["type"], picker["element"]["action_id"]
        outside = _list_values(values.pop(block_id, {}).get(action, {}), "selected_option")
        state = values.get(name, {}).get(action, {})
        people = [*filter(None, [state.get("selected_user")]), *(state.get("selected_users") or ()), *outside]
        selected = {"selected_user": next(iter(people), None)} if kind == "users_select" else {"selected_users": people}
        values[name] = {action: {"type": kind, **selected}}
        if outside or block_id.endswith(ONLY):
            used[name] = block_id
        if kind == "users_select" and len(people) > 1:
            errors[name] = "picker-both"
        elif is_required and not people:
            errors[name] = "picker-neither"
    return {**view, "blocks": list(blocks.values()), "state": {"values": values}}, used, errors


def _list_values(holder: Block, key: str) -> list[str]:
    """Return the value of the option under `key`, or of the options under its plural."""
    return [option["value"] for option in holder.get(f"{key}s") or [holder.get(key)] if option]
