"""Checkpoints SQLite's write-ahead log (WAL), always while holding the database's write lock.

Before 3.51.3, SQLite has the "WAL-reset bug": if a commit restarts the WAL just as another connection starts a
checkpoint, later commits may never reach the database file. With the lock held, no process can commit at that moment.
SQLite's own ways to checkpoint are not safe. Automatic checkpoints take no write lock, and the FULL, RESTART and
TRUNCATE modes carry on without it if it is busy. The checkpoint on closing is safe, because it locks the whole file.

So a connection that writes must come from `open_database`, which turns automatic checkpoints off, or lock the whole
file.
"""

import asyncio
import sqlite3
import time
from collections.abc import Callable
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from sqlalchemy import Engine as Database
from sqlalchemy.exc import SQLAlchemyError

from storage.database.failures import ReplacedError
from storage.database.file_watch import FileWatch

CHECKPOINT_AFTER, CHECKPOINT_WHEN_IDLE, IDLE_SECONDS = 256, 64, 1.0
"""Commits between checkpoints under load, the lower threshold when idle, and the seconds that count as idle.

Writes wait for a checkpoint, so an idle moment is the best time for one.
"""
MAX_REWRITE_BYTES = 200 * 1024 * 1024
"""The largest database that is rewritten after an erasure. Votes wait for the rewrite, so it has to be short."""
_READER_PAUSES = (0.0, 0.02, 0.05, 0.1, 0.25, 0.5, 1.0)
"""The seconds that each attempt at emptying the WAL gives readers to finish."""
_FAILURES = (sqlite3.Error, SQLAlchemyError, OSError, ReplacedError)


class WalCheckpointer:
    """Says when a checkpoint is due. The writer then runs `checkpoint` between two of its transactions."""

    def __init__(self, database: Database, file: FileWatch) -> None:
        self._database = database
        self._file = file
        self._wake_writer: Callable[[], None] | None = None
        self._commits = 0
        self._needs_rewrite = self._needs_truncate = False
        self._idle_timer: asyncio.TimerHandle | None = None
        self.is_due = False

    def start(self, wake_writer: Callable[[], None]) -> None:
        """Call `wake_writer` whenever a checkpoint falls due while the writer is idle."""
        self._wake_writer = wake_writer

    def stop(self) -> None:
        """Wake the writer no more."""
        self._wake_writer = None
        if self._idle_timer is not None:
            self._idle_timer.cancel()

    def committed(self) -> None:
        self._commits += 1
        self.is_due = self.is_due or self._commits >= CHECKPOINT_AFTER

    def restart_idle_timer(self) -> None:
        """Restart the idle timer. Call this when the write queue is empty."""
        if self._idle_timer is not None:
            self._idle_timer.cancel()
        self._idle_timer = asyncio.get_running_loop().call_later(IDLE_SECONDS, self._on_idle)

    @property
    def keeps_erased_text(self) -> bool:
        return self._needs_rewrite or self._needs_truncate

    def checkpoint(self) -> None:
        """Copy the WAL into the database file, unless the lock stays busy. This blocks.

        Pages that an open reader still depends on are left for the next time. A connection cannot checkpoint inside
        its own transaction, so a second one holds the lock.
        """
        self._commits, self.is_due = 0, False
        with (
            suppress(*_FAILURES),
            self._file.writing(),
            closing(self._database.raw_connection()) as lock,  # Closing it rolls back, which releases the lock.
            closing(self._database.raw_connection()) as copier,
        ):
            lock.cursor().execute("BEGIN IMMEDIATE")
            copier.cursor().execute("PRAGMA wal_checkpoint(PASSIVE)")

    def purge(self) -> None:
        """Clear erased text from the database file and the WAL. This blocks, and sets `keeps_erased_text` on failure.

        `secure_delete` overwrites deleted rows, but not the copies that remain when SQLite moves a row between pages.
        Only VACUUM removes those.
        """
        self._needs_rewrite = self._needs_truncate = True
        with suppress(*_FAILURES), self._file.writing(), closing(self._database.raw_connection()) as pooled:
            connection: Any = pooled.driver_connection
            pooled.detach()  # Its settings are about to change.
            pages, size = (connection.execute(f"PRAGMA page_{name}").fetchone()[0] for name in ("count", "size"))
            with suppress(sqlite3.Error):  # For example, the disk has no room for a second copy.
                if pages * size <= MAX_REWRITE_BYTES:
                    connection.execute("PRAGMA temp_store = FILE")
                    connection.execute("VACUUM")
                    self._needs_rewrite = False
            self._needs_truncate = not self._truncate(connection, size)

    def _truncate(self, connection: sqlite3.Connection, page_size: int) -> bool:
        """Cut the WAL down to one new page, and return whether that worked.

        The first commit after a complete checkpoint restarts the WAL, and cuts off the rest if there is a size limit.
        """
        wal = Path(connection.execute("PRAGMA database_list").fetchall()[0][2] + "-wal")
        connection.execute("PRAGMA journal_size_limit = 0")
        for pause in _READER_PAUSES:
            time.sleep(pause)
            self.checkpoint()
            time.sleep(pause)
            connection.execute("PRAGMA user_version = 0")  # This writes only the file's first page.
            if wal.stat().st_size < 2 * page_size:
                return True
        return False

    def _on_idle(self) -> None:
        if self._commits >= CHECKPOINT_WHEN_IDLE and self._wake_writer is not None:
            self.is_due = True
            self._wake_writer()
