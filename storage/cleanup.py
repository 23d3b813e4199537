"""Deletes expired deduplication records, browsers and codes, and the contents of old outbox messages.

A sent outbox row is permanent. It loses its data and its place in Slack, but keeps its key, which stops the message
from being sent again, and its times, from which services learn who was told and when. A file's row stays whole, so that
the file can be recalled.
"""

import time
from collections.abc import Awaitable, Callable
from datetime import datetime, timedelta
from functools import partial
from typing import Any

from sqlalchemy import and_, bindparam, delete, exists, func, or_, select, text, tuple_, update

from storage import tables as t
from storage.database.connection import DbConnection
from storage.facts.addresses import OWN_DEVICE_LIFETIME, OWN_DEVICE_UNUSED, SHARED_DEVICE_LIFETIME
from storage.queries.inbox import today
from storage.queries.outbox import TABLE as OUTBOX
from storage.queries.sent_files import IS_FILE

ANSWERS_KEPT = 30
"""Days for which a repeated request gets its stored answer. Slack retries for at most an hour."""
MESSAGES_KEPT = timedelta(days=400)
"""How long a sent message can be rendered again. A task in a digest is followed for 366 days."""
CODES_KEPT = timedelta(days=1)
"""How long a code counts towards the daily limit."""
BATCH_SIZE = 500
"""Rows of each table in one batch, so that its transaction takes no longer than a vote's."""

_inbox = t.table_of(t.Inbox)
_old = select(_inbox.c.team, _inbox.c.request).where(_inbox.c.day < bindparam("before")).limit(BATCH_SIZE)
_DELETE_OLD_ANSWERS = delete(_inbox).where(tuple_(_inbox.c.team, _inbox.c.request).in_(_old))
_SELECT_LAST_NUMBER = select(func.max(OUTBOX.c.number))
_CLEAR_OLD_MESSAGES = (
    update(OUTBOX)
    .where(OUTBOX.c.number > bindparam("after"), OUTBOX.c.number <= bindparam("until"))
    .where(text("state <> 'pending'"), ~IS_FILE, OUTBOX.c.data != bindparam("nothing", type_=OUTBOX.c.data.type))
    .where(OUTBOX.c.ready_at < bindparam("before", type_=OUTBOX.c.ready_at.type))
    .values(data=bindparam("nothing", type_=OUTBOX.c.data.type), sent_channel="", sent_ts="", sent_hash="")
)
"""The row and its key stay, so that the same message is never sent twice. A file's stays whole, for a recall."""
_codes, _browsers = t.table_of(t.Codes), t.table_of(t.Browsers)
_b, _later = _browsers.c, _browsers.alias("later").c
_DELETE_OLD_CODES = delete(_codes).where(_codes.c.made_at < bindparam("before"))
_DELETE_OLD_BROWSERS = delete(_browsers).where(
    or_(
        _b.ended_at.is_not(None),
        _b.made_at < bindparam("own"),
        _b.seen_at < bindparam("unused"),
        and_(~_b.own_device, _b.made_at < bindparam("shared")),
    ),
    exists().where(_later.team == _b.team, _later.person == _b.person, _later.made_at > _b.seen_at),
)
"""A browser stays until the person signs in again, because the list of members says when they last did."""


class Cleanup:
    """Works through the tables in short transactions. Several processes may do so at once."""

    def __init__(self, write: Callable[..., Awaitable[Any]]) -> None:
        self._write = write
        self._after = 0
        self._next_pass_at = 0.0

    async def clear_all(self, now: datetime) -> None:
        """Make one whole pass. Votes are written between its batches."""
        after = 0
        while not await self._write(partial(_clear_batch, now=now, after=after), repeatable=True):
            after += BATCH_SIZE

    async def clear(self, now: datetime) -> None:
        """Clear one batch, for a caller with no scheduler. After a whole pass, do nothing for a day."""
        if time.monotonic() < self._next_pass_at:
            return
        after = self._after
        if await self._write(partial(_clear_batch, now=now, after=after), repeatable=True):
            self._after = 0
            self._next_pass_at = time.monotonic() + timedelta(days=1).total_seconds()
        else:
            self._after = after + BATCH_SIZE


def _clear_batch(link: DbConnection, now: datetime, after: int) -> bool:
    """Clear some old answers, and the outbox messages numbered from `after`. Return True if nothing is left."""
    answers = link.change(_DELETE_OLD_ANSWERS, before=today() - ANSWERS_KEPT)
    if not after:
        link.change(_DELETE_OLD_CODES, before=now - CODES_KEPT)
        limits = {"own": OWN_DEVICE_LIFETIME, "unused": OWN_DEVICE_UNUSED, "shared": SHARED_DEVICE_LIFETIME}
        link.change(_DELETE_OLD_BROWSERS, **{name: now - limit for name, limit in limits.items()})
    until = after + BATCH_SIZE
    last = link.row(_SELECT_LAST_NUMBER)
    link.change(_CLEAR_OLD_MESSAGES, after=after, until=until, before=now - MESSAGES_KEPT, nothing={})
    return answers < BATCH_SIZE and (last is None or last[0] is None or until >= last[0])
