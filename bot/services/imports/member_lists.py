"""Parse a list of members against the terms and the workspace, and ask about anything ambiguous."""

import hashlib
import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import partial
from typing import Any
from zoneinfo import ZoneInfo

from bot.imports.job_lists import (
    Job,
    attach_roles,
    drop_markers,
    find_aside,
    find_names,
    is_group_heading,
    read_jobs,
    remove_name,
    split_roles,
)
from bot.imports.membership import Sign, Standing, Standings, section_standing
from bot.imports.people import (
    END,
    Columns,
    addresses_in,
    apart,
    column_kind,
    columns_of,
    is_nobody,
    is_non_voting_heading,
    is_whole_name,
    readings,
    says_non_voting,
)
from bot.imports.tables import (
    FileDates,
    Row,
    Table,
    UnreadableError,
    find_file_order,
    folded,
    list_day_readings,
    read_month,
    read_table,
)
from bot.rules.facts.findings import Fact, Finding
from bot.rules.parsing.addresses import has_stray_words, straighten, to_sendable
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.checks.fields import clean_text
from bot.services.imports.member_rows import (
    Kind,
    Other,
    Role,
    RoleFinder,
    Seating,
    clear_others,
    find_runs,
    is_bare_role,
    list_others,
    quote_row,
    separate_people,
)
from bot.services.imports.name_matching import KnownPeople, KnownPlaces
from bot.services.imports.rosters import (
    BOTH,
    NOBODY,
    OUTSIDE,
    PAGE_LENGTH,
    TITLE,
    Claim,
    Doubt,
    Entry,
    ListAnswers,
    Listed,
    OwnRole,
    Part,
    Place,
    Roster,
)
from bot.services.participants.body_roles import may_sit
from bot.services.participants.contacts import format_invitee, is_usable, plain_name, read_owners
from bot.terms.countries import find_date_order
from storage.facts import Act, Person, PersonKind, PlaceKind
from storage.transaction import Transaction

Named = tuple[str, str]
"""A name and an email address, either of which may be missing."""
_AND = re.compile(r"^(?:and|&) ")
_CLASHES = frozenset({"row-place-taken", "row-place-vacant"})
_PLAIN = Columns(place=0, person=1, email=2, headings=("", "", ""), kinds=("", "", ""))
"""The columns of a row that is made for one person."""
_ROLES_EACH, _FIRST_OTHER = 2, 10_000
"""These keep apart the numbers of the people and roles in one row, which name their questions."""
MAX_SUGGESTED = 100
_MAX_QUOTED = 100
_MAX_SHARING = 4
_MAX_COMPARISONS = 40_000
"""Each suggestion compares a cell with every name or role, so a large workspace gets fewer suggestions."""


def read_roster(
    text: str,
    terms: Terms,
    people: Iterable[Person],
    said: Mapping[str, str] | None = None,
    now: str = "",
    *,
    owners: Mapping[str, str] | None = None,
    can_add_roles: bool = False,
    shareable: Collection[Place] = (),
    answers: ListAnswers | None = None,
    is_preview: bool = False,
    has_own_titles: bool = False,
) -> Roster:
    """Parse a table of people and their places. Headings are optional, and columns may be in any order.

    A place is matched by its ID or title in any of the terms' languages. A person is matched by name (with or without
    title, accents and pronouns), mention or member ID. `said` holds the answers to an earlier reading's questions, by
    field name. `now` is today's date (ISO), and no one may start after it.

    A member who isn't in Slack and has an email address takes part by email. `owners` has the name of the person who
    already has each address, and such a person is matched by address only.

    With `can_add_roles`, people for whom the terms have no room get provisional places, which the caller must create.
    So does a second person in a `shareable` role, if an answer says so.

    On the set-up form, everyone is in `listed`, and has a role only if `answers` says what part they take. A signatory
    is read as a member is. A committee file has no `answers`: an exact title is the answer, and a signatory can be a
    contact. An exact title is also the answer in an upload that is longer than a page.

    Only a preview presets the closest role. It is saved when the form sends it back as an answer, and so never unseen.

    If the list `has_own_titles`, no title is matched to a role. Each row is in `own_roles`, with a provisional place.
    """
    try:
        table = read_table(text)
    except UnreadableError as error:
        return Roster(unreadable=error)
    people = [person for person in people if may_sit(person)]
    known = KnownPeople(person for person in people if person.kind is not PersonKind.OUTSIDE)
    dates = find_file_order((cell for row in table.rows for cell in row.cells), find_date_order(terms))
    places, said = KnownPlaces(terms), said or {}
    make_seating = partial(Seating, places, said, can_add_roles and bool(places.ordinary))
    make_reader = partial(
        _Reader,
        places,
        known,
        said,
        now,
        owners or {},
        dates=dates,
        shareable=shareable,
        answers=answers,
        trusts_titles=answers is None or (answers.is_file and len(table.rows) > PAGE_LENGTH),
        is_preview=is_preview,
    )
    first = make_reader(make_seating())
    read = _read_own_rows if has_own_titles else _read_rows
    roster = read(first, table)
    # What an address or a name means can depend on later rows, so the list may be read twice.
    if first.invitees or first.seating.has_repeats:
        seating = make_seating(officers=first.seating.officers, addresses=first.seating.addresses)
        roster = read(make_reader(seating, uses=first.uses, members=first.members), table)
    roster.listed.sort(key=lambda listed: listed.row)
    return replace(roster, names={person.id: person.name for person in people})


