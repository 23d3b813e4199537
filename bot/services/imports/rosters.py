"""A parsed list of members: who holds each place and since when, with questions about unclear rows."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import NamedTuple

from bot.imports.tables import UnreadableError
from bot.rules.editing.members import ListedRole
from bot.rules.editing.questions import UnfitAnswerError
from bot.rules.facts.findings import Finding
from storage.facts import PlaceKind

Place = tuple[PlaceKind, str]
_KEPT_UNDER = {PlaceKind.SEAT: "seats", PlaceKind.ATTENDEE: "attendees", PlaceKind.OFFICE: "officers"}
NOBODY, OUTSIDE = "nobody", "outside"
"""The possible answers to a question, other than a person or a place."""
BOTH = "both"
"""The answer that a role has room for everyone who is listed for it."""
CHAIR_FIELD, VACANCIES_FIELD = "chair.0", "vacancies.0"
"""The questions about a list as a whole. The first is answered with a row number."""
PAGE_LENGTH = 80
"""How many people one form asks about: eight groups of ten checkboxes."""
TITLE = "title"
"""What a question is about if it takes a person's office or title in place of the list's."""
NAMES_NOBODY = Finding(code="list-names-nobody", met=False, facts={}, reading="entry")
ROLES_UNFIT = Finding(code="list-roles-unfit", met=False, facts={}, reading="entry")


class Part(StrEnum):
    """The answer about someone whom a list names."""

    VOTES = "votes"
    MEMBER = "member"
    """A member without a vote."""
    ATTENDS = "attends"
    """Someone in attendance, or an officer who is not a member."""
    LEFT_OUT = "left-out"


@dataclass(frozen=True, slots=True, kw_only=True)
class ListAnswers:
    """What the person who sets up a committee has said about its lists. `parts` is by `Listed.key`."""

    parts: Mapping[str, str] = field(default_factory=dict)
    organisations: Sequence[str] = ()
    is_file: bool = False
    """The latest list was uploaded."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Listed:
    """Someone whom a list names, with what it says of them. `part` is None until it has been answered."""

    key: str
    """An ID that is the same in any list that has the same name, title and words."""
    row: int
    name: str
    title: str
    words: str
    is_struck: bool = False
    people: tuple[str, ...] = ()
    """The member IDs of those who have this name."""
    part: Part | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Entry:
    """A parsed row: a place and its holders, each a member ID or an invitee. With no holders, the place is vacant."""

    row: int
    place: tuple[PlaceKind, str]
    people: tuple[str, ...] = ()
    outside: tuple[tuple[str, str], ...] = ()
    since: str = ""


class Claim(NamedTuple):
    """A row that has a seat with a vote, whether or not it is known yet who is meant."""

    row: int
    name: str
    is_vacant: bool = False
    part: int = 0
    """Which of the row's people this is, from 0, if it names several."""

    @property
    def at(self) -> str:
        """The row number, with a suffix such as `7.1` for a second person in the row."""
        return f"{self.row}.{self.part}" if self.part else str(self.row)


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnRole:
    """What a list that supplies its own titles says of one person, or of a vacancy."""

    at: str
    name: str
    part: Part
    texts: tuple[str, ...]
    """The title and, unless it has a column of its own, the organisation."""
    organisation: str | None = None
    remarks: tuple[str, ...] = ()
    title: str = ""
    """What was typed on the preview, in place of the list's title."""

    @property
    def place(self) -> Place:
        return PlaceKind.SEAT, f"+{self.at}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubt:
    """A question about an unclear row, or about the whole list as row 0.

    `about` is `standing`, `place`, `person`, `holder`, `namesake`, `day` or `title`, or else `chair` or `vacancies`.
    """

    at: str
    """The row number, with a suffix such as `7.1` for a second person in the row."""
    about: str
    finding: Finding
    choices: tuple[str, ...] = ()
    """The possible answers, most likely first: member IDs, an invitee, `outside`, or places such as `seat:gp`."""
    answer: str | None = None
    """The answer, or None if there is none yet."""
    labels: Mapping[str, str] = field(default_factory=dict)
    """The list's own words for each choice that is a row."""
    rejected: str = ""
    """An answer that can't be used, for the reason in `finding`."""

    @property
    def field(self) -> str:
        """Return the name of the form field that answers this question."""
        return f"{self.about}.{self.at}"


