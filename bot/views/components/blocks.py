"""The pieces that messages and forms are made of, each within the length that Slack allows."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.text import as_markup, as_text, cut, elements, pieces, plainly, width

if TYPE_CHECKING:
    from datetime import datetime

    from bot.text import Words

PIECE = 2900

Block = dict[str, Any]

HEADER = 150
LABEL = 75
CONTEXT = 2000
BLOCKS_IN_MESSAGE = 50
BLOCKS_IN_MODAL = 100
TEXT_IN_MESSAGE = 12_500
A_BLOCK = 125
"""All that a message's blocks may weigh: their text, and so much for each. Slack refuses more than about 13,200."""
TOP_TEXT = 3500
PARAGRAPH = 2900
FOOTER = "footer"
MENU = "menu"
"""The action ID of every menu of commands. Each option's value is the action ID and value of a button."""
MODAL_WORD = 24
INPUT_LABEL = 2000
HINT = 2000
OPTIONS = 100
CONFIRM_TITLE, CONFIRM_TEXT, CONFIRM_WORD = 100, 300, 30


@dataclass(frozen=True, slots=True)
class Message:
    """What is sent: `text` says it all to a screen reader or a notification, `blocks` show it.

    A private choice stands in the blocks alone: a notification is read by whoever looks at the screen.
    """

    text: str
    blocks: list[Block]


def message(lines: Sequence[str], blocks: Sequence[Block], *, rest: str = "", footer: str = "") -> Message:
    """A message whose top-level text is `lines`; what exceeds Slack's limits gives way to the sentence `rest`.

    Buttons are never dropped: they go last, and the blocks before them are shortened. In a list that fits, each row
    stays below its own entry. `footer` is the small print below the buttons.
    """
    buttons = [block for block in blocks if block["type"] == "actions"]
    small_print = [{**context(footer), "block_id": FOOTER}] if footer else []
    said = [block for block in blocks if block["type"] != "actions"]
    room = TEXT_IN_MESSAGE - sum(map(weight, (*buttons, *small_print)))
    kept = fitted(said, BLOCKS_IN_MESSAGE - len(buttons) - len(small_print), room, rest)
    is_list = len(buttons) > 1 and blocks[-1]["type"] == "actions"
    ordered = blocks if is_list and kept == said else [*kept, *buttons]
    return Message(top_text(lines), [*ordered, *small_print])


def fitted(blocks: Sequence[Block], most: int, room: int, rest: str) -> list[Block]:
    """At most `most` blocks that weigh `room` at most; what does not fit gives way to the sentence `rest`."""
    kept = bounded(blocks, most, rest)
    return _within(kept, room, rest) if sum(map(weight, kept)) > room else kept


def note(lines: Sequence[str], *after: Block) -> Message:
    """A message of paragraphs, with buttons or other blocks below."""
    said = [line for line in lines if line]
    return Message(top_text(said), [rich(*(paragraph(line) for line in spaced(said))), *after])


def discreetly(shown: Message, line: str) -> Message:
    """The same message, of which a notification tells no more than this."""
    return Message(top_text([line]), shown.blocks)


def top_text(lines: Sequence[str]) -> str:
    """The lines as a message's top-level text, cut so that it stays within the limit after escaping."""
    whole = "\n".join(line for line in lines if line)
    most = TOP_TEXT
    text = as_text(whole)
    while width(text) > TOP_TEXT:
        most = most * 3 // 4
        text = as_text(_cut_marked(whole, most))
    return text


def bounded(blocks: Sequence[Block], most: int, rest: str) -> list[Block]:
    """At most `most` blocks; the last says where the rest is."""
    if len(blocks) <= most:
        return list(blocks)
    return [*blocks[: most - 1], *([context(rest)] if rest else [])]


def characters(node: object) -> int:
    """How much text a block holds; Slack counts it over a whole message."""
    if isinstance(node, list):
        return sum(characters(item) for item in node)
    if isinstance(node, dict):
        own = node.get("text")
        here = width(own) if isinstance(own, str) else 0
        return here + sum(characters(value) for value in node.values() if isinstance(value, list | dict))
    return 0


def weight(block: Block) -> int:
    """What a block counts for where Slack measures a message."""
    return characters(block) + A_BLOCK


def _within(blocks: Sequence[Block], room: int, rest: str) -> list[Block]:
    """The blocks from the top that fit into `room`, and where the rest is."""
    said = [context(rest)] if rest else []
    left = room - sum(map(weight, said))
    kept: list[Block] = []
    for block in blocks:
        left -= weight(block)
        if left < 0:
            break
        kept.append(block)
    return [*kept, *said]


def header(text: str) -> Block:
    return {"type": "header", "text": plain(text, HEADER)}


def plain(text: str, most: int) -> Block:
    """A plain_text object: no markup, no emoji codes."""
    return {"type": "plain_text", "text": cut(plainly(text), most) or "–", "emoji": False}


def context(text: str, *, marked: bool = False) -> Block:
    """Return small print. It is plain text unless it is `marked` or mentions someone, who would show as a bare ID."""
    has_mention = any(kind == "person" for kind, _ in pieces(text))
    return {"type": "context", "elements": [section(text)["text"] if marked or has_mention else plain(text, CONTEXT)]}


