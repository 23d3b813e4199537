"""Read a pasted agenda: each line's number and title, and whether it names a standing item."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from enum import StrEnum
from itertools import pairwise
from typing import TYPE_CHECKING

from bot.rules.parsing.agenda_numbers import MIN_INDENT, NUMBER, list_numbers

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

SUB_ITEM = "•"
"""The label of a line that has no number, and was bulleted or indented under another."""
MAX_TITLE = 500
"""In UTF-16 units, as Slack counts."""
_CELL_GAP = " · "
_MINUTES = r"minutes|cofnodion"
_TIME = re.compile(r"\d\s*(?:[ap]\.?m|mins?|minutes)\b", re.IGNORECASE)
_CLOCK = re.compile(r"\d\d?:\d\d ?(?:[ap]m)?", re.IGNORECASE)
_QUOTED_CELL = re.compile(r'(?<=\t)"((?:[^"\t\n]|"")*\n(?:[^"\t]|"")*)"(?![^\t\r\n])')
"""A spreadsheet puts quotation marks around a cell that has several lines."""
_WORD_SUB_BULLET = re.compile(r"^\s*o\t")
_BULLET = re.compile(r"^[•·◦▪▫‣⁃●○■□➢➤✓✔☐*–—\ue000-\uf8ff-] +(?=\S)")


@dataclass(frozen=True, slots=True)
class AgendaLine:
    label: str
    """The number as it was typed, with its punctuation. Empty or `SUB_ITEM` if the line has none."""
    title: str
    is_chosen: bool = False
    """Someone has said whether it is an item or a part."""
    bullet: str = ""
    indent: int = 0
    row: int = 0
    """Its index among the rows of the text that are not blank."""
    heading: int | None = None
    """The index of the line that it is under, once someone has changed the depth of a part."""

    @property
    def has_number(self) -> bool:
        return self.label not in ("", SUB_ITEM)

    @property
    def text(self) -> str:
        """The whole line, without any bullet."""
        return str(self) if self.has_number else self.title

    def __str__(self) -> str:
        return f"{self.label} {self.title}".strip()


def separate_cells(text: str) -> str:
    """Put a visible separator between the cells of each row that was copied from a table, but not after its number."""
    text = _QUOTED_CELL.sub(lambda cell: " ".join(cell[1].replace('""', '"').split()), text)
    return "\n".join(map(_separate_row, text.splitlines()))


def _separate_row(row: str) -> str:
    cells = [cell.strip() for cell in row.split("\t") if cell.strip()]
    if not cells[1:]:
        return row
    indent = row[: len(row) - len(row.lstrip())]
    if _CLOCK.fullmatch(cells[0]) and is_label(cells[1]):
        cells.insert(0, cells.pop(1))
    number = NUMBER.fullmatch(cells[0])
    if len(cells[0]) == 1 or (number and number.end("label") == len(cells[0])):
        return f"{indent}{cells[0]}\t{_CELL_GAP.join(cells[1:])}"
    return indent + _CELL_GAP.join(cells)


def get_subject(title: str) -> str:
    """Return the first cell that has words, if the title came from a table's row, and otherwise the whole title."""
    return next((cell for cell in title.split(_CELL_GAP) if re.search(r"[^\W\d_]", _TIME.sub("", cell))), title)


def align_indents(text: str) -> str:
    """Indent each row by one tab for each level. A difference of one space is not a level."""
    text = text.replace("\uf0a7", "▪")  # Cleaning would make Word's third level of bullet look like its first.
    rows = [_WORD_SUB_BULLET.sub("\t\t• ", row) for row in text.strip("\n").splitlines()]
    indents = {at: len(row[: -len(row.lstrip())].expandtabs(4)) for at, row in enumerate(rows) if row.strip()}
    if rows[2:] and len(indents) > 1 and not _BULLET.match(" ".join(rows[0].split())):  # A form may trim the first row.
        indents[0] = max(indents.pop(0, 0), min(indents.values()))
    levels: list[int] = []
    for indent in sorted(indents.values()):
        levels += [indent] if not levels or indent >= levels[-1] + MIN_INDENT else []
    depths = (sum(level <= indents.get(at, 0) for level in levels[1:]) for at in range(len(rows)))
    return "\n".join("\t" * depth + row.strip() for depth, row in zip(depths, rows, strict=True))


def read_agenda(text: str, restart: int | None = None) -> list[AgendaLine]:
    """Return the lines as `read_lines` does. One that is too long for a title continues in sub-items."""
    lines = read_lines(text, restart)
    return [piece for line in lines for piece in divide_line(line)] if lines[1:] else lines


