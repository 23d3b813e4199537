"""What someone is sent if they closed a form while its file was being checked."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.text import own, own_lines
from bot.views.components.blocks import PARAGRAPH, Block, Message, markup, message, paragraph, quote, rich
from bot.views.components.form import list_filled_blocks
from bot.views.components.message_data import Data, renders, text_of
from bot.views.components.shortened import split_text

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from bot.text import Words

MAX_QUOTED = 2900
MAX_IN_MESSAGE = 3 * MAX_QUOTED
MAX_OUTCOME_BLOCKS = 3


def render_unfinished(form: Mapping[str, Any], errors: Iterable[str], words: Words) -> Message:
    """Say that a form still needed a correction, an answer or a confirmation."""
    lead = words.say("window-unfinished", form=own(form["title"]["text"]))
    advice = words.say("window-unfinished.next")
    reasons = (paragraph(own(error, MAX_QUOTED)) for error in errors)
    return message([lead, advice], [rich(paragraph(lead, bold=True), paragraph(advice), *reasons)])


def render_missed_page(form: Mapping[str, Any], page: Mapping[str, Any], words: Words) -> Message:
    """Repeat the start of the page that gave a form's outcome, without its controls."""
    lead = words.say("window-outcome", form=own(form["title"]["text"]))
    texts = [
        {name: value for name, value in block.items() if name != "accessory"}
        for block in page["blocks"]
        if block["type"] in ("section", "rich_text", "context")
    ]
    return message([lead], [rich(paragraph(lead, bold=True)), *texts[:MAX_OUTCOME_BLOCKS]])


def add_typed_text(notice: Message, form: Mapping[str, Any], words: Words) -> list[Message]:
    """Add all that was typed in the form, in as many messages as it takes. None of it is in a notification."""
    pages: list[list[Block]] = [list(notice.blocks)]
    length = 0
    for field in list_filled_blocks(form):
        for part in split_text(field.get("element", {}).get("initial_value", ""), MAX_QUOTED):
            length += len(part)
            if length > MAX_IN_MESSAGE:
                pages.append([])
                length = len(part)
            label = paragraph(own(field["label"]["text"]), bold=True)
            pages[-1].append(rich(label, quote(own_lines(part, MAX_QUOTED))))
    return [Message(notice.text, pages[0]), *(message([words.say("window-typed")], page) for page in pages[1:])]


@renders("words-returned")
def render_returned(_brief: object, data: Data, _words: Words) -> Message | None:
    """Show the answer to a form, which was rendered when the form was sent."""
    text, blocks = text_of(data, "text"), data.get("blocks")
    return Message(text, blocks or [markup(text[:PARAGRAPH])]) if isinstance(blocks, list) else None
