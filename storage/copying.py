"""Copies a SQLite database into an empty PostgreSQL database, in one transaction that is checked before it commits."""

import hashlib
import sqlite3
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any

import psycopg
from alembic.migration import MigrationContext
from psycopg import sql
from sqlalchemy import Boolean, Connection, Date, Table, inspect
from sqlalchemy.dialects.sqlite import pysqlite

from storage.columns import Instant
from storage.database.batch_reads import BatchReadConnection
from storage.database.connection import DbConnection
from storage.database.schema import refuse_newer, require_current
from storage.database.server_connection import APPLICATION_NAME, open_database
from storage.facts import Act
from storage.facts.base import METADATA
from storage.migrations import migrate_uncommitted
from storage.transaction import Transaction

Advance = Callable[[int], None]
"""Called with the number of rows that have just been processed."""

_BATCH_ROWS = 1000
_WAIT_SECONDS = 2.0
"""How long to wait for another program to close either database."""
_VERSION_TABLE = "alembic_version"
_FILLED_BY_MIGRATIONS = frozenset({_VERSION_TABLE, "instance"})
_OTHER_SESSIONS = """
    SELECT 1 FROM pg_stat_activity
    WHERE datname = current_database() AND application_name = %s AND pid <> pg_backend_pid()
"""


class CopyError(Exception):
    """The copy was refused or failed its checks. `code` names the reason, and `details` has the facts about it."""

    def __init__(self, code: str, **details: str) -> None:
        super().__init__(code)
        self.code, self.details = code, details


@contextmanager
def open_copy(source: Path, target_url: str) -> Iterator[DatabaseCopy]:
    """Lock the source, and create the target's tables. The target is unchanged unless `commit` is called.

    Raises CopyError if either database is in use or the target has data, or SchemaError for another version's schema.
    """
    with ExitStack() as stack:
        locked = stack.enter_context(closing(sqlite3.connect(source, timeout=_WAIT_SECONDS, isolation_level=None)))
        _lock_source(locked)
        database = open_database(target_url)
        stack.callback(database.dispose)
        target = stack.enter_context(database.connect())
        yield DatabaseCopy(locked, target)


class DatabaseCopy:
    """A copy in progress. Call `copy_rows`, `compare_rows` and `commit`, in that order."""

    def __init__(self, source: sqlite3.Connection, target: Connection) -> None:
        self._source, self._target = source, target
        self._server: Any = target.connection.driver_connection
        self._tables = METADATA.sorted_tables
        self._prepare_target()

    def count_rows(self) -> int:
        return sum(self._source.execute(_select(table, "count(*)")).fetchone()[0] for table in self._tables)

    def list_teams(self) -> list[str]:
        """Return the workspaces that have an audit log or a committee."""
        rows = self._source.execute("SELECT team FROM heads UNION SELECT team FROM bodies ORDER BY 1")
        return [team for (team,) in rows]

    def list_foreign_tables(self) -> list[str]:
        """Return the source's tables that are not Quorate's, and so are not copied."""
        rows = self._source.execute("SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT GLOB 'sqlite_*'")
        return sorted({name for (name,) in rows} - {_VERSION_TABLE, *METADATA.tables})

    def copy_rows(self, advance: Advance) -> None:
        """Copy each value as it is stored. Foreign keys and other constraints are enforced throughout."""
        self._server.execute("DELETE FROM instance")  # The source's ID replaces it, because the log entries name it.
        for table in self._tables:
            # A trigger refuses a ballot for a closed decision, which is exactly what most old ballots are.
            self._execute("ALTER TABLE {} DISABLE TRIGGER USER", table.name)
            try:
                self._copy_table(table, advance)
            except (psycopg.DataError, psycopg.IntegrityError, sqlite3.DataError) as error:
                reason = str(error).partition("\n")[0]  # Later lines quote the row, which may be confidential.
                raise CopyError("row-refused", table=table.name, reason=reason) from error
            self._execute("ALTER TABLE {} ENABLE TRIGGER USER", table.name)
            self._restart_sequence(table)
            self._execute("ANALYZE {}", table.name)

    def compare_rows(self, advance: Advance) -> None:
        """Read every row back from both databases. Raises CopyError if any table differs."""
        for table in self._tables:
            original = _digest(_read_batches(table, self._source.execute(_select(table))), _list_parsers(table))
            with self._server.cursor(name="copied_rows") as cursor:
                copied = _digest(_read_batches(table, cursor.execute(_select(table)), advance), {})
            if copied != original:
                raise CopyError("rows-differ", table=table.name)

    def read_source[R](self, act: Act, query: Callable[[Transaction], R]) -> R:
        return _read(BatchReadConnection(self._source, pysqlite.dialect(), {}), act, query)

    def read_target[R](self, act: Act, query: Callable[[Transaction], R]) -> R:
        """Run a query on the copy as it will be once committed."""
        return _read(BatchReadConnection(self._server, self._target.dialect, {}), act, query)

    def commit(self) -> None:
        self._target.commit()

    def _prepare_target(self) -> None:
        (encoding,) = self._server.execute("SHOW server_encoding").fetchone()
        if encoding != "UTF8":
            raise CopyError("target-encoding")
        self._require_empty_target()
        self._require_unused_target()
        refuse_newer(MigrationContext.configure(self._target).get_current_heads())
        migrate_uncommitted(self._target)
        # The server waits while SQLite is read, and a large table takes a long time.
        self._server.execute("SET LOCAL idle_in_transaction_session_timeout = 0; SET LOCAL statement_timeout = 0")
        for table in self._tables:
            self._execute("LOCK TABLE {}", table.name)
        self._require_empty_target()  # Another copy may have finished while this one waited for the locks.

    def _require_empty_target(self) -> None:
        for name in sorted(set(inspect(self._target).get_table_names()) - _FILLED_BY_MIGRATIONS):
            if self._execute("SELECT 1 FROM {} LIMIT 1", name).fetchone():
                raise CopyError("target-not-empty", table=name)

    def _require_unused_target(self) -> None:
        """Refuse a target on which a bot is running, because it would keep using the ID that the copy replaces."""
        deadline = time.monotonic() + _WAIT_SECONDS
        while self._server.execute(_OTHER_SESSIONS, [APPLICATION_NAME]).fetchone():
            if time.monotonic() > deadline:
                raise CopyError("target-in-use")
            time.sleep(0.1)
            self._server.execute("SELECT pg_stat_clear_snapshot()")

    def _copy_table(self, table: Table, advance: Advance) -> None:
        statement = f'COPY "{table.name}" ({_list_columns(table)}) FROM STDIN'
        with self._server.cursor() as cursor, cursor.copy(statement) as stream:
            for row in _read_batches(table, self._source.execute(_select(table)), advance):
                stream.write_row(row)

    def _restart_sequence(self, table: Table) -> None:
        """Number new rows after the copied ones. Unlike `setval`, ALTER SEQUENCE is undone by a rollback."""
        if (column := table.autoincrement_column) is None:
            return
        query = f'SELECT pg_get_serial_sequence(%s, %s), max("{column.name}") + 1 FROM "{table.name}"'  # noqa: S608 - our own names
        sequence, start = self._server.execute(query, [table.name, column.name]).fetchone()
        if sequence and start:
            self._server.execute(f"ALTER SEQUENCE {sequence} RESTART WITH {start:d}")

    def _execute(self, statement: str, table: str) -> Any:
        return self._server.execute(sql.SQL(statement).format(sql.Identifier(table)))


