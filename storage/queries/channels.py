"""Where bodies meet: what was the matter with a channel, what bears its id, the practice vote that is held there."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from sqlalchemy import and_, bindparam, case, delete, func, literal_column, or_, select, update

from storage import tables as t
from storage.database.connection import Prepared
from storage.facts.practices import Practice
from storage.queries.log import EVENTS, AuditLogQueries
from storage.queries.row_mapper import RowMapper

_events, _outbox = EVENTS.table.c, t.table_of(t.Outbox)
_LAST = Prepared(
    select(_events.seq, _events.bytes)
    .where(
        _events.team == bindparam("team"),
        _events.origin == bindparam("origin"),
        _events.type == bindparam("type"),
    )
    .order_by(_events.seq.desc())
    .limit(literal_column("1"))
)


def _renamed(table: Any, name: str) -> Prepared:
    column = table.c[name]
    here = (table.c.team == bindparam("by_team"), column == bindparam("before"))
    return Prepared(update(table).where(*here).values({name: bindparam("after")}))


_PLACES = [_renamed(t.table_of(table), "channel") for table in (t.Bodies, t.Drafts, t.Passes)]
_o = _outbox.c
_unfound = and_(_o.state == literal_column("'buried'"), _o.why.like(literal_column("'channel_not_found%'")))
_OWED = Prepared(
    update(_outbox)
    .where(_o.team == bindparam("by_team"), or_(_o.to == bindparam("before"), _o.sent_channel == bindparam("before")))
    .values(
        to=case((_o.to == bindparam("before"), bindparam("after")), else_=_o.to),
        sent_channel=case((_o.sent_channel == bindparam("before"), bindparam("after")), else_=_o.sent_channel),
        version=_o.version + 1,
        state=case((_unfound, literal_column("'pending'")), else_=_o.state),
    )
)
_UNFOUND = Prepared(select(func.count()).where(_o.team == bindparam("team"), _o.to == bindparam("channel"), _unfound))


_STALE = Prepared(
    update(_outbox)
    .where(
        _o.team == bindparam("by_team"),
        _o.sent_channel == bindparam("channel"),
        _o.sent_ts != literal_column("''"),
        _o.state == literal_column("'buried'"),
    )
    .values(state=literal_column("'pending'"), version=_o.version + 1, attempts=literal_column("0"), why="")
)


PRACTICES = RowMapper(Practice, t.Practices)
_p = PRACTICES.table.c
_HELD_IN = Prepared(PRACTICES.select().where(_p.body == bindparam("body")))
_HOLD = Prepared(PRACTICES.select().where(_p.id == bindparam("by")).with_for_update())
_DROP = Prepared(delete(PRACTICES.table).where(_p.team == bindparam("by_team"), _p.id == bindparam("by_id")))
PRACTICES_OVER = Prepared(
    select(_p.team, _p.id).where(_p.ends_at <= bindparam("now", type_=_p.ends_at.type)).order_by(_p.ends_at, _p.id)
)


@dataclass(frozen=True, slots=True)
class ChannelNews:
    """What the log of a body says last of its channel."""

    back: int
    """The number of the event by which it could last be reached again; -1: it always could."""
    why: str
    """What has been the matter with it since; "": nothing."""


class ChannelQueries(AuditLogQueries):
    """The part of a transaction that knows channels by their ids."""

    def channel_news(self, body: str) -> ChannelNews:
        of_log = {"team": self.team, "origin": self.origin(body)}
        back = self._link.row(_LAST, **of_log, type="slack:channel:back")
        trouble = self._link.row(_LAST, **of_log, type="slack:channel:trouble")
        since = -1 if back is None else int(back[0])
        lasts = trouble is not None and trouble[0] > since
        return ChannelNews(since, str(json.loads(trouble[1])["data"]["why"]) if trouble and lasts else "")

    def redraw_stale(self, channel: str) -> None:
        """Owe anew what stands in a channel and could not be changed while that was out of reach."""
        self._link.change(_STALE, by_team=self.team, channel=channel)
        self._link.posted = True

    def rename_channel(self, before: str, after: str) -> int:
        """Slack calls a channel otherwise from now on: what stands there, and what is owed, goes on there.

        Messages for which it could not be found any more are owed again; returns how many.
        """
        row = self._link.row(_UNFOUND, team=self.team, channel=before)
        for place in (*_PLACES, _OWED):
            self._link.change(place, by_team=self.team, before=before, after=after)
        self._link.posted = True
        return 0 if row is None else int(row[0])

    def add_practice(self, practice: Practice) -> None:
        self._add(PRACTICES, practice)

    def practice_in(self, body: str) -> Practice | None:
        """The practice vote that a body holds now."""
        return self._one(PRACTICES, _HELD_IN, body=body)

    def lock_practice(self, practice: str) -> Practice | None:
        """As it is, and as it stays until this act is committed; None once it is over."""
        return self._one(PRACTICES, _HOLD if self._link.locks_rows else PRACTICES.find, by=practice)

    def update_practice(self, practice: str, answers: Mapping[str, object]) -> None:
        PRACTICES.update(self._link, self.team, practice, {"answers": answers})

    def drop_practice(self, practice: str) -> None:
        """It is over: nothing of it is kept."""
        self._link.change(_DROP, by_team=self.team, by_id=practice)
