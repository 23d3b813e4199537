"""Queries that bring a restored backup into line with what happened after it was taken."""

from collections.abc import Mapping
from datetime import datetime
from functools import cache
from typing import Any

from sqlalchemy import and_, bindparam, delete, insert, select, union_all, update

from storage import tables as t
from storage.database.connection import DbConnection, Sql, Upsert
from storage.facts.base import METADATA
from storage.queries.deliveries import record_delivery
from storage.queries.log import AuditLogQueries
from storage.queries.outbox import FORGOTTEN_HASH, PENDING
from storage.queries.outbox import TABLE as OUTBOX

_o, _counters = OUTBOX.c, t.table_of(t.Counters)
_installations = t.table_of(t.Installations)
_ours = _o.team == bindparam("by_team")
_MARK_POSSIBLY_SENT = (
    update(OUTBOX).where(_ours, _o.state == PENDING, _o.tried_at.is_(None)).values(tried_at=_o.ready_at)
)
_FORGET_HASHES = update(OUTBOX).where(_ours).values(sent_hash=FORGOTTEN_HASH)
_RELOCATE = (
    update(OUTBOX)
    .where(_ours, _o.key == bindparam("by_key"))
    .values(sent_channel=bindparam("channel"), sent_ts=bindparam("ts"), state="sent", leased_until=None, tried_at=None)
)
_RAISE_COUNTER = Upsert(
    lambda insert: (
        insert(_counters)
        .values({column.name: bindparam(column.name) for column in _counters.c})
        .inline()
        .on_conflict_do_update(
            index_elements=["team", "body", "year"],
            set_={"last": bindparam("last")},
            where=_counters.c.last < bindparam("last"),
        )
    )
)
_heads = t.table_of(t.Heads).c
_SELECT_HOLDS = select(_heads.body, _heads.lost_since).where(
    _heads.team == bindparam("team"), _heads.lost_since.is_not(None)
)
_RECORD_RESTORE = update(t.table_of(t.Instance)).values(
    restored_at=bindparam("at"), compared_until=bindparam("until"), is_outdated=None
)
_DELETE_INSTALLATION = delete(_installations).where(_installations.c.team == bindparam("by_team"))


@cache
def _find_anywhere() -> Sql:
    tables = [
        table for table in METADATA.sorted_tables if {"team", "id"} <= set(table.c.keys()) and table is not OUTBOX
    ]
    queries = (
        select(table.c.id).where(table.c.team == bindparam("team"), table.c.id == bindparam("id")) for table in tables
    )
    return union_all(*queries)


@cache
def _find_owners() -> Sql:
    """Build the query for the body of whichever row has an ID. A row names its body, its decision or its meeting."""
    bodies = t.table_of(t.Bodies).c
    parents = {"decision": t.table_of(t.Decisions), "meeting": t.table_of(t.Meetings)}
    queries = [select(bodies.id).where(bodies.team == bindparam("team"), bodies.id == bindparam("id"))]
    for table in (table for table in METADATA.sorted_tables if "id" in table.c and table is not OUTBOX):
        if "body" in table.c:
            query = select(table.c.body)
        elif name := next((name for name in parents if name in table.c), ""):
            parent = parents[name].c
            query = select(parent.body).where(and_(parent.team == table.c.team, parent.id == table.c[name]))
        else:
            continue
        queries.append(query.where(table.c.team == bindparam("team"), table.c.id == bindparam("id")))
    return union_all(*queries)


def read_holds(link: DbConnection, team: str) -> dict[str, datetime]:
    """Return each body that is on hold after a restore, with the time after which its events are missing."""
    return dict(link.rows(_SELECT_HOLDS, team=team))


class RestoreQueries(AuditLogQueries):
    def holds(self) -> dict[str, datetime]:
        return read_holds(self._link, self.team)

    def bodies_owning(self, ident: str) -> set[str]:
        """Return the body that has this ID, or to which the row with this ID belongs. Messages are not searched."""
        return {body for (body,) in self._link.rows(_find_owners(), team=self.team, id=ident) if body}

    def doubt_pending_messages(self) -> None:
        """Make delivery search Slack before sending each pending message, which may have been sent since the backup.

        Any message may also have been edited since, so the next edit of each is sent even if it seems to be the same.
        """
        self._link.change(_MARK_POSSIBLY_SENT, by_team=self.team)
        self._link.change(_FORGET_HASHES, by_team=self.team)

    def relocate_message(self, key: str, channel: str, ts: str) -> None:
        """Mark a message as sent, and record where it is in Slack. Both are empty if it has no place of its own."""
        self._link.change(_RELOCATE, by_team=self.team, by_key=key, channel=channel, ts=ts)
        if ts:  # If the backup has no time of delivery, a period of notice starts now.
            record_delivery(self._link, self.team, key, self.now())

    def skip_references(self, body: str, year: int, last: int) -> None:
        """Make sure that the body's next reference for a year is greater than `last`."""
        self._link.change(_RAISE_COUNTER, team=self.team, body=body, year=year, last=last)

    def replace_installation(self, row: Mapping[str, Any]) -> None:
        """Store this workspace's installation as another database had it."""
        self._own(row["team"])
        self._link.change(_DELETE_INSTALLATION, by_team=self.team)
        statement = insert(_installations).values({name: bindparam(name) for name in row}).inline()
        self._link.change(statement, **row)

    def record_restore(self, compared_until: datetime | None) -> None:
        """Record, for the whole database, which bookmarks a restore has accounted for. See `storage/bookmarks.py`."""
        self._link.change(_RECORD_RESTORE, at=self.now(), until=compared_until)

    def has_id(self, ident: str) -> bool:
        """Return whether anything in the workspace has this ID."""
        return bool(self._link.rows(_find_anywhere(), team=self.team, id=ident))
