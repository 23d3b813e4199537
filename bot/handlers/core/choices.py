"""Fields whose choices change while a form is open.

Slack keeps what was chosen under a field's id, also where it is offered no more: the field looks filled in, and the
form is refused. So a field gets an id of its own for what it offers; handlers and views know its plain name alone.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

Block = Mapping[str, Any]
View = Mapping[str, Any]
MARK = "~"


def plainly(view: View) -> tuple[View, dict[str, str]]:
    """An open form with the plain names of its fields, and the ids of those that have others in Slack."""
    ids = {str(block.get("block_id", "")) for block in view.get("blocks") or ()}
    marks = {one.partition(MARK)[0]: one for one in ids if MARK in one}
    if not marks:
        return view, {}
    values = (view.get("state") or {}).get("values") or {}
    blocks = [{**block, "block_id": _name(block)} for block in view["blocks"]]
    state = {"values": {one.partition(MARK)[0]: entered for one, entered in values.items()}}
    return {**view, "blocks": blocks, "state": state}, marks


def apart(view: View, before: View, marks: Mapping[str, str]) -> View:
    """A form that takes the place of `before`, in which whatever offers other choices is another field to Slack."""
    offered = {_name(block): found for block in before.get("blocks") or () if (found := _offers(block))}
    return {**view, "blocks": [_apart(block, offered, marks) for block in view.get("blocks") or ()]}


def _apart(block: Block, offered: Mapping[str, Sequence[str]], marks: Mapping[str, str]) -> Block:
    name, offers = _name(block), _offers(block)
    if not offers or name not in offered:
        return block
    if offers == offered[name]:
        return {**block, "block_id": marks.get(name, name)}
    return {**block, "block_id": f"{name}{MARK}{hashlib.sha256(repr(offers).encode()).hexdigest()[:12]}"}


def _name(block: Block) -> str:
    return str(block.get("block_id", "")).partition(MARK)[0]


def _offers(block: Block) -> list[str]:
    """The values among which this block lets somebody choose."""
    return [str(option["value"]) for element in _elements(block) for option in element.get("options") or ()]


def _elements(block: Block) -> Iterator[Mapping[str, Any]]:
    yield from (block[name] for name in ("element", "accessory") if name in block)
    if block.get("type") == "actions":
        yield from block["elements"]
