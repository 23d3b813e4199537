"""Keeps the counts for Slack's rate limits, which apply to all processes together.

An edit is counted in its own transaction, and a new message in the claim that leases it. A ballot touches neither
count.
"""

from collections.abc import Callable
from datetime import datetime, timedelta

from sqlalchemy import bindparam, insert, select, update

from storage import tables as t
from storage.database.connection import DbConnection
from storage.facts.limits import RecentEdits, TokenBucket

_MAX_BUCKETS_USED = 4
"""Overlapping claims never leave so large a debt. It was counted before the clock went back, and is ignored."""
_counts, _rate = t.table_of(t.EditCounts), t.table_of(t.SendRate)
_of_team = _counts.c.team == bindparam("by_team")
_LOCK_EDITS = select(_counts.c.recent).where(_of_team).with_for_update()
_INSERT_EDITS = insert(_counts).values(team=bindparam("by_team"), recent=bindparam("recent"))
_UPDATE_EDITS = update(_counts).where(_of_team).values(recent=bindparam("recent"))
_SELECT_FULL_AT = select(_rate.c.full_at)
_LOCK_FULL_AT = select(_rate.c.full_at).with_for_update()
_INSERT_FULL_AT = insert(_rate).values(id=1, full_at=bindparam("full_at"))
_UPDATE_FULL_AT = update(_rate).values(full_at=bindparam("full_at"))


class NoTokensError(Exception):
    """Nothing could be claimed, because the token bucket is empty."""


def change_edits[R](
    link: DbConnection,
    team: str,
    clock: Callable[[DbConnection], datetime],
    change: Callable[[RecentEdits, float], tuple[RecentEdits, R]],
) -> R:
    """Lock a workspace's recent edits, and store what `change` makes of them.

    The time is read after the lock, so it is never earlier than an edit that another process has counted.
    """
    row = link.row(_LOCK_EDITS, by_team=team)
    before = RecentEdits() if row is None else row[0]
    after, result = change(before, clock(link).timestamp())
    if after != before:  # If two processes insert at once, the engine runs the loser again.
        link.change(_INSERT_EDITS if row is None else _UPDATE_EDITS, by_team=team, recent=after)
    return result


def count_tokens(link: DbConnection, bucket: TokenBucket, now: datetime) -> int:
    """Return the whole tokens left. This takes no lock: claims that overlap leave a debt, which delays the next."""
    used = _count_used(link.row(_SELECT_FULL_AT), bucket, now)
    return int(bucket.size - max(0.0, used + bucket.owed))


def spend_tokens(link: DbConnection, bucket: TokenBucket, now: datetime, count: int) -> None:
    """Take `count` tokens, and those that are owed. Call this last in a transaction, as every sender needs its lock."""
    if spent := count + bucket.owed:
        row = link.row(_LOCK_FULL_AT)
        full_at = now + timedelta(seconds=(_count_used(row, bucket, now) + spent) / bucket.per_second)
        link.change(_INSERT_FULL_AT if row is None else _UPDATE_FULL_AT, full_at=full_at)


def _count_used(row: tuple[datetime, ...] | None, bucket: TokenBucket, now: datetime) -> float:
    used = 0.0 if row is None else (row[0] - now).total_seconds() * bucket.per_second
    return used if 0 < used < _MAX_BUCKETS_USED * bucket.size else 0.0
