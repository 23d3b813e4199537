"""Decode and clean typed or pasted text, and find its lists, tables, links and Welsh mutations."""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Self

HIDDEN = frozenset({"Cc", "Cf", "Cs", "Co"})
_PICTURE = "[\u2190-\u21ff\u2600-\u27bf\u2b00-\u2bff\U0001f000-\U0001faff\ufe0f]"
_EMOJI_SEQUENCE = re.compile(
    "\U0001f3f4[\U000e0061-\U000e007a]{2}[\U000e0030-\U000e0039\U000e0061-\U000e007a]{1,3}\U000e007f"
    f"|(?<={_PICTURE})\u200d(?={_PICTURE})"
)
"""Matches invisible characters that belong to an emoji: a regional flag (such as Wales's), or a joiner."""
_JOINER, _LETTERS_OF_FLAGS = "\u200d", range(0x1F1E6, 0x1F200)
_SKINS, _TAGS = range(0x1F3FB, 0x1F400), range(0xE0020, 0xE0080)
_DASHES = re.compile("[\u2010-\u2015\u2212\ufe58\ufe63\uff0d]")
_APOSTROPHES = re.compile("[\u2018\u2019\u201a\u201b\u02bc\u02b9\u0060\u00b4\u2032]")
_QUOTES = re.compile("[\u201c\u201d\u201e\u201f\u00ab\u00bb\u2033\uff02]")

_BULLET = re.compile(r"^(?:[•·◦▪▫‣⁃●○■□➢➤✓✔☐*–—\ue000-\uf8ff-]|\(?(?:\d{1,2}|[a-z]|[ivx]{2,5})[.)]) +(?=\S)")
"""Matches a list marker. Word's bullets are private-use characters, or an "o" before a tab at the second level."""
_NUMBER = re.compile(r"^(\d{1,2}|[A-Z](?=[.)])|[IVX]+(?=[.)]))[.)]?(?: ?[-–:])? +(?=\S)")
_SEQUENCES = (
    [str(number) for number in range(1, 100)],
    list("ABCDEFGHIJKLMNOPQRSTUVWXYZ"),
    ["I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII", "XIII", "XIV", "XV"],
)

MAX_COLUMNS = 10
"""A wider table would not fit across a page, so each of its rows becomes a line."""

_LINE_END = re.compile("\r\n?|[\x0c\x85\u2028\u2029]")
_MAX_INDENT = 8
_SOFT_BREAK = "\x0b"
_WORD_BULLET = re.compile(r"^([^\S\n]*)[\uf020-\uf0ff][^\S\n]*", re.MULTILINE)
"""Word's bullets are private-use characters from its symbol fonts."""
_WORD_SUB_BULLET = re.compile(r"^\t*o\t(?=[^\t]+$)")
_SYMBOLS = "•·◦▪▫‣⁃●○■➢➤"
_BULLET_DASHES = "*–—-"
_LIST_NUMBER = r"\(?(?:\d{1,3}|[A-Za-z]|[ivx]{2,5})[.)]"
_ITEM = re.compile(
    rf"(?P<indent>[ \t]*)(?:(?P<bullet>[{_SYMBOLS}{_BULLET_DASHES}])|(?P<number>{_LIST_NUMBER}))"
    r"(?P<gap>[ \t])(?P<text>[^\t]+)"
)
_LAYOUT = re.compile(rf"^[ \t]*(?:[{_SYMBOLS}{_BULLET_DASHES}]|\d{{1,3}}[.)])(?=[ \t])|\|", re.MULTILINE)
_FIGURE = re.compile(r"[-–−(]? ?[£€$]? ?[-–−]?\d[\d,]*(?:\.\d+)? ?[%)]?")
_NIL = frozenset({"", "-", "–", "—"})