@dataclass(slots=True, kw_only=True)
class Roster:
    """A parsed list of members. `outside` maps each office to the (name, email) of its external holders."""

    seats: dict[str, str] = field(default_factory=dict)
    attendees: dict[str, str] = field(default_factory=dict)
    officers: dict[str, list[str]] = field(default_factory=dict)
    outside: dict[str, list[tuple[str, str]]] = field(default_factory=dict)
    since: dict[str, str] = field(default_factory=dict)
    """Place (`seats.gp`, `officers.secretariat.U01`) -> first day in post (ISO)."""
    entries: list[Entry] = field(default_factory=list)
    entered: set[tuple[PlaceKind, str]] = field(default_factory=set)
    """The places of the entries."""
    listed: list[Listed] = field(default_factory=list)
    """Everyone who needs an answer about their vote, including those who have one."""
    organisations: Sequence[str] | None = None
    """The organisations that have been named, if the list supplies its own titles."""
    retitlable: dict[str, str] = field(default_factory=dict)
    """The name of each person whose office or title can be typed, by `Claim.at`."""
    questions: list[Doubt] = field(default_factory=list)
    """Every question, including those already answered."""
    left_out: list[tuple[int, str]] = field(default_factory=list)
    """The number and text of each row that names no place and no person, such as a title."""
    names: Mapping[str, str] = field(default_factory=dict)
    """The names of everyone who could be matched, by member ID."""
    unused: tuple[str, ...] = ()
    """The headings of the columns that were ignored."""
    unheaded: tuple[int, ...] = ()
    """The positions, from 0, of unused columns that have no heading."""
    unheaded_cells: list[tuple[int, str]] = field(default_factory=list)
    """The row number and text of each cell in those columns, which may be more people on one line."""
    end_columns: tuple[str, ...] = ()
    """The headings of columns of end dates. They decide who has left, and are not saved."""
    former: list[tuple[int, str]] = field(default_factory=list)
    """The number and name of each row that was skipped because its person has left."""
    deputies: list[tuple[int, str]] = field(default_factory=list)
    hidden_rows: tuple[int, ...] = ()
    other_sheets: tuple[str, ...] = ()
    comments: tuple[tuple[int, str, tuple[int, ...]], ...] = ()
    """The position and heading of each column that has cell comments, with their rows."""
    was_read: bool = False
    """False if the list was not needed or is `unreadable`."""
    unreadable: UnreadableError | None = None
    states_vacancy: bool = False
    """The list, or an answer, says in words that a role is vacant."""
    repeated: list[tuple[int, str]] = field(default_factory=list)
    """The number and name of each row that was skipped because another gives its person a seat."""
    undated: list[tuple[int, str]] = field(default_factory=list)
    """The number and text of each row's start date that is not a date, and was not used."""
    read_as: dict[str, dict[str, None]] = field(default_factory=dict)
    """The list's other titles that were read as each numbered role."""
    claims: dict[Place, Claim] = field(default_factory=dict)
    chair_rows: list[int] = field(default_factory=list)
    """The rows whose role is the Chair's."""
    ordinary: dict[Place, str] = field(default_factory=dict)
    """The ordinary members' places in the list, with their title. There can be more than the terms have."""
    new_roles: dict[Place, str] = field(default_factory=dict)
    """The title of each other place that the terms lack. Its ID is provisional."""
    voteless: set[Place] = field(default_factory=set)
    """Those of the new seats that have no vote."""
    claimed_by: dict[Place, str] = field(default_factory=dict)
    """The name in the row that called for each of those places."""
    shared: dict[Place, Place] = field(default_factory=dict)
    """The role that each further place is added to, by that place's provisional ID."""
    unfit: UnfitAnswerError | None = None
    """Why the terms can't have the roles that the list needs."""
    own_roles: list[OwnRole] = field(default_factory=list)
    planned: dict[str, ListedRole] = field(default_factory=dict)
    """What the answers so far make of each of `own_roles`, by its row."""
    unlisted: list[str] = field(default_factory=list)
    """The people who were given a role earlier, and lose it because the list replaces every role."""

    @property
    def has_people(self) -> bool:
        """Whether anyone was given a role."""
        return any(entry.people or entry.outside for entry in self.entries)

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to save and nothing left to ask."""
        has_question = bool(self.doubts or self.unanswered or self.unfit)
        return not (self.has_people or self.states_vacancy or self.own_roles or has_question)

    @property
    def unanswered(self) -> list[Listed]:
        return [listed for listed in self.listed if listed.part is None]

    @property
    def doubts(self) -> tuple[Doubt, ...]:
        """Return the unanswered questions."""
        return tuple(question for question in self.questions if question.answer is None)

    @property
    def wrong(self) -> dict[str, Finding]:
        """Return the finding of each unanswered question, keyed by `roster.<row>`. Rows count from 1."""
        return {f"roster.{doubt.at}": doubt.finding for doubt in self.doubts}

    def enter(self, entry: Entry) -> None:
        """Add a row's entry to the roster. It replaces any earlier entry for the same seat or attendee place."""
        kind, ident = entry.place
        if kind is not PlaceKind.OFFICE:
            if entry.place in self.entered:
                self.entries = [earlier for earlier in self.entries if earlier.place != entry.place]
                (self.seats if kind is PlaceKind.SEAT else self.attendees).pop(ident, None)
                self.since.pop(f"{_KEPT_UNDER[kind]}.{ident}", None)
            self.entered.add(entry.place)
        self.entries.append(entry)
        days = {}
        if kind is PlaceKind.OFFICE:
            holders = self.officers.setdefault(ident, []) if entry.people else []
            holders += [person for person in entry.people if person not in holders]
            days = {f"officers.{ident}.{person}": entry.since for person in entry.people}
            if entry.outside:
                self.outside.setdefault(ident, []).extend(entry.outside)
        elif entry.people:
            (self.seats if kind is PlaceKind.SEAT else self.attendees)[ident] = entry.people[0]
            days = {f"{_KEPT_UNDER[kind]}.{ident}": entry.since}
        self.since |= {name: day for name, day in days.items() if day}

    def share(self, entry: Entry, at: str) -> Entry:
        """Return an entry with a further place in its role. `at` identifies the row and the person in it."""
        place = (entry.place[0], f"+{at}")
        self.shared[place] = entry.place
        return replace(entry, place=place)

    def is_sharing(self, place: Place, person: str) -> bool:
        """Tell whether someone already has a place that was added to this role."""
        return bool(person) and any(self.held(added) == person for added, role in self.shared.items() if role == place)

    def drop_second_entries(self) -> None:
        """Add no role without a vote for someone who has another place."""
        added = {place for place in self.new_roles if place[0] is PlaceKind.ATTENDEE} | self.voteless
        others = (
            entry for entry in self.entries if entry.place not in added and entry.place[0] is not PlaceKind.OFFICE
        )
        placed = {person for entry in others for person in entry.people}
        for entry in [entry for entry in self.entries if entry.place in added and entry.people]:
            if entry.people[0] in placed:
                self.entries.remove(entry)
                kind, ident = entry.place
                del self.new_roles[entry.place], (self.seats if kind is PlaceKind.SEAT else self.attendees)[ident]
                self.since.pop(f"{_KEPT_UNDER[kind]}.{ident}", None)
                self.repeated.append((entry.row, self.claimed_by[entry.place]))
            placed.add(entry.people[0])

    def held(self, place: Place) -> str:
        """Return the person to whom an earlier row gave a seat or attendee place, or ""."""
        kind, ident = place
        return {PlaceKind.SEAT: self.seats, PlaceKind.ATTENDEE: self.attendees}.get(kind, {}).get(ident, "")
