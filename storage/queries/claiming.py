"""Who sends what next: one message a recipient, the oldest first, each to one program only."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Select, and_, bindparam, case, exists, func, literal_column, or_, select, tuple_, update

from storage.database.connection import DbConnection, Prepared
from storage.facts import OutboxMessage
from storage.queries.outbox import PENDING, TABLE

_NAMES = (
    *("team", "id", "key", "kind", "body", "to", "decision", "data", "reminder", "attempts"),
    *("tried_at", "sent_channel", "sent_ts", "version", "taken"),
)
LOOKED_AT = 64
"""Messages that are looked at before a backlog is gone through by recipients.

Of a long backlog to few people the oldest may all have to wait for their turn; where many are owed one each, going
through them all would take longer.
"""
MAX_DELAY = timedelta(minutes=15)
"""No lease and no rest is longer. One that ends later was given by a clock that has been set back since."""
_now, _far = (bindparam(name, type_=TABLE.c.ready_at.type) for name in ("now", "far"))
_in_turn = (TABLE.c.ready_at, TABLE.c.number)
_other = TABLE.alias("other")
_of_recipient = (_other.c.team == TABLE.c.team, _other.c.to == TABLE.c.to)
_ahead = tuple_(_other.c.ready_at, _other.c.number) < tuple_(*_in_turn)
_ready = select(TABLE.c.number, *[TABLE.c[name] for name in _NAMES]).where(
    TABLE.c.state == PENDING,
    TABLE.c.ready_at <= _now,
    or_(TABLE.c.leased_until.is_(None), TABLE.c.leased_until <= _now, TABLE.c.leased_until > _far),
    ~exists().where(*_of_recipient, _other.c.leased_until > _now, _other.c.leased_until <= _far),
)


def _taken_up(found: Select[Any]) -> Prepared:
    return Prepared(found.order_by(*_in_turn).limit(bindparam("most")).with_for_update(skip_locked=True, of=TABLE))


def _heads() -> Any:
    """The first message owed to each recipient, found by one step through the index for each of them."""
    owed = select(TABLE.c.number).where(TABLE.c.state == PENDING)
    owed = owed.order_by(TABLE.c.team, TABLE.c.to, *_in_turn).limit(literal_column("1"))
    head = select(owed.scalar_subquery().label("number")).cte("head", recursive=True)
    passed = TABLE.alias("passed")
    next_here = owed.where(TABLE.c.team == passed.c.team, TABLE.c.to > passed.c.to).correlate(passed)
    next_team = owed.where(TABLE.c.team > passed.c.team).correlate(passed)
    after = func.coalesce(next_here.scalar_subquery(), next_team.scalar_subquery())
    return head.union_all(select(after).join_from(head, passed, passed.c.number == head.c.number))


_oldest = (
    select(TABLE.c.number)
    .where(TABLE.c.state == PENDING, TABLE.c.ready_at <= _now)
    .order_by(*_in_turn)
    .limit(LOOKED_AT)
)
_FRONT = _taken_up(
    _ready.where(
        TABLE.c.number.in_(_oldest.correlate(None)),
        ~exists().where(*_of_recipient, _other.c.state == PENDING, _ahead),
    )
)
_HEADS = _taken_up(_ready.where(TABLE.c.number.in_(select(_heads().c.number))))
_TAKE = Prepared(
    update(TABLE)
    .where(TABLE.c.number == bindparam("by_number"))
    .values(
        leased_until=bindparam("leased_until"),
        attempts=TABLE.c.attempts + 1,
        tried_at=func.coalesce(TABLE.c.tried_at, _now),
        taken=TABLE.c.taken + 1,
        state=case((and_(TABLE.c.reminder.is_(True), TABLE.c.sent_ts == ""), "taken"), else_="pending"),
    )
)


_BACKLOG = Prepared(
    select(func.count(), func.min(TABLE.c.ready_at, type_=TABLE.c.ready_at.type)).where(
        TABLE.c.state == PENDING, TABLE.c.ready_at <= _now
    )
)
_NEXT = Prepared(
    select(func.min(TABLE.c.ready_at, type_=TABLE.c.ready_at.type)).where(
        TABLE.c.state == PENDING, TABLE.c.ready_at > _now
    )
)
_OF_KEY = Prepared(
    select(*[TABLE.c[name] for name in _NAMES]).where(
        TABLE.c.team == bindparam("team"), TABLE.c.key == bindparam("key")
    )
)


def parcel_of(link: DbConnection, team: str, key: str) -> OutboxMessage | None:
    """The message that was owed under this key, whatever became of it."""
    row = link.row(_OF_KEY, team=team, key=key)
    return None if row is None else OutboxMessage(**{**dict(zip(_NAMES, row, strict=True)), "body": row[4] or ""})


def claim(link: DbConnection, *, limit: int, now: datetime, lease: timedelta) -> list[OutboxMessage]:
    """Take the parcels that are ready, for as long as the lease: one a recipient, the oldest first.

    A reminder is marked as taken for good: it is sent at most once. One that stands is drawn anew as often as need be.
    """
    found = link.rows(_FRONT, now=now, far=now + MAX_DELAY, most=limit)
    if len(found) < limit:
        found = link.rows(_HEADS, now=now, far=now + MAX_DELAY, most=limit)
    parcels = []
    for number, *said in found:
        row = dict(zip(_NAMES, said, strict=True))
        link.change(_TAKE, by_number=number, leased_until=now + lease, now=now)
        row |= {"body": row["body"] or "", "attempts": row["attempts"] + 1, "taken": row["taken"] + 1}
        parcels.append(OutboxMessage(**row))
    return parcels


def backlog(link: DbConnection, now: datetime) -> tuple[int, datetime | None]:
    """How many parcels are overdue, and since when the oldest is."""
    row = link.row(_BACKLOG, now=now)
    return (0, None) if row is None else (row[0], row[1])


def coming(link: DbConnection, now: datetime) -> datetime | None:
    """When the next parcel that waits for its time is ready; None where none waits."""
    row = link.row(_NEXT, now=now)
    return None if row is None else row[0]
