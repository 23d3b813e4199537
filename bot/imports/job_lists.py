"""Separate the name, job title and organisation in each row of a list whose members represent organisations."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.imports.columns import Columns, columns_of
from bot.imports.days import is_day
from bot.imports.headings import EMAIL, FIRST, OTHER, PERSON, PLACE, SINCE, folded
from bot.imports.list_headings import BACKGROUND, DEPUTY, MAYBE_END, STATUS, column_kind, word_set
from bot.imports.non_voting import is_non_voting_heading
from bot.imports.people import apart, is_nobody, is_whole_name
from bot.imports.role_words import CHAIR, VICE_CHAIR, find_officer, is_group_heading, split_roles
from bot.imports.rows import Row
from bot.imports.standing import section_standing
from bot.imports.typed_lists import drop_markers
from bot.imports.whole_names import PUNCTUATION, find_names, remove_name

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    Known = Callable[[str], bool]

_JOBS = word_set(
    "director officer lead leads leader leaders head manager executive chief chair representative rep nurse sponsor"
    " consultant secretary clerk coordinator adviser advisor gp ceo cfo coo member signatory secretariat"
    " cyfarwyddwr swyddog arweinydd arweinwyr pennaeth rheolwr cadeirydd cynrychiolydd nyrs ysgrifennydd aelod"
)
_BODIES = word_set(
    "council board authority nhs icb ccg trust wales sector clusters association partnership organisation group"
    " cyngor bwrdd awdurdod cymru clystyrau"
)
"""These two lists only tell a title from an organisation where no heading does."""
_ORGANISATION = re.compile(
    r"\b(?:organi[sz]ations?|org|employer|partner|agency|body|representing|represents|sefydliad|cyflogwr|cynrychioli)\b"
)
_TITLE = re.compile(r"\b(?:role|title|post|position|rol|swydd)\b")
_REMARK = re.compile(
    r"(?:(?:non ?)?voting|no vote|(?:heb|a|gyda) [bp]h?leidlais)(?: member)?|in attendance|observer|attendee|sylwedydd"
)
_ASIDE = re.compile(r"\s*(?:[(\[]([^()\[\]]*)[)\]]|(?:\s[-–—]|[,;])\s([^()\[\],;–—]*)$)")
_GAP = re.compile(r"(,\s|\s[-–—]\s|:\s)(?![^()]*\))")
_LAST_ASIDE = re.compile(r"(.+?)\s*\(([^()]+)\)")
_ADDRESS = re.compile(r"<mailto:[^<>]*>|<?[^\s<>,;()]+@[^\s<>,;()]+>?")
_TYPED = (PLACE, PERSON, BACKGROUND, EMAIL, SINCE, MAYBE_END, "", "")
"""The columns into which a list without headings is put. The last two have remarks, and anything left over."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Job:
    """A row, with its name in the column of names. A heading or a note has no `title`."""

    row: Row
    title: str = ""
    organisation: str = ""
    is_as_above: bool = False
    """The cell for the organisation is empty."""
    remarks: tuple[str, ...] = ()
    """What else the row says of its person, such as "Vice Chair" or "voting"."""
    has_one_name_cell: bool = True


def read_jobs(rows: Sequence[Row], is_person: Known) -> tuple[Columns, list[Job]]:
    """Return the columns, and the rows below the headings. `is_person` tells whether text is a known name."""

    def has_person(cell: str) -> bool:
        return is_person(cell) or bool(find_names(cell, is_person))

    def is_data(cell: str) -> bool:
        return has_person(cell) or folded(cell) == "member" or (_score(cell) < 0 and not _is_column_heading(cell))

    columns, below = columns_of(drop_markers(rows), is_data, has_person, needs_place=False)
    if {PERSON, FIRST}.isdisjoint(columns.kinds):
        typed = Columns(place=0, person=1, email=3, since=4, headings=("",) * len(_TYPED), kinds=_TYPED)
        return replace(typed, titles=columns.titles), _read_typed(below, is_person)
    return _read_headed(columns, below, is_person)


def find_office(remark: str) -> str:
    """Return `CHAIR` or `VICE_CHAIR` if some words name that office, or "". An alternate Chair is a Chair."""
    officer = find_officer(re.sub(r"^(?:alternate|alternating|rotating) | bob yn ail$", "", folded(remark)))
    return officer if officer in {CHAIR, VICE_CHAIR} else ""


def _take_remarks(cell: str) -> tuple[str, list[str]]:
    """Take words such as "(non-voting - alternate Chair)" out of a cell."""
    remarks: list[str] = []
    for aside in reversed(list(_ASIDE.finditer(cell))):
        parts = split_roles(aside[1] or aside[2] or "")
        if parts and all(map(_is_remark, parts)):
            after = cell[aside.end() :]
            gap = "," if after.strip()[:1].isalpha() else ""
            rest, more = _take_remarks(f"{cell[: aside.start()]}{gap}{after}")
            return rest, [*more, *parts]
    return cell.strip(), remarks


def _is_remark(text: str) -> bool:
    return bool(find_office(text) or _REMARK.fullmatch(folded(text)))


