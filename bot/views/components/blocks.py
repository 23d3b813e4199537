"""Block Kit builders, which keep text within Slack's limits, and ways to shorten what Slack still rejects."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import accumulate
from typing import Any
from urllib.parse import quote_plus

from bot.text import Words, as_markup, as_text, cut, elements, pieces, plainly, width

PIECE = 2900

Block = dict[str, Any]

HEADER = 150
LABEL = 75
CONTEXT = 2000
BLOCKS_IN_MESSAGE = 50
BLOCKS_IN_MODAL = 100
TEXT_IN_MESSAGE = 12_500
A_BLOCK = 125
"""A message's size is its text plus `A_BLOCK` for each block. Slack rejects a size above about 13,200."""
TOP_TEXT = 3500
"""In UTF-8 bytes, of which `chat.update` takes 4,000."""
PARAGRAPH = 2900
FOOTER = "footer"
OPEN_HOME, OPEN_WEB = LINK_BUTTONS = "open-home", "open-web"
"""The action IDs of buttons that only open a link. Slack reports a press on them like any other."""
MENU = "menu"
"""The action ID of every menu of commands. Each option's value is the action ID and value of a button."""
MODAL_WORD = 24
INPUT_LABEL = 2000
HINT = 2000
OPTIONS = 100
OVERFLOW_OPTIONS = 5
MAX_UNSEARCHED_OPTIONS = 10
CONFIRM_TITLE, CONFIRM_TEXT, CONFIRM_WORD = 100, 300, 30

_PARTIAL_MARKUP = re.compile(r"(&[a-z]*|<[^>]*)$")
_ELLIPSIS = "…"
MAX_MODAL_BYTES = 180_000
"""A press in a modal sends its blocks back, URL-encoded, and the request must be small enough to accept."""


@dataclass(frozen=True, slots=True)
class Message:
    """A Slack message. `blocks` are displayed, and `text` is used by screen readers and notifications.

    Put private choices only in the blocks, because anyone near the screen can read a notification. Delivery then keeps
    them out of sections and headers, with `bot.views.notifications`.
    """

    text: str
    blocks: list[Block]


def message(lines: Sequence[str], blocks: Sequence[Block], *, rest: str = "", footer: str = "") -> Message:
    """Build a message with `lines` as its top-level text. The sentence `rest` replaces any overflow.

    Buttons are never dropped: they go last, and the blocks before them are shortened. In a list that fits, each row
    stays below its own entry. `footer` is the small print below the buttons.
    """
    buttons = [block for block in blocks if block["type"] == "actions"]
    small_print = [{**context(footer), "block_id": FOOTER}] if footer else []
    content = [block for block in blocks if block["type"] != "actions"]
    room = TEXT_IN_MESSAGE - sum(map(weight, (*buttons, *small_print)))
    fitting = fitted(content, BLOCKS_IN_MESSAGE - len(buttons) - len(small_print), room, rest)
    is_list = len(buttons) > 1 and blocks[-1]["type"] == "actions"
    ordered = blocks if is_list and fitting == content else [*fitting, *buttons]
    return Message(top_text(lines), [*ordered, *small_print])


def fitted(blocks: Sequence[Block], most: int, room: int, rest: str) -> list[Block]:
    """Trim blocks to a count of `most` and a total size of `room`, ending with `rest` if any are dropped."""
    fitting = bounded(blocks, most, rest)
    return _trim_to_size(fitting, room, rest) if sum(map(weight, fitting)) > room else fitting


def note(lines: Sequence[str], *after: Block) -> Message:
    """Build a message with one paragraph per non-empty line, followed by the blocks in `after`."""
    sentences = [line for line in lines if line]
    return Message(top_text(sentences), [rich(*(paragraph(line) for line in spaced(sentences))), *after])


def discreetly(shown: Message, line: str) -> Message:
    """Return a copy of the message whose notification text is only `line`."""
    return Message(top_text([line]), shown.blocks)


