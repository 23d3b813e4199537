"""Work out the role and place of each row in a list of members, and find anyone else whom the row names."""

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from typing import NamedTuple

from bot.imports import job_lists
from bot.imports.job_lists import SECRETARY, find_aside, find_officer, remove_name, split_roles
from bot.imports.membership import section_standing
from bot.imports.people import END, MAYBE_END, STATUS, Columns, addresses_in, is_nobody, is_whole_name, says_non_voting
from bot.imports.tables import PLACE, Row, folded
from bot.services.imports.name_matching import KnownPeople, KnownPlaces
from bot.services.imports.rosters import CHAIR_FIELD, Claim, Part, Place, Roster
from bot.services.participants.contacts import TITLES
from bot.services.participants.decision_roles import SECRETARIAT
from storage.facts import PlaceKind

_ROLE_HEADING = re.compile(r"\b(?:type|category|categori|math|responsibilit\w+)\b")
_OTHER_ROLE_HEADING = re.compile(r"\b(?:job|title|committees?|term|pwyllgor\w*)\b")
"""A second column with such a heading has roles outside the committee, or in its subcommittees."""
_NOTE_HEADING = re.compile(r"|notes?|comments?|remarks|nodiadau")
_SENIORITY = (
    *(job_lists.CHAIR, job_lists.VICE_CHAIR, job_lists.CLERK),
    *(job_lists.HEAD, job_lists.TREASURER, job_lists.SECRETARY),
)

_UNTITLED = {Part.MEMBER: "Non-voting member", Part.ATTENDS: "Attendee"}
"""The titles of people without a vote whose rows give no other."""

Known = Callable[[str], bool]


_BETWEEN = re.compile(r"\s*(?:[,;/&]|\band\b)\s*(?![^()]*\))")
_MIN_RUN = 3


# Work out each row's role, for terms that have a numbered role such as nine councillors.
# A title that the terms don't have is an officer's, a kind of ordinary member's, or the person's own. It never says
# whether they have a vote.


class Kind(Enum):
    """What a row's title is."""

    KNOWN = auto()
    """A role of the terms, other than the ordinary members'."""
    ORDINARY = auto()
    OWN = auto()
    """A role that the terms lack, such as Treasurer."""
    ASKED = auto()
    """A title that gives no role until someone says which is meant."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Role:
    """A row's role. `title` is as the list has it, and `called` is the terms' name for it, if they have one."""

    kind: Kind
    title: str = ""
    called: str = ""
    is_exact: bool = False
    """The row has a title or an ID from the terms, with no other words."""
    places: tuple[Place, ...] = ()
    """The roles that the row's organisation points to, if its title alone names none."""
    one_of_two: Place | None = None
    """The role to suggest, if the title seems to name this one and another."""
    part: Part | None = None
    """The answer about the person's vote. There is none for a vacant fixed role, or if a title is the answer."""
    office: Place | None = None
    """An office, such as the secretary's, that a member has as well."""


def is_role(cell: str, places: KnownPlaces) -> bool:
    """Tell whether a cell starts with a role. One that only ends with a role may be someone's name."""
    first = next(iter(split_roles(cell)), "")
    return bool(find_officer(first) or places.find_numbered(first))


def is_bare_role(cell: str, places: KnownPlaces) -> bool:
    """Tell whether a cell is one person's role and nothing else. "Parent Governors" is a heading."""
    return is_role(cell, places) and not (folded(cell).endswith("s") and not find_officer(cell))