def _score(text: str) -> int:
    """Return -1 for a likely job title, 1 for a likely organisation, and otherwise 0."""
    words = set(folded(text).split())
    return -1 if words & _JOBS else int(bool(words & _BODIES))


def _split_title(text: str) -> tuple[str, str]:
    """Split "Director, City Council" or "Director (City Council)" into a title and an organisation."""
    parts = _GAP.split(text)
    if len(parts) > 1 and _score(parts[0]) > max(_score(parts[-1]), -1 if _score(parts[-1]) < 0 else 0):
        return "".join(parts[2:]), parts[0]
    if len(parts) > 1 and _score(parts[-1]) >= 0:
        at = next((at for at in range(2, len(parts), 2) if _score(parts[at]) > 0), len(parts) - 1)
        return "".join(parts[: at - 1]), "".join(parts[at:])
    aside = _LAST_ASIDE.fullmatch(text)
    return (aside[1], aside[2]) if aside and _score(aside[2]) > 0 else (text, "")


def _is_heading(cells: Sequence[str], is_person: Known) -> bool:
    """Recognise a row such as "In attendance", or the column headings again."""
    filled = [cell for cell in cells if cell]
    if any(is_person(cell) or find_names(cell, is_person) for cell in filled):
        return False
    has_vacancy = any(remarks and _score(rest) < 0 for rest, remarks in map(_take_remarks, filled))
    return not has_vacancy and all(section_standing(cell) or _is_column_heading(cell) for cell in filled)


def _is_column_heading(cell: str) -> bool:
    """Tell "Named Representative" from a job such as "Place Director", whose words can also be in headings."""
    return bool(column_kind(cell)) and _JOBS.intersection(folded(cell).split()) <= {"representative", "member", "aelod"}


def _read_headed(columns: Columns, rows: Sequence[Row], is_person: Known) -> tuple[Columns, list[Job]]:
    headings = [folded(heading) for heading in columns.headings]
    used = {columns.person, columns.first, columns.last, columns.email, columns.since}
    free = [at for at in range(len(headings)) if at not in used and columns.kinds[at] != DEPUTY]
    titled = [at for at in free if _TITLE.search(headings[at])]
    home = next((at for at in free if at not in titled and _ORGANISATION.search(headings[at])), None)
    titled += [at for at in free if columns.kinds[at] == PLACE and at != home]
    place = max(titled, key=lambda at: len({row[at] for row in rows}), default=None)
    others = [at for at in free if at not in {place, home} and columns.kinds[at] in {PLACE, OTHER, STATUS, ""}]
    read = {columns.headings[at] for at in (home, *titled) if at is not None}
    read |= {columns.headings[at] for at in others if any(_is_remark(row[at]) for row in rows) or "vot" in headings[at]}
    kinds = tuple(BACKGROUND if at == home else kind for at, kind in enumerate(columns.kinds))
    columns = replace(columns, place=place, kinds=kinds, unused=tuple(n for n in columns.unused if n not in read))
    return columns, [_read_headed_row(row, columns, home, others, is_person) for row in rows]


def _read_headed_row(row: Row, columns: Columns, home: int | None, others: list[int], is_person: Known) -> Job:
    if _is_heading(row.cells, is_person):
        return Job(row=row)
    (name, first), (title, second), (organisation, third) = (
        _take_remarks(row[at]) for at in (columns.person, columns.place, home)
    )
    remarks = [*first, *second, *third, *(part for at in others for part in split_roles(row[at]))]
    remarks += ["voting" for at in others if "vot" in folded(columns.headings[at]) and folded(row[at]) in {"yes", "y"}]
    cells = [*row.cells, *[""] * (len(columns.headings) - len(row.cells))]
    if columns.person is not None and not is_person(name) and not find_names(name, is_person):
        moved = [(text, found) for text in (title, organisation) for found in find_names(text, is_person)]
        if len(moved) == 1 and (not name or moved[0][0] == moved[0][1]):  # The name is in another column.
            text, found = moved[0]
            rest = remove_name(text, found) or name
            title, organisation = (rest, organisation) if text == title else (title, rest)
            cells[columns.person] = found
    row = replace(row, cells=tuple(cells))
    if home is None:
        title, organisation = _split_title(title)
    if is_non_voting_heading(organisation):
        organisation = ""
    is_alone = columns.place == 0 and not any(cells[1:]) and _score(title) >= 0
    if not (columns.name(row) or row[columns.email]) and (not title or is_alone):
        return Job(row=row, organisation=organisation)
    return Job(
        row=row,
        title=title or organisation or "Member",
        organisation=organisation,
        is_as_above=home is not None and not row[home],
        remarks=tuple(remarks),
    )


@dataclass(slots=True, kw_only=True)
class _Line:
    """A row of a list without headings. `texts` has the cells that aren't names, addresses, dates or remarks."""

    row: Row
    names: list[str]
    texts: list[str]
    addresses: list[str]
    dates: list[str]
    remarks: list[str]
    is_name_first: bool = True


