"""Separate each person's name from the words about their role, in a list that was typed or copied from a page."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from itertools import filterfalse
from typing import TYPE_CHECKING

from bot.imports.people import (
    DEPUTY,
    MEMBER_WORDS,
    STATUS,
    Columns,
    column_kind,
    columns_of,
    is_attendance,
    is_nobody,
    is_whole_name,
)
from bot.imports.tables import FIRST, OTHER, PERSON, PLACE, folded, is_day, word_set

if TYPE_CHECKING:
    from bot.imports.tables import Row

CHAIR, VICE_CHAIR, CLERK, SECRETARY, TREASURER, HEAD = "chair", "vice chair", "clerk", "secretary", "treasurer", "head"
_OFFICERS = {
    CHAIR: r"(?:co |joint )?chair ?(?:man|woman|person)?|mayor|cadeirydd|maer",
    VICE_CHAIR: r"(?:vice|deputy|is|dirprwy) ?(?:chair ?(?:man|woman|person)?|mayor|[cg]adeirydd|[mf]aer)",
    CLERK: r"clerk|clerc|governance professional",
    SECRETARY: r"secretary|ysgrifennydd",
    TREASURER: r"treasurer|trysorydd",
    HEAD: r"head(?: ?(?:teacher|master|mistress))?|principal|pennaeth|prifathro|prifathrawes",
}
_AROUND_AN_OFFICER = (MEMBER_WORDS - word_set("representative representatives rep")) | word_set(
    "of to the board council committee governing body parish town community company full acting interim hon honorary"
    " independent non executive y yr ir cyngor bwrdd pwyllgor corff llywodraethol mygedol"
)
_SEPARATOR = re.compile(r"[,/;&+()\[\]]|\s[-–—]\s|\band\b", re.IGNORECASE)
_ROLE_ASIDE = re.compile(r"\s*(?:[(\[]([^()\[\]]*)[)\]]|(?:\s[-–—]|,)\s([^()\[\],<@]*)$)")
_ANY_MEMBER = re.compile(
    r"(?:board|committee|council|ordinary|elected|co ?opted|independent|lay) member|co ?opted|elected|ex officio"
    r"|non exec(?:utive)?|ned|.+ ward|ward .+"
)
_SHORT_TITLES = {
    "councillor": word_set("cllr clr councilor cyng"),
    "governor": word_set("parent staff foundation partnership community la authority") | {"local authority"},
}
"""What else a list calls the ordinary members of a council or a school."""
_IN_A_HEADING = {word for word in MEMBER_WORDS if word.endswith(("s", "wyr", "au", "ion"))} | word_set(
    "council school academy board committee charity trust ltd limited cic list staff vacancies cyngor ysgol"
)
MAX_LENGTH = 150

_MARKER = re.compile(r"^(?:\d{1,3}[.)]|[•·▪●*–-]) +(?=[^\W\d])")

_PHRASE = re.compile(r"(?:(?!\s-\s)[^,;:/|&()\[\]–—])+")
_AND = re.compile(r"\s(?:and|a|ac)\s|^-\s")
_ON_BEHALF = frozenset({"for", "of", "to", "by", "was", "from", "replaces", "replacing", "dros", "gan"})
_NAME_LENGTHS = (4, 3, 2)
_MIN_TITLE_WORDS = 2
"""One more word beside a name is more likely to be part of a longer name than a job title."""
_MAX_LENGTH = 300
PUNCTUATION = " ,;:/|&-–—"


def split_roles(text: str) -> list[str]:
    """Split "Trustee and Treasurer" or "Governor (Chair)" into its parts."""
    return [part.strip() for part in _SEPARATOR.split(text[:MAX_LENGTH]) if folded(part)]


def find_officer(part: str) -> str:
    """Return the officer that words such as "Clerk to the Governors" name, or "". "Chair of Finance" names none."""
    core = " ".join(word for word in folded(part).split() if word not in _AROUND_AN_OFFICER)
    return next((officer for officer, pattern in _OFFICERS.items() if re.fullmatch(pattern, core)), "")


def is_kind_of(part: str, title: str) -> bool:
    """Tell whether words name a role with this folded title, as "Parent Governor" and "Governor for Year 6" do."""
    text = folded(part)
    is_titled = re.search(rf"(?:^| ){re.escape(title)}s?$|^{re.escape(title)} (?:for|dros) ", text) is not None
    is_welsh = title in {"llywodraethwr", "cynghorydd", "ymddiriedolwr"} and text.startswith(f"{title} ")
    return is_titled or is_welsh or text in _SHORT_TITLES.get(title, ())


def means_any_member(part: str) -> bool:
    """Tell whether words such as "Board member" or "North Ward" suit an ordinary member of any committee."""
    return _ANY_MEMBER.fullmatch(folded(part)) is not None


def is_group_heading(text: str) -> bool:
    """Tell whether a line on its own, such as "Parent Governors" or "Elm Parish Council", is not someone's name."""
    return "@" not in text and not _IN_A_HEADING.isdisjoint(folded(text).split())


