"""Schedules each body's periodic check. One is due at its planned time, or once the body's audit log has grown."""

from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import bindparam, func, or_, select, text, update

from storage import tables as t
from storage.database.connection import DbConnection
from storage.queries.log import AuditLogQueries

_heads = t.table_of(t.Heads)
_BODY_KEY = (_heads.c.team, _heads.c.body)
_PLANNED = (
    select(*_BODY_KEY)
    .where(text("body IS NOT NULL"), _heads.c.look_at <= bindparam("now"))
    .order_by(_heads.c.look_at)
    .limit(bindparam("most"))
)
_MOVED = (
    select(*_BODY_KEY)
    .where(
        text("body IS NOT NULL AND size > seen_size"),
        or_(_heads.c.seen_at.is_(None), _heads.c.seen_at <= bindparam("rested", type_=_heads.c.seen_at.type)),
    )
    .order_by(_heads.c.seen_at)
    .limit(bindparam("most"))
)
_TOO_FAR = (
    select(*_BODY_KEY).where(text("body IS NOT NULL"), _heads.c.look_at > bindparam("far")).limit(bindparam("most"))
)
_SELECT_NEXT_CHECK = select(func.min(_heads.c.look_at, type_=_heads.c.look_at.type)).where(
    text("body IS NOT NULL"), _heads.c.look_at > bindparam("now")
)
_this_log = (_heads.c.team == bindparam("by_team"), _heads.c.origin == bindparam("by_origin"))
_SELECT_LAST_CHECK = select(_heads.c.size, _heads.c.seen_at).where(*_this_log)
_SELECT_UPGRADED_AT = select(_heads.c.upgraded_at).where(*_this_log)
_RECORD_CHECK = (
    update(_heads)
    .where(*_this_log, _heads.c.seen_size <= bindparam("by_size"))
    .values(seen_size=bindparam("seen_size"), seen_at=bindparam("seen_at"), look_at=bindparam("look_at"))
)
_POSTPONE_CHECK = (
    update(_heads).where(*_this_log).values(seen_size=bindparam("seen_size"), look_at=bindparam("look_at"))
)
MAX_PLAN_AHEAD = timedelta(hours=25)
"""No check is planned further ahead. One that appears to be was planned before the clock went back."""


def bodies_to_check(link: DbConnection, now: datetime, *, rest: timedelta, most: int) -> list[tuple[str, str]]:
    """Return `(team, body)` once for each body that is due a check, with planned checks first.

    A body whose log has grown is due only once `rest` has passed since its last check. Each of the three queries uses
    an index and returns up to `most` rows.
    """
    rows = [
        *link.rows(_PLANNED, now=now, most=most),
        *link.rows(_MOVED, rested=now - rest, most=most),
        *link.rows(_TOO_FAR, far=now + MAX_PLAN_AHEAD, most=most),
    ]
    return list(dict.fromkeys((team, body) for team, body in rows))


def next_check_at(link: DbConnection, now: datetime) -> datetime | None:
    """Return the time of the next planned check, or None if there is none."""
    row = link.row(_SELECT_NEXT_CHECK, now=now)
    return None if row is None else row[0]


class NextCheckQueries(AuditLogQueries):
    def last_check(self, body: str) -> tuple[int, datetime | None] | None:
        """Return the current size of the body's audit log and the time of its last check. None if it has no log."""
        row = self._link.row(_SELECT_LAST_CHECK, by_team=self.team, by_origin=self.origin(body))
        return None if row is None else (row[0], row[1])

    def upgraded_at(self, body: str) -> datetime | None:
        """Return when a body was last seen by a release that dated business by its time of entry, if it ever was."""
        row = self._link.row(_SELECT_UPGRADED_AT, by_team=self.team, by_origin=self.origin(body))
        return None if row is None else row[0]

    def cache_for(self, body: str, found: object, name: str = "found") -> None:
        """Cache a value derived from the body's record, in this process, until its audit log grows."""
        self._link.known[f"{name}/{self.team}/{body}"] = (self.audit_head(body), found)

    def cached_for(self, body: str, name: str = "found") -> Any:
        """Return the value cached for a body, or None if there is none or the audit log has grown since."""
        head, value = self._link.known.get(f"{name}/{self.team}/{body}", (None, None))
        return value if head == self.audit_head(body) else None

    def record_check(self, body: str, *, size: int, at: datetime, look_at: datetime) -> bool:
        """Record that all work due by `at` is done for a log of `size` events, and plan the next check for `look_at`.

        Returns False, and stores nothing, if another check has since covered a longer log.
        """
        key = {"by_team": self.team, "by_origin": self.origin(body)}
        return self._link.change(_RECORD_CHECK, **key, by_size=size, seen_size=size, seen_at=at, look_at=look_at) == 1

    def postpone_check(self, body: str, *, size: int, look_at: datetime) -> None:
        """After a failed check, plan a retry for `look_at` without marking its work as done."""
        key = {"by_team": self.team, "by_origin": self.origin(body)}
        self._link.change(_POSTPONE_CHECK, **key, seen_size=size, look_at=look_at)