def count_bytes(text: str) -> int:
    return len(text.encode(errors="surrogatepass"))


def top_text(lines: Sequence[str]) -> str:
    """Join lines into a message's top-level text, truncated to stay within the limit after escaping."""
    whole = "\n".join(line for line in lines if line)
    limit = TOP_TEXT
    text = as_text(whole)
    while count_bytes(text) > TOP_TEXT:
        limit = limit * 3 // 4
        text = as_text(_truncate_marked(whole, limit))
    return text


def bounded(blocks: Sequence[Block], most: int, rest: str) -> list[Block]:
    """Return at most `most` blocks. If any are dropped, end with the sentence `rest` in small print."""
    if len(blocks) <= most:
        return list(blocks)
    return [*blocks[: most - 1], *([context(rest)] if rest else [])]


def characters(node: object) -> int:
    """Count the characters of text in a block or list of blocks, including nested elements."""
    if isinstance(node, list):
        return sum(characters(item) for item in node)
    if isinstance(node, dict):
        text = node.get("text")
        length = width(text) if isinstance(text, str) else 0
        return length + sum(characters(value) for value in node.values() if isinstance(value, list | dict))
    return 0


def weight(block: Block) -> int:
    """Return the amount that a block contributes to Slack's limit on the size of a message."""
    return characters(block) + A_BLOCK


def _trim_to_size(blocks: Sequence[Block], room: int, rest: str) -> list[Block]:
    """Return the leading blocks that fit within the size `room`, followed by the sentence `rest`."""
    notice = [context(rest)] if rest else []
    remaining = room - sum(map(weight, notice))
    fitting: list[Block] = []
    for block in blocks:
        remaining -= weight(block)
        if remaining < 0:
            break
        fitting.append(block)
    return [*fitting, *notice]


def header(text: str) -> Block:
    return {"type": "header", "text": plain(text, HEADER)}


def plain(text: str, most: int) -> Block:
    """Return a `plain_text` object of at most `most` characters, without markup or emoji codes."""
    return {"type": "plain_text", "text": cut(plainly(text), most) or "–", "emoji": False}


def context(text: str, *, marked: bool = False) -> Block:
    """Return small print. It is plain text unless it is `marked` or mentions someone, who would show as a bare ID."""
    has_mention = any(kind == "person" for kind, _ in pieces(text))
    return {"type": "context", "elements": [section(text)["text"] if marked or has_mention else plain(text, CONTEXT)]}


def divider() -> Block:
    return {"type": "divider"}


def rich(*parts: Block | None) -> Block:
    """Return a rich text block of paragraphs, quotes and lists, skipping parts that are None."""
    return {"type": "rich_text", "elements": [part for part in parts if part is not None]}


def paragraph(sentence: str, *, bold: bool = False) -> Block:
    return {"type": "rich_text_section", "elements": _build_elements(sentence, bold=bold)}


def quote(text: str) -> Block:
    """Return a quote element, which sets a user's text apart from Quorate's own."""
    return {"type": "rich_text_quote", "elements": _build_elements(text)}


def bullets(sentences: Iterable[str], *, numbered: bool = False) -> Block | None:
    """Return a bulleted or numbered list element, or None if there are no sentences."""
    items = [paragraph(sentence) for sentence in sentences]
    style = "ordered" if numbered else "bullet"
    return {"type": "rich_text_list", "style": style, "elements": items} if items else None


def spaced(sentences: Sequence[str]) -> list[str]:
    """Add a line break to every sentence but the last, to separate paragraphs within one block."""
    return [f"{sentence}\n" for sentence in sentences[:-1]] + list(sentences[-1:])


def label_and(label: str, sentence: str, *, last: bool = False) -> Block:
    """Return a paragraph that starts with a bold label. It ends with a line break unless it is `last`."""
    parts = [*elements(f"{label} ", bold=True), *_build_elements(sentence)]
    if not last:
        parts.append({"type": "text", "text": "\n"})
    return {"type": "rich_text_section", "elements": parts}