def _start_roster(reader: _Reader, table: Table, columns: Columns, rows: Sequence[Row]) -> Standings:
    """Note what is not used, and read whatever is above the headings."""
    reader.roster = Roster(
        was_read=True,
        unused=columns.unused,
        unheaded=columns.unheaded,
        unheaded_cells=[(row.number, row[at]) for row in rows for at in columns.unheaded if row[at]],
        end_columns=tuple(
            columns.headings[at]
            for at, kind in enumerate(columns.kinds)
            if kind == END and any(row[at] for row in rows)
        ),
        hidden_rows=table.hidden_rows,
        other_sheets=table.other_sheets,
        comments=tuple((at, "".join(columns.headings[at : at + 1]), rows) for at, rows in table.comments),
    )
    standings = Standings(columns, date.fromisoformat(reader.now) if reader.now else None, reader.dates)
    standings.enter_section(table.title)
    reader.heading = table.title
    for row in columns.titles:
        reader.skip(row, standings)
    return standings


def _read_own_rows(reader: _Reader, table: Table) -> Roster:
    columns, jobs = read_jobs(table.rows, reader.has_name)
    runs = reader.find_runs(table.rows, columns)
    standings = _start_roster(reader, table, columns, [job.row for job in jobs])
    reader.roster.organisations = reader.answers.organisations if reader.answers else ()
    for job in jobs:
        if job.row.number in runs:
            for number, other in enumerate(runs[job.row.number]):
                reader.read_other_job(other, number)
        elif job.names:
            reader.read_job(job, columns)
        else:
            reader.skip(job.row, standings)
    for number, other in reader.find_others(table.rows, columns):
        reader.read_other_job(other, number)
    return reader.roster


def _read_rows(reader: _Reader, table: Table) -> Roster:
    places = reader.places
    lines = attach_roles(drop_markers(table.rows), reader.is_role_line) if places.copies else table.rows
    choose_columns = partial(
        columns_of,
        is_place=reader.is_only_place,
        is_person=reader.people.is_named,
        has_known_surname=reader.people.has_known_surname,
        needs_place=not places.ordinary,
    )
    columns, rows = choose_columns(lines)
    if runs := reader.find_runs(rows, columns):
        columns, _ = choose_columns([line for line in lines if line.number not in runs])
        rows = tuple(row for row in rows if row not in columns.titles)
    standings = _start_roster(reader, table, columns, rows)
    finder = RoleFinder(places, columns, reader.people)
    for written in rows:
        if written.number in runs:
            for number, other in enumerate(runs[written.number]):
                reader.read_other(other, number * _ROLES_EACH)
            continue
        whole = reader.move_name(written, columns)
        for number, moved in enumerate([whole] if reader.answers is None else separate_people(whole, columns)):
            row, role = finder.read(clear_others(moved, columns, reader.people))
            role = reader.match_organisation(row, columns, role)
            if reader.is_heading(row, columns, role):
                reader.skip(moved, standings)
            else:
                reader.read(row, moved, standings, role, number * _ROLES_EACH)
    for number, other in reader.find_others(table.rows, columns):
        reader.read_other(other, number)
    reader.roster.drop_second_entries()
    return reader.roster


