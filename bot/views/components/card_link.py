"""The link from a result or a request to its decision's card."""

from __future__ import annotations

from html import escape
from typing import TYPE_CHECKING

from bot.views.components.blocks import FOOTER, Message, markup

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.text import Words


def add_card_link(message: Message, url: str, languages: Sequence[Words]) -> Message:
    """Put the link in the small print, before the reference. It stays out of the text, which notifications show."""
    if not url:
        return message
    label = " / ".join(words.say("link-to-card") for words in languages)
    link, blocks = markup(f"<{escape(url, quote=False)}|{label}>")["text"], list(message.blocks)
    for index, block in enumerate(blocks):
        if block.get("block_id") == FOOTER:
            blocks[index] = {**block, "elements": [link, *block["elements"]]}
            return Message(message.text, blocks)
    return Message(message.text, [*blocks, {"type": "context", "block_id": FOOTER, "elements": [link]}])