LINK = re.compile(r"https?://\w[^\s<>\"|\ue000-\uf8ff]*", re.IGNORECASE)
LINK_LIMIT = 1_000
"""The maximum length of one link. Outlook's link to a Teams meeting has 550 characters."""
PLACE_LIMIT = 1_000
"""The maximum length of a meeting's place: a room, or a joining link with the text around it."""
PAPERS_LIMIT = 2_000
"""The maximum total length of one matter's papers and their links. This fits six or more SharePoint links."""
_FROM_SLACK = re.compile(r"<(https?://[^|<>\s]+)(?:\|([^<>]*))?>", re.IGNORECASE)
_BARE_WWW = re.compile(r"(?<![\w/.@-])(?=www\.[\w-]+\.\w)", re.IGNORECASE)
_AUTHORITY = re.compile(r"(?P<scheme>https?://)(?:[^/?#]*@)?(?P<host>[^/?#]*)", re.IGNORECASE)
_PUNCTUATION = " .,;:!'\"()[]<>“”‘’"
_BEFORE_NEXT_LINK = re.compile(r"(?<=\S)[ ,;]+(?=https?://)", re.IGNORECASE)

_SOFT = {"ll": "l", "rh": "r", "p": "b", "t": "d", "c": "g", "b": "f", "d": "dd", "g": "", "m": "f"}
_NASAL = {"p": "mh", "t": "nh", "c": "ngh", "b": "m", "d": "n", "g": "ng"}
_ASPIRATE = {"p": "ph", "t": "th", "c": "ch"}
_NEVER_MUTATED = ("ch", "dd", "ph", "th", "ff", "ng")
"""Digraphs that are letters in their own right, and never mutate."""
_VOWELS = tuple("aeiouwyâêîôûŵŷ")
"""These gain an "h" after "ei", "ein" and "eu", as in "ei Hysgol"."""
_TRIGGER_WORDS = ("i", "o", "ar", "dros", "drwy", "gan", "heb", "neu", "yng", "ym", "yn", "gyda", "ei", "a")

MAX_LENGTH = 150
MAX_LISTED = 600
"""The longest wording that a list of decisions gives. Its row leads to a longer one."""


def seen(text: str, also: frozenset[str] = frozenset()) -> str:
    """Remove control, bidirectional, zero-width and private-use characters. Keep line breaks, tabs and emoji.

    `also` lists further Unicode categories to remove.
    """
    if text.isascii() and text.isprintable():
        return text
    hidden = HIDDEN | also
    text = "".join(c for c in text if c in "\n\t" or _is_emoji_joiner(c) or unicodedata.category(c) not in hidden)
    whole = {at for match in _EMOJI_SEQUENCE.finditer(text) for at in range(*match.span())}
    return "".join(c for at, c in enumerate(text) if at in whole or not _is_emoji_joiner(c))


def _is_emoji_joiner(c: str) -> bool:
    """Return whether a character is invisible but can be part of an emoji."""
    return c == _JOINER or ord(c) in _TAGS


def beginning(text: str, most: int) -> str:
    """Truncate text to at most `most` characters, without splitting an emoji, a flag or an accented letter."""
    while 0 < most < len(text) and _is_continuation(text, most):
        most -= 1
    return text[:most]


def _is_continuation(text: str, at: int) -> bool:
    """Return whether the character at this index belongs with the one before it."""
    code = ord(text[at])
    if code in _LETTERS_OF_FLAGS:
        before = at
        while before and ord(text[before - 1]) in _LETTERS_OF_FLAGS:
            before -= 1
        return (at - before) % 2 == 1
    joined = _JOINER in (text[at], text[at - 1])
    return joined or code in _SKINS or code in _TAGS or unicodedata.category(text[at]) in {"Mn", "Me"}


def plainly(text: str) -> str:
    """Normalise text to straight quotes, plain hyphens and single spaces, with no invisible characters."""
    straight = _QUOTES.sub('"', _APOSTROPHES.sub("'", _DASHES.sub("-", seen(text))))
    return " ".join(unicodedata.normalize("NFC", straight).split())


def lines_typed(text: str) -> list[str]:
    """Return the non-empty lines of the text, without bullets or numbering.

    A bare number or a capital letter is treated as numbering only if all the lines count up in sequence.
    """
    lines = [" ".join(re.sub(r"^\s*o\t", "", line).split()) for line in text.split("\n") if line.strip()]
    labels = [match[1] for line in lines if (match := _NUMBER.match(line))]
    if len(lines) > 1 and any(labels == sequence[: len(lines)] for sequence in _SEQUENCES):
        return [_NUMBER.sub("", line) for line in lines]
    return [_BULLET.sub("", line) for line in lines]


