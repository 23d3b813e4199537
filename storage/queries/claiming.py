"""Leases outbox messages to senders: oldest first, one per recipient, and each to only one sender.

Redraws have a queue of their own, so that however many there are, no other message waits for them. In it, those that
hide words come first.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Select, and_, bindparam, case, exists, func, literal_column, or_, select, tuple_, update

from storage import tables as t
from storage.database.connection import DbConnection, Sql
from storage.facts import OutboxMessage, PersonKind
from storage.queries.outbox import PENDING, TABLE

_COLUMNS = (
    *("team", "id", "key", "kind", "body", "to", "decision", "data", "reminder", "attempts"),
    *("tried_at", "sent_channel", "sent_ts", "version", "taken", "sent_hash", "redraw", "turn"),
)
FRONT_SIZE = 64
"""How many of the oldest messages to try before searching the backlog recipient by recipient.

If a long backlog is for a few recipients, all the oldest messages may be blocked, so the search is needed. If many
recipients have one message each, the search is the slower way.
"""
REDRAWS_PER_PLACE = 4
"""How many redraws to look at for each one that is wanted, because several may be for the same recipient."""
MAX_DELAY = timedelta(minutes=15)
"""No lease or hold on a recipient lasts longer. One that ends later was set before the clock went back."""
_now, _far = (bindparam(name, type_=TABLE.c.ready_at.type) for name in ("now", "far"))
_queue_order = (TABLE.c.ready_at, TABLE.c.number)
_other = TABLE.alias("other")
_of_recipient = (_other.c.team == TABLE.c.team, _other.c.to == TABLE.c.to)
_ZERO: Any = literal_column("0")
_is_posted = TABLE.c.redraw == _ZERO
_ahead = and_(_other.c.redraw == _ZERO, tuple_(_other.c.ready_at, _other.c.number) < tuple_(*_queue_order))
_claimable = select(TABLE.c.number, *[TABLE.c[name] for name in _COLUMNS]).where(
    TABLE.c.state == PENDING,
    TABLE.c.ready_at <= _now,
    or_(TABLE.c.leased_until.is_(None), TABLE.c.leased_until <= _now, TABLE.c.leased_until > _far),
    ~exists().where(*_of_recipient, _other.c.leased_until > _now, _other.c.leased_until <= _far),
)


def _lock_oldest(query: Select[Any]) -> Sql:
    return query.order_by(*_queue_order).limit(bindparam("most")).with_for_update(skip_locked=True, of=TABLE)


def _first_per_recipient() -> Any:
    """Build a recursive query for each recipient's first pending message, with one index seek per recipient."""
    pending = select(TABLE.c.number).where(TABLE.c.state == PENDING, _is_posted)
    pending = pending.order_by(TABLE.c.team, TABLE.c.to, *_queue_order).limit(literal_column("1"))
    head = select(pending.scalar_subquery().label("number")).cte("head", recursive=True)
    previous = TABLE.alias("passed")
    next_recipient = pending.where(TABLE.c.team == previous.c.team, TABLE.c.to > previous.c.to).correlate(previous)
    next_team = pending.where(TABLE.c.team > previous.c.team).correlate(previous)
    after = func.coalesce(next_recipient.scalar_subquery(), next_team.scalar_subquery())
    return head.union_all(select(after).join_from(head, previous, previous.c.number == head.c.number))


_oldest = (
    select(TABLE.c.number)
    .where(TABLE.c.state == PENDING, TABLE.c.ready_at <= _now, _is_posted)
    .order_by(*_queue_order)
    .limit(FRONT_SIZE)
)
_FROM_FRONT = _lock_oldest(
    _claimable.where(
        TABLE.c.number.in_(_oldest.correlate(None)),
        ~exists().where(*_of_recipient, _other.c.state == PENDING, _ahead),
    )
)
_BY_RECIPIENT = _lock_oldest(_claimable.where(TABLE.c.number.in_(select(_first_per_recipient().c.number))))
_is_redraw = and_(TABLE.c.redraw > _ZERO, TABLE.c.turn >= _ZERO)
"""Every turn passes. SQLite chooses the index of redraws only if its first column has a condition."""
_REDRAWS = _lock_oldest(_claimable.where(_is_redraw).order_by(TABLE.c.turn, TABLE.c.redraw))
_people = t.table_of(t.People).c
_outside = select(_people.team, _people.id).where(_people.kind == literal_column(f"'{PersonKind.OUTSIDE.value}'"))
_is_email = or_(tuple_(TABLE.c.team, TABLE.c.to).in_(_outside), TABLE.c.kind == literal_column("'minutes-copy'"))
_EMAILS = _lock_oldest(
    _claimable.where(_is_email, _is_posted, ~exists().where(*_of_recipient, _other.c.state == PENDING, _ahead))
)
_SELECT_RETRIED_EMAILS = select(TABLE.c.team, TABLE.c.why, TABLE.c.tried_at).where(
    TABLE.c.state == PENDING, TABLE.c.tried_at.is_not(None), _is_email
)
_LEASE = (
    update(TABLE)
    .where(TABLE.c.number == bindparam("by_number"))
    .values(
        leased_until=bindparam("leased_until"),
        attempts=TABLE.c.attempts + 1,
        tried_at=func.coalesce(TABLE.c.tried_at, _now),
        taken=TABLE.c.taken + 1,
    )
)


