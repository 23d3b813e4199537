"""The PostgreSQL engine: a small thread pool, one transaction per service call, and row locks where calls conflict."""

import asyncio
import random
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

import psycopg
from psycopg import errors
from sqlalchemy import PoolProxiedConnection, String, func, select

from storage.columns import Instant
from storage.database.connection import DbConnection
from storage.database.deferred_writes import DeferredWriteConnection
from storage.database.engine import STOP_TIMEOUT_SECONDS, Work
from storage.database.failures import ForgetfulError, NotStoredError, OutdatedError
from storage.database.pipelined_reads import PipelinedConnection
from storage.database.pooler import shares_sessions
from storage.database.server_connection import READERS, THREADS, open_database

ATTEMPTS, TRY_SECONDS = 8, 10.0
"""The maximum attempts per transaction, and the time limit for retrying after a lost connection."""
_CONFLICT_ERRORS = (errors.SerializationFailure, errors.DeadlockDetected, errors.UniqueViolation, errors.CheckViolation)
"""Two transactions conflicted. The loser is retried and sees the winner's writes.

A check constraint fails when both try to end the same thing.
"""
_CONNECTION_ERRORS = (psycopg.OperationalError, psycopg.InterfaceError, errors.ReadOnlySqlTransaction)
"""A read-only server counts as lost: after a failover, it is the demoted primary."""
_NOW = select(func.clock_timestamp(type_=Instant()))
_FSYNC = select(func.current_setting("fsync", type_=String()))


class _InDoubtError(Exception):
    """The connection was lost during COMMIT, so the transaction may or may not have committed."""


