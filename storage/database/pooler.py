"""Detects a connection pooler such as PgBouncer, and whether it shares server sessions between its clients."""

from typing import Any

from sqlalchemy import Connection, Engine

_ROUNDS = 3


def has_pooler(database: Engine) -> bool:
    """Return whether a pooler is in use. It announces its own process ID, which differs from the server's."""
    with database.connect() as connection:
        driver: Any = connection.connection.driver_connection
        return bool(_get_server_process(connection) != driver.info.backend_pid)


def shares_sessions(database: Engine) -> bool:
    """Return whether a pooler hands out server sessions per transaction, instead of per client.

    Session settings and prepared statements are then lost between transactions. With a session each, two clients always
    reach the same two server processes. Each client asks twice in a row, so that a round-robin pool is detected too.
    """
    if not has_pooler(database):
        return False
    with database.connect() as first, database.connect() as second:
        processes: dict[Connection, set[int]] = {first: set(), second: set()}
        for connection in (first, first, second, second) * _ROUNDS:
            processes[connection].add(_get_server_process(connection))
        return processes[first] == processes[second] or any(len(seen) > 1 for seen in processes.values())


def _get_server_process(connection: Connection) -> int:
    driver: Any = connection.connection.driver_connection
    (process,) = driver.execute("SELECT pg_backend_pid()", prepare=False).fetchone()
    driver.commit()
    return int(process)
