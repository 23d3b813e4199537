"""Form fields whose options change while the form is open.

Slack keeps a field's selection under its block ID, even when that option is no longer offered. The field then looks
filled in, but the form is refused. So a field gets a new ID suffix when its options change. Handlers and views see only
its plain name.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from bot.views.components.blocks import get_options

Block = Mapping[str, Any]
View = Mapping[str, Any]
MARK = "~"


def strip_suffixes(view: View) -> tuple[View, dict[str, str]]:
    """Return the view with plain field names, and the Slack block ID of each field that had a suffix."""
    ids = {str(block.get("block_id", "")) for block in view.get("blocks") or ()}
    marks = {block_id.partition(MARK)[0]: block_id for block_id in ids if MARK in block_id}
    if not marks:
        return view, {}
    values = (view.get("state") or {}).get("values") or {}
    blocks = [{**block, "block_id": _get_name(block)} for block in view["blocks"]]
    state = {"values": {block_id.partition(MARK)[0]: entered for block_id, entered in values.items()}}
    return {**view, "blocks": blocks, "state": state}, marks


def add_suffixes(view: View, before: View, marks: Mapping[str, str]) -> View:
    """Return the view that replaces `before`, with a new block ID for each field whose options have changed."""
    offered = {_get_name(block): options for block in before.get("blocks") or () if (options := _list_options(block))}
    return {**view, "blocks": [_add_suffix(block, offered, marks) for block in view.get("blocks") or ()]}


def _add_suffix(block: Block, offered: Mapping[str, Sequence[str]], marks: Mapping[str, str]) -> Block:
    name, offers = _get_name(block), _list_options(block)
    if not offers or name not in offered:
        return block
    if offers == offered[name]:
        return {**block, "block_id": marks.get(name, name)}
    return {**block, "block_id": f"{name}{MARK}{hashlib.sha256(repr(offers).encode()).hexdigest()[:12]}"}


def _get_name(block: Block) -> str:
    return str(block.get("block_id", "")).partition(MARK)[0]


def _list_options(block: Block) -> list[str]:
    """Return the values of a block's options."""
    return [str(option["value"]) for element in list_elements(block) for option in get_options(element)]


def list_elements(block: Block) -> Iterator[Mapping[str, Any]]:
    yield from (block[name] for name in ("element", "accessory") if name in block)
    if block.get("type") == "actions":
        yield from block["elements"]
