"""Queries for standing interests, annual confirmations and interests declared on agenda items."""

from collections.abc import Iterable
from datetime import date, datetime

from sqlalchemy import bindparam, insert, select

from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import Confirms
from storage import tables as t
from storage.database.connection import Upsert
from storage.facts.base import table_of
from storage.facts.interests import Confirmation, Interest, InterestEnd, ItemConflict, Round
from storage.queries.log import AuditLogQueries

ADOPTED = "setup:body:adopted"
_i, _r, _c = table_of(Interest).c, table_of(Round).c, table_of(Confirmation).c
_asked, _events, _heads = map(table_of, (t.Asked, t.Events, t.Heads))

_one = Interest.select().where(_i.id == bindparam("by"))
_LOCK_INTEREST = _one.with_for_update()
_is_current = (_i.body == bindparam("body"), _i.ended == InterestEnd.STANDS)
_SELECT_CURRENT = {
    person: (
        Interest.select()
        .where(*_is_current)
        .where(*([_i.person == bindparam("person")] if person else []))
        .order_by(_i.number)
    )
    for person in (False, True)
}
_SELECT_ENDED = Interest.select().where(_i.body == bindparam("body"), _i.ended == InterestEnd.ENDED).order_by(_i.number)
_SELECT_LATEST_ROUND = (
    Round.select().where(_r.body == bindparam("body"), _r.confirms == bindparam("confirms")).order_by(_r.due_on.desc())
)
_ADD_ROUND = Upsert(
    lambda insert: (
        insert(table_of(Round))
        .values({n: bindparam(n) for n in Round.field_names})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "body", "confirms", "due_on"])
    )
)
_INSERT_ASKED = insert(_asked).values({c.name: bindparam(c.name) for c in _asked.c}).inline()
_SELECT_ASKED = (
    select(_asked.c.person)
    .where(_asked.c.team == bindparam("team"), _asked.c.round == bindparam("round"))
    .order_by(_asked.c.person)
)
_SELECT_MEETING_CONFLICTS = (
    ItemConflict.select()
    .where(table_of(ItemConflict).c.meeting == bindparam("meeting"))
    .order_by(table_of(ItemConflict).c.number)
)
_SELECT_BODY_CONFLICTS = (
    ItemConflict.select()
    .where(table_of(ItemConflict).c.body == bindparam("body"))
    .order_by(table_of(ItemConflict).c.number)
)
_SELECT_CONFIRMATIONS = {
    asked: (
        Confirmation.select()
        .where(_c.body == bindparam("body"))
        .where(*([_c.round == bindparam("asked")] if asked else []))
        .order_by(_c.number)
    )
    for asked in (False, True)
}
_adoption = _events.alias()
_SELECT_FIRST_ADOPTION = (
    select(_events.c.at)
    .join(_heads, (_heads.c.team == _events.c.team) & (_heads.c.origin == _events.c.origin))
    .where(
        _heads.c.team == bindparam("team"),
        _heads.c.origin == bindparam("origin"),
        _events.c.seq
        == select(_adoption.c.seq)
        .where(_adoption.c.team == _heads.c.team, _adoption.c.origin == _heads.c.origin, _adoption.c.type == ADOPTED)
        .order_by(_adoption.c.seq)
        .limit(1)
        .scalar_subquery(),
    )
)


class InterestQueries(AuditLogQueries):
    """Transaction methods for interests and annual confirmations."""

    def lock_interest(self, interest: str) -> Interest | None:
        """Return an interest, locking it against concurrent changes until this transaction commits."""
        if not (self._writing and self._link.locks_rows):
            return self.get(Interest, interest)
        return self._one(Interest, _LOCK_INTEREST, by=interest)

    def interests(self, body: str, person: str | None = None) -> tuple[Interest, ...]:
        """Return the current declarations in a body, optionally for one person, oldest first."""
        return self._all(Interest, _SELECT_CURRENT[person is not None], body=body, person=person)

    def interests_ended(self, body: str) -> tuple[Interest, ...]:
        """Return the interests that a body's members declared and later reported as ended."""
        return self._all(Interest, _SELECT_ENDED, body=body)

    def end_interest(self, interest: str, why: InterestEnd, at: datetime, on: date | None) -> None:
        """Mark a declaration as no longer current. `on` is the interest's last day."""
        ended = {"ended": why, "ended_at": at, "ends_on": on}
        self._update(Interest, interest, **ended)

    def add_round(self, made: Round, people: Iterable[str]) -> bool:
        """Store a round of annual confirmations and the people asked. Return False if the round already exists."""
        self._own(made.team)
        if not self._link.change(_ADD_ROUND, **{n: getattr(made, n) for n in Round.field_names}):
            return False
        for person in people:
            self._link.change(_INSERT_ASKED, team=self.team, round=made.id, person=person)
        return True

    def latest_round(self, body: str, confirms: Confirms) -> Round | None:
        """Return a body's latest round of one kind of confirmation, or None if there has been none."""
        return self._one(Round, _SELECT_LATEST_ROUND, body=body, confirms=confirms)

    def asked(self, made: str) -> tuple[str, ...]:
        """Return the people who were asked in the round with this ID."""
        return tuple(person for (person,) in self._link.rows(_SELECT_ASKED, team=self.team, round=made))

    def told_of_round(self, made: str, at: datetime) -> None:
        """Record that the chair has been told who missed a round's deadline."""
        self._update(Round, made, told_at=at)

    def confirmations(self, body: str, asked: str | None = None) -> tuple[Confirmation, ...]:
        """Return a body's confirmations, oldest first. `asked` limits them to the round with that ID."""
        return self._all(Confirmation, _SELECT_CONFIRMATIONS[asked is not None], body=body, asked=asked)

    def item_conflicts(self, meeting: str, item: str | None = None) -> tuple[ItemConflict, ...]:
        """Return the interests declared on a meeting's agenda items, or on one item, oldest first."""
        conflicts = self._all(ItemConflict, _SELECT_MEETING_CONFLICTS, meeting=meeting)
        return tuple(conflict for conflict in conflicts if item in (None, conflict.item))

    def item_conflicts_of(self, body: str) -> tuple[ItemConflict, ...]:
        """Return every interest ever declared on a body's agenda items."""
        return self._all(ItemConflict, _SELECT_BODY_CONFLICTS, body=body)

    def rule_item_conflict(self, conflict: str, ruling: Ruling, by: str, at: datetime) -> None:
        """Record the ruling on an interest in an agenda item, replacing any earlier ruling."""
        ruled = {"ruling": ruling, "ruled_by": by, "ruled_at": at}
        self._update(ItemConflict, conflict, **ruled)

    def adopted_at(self, body: str) -> datetime | None:
        """Return when a body first adopted its terms, according to its audit log. None if the log does not say."""
        key = f"adopted/{self.team}/{body}"
        if key not in self._link.known:
            row = self._link.row(_SELECT_FIRST_ADOPTION, team=self.team, origin=self.origin(body))
            if row is None:
                return None
            self._link.known[key] = row[0]
        at: datetime = self._link.known[key]
        return at
