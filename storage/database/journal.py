"""Checkpoints SQLite's write-ahead log (WAL) in a background thread, preferably while the writer is idle."""

from __future__ import annotations

import asyncio
import sqlite3
from concurrent.futures import Executor

from sqlalchemy import Engine as Database

CHECKPOINT_AFTER, CHECKPOINT_WHEN_IDLE, IDLE_SECONDS = 1024, 64, 1.0
"""Commits between checkpoints under load, the lower threshold when idle, and the seconds that count as idle.

A checkpoint keeps the disk busy, so a concurrent commit takes several times as long.
"""


class WalCheckpointer:
    """Counts the commits since the last WAL checkpoint, and starts the next one."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._threads: Executor | None = None
        self._commits = 0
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

    # Names from earlier releases.
    rest = restart_idle_timer