def read_lines(text: str, restart: int | None = None) -> list[AgendaLine]:
    """Return every line that is not blank. The numbers may start again after the row `restart`.

    A figure that is not one of the agenda's own numbers stays in the title, and a number on a row of its own joins the
    next. A line is a sub-item if it is indented, or has a bullet that the first line does not have.
    """
    rows = [_read_row(row, at) for at, row in enumerate(filter(str.strip, align_indents(text).split("\n")))]
    indents = [MIN_INDENT * (row.indent + bool(row.bullet)) for row in rows]
    lines: list[AgendaLine] = []
    waiting, outer_indent = "", 0
    matches = list_numbers([row.title for row in rows], indents, restart)
    if _is_bulleted(rows, matches):
        matches = [None if match and match["whole"] else match for match in matches]
    for row, match in zip(rows, matches, strict=True):
        title = match and (match["title"] or match["joined"])
        if match and title:
            lines.append(replace(row, label=match["label"], title=title))
        elif waiting and not match:
            lines[-1] = replace(lines[-1], label=waiting, title=row.title)
        elif row.bullet:
            is_part = (row.bullet, row.indent) != (rows[0].bullet, rows[0].indent)
            lines.append(replace(row, label=SUB_ITEM) if is_part else row)
        else:
            lines.append(replace(row, label=SUB_ITEM) if lines and row.indent > outer_indent else row)
        waiting = match["label"] if match and not title else ""
        outer_indent = outer_indent if lines[-1].label == SUB_ITEM else row.indent
    return _number_headings(lines)


def _is_bulleted(rows: Sequence[AgendaLine], matches: Sequence[re.Match[str] | None]) -> bool:
    """Return whether a list from 1 is inside an item, because a commoner bullet marks the first two and the last."""
    marks = [None if m else (row.bullet, row.indent) for row, m in zip(rows, matches, strict=True) if m or row.bullet]
    figures = [match["whole"] for match in matches if match and match["whole"]]
    is_commoner = figures[:1] == ["1"] and marks.count((rows[0].bullet, rows[0].indent)) > len(figures)
    return is_commoner and marks[0] is not None and marks[0] == marks[1] == marks[-1]


def _read_row(row: str, at: int) -> AgendaLine:
    typed = " ".join(row.split())
    title = _BULLET.sub("", typed)
    return AgendaLine("", title, bullet=typed.removesuffix(title).strip(), indent=len(row) - len(row.lstrip()), row=at)