_SELECT_BACKLOG = select(
    func.count(), func.min(case((_is_posted, TABLE.c.ready_at)), type_=TABLE.c.ready_at.type)
).where(TABLE.c.state == PENDING, TABLE.c.ready_at <= _now)
_SELECT_NEXT_DUE = select(func.min(TABLE.c.ready_at, type_=TABLE.c.ready_at.type)).where(
    TABLE.c.state == PENDING, TABLE.c.ready_at > _now
)
_SELECT_BY_KEY = select(*[TABLE.c[name] for name in _COLUMNS]).where(
    TABLE.c.team == bindparam("team"), TABLE.c.key == bindparam("key")
)
_to_recipient = select(*[TABLE.c[name] for name in _COLUMNS]).where(
    TABLE.c.team == bindparam("team"), TABLE.c.to == bindparam("to")
)
_SELECT_BY_ID = _to_recipient.where(TABLE.c.id == bindparam("id"))
_SELECT_ABOUT = _to_recipient.where(
    TABLE.c.body == bindparam("body"), func.coalesce(TABLE.c.decision, literal_column("''")) == bindparam("about")
).order_by(TABLE.c.number.desc())
_SELECT_SENT = _to_recipient.where(TABLE.c.decision == bindparam("decision"), TABLE.c.sent_ts != "").order_by(
    TABLE.c.number.desc()
)


def find_message(link: DbConnection, team: str, key: str) -> OutboxMessage | None:
    """Return the message with this key, whatever its state."""
    row = link.row(_SELECT_BY_KEY, team=team, key=key)
    return None if row is None else _read_message(row)


def find_message_to(link: DbConnection, team: str, to: str, ident: str) -> OutboxMessage | None:
    row = link.row(_SELECT_BY_ID, team=team, to=to, id=ident)
    return None if row is None else _read_message(row)


def list_messages_to(link: DbConnection, team: str, to: str, body: str, decision: str | None) -> list[OutboxMessage]:
    """Return a recipient's messages in a body about one decision, or about none, newest first."""
    return [_read_message(row) for row in link.rows(_SELECT_ABOUT, team=team, to=to, body=body, about=decision or "")]


def list_sent_messages(link: DbConnection, team: str, to: str, decision: str) -> list[OutboxMessage]:
    return [_read_message(row) for row in link.rows(_SELECT_SENT, team=team, to=to, decision=decision)]


def _read_message(row: Sequence[Any]) -> OutboxMessage:
    return OutboxMessage(**{**dict(zip(_COLUMNS, row, strict=True)), "body": row[4] or ""})


def claim(
    link: DbConnection,
    *,
    limit: int,
    now: datetime,
    lease: timedelta,
    only_emails: bool = False,
    redraws: int | None = None,
    meeting_redraws: int = 0,
) -> list[OutboxMessage]:
    """Lease up to `limit` ready messages, oldest first and at most one per recipient.

    Redraws take only the places that are left, and no more than `redraws` of them. If the first is about a meeting,
    others about that meeting can bring the number to `meeting_redraws`, even past `limit`. They share a read.
    """
    times = {"now": now, "far": now + MAX_DELAY}
    rows = link.rows(_EMAILS if only_emails else _FROM_FRONT, **times, most=limit)
    if len(rows) < limit and not only_emails:
        rows = link.rows(_BY_RECIPIENT, **times, most=limit)
    messages = [_lease(link, row, now, lease) for row in rows]
    room = min(limit - len(messages), limit if redraws is None else redraws)
    if room > 0 and not only_emails:
        most = max(room, meeting_redraws)
        rows = link.rows(_REDRAWS, **times, most=most * REDRAWS_PER_PLACE)
        messages += [_lease(link, row, now, lease) for row in _choose_redraws(rows, room)[:most]]
    return messages


def _choose_redraws(rows: Sequence[Sequence[Any]], room: int) -> list[Sequence[Any]]:
    """Return one row for each recipient: the first `room`, and then those about the same meeting as the first."""
    by_recipient: dict[tuple[str, str], tuple[Sequence[Any], OutboxMessage]] = {}
    for row in rows:
        message = _read_message(row[1:])
        by_recipient.setdefault((message.team, message.to), (row, message))
    candidates = list(by_recipient.values())
    chosen = [row for row, _ in candidates[:room]]
    if candidates and (meeting := get_meeting_key(candidates[0][1])):
        chosen += [row for row, message in candidates[room:] if get_meeting_key(message) == meeting]
    return chosen


def get_meeting_key(message: OutboxMessage) -> tuple[str, str] | None:
    """Return the workspace and ID of a message's meeting. None if it has none, or is about a decision."""
    meeting = message.data.get("meeting")
    return (message.team, str(meeting)) if meeting and not message.decision else None


def _lease(link: DbConnection, row: Sequence[Any], now: datetime, lease: timedelta) -> OutboxMessage:
    link.change(_LEASE, by_number=row[0], leased_until=now + lease, now=now)
    message = _read_message(row[1:])
    return replace(message, attempts=message.attempts + 1, taken=message.taken + 1)


def list_retried_emails(link: DbConnection) -> list[tuple[str, str, datetime]]:
    """Return the workspace, cause of failure and first attempt of each email that is waiting to be tried again."""
    return [(row[0], row[1], row[2]) for row in link.rows(_SELECT_RETRIED_EMAILS)]


def backlog(link: DbConnection, now: datetime) -> tuple[int, datetime | None]:
    """Return the number of pending messages that are due, and when the oldest that is no redraw became due."""
    row = link.row(_SELECT_BACKLOG, now=now)
    return (0, None) if row is None else (row[0], row[1])


def next_message_at(link: DbConnection, now: datetime) -> datetime | None:
    """Return when the next delayed message becomes due, or None if there is none."""
    row = link.row(_SELECT_NEXT_DUE, now=now)
    return None if row is None else row[0]
