"""The interface that the store needs from a database: run work in a transaction, and read the clock."""

import asyncio
from collections.abc import Callable
from datetime import datetime
from typing import Any, Protocol

from sqlalchemy import Engine as Database

from storage.database.connection import DbConnection

type Work[R] = Callable[[DbConnection], R]
STOP_TIMEOUT_SECONDS = 10
"""Seconds to wait at shutdown for transactions in flight."""


class Engine(Protocol):
    """Implemented once for SQLite and once for PostgreSQL."""

    database: Database

    async def start(self, posted: Callable[[], None]) -> None:
        """Start accepting work. `posted` is called on the event loop after each commit that queued messages."""

    async def stop(self) -> None:
        """Finish the work in flight and close the connections."""

    async def write[R](self, work: Work[R], *, repeatable: bool) -> R:
        """Run the work and return after its commit.

        `repeatable` means that the work is idempotent, so it can be retried if the outcome of a commit is unknown.
        """

    async def read[R](self, work: Work[R]) -> R:
        """Run the work on a snapshot of committed data, without blocking writers."""

    def check_connections(self, is_current: Work[bool]) -> None:
        """Refuse work on a new connection unless this passes, because it may lead to another copy of the database."""

    def clock(self, link: DbConnection) -> datetime:
        """Return the current time by the database's clock, in UTC."""

    def pace(self, link: DbConnection) -> datetime:
        """Like `clock`, but never stands still. Used for outbox delays and leases, never for anyone's rights."""


def resolve(future: asyncio.Future[Any], value: Any, error: BaseException | None) -> None:
    """Set a future's result or exception, unless its caller has cancelled it."""
    if future.done():
        return
    if error is None:
        future.set_result(value)
    else:
        future.set_exception(error)
