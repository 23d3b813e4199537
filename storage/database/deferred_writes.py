"""PostgreSQL write connection that sends contended writes last, in one round trip.

Concurrent votes on a decision contend for two rows: the card's outbox message and the head of the audit log. A
transaction holds those locks until its commit is on disk, so the time between locking and committing limits the votes
per second.
"""

from functools import cache
from typing import Any

import psycopg
from sqlalchemy import Dialect

from storage.database.connection import Cursor, DbConnection, Place, Sql


class _QueuedCursor:
    """The result reported for a queued statement, which will either affect one row or fail later."""

    rowcount = 1

    def fetchone(self) -> None:
        return None

    def fetchall(self) -> list[Any]:
        return []


class WritePipeline:
    """Wraps a connection to queue statements, and pipelines them with the next one whose result is needed.

    A plain INSERT is always queued, so any error from it is raised by a later statement. While `holding` is set, every
    statement is queued.
    """

    __slots__ = ("_connection", "_queued", "holding")

    def __init__(self, connection: psycopg.Connection[Any]) -> None:
        self._connection = connection
        self._queued: list[tuple[Any, Any]] = []
        self.holding = False

    def execute(self, sql: Any, values: Any = None, /) -> Cursor:
        """Queue the statement if possible. Otherwise send it, after the queued ones, in one round trip."""
        if self.holding or _is_plain_insert(sql):
            self._queued.append((sql, values))
            return _QueuedCursor()
        return self._send(sql, values)

    def flush(self) -> None:
        """Send the queued statements."""
        if self._queued:
            self._send(*self._queued.pop())

    def _send(self, sql: Any, values: Any) -> Cursor:
        if not self._queued:
            return self._connection.execute(sql, values)
        with self._connection.pipeline():
            for statement in self._queued:
                self._connection.execute(*statement)
            self._queued.clear()
            return self._connection.execute(sql, values)


class DeferredWriteConnection(DbConnection):
    """One write transaction. Writes passed to `at_the_end` are deferred until `finish`."""

    __slots__ = ("_deferred", "_pipeline")

    def __init__(self, connection: psycopg.Connection[Any], dialect: Dialect, known: dict[str, Any]) -> None:
        self._pipeline = WritePipeline(connection)
        super().__init__(self._pipeline, dialect, known)
        self._deferred: dict[Place, tuple[Sql, dict[str, Any]]] = {}

    def at_the_end(self, place: Place, statement: Sql, **values: Any) -> None:
        """Defer a write, replacing any earlier one for the same `place`."""
        self._deferred[place] = (statement, values)

    def finish(self) -> None:
        """Send the deferred writes, in sorted order so that two transactions cannot deadlock."""
        self._pipeline.holding = True
        for place in sorted(self._deferred):
            self.run(*self._deferred[place])
        self._deferred.clear()
        self._pipeline.flush()


@cache
def _is_plain_insert(sql: str) -> bool:
    """Return whether the statement either inserts its row or fails, so that its result is not needed."""
    return sql.startswith("INSERT") and "ON CONFLICT" not in sql and "RETURNING" not in sql