def decode_text(raw: bytes) -> str:
    """Decode UTF-8, with or without a byte order mark. Raise UnicodeDecodeError for anything else."""
    text = raw.decode("utf-8-sig")
    if (zero := raw.find(0)) >= 0:  # English in UTF-16 is valid UTF-8, with a zero after each letter.
        raise UnicodeDecodeError("utf-8", raw, zero, zero + 1, "text has no zero bytes")
    return text


@dataclass(frozen=True, slots=True, kw_only=True)
class PastedList:
    """An item's later lines, and any list inside it, are further lines of its text."""

    items: tuple[str, ...]
    is_numbered: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class PastedTable:
    """Every row has a cell for each column. `figures` has the positions of the columns of numbers."""

    rows: tuple[tuple[str, ...], ...]
    figures: tuple[int, ...] = ()
    has_headings: bool = False


type Block = str | PastedList | PastedTable


def clean_notes(text: str) -> str:
    """Normalise notes for storage like other text, but keep the tabs between cells and the indents in lists."""
    text = replace_word_bullets(_LINE_END.sub("\n", text))
    lines: list[str] = []
    is_in_list = False
    for raw in (line for paragraph in text.split("\n") for line in _break_softly(paragraph)):
        indent, line = _clean_line(raw)
        is_item = _ITEM.fullmatch(line) is not None
        indent = indent if is_item or is_in_list else 0
        is_in_list = is_item or (is_in_list and (indent > 0 or line.startswith("\t")))
        lines.append(" " * indent + line)
    return unicodedata.normalize("NFC", re.sub(r"\n{3,}", "\n\n", "\n".join(lines))).strip("\n")


def _clean_line(raw: str) -> tuple[int, str]:
    """Return the number of spaces that a line is indented by, and the rest of it."""
    visible = seen(raw)
    if not visible.strip():
        return 0, ""
    line = "\t".join(" ".join(cell.split()) for cell in visible.split("\t"))
    if _WORD_SUB_BULLET.match(line):
        return 2, _WORD_SUB_BULLET.sub("• ", line)
    return min(len(visible) - len(visible.lstrip(" ")), _MAX_INDENT), line


def replace_word_bullets(text: str) -> str:
    return _WORD_BULLET.sub(r"\1• ", text)


def _break_softly(paragraph: str) -> list[str]:
    """Split at Word's line breaks. The lines stay in their list item, and a cell stays on its row."""
    first, *rest = paragraph.split(_SOFT_BREAK)
    if rest and _ITEM.fullmatch(_clean_line(first)[1]) and not any("\t" in line.strip() for line in rest):
        return [first, *(f"  {line}" for line in rest)]
    cells = [line for line in (first, *rest) if "\t" in line]
    is_one_row = len({line.count("\t") for line in cells}) > 1 or len(cells) == 1
    return [" ".join((first, *rest))] if is_one_row else [first, *rest]


def blank_layout(text: str) -> str:
    """Replace list markers and the bars between cells with as many spaces, so that only the words are compared."""
    return _LAYOUT.sub(lambda match: " " * len(match[0]), text)


def split_notes(notes: str) -> list[Block]:
    """Split cleaned notes into text, lists and tables. A list's own numbers are never changed."""
    blocks: list[Block] = []
    for has_tabs, group in groupby(notes.split("\n"), key=_may_be_row):
        lines = list(group)
        if has_tabs and any(map(_is_row, lines)):
            blocks.append(_read_table(lines))
        elif blocks and isinstance(blocks[-1], str):
            blocks[-1] = "\n".join((blocks[-1], *lines))
        else:
            blocks.append("\n".join(lines))
    found = (part for block in blocks for part in (_find_lists(block) if isinstance(block, str) else (block,)))
    return [block for block in found if block]