def divide_line(line: AgendaLine) -> list[AgendaLine]:
    """Divide a line that is too long, after a sentence if it can be, or else after a word."""
    pieces, indent = [], line.indent + 1
    while len(encoded := line.title.encode("utf-16-le", "replace")) > 2 * MAX_TITLE:
        fitting = encoded[: 2 * (MAX_TITLE + 1)].decode("utf-16-le", "ignore")
        end = fitting.rfind(". ", MAX_TITLE // 2) + 1 or fitting.rfind(" ")
        if end < 0:
            break
        pieces.append(replace(line, title=line.title[:end]))
        line = AgendaLine(SUB_ITEM, line.title[end + 1 :], indent=indent, row=line.row)
    return [*pieces, line]


def list_readings(line: AgendaLine) -> set[str]:
    """Return each title that a line's item may be stored under. An earlier release took more figures as numbers."""
    match = NUMBER.fullmatch(line.title)
    rest = match and (match["title"] or match["joined"])
    return {line.title, str(line), line.label + line.title, rest or line.title}


def _number_headings(lines: list[AgendaLine]) -> list[AgendaLine]:
    """Give the number N to an unnumbered line directly before N.1. Copying often turns such numbers into bullets.

    At least one must continue the count, or the lines may only be additions to an agenda that already has an N.
    """
    wholes = [int(match[0]) if (match := re.match(r"\d+", line.label)) else None for line in lines]
    labels = {line.label.rstrip(".):").removesuffix(".0") for line in lines}
    headings = {}
    reached = 0
    continues_count = False
    for at, (line, following) in enumerate(pairwise(lines)):
        reached = wholes[at] or reached + 1
        first = re.fullmatch(r"(\d+)\.1[.):]?", following.label)
        if first and line.label in ("", SUB_ITEM) and first[1] not in labels and int(first[1]) not in wholes[:at]:
            headings[at] = replace(line, label=f"{first[1]}.")
            continues_count = continues_count or int(first[1]) <= reached
    return [headings.get(at, line) for at, line in enumerate(lines)] if continues_count else lines


def is_label(text: str) -> bool:
    """Return whether the text is an item's number and nothing else."""
    match = NUMBER.fullmatch(text)
    is_bare = text == SUB_ITEM or re.fullmatch(r"[a-zA-Z]|\d{1,4}[A-Z]", text) is not None
    return is_bare or (match is not None and match["label"] == text)


class Standing(StrEnum):
    APOLOGIES = "apologies"
    WELCOME = "welcome"
    DECLARATIONS = "declarations"
    MINUTES = "minutes"
    MATTERS_ARISING = "matters-arising"
    OTHER_BUSINESS = "other-business"


_COMMON = """
    to the of and for from any a an on in at by as or if be is are s receive receiving note consider record recording
    accept acceptance approve approval agree confirm confirmation item items member members councillor councillors
    governor governors trustee trustees chair chairman chairs meeting meetings agenda this
    y yr r i o am ac ar eu derbyn nodi cymeradwyo cadarnhau unrhyw cyfarfod cadeirydd aelodau
"""
_OPENING = """
    welcome welcomes introduction introductions opening remarks attendance present absence absences absent reasons
    given consent quorum call order roll croeso chroeso cyflwyniadau absenoldeb presenoldeb
"""
_MONTHS = (
    "january jan ionawr",
    "february feb chwefror",
    "march mar mawrth",
    "april apr ebrill",
    "may mai",
    "june jun mehefin",
    "july jul gorffennaf",
    "august aug awst",
    "september sep sept medi",
    "october oct hydref",
    "november nov tachwedd",
    "december dec rhagfyr",
)
_EARLIER = f"""
    minutes last previous held dated council parish town community full ordinary annual board governing body
    general extraordinary special agm egm g m year cyffredinol blynyddol
    sign signing signed adopt resolve that true correct accurate accuracy draft matters arising action actions log
    points not elsewhere covered otherwise review update updates those
    monday tuesday wednesday thursday friday saturday sunday st nd rd th
    {" ".join(_MONTHS)}
    cofnodion diwethaf blaenorol gynhaliwyd materion yn codi n
"""
_INTERESTS = """
    declaration declarations declare disclosure disclosures interest interests conflict conflicts pecuniary non
    disclosable personal prejudicial business other registrable registerable relating relation respect regarding
    dispensation dispensations request requests accordance with under code conduct
    datgan datganiad datganiadau buddiant buddiannau fuddiant fuddiannau diddordeb ddiddordeb personol
"""
_NAMES = (
    (Standing.APOLOGIES, r"apologies|ymddiheuriadau", f"{_OPENING} apologies ymddiheuriadau"),
    (Standing.WELCOME, r"welcome|croeso|call to order", _OPENING),
    (Standing.DECLARATIONS, r"(declar|disclos|conflict|datgan).* (interest|[bf]uddian|d?diddordeb)", _INTERESTS),
    (
        Standing.MATTERS_ARISING,
        r"^(?!.*(minutes|cofnodion).*(arising|codi)).*(matters arising|materion.* codi)",
        _EARLIER,
    ),
    (Standing.MINUTES, _MINUTES, _EARLIER),
    (
        Standing.OTHER_BUSINESS,
        r"other (\w+ )?business|\bao[uc]?b\b|^a o b$|[fm]aterion eraill|fater arall|fusnes arall",
        "other business urgent competent relevant aob aoub aocb o b materion faterion eraill fater fusnes arall",
    ),
)
"""Each standing item, what a title must say to name it, and the other words that the title may have."""


def find_standing(title: str) -> Standing | None:
    """Return the standing item that a title names, if it names nothing else.

    "Minutes of the Finance Committee" and "Declarations of interest policy" are ordinary business.
    """
    words = re.findall(r"[^\W\d_]+", get_subject(title).casefold())
    text, uncommon = " ".join(words), set(words).difference(_COMMON.split())
    named = (name for name, needed, allowed in _NAMES if uncommon <= set(allowed.split()) and re.search(needed, text))
    return next(named, None)


def can_mean_day(title: str, day: date) -> bool:
    """Return whether a line could be about a meeting on this day, because it gives no other day, month or year."""
    words = set(re.findall(r"\d+|[^\W\d_]+", get_subject(title).casefold()))
    numbers = {int(word) for word in words if word.isdecimal()}
    months = {month for month, names in enumerate(_MONTHS, 1) if words.intersection(names.split())}
    if day.day in numbers and day.month in months:  # It may name other meetings too.
        years = {number for number in numbers if len(str(number)) == len(str(day.year))}
        return not years or day.year in years
    return numbers <= {day.day, day.month, day.year, day.year % 100} and months <= {day.month}


def is_whole_agenda(lines: Sequence[AgendaLine]) -> bool:
    """Return whether the lines look like an agenda, with numbers or standing items, and not a bare list of business."""
    return len(lines) > 1 and any(line.has_number or find_standing(line.title) for line in lines)


def mentions_minutes(title: str) -> bool:
    """Return whether a line could be about a meeting's minutes. This only prompts a question."""
    return re.search(_MINUTES, _TIME.sub("", title), re.IGNORECASE) is not None
