"""Opens a SQLite file in WAL mode, with every commit synced to disk."""

import sqlite3
import time
from pathlib import Path
from typing import Any

from sqlalchemy import Engine as Database
from sqlalchemy import create_engine, event, make_url

from storage.database.failures import DamagedError, ForgetfulError

_MAX_WAL_ATTEMPTS = 200
_LASTING_ERRORS = ("SQLITE_FULL", "SQLITE_IOERR_WRITE", "SQLITE_IOERR_SHM", "SQLITE_READONLY_DIRECTORY")
"""Prefixes of the errors that a retry cannot fix, because the disk is full or not writable."""
_DAMAGE_ERRORS = ("SQLITE_CORRUPT", "SQLITE_NOTADB")
BUSY_TIMEOUT_MS = 2000
_CACHED_STATEMENTS = 512
_PRAGMAS = (
    *("synchronous = FULL", "foreign_keys = ON", "recursive_triggers = ON", "temp_store = MEMORY"),
    "fullfsync = ON",  # otherwise a commit on macOS does not flush the drive's cache; other systems ignore it
    "secure_delete = ON",  # only some builds of SQLite default to it
    "cache_size = -65536",  # KiB: ballots, keys and events are scattered across the file
    "wal_autocheckpoint = 0",  # an automatic checkpoint can lose data; see `storage/database/journal.py`
)


def open_database(url: str, *, read_only: bool = False) -> Database:
    """Create an engine whose connections need an explicit BEGIN and COMMIT.

    Raises ValueError if the URL has no file.
    """
    if not make_url(url).database or make_url(url).database == ":memory:":
        raise ValueError("SQLite needs a file: sqlite:///path; what is kept in memory is not kept")
    options = {"isolation_level": None, "check_same_thread": False, "cached_statements": _CACHED_STATEMENTS}
    database = create_engine(url, connect_args=options, pool_size=4)

    @event.listens_for(database, "do_connect")
    def _check_journal(*_: Any) -> None:
        refuse_orphaned_journal(Path(str(database.url.database)))

    @event.listens_for(database, "connect")
    def _prepare(connection: Any, _record: Any) -> None:
        connection.execute(f"PRAGMA busy_timeout = {BUSY_TIMEOUT_MS}")
        _enable_wal(connection)
        for pragma in _PRAGMAS:
            connection.execute(f"PRAGMA {pragma}")
        if read_only:
            connection.execute("PRAGMA query_only = ON")

    return database


def refuse_orphaned_journal(file: Path) -> None:
    """Raise DamagedError if only the journal is left. SQLite would delete it, with the latest commits."""
    journal = file.with_name(f"{file.name}-wal")
    if _has_content(journal) and not _has_content(file):
        raise DamagedError(
            f"{file.absolute()} is missing, and its latest changes are in {journal.name}. Put the file back beside it. "
            "If the file is lost, restore a backup (see docs/administration/restoring.md)."
        )


def _has_content(file: Path) -> bool:
    return file.is_file() and file.stat().st_size > 0


def find_damage(connection: sqlite3.Connection, *, is_quick: bool = False) -> str:
    """Read the whole database, and return its first inconsistency or "". A quick check leaves out indexes' contents."""
    try:
        (result,) = connection.execute(f"PRAGMA {'quick' if is_quick else 'integrity'}_check(1)").fetchone()
    except sqlite3.DatabaseError as error:
        if not error.sqlite_errorname.startswith(_DAMAGE_ERRORS):
            raise
        return str(error)
    return "" if result == "ok" else str(result)


def _enable_wal(connection: sqlite3.Connection) -> None:
    """Switch the file to WAL mode, which persists. SQLite ignores the busy timeout here, so retry while it is locked.

    Raises ForgetfulError if SQLite stays in another mode, which it reports only in the pragma's result.
    """
    for attempt in range(_MAX_WAL_ATTEMPTS):
        try:
            (mode,) = connection.execute("PRAGMA journal_mode = WAL").fetchone()
        except sqlite3.OperationalError as error:
            if attempt == _MAX_WAL_ATTEMPTS - 1 or error.sqlite_errorname.startswith(_LASTING_ERRORS):
                raise
            time.sleep(0.05)
        else:
            if mode != "wal":
                raise ForgetfulError(
                    "SQLite keeps no journal beside this file; is it on a network drive, or read-only?"
                )
            return
