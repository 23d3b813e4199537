"""Connection wrapper for group commit on SQLite: caches reads and coalesces writes to shared rows."""

from typing import Any

from sqlalchemy import Dialect

from storage.database.connection import DbConnection, Driver, Place, Sql, compile_sql
from storage.facts.base import Fact

_DeferredWrite = tuple[Sql, dict[str, Any]]
_CacheKey = tuple[Sql, object, tuple[tuple[str, Any], ...]]
MAX_CACHED = 4_096
"""The maximum number of cached results per table."""


class QueryCache:
    """A cache of query results by table, shared by successive transactions on the writer's connection.

    A write on this connection drops the table's entries. A write on any other changes SQLite's `data_version`, which
    drops them all.
    """

    __slots__ = ("by_table", "version")

    def __init__(self) -> None:
        self.by_table: dict[str | None, dict[_CacheKey, Any]] = {}
        self.version: int | None = None

    def check_version(self, version: int) -> bool:
        """Clear the cache if `data_version` has changed, and return whether it has."""
        if version == self.version:
            return False
        self.by_table.clear()
        self.version = version
        return True

    def for_table(self, table: str) -> dict[_CacheKey, Any]:
        """Return the cache for a table, emptying it first if it is full."""
        results = self.by_table.setdefault(table, {})
        if len(results) >= MAX_CACHED:
            results.clear()
        return results


class GroupCommitConnection(DbConnection):
    """One transaction shared by several service calls, while this connection holds SQLite's write lock.

    The results of single-table queries are cached until that table is written or a savepoint is rolled back.
    """

    __slots__ = ("_cache", "_deferred", "_savepoint")

    def __init__(self, driver: Driver, dialect: Dialect, known: dict[str, Any], seen: QueryCache) -> None:
        super().__init__(driver, dialect, known)
        self._cache = seen
        self.found = seen.by_table
        self._deferred: dict[Place, _DeferredWrite | None] = {}
        self._savepoint: tuple[dict[Place, Any], dict[Place, _DeferredWrite | None]] = ({}, {})

    def begin_act(self) -> None:
        """Record the in-memory state that goes with a new savepoint."""
        self._savepoint = (dict(self.noted), dict(self._deferred))

    def undo_act(self) -> None:
        """After a rollback to the savepoint, restore the notes and deferred writes, and clear the cache."""
        self.noted, self._deferred = self._savepoint
        self.found.clear()

    def finish(self) -> None:
        """Execute the deferred writes in sorted order. Call this just before the commit."""
        for place in sorted(self._deferred):
            write = self._deferred[place]
            if write is not None:
                self.change(write[0], **write[1])
        self._deferred.clear()

    def rows(self, statement: Sql, **values: Any) -> list[tuple[Any, ...]]:
        ready = compile_sql(statement, self.dialect)
        if ready.reads is None:
            return super().rows(statement, **values)
        cache = self._cache.for_table(ready.reads)
        key = (statement, None, tuple(values.items()))
        rows: list[tuple[Any, ...]] | None = cache.get(key)
        if rows is None:
            rows = cache[key] = super().rows(statement, **values)
        return rows

    def facts[F: Fact](self, model: type[F], statement: Sql, /, **values: Any) -> tuple[F, ...]:
        ready = compile_sql(statement, self.dialect)
        if ready.reads is None:
            return super().facts(model, statement, **values)
        cache = self._cache.for_table(ready.reads)
        key = (statement, model, tuple(values.items()))
        facts: tuple[F, ...] | None = cache.get(key)
        if facts is None:
            facts = cache[key] = tuple(map(model.from_row, super().rows(statement, **values)))
        return facts

    def row(self, statement: Sql, **values: Any) -> tuple[Any, ...] | None:
        rows = self.rows(statement, **values)
        return rows[0] if rows else None

    def at_the_end(self, place: Place, statement: Sql, **values: Any) -> None:
        """Execute the first write for a `place` now, and defer later ones, keeping only the last.

        If the database rejects the statement, it therefore fails one service call instead of the whole batch.
        """
        if place in self._deferred:
            self._deferred[place] = (statement, values)
        else:
            self.change(statement, **values)
            self._deferred[place] = None
