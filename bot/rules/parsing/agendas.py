"""Read a pasted agenda: each line's own number and title, and whether it names a standing item."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum
from itertools import pairwise, zip_longest
from string import ascii_uppercase
from typing import NamedTuple

MIN_INDENT = 2
_PART = r"(?:[a-z]|\([a-z]{1,4}\)|\((?:\d{1,2})\))"
NUMBER = re.compile(
    rf"""(?:(?i:Item|Eitem)\ )?(?P<label>
        (?P<serial>(?:(?P<prefix>[A-Z]{{2,5}})\ |[A-Z]{{0,5}}/?)
            \d{{1,4}}(?:[.-]\d{{1,4}})?/\d{{1,5}}(?:[./-]\d{{1,4}}){{0,2}}{_PART}?)[.):]?
      | (?P<dotted>[A-Z]{{0,3}}\d{{1,4}}(?:\.\d{{1,3}}){{1,3}}{_PART}{{0,2}})[.):]?
      | \(?(?P<whole>\d{{1,4}}{_PART}{{0,2}})[.):]?
      | \(?(?P<letters>[a-z]|[ivx]{{2,5}}|[A-Z]|[IVX]{{2,5}})[.)]
      | (?P<stem>\d{{1,4}}|[a-zA-Z]|[IVX]{{2,5}})[A-Z]\.
      | (?P<outer>\d{{1,4}}|[IVX]{{1,5}})\.[a-zA-Z](?:\.\d\d?)*[.)]
    )(?:(?:(?:\ ?[-–—:|])?\ |[,;|\]](?!\ ?\d)\ ?)(?P<title>.+)
      | (?<=[\d.)])
        (?P<joined>(?:[A-Z][a-z]|[A-Z]{{3}}|(?<=\))[A-Z]|(?<=\d[.)])(?![ivx]+\b)[a-zA-Z]{{2}}).*))?""",
    re.VERBOSE | re.ASCII,
)
_NOT_A_NUMBER = re.compile(r"[\d.]+(?:st|nd|rd|th|af|il|[ap]m)|\d\d?/\d\d?/\d{4}")
"""An ordinal, a time of day or a date."""
_UNITS = ("", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX")
ROMAN = tuple("X" * tens + units for tens in range(4) for units in _UNITS)[1:]
_PLAIN = "1"
_CAPITALS = "A"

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


# Find which lines of a pasted agenda start with its own numbers. Any other figure is a part of its line's text.
# The agenda's style is the first kind of number that it uses twice: 7, VII or 52/27. Its figures can be read in several
# ways. The reading with most points for regularity is taken, so that one slip does not spoil the lines after it.

_STEPS = {1: 1200, 2: 400, 3: 200}  # A number is this much more than the last in its list.
_START = 400  # A list starts at 1, or is indented under its item.
_BARE = -500  # A number has no full stop or bracket, so it needs the support of a series or of its first part.
_ODD = -800  # A number is punctuated unlike those of all the items before it, and starts no list.
_INNER = -1  # A number is in a list under an item, and again if it starts a second. This settles ties for the item.
_READINGS_KEPT = 20


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class _Figure:
    """The digits at the start of a line, which may be its number."""

    at: int
    style: str
    value: tuple[int, ...]
    """That of the main item, so 3.1 has the same as 3."""
    part: str
    """What follows the main item's number, such as ".1" or "a"."""
    is_marked: bool
    punctuation: str
    is_in_sentence: bool
    indent: int

    @property
    def is_first_part(self) -> bool:
        return self.part.strip(".()") in ("1", "01", "a", "A")

    def count_from(self, other: _Figure) -> int:
        """Return how much higher this is, or 0 if the two differ in more than one of their counts."""
        steps = [new - old for new, old in zip_longest(self.value, other.value, fillvalue=0) if new != old]
        return steps[0] if len(steps) == 1 else 0

    def continues(self, other: _Figure) -> bool:
        is_next = self.count_from(other) == 1 or (self.value == other.value and self.value != (1,))
        return is_next and (self.punctuation, self.indent) == (other.punctuation, other.indent)


class _Reading(NamedTuple):
    points: int
    mains: tuple[_Figure, ...]
    inner: _Figure | None = None  # The latest number of a list under the last of `mains`.


