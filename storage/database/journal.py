"""Checkpoints SQLite's write-ahead log (WAL) in a background thread, preferably while the writer is idle."""

from __future__ import annotations

import asyncio
import sqlite3
import time
from concurrent.futures import Executor
from contextlib import closing, suppress
from typing import Any

from sqlalchemy import Engine as Database
from sqlalchemy.exc import SQLAlchemyError

CHECKPOINT_AFTER, CHECKPOINT_WHEN_IDLE, IDLE_SECONDS = 1024, 64, 1.0
"""Commits between checkpoints under load, the lower threshold when idle, and the seconds that count as idle.

A checkpoint keeps the disk busy, so a concurrent commit takes several times as long.
"""
MAX_REWRITE_BYTES = 200 * 1024 * 1024
"""The largest database that is rewritten after an erasure. Votes wait for the rewrite, so it has to be short."""
_TRUNCATE_ATTEMPTS = 3


class WalCheckpointer:
    """Counts the commits since the last WAL checkpoint, and starts the next one."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._threads: Executor | None = None
        self._commits = 0
        self._needs_rewrite = self._needs_truncate = False
        self._idle_timer: asyncio.TimerHandle | None = None

    def start(self, threads: Executor) -> None:
        """Allow checkpoints, which will run on `threads`."""
        self._threads = threads

    def stop(self) -> None:
        """Start no more checkpoints."""
        self._threads = None
        if self._idle_timer is not None:
            self._idle_timer.cancel()

    def committed(self) -> None:
        """Count a commit, and start a checkpoint if enough have built up."""
        self._commits += 1
        self._checkpoint_if_over(CHECKPOINT_AFTER)

    def restart_idle_timer(self) -> None:
        """Restart the idle timer. Call this when the write queue is empty."""
        if self._idle_timer is not None:
            self._idle_timer.cancel()
        self._idle_timer = asyncio.get_running_loop().call_later(
            IDLE_SECONDS, self._checkpoint_if_over, CHECKPOINT_WHEN_IDLE
        )

    @property
    def keeps_erased_text(self) -> bool:
        return self._needs_rewrite or self._needs_truncate

    def purge(self) -> None:
        """Clear erased text from the database file and the WAL. This blocks, and sets `keeps_erased_text` on failure.

        `secure_delete` overwrites deleted rows, but not the copies that remain when SQLite moves a row between pages.
        Only VACUUM removes those.
        """
        self._needs_rewrite = self._needs_truncate = True
        with suppress(sqlite3.Error, SQLAlchemyError), closing(self._database.raw_connection()) as pooled:
            connection: Any = pooled.driver_connection
            pooled.detach()  # Its settings are about to change.
            with suppress(sqlite3.Error):  # For example, the disk has no room for a second copy.
                pages, size = (connection.execute(f"PRAGMA page_{name}").fetchone()[0] for name in ("count", "size"))
                if pages * size <= MAX_REWRITE_BYTES:
                    connection.execute("PRAGMA temp_store = FILE")
                    connection.execute("VACUUM")
                    self._needs_rewrite = False
            for _ in range(_TRUNCATE_ATTEMPTS):
                if not connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]:
                    self._needs_truncate = False
                    return
                time.sleep(0.1)  # A passive checkpoint in progress makes it fail at once.

    def _checkpoint_if_over(self, commits: int) -> None:
        if self._commits >= commits and self._threads is not None:
            self._commits = 0
            self._threads.submit(self._checkpoint)

    def _checkpoint(self) -> None:
        """Run a passive checkpoint. Pages that an open reader still depends on are left for the next one."""
        pooled = self._database.raw_connection()
        try:
            pooled.cursor().execute("PRAGMA wal_checkpoint(PASSIVE)")
        except sqlite3.OperationalError:
            pooled.invalidate()
        finally:
            pooled.close()
