"""Keep private words out of Slack's notifications: how someone voted, and what an interest is.

A phone shows a message's `text`. A desktop shows the top-level `text` of its blocks, which only sections and headers
have, and falls back to the message's `text` if there are none. So a message is sent as rich text, unless it is known
to have no private words. Confidential words are in no part of a message: see `confidential_messages`.
"""

import re
from collections.abc import Iterator, Sequence
from html import unescape
from itertools import count, groupby

from bot.services.briefs.decision import DecisionBrief
from bot.text import Words, as_text, own
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    LABEL,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    plain,
    rich,
    top_text,
    weight,
)
from bot.views.components.message_parts import add_card_link
from storage.message_kinds import has_trait
from storage.message_traits import Privacy

HEADING = "heading"
"""Starts the block ID of a header that was converted."""
_ROWS_PER_GROUP = (1, 2, 5, 25)
"""Slack allows 25 controls in a block."""
_OPENING_LENGTH = 40
"""How much of a title or wording to look for, because views shorten them."""
_MARKUP = re.compile(r"(\*|<[^<>]+>)")


def finish_message(kind: str, about: object, message: Message, card_url: str, languages: Sequence[Words]) -> Message:
    """Link a message to its card, unless it lists several decisions, and guard its notification."""
    is_list = isinstance(about, DecisionBrief) and bool(about.also_to_ratify)
    if not is_list:
        message = add_card_link(message, card_url, languages)
    return guard_notification(kind, message)


def guard_notification(kind: str, message: Message) -> Message:
    """Keep how someone voted, and what an interest is, out of sections and headers."""
    return message if has_trait(kind, Privacy.PUBLIC) else as_rich_text(message)


def write_notification(about: object, message: Message, languages: Sequence[Words]) -> str:
    """Return the `text` of a message about confidential business, unless its view has quoted the decision."""
    if isinstance(about, DecisionBrief) and _quotes(message.text, about, languages):
        lines = [
            words.say("colon", label=words.say("card-confidential-title"), said=about.decision.ref)
            for words in languages
        ]
        return top_text(lines)
    return message.text


def _quotes(text: str, brief: DecisionBrief, languages: Sequence[Words]) -> bool:
    """Return whether a message's `text` gives a decision's title or wording, or any sum of money."""
    secrets = [own(words.called(part)) for words in languages for part in (brief.decision.title, brief.decision.text)]
    patterns = [rf"(?<!\w){re.escape(as_text(secret[:_OPENING_LENGTH]))}" for secret in secrets if secret]
    # Any sum gives something away, such as the part that was already committed.
    one_pound = (as_text(words.in_currency(brief.terms.currency).money(100)) for words in languages)
    patterns += [re.escape(amount).replace("1", r"\d") for amount in one_pound]
    return any(re.search(pattern, " ".join(text.split())) for pattern in patterns)


def as_rich_text(message: Message) -> Message:
    """Replace every section and header with rich text that reads the same. A button beside a section moves below it.

    If that makes a list too long for Slack, its rows are numbered, and several share one line of numbered buttons.
    """
    room = max(TEXT_IN_MESSAGE, sum(map(weight, message.blocks)))
    for size in _ROWS_PER_GROUP:
        blocks = list(_convert_blocks(message.blocks, size))
        if len(blocks) <= BLOCKS_IN_MESSAGE and sum(map(weight, blocks)) <= room:
            break
    return Message(message.text, blocks)


def _convert_blocks(blocks: Sequence[Block], size: int) -> Iterator[Block]:
    row_numbers, header_numbers = count(1), count(1)
    for has_control, run in groupby(blocks, key=lambda block: "accessory" in block):
        if has_control:
            rows = [_number_row(row, next(row_numbers)) if size > 1 else row for row in run]
            for start in range(0, len(rows), size):
                yield from _convert_rows(rows[start : start + size])
            continue
        for block in run:
            if block["type"] == "header":
                yield {"block_id": f"{HEADING}.{next(header_numbers)}", **rich(*_read_block(block)), **_get_id(block)}
            elif block["type"] == "section":
                yield {**rich(*_read_block(block)), **_get_id(block)}
            else:
                yield block


def _convert_rows(rows: Sequence[Block]) -> Iterator[Block]:
    yield rich(*(part for row in rows for part in _read_block(row)))
    yield {"type": "actions", **_get_id(rows[0]), "elements": [row["accessory"] for row in rows]}


def _get_id(block: Block) -> Block:
    return {"block_id": block["block_id"]} if "block_id" in block else {}


def _number_row(row: Block, number: int) -> Block:
    def add_number(labelled: Block) -> Block:
        return {**labelled, "text": plain(f"{number}. {labelled['text']['text']}", LABEL)}

    control = {**row["accessory"], "action_id": f"{row['accessory']['action_id']}~{number}"}
    if "options" in control:
        control["options"] = [add_number(option) for option in control["options"]]
    else:
        control = add_number(control)
    return {**row, "text": {**row["text"], "text": f"{number}. {row['text']['text']}"}, "accessory": control}


def _read_block(block: Block) -> list[Block]:
    texts = [*([block["text"]] if "text" in block else []), *block.get("fields", ())]
    is_bold = block["type"] == "header"
    return [{"type": "rich_text_section", "elements": list(_read_text(text, is_bold=is_bold))} for text in texts]


def _read_text(text: Block, *, is_bold: bool) -> Iterator[Block]:
    """Convert a text object to rich text elements. This reads the mrkdwn that `as_markup` writes."""
    is_marked = text["type"] == "mrkdwn"
    for piece in filter(None, _MARKUP.split(text["text"]) if is_marked else [text["text"]]):
        if is_marked and piece == "*":
            is_bold = not is_bold
            continue
        element = _read_piece(piece) if is_marked else {"type": "text", "text": piece}
        yield {**element, "style": {"bold": True}} if is_bold else element


def _read_piece(piece: str) -> Block:
    if not piece.startswith("<"):
        return {"type": "text", "text": unescape(piece).replace("\N{WORD JOINER}", "")}
    target, _, label = unescape(piece[1:-1]).partition("|")
    if target.startswith("@"):
        return {"type": "user", "user_id": target[1:]}
    if target.startswith("!date^"):
        _, timestamp, pattern = target.split("^", 2)
        return {"type": "date", "timestamp": int(timestamp), "format": pattern, "fallback": label}
    return {"type": "link", "url": target, "text": label or target}
