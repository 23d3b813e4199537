"""Separate the name from the other words in each row of a list whose members represent organisations.

Nothing here tells a title from an organisation. A column's heading does, or the names that the secretary gives.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.imports.columns import Columns, columns_of
from bot.imports.days import is_day
from bot.imports.headings import FIRST, OTHER, PERSON, PLACE, folded
from bot.imports.list_headings import DEPUTY, MEMBER_WORDS, STATUS, column_kind
from bot.imports.people import is_nobody, is_whole_name
from bot.imports.role_words import CHAIR, VICE_CHAIR, find_officer, is_group_heading, split_roles
from bot.imports.typed_lists import drop_markers
from bot.imports.whole_names import PUNCTUATION, find_names, remove_name

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from bot.imports.rows import Row

    Known = Callable[[str], bool]

_JOBS = MEMBER_WORDS - {"representative", "member", "aelod"}
_ORGANISATION = re.compile(
    r"\b(?:organi[sz]ations?|org|employer|partner|agency|body|representing|represents|sefydliad|cyflogwr|cynrychioli)\b"
)
_TITLE = re.compile(r"\b(?:role|title|post|position|rol|swydd)\b")
_REMARK = re.compile(
    r"(?:(?:non ?)?voting|no vote|(?:heb|a|gyda) [bp]h?leidlais)(?: member)?|in attendance|observer|attendee|sylwedydd"
)
"""Words to leave out of a title. They give no one a vote, and take none away."""
_ASIDE = re.compile(r"\s*(?:[(\[]([^()\[\]]*)[)\]]|(?:\s[-–—]|[,;])\s([^()\[\],;–—]*)$)")
_GAP = re.compile(r"(?:,\s|\s[-–—]\s|:\s)(?![^()]*\))")
_ADDRESS = re.compile(r"<mailto:[^<>]*>|<?[^\s<>,;()]+@[^\s<>,;()]+>?")


@dataclass(slots=True, kw_only=True)
class Job:
    """A row, sorted into its parts. A heading or a note has no `names`, and a vacancy has one that is empty."""

    row: Row
    names: list[str] = field(default_factory=list)
    addresses: list[str] = field(default_factory=list)
    dates: list[str] = field(default_factory=list)
    texts: list[str] = field(default_factory=list)
    """The title and, unless it has a column of its own, the organisation."""
    organisation: str | None = None
    remarks: list[str] = field(default_factory=list)
    """What else the row says of its person, such as "Vice Chair"."""
    is_name_first: bool = True


def read_jobs(rows: Sequence[Row], is_person: Known) -> tuple[Columns, list[Job]]:
    """Return the columns, and the rows below the headings. `is_person` tells whether text is a known name."""

    def has_person(cell: str) -> bool:
        return is_person(cell) or bool(find_names(cell, is_person))

    def is_data(cell: str) -> bool:
        return has_person(cell) or folded(cell) == "member" or not _JOBS.isdisjoint(folded(cell).split())

    rows = drop_markers(rows)
    columns, below = columns_of(rows, is_data, has_person, needs_place=False)
    if {PERSON, FIRST}.isdisjoint(columns.kinds):
        return Columns(), _read_typed(rows, is_person)
    return _read_headed(columns, below)


def find_office(remark: str) -> str:
    """Return `CHAIR` or `VICE_CHAIR` if some words name that office, or "". An alternate Chair is a Chair."""
    officer = find_officer(re.sub(r"^(?:alternate|alternating|rotating) | bob yn ail$", "", folded(remark)))
    return officer if officer in {CHAIR, VICE_CHAIR} else ""


def _take_remarks(cell: str) -> tuple[str, list[str]]:
    """Take words such as "(non-voting - alternate Chair)" out of a cell."""
    for aside in reversed(list(_ASIDE.finditer(cell))):
        parts = split_roles(aside[1] or aside[2] or "")
        if parts and all(map(_is_remark, parts)):
            after = cell[aside.end() :]
            gap = "," if after.strip()[:1].isalpha() else ""
            rest, more = _take_remarks(f"{cell[: aside.start()]}{gap}{after}")
            return rest, [*more, *parts]
    return cell.strip(), []


def _is_remark(text: str) -> bool:
    return bool(find_office(text) or _REMARK.fullmatch(folded(text)))


def _read_headed(columns: Columns, rows: Sequence[Row]) -> tuple[Columns, list[Job]]:
    headings = [folded(heading) for heading in columns.headings]
    used = {columns.person, columns.first, columns.last, columns.email, columns.since}
    free = [at for at in range(len(headings)) if at not in used and columns.kinds[at] != DEPUTY]
    titled = [at for at in free if _TITLE.search(headings[at])]
    home = next((at for at in free if at not in titled and _ORGANISATION.search(headings[at])), None)
    titled += [at for at in free if columns.kinds[at] == PLACE and at != home]
    place = max(titled, key=lambda at: len({row[at] for row in rows}), default=None)
    others = [at for at in free if at not in {place, home} and columns.kinds[at] in {PLACE, OTHER, STATUS, ""}]
    read = {columns.headings[at] for at in (home, *titled) if at is not None}
    columns = replace(columns, place=place, unused=tuple(name for name in columns.unused if name not in read))
    return columns, [_read_headed_row(row, columns, home, others) for row in rows]


def _read_headed_row(row: Row, columns: Columns, home: int | None, others: list[int]) -> Job:
    name, name_remarks = _take_remarks(columns.name(row))
    title, title_remarks = _take_remarks(row[columns.place])
    organisation, other_remarks = _take_remarks(row[home])
    filled = [cell for cell in row.cells if cell]
    is_vacancy = bool(title) and (len(filled) > 1 or bool(title_remarks))
    if not (name or row[columns.email] or is_vacancy) or filled == [cell for cell in columns.headings if cell]:
        return Job(row=row)
    other_remarks += [part for at in others for part in split_roles(row[at])]
    return Job(
        row=row,
        names=[name],
        addresses=[row[columns.email]],
        dates=[row[columns.since]],
        texts=list(filter(None, _GAP.split(title) if home is None else [title])),
        organisation=None if home is None else organisation,
        remarks=[*name_remarks, *title_remarks, *other_remarks],
    )


def _read_typed(rows: Sequence[Row], is_person: Known) -> list[Job]:
    jobs = [_sort_cells(row, is_person) for row in rows]
    named = [job for job in jobs if job.names]
    is_name_first = 2 * sum(job.is_name_first for job in named) >= len(named)
    for job in named if is_name_first else ():
        label = job.row[0].partition(f": {job.names[0]}")[0]
        if label != job.row[0] and job.texts:  # A label for a group of people is not part of a title.
            job.texts[:1] = filter(None, [job.texts[0].removeprefix(label).strip(PUNCTUATION)])
    is_table = any(len(job.texts) > 1 for job in named)
    for job in jobs:
        has_empty_cell = is_table and "" in job.row.cells[:-1]
        if len(job.texts) == 1 and not has_empty_cell:
            job.texts = _GAP.split(job.texts[0])
        if not job.names and not all(map(column_kind, job.texts or job.addresses)):
            _guess_name(job, 0 if is_name_first else -1)
    return jobs


def _sort_cells(row: Row, is_person: Known) -> Job:
    job = Job(row=row)
    for written in _join_brackets(row.cells):
        job.addresses += _ADDRESS.findall(written)
        cell, remarks = _take_remarks(_ADDRESS.sub("", written).replace("()", "").strip(PUNCTUATION))
        job.remarks += remarks
        names = [cell] if is_person(cell) else find_names(cell, is_person)
        if names and not job.names:
            job.is_name_first = not job.texts and cell.startswith(names[0])
        job.names += names
        for name in names:
            cell = remove_name(cell, name)
        if is_day(cell):
            job.dates.append(cell)
        elif (parts := split_roles(cell)) and all(map(_is_remark, parts)):
            job.remarks += parts
        elif any(map(str.isalpha, cell)):
            job.texts.append(cell)
    return job


def _join_brackets(cells: Sequence[str]) -> list[str]:
    """Return the filled cells, without any split at a comma inside brackets."""
    joined: list[str] = []
    for cell in filter(None, cells):
        if joined and joined[-1].count("(") > joined[-1].count(")"):
            joined[-1] += f", {cell}"
        else:
            joined.append(cell)
    return joined


def _guess_name(job: Job, at: int) -> None:
    """Take the name of someone who isn't known from the end of the row at which the others are."""
    if len(job.texts) > 1 or job.addresses:
        text = job.texts[at] if job.texts else ""
        is_name = is_whole_name(text.partition(" (")[0].title()) or (bool(text) and is_nobody(text))
        job.names.append(job.texts.pop(at) if is_name else "")
    elif job.texts and job.remarks:
        job.names.append("")
    elif job.texts and is_whole_name(job.texts[0]) and not is_group_heading(job.texts[0]):
        job.names.append(job.texts.pop())
