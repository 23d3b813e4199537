"""Simple modals and messages that say one thing, such as a receipt, a refusal, an error or "not found"."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from bot.rules.facts.findings import Finding
from bot.rules.terms.parts import Terms
from bot.text import Words, own, own_lines
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    PARAGRAPH,
    Block,
    Message,
    bounded,
    markup,
    message,
    paragraph,
    quote,
    rich,
    spaced,
    split_text,
)
from bot.views.components.form import list_filled_blocks, modal
from bot.views.components.message_parts import Data, renders, text_of

MAX_QUOTED = 2900
MAX_IN_MESSAGE = 3 * MAX_QUOTED
MAX_OUTCOME_BLOCKS = 3


def page(words: Words, name: str, lines: list[str]) -> Block:
    """Render a modal titled `title-<name>`, with a paragraph for each non-empty line."""
    block = rich(*(paragraph(line) for line in spaced([line for line in lines if line])))
    return modal(f"page.{name}", words.say(f"title-{name}", alternate=""), [block], close=words.say("close-page"))


def receipt(text: str, words: Words) -> Block:
    """Render a modal that confirms what was recorded."""
    return page(words, "receipt", [text])


def refusal(finding: Finding, terms: Terms | None, words: Words) -> Block:
    """Render a modal that explains why an action was refused, citing the clause and any alternative."""
    return page(words, "refusal", [words.reason(finding, terms, marked=True)])


def not_found(words: Words) -> Block:
    """Render a modal saying that the decision was not found in this workspace."""
    return page(words, "not-found", [words.say("page-not-found")])


def nothing_to_open(words: Words) -> Block:
    """Render a modal saying that the reader has no committee in which to start a vote."""
    return page(words, "nothing-to-open", [words.say("page-nothing-to-open")])


def sentence(text: str) -> list[Block]:
    """Return the blocks for a reply of one sentence."""
    return [rich(paragraph(text))]


def render_reply_page(name: str, blocks: Sequence[Block], words: Words) -> Block:
    """Wrap the blocks of a private reply in a modal. `name` identifies the button that opened it."""
    fitting = bounded(blocks, BLOCKS_IN_MODAL, words.say("cut-list"))
    title = words.say(f"title-page-{name}" if words.has(f"title-page-{name}") else "button-home-admin")
    return modal(f"page.{name}", title, fitting, close=words.say("close-page"))


def page_with(text: str, words: Words, title: str = "title-incident") -> Block:
    """Render a modal that shows an error message."""
    blocks = [rich(paragraph(text))]
    return modal("page.incident", words.say(title), blocks, close=words.say("close-page"))


def home_with(text: str) -> Block:
    """Render a Home tab that shows only an error message, for when the real one fails to render."""
    return {"type": "home", "blocks": [rich(paragraph(text))]}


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