def list_numbers(texts: Sequence[str], indents: Sequence[int], restart: int | None) -> list[re.Match[str] | None]:
    """Return the match of each line that has a number. Numbers may start again after the line `restart`."""
    matches = {at: match for at, text in enumerate(texts) if (match := NUMBER.fullmatch(text))}
    serials = {match["serial"] for match in matches.values() if match["serial"]}
    figures = [figure for at, match in matches.items() if (figure := _read_figure(at, match, indents[at], serials))]
    letters = {at: match["letters"] for at, match in matches.items() if match["letters"]}
    numbered = {at for at in matches.keys() - {f.at for f in figures} if _is_lettered(matches[at], at, letters)}
    series = {
        style: _select_series([figure for figure in figures if figure.style == style], [restart or 0])
        for style in {figure.style for figure in figures}
    }
    uses = {
        style: [f.at for f in found if not f.part or f.is_first_part or _find_lead(found)]
        for style, found in series.items()
    }
    uses[_CAPITALS] = sorted(at for at in numbered if letters.get(at, "").isupper())
    style = min(uses, key=lambda style: (not uses[style][1:], not uses[style], uses[style], style))
    if style == _CAPITALS and uses[style]:  # Figures are then the numbers of parts, and restart under each capital.
        plain = [figure for figure in figures if figure.style == _PLAIN and not figure.part]
        numbered |= {f.at for f in plain if f.is_marked} | {f.at for f in _select_series(plain, uses[style])}
    else:
        numbered |= {figure.at for figure in series.get(style if uses[style] else _PLAIN, ())}
    return [matches[at] if at in numbered else None for at in range(len(texts))]


def _read_figure(at: int, match: re.Match[str], indent: int, serials: Collection[str]) -> _Figure | None:
    text = match["serial"] or match["dotted"] or match["whole"] or match["label"].rstrip(".)")
    if not re.search(r"\d", match["outer"] or text) or match["stem"] == "0" or _NOT_A_NUMBER.fullmatch(text):
        return None
    is_marked = match["label"][-1] in ".)" or match.start("label") > 0
    is_in_sentence = re.match(r"(?!to [a-z])[a-z]", match["title"] or "") is not None
    if match["serial"]:
        style = re.sub(r"[^A-Z/]", "", text)
        main = min((other for other in serials if re.match(rf"{re.escape(other)}(?!\d)", text)), key=len)
        # One such line can be added to an agenda by itself.
        is_marked = is_marked or not (at or match["prefix"] or is_in_sentence or _is_date(text))
    else:
        style = _PLAIN
        main = re.split(r"\D", text)[0]
        is_marked = is_marked or text == f"{main}.0"
    return _Figure(
        at=at,
        style=style,
        value=tuple(map(int, re.findall(r"\d+", main))),
        part=text.removeprefix(main).removesuffix(".0"),
        is_marked=is_marked,
        punctuation=re.sub(r"\w", "", match["label"]).replace(":", "."),
        is_in_sentence=is_in_sentence,
        indent=indent,
    )


def _select_series(figures: Sequence[_Figure], restarts: Sequence[int]) -> list[_Figure]:
    """Return the figures of one style that are numbers, if that is the agenda's style."""
    candidates = [figure for figure in figures if not figure.part]
    if candidates and "(" not in candidates[0].punctuation:  # A figure such as (2) then starts no item.
        candidates = [figure for figure in candidates if "(" not in figure.punctuation]
    readings = [_Reading(0, (lead,) if (lead := _find_lead(figures)) else ())]
    headings = {first.at for first, then in pairwise(figures) if then.is_first_part and then.value == first.value}
    for figure in candidates:
        support = 0 if figure.is_marked else _BARE + _STEPS[1] * (figure.at in headings)
        longer = (new for old in readings for new in _extend(old, figure, support, restarts))
        distinct = {(new.mains[-2:], new.inner): new for new in sorted(longer, key=lambda new: new.points)}
        readings = sorted(distinct.values(), key=lambda new: -new.points)[:_READINGS_KEPT]
    mains = [figure for figure in readings[0].mains if not figure.part]
    return [figure for figure in figures if figure in mains or (figure.part and _is_part(figure, mains, figures))]


def _find_lead(figures: Sequence[_Figure]) -> _Figure | None:
    """Return the first figure if the agenda starts in the middle of a series, as with 27.44 and then 27.45."""
    counts = [int(figure.part[1:]) for figure in figures[:2] if re.fullmatch(r"\.\d+", figure.part)]
    is_series = counts[1:] and counts[1] == counts[0] + 1 and figures[0].value == figures[1].value
    return figures[0] if is_series else None


def _extend(reading: _Reading, figure: _Figure, support: int, restarts: Sequence[int]) -> Iterator[_Reading]:
    """Yield the reading with the figure as text, as an item's number, and as a number in a list under the last item."""
    points, mains, inner = reading.points + support, reading.mains, reading.inner
    is_first = not mains or any(mains[-1].at < row < figure.at for row in restarts)
    is_odd = not is_first and all(figure.punctuation != main.punctuation for main in mains)
    counts = [figure.count_from(main) for main in mains[-2:]] or [0]
    if not figure.is_marked or (is_odd and counts[-1] <= 0):
        yield reading
    step = _STEPS.get(1 if counts[:-1] == [2] else counts[-1], 0)  # The last number may have been mistyped.
    if is_first:
        yield _Reading(points + (_START if figure.value == (1,) else step), (*mains, figure))
        return
    is_indented = figure.indent > mains[-1].indent
    if not is_indented or (counts[-1] > 0 and not (inner and inner.indent > mains[-1].indent)):
        yield _Reading(points + (0 if is_indented and counts[-1] > 1 else step) + _ODD * is_odd, (*mains, figure))
    if inner and figure.continues(inner):
        yield _Reading(points + _STEPS.get(figure.count_from(inner), _START) + _INNER, mains, figure)
    elif is_indented or figure.value == (1,) or not figure.is_marked:
        is_start = is_indented or (figure.value == (1,) and mains[-1].value != (1,))
        yield _Reading(points + (_START if is_start else _ODD * is_odd) + _INNER * (2 if inner else 1), mains, figure)


