"""The SQLite engine: one writer with group commit, and readers that never block it.

A service call that raises is rolled back alone, and no caller gets a result before the commit. Services run on the
event loop, and only waits for the disk or a lock go to a thread. A separate writer thread competes with the loop for
the GIL at every statement, which more than doubled the time of a vote.
"""

import asyncio
import sqlite3
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, NamedTuple

from sqlalchemy import PoolProxiedConnection, bindparam, select, update

from storage import tables as t
from storage.database.batch_reads import BatchReadConnection
from storage.database.connection import PURGE, DbConnection
from storage.database.engine import STOP_TIMEOUT_SECONDS, Work, resolve
from storage.database.failures import NotStoredError, ReplacedError
from storage.database.file_watch import FileWatch
from storage.database.group_commit import GroupCommitConnection, QueryCache
from storage.database.journal import WalCheckpointer
from storage.database.sqlite_file import BUSY_TIMEOUT_MS, find_damage, open_database

MAX_BATCH = 64
"""The maximum number of service calls in one group commit."""
_READERS = 2
_MAX_ATTEMPTS = 3
"""Attempts at a service call that violates a unique constraint, as when a random ID is already in use."""
_IDLE_CLOCK_INTERVAL = timedelta(seconds=1)
_instance = t.table_of(t.Instance)
_STORED_CLOCK = select(_instance.c.clock)
_STORE_CLOCK = update(_instance).values(clock=bindparam("at"))


class _Job(NamedTuple):
    work: Work[Any]
    future: asyncio.Future[Any]


class _Outcome(NamedTuple):
    job: _Job
    value: Any
    error: BaseException | None


