"""Queries for people, bodies and their terms, and for who holds each seat, attendee's place and office."""

import hashlib
import json
from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from sqlalchemy import bindparam, delete, insert, select

from storage import tables as t
from storage.canonical import canonical
from storage.database.batch_reads import among, listed
from storage.database.connection import Sql, Upsert
from storage.facts import Body, Person
from storage.facts.base import table_of
from storage.queries.scope import TransactionScope
lazy from bot.rules.terms.reading import read_terms

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.terms.parts import Terms

_seats, _attend, _offices, _terms, _names = map(table_of, (t.Seats, t.Attendances, t.Offices, t.Terms, t.FormerNames))

_PUT_PERSON = Upsert(
    lambda insert: (
        (row := insert(table_of(Person)).values({n: bindparam(n) for n in Person.field_names}))
        .inline()
        .on_conflict_do_update(
            index_elements=["team", "id"],
            set_={n: row.excluded[n] for n in Person.field_names if n not in ("team", "id")},
        )
    )
)
_SELECT_PEOPLE = Person.select().where(among(table_of(Person).c.id))
_SELECT_BY_KEY = Body.select().where(table_of(Body).c.key == bindparam("key"))
_SELECT_BY_CHANNEL = (
    Body.select().where(table_of(Body).c.channel == bindparam("channel")).order_by(table_of(Body).c.key)
)
_SELECT_BODIES = Body.select().order_by(table_of(Body).c.key)
_PUT_NAME = insert(_names).values({c.name: bindparam(c.name) for c in _names.c}).inline()
_SELECT_NAMES_AT = (
    select(_names.c.person, _names.c.name)
    .where(_names.c.team == bindparam("team"), among(_names.c.person), _names.c.until > bindparam("at"))
    .order_by(_names.c.until.desc())
)
_PUT_TERMS = Upsert(
    lambda insert: (
        insert(_terms)
        .values(team=bindparam("team"), sha=bindparam("sha"), words=bindparam("words"))
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "sha"])
    )
)
_SELECT_TERMS = select(_terms.c.words).where(_terms.c.team == bindparam("team"), _terms.c.sha == bindparam("sha"))


def _prepare_upsert(table: Any, place: str) -> Sql:
    """Build an upsert that puts a person in one of a body's places, replacing any current holder."""
    return Upsert(
        lambda insert: (
            (row := insert(table).values({c.name: bindparam(c.name) for c in table.c}))
            .inline()
            .on_conflict_do_update(index_elements=["team", "body", place], set_={"person": row.excluded.person})
        )
    )


def _select_for_body(table: Any, place: str) -> Sql:
    conditions = (table.c.team == bindparam("team"), table.c.body == bindparam("body"))
    return select(table.c[place], table.c.person).where(*conditions).order_by(table.c[place])


def _select_for_person(table: Any, place: str) -> Sql:
    conditions = (table.c.team == bindparam("team"), table.c.person == bindparam("person"))
    return select(table.c.body, table.c[place]).where(*conditions).order_by(table.c.body, table.c[place])


_PUT_SEAT, _SELECT_HOLDERS, _SELECT_SEATS = (
    _prepare_upsert(_seats, "seat"),
    _select_for_body(_seats, "seat"),
    _select_for_person(_seats, "seat"),
)
_PUT_ATTENDEE, _SELECT_ATTENDEES = _prepare_upsert(_attend, "attendee"), _select_for_body(_attend, "attendee")
_SELECT_OFFICERS, _SELECT_OFFICES = _select_for_body(_offices, "office"), _select_for_person(_offices, "office")
_INSERT_OFFICER = Upsert(
    lambda insert: (
        insert(_offices)
        .values({c.name: bindparam(c.name) for c in _offices.c})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "body", "office", "person"])
    )
)
_DELETE_OFFICER = delete(_offices).where(*[column == bindparam(column.name) for column in _offices.c])


@lru_cache(maxsize=512)
def _parse_terms(words: str) -> Terms:
    document = json.loads(words)
    return read_terms(document["terms"], document["fill"])


