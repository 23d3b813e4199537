"""Queries for daily digests: their reminders, their stored lines and their delivery status."""

from collections.abc import Mapping
from datetime import date, datetime

from sqlalchemy import bindparam, or_, select, text

from storage import tables as t
from storage.database.connection import Upsert
from storage.facts.acts import ASKING, REQUESTS
from storage.facts.base import table_of
from storage.facts.digests import Reminder, Shown, Standing, ToldLine
from storage.queries.next_check import NextCheckQueries

_line_columns = tuple(name for name in ToldLine.field_names if name != "number")
_r, _l, _outbox = table_of(Reminder).c, table_of(ToldLine).c, table_of(t.Outbox).c

_INSERT_REMINDER = Upsert(
    lambda insert: (
        insert(table_of(Reminder))
        .values({name: bindparam(name) for name in Reminder.field_names})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "body", "duty", "kind", "rung_on", "person"])
    )
)
_SELECT_REMINDERS = (
    Reminder.select()
    .where(_r.person == bindparam("person"), _r.day >= bindparam("first"), _r.day <= bindparam("last"))
    .order_by(_r.number)
)
_LOCK_MESSAGE = (
    select(_outbox.state, _outbox.data)
    .where(_outbox.team == bindparam("team"), _outbox.key == bindparam("key"))
    .with_for_update()
)
_PENDING = "pending"
_INSERT_LINE = Upsert(
    lambda insert: (
        insert(table_of(ToldLine))
        .values({name: bindparam(name) for name in _line_columns})
        .inline()
        .on_conflict_do_nothing(index_elements=["team", "person", "day", "body", "duty", "kind"])
    )
)
_SELECT_BODY_LINES = (
    ToldLine.select()
    .where(_l.body == bindparam("body"), _l.day >= bindparam("owed_since"))
    .where(or_(_l.day >= bindparam("first"), _l.shown == Shown.OWED))
    .order_by(_l.day, _l.number)
)
_SELECT_SETTLED_LINES = (
    ToldLine.select()
    .where(_l.person == bindparam("person"), _l.day >= bindparam("first"), _l.day <= bindparam("last"))
    .where(_l.shown == Shown.SETTLED)
    .order_by(_l.due, _l.number)
)
_SELECT_STATUS = select(_outbox.sent_ts, _outbox.leased_until, _outbox.attempts).where(
    _outbox.team == bindparam("team"), _outbox.key == bindparam("key")
)


_SELECT_READY_AT = select(_outbox.ready_at).where(_outbox.team == bindparam("team"), _outbox.key == bindparam("key"))
_SELECT_REQUEST_DATA = select(_outbox.key, _outbox.data).where(
    _outbox.team == bindparam("team"), _outbox.decision == bindparam("decision"), text(REQUESTS)
)
_SELECT_SENT_REQUESTS = (
    select(_outbox.key, _outbox.sent_ts)
    .where(_outbox.team == bindparam("team"), _outbox.decision == bindparam("decision"), text(ASKING))
    .where(_outbox.to == bindparam("person"), _outbox.sent_ts != "")
)


class DigestQueries(NextCheckQueries):
    """Transaction methods for reminders and digests."""

    def enter_reminder(self, reminder: Reminder) -> bool:
        """Add a reminder to a person's digest. Return False, and write nothing, if it has been added before."""
        self._own(reminder.team)
        values = {name: getattr(reminder, name) for name in Reminder.field_names}
        return self._link.change(_INSERT_REMINDER, **values) == 1

    def reminders(self, person: str, first: date, last: date) -> tuple[Reminder, ...]:
        """Return the reminders in a person's digests from day `first` to day `last`, in the order they were added."""
        return self._all(Reminder, _SELECT_REMINDERS, person=person, first=first, last=last)

    def waiting_message(self, key: str) -> tuple[bool, Mapping[str, object]]:
        """Return whether the outbox message with this key can be added to (it is pending or absent), and its data.

        A pending message is locked, so that it is not sent before this transaction ends.
        """
        row = self._link.row(_LOCK_MESSAGE, team=self.team, key=key)
        return (True, {}) if row is None else (row[0] == _PENDING, row[1])

    def posted_at(self, key: str) -> datetime | None:
        """Return when the message with this key became due or was last refreshed, or None if there is no message."""
        row = self._link.row(_SELECT_READY_AT, team=self.team, key=key)
        return None if row is None else row[0]

    def request_data(self, decision: str) -> dict[str, Mapping[str, object]]:
        """Return the data of each request to sign, confirm or break a tie in a decision, by message key."""
        return {row[0]: row[1] for row in self._link.rows(_SELECT_REQUEST_DATA, team=self.team, decision=decision)}

    def sent_requests(self, decision: str, person: str) -> dict[str, str]:
        """Return Slack's timestamp of each request about a decision that a person has been sent, by message key."""
        return {
            row[0]: row[1]
            for row in self._link.rows(_SELECT_SENT_REQUESTS, team=self.team, decision=decision, person=person)
        }

    def add_told(self, line: ToldLine) -> None:
        """Store a digest line. Storing the same line again does nothing."""
        self._own(line.team)
        self._link.change(_INSERT_LINE, **{name: getattr(line, name) for name in _line_columns})

    def told_in(self, body: str, first: date, owed_since: date | None = None) -> tuple[ToldLine, ...]:
        """Return a body's lines in everyone's digests from day `first` on.

        With `owed_since`, also return the lines from that earlier day on that are still shown as outstanding.
        """
        return self._all(ToldLine, _SELECT_BODY_LINES, body=body, first=first, owed_since=owed_since or first)

    def settled_lines(self, person: str, first: date, last: date) -> tuple[ToldLine, ...]:
        """Return the lines of a person's digests for these days that were settled after sending, by due time."""
        return self._all(ToldLine, _SELECT_SETTLED_LINES, person=person, first=first, last=last)

    def show_line(self, number: int, shown: Shown) -> None:
        """Set how a digest line is shown."""
        changes = {"shown": shown}
        self._update(ToldLine, number, **changes)  # type: ignore[arg-type]  # its column is a number

    def standing(self, key: str) -> Standing | None:
        """Return whether a message has been sent and whether it is being sent now, or None if there is no message.

        An expired lease does not count as being sent.
        """
        row = self._link.row(_SELECT_STATUS, team=self.team, key=key)
        if row is None:
            return None
        return Standing(sent=bool(row[0]), busy=row[1] is not None and row[1] > self.now(), is_tried=row[2] > 0)