@dataclass(slots=True)
class _Reader:
    """Reads rows into a roster. Clear rows become entries, and unclear rows become questions."""

    places: KnownPlaces
    people: KnownPeople
    said: Mapping[str, str]
    now: str
    owners: Mapping[str, str]
    seating: Seating
    uses: dict[str, set[str]] = field(default_factory=dict)
    """The names beside each address, without titles or accents."""
    members: set[str] = field(default_factory=set)
    """The addresses of members and attendees who aren't in Slack."""
    invitees: dict[str, str] = field(default_factory=dict)
    """Each person who could take part by email, by address, as the first of their rows spells them."""
    dates: FileDates = field(default_factory=FileDates)
    shareable: Collection[Place] = ()
    answers: ListAnswers | None = None
    trusts_titles: bool = True
    """Whether an exact title says what part its person takes."""
    is_preview: bool = False
    roster: Roster = field(default_factory=Roster)
    asked: set[str] = field(default_factory=set)
    """The field names of the questions so far."""
    heading: str = ""
    """The heading that the current row is under."""
    seen: set[str] = field(default_factory=set)
    """The member IDs and plain names of the people in the rows so far."""
    within: set[tuple[int, str]] = field(default_factory=set)
    """Each row's names and addresses that are listed under other words, such as "Ann Lee" in "Ann Lee MP"."""
    repeats: Counter[str] = field(default_factory=Counter)

    @property
    def suggests(self) -> bool:
        """Return whether to suggest likely matches. With very many questions, the list itself should be fixed."""
        count, known = len(self.roster.questions), max(len(self.people.names), len(self.places.all))
        return count < MAX_SUGGESTED and (count + len(self.members & self.invitees.keys())) * known < _MAX_COMPARISONS

    def is_place(self, cell: str) -> bool:
        is_titled = bool(self.places.alike(cell) or self.places.called(cell))
        return is_titled or (bool(self.places.copies) and is_bare_role(cell, self.places))

    def is_only_place(self, cell: str) -> bool:
        return self.is_place(cell) and not self.people.find_all(cell)

    def is_role_line(self, line: str) -> bool:
        return is_bare_role(line, self.places) and not self.people.find_all(line)

    def has_name(self, text: str) -> bool:
        return bool(self.people.called(text))

    def move_name(self, row: Row, columns: Columns) -> Row:
        """Separate a name from a role that shares its cell, or swap the two if each is in the other's column."""
        person, place = columns.person, columns.place
        if person is None or place is None or self.people.is_named(row[person]) or "@" in row[person] + row[place]:
            return row
        cells = [*row.cells, *[""] * (max(person, place) + 1 - len(row.cells))]
        in_name, in_role = (find_names(cells[at], self.has_name) for at in (person, place))
        if len(in_role) == 1 and not in_name and (not cells[person] or self.is_place(cells[person])):
            role = ", ".join(filter(None, (remove_name(cells[place], in_role[0]), cells[person])))
            cells[person], cells[place] = in_role[0], role
        elif len(in_name) == 1 and not cells[place] and self.is_place(role := remove_name(cells[person], in_name[0])):
            cells[person], cells[place] = in_name[0], role
        else:
            return row
        return replace(row, cells=tuple(cells))

    def read_job(self, job: Job, columns: Columns, first: int = 0) -> None:
        """Give each person in a row who takes part a role with its title. An officer who only attends needs none."""
        name, email = " / ".join(filter(None, job.names)), " ".join(job.addresses)
        row = Row(job.row.number, ("", name, email), job.row.struck | job.row.partly_struck)
        groups = self._divide(() if is_nobody(name) and not email else self._list_people(row, _PLAIN))
        offices = (place for text in job.texts for place in self.places.called(text) if place[0] is PlaceKind.OFFICE)
        office, title = next(offices, None), ", ".join(job.texts)
        words = quote_row(job.row, columns, [*job.names, *job.texts]) if len(job.names) == 1 else ""
        for number, named in enumerate(groups, start=first):
            self.within |= {(row.number, address) for _, address in named if address}
            claim = Claim(row.number, " / ".join(who or address for who, address in named), part=number)
            if (part := self._ask_part(row, claim, title, words)) is None:
                continue
            remarks = split_roles(find_aside(" ".join(job.row.cells), claim.name)) if groups[1:] else job.remarks
            role = OwnRole(
                at=claim.at,
                name=claim.name,
                part=part,
                texts=tuple(job.texts),
                organisation=job.organisation,
                remarks=tuple(remarks),
                title=self._read_typed_title(claim) if claim.name else "",
            )
            place = office if office and part is Part.ATTENDS else role.place
            self.roster.own_roles += [role] if place == role.place else []
            if (since := self._parse_start(row.number, "".join(job.dates[:1]))) is not None:
                self._add_people(Entry(row=row.number, place=place, since=since), named, role.at)
                self._add_office(office, self.roster.held(place), row.number, since)

    def read_other_job(self, other: Other, number: int) -> None:
        row, texts = Row(other.row, (other.words,)), [other.title] if other.title else []
        self.read_job(Job(row=row, names=[other.name], addresses=[other.email], texts=texts), Columns(), number)

    def read_other(self, other: Other, number: int) -> None:
        if self.places.ordinary and other.title and not self.is_place(other.title):  # "(unwell)" is not a new role.
            words = other.words if other.title in other.words else " · ".join(filter(None, (other.words, other.title)))
            other = other._replace(title="", words=words)
        finder = RoleFinder(self.places, _PLAIN, self.people)
        row, role = finder.read(Row(other.row, (other.title, other.name, other.email)))
        self.read_people(row, _PLAIN, role, "" if other.words == other.name else other.words, number)

    def find_runs(self, rows: Sequence[Row], columns: Columns) -> dict[int, list[Other]]:
        """Return the runs of names in a list that is not a table with headings, where each person is asked about."""
        if self.trusts_titles or sum(map(bool, columns.headings)) > 1:
            return {}
        return find_runs([row for row in rows if not (row.struck or row.partly_struck)], self.people, self.is_place)

    def find_others(self, rows: Sequence[Row], columns: Columns) -> Iterator[tuple[int, Other]]:
        """Yield each person who is named but has no row, with a number that is unique in the row that names them."""
        self.heading = ""
        others = list_others(rows, columns, self.people, self.is_place) if self.answers is not None else ()
        for number, other in enumerate(others):
            is_new = self.seen.isdisjoint(self.people.called(other.name) or [plain_name(other.name)])
            if is_new and (other.row, other.email or other.name) not in self.within:
                yield _FIRST_OTHER + number * _ROLES_EACH, other

    def _ask_part(self, row: Row, claim: Claim, title: str, words: str) -> Part | None:
        """List someone, and return the answer about them. Return None if there is none yet, or they are left out."""
        name = "" if claim.is_vacant or is_nobody(claim.name) else claim.name
        words, is_struck = " · ".join(filter(None, (self.heading, words))), bool(row.struck or row.partly_struck)
        identity = repr((name, folded(title), words, is_struck))
        self.repeats[identity] += 1
        key = hashlib.sha256(f"{identity}{self.repeats[identity]}".encode()).hexdigest()[:12]
        answer = self.answers.parts.get(key) if self.answers else None
        part, people = Part(answer) if answer else None, self._see(name)
        self.within.add((row.number, self.people.find_alone(name)))
        self.roster.listed.append(
            Listed(
                key=key,
                row=row.number,
                name=name,
                title=title,
                words=words,
                is_struck=is_struck,
                people=people,
                part=part,
            )
        )
        return None if part is Part.LEFT_OUT else part

    def _see(self, name: str) -> tuple[str, ...]:
        """Note that a name has a row, and return the people who have that name."""
        people = self.people.called(name) or self._find_within(name)
        self.seen |= {*people, plain_name(name)}
        return people

    def _divide(self, named: tuple[Named, ...]) -> list[tuple[Named, ...]]:
        """Return each of a cell's people alone if all have whole names, or else the cell as one."""
        if len(named) > 1 and all(self.has_name(who) or is_whole_name(who) for who, _ in named):
            return [(person,) for person in named]
        return [named]

    def match_organisation(self, row: Row, columns: Columns, role: Role) -> Role:
        """Give a row the role of its organisation, unless its title names one role or is the ordinary members'."""
        is_titled = len(self.places.called(role.called)) == 1 and not self.places.alike(role.called)
        if (is_titled and len(self.places.called(row[columns.place])) == 1) or (
            role.kind is Kind.ORDINARY and role.title
        ):
            return role
        places = self.places.organisations.find_places(row, columns, role.title if is_titled else "")
        is_exact = any(map(self.places.is_title, split_roles(row[columns.place])))
        return Role(kind=Kind.KNOWN, called=row[columns.place], is_exact=is_exact, places=places) if places else role

    def is_heading(self, row: Row, columns: Columns, role: Role) -> bool:
        """Tell whether a row is a title, a note or a row of headings, and so names no role and no one."""
        called, name = row[columns.place], columns.name(row)
        cells = [cell for cell in row.cells if cell]
        if not cells:
            return True
        if self._starts_non_voting(cells):
            return True
        if self.people.is_named(name) or self.places.is_title(called) or (role.places and len(cells) > 1):
            return False
        if self.people.called(name.partition(" (")[0]):
            return False
        if section_standing(cells[0]) and (len(cells) == 1 or all(map(column_kind, cells[1:]))):
            return True
        if self.places.copies and len(cells) == 1 and (is_group_heading(cells[0]) or column_kind(cells[0])):
            return not role.title or not name
        says_vacant = is_nobody(name) and any(map(str.isalpha, name))
        is_vacancy = says_vacant and (role.kind is Kind.ORDINARY or self._has_preset(row, columns, role))
        if is_vacancy or self.is_place(called) or (len(cells) == 1 and self.people.is_named(called)):
            return False
        is_repeat = any(columns.headings) and len(cells) > 1 and all(map(column_kind, (called, name)))
        return is_repeat or (is_nobody(name) and not row[columns.email])

    def _starts_non_voting(self, cells: Sequence[str]) -> bool:
        """Recognise a heading such as "Observers", also where a note or column headings are beside it."""
        if not any(map(is_non_voting_heading, cells)) or any(map(self.people.is_named, cells)):
            return False
        if self.is_place(cells[0]):  # A vacant role such as "Observer" is not a heading.
            return len(cells) == 1 and cells[0].casefold().rstrip(":").endswith(("s", "attendance", "ion"))
        return all(says_non_voting(cell) or column_kind(cell) for cell in cells) and not any(map(self.is_place, cells))

    def skip(self, row: Row, standings: Standings) -> None:
        """Note a row that names no one, and any heading in it."""
        cells = [cell for cell in row.cells if cell]
        self.roster.left_out.append((row.number, " · ".join(cells)))
        heading = next((cell for cell in cells if section_standing(cell)), cells[0] if len(cells) == 1 else "")
        standings.enter_section(heading)
        if heading and (self.roster.listed or section_standing(heading)):  # The list's own title is not repeated.
            self.heading = heading

    def read(self, row: Row, written: Row, standings: Standings, role: Role, first: int) -> None:
        """Read a row by the answers about its people or, in a file, by its title."""
        columns = standings.columns
        name, who = columns.name(row), columns.name(row) or row[columns.email] or row[columns.place]
        sign = self._find_sign(written, standings, role) if self.trusts_titles else None
        if sign and sign.standing in {Standing.LEFT, Standing.DEPUTY}:
            (self.roster.former if sign.standing is Standing.LEFT else self.roster.deputies).append((row.number, who))
            self._see(name)
        elif self.answers is not None and (sign or not (self.trusts_titles and role.is_exact)):
            self.read_people(row, columns, role, quote_row(written, columns, [name, role.title or role.called]), first)
        elif sign and not (is_nobody(name) and not row[columns.email]):
            code = "row-standing-unclear" if sign.words else "row-struck-out"
            code = "row-non-voting" if sign.standing is Standing.NON_VOTING else code
            self._ask(
                str(row.number), "standing", (), code=code, name=who[:_MAX_QUOTED], words=sign.words[:_MAX_QUOTED]
            )
        else:
            self.read_people(row, columns, role if role.is_exact else replace(role, kind=Kind.ASKED), None, first)

    def _find_sign(self, row: Row, standings: Standings, role: Role) -> Sign | None:
        """Return any reason why a row's title can't be taken as the answer."""
        columns = standings.columns
        plain = {columns.place} if self.places.is_title(row[columns.place]) else set()
        plain |= {columns.person, columns.first, columns.last} if self.people.is_named(columns.name(row)) else set()
        no_vote = standings.find_non_voting_words(row, plain)
        has_vote = role.kind is Kind.OWN or self._has_vote(role)
        return standings.sign_in(row, plain) or (Sign(Standing.NON_VOTING, no_vote) if no_vote and has_vote else None)

    def _has_vote(self, role: Role) -> bool:
        return any(map(self.places.is_voting_seat, role.places)) if role.places else self.places.has_vote(role.called)

    def read_people(self, row: Row, columns: Columns, role: Role, words: str | None, first: int) -> None:
        """Give each of a row's people a place. With `words` to show, each first needs an answer about their vote."""
        name, email = columns.name(row), row[columns.email]
        is_vacant = is_nobody(name) and not email
        named = () if is_vacant else self._list_people(row, columns)
        has_room = role.places[0] in self.places.copies if role.places else self.places.alike(role.called)
        groups = self._divide(named) if has_room or self.answers is not None else [named]
        title = self.places.get_title(role.title if role.kind is Kind.ORDINARY else role.title or role.called)
        for number, people in enumerate(groups, start=first):
            who, address = people[0] if len(people) == 1 else (name, email)
            claim, answered = Claim(row.number, who or address or name, is_vacant, number), role
            if words is None:
                self._see(who)
            elif self.seating.can_add_roles or not is_vacant:  # A vacancy can add a seat, so it needs a tick too.
                if (part := self._ask_part(row, claim, title, words)) is None:
                    continue
                answered = replace(role, part=part)
            if not is_vacant and (typed := self._read_typed_title(claim)):
                answered = self._retitle(answered, claim, typed)
            for extra, each in enumerate(self._split_role(answered) if len(named) == 1 else [answered]):
                claim = claim._replace(part=number + extra)
                self._read_claim(row, columns, each, claim, written=(who, address), named=people)

    def _read_typed_title(self, claim: Claim) -> str:
        """Offer to change a person's office or title, and return what was typed for it, if anything."""
        self.roster.retitlable[claim.at] = claim.name
        if (typed := self.said.get(f"{TITLE}.{claim.at}")) is None:
            return ""
        finding = Finding(code="list-unanswered", met=False, facts={"name": claim.name}, reading="entry")
        self.roster.questions.append(Doubt(at=claim.at, about=TITLE, finding=finding, answer=typed))
        return clean_text(typed)

    def _retitle(self, role: Role, claim: Claim, typed: str) -> Role:
        """Read a typed title as if the row had it. It changes no answer about a vote, and gives none."""
        _, new = RoleFinder(self.places, _PLAIN, self.people).read(Row(claim.row, (typed, claim.name, "")))
        return replace(new, part=role.part) if role.part or new.is_exact else replace(new, kind=Kind.ASKED)

    def _split_role(self, role: Role) -> list[Role]:
        """Return a row's role, or one for each of the two that its title seems to name."""
        if role.places or self.is_place(role.called) or not self.suggests:
            return [role]
        roles = []
        for place in self.places.titles.find_two(role.called):
            is_voteless = role.part is Part.VOTES and self.places.suits(place, Part.MEMBER)  # The other has the vote.
            roles.append(replace(role, one_of_two=place, part=Part.MEMBER if is_voteless else role.part))
        return roles or [role]

    def _has_preset(self, row: Row, columns: Columns, role: Role) -> bool:
        return self.answers is not None and self._find_closest(row, columns, role) is not None

    def _find_closest(self, row: Row, columns: Columns, role: Role) -> Place | None:
        if not self.suggests:
            return None
        personal = {columns.person, columns.first, columns.last, columns.email}
        beside = " ".join(cell for at, cell in enumerate(row.cells) if at not in personal)
        place = role.one_of_two or self.places.titles.find_closest(role.called or role.title, beside)
        return place if place and self.places.suits(place, role.part) else None

    def _read_claim(
        self, row: Row, columns: Columns, role: Role, claim: Claim, *, written: Named, named: tuple[Named, ...]
    ) -> None:
        name, email = written
        person, namesake = ("", "") if claim.is_vacant else self._identify(row.number, name, email, role)
        role = self.seating.settle(self.roster, role, claim)
        matches = self.seating.find_places(self.roster, role, claim, person)
        if matches is None:
            self._add_office(role.office, person if person in self.people.names else "", row.number, "")
            self.roster.repeated.append((row.number, claim.name))
            return
        alike = () if role.kind is Kind.ASKED else self.places.alike(role.called)
        if not matches and alike and alike[0] in self.shareable:
            matches = (alike[0],)  # The role is full, so the question is whether to make room.
        if not matches and claim.is_vacant and (alike or role.kind is not Kind.KNOWN):
            self.roster.left_out.append((row.number, " · ".join(filter(None, row.cells))))
            return
        self.roster.states_vacancy |= claim.is_vacant and bool(name)
        if len(matches) == 1:
            place = matches[0]
        elif (chosen := self._ask_place(claim, role, matches, self._find_closest(row, columns, role))) is None:
            return
        elif self.seating.has_copy(chosen, person):
            self.roster.repeated.append((row.number, claim.name))
            return
        else:
            place = self.seating.find_free(self.places.copies.get(chosen, ())) or chosen
        self.seating.take(self.roster, place, claim, person)
        since = self._parse_start(row.number, row[columns.since])
        if since is None:
            return
        entry = Entry(row=row.number, place=place, since=since)
        if namesake:
            self._add_entry(entry, namesake, claim.at)
        else:
            self._add_people(entry, named, claim.at)
        self._add_office(role.office, self.roster.held(place), row.number, since)

    def _add_office(self, office: Place | None, member: str, row: int, since: str) -> None:
        if office and member:
            self.roster.enter(Entry(row=row, place=office, people=(member,), since=since))

    def _add_people(self, entry: Entry, named: tuple[Named, ...], at: str) -> None:
        if not named:
            self._add_entry(entry, "", at)
        elif len(named) > 1 and entry.place[0] is not PlaceKind.OFFICE:
            self._ask_holder(entry, named, at)
        else:
            for number, (person_name, email) in enumerate(named):
                self._add_person(entry, person_name, email, f"{at}.{number}" if number else at)

    def _identify(self, row: int, name: str, email: str, role: Role) -> tuple[str, str]:
        """Return what tells a row's person from others, and their invitee if they only share a name with someone here.

        Two rows with the name of one person in Slack, and different addresses, may be two people. So may two names
        with one address.
        """
        written, _ = addresses_in(name)
        bare = written[0][0] if len(written) == 1 else name
        address = " ".join(address.lower() for _, address in written or addresses_in(email)[0])
        people = self.people.called(bare) if self.places.copies else ()
        if len(people) != 1:
            return address and f"{plain_name(_tidy_name(bare))} {address}", ""
        if not address or not (role.kind is not Kind.KNOWN or self._has_vote(role)):
            return people[0], ""
        rows = self.seating.addresses.setdefault(people[0], {})
        rows.setdefault(address, row)
        if len(rows) == 1:
            return people[0], ""
        invitees = {other: invitee for other in rows if (invitee := self._make_invitee(bare, other, is_member=True))}
        at = str(max(rows.values()))
        if f"namesake.{at}" not in self.asked:
            self._ask(at, "namesake", (*invitees.values(), people[0]), code="row-namesake", name=bare)
        answer = self.said.get(f"namesake.{at}")
        if answer is None:  # Until it is answered, each row keeps a seat.
            return (people[0] if rows[address] == min(rows.values()) else address), ""
        return (address, answer) if answer == invitees.get(address) else (people[0], "")

    def _ask_place(self, claim: Claim, role: Role, matches: tuple[Place, ...], closest: Place | None) -> Place | None:
        """Ask which place a row means. Return None if that is unanswered, or the row is to be left out."""
        called = (role.title or role.called) if role.kind is Kind.ASKED else (role.called or role.title)
        alike = self.places.alike(called)
        near = self.places.near(called) if self.suggests else ()
        preset = None
        if closest and (closest in matches or not matches) and not alike:
            near = (closest, *near)
            preset = ":".join(closest) if self.is_preview else None
        code = "row-place-several" if matches else "row-place-unknown"
        if not called:
            code = "row-place-missing"
        if role.one_of_two:
            code = "row-two-roles"
        facts: dict[str, Fact] = {"name": called, "near": near[0][1] if near else "none"}
        if not called:
            facts = {"name": claim.name}
        if role.kind is Kind.ASKED and role.part and (alike or role.places or self.places.called(called)):
            code = "row-place-unsuited"
            facts = {"name": called, "part": role.part.value}
        elif alike and role.kind is not Kind.ASKED:
            code = "row-places-full"
            facts = {"name": called, "count": len(alike)}
        likely = [f"{kind}:{ident}" for kind, ident in matches or near] if self.suggests else []
        known = self.places.by_choice
        offered = dict.fromkeys((*likely, *self.places.choices))
        choices = tuple(choice for choice in offered if choice in known and self.places.suits(known[choice], role.part))
        answer = self._ask(claim.at, "place", choices, preset, code=code, **facts)
        return known[answer] if answer and answer in choices else None

    def _parse_start(self, row: int, cell: str) -> str | None:
        """Parse a start date to ISO, or "" if there is none. Return None if it is invalid and not yet corrected."""
        if is_nobody(cell):
            return ""
        day = self.dates.read(cell) or read_month(cell)
        if day is None and self.places.ordinary and not list_day_readings(cell):
            self.roster.undated.append((row, cell))  # "Ex officio", or only a year
            return ""
        if day is None:
            return self._ask(str(row), "day", (), code="row-day-unreadable", name=cell)
        if self.now and day.isoformat() > self.now:
            return self._ask(str(row), "day", (), code="row-day-ahead", day=day.isoformat())
        return day.isoformat()

    def _list_people(self, row: Row, columns: Columns) -> tuple[tuple[str, str], ...]:
        """Return the (name, email) of each person in a row. An address beside a name belongs to that name."""
        name = columns.name(row)
        written, rest = addresses_in(name)
        if written:
            is_another = _AND.match(rest) is not None
            others = [rest] if self.people.called(rest) else apart(_AND.sub("", rest)) if is_another else ()
            return (*((_AND.sub("", who), email) for who, email in written), *((who, "") for who in others))
        beside, _ = addresses_in(row[columns.email])
        if not name:
            return beside
        next_cell = row[columns.person + 1] if columns.person is not None else ""
        if not self.people.called(name) and self.people.called(f"{next_cell} {name}"):
            return ((f"{next_cell} {name}", ""),)  # Llewellyn, Carys: where a comma separates the cells too
        has_pronouns = "/" in name and apart(readings(name)[-1]) == readings(name)[-1:]
        names = (name,) if self.people.called(name) or has_pronouns else apart(name)
        if not any(map(self.has_name, names)) and len(whole := find_names(name, self.has_name)) > 1:
            names = tuple(whole)
        emails = [email for _, email in beside]
        if has_stray_words(row[columns.email]):  # The whole cell is not a usable address, so it is asked about.
            emails = [" ".join(row[columns.email].split())] * len(names)
        return tuple(zip(names, emails if len(emails) == len(names) else [""] * len(names), strict=True))

    def _add_person(self, entry: Entry, name: str, email: str, at: str) -> None:
        """Give a place to the named person, or ask who is meant. `at` identifies the row and the person in it."""
        matches = self.people.called(name or email.partition("@")[0]) or self._find_within(name)
        near = matches or (self.people.near(name) if self.suggests else ())
        must_act = self.answers is not None and entry.place == self.places.signatory
        office = entry.place[0] is PlaceKind.OFFICE and not must_act
        if not office and not matches:  # The address may have a colleague's name in it, although the row has another.
            near = tuple(dict.fromkeys((*near, *self.people.called(email.partition("@")[0]))))
        outside = (name or straighten(email), straighten(email))
        address = straighten(email).lower()
        if name and email:
            self.uses.setdefault(address, set()).add(plain_name(_tidy_name(name)))
        if len(matches) == 1 and name:
            self._add_entry(entry, matches[0], at)
            return
        invitee = "" if matches else self._make_invitee(name, address, is_member=not office)
        is_shared = bool(invitee) and len(self.uses[address] | self._get_owner(address)) > 1
        by_email = (invitee,) if invitee and not is_shared else ()
        choices = (*near, *by_email, *([OUTSIDE] if office and email else []))
        answer: str | None
        if email and (office or not matches) and not to_sendable(email):
            answer = self._ask(at, "person", near, code="row-email-undeliverable", email=email)
        elif is_shared and not office:
            answer = self._ask(at, "person", near, code="row-email-taken", email=email)
        elif office and email and not near:
            usual = invitee if by_email and address in self.members else OUTSIDE
            answer = (
                self._ask(at, "person", choices, usual, code="row-officer-outside", name=name) if by_email else usual
            )
        elif by_email and self.people.names and (not near or address in self.owners) and not office:
            answer = invitee
        elif len(matches) > 1:
            answer = self._ask(at, "person", choices, code="row-person-several", name=name, count=len(matches))
        else:
            names = ", ".join(self.people.names[ident] for ident in near) or "none"
            code = "row-person-outside" if email and not office and not invitee else "row-person-unknown"
            answer = self._ask(at, "person", choices, code=code, name=name or email, near=names)
        self._add_entry(entry, answer, at, outside)

    def _find_within(self, text: str) -> tuple[str, ...]:
        """Return who is named in a cell such as "Ann Lee (job share)", unless it starts with another name."""
        names = find_names(text, self.has_name)
        if len(names) != 1 or (text.partition(names[0])[0].rstrip().endswith(("(", ":")) and "(" in text):
            return ()
        return self.people.called(names[0])

    def _make_invitee(self, name: str, address: str, *, is_member: bool) -> str:
        """Return how someone would be seated by email, or "" if the row lacks a usable name or address."""
        invitee = format_invitee(_tidy_name(name), address)
        if is_nobody(name) or not is_usable(invitee):
            return ""
        if is_member:
            self.members.add(address)
        return self.invitees.setdefault(address, invitee)

    def _get_owner(self, address: str) -> set[str]:
        return {plain_name(self.owners[address])} if address in self.owners else set()

    def _ask_holder(self, entry: Entry, named: tuple[tuple[str, str], ...], at: str) -> None:
        """Ask which of several people named in a row holds the role."""
        near = self.people.near if self.suggests and len(named) <= _MAX_SHARING else lambda _: ()
        choices = dict.fromkeys(ident for name, _ in named for ident in self.people.called(name) or near(name))
        names = " / ".join(name or email for name, email in named)
        known = [ident for name in find_names(names, self.has_name) for ident in self.people.called(name)]
        is_only_name = self.is_preview and len(known) == 1 and known[0] in choices
        preset = known[0] if is_only_name else None
        self._add_entry(entry, self._ask(at, "person", tuple(choices), preset, code="row-two-people", name=names), at)

    def _add_entry(self, entry: Entry, person: str | None, at: str, outside: tuple[str, str] = ("", "")) -> None:
        """Add an entry to the roster, asking first if an earlier row gave the place to someone else.

        `person` is None while a question about them is unanswered, and nothing is added until then. `at` identifies the
        row in questions. `outside` is the name and email address of someone outside Slack.
        """
        if person is None or self.roster.is_sharing(entry.place, person):
            return
        held = self.roster.held(entry.place)
        answer = self._ask_if_taken(entry.place, "" if person == NOBODY else person, at)
        if answer == BOTH:
            entry = self.roster.share(entry, at)
            answer = person
        elif held and answer == held and (person != held or not entry.since):
            return  # The earlier row stands, with its date.
        if answer == OUTSIDE:
            self.roster.enter(replace(entry, outside=(outside,)))
        elif answer is not None:
            self.roster.enter(replace(entry, people=(answer,) if answer not in {"", NOBODY} else ()))

    def _ask_if_taken(self, place: Place, person: str, at: str) -> str | None:
        """Return who has a place: this row's person, unless an earlier row differs and an answer says otherwise."""
        held = self.roster.held(place)
        both = (BOTH,) if place in self.shareable else ()
        if place not in self.roster.entered or held == person or not (held or both):
            return person
        about = "holder" if f"person.{at}" in self.asked else "person"
        choices = (*filter(None, (held, person)), *both)
        if not held:
            return self._ask(at, about, choices, code="row-place-vacant")
        return self._ask(at, about, choices, code="row-place-taken", name=self.people.names.get(held, held))

    def _ask(
        self, at: str, about: str, choices: tuple[str, ...], usual: str | None = None, /, *, code: str, **facts: Fact
    ) -> str | None:
        """Record a question about a row, and return its answer, or `usual` if it has none yet."""
        finding = Finding(code=code, met=False, facts={"row": int(at.partition(".")[0]), **facts}, reading="entry")
        answer = self.said.get(f"{about}.{at}", usual)
        if (answer == BOTH or code in _CLASHES or about == "place") and answer not in {*choices, NOBODY}:
            answer = None  # It was given before a row's role or vote was changed.
        if about == "day" and f"day.{at}" in self.asked:  # The people in one row share its date.
            return answer
        self.asked.add(f"{about}.{at}")
        self.roster.states_vacancy |= about in {"person", "holder"} and answer == NOBODY
        self.roster.questions.append(Doubt(at=at, about=about, finding=finding, choices=choices, answer=answer))
        return answer


def _tidy_name(name: str) -> str:
    """Drop pronouns and honours, and put a surname that is written first (`Lee, Ann`) last."""
    before, comma, _ = name.partition(",")
    return readings(before if comma and " " in before.strip() and name.rsplit(maxsplit=1)[-1].isupper() else name)[-1]


@dataclass(frozen=True, slots=True, kw_only=True)
class PeopleQuery:
    """A query to parse the member list `text` for the body described by `key`, `terms` and `fill`."""

    act: Act
    key: str
    text: str
    terms: Mapping[str, Any]
    fill: Mapping[str, Any]


def people_in(tx: Transaction, query: PeopleQuery) -> Roster:
    """Parse a member list, with a question for each unclear row.

    The roster is empty if the body already exists or its terms are invalid.
    """
    if tx.body_by_key(query.key) is not None:
        return Roster()
    try:
        terms = read_terms(query.terms, query.fill)
    except TermsError:  # Adoption reports this with more detail.
        return Roster()
    today = tx.now().astimezone(ZoneInfo(terms.time_zone)).date().isoformat()
    return read_roster(query.text, terms, tx.everybody(), now=today, owners=read_owners(tx))
