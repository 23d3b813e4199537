"""A pytest plugin that keeps a SQLite database's connections open from one test to the next.

A new connection parses the whole schema, and compiles each statement with its triggers. That is a third of a service
test's time. So a database that a test copies is written over a file whose connections are still open.

This applies to the tests that `tests/support/threads.py` runs without threads, unless they are marked `own_files`.
"""

import fcntl
import os
import shutil
import sqlite3
import tempfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from functools import cache
from itertools import count
from pathlib import Path

import pytest
from sqlalchemy import Engine

from storage.database import sqlite
from storage.database.sqlite_file import BUSY_TIMEOUT_MS, open_database
from tests.support import databases
from tests.support.threads import avoids_threads

MAX_LOANS = 8
"""A test's further databases are ordinary copies."""
_SHARED_LOCK = 510, 0x40000002
"""The length and start of the bytes that SQLite locks for as long as a connection is open."""
_numbers = count()
_open: dict[str, OpenDatabase] = {}
_copy_file, _stop = databases.copy_file, sqlite.SqliteEngine.stop


class OpenDatabase:
    """A file and its connections. Compiled statements refer to pages by number, so it holds one layout of tables."""

    def __init__(self, source: Path, layout: tuple) -> None:
        self.layout = layout
        self._folder = Path(tempfile.mkdtemp(dir=databases.run_folder()))
        path = shutil.copy(source, self._folder / f"open-{next(_numbers)}.db")
        self._files = (path, Path(f"{path}-wal"), Path(f"{path}-shm"))
        self.url = f"sqlite:///{path}"
        self.database, self.read_only = open_database(self.url), open_database(self.url, read_only=True)
        self._file = os.open(path, os.O_RDONLY)
        self._restorer = sqlite3.connect(path, isolation_level=None)
        self._restorer.execute("PRAGMA synchronous = OFF")
        self._schema_version = self._read_schema_version()
        self._inodes = self._read_inodes()

    def restore(self, source: Path) -> None:
        """Replace every page, but keep the schema's version, because a new one makes each connection start afresh."""
        for left_behind in set(self._folder.iterdir()).difference(self._files):
            left_behind.unlink()
        fcntl.lockf(self._file, fcntl.LOCK_SH, *_SHARED_LOCK)  # A test that read the file's bytes dropped the lock.
        with closing(_connect_to_template(source)) as template:
            template.backup(self._restorer)
        self._restorer.execute(f"PRAGMA schema_version = {self._schema_version}")
        _empty_journal(self.database)

    def link_from(self, folder: Path) -> None:
        """Let a test that searches its folder for erased or secret words find the database and its journal."""
        for file in self._files[:2]:
            (folder / file.name).symlink_to(file)

    @property
    def is_reusable(self) -> bool:
        """Whether the test has left the same files and tables, and no connection in use."""
        in_use = self.database.pool.checkedout() + self.read_only.pool.checkedout()
        is_same = self._read_inodes() == self._inodes and not any(map(Path.is_dir, self._folder.iterdir()))
        return is_same and not in_use and self._read_schema_version() == self._schema_version

    def close(self) -> None:
        self._restorer.close()
        self.read_only.dispose()
        self.database.dispose()
        os.close(self._file)
        shutil.rmtree(self._folder)

    def _read_inodes(self) -> list[int]:
        return [file.stat().st_ino for file in self._files if file.exists()]

    def _read_schema_version(self) -> int:
        return self._restorer.execute("PRAGMA schema_version").fetchone()[0]


class Loans:
    """Lends open databases to one test, and the connections of each to one store at a time."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._lent: dict[str, OpenDatabase] = {}
        self._taken: set[Engine] = set()

    def copy_file(self, source: Path, folder: Path) -> str:
        is_template = source.is_relative_to(databases.run_folder()) and f"sqlite:///{source}" not in _open
        if not is_template or not folder.is_relative_to(self._folder) or len(self._lent) == MAX_LOANS:
            return _copy_file(source, folder)
        layout = _read_layout(source, source.stat().st_mtime_ns)
        idle = (kept for kept in _open.values() if kept.layout == layout and kept.url not in self._lent)
        lent = next(idle, None) or OpenDatabase(source, layout)
        self._lent[lent.url] = _open[lent.url] = lent
        lent.restore(source)
        lent.link_from(folder)
        return lent.url

    def open_database(self, url: str, *, read_only: bool = False) -> Engine:
        lent = self._lent.get(url)
        database = lent and (lent.read_only if read_only else lent.database)
        if database is None or database in self._taken:
            return open_database(url, read_only=read_only)
        self._taken.add(database)
        return database

    async def stop(self, engine: sqlite.SqliteEngine) -> None:
        """Stop a store, but return any lent connections to their pools."""
        if engine.database not in self._taken:
            await _stop(engine)
            return
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(engine.database, "dispose", lambda: None)
            patch.setattr(engine.read_only, "dispose", lambda: None)
            patch.setattr(engine, "_discard_connection", lambda: None)
            await _stop(engine)
        if writer := engine._write_connection:
            writer.driver_connection.execute(f"PRAGMA busy_timeout = {BUSY_TIMEOUT_MS}")
            writer.close()
            engine._write_connection = None
        self._taken -= {engine.database, engine.read_only}
        _empty_journal(engine.database)

    def end(self) -> None:
        for lent in self._lent.values():
            if lent.database in self._taken or not lent.is_reusable:
                _open.pop(lent.url).close()


def _empty_journal(database: Engine) -> None:
    """Leave everything in the main file, as closing the last connection does."""
    with closing(database.raw_connection()) as connection:
        connection.cursor().execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchall()


@contextmanager
def connect_to_read(url: str) -> Iterator[sqlite3.Connection]:
    """Yield a connection to a SQLite database: one that is already open, if the database was lent to this test."""
    if url in _open:
        with closing(_open[url].read_only.raw_connection()) as pooled:
            yield pooled.driver_connection
    else:
        with closing(sqlite3.connect(url.removeprefix("sqlite:///"))) as connection:
            yield connection


def _connect_to_template(file: Path) -> sqlite3.Connection:
    return sqlite3.connect(f"{file.as_uri()}?immutable=1", uri=True)


@cache
def _read_layout(file: Path, _modified: int) -> tuple:
    with closing(_connect_to_template(file)) as template:
        return tuple(sorted(template.execute("SELECT name, rootpage, ifnull(sql, '') FROM sqlite_master")))


@pytest.fixture(autouse=True)
def keep_connections_open(request):
    is_wanted = avoids_threads(request.node) and not request.node.get_closest_marker("own_files")
    if not is_wanted or "tmp_path" not in request.fixturenames:
        yield
        return
    loans = Loans(request.getfixturevalue("tmp_path"))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(databases, "copy_file", loans.copy_file)
        patch.setattr(sqlite, "open_database", loans.open_database)
        patch.setattr(sqlite.SqliteEngine, "stop", lambda engine: loans.stop(engine))  # noqa: PLW0108  makes a method
        yield
    loans.end()
