"""Read a pasted agenda: each line's number and title, and whether it names a standing item."""

from __future__ import annotations

import re
from dataclasses import dataclass
from enum import StrEnum
from itertools import pairwise
from typing import TYPE_CHECKING

from bot.rules.parsing import agenda_numbers
from bot.rules.parsing.agenda_numbers import MIN_INDENT, NUMBER, list_numbers

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

SUB_ITEM = "•"
"""The label of a line that has no number, and was bulleted or indented under another."""
ROMAN = agenda_numbers.ROMAN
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
_MARKER = r"^\W*((part|rhan) (ii|2|two|dau|b)|confidential|exempt)\b|\b[cg]yfrinachol\b|(closed|private) session"
_PART_TWO = re.compile(
    rf"{_MARKER}"
    r"|\b(exclu|g?wahardd).* (public|cyhoedd)\b|\bpublic .*excluded",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class AgendaLine:
    label: str
    """The number as it was typed, with its punctuation. Empty or `SUB_ITEM` if the line has none."""
    title: str
    is_chosen: bool = False
    """Someone has said whether it is an item or a part."""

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


def bullet_indented_lines(text: str) -> str:
    """Give a bullet to each unnumbered line that is indented under another, so that the text can lose its indents."""
    rows = [_WORD_SUB_BULLET.sub("\t\t• ", row).expandtabs(4) for row in text.splitlines() if row.strip()]
    indents = [len(row) - len(row.lstrip()) for row in rows]
    texts = [_BULLET.sub("", " ".join(row.split())) for row in rows]
    first = indents[:1]
    if rows[2:] and texts[0] == rows[0].strip():  # A form may trim the first line's indent.
        indents[0] = max(indents[0], min(indents[1:]))
    numbers = _list_numbers(texts, indents)
    if any(numbers[:1]):
        indents[:1] = first
    above, indented = 0, set()
    for at, indent in enumerate(indents):
        if not numbers[at] and indent >= indents[above] + MIN_INDENT:
            indented.add(at)
        else:
            above = at
    if not indented:
        return text
    outer = texts if _BULLET.match(rows[0].strip()) else rows
    return "\n".join(f"{SUB_ITEM} {texts[at]}" if at in indented else row for at, row in enumerate(outer))


def read_agenda(text: str) -> list[AgendaLine]:
    """Return every line that is not blank, without its bullet. A number on a line of its own joins the next line.

    A figure that is not one of the agenda's own numbers stays in the title. A bulleted line is a sub-item, unless the
    main items have bullets too. A line that is too long for a title continues in sub-items.
    """
    rows = [" ".join(_WORD_SUB_BULLET.sub("• ", row).split()) for row in text.split("\n") if row.strip()]
    texts = [_BULLET.sub("", row) for row in rows]
    lines: list[AgendaLine] = []
    waiting, waiting_row, has_heading = "", "", False
    indents = [0 if typed == row else MIN_INDENT for typed, row in zip(rows, texts, strict=True)]
    for typed, row, match in zip(rows, texts, _list_numbers(texts, indents), strict=True):
        label = match["label"] if match else ""
        if typed == row:
            has_heading = bool(label or waiting) or rows[0] == texts[0]
        if waiting and label:
            lines.append(AgendaLine("", waiting_row))
        if match and label:
            title = match["title"] or match["joined"]
            lines += [AgendaLine(label, title)] if title else []
            waiting, waiting_row = "" if title else label, row
        else:
            lines.append(AgendaLine(waiting or (SUB_ITEM if has_heading and typed != row else ""), row))
            waiting = ""
    if waiting:
        lines.append(AgendaLine("", waiting_row))
    lines = _number_headings(lines, starts_with_bullet=rows[:1] != texts[:1])
    return [piece for line in lines for piece in _divide(line)] if lines[1:] else lines


def _divide(line: AgendaLine) -> list[AgendaLine]:
    """Divide a line that is too long, after a sentence if it can be, or else after a word."""
    pieces = []
    while len(encoded := line.title.encode("utf-16-le", "replace")) > 2 * MAX_TITLE:
        fitting = encoded[: 2 * (MAX_TITLE + 1)].decode("utf-16-le", "ignore")
        end = fitting.rfind(". ", MAX_TITLE // 2) + 1 or fitting.rfind(" ")
        if end < 0:
            break
        pieces.append(AgendaLine(line.label, line.title[:end]))
        line = AgendaLine(SUB_ITEM, line.title[end + 1 :])
    return [*pieces, line]


def list_readings(line: AgendaLine) -> set[str]:
    """Return each title that a line's item may be stored under. An earlier release took more figures as numbers."""
    match = NUMBER.fullmatch(line.title)
    rest = match and (match["title"] or match["joined"])
    return {line.title, str(line), rest or line.title}


def _number_headings(lines: list[AgendaLine], *, starts_with_bullet: bool) -> list[AgendaLine]:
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
            headings[at] = AgendaLine(f"{first[1]}.", line.title)
            continues_count = continues_count or int(first[1]) <= reached
    if not continues_count:
        return lines
    if starts_with_bullet:
        lines = [AgendaLine("", line.title) if line.label == SUB_ITEM else line for line in lines]
    return [headings.get(at, line) for at, line in enumerate(lines)]


def is_label(text: str) -> bool:
    """Return whether the text is an item's number and nothing else."""
    match = NUMBER.fullmatch(text)
    is_bare = text == SUB_ITEM or re.fullmatch(r"[a-zA-Z]|\d{1,4}[A-Z]", text) is not None
    return is_bare or (match is not None and match["label"] == text)


def _list_numbers(texts: Sequence[str], indents: Sequence[int]) -> list[re.Match[str] | None]:
    return list_numbers(texts, indents, [at for at, text in enumerate(texts) if _PART_TWO.search(text)])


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


def may_start_part_two(line: AgendaLine) -> bool:
    """Return whether a line looks like the start of confidential business. That only ever prompts a question."""
    return _PART_TWO.search(line.title) is not None


def is_part_two_marker(line: AgendaLine) -> bool:
    """Return whether a line has no number, and no words but those that mark Part II, as in "Part II: confidential"."""
    rest, found = line.title, 1
    while found:
        rest, found = re.subn(_MARKER, "", rest, flags=re.IGNORECASE)
    return not line.label and rest != line.title and not any(map(str.isalnum, rest))


def is_whole_agenda(lines: Sequence[AgendaLine]) -> bool:
    """Return whether the lines look like an agenda, with numbers or standing items, and not a bare list of business."""
    return len(lines) > 1 and any(line.has_number or find_standing(line.title) for line in lines)


def mentions_minutes(title: str) -> bool:
    """Return whether a line could be about a meeting's minutes. This only prompts a question."""
    return re.search(_MINUTES, _TIME.sub("", title), re.IGNORECASE) is not None