def _may_be_row(line: str) -> bool:
    """A dash before a tab is an empty cell if it is next to a table's rows, and otherwise a bullet."""
    item = _ITEM.fullmatch(line.rstrip("\t"))
    is_marked = item is not None and (
        line.endswith("\t") or (item["gap"] == "\t" and item[0].lstrip()[0] in _BULLET_DASHES)
    )
    return "\t" in line and (item is None or is_marked)


def _is_row(line: str) -> bool:
    return "\t" in line.strip() and _ITEM.fullmatch(line.rstrip("\t")) is None


def _read_table(lines: list[str]) -> PastedTable | str:
    """Columns that are empty in every row were only an indent, or tabs that lined the text up."""
    cells = [[cell.strip() for cell in line.split("\t")] for line in lines]
    used = sorted({place for row in cells for place, cell in enumerate(row) if cell})
    if len(used) > MAX_COLUMNS:
        return "\n".join(" | ".join(cell or "–" for cell in row) for row in cells)
    rows = tuple(tuple(row[place] if place < len(row) else "" for place in used) for row in cells)
    columns = list(zip(*rows, strict=True))
    has_digits = any(character.isdigit() for cell in rows[0] for character in cell)
    has_headings = not has_digits and any(first not in _NIL and _are_figures(rest) for first, *rest in columns)
    figures = tuple(place for place, column in enumerate(columns) if _are_figures(column[has_headings:]))
    return PastedTable(rows=rows, figures=figures, has_headings=has_headings)


def _are_figures(cells: Sequence[str]) -> bool:
    filled = [cell for cell in cells if cell not in _NIL]
    return bool(filled) and all(map(_FIGURE.fullmatch, filled))


def _find_lists(text: str) -> Iterator[Block]:
    """Yield the bulleted lists, the lists that count from 1, and the text between them."""
    entries = _gather_entries(text.split("\n"))
    plain: list[str] = []
    groups = [(kind, list(group)) for kind, group in groupby(entries, key=lambda entry: _classify(entry[0]))]
    for at, (kind, group) in enumerate(groups):
        items = [item for entry in group if (item := _ITEM.fullmatch(entry[0].rstrip("\t")))]
        following = next((later[0][0] for other, later in groups[at + 1 :] if other == "number"), "")
        if kind == "bullet" or (kind == "number" and _counts_from_one(items, following)):
            yield "\n".join(plain).strip("\n")
            texts = (
                "\n".join((item["text"], *map(_flatten, entry[1:]))) for item, entry in zip(items, group, strict=True)
            )
            yield PastedList(items=tuple(texts), is_numbered=kind == "number")
            plain = []
        else:
            plain += (_flatten(line) for entry in group for line in entry)
    yield "\n".join(plain).strip("\n")


def _gather_entries(lines: list[str]) -> list[list[str]]:
    """Put each list item together with the lines that are indented beneath it. Any other line is on its own."""
    entries: list[list[str]] = []
    for line in lines:
        first = entries[-1][0] if entries else ""
        is_deeper = _measure_indent(line) > _measure_indent(first)
        is_under_number = _classify(first) == "number" and _classify(line) == "bullet"
        is_later_line = bool(_measure_indent(line)) and not _classify(line)
        if _classify(first) and (is_deeper or is_under_number or is_later_line):
            entries[-1].append(line)
        else:
            entries.append([line])
    return entries


def _classify(line: str) -> str:
    item = _ITEM.fullmatch(line.rstrip("\t"))
    return "" if item is None else "bullet" if item["bullet"] else "number"


def _measure_indent(line: str) -> int:
    expanded = line.expandtabs(4)
    return len(expanded) - len(expanded.lstrip(" "))


def _counts_from_one(items: list[re.Match[str]], following: str) -> bool:
    """Return whether automatic numbering would give the same numbers, and the list does not resume further down."""
    numbers = [item["number"] for item in items]
    is_resumed = following.lstrip().startswith(f"{len(items) + 1}.")
    return len(items) > 1 and not is_resumed and numbers == [f"{number}." for number in range(1, len(items) + 1)]


def _flatten(line: str) -> str:
    return " ".join(line.split())


