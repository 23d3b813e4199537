"""What is too long for Slack in one piece: a block in several, and a message that Slack finds too long all the same."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bot.text import cut, width
from bot.views.components.blocks import (
    PIECE,
    TEXT_IN_MESSAGE,
    TOP_TEXT,
    Block,
    Message,
    characters,
    paragraph,
    rich,
    weight,
)

_HALF_A_MARK = re.compile(r"(&[a-z]*|<[^>]*)$")
_ENDING = "…"


def half(text: str) -> str:
    """Half of what a message's top-level text may hold, without half a mark at its end."""
    if width(text) <= TOP_TEXT // 2:
        return text
    kept = cut(text, TOP_TEXT // 2 - 1, "")
    return _HALF_A_MARK.sub("", kept).rstrip() + _ENDING


def shorter(message: Message) -> Message:
    """The first half of what a message may hold, and all of its buttons."""
    whole = [piece for block in message.blocks if block["type"] != "actions" for piece in in_pieces(block)]
    kept, left = [], TEXT_IN_MESSAGE // 2
    for piece in whole:
        left -= weight(piece)
        if left < 0:
            kept.append(rich(paragraph(_ENDING)))
            break
        kept.append(piece)
    return Message(half(message.text), [*kept, *(block for block in message.blocks if block["type"] == "actions")])


def in_pieces(block: Block) -> list[Block]:
    """A block of paragraphs, quotes and lists as so many that each is of a length that Slack surely takes."""
    if block["type"] != "rich_text" or characters(block) <= PIECE:
        return [block]
    pieces: list[list[Block]] = [[]]
    filled = 0
    for part in _singly(block["elements"]):
        size = characters(part)
        if pieces[-1] and filled + size > PIECE:
            pieces.append([])
            filled = 0
        filled += size
        before = pieces[-1][-1] if pieces[-1] else None
        if before is not None and part.get("offset") and before["type"] == part["type"]:
            before["elements"].append(*part["elements"])
        else:
            bullet = part.get("style") == "bullet"
            pieces[-1].append({name: value for name, value in part.items() if name != "offset" or not bullet})
    named = [
        {"block_id": f"{block['block_id']}.{at}"} if at and "block_id" in block else {} for at in range(len(pieces))
    ]
    return [{**block, "elements": piece, **name} for piece, name in zip(pieces, named, strict=True)]


def _singly(parts: list[Block]) -> Iterator[Block]:
    """The parts with each item of a list by itself; `offset`: how many came before it."""
    for part in parts:
        if part["type"] != "rich_text_list":
            yield part
            continue
        for at, item in enumerate(part["elements"]):
            yield {**part, "elements": [item], **({"offset": at} if at else {})}
