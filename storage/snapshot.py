"""Read-only access to a database of any revision, so that a restore can compare it with a backup."""

import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from sqlalchemy import Connection, StaticPool, Text, create_engine, inspect, make_url, select, text, type_coerce

from storage.facts.base import METADATA
lazy from storage.database.server_connection import open_database

Row = dict[str, Any]
_OTHER_SESSIONS = text(
    "SELECT count(*) FROM pg_stat_activity"
    " WHERE datname = current_database() AND pid <> pg_backend_pid() AND usename IS NOT NULL"
)


class Snapshot:
    """Reads the tables and columns that both the database and this version have. It never migrates or writes."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._columns = {
            table: {column["name"] for column in columns}
            for (_, table), columns in inspect(connection).get_multi_columns().items()
        }

    def rows(self, table: str, *names: str, as_text: Sequence[str] = (), **equal: object) -> list[Row]:
        """Return the named columns, or all, of the matching rows in key order. `as_text` columns are not decoded."""
        if table not in self._columns:
            return []
        model = METADATA.tables[table]
        wanted = [name for name in names or model.c.keys() if name in self._columns[table] and name in model.c]
        columns = [
            type_coerce(model.c[name], Text()).label(name) if name in as_text else model.c[name] for name in wanted
        ]
        query = select(*columns).where(*(model.c[name] == value for name, value in equal.items()))
        return [dict(row) for row in self._connection.execute(query.order_by(*model.primary_key)).mappings()]

    def events_from(self, team: str, origin: str, seq: int) -> list[Row]:
        """Return a log's events from a sequence number on."""
        events = METADATA.tables["events"].c
        query = select(events.type, events.at, events.bytes).order_by(events.seq)
        query = query.where(events.team == team, events.origin == origin, events.seq >= seq)
        return [dict(row) for row in self._connection.execute(query).mappings()]

    def installation(self) -> str:
        """Return the ID that a database shares with its backups, or "" if it is not a Quorate database."""
        return next((str(row["uuid"]) for row in self.rows("instance", "uuid")), "")

    def is_outdated(self) -> bool:
        """Return whether the database has proved to be an older copy, which does not show everything that happened."""
        return any(row.get("is_outdated") for row in self.rows("instance", "id", "is_outdated"))

    def count_other_sessions(self) -> int:
        """Count the other connections to a PostgreSQL database. SQLite cannot count them, and gives 0."""
        if self._connection.dialect.name != "postgresql":
            return 0
        return int(self._connection.execute(_OTHER_SESSIONS).scalar_one())


def get_key_columns(table: str) -> tuple[str, ...]:
    """Return the columns that identify a row in both databases. A serial number may have been given out twice."""
    model = METADATA.tables[table]
    return ("id",) if "id" in model.c else tuple(column.name for column in model.primary_key)


def connect_read_only(file: Path) -> sqlite3.Connection:
    return sqlite3.connect(f"{file.absolute().as_uri()}?mode=ro", uri=True)


@contextmanager
def read_sqlite(connection: sqlite3.Connection) -> Iterator[Snapshot]:
    """Read through an open connection, which stays open and keeps its locks."""
    with create_engine("sqlite://", creator=lambda: connection, poolclass=StaticPool).connect() as wrapped:
        yield Snapshot(wrapped)


@contextmanager
def open_snapshot(url: str) -> Iterator[Snapshot]:
    if make_url(url).get_backend_name() == "sqlite":
        with closing(connect_read_only(Path(str(make_url(url).database)))) as file, read_sqlite(file) as snapshot:
            yield snapshot
        return
    engine = open_database(url)
    try:
        with engine.connect() as connection:
            yield Snapshot(connection.execution_options(isolation_level="AUTOCOMMIT"))
    finally:
        engine.dispose()