def _lock_source(source: sqlite3.Connection) -> None:
    """Keep every other program out until the connection closes, so that no vote arrives after its table is copied.

    In WAL mode the lock is refused while any other connection is open, even an idle one.
    """
    source.execute("PRAGMA locking_mode = EXCLUSIVE")
    try:
        source.execute("BEGIN EXCLUSIVE")
    except sqlite3.OperationalError as error:
        if error.sqlite_errorname.startswith("SQLITE_BUSY"):
            raise CopyError("source-in-use") from error
        raise
    has_version = source.execute("SELECT 1 FROM sqlite_master WHERE name = ?", [_VERSION_TABLE]).fetchone()
    rows = source.execute("SELECT version_num FROM alembic_version") if has_version else ()
    require_current([revision for (revision,) in rows])


def _read[R](link: DbConnection, act: Act, query: Callable[[Transaction], R]) -> R:
    return query(Transaction(link, act, lambda _link: datetime.now(UTC), writing=False))


def _list_columns(table: Table) -> str:
    return ", ".join(f'"{column.name}"' for column in table.columns)


def _select(table: Table, what: str = "") -> str:
    return f'SELECT {what or _list_columns(table)} FROM "{table.name}"'  # noqa: S608 - our own names


def _read_batches(table: Table, cursor: Any, advance: Advance | None = None) -> Iterator[Sequence[Any]]:
    while rows := cursor.fetchmany(1 if table.name == "uploadfiles" else _BATCH_ROWS):  # Each holds megabytes.
        yield from rows
        if advance is not None:
            advance(len(rows))


def _list_parsers(table: Table) -> dict[int, Callable[[Any], Any]]:
    """Return, by position, how to parse the values that SQLite stores as text or numbers and PostgreSQL does not."""
    parsers: dict[type, Callable[[Any], Any]] = {Instant: _parse_instant, Date: date.fromisoformat, Boolean: bool}
    return {index: parsers[type(column.type)] for index, column in enumerate(table.c) if type(column.type) in parsers}


def _parse_instant(value: str) -> datetime:
    return datetime.fromisoformat(value).astimezone(UTC)


def _digest(rows: Iterable[Sequence[Any]], parsers: dict[int, Callable[[Any], Any]]) -> tuple[int, int]:
    """Return the number of rows and the sum of their hashes, which does not depend on how a database sorts text."""
    count = total = 0
    for row in rows:
        values = [value.astimezone(UTC) if isinstance(value, datetime) else value for value in row]
        for index, parse in parsers.items():
            if values[index] is not None:
                values[index] = parse(values[index])
        count += 1
        total += int.from_bytes(hashlib.sha256(repr(values).encode()).digest())
    return count, total