def divider() -> Block:
    return {"type": "divider"}


def rich(*parts: Block | None) -> Block:
    """A block of paragraphs, quotes and lists."""
    return {"type": "rich_text", "elements": [part for part in parts if part is not None]}


def paragraph(sentence: str, *, bold: bool = False) -> Block:
    return {"type": "rich_text_section", "elements": _elements(sentence, bold=bold)}


def quote(text: str) -> Block:
    """What somebody wrote, set apart from our own words."""
    return {"type": "rich_text_quote", "elements": _elements(text)}


def bullets(sentences: Iterable[str], *, numbered: bool = False) -> Block | None:
    """A list, or nothing where there is nothing to list."""
    items = [paragraph(sentence) for sentence in sentences]
    style = "ordered" if numbered else "bullet"
    return {"type": "rich_text_list", "style": style, "elements": items} if items else None


def spaced(sentences: Sequence[str]) -> list[str]:
    """The sentences with a line break after each but the last, as paragraphs of one block need them."""
    return [f"{said}\n" for said in sentences[:-1]] + list(sentences[-1:])


def label_and(label: str, sentence: str, *, last: bool = False) -> Block:
    """A paragraph that begins with its label in bold."""
    parts = [*elements(f"{label} ", bold=True), *_elements(sentence)]
    if not last:
        parts.append({"type": "text", "text": "\n"})
    return {"type": "rich_text_section", "elements": parts}


def by_own_clock(at: datetime, official: str, words: Words) -> str:
    """An instant as Slack writes it by the reader's own clock; `official` in a language that Slack does not write."""
    token = words.say("date-token")
    return f"<!date^{int(at.timestamp())}^{token}|{official}>" if token else official


def markup(text: str) -> Block:
    """A section that Slack reads as markup: only for our own words and Slack's date tokens, never for people's."""
    return {"type": "section", "text": {"type": "mrkdwn", "text": text, "verbatim": True}}


def section(*lines: str, accessory: Block | None = None) -> Block:
    """Return a section of marked sentences, one per line, with an optional button or menu. Empty lines are dropped."""
    kept = [line for line in lines if line]
    text, most = "\n".join(map(as_markup, kept)), PARAGRAPH
    while width(text) > PARAGRAPH:
        most = most * 3 // 4
        text = "\n".join(as_markup(_cut_marked(line, max(most // len(kept), 1))) for line in kept[:most])
    return {**markup(text or "–"), **({"accessory": accessory} if accessory else {})}


def primary(made: Block) -> Block:
    """Highlight a button. A screen has at most one, and it is never a vote, a ruling or a ratification."""
    return {**made, "style": "primary"}


def menu(*buttons: Block | None) -> Block | None:
    """Return an overflow menu of up to five buttons, or None if empty. A choice reaches its button's handler."""
    options = _as_options(buttons)
    return {"type": "overflow", "action_id": MENU, "options": options} if options else None


def select_menu(label: str, *buttons: Block | None) -> Block:
    """Like `menu`, but as a labelled select, which has room for more buttons."""
    return {
        "type": "static_select",
        "action_id": MENU,
        "placeholder": plain(label, LABEL),
        "options": _as_options(buttons),
    }


def _as_options(buttons: Iterable[Block | None]) -> list[Block]:
    return [{"text": made["text"], "value": f"{made['action_id']}|{made['value']}"} for made in buttons if made]


def button(action_id: str, label: str, value: str, accessible: str = "") -> Block:
    """A button whose label makes sense alone; `accessible` is what a screen reader says instead."""
    made: Block = {"type": "button", "action_id": action_id, "text": plain(label, LABEL), "value": value}
    if accessible:
        made["accessibility_label"] = cut(plainly(accessible), LABEL)
    return made


def row_button(action_id: str, key: str, value: str, subject: str, words: Words) -> Block:
    """Return a button labelled with the sentence `key`. A screen reader also hears which `subject` it is for."""
    label = words.say(key)
    return button(action_id, label, value, words.say("colon", label=label, said=subject))


def asking_first(made: Block, title: str, question: str, yes: str, no: str) -> Block:
    """A button that asks first: a tap on it counts only after a yes."""
    asked = {"title": plain(title, CONFIRM_TITLE), "text": plain(question, CONFIRM_TEXT)}
    return {**made, "confirm": {**asked, "confirm": plain(yes, CONFIRM_WORD), "deny": plain(no, CONFIRM_WORD)}}


def actions(block_id: str, *buttons: Block | None) -> Block:
    return {"type": "actions", "block_id": block_id, "elements": [b for b in buttons if b is not None]}


def _elements(sentence: str, *, bold: bool = False) -> list[Block]:
    """Cut without leaving half a mark: a sentence that shows too much loses its marks."""
    shown = elements(sentence, bold=bold)
    if characters(shown) > PARAGRAPH:
        shown = elements(cut(plainly(sentence), PARAGRAPH), bold=bold)
    return shown or [{"type": "text", "text": "–"}]


def _cut_marked(sentence: str, most: int) -> str:
    """Cut without leaving half a mark: a sentence that is too long loses its marks."""
    return sentence if width(sentence) <= most else cut(plainly(sentence), most)
