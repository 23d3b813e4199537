"""Clears away what only guards against a second time, once nothing comes a second time any more."""

from __future__ import annotations

import time
from collections.abc import Awaitable, Callable
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import bindparam, delete, func, select, text, tuple_, update

from storage import tables as t
from storage.database.connection import DbConnection, Prepared
from storage.queries.inbox import today
from storage.queries.outbox import TABLE as OUTBOX

ANSWERS_KEPT = 30
"""Days for which the same request gets its first answer. Slack repeats one for an hour."""
MESSAGES_KEPT = timedelta(days=400)
"""So long a message can be drawn anew. What a digest tells as owed is followed for 366 days."""
AT_ONCE = 500
"""Rows of each table that are looked at in one act: it takes no longer than a vote."""

_i = t.table_of(t.Inbox)
_old = select(_i.c.team, _i.c.request).where(_i.c.day < bindparam("before")).limit(AT_ONCE)
_ANSWERS = Prepared(delete(_i).where(tuple_(_i.c.team, _i.c.request).in_(_old)))
_LAST = Prepared(select(func.max(OUTBOX.c.number)))
_MESSAGES = Prepared(
    update(OUTBOX)
    .where(OUTBOX.c.number > bindparam("after"), OUTBOX.c.number <= bindparam("until"))
    .where(text("state IN ('sent', 'buried')"), OUTBOX.c.data != bindparam("nothing", type_=OUTBOX.c.data.type))
    .where(OUTBOX.c.ready_at < bindparam("before", type_=OUTBOX.c.ready_at.type))
    .values(data=bindparam("nothing", type_=OUTBOX.c.data.type), sent_channel="", sent_ts="")
)
"""Its key stays, so that nobody is told the same again."""


class Cleanup:
    """One pass a day, a little at a time."""

    def __init__(self, write: Callable[..., Awaitable[Any]]) -> None:
        self._write = write
        self._after = 0
        self._rest_until = 0.0

    async def clear(self, now: datetime) -> None:
        """Clear a little, if today's pass is not over. Several programs may do it at once."""
        if time.monotonic() >= self._rest_until and await self._write(
            lambda link: self._some(link, now), repeatable=True
        ):
            self._after = 0
            self._rest_until = time.monotonic() + timedelta(days=1).total_seconds()

    def _some(self, link: DbConnection, now: datetime) -> bool:
        """True: nothing is left."""
        answers = link.change(_ANSWERS, before=today() - ANSWERS_KEPT)
        until = self._after + AT_ONCE
        last = link.row(_LAST)
        link.change(_MESSAGES, after=self._after, until=until, before=now - MESSAGES_KEPT, nothing={})
        self._after = until
        return answers < AT_ONCE and (last is None or last[0] is None or until >= last[0])