class RoleFinder:
    """Reads the roles of one list."""

    def __init__(self, places: KnownPlaces, columns: Columns, people: KnownPeople) -> None:
        self._places, self._columns, self._people = places, columns, people
        self._role_columns: list[int] = []
        self._note_columns: list[int] = []
        used = {columns.person, columns.first, columns.last, columns.email, columns.since}
        for at, heading in enumerate(map(folded, columns.headings)):
            is_second = (columns.kinds[at] == PLACE or _ROLE_HEADING.search(heading)) and at not in used
            if at == columns.place:
                self._role_columns[:0] = [] if {"term", "committees"} & set(heading.split()) else [at]
            elif is_second and not _OTHER_ROLE_HEADING.search(heading):
                self._role_columns.append(at)
            elif at not in used and _NOTE_HEADING.fullmatch(heading):
                self._note_columns.append(at)

    def read(self, row: Row) -> tuple[Row, Role]:
        """Return a row with its name in the column of names and nothing beside it, and its role."""
        if not self._places.has_ordinary_seats:
            called = row[self._columns.place]
            return row, Role(kind=Kind.KNOWN, called=called, is_exact=self._places.is_title(called))
        row, asides = self._separate_name(row)
        texts = [row[at] for at in self._role_columns if not is_nobody(row[at])]
        texts = [text for text in (*texts, *asides) if folded(text) not in TITLES or self._places.find_numbered(text)]
        notes = [row[at] for at in self._note_columns if row[at]]
        offices = [text for text in (*texts, *notes) if self._list_officers(text)]
        deciding = (*texts[:1], *offices)
        is_exact = bool(deciding) and all(self._places.is_title(text) or self._is_members(text) for text in deciding)
        return row, replace(self._find_role(texts, offices), is_exact=is_exact)

    def _find_role(self, texts: Sequence[str], offices: Sequence[str]) -> Role:
        places, title = self._places, next(iter(texts), "")
        if places.is_title(title) and places.called(title) and not find_officer(title):
            return Role(kind=Kind.KNOWN, title=title, called=title)
        named = {officer: part for text in reversed(offices) for officer, part in self._list_officers(text).items()}
        if officer := next((officer for officer in _SENIORITY if officer in named), ""):
            title = named[officer]
            called = next((name for name in (title, officer) if places.called(name)), places.find_officer(officer))
            return Role(kind=Kind.KNOWN if called else Kind.OWN, title=title, called=called)
        for written, aside in job_lists.list_asides(title):
            title = title.replace(written, "") if says_non_voting(aside) else title
        if places.called(title):
            return Role(kind=Kind.KNOWN, title=title, called=title)
        parts = [part for text in texts for part in split_roles(text)]
        numbered = next(filter(None, map(places.find_numbered, parts)), "")
        if numbered and numbered != places.ordinary_title:
            return Role(kind=Kind.KNOWN, title=title, called=numbered)
        is_ordinary = numbered or folded(title) in {"", "member"} or any(map(job_lists.means_any_member, parts))
        if places.ordinary and is_ordinary:
            return Role(kind=Kind.ORDINARY, title=title, called=places.ordinary_title)
        return Role(kind=Kind.OWN, title=title)

    def _list_officers(self, text: str) -> dict[str, str]:
        """Return the offices that a cell names, with its words for each. "Chair, Finance Committee" names none."""
        parts = split_roles(text)
        if any(folded(part).endswith("committee") and not find_officer(part) for part in parts):
            return {}
        if self._people.find_all(text):  # The office is that of the person beside it.
            return {}
        return {officer: part for part in parts if (officer := find_officer(part))}

    def _is_members(self, title: str) -> bool:
        """Tell whether a title is a school's Headteacher's or a charity's Treasurer's, who are ordinary members."""
        officer, ordinary = find_officer(title), folded(self._places.ordinary_title)
        if officer == job_lists.HEAD:
            return ordinary == "governor"
        return officer == job_lists.TREASURER and ordinary not in {"", "councillor", "governor"}

    def _separate_name(self, row: Row) -> tuple[Row, list[str]]:
        """Take the roles out of "Ann Lee (Chair)". Move a name that was written without a role to its column."""
        at, place = self._columns.person, self._columns.place
        if at is None:
            return row, []
        cells = [*row.cells, *[""] * (at + 1 - len(row.cells))]
        if (
            place is not None
            and not cells[at]
            and row[place]
            and (self._people.is_named(row[place]) or is_nobody(row[place]))
        ):
            cells[at], cells[place] = cells[place], ""
        if len(self._people.find_all(cells[at])) > 1:  # A role beside one of the names is not everyone's.
            return replace(row, cells=tuple(cells)), []
        asides = []
        for written, aside in job_lists.list_asides(cells[at]):
            is_about_role = says_non_voting(aside) or any(map(job_lists.means_any_member, split_roles(aside)))
            if is_about_role or is_role(aside, self._places):
                cells[at] = cells[at].replace(written, "").strip()
                asides.append(aside)
        return replace(row, cells=tuple(cells)), asides


