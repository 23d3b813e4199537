"""Clean an item's notes without losing their layout, and find the lists and tables in them."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass
from itertools import groupby
from typing import TYPE_CHECKING, TypeAlias

from bot.rules.parsing.letters import seen

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

MAX_COLUMNS = 10
"""A wider table would not fit across a page, so each of its rows becomes a line."""

_LINE_END = re.compile("\r\n?|[\x0c\x85\u2028\u2029]")
_MAX_INDENT = 8
_SOFT_BREAK = "\x0b"
_WORD_BULLET = re.compile(r"^([^\S\n]*)[\uf020-\uf0ff][^\S\n]*", re.MULTILINE)
"""Word's bullets are private-use characters from its symbol fonts."""
_WORD_SUB_BULLET = re.compile(r"^\t*o\t(?=[^\t]+$)")
_SYMBOLS = "•·◦▪▫‣⁃●○■➢➤"
_DASHES = "*–—-"
_NUMBER = r"\(?(?:\d{1,3}|[A-Za-z]|[ivx]{2,5})[.)]"
_ITEM = re.compile(
    rf"(?P<indent>[ \t]*)(?:(?P<bullet>[{_SYMBOLS}{_DASHES}])|(?P<number>{_NUMBER}))(?P<gap>[ \t])(?P<text>[^\t]+)"
)
_LAYOUT = re.compile(rf"^[ \t]*(?:[{_SYMBOLS}{_DASHES}]|\d{{1,3}}[.)])(?=[ \t])|\|", re.MULTILINE)
_FIGURE = re.compile(r"[-–−(]? ?[£€$]? ?[-–−]?\d[\d,]*(?:\.\d+)? ?[%)]?")
_NIL = frozenset({"", "-", "–", "—"})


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


Block: TypeAlias = str | PastedList | PastedTable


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
    is_marked = item is not None and (line.endswith("\t") or (item["gap"] == "\t" and item[0].lstrip()[0] in _DASHES))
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