def markup(text: str) -> Block:
    """Return a mrkdwn section. Use it only for Quorate's own text and date tokens, never for user input."""
    return {"type": "section", "text": {"type": "mrkdwn", "text": text, "verbatim": True}}


def section(*lines: str, accessory: Block | None = None) -> Block:
    """Return a section of marked sentences, one per line, with an optional button or menu. Empty lines are dropped."""
    nonempty = [line for line in lines if line]
    text, limit = "\n".join(map(as_markup, nonempty)), PARAGRAPH
    while width(text) > PARAGRAPH:
        limit = limit * 3 // 4
        text = "\n".join(as_markup(_truncate_marked(line, max(limit // len(nonempty), 1))) for line in nonempty[:limit])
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
    return {**select(MENU, _as_options(buttons)), "placeholder": plain(label, LABEL)}


def more_menu(label: str, *buttons: Block | None) -> Block | None:
    """Return an overflow menu if the buttons fit in one, because it keeps no choice. Otherwise return a select."""
    return menu(*buttons) if len(_as_options(buttons)) <= OVERFLOW_OPTIONS else select_menu(label, *buttons)


def select(action_id: str, options: Sequence[Block], *, is_multiple: bool = False) -> Block:
    """Return a select. A long one asks for a search box, unless it is a multi-select, which has no such setting."""
    element: Block = {
        "type": "multi_static_select" if is_multiple else "static_select",
        "action_id": action_id,
        **_group_options(options),
    }
    if not is_multiple and len(options) > MAX_UNSEARCHED_OPTIONS:
        element["show_search_input"] = True
    return element


def _group_options(options: Sequence[Block]) -> Block:
    """Return a select's options. A list that is too long for Slack is split into groups, each named by its first."""
    if len(options) <= OPTIONS:
        return {"options": options}
    groups = (options[start : start + OPTIONS] for start in range(0, len(options), OPTIONS))
    return {"option_groups": [{"label": group[0]["text"], "options": group} for group in groups]}


def get_options(element: Mapping[str, Any]) -> list[Block]:
    """Return an element's options, whether or not they are in groups."""
    return [option for group in element.get("option_groups") or [element] for option in group.get("options") or ()]


def _as_options(buttons: Iterable[Block | None]) -> list[Block]:
    return [
        {"text": element["text"], "value": f"{element['action_id']}|{element['value']}"}
        for element in buttons
        if element
    ]


def button(action_id: str, label: str, value: str, accessible: str = "") -> Block:
    """Return a button. If `accessible` is given, a screen reader says it instead of the label."""
    element: Block = {"type": "button", "action_id": action_id, "text": plain(label, LABEL), "value": value}
    if accessible:
        element["accessibility_label"] = cut(plainly(accessible), LABEL)
    return element


def row_button(action_id: str, key: str, value: str, subject: str, words: Words) -> Block:
    """Return a button labelled with the sentence `key`. A screen reader also hears which `subject` it is for."""
    label = words.say(key)
    return button(action_id, label, value, words.say("colon", label=label, said=subject))


def asking_first(made: Block, title: str, question: str, yes: str, no: str) -> Block:
    """Add a confirmation dialog to the button `made`."""
    dialog = {"title": plain(title, CONFIRM_TITLE), "text": plain(question, CONFIRM_TEXT)}
    return {**made, "confirm": {**dialog, "confirm": plain(yes, CONFIRM_WORD), "deny": plain(no, CONFIRM_WORD)}}


def actions(block_id: str, *buttons: Block | None) -> Block:
    return {"type": "actions", "block_id": block_id, "elements": [b for b in buttons if b is not None]}


def _build_elements(sentence: str, *, bold: bool = False) -> list[Block]:
    """Convert a marked-up sentence to rich text elements. If too long, strip its markup and truncate it."""
    parts = elements(sentence, bold=bold)
    if characters(parts) > PARAGRAPH:
        parts = elements(cut(plainly(sentence), PARAGRAPH), bold=bold)
    return parts or [{"type": "text", "text": "–"}]


def _truncate_marked(sentence: str, limit: int) -> str:
    """Truncate a sentence that is too long, stripping its markup first so that no mark is cut in half."""
    return sentence if width(sentence) <= limit else cut(plainly(sentence), limit)


def capital(said: str) -> str:
    """Capitalise the first letter of a text, leaving the rest unchanged."""
    return said[:1].upper() + said[1:]


def half(text: str) -> str:
    """Truncate text to half the limit for top-level text, without ending inside an entity or a link."""
    if count_bytes(text) <= TOP_TEXT // 2:
        return text
    fitting = text.encode(errors="replace")[: TOP_TEXT // 2 - count_bytes(_ELLIPSIS)].decode(errors="ignore")
    truncated = cut(text, width(fitting), "")
    return _PARTIAL_MARKUP.sub("", truncated).rstrip() + _ELLIPSIS


def cut_at_break(text: str, most: int) -> str:
    """Return the start of a text, up to `most` characters. It ends with a whole line if one ends in its second half."""
    head = cut(text, most, "")
    if head != text and (end := head.rfind("\n")) > most // 2:
        head = head[:end].rstrip()
    return head or text[: most // 2]


def split_text(text: str, most: int) -> Iterator[str]:
    """Yield the whole of a text in parts of up to `most` characters, without the white space between them."""
    while text:
        yield (head := cut_at_break(text, most))
        text = text[len(head) :].lstrip()


def shorter(message: Message) -> Message:
    """Cut a message down to half of Slack's size limit, keeping all of its buttons."""
    pieces = [piece for block in message.blocks if block["type"] != "actions" for piece in in_pieces(block)]
    fitting, remaining = [], TEXT_IN_MESSAGE // 2
    for piece in pieces:
        remaining -= weight(piece)
        if remaining < 0:
            fitting.append(rich(paragraph(_ELLIPSIS)))
            break
        fitting.append(piece)
    return Message(half(message.text), [*fitting, *(block for block in message.blocks if block["type"] == "actions")])


def fit_in_modal(blocks: Sequence[Block], most: int, rest: str) -> list[Block]:
    """Return as much of a long text as fits in `most` blocks of a modal. The sentence `rest` replaces any overflow."""
    pieces = [piece for block in blocks for piece in in_pieces(block)]
    sizes = accumulate(len(quote_plus(json.dumps(piece))) for piece in pieces)
    fitting = sum(size <= MAX_MODAL_BYTES for size in sizes)
    return bounded(pieces, min(most, fitting if fitting < len(pieces) else most), rest)


def in_pieces(block: Block) -> list[Block]:
    """Split a long rich text block into several that each fit Slack's limit. Other blocks stay whole."""
    if block["type"] != "rich_text" or characters(block) <= PIECE:
        return [block]
    pieces: list[list[Block]] = [[]]
    filled = 0
    for part in _split_lists(block["elements"]):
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
            pieces[-1].append({key: value for key, value in part.items() if key != "offset" or not bullet})
    block_ids = [
        {"block_id": f"{block['block_id']}.{at}"} if at and "block_id" in block else {} for at in range(len(pieces))
    ]
    return [{**block, "elements": piece, **key} for piece, key in zip(pieces, block_ids, strict=True)]


def _split_lists(parts: list[Block]) -> Iterator[Block]:
    """Yield the parts, with each list item as a list of its own whose `offset` is the item's position."""
    for part in parts:
        if part["type"] != "rich_text_list":
            yield part
            continue
        for index, item in enumerate(part["elements"]):
            yield {**part, "elements": [item], **({"offset": index} if index else {})}