@dataclass(slots=True)
class Seating:
    """The places that one reading of a list has given out. A person is a member ID, a name and address, or ""."""

    places: KnownPlaces
    said: Mapping[str, str]
    can_add_roles: bool
    officers: set[str] = field(default_factory=set)
    """The people with a voting seat of their own, who don't also need an ordinary one."""
    addresses: dict[str, dict[str, int]] = field(default_factory=dict)
    """The addresses beside the name of each person in Slack, with their first rows."""
    _taken: dict[Place, str] = field(default_factory=dict)
    _seated_officers: set[str] = field(default_factory=set)
    _numbered: set[tuple[Place, str]] = field(default_factory=set)
    _free: dict[tuple[Place, Place], Iterator[Place]] = field(default_factory=dict)

    @property
    def has_repeats(self) -> bool:
        """Whether an earlier row must be read again because of a later one."""
        is_twice = any(person in self.officers for _, person in self._numbered)
        return is_twice or any(len(rows) > 1 for rows in self.addresses.values())

    def settle(self, roster: Roster, role: Role, claim: Claim) -> Role:
        """Apply the answers about who votes and who chairs to a row's role."""
        if role.part is not None:
            role = self._fit(role, role.part)
        elif role.kind is Kind.OWN:
            role = self._make_ordinary(role) if role.is_exact else replace(role, kind=Kind.ASKED)
        if not self.can_add_roles or role.part not in {Part.VOTES, None}:
            return role
        is_chair = (role.places or self.places.called(role.called)) == (self.places.chair,)
        roster.chair_rows += [claim.row] if is_chair else []
        if self.said.get(CHAIR_FIELD) == claim.at:
            return replace(role, kind=Kind.KNOWN, called=self.places.chair[1], places=())
        return self._make_ordinary(role) if is_chair and CHAIR_FIELD in self.said else role

    def _fit(self, role: Role, part: Part) -> Role:
        """Return a role that agrees with the answer about someone's vote, whatever their title suggests."""
        places = role.places or self.places.alike(role.called) or self.places.called(role.called)
        suitable = tuple(place for place in places if self.places.suits(place, part))
        if suitable:
            return replace(role, places=suitable) if role.places or len(suitable) < len(places) else role
        if find_officer(role.title) == SECRETARY:
            places = [(PlaceKind.OFFICE, SECRETARIAT)]
        role = replace(role, office=next((place for place in places if place[0] is PlaceKind.OFFICE), None))
        if part is Part.VOTES and self.can_add_roles and role.kind is Kind.OWN:
            return role
        if part is Part.VOTES and self.places.ordinary:
            return self._make_ordinary(role)
        if not self.can_add_roles:
            return replace(role, kind=Kind.ASKED)
        title = role.title if role.title and not self.places.is_title(role.title) else _UNTITLED[part]
        is_known = any(self.places.suits(place, part) for place in self.places.called(title))
        kind, called = (Kind.KNOWN, title) if is_known else (Kind.OWN, "")
        return replace(role, kind=kind, title=title, called=called, places=())

    def _make_ordinary(self, role: Role) -> Role:
        return replace(role, kind=Kind.ORDINARY, called=self.places.ordinary_title, places=())

    def find_places(self, roster: Roster, role: Role, claim: Claim, person: str) -> tuple[Place, ...] | None:
        """Return the places that a row could mean, or None if its person already has a seat."""
        if role.kind is Kind.ASKED:
            return ()
        if role.places:
            is_one_role = list(role.places) == self.places.copies.get(role.places[0])
            return (free,) if is_one_role and (free := self.find_free(role.places)) else role.places
        if role.kind is Kind.OWN and role.part is not Part.VOTES:
            return (self._add_role(roster, role, claim),)
        if role.kind is Kind.OWN:
            if person in self._seated_officers:
                return None
            if folded(role.title) not in map(folded, roster.new_roles.values()):
                return (self._add_role(roster, role, claim),)
            return self._find_copy(roster, replace(role, called=self.places.ordinary_title), claim, person)
        if self.places.alike(role.called):
            return self._find_copy(roster, role, claim, person)
        matches = self.places.called(role.called) if role.called else ()
        if self.can_add_roles and len(matches) == 1 and self._is_anothers(matches[0], person) and not claim.is_vacant:
            if self.places.is_voting_seat(matches[0]):
                return self._find_copy(roster, replace(role, called=self.places.ordinary_title), claim, person)
            return (self._add_role(roster, role, claim),)
        return matches

    def _is_anothers(self, place: Place, person: str) -> bool:
        return (
            place[0] is not PlaceKind.OFFICE and place in self._taken and not (person and self._taken[place] == person)
        )

    def _find_copy(self, roster: Roster, role: Role, claim: Claim, person: str) -> tuple[Place, ...] | None:
        alike = self.places.alike(role.called)
        is_ordinary = bool(self.places.ordinary) and role.called == self.places.ordinary_title
        if person and ((alike[0], person) in self._numbered or (is_ordinary and person in self.officers)):
            return None
        place = self.find_free(alike)
        if place is None and is_ordinary and self.can_add_roles:
            place = (PlaceKind.SEAT, f"+{claim.at}")
        if place is None:
            return ()
        self._numbered |= {(alike[0], person)} if person else set()
        roster.ordinary |= {place: self.places.ordinary_title} if is_ordinary else {}
        if role.title and not self.places.alike(role.title) and not role.office:
            roster.read_as.setdefault(role.called, {})[role.title] = None
        return (place,)

    def has_copy(self, place: Place, person: str) -> bool:
        """Tell whether an earlier row gave someone a seat in this numbered role."""
        return place in self.places.copies and (self.places.copies[place][0], person) in self._numbered

    def find_free(self, alike: Sequence[Place]) -> Place | None:
        """Return the next of some interchangeable seats that no row has taken."""
        seats = self._free.setdefault((alike[0], alike[-1]), iter(alike)) if alike else ()
        return next((place for place in seats if place not in self._taken), None)

    def _add_role(self, roster: Roster, role: Role, claim: Claim) -> Place:
        place = (PlaceKind.SEAT if role.part in {Part.VOTES, Part.MEMBER} else PlaceKind.ATTENDEE, f"+{claim.at}")
        roster.new_roles[place] = role.title[:1].upper() + role.title[1:]
        roster.claimed_by[place] = claim.name
        if role.part is Part.MEMBER:
            roster.voteless.add(place)
        return place

    def take(self, roster: Roster, place: Place, claim: Claim, person: str) -> None:
        """Record that a row has a place."""
        self._taken[place] = person
        if person and place in self.places.copies:
            self._numbered.add((self.places.copies[place][0], person))
        if place in self.places.copies and self.places.copies[place] is self.places.ordinary:
            roster.ordinary[place] = self.places.ordinary_title
        is_added = place[0] is PlaceKind.SEAT and place[1].startswith("+") and place not in roster.voteless
        if is_added or self.places.is_voting_seat(place):
            roster.claims[place] = claim
            if person and place not in roster.ordinary and place not in self.places.copies:
                self.officers.add(person)
                self._seated_officers.add(person)


