"""The wire to a server where many write: what others would wait for is written last, and in one round trip.

A crowd that votes on one decision meets at two rows, the decision's card and the end of the body's log. Each act holds
them until it is on disk, so what lies between decides how many votes a second there can be.
"""

from __future__ import annotations

from functools import cache
from typing import Any

import psycopg
from sqlalchemy import Dialect

from storage.database.connection import Cursor, DbConnection, Place, Prepared


class _OneRow:
    """What a statement is taken to have done that will surely add its row, or fail."""

    rowcount = 1

    def fetchone(self) -> None:
        return None

    def fetchall(self) -> list[Any]:
        return []


class Wire:
    """A connection that sends on what was put off when somebody asks it something, together with the question.

    A plain INSERT waits for the next statement, and fails there if it fails; with `holding` everything waits.
    """

    __slots__ = ("_connection", "_waiting", "holding")

    def __init__(self, connection: psycopg.Connection[Any]) -> None:
        self._connection = connection
        self._waiting: list[tuple[Any, Any]] = []
        self.holding = False

    def execute(self, sql: Any, values: Any = None, /) -> Cursor:
        """Run what waits, and this, in one round trip; or let this wait."""
        if self.holding or _surely_adds_one(sql):
            self._waiting.append((sql, values))
            return _OneRow()
        return self._send(sql, values)

    def flush(self) -> None:
        """Run what waits."""
        if self._waiting:
            self._send(*self._waiting.pop())

    def _send(self, sql: Any, values: Any) -> Cursor:
        if not self._waiting:
            return self._connection.execute(sql, values)
        with self._connection.pipeline():
            for waiting in self._waiting:
                self._connection.execute(*waiting)
            self._waiting.clear()
            return self._connection.execute(sql, values)


class DeferredWriteConnection(DbConnection):
    """One act's transaction, on a `Wire`. What `at_the_end` takes waits for the end."""

    __slots__ = ("_later", "_wire")

    def __init__(self, connection: psycopg.Connection[Any], dialect: Dialect, known: dict[str, Any]) -> None:
        self._wire = Wire(connection)
        super().__init__(self._wire, dialect, known)
        self._later: dict[Place, tuple[Prepared, dict[str, Any]]] = {}

    def at_the_end(self, place: Place, statement: Prepared, **values: Any) -> None:
        """The last word for a place is written, before the commit."""
        self._later[place] = (statement, values)

    def finish(self) -> None:
        """Write what was put off; always in the same order, so that no two acts wait for each other."""
        self._wire.holding = True
        for place in sorted(self._later):
            self.run(*self._later[place])
        self._later.clear()
        self._wire.flush()


@cache
def _surely_adds_one(sql: str) -> bool:
    """Whether nobody need wait to learn what a statement did: it adds its row or fails."""
    return sql.startswith("INSERT") and "ON CONFLICT" not in sql and "RETURNING" not in sql
