"""Read-only PostgreSQL connection that pipelines queries to save round trips."""

from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Any

from sqlalchemy import Dialect

from storage.database.batch_reads import BatchReadConnection
from storage.database.connection import Cursor, Sql
from storage.database.server_connection import ServerConnection


class _QueryCollectedError(Exception):
    """Aborts a callback in `at_once` after its query has been collected for the pipeline."""


class PipelinedConnection(BatchReadConnection):
    """A read-only transaction on PostgreSQL."""

    __slots__ = ("_collected", "_connection", "_sent", "_wanted")

    def __init__(self, line: ServerConnection, dialect: Dialect, known: dict[str, Any]) -> None:
        super().__init__(line, dialect, known)
        self._connection = line
        self._collected: dict[tuple[object, ...], tuple[Sql, dict[str, Any]]] | None = None
        self._sent: dict[tuple[object, ...], Cursor] = {}
        self._wanted: list[tuple[Sql, dict[str, Any]]] = []
        """The collected queries as they were asked, before they were rewritten for a batch."""

    def at_once(self, questions: Iterable[Callable[[], object]]) -> None:
        """Prefetch the first uncached query of each callback, all in one round trip.

        Each callback is aborted at that query, and its rows are cached until the query is really run. A missing or
        unnecessary callback therefore affects only speed.
        """
        if not self.remembers:
            return
        self._collected, self._wanted = {}, []
        try:
            for question in questions:
                with suppress(_QueryCollectedError):
                    question()
        finally:
            collected, self._collected = self._collected, None
        if collected:
            with self._connection.pipeline():
                self._sent = {key: self.run(*query) for key, query in collected.items()}
        for statement, values in self._wanted:  # If this waited, a change of batch would have the query sent again.
            self.rows(statement, **values)

    def _load(self, statement: Sql, values: dict[str, Any]) -> None:
        if self._collected is not None:
            self._wanted.append((statement, values))
        super()._load(statement, values)

    def _answer(self, statement: Sql, values: dict[str, Any]) -> list[tuple[Any, ...]]:
        key = (statement, *values.items())
        if self._collected is not None:
            self._collected[key] = statement, values
            raise _QueryCollectedError
        return self._fetch(statement, self._sent.pop(key) if key in self._sent else self.run(statement, values))