class SqliteEngine:
    def __init__(self, url: str) -> None:
        self.database = open_database(url)
        self.read_only = open_database(url, read_only=True)
        """Readers have their own pool, because changing `query_only` discards a connection's compiled statements."""
        self.host: Callable[[], datetime] = lambda: datetime.now(UTC)
        self._file = FileWatch(Path(str(self.database.url.database)))
        self._journal = WalCheckpointer(self.database, self._file)
        self._is_current: Work[bool] = lambda _: True
        self._queue: list[_Job] = []
        self._writer_task: asyncio.Task[None] | None = None
        self._write_connection: PoolProxiedConnection | None = None
        self._disk: ThreadPoolExecutor | None = None
        self._readers: ThreadPoolExecutor | None = None
        self._on_messages_queued: Callable[[], None] = lambda: None
        self._known: dict[str, Any] = {}
        self._cache = QueryCache()
        self._latest = self._clock_stored_at = datetime.min.replace(tzinfo=UTC)
        self._last_pace = self._latest, time.monotonic()
        self._clock_lock = threading.Lock()

    async def start(self, posted: Callable[[], None]) -> None:
        """Start the reader threads and the thread that waits for the disk."""
        self._file.start()
        self._on_messages_queued = posted
        self._readers = ThreadPoolExecutor(_READERS, "quorate-reader")
        self._journal.start(self._start_writer)
        self._disk = ThreadPoolExecutor(1, "quorate-disk")

    async def stop(self) -> None:
        self._journal.stop()
        if self._writer_task is not None:
            await asyncio.wait({self._writer_task}, timeout=STOP_TIMEOUT_SECONDS)
        for threads in (self._disk, self._readers):
            if threads is not None:
                await asyncio.to_thread(threads.shutdown, wait=True, cancel_futures=True)
        self._discard_connection()
        self.read_only.dispose()
        self.database.dispose()

    async def write[R](self, work: Work[R], *, repeatable: bool) -> R:  # noqa: ARG002 - a SQLite commit is never in doubt
        future: asyncio.Future[R] = asyncio.get_running_loop().create_future()
        self._queue.append(_Job(work, future))
        self._start_writer()
        return await future

    async def read[R](self, work: Work[R]) -> R:
        assert self._readers is not None  # noqa: S101 - the store starts before it reads
        return await asyncio.get_running_loop().run_in_executor(self._readers, self._read, work)

    @property
    def keeps_erased_text(self) -> bool:
        """Whether the files could not be cleared of the last erased text."""
        return self._journal.keeps_erased_text

    def check_connections(self, is_current: Work[bool]) -> None:
        """Connections stay with the file that they opened, so this runs only when another program has written it."""
        self._is_current = is_current

    def clock(self, link: DbConnection) -> datetime:  # noqa: ARG002 - only PostgreSQL needs the connection
        """Return the host's time, but never earlier than a time already returned or stored in the database."""
        return self._advance_clock(self.host())

    def pace(self, link: DbConnection) -> datetime:
        """Return the host's time. If that was set back, advance at half speed until the host catches up."""
        now, at = self.clock(link), time.monotonic()
        with self._clock_lock:
            paced, since = self._last_pace
            paced = max(now, paced + timedelta(seconds=(at - since) / 2))
            self._last_pace = paced, at
            return paced

    def _advance_clock(self, moment: datetime) -> datetime:
        with self._clock_lock:
            self._latest = max(self._latest, moment)
            return self._latest

    def _read[R](self, work: Work[R]) -> R:
        self._file.read_version()  # Raises if the file was replaced.
        pooled = self.read_only.raw_connection()
        connection: Any = pooled.driver_connection
        try:
            connection.execute("BEGIN")
            return work(BatchReadConnection(connection, self.database.dialect, self._known))
        finally:
            if connection.in_transaction:
                connection.execute("ROLLBACK")
            pooled.close()

    def _start_writer(self) -> None:
        if self._writer_task is None or self._writer_task.done():
            self._writer_task = asyncio.create_task(self._drain_queue(), name="quorate-writer")

    async def _drain_queue(self) -> None:
        while self._queue or self._journal.is_due:
            if self._journal.is_due:
                await self._on_disk(self._journal.checkpoint)
            else:
                await self._commit_batch()
                self._journal.committed()
        self._journal.restart_idle_timer()

    async def _commit_batch(self) -> None:
        """Run a batch of queued jobs in one transaction, and resolve their futures once it is on disk.

        Failures are rare, so the first pass uses no savepoints. If any job raises, the batch is rolled back and run
        again with a savepoint for each job.
        """
        batch, self._queue, posted = self._queue[:MAX_BATCH], self._queue[MAX_BATCH:], False
        try:
            is_suspect = self._file.was_written_by_others
            self._write_connection = self._write_connection or self._connect()
            connection: Any = self._write_connection.driver_connection
            await self._begin(connection)
            if is_suspect:
                await self._on_disk(self._refuse_if_overwritten, connection)
            link, changes_before = self._wrap_connection(connection), connection.total_changes
            try:
                outcomes = [_Outcome(job, job.work(link), None) for job in batch]
            except Exception:  # noqa: BLE001 - the second pass finds the job that failed
                if connection.in_transaction:
                    connection.execute("ROLLBACK")
                self._cache = QueryCache()
                await self._begin(connection)
                link = self._wrap_connection(connection)
                outcomes = [self._run_in_savepoint(link, connection, job) for job in batch]
            link.finish()
            self._store_clock(link, has_written=connection.total_changes != changes_before)
            await self._on_disk(connection.execute, "COMMIT")
            posted = link.posted
            if link.noted.get(PURGE):
                await self._on_disk(self._journal.purge)
        except Exception as error:  # noqa: BLE001 - whatever the cause, every job in the batch must fail
            outcomes = _fail_batch(batch, error)
            self._discard_connection()
        for job, value, failure in outcomes:
            resolve(job.future, value, failure)
        if posted:
            self._on_messages_queued()

    def _refuse_if_overwritten(self, connection: Any) -> None:
        """Tell a copy over the file from another program's checkpoint, which leaves it whole and current."""
        with self._file.examining():
            connection.execute("PRAGMA shrink_memory")  # The cached pages are from before the change.
            link = DbConnection(connection, self.database.dialect, self._known)
            if find_damage(connection, is_quick=True) or not self._is_current(link):
                self._file.is_overwritten = True
                raise ReplacedError

    def _store_clock(self, link: DbConnection, *, has_written: bool) -> None:
        """Store the time with every change. Without one it is stored less often, because it alone costs a disk sync."""
        now = self.clock(link)
        if has_written or now - self._clock_stored_at >= _IDLE_CLOCK_INTERVAL:
            link.change(_STORE_CLOCK, at=now)
            self._clock_stored_at = now

    def _connect(self) -> PoolProxiedConnection:
        """Open the write connection, with no busy timeout so that it never blocks the event loop (see `_begin`)."""
        pooled = self.database.raw_connection()
        assert pooled.driver_connection is not None  # noqa: S101 - it was just opened
        pooled.driver_connection.execute("PRAGMA busy_timeout = 0")
        return pooled

    def _discard_connection(self) -> None:
        """Drop the write connection and its cache, so that the next batch starts clean after a failure."""
        self._cache = QueryCache()
        if self._write_connection is not None:
            self._write_connection.invalidate()
            self._write_connection = None

    async def _begin(self, connection: Any) -> None:
        """Take the write lock. It is usually free; if another process holds it, wait in a thread."""
        try:
            connection.execute("BEGIN IMMEDIATE")
        except sqlite3.OperationalError:
            connection.execute(f"PRAGMA busy_timeout = {BUSY_TIMEOUT_MS}")
            try:
                await self._on_disk(connection.execute, "BEGIN IMMEDIATE")
            finally:
                connection.execute("PRAGMA busy_timeout = 0")

    def _wrap_connection(self, connection: Any) -> GroupCommitConnection:
        has_changed = self._cache.check_version(connection.execute("PRAGMA data_version").fetchone()[0])
        link = GroupCommitConnection(connection, self.database.dialect, self._known, self._cache)
        stored = link.row(_STORED_CLOCK) if has_changed else None  # Otherwise this process stored it.
        if stored is not None and stored[0] is not None:
            self._advance_clock(stored[0])
        link.hopeful = True
        return link

    async def _on_disk(self, function: Callable[..., Any], *args: Any) -> None:
        await asyncio.get_running_loop().run_in_executor(self._disk, function, *args)

    def _run_in_savepoint(self, link: GroupCommitConnection, connection: Any, job: _Job) -> _Outcome:
        link.hopeful = False
        for attempt in range(_MAX_ATTEMPTS):
            connection.execute("SAVEPOINT act")
            link.begin_act()
            try:
                value = job.work(link)
            except BaseException as error:
                if not connection.in_transaction:
                    raise
                connection.execute("ROLLBACK TO act")
                link.undo_act()
                connection.execute("RELEASE act")
                if not _is_unique_violation(error) or attempt == _MAX_ATTEMPTS - 1:
                    return _Outcome(job, None, error)
            else:
                connection.execute("RELEASE act")
                return _Outcome(job, value, None)
        raise AssertionError("an act ends")


def _fail_batch(batch: list[_Job], error: BaseException) -> list[_Outcome]:
    outcomes = []
    for job in batch:
        failure = NotStoredError(f"the database did not take it: {error}")
        failure.__cause__ = error
        outcomes.append(_Outcome(job, None, failure))
    return outcomes


def _is_unique_violation(error: BaseException) -> bool:
    return isinstance(error, sqlite3.IntegrityError) and str(error).startswith("UNIQUE")
