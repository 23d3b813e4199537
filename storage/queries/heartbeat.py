"""Detect downtime from a gap between heartbeats, and add it to the votes that were open, in every tenant."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import bindparam, select, update

from storage import tables as t
from storage.database.connection import DbConnection, Prepared
from storage.queries import everywhere
from storage.queries.decisions import DECISIONS

MIN_DOWNTIME = timedelta(minutes=5)
"""A shorter gap is a restart or a busy server."""

_instance = t.table_of(t.Instance)
_LOCK_HEARTBEAT = Prepared(select(_instance.c.heartbeat_at).with_for_update())
_STORE_HEARTBEAT = Prepared(update(_instance).values(heartbeat_at=bindparam("at")))


def record_heartbeat(link: DbConnection, now: datetime, offset: timedelta) -> None:
    """Record that a server is running. `now` leaves out the demo's `offset`, so moving its clock is not downtime."""
    row = link.row(_LOCK_HEARTBEAT)
    previous: datetime | None = row[0] if row else None
    link.change(_STORE_HEARTBEAT, at=now)
    if previous is None or now - previous < MIN_DOWNTIME:
        return
    for decision in DECISIONS.all(link, everywhere.OPEN):
        start = max(previous + offset, decision.votes_from or decision.opened_at)
        end = min(now + offset, decision.closes_at or start)
        if start < end:
            seconds = (decision.downtime_seconds or 0) + round((end - start).total_seconds())
            DECISIONS.update(link, decision.team, decision.id, {"downtime_seconds": seconds})