def links_typed(text: str) -> str:
    """Put each link in the text on its own line, expanding Slack's link markup and bare "www." addresses."""
    plain = _BARE_WWW.sub("https://", _FROM_SLACK.sub(_expand_slack_link, seen(text)))
    return "\n".join(_split_links(line) for line in plain.split("\n"))


def link_typed(text: str) -> str:
    """Return the link if the text is a single link, ignoring punctuation around it. Otherwise return ""."""
    link = links_typed(_FROM_SLACK.sub(r"\1", text)).strip(_PUNCTUATION)
    return link if LINK.fullmatch(link) else ""


def strip_credentials(link: str) -> str:
    """Return a link without any `user:password@`, for use as its label."""
    match = _AUTHORITY.match(link)
    return match["scheme"] + link[match.start("host") :] if match else link


def get_host(link: str) -> str:
    """Return a link's host and port. Unlike `urlsplit`, this accepts any address that someone can type."""
    match = _AUTHORITY.match(link)
    return match["host"] if match else ""


def _expand_slack_link(match: re.Match[str]) -> str:
    address, label = match[1], (match[2] or "").strip()
    return address if label in ("", address) else f"{label}: {address}"


def _split_links(line: str) -> str:
    """Break a line before each link after the first. A title before the first link stays with it."""
    first = LINK.search(line)
    if first is None:
        return line
    end = first.start() + len(first[0].rstrip(",;"))
    return line[: end - 1] + _BEFORE_NEXT_LINK.sub("\n", line[end - 1 :])


def named_in(name: str, text: str) -> bool:
    """Return whether plain text contains a lower-case `name` as whole words, allowing for Welsh mutations.

    A mutated one-word name must be capitalised and follow a Welsh word that mutates it, so that “find” does not match
    “Mind”.
    """
    words = f" {text.casefold()} "
    if f" {name} " in words:
        return True
    if " " in name:
        return any(f" {changed} " in words for changed in changed_names(name))
    return any(
        f" {before} {changed.capitalize()} " in f" {text} "
        for changed in changed_names(name)
        for before in _TRIGGER_WORDS
    )


def changed_names(name: str) -> tuple[str, ...]:
    """Return the Welsh mutations of a lower-case name."""
    if name.startswith(_NEVER_MUTATED):
        return ()
    mutated = [f"h{name}"] if name.startswith(_VOWELS) and " " in name else []
    for change in (_SOFT, _NASAL, _ASPIRATE):
        initial = next((letters for letters in change if name.startswith(letters)), "")
        if initial:
            mutated.append(change[initial] + name.removeprefix(initial))
    return tuple(mutated)


class MotionTitle(str):
    """The title of a motion that has none of its own: its wording on one line, or its reference if that is too long."""

    __slots__ = ("ref", "stored", "wording")
    ref: str
    stored: str
    """The name of its agenda item, which was stored and hashed as its title."""
    wording: str

    def __new__(cls, wording: str, stored: str = "", ref: str = "") -> Self:
        wording = _drop_full_stop(wording)
        line = " ".join(wording.split())
        title = super().__new__(cls, ref if ref and len(line) > MAX_LENGTH else line)
        title.wording = wording
        title.stored = stored
        title.ref = ref
        return title


def get_stored_title(title: str) -> str:
    """Return a decision's title as the record has it, for hashes, exports and comparisons with other business."""
    return title.stored if isinstance(title, MotionTitle) else title


def get_full_title(title: str) -> str:
    """Return a decision's title, or the whole wording of a motion that has none."""
    return title.wording if isinstance(title, MotionTitle) else title


def repeats_title(text: str, title: str) -> bool:
    """Return whether quoting a text below a title would only say the same again."""
    return _drop_full_stop(text) == title


def summarise_wording(text: str, title: str) -> str:
    """Return a decision's wording to go below its title in a list, or "" if it repeats the title or is too long."""
    line = " ".join(text.split())
    return "" if line == title or repeats_title(line, title) or len(line) > MAX_LISTED else line


def _drop_full_stop(text: str) -> str:
    return text if text.endswith("..") else text.removesuffix(".")
