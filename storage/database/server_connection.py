"""A connection to a PostgreSQL server that writes, and that is given up when the server falls silent."""

from __future__ import annotations

import time
from collections.abc import Generator
from typing import Any, TypeVar

import psycopg
from psycopg import sql
from sqlalchemy import Engine as Database
from sqlalchemy import create_engine, event, make_url

R = TypeVar("R")
THREADS, READERS = 6, 2
"""Who reads for messages and pages takes no thread from acts, nor the interpreter from many that hold locks."""
SILENT_SECONDS = 5.0
"""After which a server that says nothing is taken for lost; locks are waited for less long, see `SETTINGS`."""
SETTINGS = {
    "timezone": "UTC",
    "synchronous_commit": "on",
    "lock_timeout": "2s",
    "idle_in_transaction_session_timeout": "15s",
    "default_transaction_isolation": "read committed",
}
"""Set once connected, not as start parameters: a pooler between us and the server may ignore those without a word."""
_CONNECT = {
    "target_session_attrs": "read-write",  # after a failover the old server may still answer, and only read
    "connect_timeout": 5,
    "tcp_user_timeout": 5000,  # ms; the system's own patience is a quarter of an hour
    "keepalives_idle": 5,
    "keepalives_interval": 2,
    "keepalives_count": 3,
}


class ServerConnection(psycopg.Connection[Any]):
    """Waits for the server, but not for ever; only a `patient` one does."""

    patient = False

    def wait(self, gen: Generator[Any, Any, R], *given: Any, **named: Any) -> R:
        """As psycopg's own. OperationalError, and the connection is closed: nothing was heard for too long."""
        if self.patient:
            return super().wait(gen, *given, **named)
        try:
            return super().wait(_while_answered(gen), *given, **named)
        except _SilentError as error:
            self.pgconn.finish()
            raise psycopg.OperationalError(f"the server said nothing for {SILENT_SECONDS:.0f} s") from error


class _SilentError(Exception):
    """The server has not said anything for too long."""


def _while_answered(gen: Generator[Any, Any, R]) -> Generator[Any, Any, R]:
    """What psycopg waits for, until that takes too long. It looks ten times a second whether something came."""
    silent_since, ready = 0.0, None
    while True:
        try:
            wanted = gen.send(ready)
        except StopIteration as end:
            done: R = end.value
            return done
        ready = yield wanted
        if ready:
            silent_since = 0.0
        elif not silent_since:
            silent_since = time.monotonic()
        elif time.monotonic() - silent_since > SILENT_SECONDS:
            raise _SilentError


def open_database(url: str) -> Database:
    """An engine for a `postgresql://` URL, through psycopg. What the URL itself says of the connection holds."""
    _, _, rest = url.partition("://")
    own = make_url(url).query
    database = create_engine(
        f"postgresql+psycopg://{rest}",
        pool_size=THREADS + READERS,
        max_overflow=2,
        pool_pre_ping=False,
        connect_args={name: value for name, value in _CONNECT.items() if name not in own},
    )

    @event.listens_for(database, "do_connect")
    def _connect(_dialect: Any, _record: Any, given: Any, named: Any) -> ServerConnection:
        line = ServerConnection.connect(*given, **named)
        line.autocommit = True
        line.execute(
            sql.SQL("; ").join(sql.SQL("SET {} = {}").format(sql.Identifier(n), v) for n, v in SETTINGS.items())
        )
        line.autocommit = False
        return line

    return database