class Other(NamedTuple):
    """Someone who is named in a row that is not their own, with the role and the words beside their name."""

    row: int
    name: str
    email: str
    title: str
    words: str


def list_others(rows: Sequence[Row], columns: Columns, people: KnownPeople, is_role: Known) -> Iterator[Other]:
    """Yield everyone in the workspace whom the rows name, and anyone else who is written among such people."""
    headings = dict(enumerate(columns.headings))
    alone = {row.number: _find_name_cells(row, people) for row in rows if not any(columns.headings)}
    with_people = set[int]().union(*alone.values()) if columns.person is not None else set()
    for row in rows:
        is_run = len(alone.get(row.number, ())) > 1
        for at, cell in enumerate(row.cells):
            named = [(name, "") for name in people.find_all(cell)]
            if not named and at not in {columns.person, columns.first, columns.last}:
                named = _list_outsiders(cell, is_role, is_among_people=is_run or at in with_people)
            whole = " · ".join(name for name, _ in named)
            named += [(name, "") for name in people.find_short(cell) if name.split()[-1] not in whole]
            for name, email in named:
                rest = remove_name(cell, name)
                title = find_aside(cell, name) or (rest if len(named) == 1 and is_role(rest) else "")
                words = f"{headings[at]}: {cell}" if headings.get(at) else cell
                yield Other(row.number, name, email, title, words)
        for name in people.find_all(" ".join(row.cells)):  # A forename and a surname can have a cell each.
            yield Other(row.number, name, "", "", " · ".join(filter(None, row.cells)))


def find_runs(rows: Sequence[Row], people: KnownPeople, is_role: Known) -> dict[int, list[Other]]:
    """Return the people in each row that is only a run of names, by row number. Its commas don't mark columns."""
    runs: dict[int, list[Other]] = {}
    unfinished = set()
    for row in rows:
        label, text = _take_label(row, people)
        run = _split_run(row.number, label, text)
        is_known = [bool(people.find_alone(other.name)) for other in run]
        # A member and a deputy can have a role or an organisation beside them, so two names are not always a run.
        is_pair = is_known[:2] == [True, True] and not label
        continues = row.number - 1 in unfinished or bool(runs and label and run)
        has_only_names = all(is_whole_name(other.name) for other in run)
        is_run = sum(is_known) >= _MIN_RUN or (has_only_names and (is_pair or continues))
        if is_run and not is_role(label) and all(_is_one_person(other.name, people, is_role) for other in run):
            runs[row.number] = run
            if not row.cells[-1] or row.cells[-1].endswith(","):
                unfinished.add(row.number)
    return runs


