"""Parts that many messages share: stored data, the link to a card, and what is left of a repeated request."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from html import escape
from typing import Any

from bot.services.briefs.decision import DecisionBrief
from bot.text import Words
from bot.views.components.blocks import FOOTER, Message, markup, message, section
from storage.facts.acts import REPEATED
from storage.message_kinds import has_trait
from storage.message_traits import Request

Data = Mapping[str, object]
Render = Callable[[Any, Data, "Words"], "Message | None"]
"""A view takes the recipient's brief (if any), the message's data and `Words`. None means nothing to send."""

VIEW_BY_KIND: dict[str, Render] = {}
EXPIRED_VIEW_BY_KIND: dict[str, Render] = {}

OPEN_MESSAGE, WINDOW = "message.open", "page.message"


class SecondViewError(ValueError):
    """Two functions are registered as the view of this kind of message."""


class MissingViewError(LookupError):
    """No function has `@renders` for these kinds of message."""


def text_of(data: Data, name: str) -> str:
    """Return the string stored under `name` in a message's data, or "" if there is none."""
    value = data.get(name)
    return value if isinstance(value, str) else ""


def renders[View: Render](*kinds: str) -> Callable[[View], View]:
    """Register a function as the view of these kinds of message, which `storage/message_kinds.py` declares."""
    return partial(_register, VIEW_BY_KIND, kinds)


def renders_expired[View: Render](*kinds: str) -> Callable[[View], View]:
    """Register what replaces a sent message of these kinds, once its own view has nothing more to say."""
    return partial(_register, EXPIRED_VIEW_BY_KIND, kinds)


def _register[View: Render](views: dict[str, Render], kinds: tuple[str, ...], view: View) -> View:
    for kind in kinds:
        if kind in views:
            raise SecondViewError(kind)
        views[kind] = view
    return view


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


def is_repeated(kind: str, brief: object, data: Data) -> bool:
    if kind == "confirmation-request" and isinstance(brief, DecisionBrief):
        return is_asked_elsewhere(brief)
    return REPEATED in data and not has_trait(kind, Request.ALSO_INFORMS)


def is_asked_elsewhere(brief: DecisionBrief) -> bool:
    return brief.reader is not None and brief.decision.id in brief.reader.asked_elsewhere


def remove_repeated_vote(shown: Message, brief: DecisionBrief, data: Data) -> Message:
    """Leave out the buttons that vote or respond, for as long as a later request is waiting for the same answer."""
    if REPEATED not in data or brief.reader is None or not brief.reader.owes:
        return shown
    return Message(shown.text, [block for block in shown.blocks if block.get("block_id") not in ("vote", "consensus")])


@renders_expired("matter-question")
def render_repeated(_brief: object, _data: Data, words: Words) -> Message:
    note = words.say("request-repeated")
    return message([note], [section(note)])