def _is_part(figure: _Figure, mains: Sequence[_Figure], figures: Sequence[_Figure]) -> bool:
    """Return whether a figure such as 3.1 or 3a is a number, and not a time, a quantity or an address."""
    above = [main.value for main in mains if main.at < figure.at][-1:]
    below = [main.value for main in mains if main.at > figure.at][:1]
    siblings = [other for other in figures if other.part and other.value == figure.value]
    if any(o.at < figure.at and o.part == figure.part and o.is_marked != figure.is_marked for o in siblings):
        return False  # A number that is repeated in another shape only refers to its part.
    if figure.value in above:
        before = re.sub(r"\d+$", lambda last: str(int(last[0]) - 1).zfill(len(last[0])), figure.part)
        is_next = before.endswith((".0", ".00")) or any(other.part == before for other in siblings)
        return is_next or figure.is_marked or not figure.is_in_sentence
    if not any(second.count_from(first) == 1 or second.value == first.value for first, second in pairwise(mains)):
        # These lines are additions, whose headings may be on the agenda already.
        return figure.is_marked or not figure.is_in_sentence or len(siblings) > 1
    is_in_order = all(first < second for first, second in pairwise([*above, figure.value, *below]))
    return is_in_order and (not above or any(other.is_first_part for other in siblings))


def _is_lettered(match: re.Match[str], at: int, lettered: Mapping[int, str]) -> bool:
    """Return whether letters are a number, and not an initial. `lettered` has each line's letters, by index."""
    letters, others = match["letters"], [letter for other, letter in lettered.items() if other != at]
    if match["outer"]:  # IV.A. must be under IV.
        return match["outer"] in [letter for other, letter in lettered.items() if other < at and letter in ROMAN][-1:]
    if not letters:
        return match["stem"] in ("0", *others)
    is_initial = letters.isupper() and match["label"].endswith(".")
    is_only_part = letters == "A" and {"I", "II"} <= set(others)
    return not is_initial or is_only_part or any(_are_neighbours(letters, other) for other in others)


def _is_date(serial: str) -> bool:
    """Return whether this looks like a day or a financial year: 12/03/26, 2026/27 or 26/27."""
    years = re.fullmatch(r"(?:20)?(\d\d)/(?:20)?(\d\d)", serial)
    return int(years[2]) == int(years[1]) + 1 if years else re.fullmatch(r"\d\d?/\d\d?/\d\d", serial) is not None


def _are_neighbours(first: str, second: str) -> bool:
    return any({first, second} == set(pair) for series in (ascii_uppercase, ROMAN) for pair in pairwise(series))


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
    typed: str = ""
    """The whole row, without any bullet."""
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
    whole, indent = " ".join(row.split()), len(row) - len(row.lstrip())
    title = _BULLET.sub("", whole)
    return AgendaLine("", title, bullet=whole.removesuffix(title).strip(), indent=indent, row=at, typed=title)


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
    """Return each title that a line's item may be stored under. Earlier releases took other figures as numbers."""
    match = NUMBER.fullmatch(line.title)
    rest = match and (match["title"] or match["joined"])
    return {line.title, str(line), line.typed or line.title, rest or line.title}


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
_NEXT = r"next (\w+ )*meeting|cyfarfod nesaf"
_OF_INTERESTS = re.compile(
    r"declar|disclos|interest|dispensation|withdr[ae]w|recus|abstain|left the|datg[ae]n|[bf]uddian|diddordeb|gadawodd",
    re.IGNORECASE,
)
_NEXT_MEETING = f"""
    next meeting date time place venue location details of the and to note confirm agree confirmation will be held on at
    council parish town community full ordinary board committee governing body
    monday tuesday wednesday thursday friday saturday sunday st nd rd th am pm {" ".join(_MONTHS)}
    cyfarfod nesaf dyddiad amser lleoliad y r a ac nodi cadarnhau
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


def speaks_of_interests(notes: str) -> bool:
    """Return whether notes may give their own account of what was declared."""
    return _OF_INTERESTS.search(notes) is not None


def names_next_meeting(title: str) -> bool:
    """Return whether a title names the date of the next meeting, and nothing else.

    "Items for the next meeting" is ordinary business.
    """
    words = re.findall(r"[^\W\d_]+", get_subject(title).casefold())
    return set(words) <= set(_NEXT_MEETING.split()) and bool(re.search(_NEXT, " ".join(words)))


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