def _take_label(row: Row, people: KnownPeople) -> tuple[str, str]:
    """Return any words that introduce a row's names, such as "Present", and the rest of the row."""
    first, *rest = [cell for cell in row.cells if cell] or [""]
    label, colon, after = first.partition(":")
    name = label.partition(" (")[0]
    is_label = colon or section_standing(label) or not is_whole_name(name)
    if not is_label or people.called(name) or people.find_all(label) or people.find_short(label):
        return "", ", ".join((first, *rest))
    return label, ", ".join((after, *rest))


def _split_run(row: int, label: str, text: str) -> list[Other]:
    text = text.replace(") ", "), ").replace("), (", ") (")  # The comma after a remark is often left out.
    run: list[Other] = []
    for piece in filter(None, (piece.strip(" .") for piece in _BETWEEN.split(text))):
        written, email = next(iter(addresses_in(piece)[0]), (piece, ""))
        name, _, aside = written.partition("(")
        if email and not name and run and not run[-1].email:
            run[-1] = run[-1]._replace(email=email)
        else:
            run.append(Other(row, name.strip(), email, aside.partition(")")[0], label))
    return run


def _is_one_person(text: str, people: KnownPeople, is_role: Known) -> bool:
    return bool(people.find_alone(text)) or not (is_role(text) or len(people.find_all(text)) > 1)


def _find_name_cells(row: Row, people: KnownPeople) -> set[int]:
    return {at for at, cell in enumerate(row.cells) if people.called(cell.partition(" (")[0])}


def _list_outsiders(cell: str, is_role: Known, *, is_among_people: bool) -> list[tuple[str, str]]:
    if addressed := [(name, email) for name, email in addresses_in(cell)[0] if is_whole_name(name)]:
        return addressed
    name = cell.partition(" (")[0]
    return [(name, "")] if is_among_people and is_whole_name(name) and not is_role(name) else []


def separate_people(row: Row, columns: Columns) -> list[Row]:
    """Return a row for each person in "Ann Lee (Chair), Bob Ward", so that a role stays with the name beside it."""
    cell = row[columns.person]
    names = _BETWEEN.split(cell)
    if (
        "(" not in cell
        or "@" in "".join(row.cells)
        or not all(is_whole_name(name.partition(" (")[0]) for name in names)
    ):
        return [row]
    cells = list(enumerate(row.cells))
    return [replace(row, cells=tuple(name if at == columns.person else text for at, text in cells)) for name in names]


def clear_others(row: Row, columns: Columns, people: KnownPeople) -> Row:
    """Empty the cell for a row's role if it names another person, whose office is not that of this row's.

    An address that is alone in that cell is the row's own, and is moved beside its name.
    """
    title = row[columns.place]
    if not columns.name(row) or not (people.find_all(title) or addresses_in(title)[0]):
        return row
    cells = {columns.place: ""}
    if addresses_in(title) == ((("", title),), "") and "@" not in row[columns.person] + row[columns.email]:
        cells[columns.person] = f"{row[columns.person]} <{title}>"
    return replace(row, cells=tuple(cells.get(at, cell) for at, cell in enumerate(row.cells)))


def quote_row(row: Row, columns: Columns, shown: Collection[str]) -> str:
    """Return a row's words apart from those already `shown`. Any status comes first, because the end may be cut."""
    kinds, headings = dict(enumerate(columns.kinds)), dict(enumerate(columns.headings))
    order = sorted(range(len(row.cells)), key=lambda at: kinds.get(at) not in {STATUS, END, MAYBE_END})
    quoted = []
    for at in order:
        cell = row[at]
        if cell in shown or at in {columns.first, columns.last, columns.email, columns.since}:
            continue
        for text in filter(None, shown):
            cell = remove_name(cell, text) if cell.startswith(text) else cell
        if cell:
            quoted.append(f"{headings[at]}: {cell}" if headings.get(at) and at != columns.person else cell)
    return " · ".join(quoted)
