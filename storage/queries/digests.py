"""Digests: which reminders went into whose, what their lines said, which are settled since, and how each stands."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime

from sqlalchemy import bindparam, or_, select, text

from storage import tables as t
from storage.database.connection import Prepared
from storage.facts.digests import Reminder, Shown, Standing, ToldLine
from storage.queries.next_check import NextCheckQueries
from storage.queries.row_mapper import RowMapper
from storage.tables.digests import Reminders, ToldLines
from storage.tables.ledger import ASKING, REQUESTS

REMINDERS, LINES = RowMapper(Reminder, Reminders, by="number"), RowMapper(ToldLine, ToldLines, by="number")
_given = tuple(name for name in LINES.names if name != "number")
_r, _l, _outbox = REMINDERS.table.c, LINES.table.c, t.table_of(t.Outbox).c

_ENTER = Prepared(
    lambda insert: (
        insert(REMINDERS.table)
        .values({name: bindparam(name) for name in REMINDERS.names})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "body", "duty", "kind", "rung_on", "person"])
    )
)
_ENTERED = Prepared(
    REMINDERS.select()
    .where(_r.person == bindparam("person"), _r.day >= bindparam("first"), _r.day <= bindparam("last"))
    .order_by(_r.number)
)
_PARCEL = Prepared(
    select(_outbox.state, _outbox.data)
    .where(_outbox.team == bindparam("team"), _outbox.key == bindparam("key"))
    .with_for_update()
)
_PENDING = "pending"
_ADD = Prepared(
    lambda insert: (
        insert(LINES.table)
        .values({name: bindparam(name) for name in _given})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "person", "day", "body", "duty", "kind"])
    )
)
_OF_BODY = Prepared(
    LINES.select()
    .where(_l.body == bindparam("body"), _l.day >= bindparam("owed_since"))
    .where(or_(_l.day >= bindparam("first"), _l.shown == Shown.OWED))
    .order_by(_l.day, _l.number)
)
_SETTLED = Prepared(
    LINES.select()
    .where(_l.person == bindparam("person"), _l.day >= bindparam("first"), _l.day <= bindparam("last"))
    .where(_l.shown == Shown.SETTLED)
    .order_by(_l.due, _l.number)
)
_STANDING = Prepared(
    select(_outbox.sent_ts, _outbox.leased_until).where(
        _outbox.team == bindparam("team"), _outbox.key == bindparam("key")
    )
)


_POSTED = Prepared(select(_outbox.ready_at).where(_outbox.team == bindparam("team"), _outbox.key == bindparam("key")))
_DATA = Prepared(
    select(_outbox.key, _outbox.data).where(
        _outbox.team == bindparam("team"), _outbox.decision == bindparam("decision"), text(REQUESTS)
    )
)
_SENT_REQUESTS = Prepared(
    select(_outbox.key, _outbox.sent_ts)
    .where(_outbox.team == bindparam("team"), _outbox.decision == bindparam("decision"), text(ASKING))
    .where(_outbox.to == bindparam("person"), _outbox.sent_ts != "")
)


class DigestQueries(NextCheckQueries):
    """The part of a transaction that knows reminders, and what digests said."""

    def enter_reminder(self, reminder: Reminder) -> bool:
        """Enter a rung into somebody's digest; False, and nothing is written, where it was entered before."""
        self._own(reminder.team)
        given = {name: getattr(reminder, name) for name in REMINDERS.names}
        return self._link.change(_ENTER, **given) == 1

    def reminders(self, person: str, first: date, last: date) -> tuple[Reminder, ...]:
        """What was entered into somebody's digests of some days, in the order in which it was entered."""
        return self._all(REMINDERS, _ENTERED, person=person, first=first, last=last)

    def waiting_parcel(self, key: str) -> tuple[bool, Mapping[str, object]]:
        """Whether a parcel may still be added to, and its data. One that waits is not sent before this act is over."""
        row = self._link.row(_PARCEL, team=self.team, key=key)
        return (True, {}) if row is None else (row[0] == _PENDING, row[1])

    def posted_at(self, key: str) -> datetime | None:
        """From when on a message was owed, or was last drawn anew; None: there is none under this key."""
        row = self._link.row(_POSTED, team=self.team, key=key)
        return None if row is None else row[0]

    def request_data(self, decision: str) -> dict[str, Mapping[str, object]]:
        """Return the data of each request to sign, confirm or break a tie in a decision, by message key."""
        return {row[0]: row[1] for row in self._link.rows(_DATA, team=self.team, decision=decision)}

    def sent_requests(self, decision: str, person: str) -> dict[str, str]:
        """Return Slack's timestamp of each request about a decision that a person has been sent, by message key."""
        return {
            row[0]: row[1] for row in self._link.rows(_SENT_REQUESTS, team=self.team, decision=decision, person=person)
        }

    def add_told(self, line: ToldLine) -> None:
        """Keep what a line says; the same line again is nothing new."""
        self._own(line.team)
        self._link.change(_ADD, **{name: getattr(line, name) for name in _given})

    def told_in(self, body: str, first: date, owed_since: date | None = None) -> tuple[ToldLine, ...]:
        """The lines of one body in everybody's digests, from a day on; from an earlier day on those told as owed."""
        return self._all(LINES, _OF_BODY, body=body, first=first, owed_since=owed_since or first)

    def settled_lines(self, person: str, first: date, last: date) -> tuple[ToldLine, ...]:
        """What was settled after somebody's digests of some days were sent, by when it was due."""
        return self._all(LINES, _SETTLED, person=person, first=first, last=last)

    def show_line(self, number: int, shown: Shown, *, late: bool | None = None) -> None:
        """Set how a digest line is shown. Without `late`, that flag is left as it is."""
        changes = {"shown": shown} if late is None else {"shown": shown, "late": late}
        LINES.update(self._link, self.team, number, changes)  # type: ignore[arg-type]  # its column is a number

    def standing(self, key: str) -> Standing | None:
        """How a message stands; None: there is none. A lease that has run out by now ended with whoever had it."""
        row = self._link.row(_STANDING, team=self.team, key=key)
        if row is None:
            return None
        return Standing(sent=bool(row[0]), busy=row[1] is not None and row[1] > self.now())
