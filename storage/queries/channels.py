"""Queries for bodies' channels: access problems, changes of channel ID, and practice votes."""

import json
from dataclasses import dataclass
from typing import Any

from sqlalchemy import and_, bindparam, case, delete, func, literal_column, or_, select, update

from storage import tables as t
from storage.database.connection import Sql
from storage.facts.acts import AuditEvent
from storage.facts.base import table_of
from storage.facts.practices import Practice
from storage.message_keys import make_key
from storage.queries.log import AuditLogQueries
from storage.queries.outbox import FORGOTTEN_HASH
from storage.queries.scope import build_find

_events, _outbox = table_of(AuditEvent).c, table_of(t.Outbox)
_SELECT_LAST_EVENT = (
    select(_events.seq, _events.bytes)
    .where(
        _events.team == bindparam("team"),
        _events.origin == bindparam("origin"),
        _events.type == bindparam("type"),
    )
    .order_by(_events.seq.desc())
    .limit(literal_column("1"))
)


def _prepare_rename(table: Any, name: str) -> Sql:
    column = table.c[name]
    conditions = (table.c.team == bindparam("by_team"), column == bindparam("before"))
    return update(table).where(*conditions).values({name: bindparam("after")})


_RENAME_REFERENCES = [_prepare_rename(table_of(table), "channel") for table in (t.Bodies, t.Drafts, t.Passes)]
_o = _outbox.c
_is_not_found = and_(_o.state == literal_column("'buried'"), _o.why.like(literal_column("'channel_not_found%'")))
_MOVE_MESSAGES = (
    update(_outbox)
    .where(_o.team == bindparam("by_team"), or_(_o.to == bindparam("before"), _o.sent_channel == bindparam("before")))
    .values(
        to=case((_o.to == bindparam("before"), bindparam("after")), else_=_o.to),
        sent_channel=case((_o.sent_channel == bindparam("before"), bindparam("after")), else_=_o.sent_channel),
        version=_o.version + 1,
        state=case((_is_not_found, literal_column("'pending'")), else_=_o.state),
    )
)
_COUNT_NOT_FOUND = select(func.count()).where(
    _o.team == bindparam("team"), _o.to == bindparam("channel"), _is_not_found
)


_REQUEUE_STALE = (
    update(_outbox)
    .where(
        _o.team == bindparam("by_team"),
        _o.sent_channel == bindparam("channel"),
        _o.sent_ts != literal_column("''"),
        _o.state == literal_column("'buried'"),
    )
    .values(state=literal_column("'pending'"), version=_o.version + 1, attempts=literal_column("0"), why="")
)
_FORGET_HASH = (
    update(_outbox)
    .where(_o.team == bindparam("by_team"), _o.key == bindparam("by_key"))
    .values(sent_hash=FORGOTTEN_HASH)
)


_p = table_of(Practice).c
_SELECT_PRACTICE = Practice.select().where(_p.body == bindparam("body"))
_LOCK_PRACTICE = Practice.select().where(_p.id == bindparam("by")).with_for_update()
_DELETE_PRACTICE = delete(table_of(Practice)).where(_p.team == bindparam("by_team"), _p.id == bindparam("by_id"))
PRACTICES_OVER = (
    select(_p.team, _p.id).where(_p.ends_at <= bindparam("now", type_=_p.ends_at.type)).order_by(_p.ends_at, _p.id)
)


@dataclass(frozen=True, slots=True)
class ChannelNews:
    """The latest state of a body's channel, according to its audit log."""

    back: int
    """The sequence number of the event at which the channel last became reachable again, or -1 if there is none."""
    why: str
    """The problem that the channel has had since then, or empty if there is none."""


class ChannelQueries(AuditLogQueries):
    """Transaction methods for channels and practice votes."""

    def channel_news(self, body: str) -> ChannelNews:
        """Return whether a body's channel has a current problem, and when it last recovered from one."""
        of_log = {"team": self.team, "origin": self.origin(body)}
        back = self._link.row(_SELECT_LAST_EVENT, **of_log, type="slack:channel:back")
        trouble = self._link.row(_SELECT_LAST_EVENT, **of_log, type="slack:channel:trouble")
        since = -1 if back is None else int(back[0])
        is_current = trouble is not None and trouble[0] > since
        return ChannelNews(since, str(json.loads(trouble[1])["data"]["why"]) if trouble and is_current else "")

    def previous_channel_id(self, body: str) -> str | None:
        """Return the ID that a body's channel had before Slack last changed it, if it ever has."""
        event = self._link.row(
            _SELECT_LAST_EVENT, team=self.team, origin=self.origin(body), type="slack:channel:renamed"
        )
        return None if event is None else str(json.loads(event[1])["data"]["before"])

    def redraw_stale(self, channel: str) -> None:
        """Queue a re-render of the messages in a channel whose updates failed while it was unreachable."""
        self._link.change(_REQUEUE_STALE, by_team=self.team, channel=channel)
        self._link.posted = True

    def doubt_card(self, decision: str) -> None:
        """Make the next update of a card reach Slack even if it is unchanged, because it may have been deleted."""
        self._link.change(_FORGET_HASH, by_team=self.team, by_key=make_key("card", decision))

    def rename_channel(self, before: str, after: str) -> int:
        """Move all stored references and messages from a channel's old Slack ID to its new ID.

        Messages that were dead-lettered because the channel was not found are queued again. Returns their number.
        """
        row = self._link.row(_COUNT_NOT_FOUND, team=self.team, channel=before)
        for statement in (*_RENAME_REFERENCES, _MOVE_MESSAGES):
            self._link.change(statement, by_team=self.team, before=before, after=after)
        self._link.posted = True
        return 0 if row is None else int(row[0])

    def practice_in(self, body: str) -> Practice | None:
        """Return a body's current practice vote, if any."""
        return self._one(Practice, _SELECT_PRACTICE, body=body)

    def lock_practice(self, practice: str) -> Practice | None:
        """Return a practice vote and lock it until this transaction commits. Return None if it has been deleted."""
        return self._one(Practice, _LOCK_PRACTICE if self._link.locks_rows else build_find(Practice), by=practice)

    def drop_practice(self, practice: str) -> None:
        """Delete a finished practice vote, leaving no record of it."""
        self._link.change(_DELETE_PRACTICE, by_team=self.team, by_id=practice)