def _read_typed(rows: Sequence[Row], is_person: Known) -> list[Job]:
    lines = [_sort_cells(row, is_person) for row in rows]
    named = [line for line in lines if line.names]
    is_name_first = 2 * sum(line.is_name_first for line in named) >= len(named)
    for line in lines:
        if not line.names and not _is_heading(line.row.cells, is_person):
            _guess_name(line, is_first=is_name_first)
    divided = [line.texts for line in lines if len(line.texts) > 1]
    leaning = sum(_score(texts[0]) - _score(texts[-1]) for texts in divided)
    is_table = any(len(line.texts) > 1 for line in lines if line.names)
    return [
        Job(row=line.row) if _is_note(line, is_person) else _build_job(line, leaning, is_table=is_table)
        for line in lines
    ]


def _sort_cells(row: Row, is_person: Known) -> _Line:
    line = _Line(row=row, names=[], texts=[], addresses=[], dates=[], remarks=[])
    for written in _join_brackets(row.cells):
        line.addresses += _ADDRESS.findall(written)
        cell, remarks = _take_remarks(_ADDRESS.sub("", written).replace("()", "").strip(PUNCTUATION))
        line.remarks += remarks
        found = find_names(cell, is_person)
        if is_day(cell):
            line.dates.append(cell)
        elif is_person(cell) or (len(found) > 1 and len(found) == len(apart(cell))):
            line.is_name_first = not line.texts
            line.names.append(cell)
        elif found:
            line.is_name_first = not line.texts and cell.startswith(found[0])
            line.names += found
            for name in found:
                cell = remove_name(cell, name)
            line.texts += [cell] if cell else []
        elif (parts := split_roles(cell)) and all(map(_is_remark, parts)):
            line.remarks += parts
        elif any(map(str.isalpha, cell)):
            line.texts.append(cell)
    return line


def _join_brackets(cells: Sequence[str]) -> list[str]:
    """Return the filled cells, without any split at a comma inside brackets."""
    joined: list[str] = []
    for cell in filter(None, cells):
        if joined and joined[-1].count("(") > joined[-1].count(")"):
            joined[-1] += f", {cell}"
        else:
            joined.append(cell)
    return joined


def _guess_name(line: _Line, *, is_first: bool) -> None:
    """Take the name of someone who isn't known from the end of the row at which the others are."""
    texts = line.texts if len(line.texts) != 1 else _GAP.split(line.texts[0])[::2]
    for at in range(len(texts)) if is_first else reversed(range(len(texts))):
        text = texts[at]
        is_end = at == (0 if is_first else len(texts) - 1)
        is_name = is_whole_name(text.partition(" (")[0].title()) and not _score(text) and not is_group_heading(text)
        if is_nobody(text) or (is_name and (is_end or line.addresses)):
            line.names.append(text)
            rest = [remove_name(line.texts[0], text)] if len(line.texts) == 1 else texts[:at] + texts[at + 1 :]
            line.texts = list(filter(None, rest))
            return


def _is_note(line: _Line, is_person: Known) -> bool:
    if _is_heading(line.row.cells, is_person):
        return True
    is_vacancy = bool(len(line.row.cells) > 1 or line.remarks) and -1 in map(_score, line.texts)
    return not (line.names or line.addresses or is_vacancy)


def _build_job(line: _Line, leaning: int, *, is_table: bool) -> Job:
    """`leaning` is positive if the list as a whole puts organisations before titles."""
    texts, rest = line.texts, list[str]()
    is_as_above = is_table and len(texts) == 1 and "" in line.row.cells[: -1 if line.addresses else None]
    if len(texts) > 1 and (_score(texts[0]) - _score(texts[1]) or leaning) > 0:
        title, organisation = ", ".join(texts[1:]), texts[0]
    elif len(texts) > 1:
        at = max(range(1, len(texts)), key=lambda at: (_score(texts[at]), at))
        title, organisation, rest = ", ".join(texts[:at]), texts[at], texts[at + 1 :]
    elif is_as_above:
        title, organisation = texts[0], ""
    else:
        title, organisation = _split_title("".join(texts))
    office = next((cell for cell in line.row.cells if find_office(cell)), "")
    if not organisation and _score(title) >= (0 if office else 1):
        title, organisation, is_as_above = "", title, False
    title = title or office or organisation or "Member"
    since, until, *_ = *line.dates, "", ""
    cells = (title, " / ".join(line.names), organisation, " ".join(line.addresses), since, until)
    is_struck = bool(line.row.struck or line.row.partly_struck)
    row = Row(
        line.row.number,
        (*cells, ", ".join(line.remarks), ", ".join(rest)),
        partly_struck=frozenset({1} if is_struck else ()),
    )
    return Job(
        row=row,
        title=title,
        organisation=organisation,
        is_as_above=is_as_above,
        remarks=tuple(line.remarks),
        has_one_name_cell=len(line.names) == 1,
    )


def drop_remarks(name: str) -> str:
    """Return a name without an office or a note on voting beside it."""
    return _take_remarks(name)[0]


def list_remarks(name: str) -> list[str]:
    return _take_remarks(name)[1]
