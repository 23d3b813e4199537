"""Reading from a server, where each question costs the way there and back: several go together."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Any

from sqlalchemy import Dialect

from storage.database.batch_reads import BatchReadConnection
from storage.database.connection import Cursor, Prepared
from storage.database.server_connection import ServerConnection


class _NotedError(Exception):
    """The question will go with the others, and whoever asked it is not to wait."""


class PipelinedConnection(BatchReadConnection):
    """One transaction on PostgreSQL that writes nothing."""

    __slots__ = ("_line", "_sent", "_wanted")

    def __init__(self, line: ServerConnection, dialect: Dialect, known: dict[str, Any]) -> None:
        super().__init__(line, dialect, known)
        self._line = line
        self._wanted: dict[tuple[object, ...], tuple[Prepared, dict[str, Any]]] | None = None
        self._sent: dict[tuple[object, ...], Cursor] = {}

    def at_once(self, questions: Iterable[Callable[[], object]]) -> None:
        """Each is broken off at the first statement that has no answer yet; the answers wait until they are asked for.

        So a question that is missing here, or too many, changes how long a reading takes and nothing else.
        """
        if not self.remembers:
            return
        self._wanted = {}
        try:
            for question in questions:
                with suppress(_NotedError):
                    question()
        finally:
            wanted, self._wanted = self._wanted, None
        if new := [asked for asked in wanted if asked not in self._sent]:
            with self._line.pipeline():
                self._sent |= {asked: self.run(*wanted[asked]) for asked in new}

    def _answer(self, statement: Prepared, values: dict[str, Any]) -> list[tuple[Any, ...]]:
        asked = (statement, *values.items())
        if self._wanted is not None:
            self._wanted[asked] = statement, values
            raise _NotedError
        return self._fetch(statement, self._sent.pop(asked) if asked in self._sent else self.run(statement, values))
