"""Slack's user picker cannot offer people outside Slack, so each picker gets a second list on its way out.

The two are folded back into one field when the form comes in. Handlers and views see only that field.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from bot.views.components.blocks import BLOCKS_IN_MODAL, LABEL, OPTIONS, plain
from bot.views.people.away import FORM, NAMING

Block = Mapping[str, Any]
View = Mapping[str, Any]
SECOND, REQUIRED = "+outside", "+required"
"""The suffixes of a second list's block ID. Both lists are optional in Slack, so the ID says if one is needed."""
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


def add_second_lists(view: View, people: Mapping[str, str], label: str) -> View:
    """Put a list of `people`, which are names by ID, below each user picker.

    If the form has no room for them all, those that hold one of these people come first, so that no one is dropped.
    """
    pickers = sorted(list_pickers(view), key=lambda picker: people.keys().isdisjoint(list_preset(picker)))
    fitting = {picker["block_id"] for picker in pickers[: BLOCKS_IN_MODAL - len(view["blocks"])]}
    blocks: list[Block] = []
    for block in view["blocks"]:
        blocks += _split_picker(block, people, label) if block.get("block_id") in fitting else [block]
    return {**view, "blocks": blocks}


def _split_picker(picker: Block, people: Mapping[str, str], label: str) -> list[Block]:
    options = [{"text": plain(name, LABEL), "value": ident} for ident, name in people.items()]
    element, preset = picker["element"], list_preset(picker)
    second = {"type": _LIST_TYPES[element["type"]], "action_id": element["action_id"], **_group_options(options)}
    if chosen := [option for option in options if option["value"] in preset]:
        second |= {"initial_option": chosen[0]} if element["type"] == "users_select" else {"initial_options": chosen}
    block_id = picker["block_id"] + SECOND + ("" if picker.get("optional") else REQUIRED)
    return [
        {**picker, "optional": True, "element": _preset(element, [user for user in preset if user not in people])},
        {"type": "input", "block_id": block_id, "label": plain(label, LABEL), "optional": True, "element": second},
    ]


def _group_options(options: Sequence[Block]) -> dict[str, Any]:
    """Split a list that is too long for Slack into groups, each labelled with its first name."""
    if len(options) <= OPTIONS:
        return {"options": options}
    groups = (options[start : start + OPTIONS] for start in range(0, len(options), OPTIONS))
    return {"option_groups": [{"label": group[0]["text"], "options": group} for group in groups]}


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
    blocks = {block["block_id"]: block for block in view["blocks"] if block["block_id"] not in seconds}
    values, used, errors = dict(view["state"]["values"]), {}, {}
    for block_id, second in seconds.items():
        name, is_required = block_id.partition(SECOND)[0], block_id.endswith(REQUIRED)
        picker = blocks[name]
        preset = [*list_preset(picker), *_list_values(second["element"], "initial_option")]
        blocks[name] = {**picker, "optional": not is_required, "element": _preset(picker["element"], preset)}
        kind, action = picker["element"]["type"], picker["element"]["action_id"]
        outside = _list_values(values.pop(block_id, {}).get(action, {}), "selected_option")
        state = values.get(name, {}).get(action, {})
        people = [*filter(None, [state.get("selected_user")]), *(state.get("selected_users") or ()), *outside]
        selected = {"selected_user": next(iter(people), None)} if kind == "users_select" else {"selected_users": people}
        values[name] = {action: {"type": kind, **selected}}
        if outside:
            used[name] = block_id
        if kind == "users_select" and len(people) > 1:
            errors[name] = "picker-both"
        elif is_required and not people:
            errors[name] = "picker-neither"
    return {**view, "blocks": list(blocks.values()), "state": {"values": values}}, used, errors


def _list_values(holder: Block, key: str) -> list[str]:
    """Return the value of the option under `key`, or of the options under its plural."""
    return [option["value"] for option in holder.get(f"{key}s") or [holder.get(key)] if option]