def list_asides(name: str) -> list[tuple[str, str]]:
    """Return each remark beside a name, as in "Ann Lee (Chair)": with its punctuation, and without."""
    return [(match[0], match[1] or match[2] or "") for match in _ROLE_ASIDE.finditer(name[: 2 * MAX_LENGTH])]


def drop_markers(rows: Sequence[Row]) -> list[Row]:
    """Remove the bullet or number from the start of each row."""
    return [replace(row, cells=(_MARKER.sub("", row.cells[0]), *row.cells[1:])) for row in rows]


def attach_roles(rows: Sequence[Row], is_role: Callable[[str], bool]) -> list[Row]:
    """In a list of one column, put each role that has a line to itself beside the names that it belongs to.

    Those are the names below it, unless the list starts with a name and ends with a role.
    """
    if not rows or any(any(row.cells[1:]) for row in rows):
        return list(rows)
    follows = is_role(rows[-1][0]) and not is_role(rows[0][0])
    attached: list[Row] = []
    role, is_unused = "", False
    for row in reversed(rows) if follows else rows:
        if is_role(row[0]) or is_group_heading(row[0]):
            role = row[0] if is_role(row[0]) else ""
            attached.append(replace(row, cells=("", role)) if role else row)
            is_unused = bool(role)
        else:
            attached[len(attached) - is_unused :] = [replace(row, cells=(row[0], role)) if role else row]
            role, is_unused = "" if follows else role, False
    return attached[::-1] if follows else attached


def find_names(cell: str, is_person: Callable[[str], bool]) -> list[str]:
    """Return the names as they are written. Each has two or more words, so that no job is taken for a person."""
    phrases = (part for phrase in _PHRASE.findall(cell[:_MAX_LENGTH]) for part in _AND.split(phrase))
    names = (_find_in_phrase(phrase.split(), is_person) for phrase in phrases)
    return list(dict.fromkeys(filter(None, names)))


def _find_in_phrase(words: list[str], is_person: Callable[[str], bool]) -> str:
    if len(words) > 1 and is_person(" ".join(words)):
        return " ".join(words)
    for length in (length for length in _NAME_LENGTHS if len(words) >= length + _MIN_TITLE_WORDS):
        if is_person(name := " ".join(words[:length])):
            return name
        if words[-length - 1].casefold() not in _ON_BEHALF and is_person(name := " ".join(words[-length:])):
            return name
    return ""


def find_aside(text: str, name: str) -> str:
    """Return what is in brackets straight after a name, or ""."""
    after = text.partition(name)[2].lstrip()
    return after[1:].partition(")")[0] if after.startswith("(") else ""


def remove_name(cell: str, name: str) -> str:
    """Return what else a cell says, without the punctuation that set the name apart."""
    before, _, after = (part.strip(PUNCTUATION) for part in cell.partition(name))
    rest = f"{before} {after}".replace("( )", "") if before.endswith("(") else ", ".join(filter(None, (before, after)))
    return re.sub(r"^\(([^()]*)\)$", r"\1", rest.strip())


# Separate the name from the other words in each row of a list whose members represent organisations.
# Nothing here tells a title from an organisation. A column's heading does, or the names that the secretary gives.


if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from bot.imports.tables import Row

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
    return bool(find_office(text) or is_attendance(text) or _REMARK.fullmatch(folded(text)))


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
    for written in filterfalse(is_attendance, _join_brackets(row.cells)):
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