class PostgresEngine:
    def __init__(self, url: str) -> None:
        self.database = open_database(url)
        self._writers: ThreadPoolExecutor | None = None
        self._readers: ThreadPoolExecutor | None = None
        self._on_messages_queued: Callable[[], None] = lambda: None
        self._known: dict[str, Any] = {}
        self._is_current: Work[bool] = lambda _link: True

    async def start(self, posted: Callable[[], None]) -> None:
        """Start the thread pools. Raises ForgetfulError if fsync is off, or a pooler would lose our settings."""
        if await asyncio.to_thread(shares_sessions, self.database):
            raise ForgetfulError(
                "its connection pooler is in transaction mode, in which votes fail. "
                "Set pool_mode = session there, or connect directly"
            )
        self._on_messages_queued = posted
        self._writers = ThreadPoolExecutor(THREADS, "quorate-postgres")
        self._readers = ThreadPoolExecutor(READERS, "quorate-reader")
        row = await self.read(lambda link: link.row(_FSYNC))
        if row is None or row[0] != "on":
            raise ForgetfulError("PostgreSQL runs with fsync off")

    async def stop(self) -> None:
        pools = [threads for threads in (self._writers, self._readers) if threads is not None]
        try:
            with suppress(TimeoutError):
                async with asyncio.timeout(STOP_TIMEOUT_SECONDS):
                    for threads in pools:
                        await asyncio.to_thread(threads.shutdown, wait=True)
        finally:  # the caller may time out first, and queued work would keep the process alive
            for threads in pools:
                threads.shutdown(wait=False, cancel_futures=True)
            self.database.dispose()

    async def write[R](self, work: Work[R], *, repeatable: bool) -> R:
        value, posted = await _run_in_thread(
            self._writers, lambda: self._write_with_retries(work, repeatable=repeatable)
        )
        if posted:
            self._on_messages_queued()
        return value

    async def read[R](self, work: Work[R]) -> R:
        return await _run_in_thread(self._readers, lambda: self._read(work))

    def check_connections(self, is_current: Work[bool]) -> None:
        self._is_current = is_current

    def clock(self, link: DbConnection) -> datetime:
        """Return the server's current time, not the time at which the transaction began."""
        row = link.row(_NOW)
        assert row is not None  # noqa: S101 - the server answers or fails
        moment: datetime = row[0]
        return moment.astimezone(UTC)

    def pace(self, link: DbConnection) -> datetime:
        return self.clock(link)

    def _write_with_retries[R](self, work: Work[R], *, repeatable: bool) -> tuple[R, bool]:
        """Retry with backoff until the work commits. A commit in doubt is retried only if the work is idempotent."""
        deadline = time.monotonic() + TRY_SECONDS
        for attempt in range(1, ATTEMPTS + 1):
            try:
                return self._write(work)
            except _CONFLICT_ERRORS:
                if attempt == ATTEMPTS:
                    raise
            except _InDoubtError as error:
                if attempt == ATTEMPTS or not repeatable or time.monotonic() > deadline:
                    raise NotStoredError("nobody can know whether it was stored") from error
            except _CONNECTION_ERRORS as error:
                if attempt == ATTEMPTS or isinstance(error, errors.LockNotAvailable) or time.monotonic() > deadline:
                    raise NotStoredError(f"the database did not take it: {error}") from error
            time.sleep(random.uniform(0, 0.004 * 2**attempt))  # noqa: S311 - jitter, not cryptography
        raise AssertionError("an act ends")

    def _write[R](self, work: Work[R]) -> tuple[R, bool]:
        pooled = self.database.raw_connection()
        connection: Any = pooled.driver_connection
        link = DeferredWriteConnection(connection, self.database.dialect, self._known)
        try:
            self._check_if_new(pooled)
            value = work(link)
            link.finish()
            _commit(connection)
        except BaseException as error:
            self._drop_if_lost(pooled, error)
            raise
        finally:
            pooled.close()
        return value, link.posted

    def _read[R](self, work: Work[R]) -> R:
        for attempt in (1, 2):
            pooled = self.database.raw_connection()
            connection: Any = pooled.driver_connection
            try:
                self._check_if_new(pooled)
                connection.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY")
                result = work(PipelinedConnection(connection, self.database.dialect, self._known))
                connection.commit()  # a rollback would discard psycopg's prepared statements
            except (psycopg.OperationalError, psycopg.InterfaceError) as error:
                lost = self._drop_if_lost(pooled, error)
                if attempt == 2 or not lost:  # noqa: PLR2004 - the last attempt
                    raise
            else:
                return result
            finally:
                pooled.close()
        raise AssertionError("a query ends")

    def _check_if_new(self, pooled: PoolProxiedConnection) -> None:
        if pooled.info.get("is_checked"):
            return
        connection: Any = pooled.driver_connection
        is_current = self._is_current(DbConnection(connection, self.database.dialect, self._known))
        connection.commit()
        if not is_current:
            raise OutdatedError
        pooled.info["is_checked"] = True

    def _drop_if_lost(self, pooled: PoolProxiedConnection, error: BaseException) -> bool:
        """If this connection is lost, discard the whole pool and return True.

        The server has stopped or the network has failed, so the idle connections are dead too.
        """
        connection: Any = pooled.driver_connection
        if not connection.closed and not isinstance(error, errors.ReadOnlySqlTransaction):
            return False
        pooled.invalidate()
        self.database.dispose()
        return True


async def _run_in_thread[R](threads: ThreadPoolExecutor | None, work: Callable[[], R]) -> R:
    assert threads is not None  # noqa: S101 - the store starts before it takes work
    return await asyncio.get_running_loop().run_in_executor(threads, work)


def _commit(connection: Any) -> None:
    """Commit and check the status, because COMMIT silently rolls back a transaction in which a statement failed."""
    try:
        status = connection.execute("COMMIT").statusmessage
    except (psycopg.OperationalError, psycopg.InterfaceError) as error:
        if isinstance(error, (errors.SerializationFailure, errors.DeadlockDetected)):
            raise
        raise _InDoubtError from error
    if status != "COMMIT":
        raise NotStoredError(f"the database answered {status}: a statement had failed, and the service went on")