class PeopleQueries(TransactionScope):
    """Transaction methods for bodies and people."""

    def put_person(self, person: Person) -> None:
        """Store a person, or update their stored details."""
        self._own(person.team)
        self._link.change(_PUT_PERSON, **{n: getattr(person, n) for n in Person.field_names})

    def rename(self, person: str, name: str, until: datetime) -> None:
        """Record a person's former name, and the time until which they had it."""
        self._link.change(_PUT_NAME, team=self.team, person=person, name=name, until=until)

    def name_at(self, person: Person, at: datetime) -> str:
        """Return the name that a person had at a given time."""
        return self.names_at([person], at)[person.id]

    def names_at(self, people: Iterable[Person], at: datetime) -> dict[str, str]:
        """Return the names that these people had at a given time, keyed by ID."""
        names = {person.id: person.name for person in people}
        return names | dict(self._link.rows(_SELECT_NAMES_AT, team=self.team, alike=listed(names), at=at))

    def person(self, person: str) -> Person | None:
        return self.get(Person, person)

    def people(self, ids: Iterable[str]) -> dict[str, Person]:
        """Return the known people among these IDs, keyed by ID."""
        ids = dict.fromkeys(ids)
        if self._link.remembers:  # A batch remembers each person, for the page's other lists.
            self.together("people", ids)
            return {ident: person for ident in ids if (person := self.person(ident)) is not None}
        found = {person.id: person for person in self._all(Person, _SELECT_PEOPLE, alike=listed(ids))} if ids else {}
        return {ident: found[ident] for ident in ids if ident in found}

    def body(self, body: str) -> Body | None:
        return self.get(Body, body)

    def body_by_key(self, key: str) -> Body | None:
        if self._link.remembers:  # Pages that batch their reads list every body anyway.
            return next((body for body in self._all(Body, _SELECT_BODIES) if body.key == key), None)
        return self._one(Body, _SELECT_BY_KEY, key=key)

    def body_in_channel(self, channel: str) -> Body | None:
        """Return the body that uses a channel. If several share it, return the first by key."""
        return self._one(Body, _SELECT_BY_CHANNEL, channel=channel)

    def bodies(self) -> tuple[Body, ...]:
        """Return the bodies in the workspace, sorted by key. A read leaves out those that are paused for its person."""
        bodies = self._remember(self._all(Body, _SELECT_BODIES))
        if self.act.paused and not self._writing:
            return tuple(body for body in bodies if body.id not in self.act.paused)
        return bodies

    def put_terms(self, data: Mapping[str, object], fill: Mapping[str, object]) -> str:
        """Store terms with the values that fill their blanks, and return their SHA-256 in hex.

        Identical terms are stored only once.
        """
        words = canonical({"terms": data, "fill": fill})
        sha = hashlib.sha256(words).hexdigest()
        self._link.change(_PUT_TERMS, team=self.team, sha=sha, words=words.decode())
        return sha

    def terms(self, sha: str) -> Terms:
        """Return the parsed terms with this hash. Raises LookupError if the workspace has none."""
        cached = self._link.known.get(f"terms/{self.team}/{sha}")
        if cached is None:
            row = self._link.row(_SELECT_TERMS, team=self.team, sha=sha)
            if row is None:
                raise LookupError(f"no terms {sha} in this workspace")
            cached = self._link.known[f"terms/{self.team}/{sha}"] = _parse_terms(row[0])
        terms: Terms = cached
        return terms

    def appoint(self, body: str, seat: str, person: str | None) -> None:
        """Put a person in a seat. None leaves the seat vacant."""
        self._link.change(_PUT_SEAT, team=self.team, body=body, seat=seat, person=person)

    def holders(self, body: str) -> dict[str, str | None]:
        """Map each of a body's seats to its holder, or to None if it is vacant."""
        return dict(self._link.rows(_SELECT_HOLDERS, team=self.team, body=body))

    def attend(self, body: str, attendee: str, person: str) -> None:
        self._link.change(_PUT_ATTENDEE, team=self.team, body=body, attendee=attendee, person=person)

    def attendees(self, body: str) -> dict[str, str]:
        return dict(self._link.rows(_SELECT_ATTENDEES, team=self.team, body=body))

    def name_officer(self, body: str, office: str, person: str) -> None:
        """Add a person to an office. Several people may hold the same office."""
        self._link.change(_INSERT_OFFICER, team=self.team, body=body, office=office, person=person)

    def release_officer(self, body: str, office: str, person: str) -> None:
        self._link.change(_DELETE_OFFICER, team=self.team, body=body, office=office, person=person)

    def officers(self, body: str, office: str) -> tuple[str, ...]:
        return tuple(p for o, p in self._link.rows(_SELECT_OFFICERS, team=self.team, body=body) if o == office)

    def seats_of(self, person: str) -> tuple[tuple[str, str], ...]:
        """Return the `(body, seat)` pairs that a person holds."""
        return tuple((body, seat) for body, seat in self._link.rows(_SELECT_SEATS, team=self.team, person=person))

    def offices_of(self, person: str) -> tuple[tuple[str, str], ...]:
        """Return the `(body, office)` pairs that a person holds."""
        return tuple((body, office) for body, office in self._link.rows(_SELECT_OFFICES, team=self.team, person=person))
