"""Connections to the PostgreSQL primary, with a timeout for a server that stops responding."""

import time
from collections.abc import Generator
from typing import Any

import psycopg
from psycopg import sql
from sqlalchemy import Engine as Database
from sqlalchemy import create_engine, event, make_url

THREADS, READERS = 6, 2
"""The sizes of the write and read pools.

Reads have their own small pool, so that they neither take threads from writers nor compete much for the GIL with
writers that hold locks.
"""
SILENT_SECONDS = 5.0
"""A server that sends nothing for this long is treated as lost. `lock_timeout` in `SETTINGS` is shorter."""
SETTINGS = {
    "timezone": "UTC",
    "synchronous_commit": "on",
    "lock_timeout": "2s",
    "idle_in_transaction_session_timeout": "15s",
    "default_transaction_isolation": "read committed",
    "jit": "off",  # Compiling a search takes longer than running it, and is repeated every time.
}
"""Applied with SET after connecting, because a pooler may silently ignore startup parameters."""
APPLICATION_NAME = "quorate"
"""How Quorate's sessions appear in `pg_stat_activity`, unless the URL gives another name."""
_CONNECT_ARGS = {
    "fallback_application_name": APPLICATION_NAME,
    "target_session_attrs": "read-write",  # after a failover the old server may still be up, read-only
    "connect_timeout": 5,
    "tcp_user_timeout": 5000,  # ms; the OS default is about 15 minutes
    "keepalives_idle": 5,
    "keepalives_interval": 2,
    "keepalives_count": 3,
}


class ServerConnection(psycopg.Connection[Any]):
    """A connection that times out when the server stops responding, unless `patient` is set."""

    patient = False

    def wait[R](self, gen: Generator[Any, Any, R], *given: Any, **named: Any) -> R:
        """Wait as psycopg does, but on a timeout close the connection and raise OperationalError."""
        if self.patient:
            return super().wait(gen, *given, **named)
        try:
            return super().wait(_with_timeout(gen), *given, **named)
        except _ServerTimeoutError as error:
            self.pgconn.finish()
            raise psycopg.OperationalError(f"the server said nothing for {SILENT_SECONDS:.0f} s") from error


class _ServerTimeoutError(Exception):
    """The server has sent nothing for `SILENT_SECONDS`."""


def _with_timeout[R](gen: Generator[Any, Any, R]) -> Generator[Any, Any, R]:
    """Wrap a psycopg I/O generator with a timeout. psycopg resumes it ten times a second, even if nothing arrived."""
    silent_since, ready = 0.0, None
    while True:
        try:
            events = gen.send(ready)
        except StopIteration as stop:
            result: R = stop.value
            return result
        ready = yield events
        if ready:
            silent_since = 0.0
        elif not silent_since:
            silent_since = time.monotonic()
        elif time.monotonic() - silent_since > SILENT_SECONDS:
            raise _ServerTimeoutError


def read_connection_options(url: str) -> dict[str, str]:
    """Return the libpq options with which `open_database` connects, including any password."""
    parsed = make_url(url).set(drivername="postgresql+psycopg")
    _, options = parsed.get_dialect()().create_connect_args(parsed)
    return {name: str(value) for name, value in (_CONNECT_ARGS | dict(options)).items()}


def open_database(url: str) -> Database:
    """Create a psycopg engine for a `postgresql://` URL. Connection options in the URL override the defaults."""
    _, _, rest = url.partition("://")
    url_options = make_url(url).query
    database = create_engine(
        f"postgresql+psycopg://{rest}",
        pool_size=THREADS + READERS,
        max_overflow=2,
        pool_pre_ping=False,
        connect_args={name: value for name, value in _CONNECT_ARGS.items() if name not in url_options},
    )

    @event.listens_for(database, "do_connect")
    def _connect(_dialect: Any, _record: Any, args: Any, kwargs: Any) -> ServerConnection:
        connection = ServerConnection.connect(*args, **kwargs)
        connection.autocommit = True
        connection.execute(
            sql.SQL("; ").join(
                sql.SQL("SET {} = {}").format(sql.Identifier(setting), setting_value)
                for setting, setting_value in SETTINGS.items()
            )
        )
        connection.autocommit = False
        return connection

    return database
