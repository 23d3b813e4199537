"""What an administrator should know of a database: how it stands to this program, and whether it may lose anything."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from sqlalchemy import Connection, Engine, make_url, text

from storage.migrations import schema_is_current

_REMOTE = frozenset(
    {"9p", "afs", "ceph", "cifs", "fuse.sshfs", "fuse.gcsfuse", "fuse.s3fs", "nfs", "nfs4", "smb3", "smbfs"}
)
_MOUNTS = Path("/proc/self/mounts")


@dataclass(frozen=True, slots=True, kw_only=True)
class State:
    """Of any database. `remote`: the kind of network drive on which a SQLite file lies, if it does."""

    current: bool
    clock: datetime
    remote: str = ""
    fsync: bool = True
    unwaited: int = 0
    """Standbys that are sent the record, while no vote waits for any of them."""
    pooler: bool = False
    """Something between us and the server hands our connections out to others."""


def state_at(url: str) -> State:
    """Ask a database about itself. What SQLAlchemy raises: it is not reached."""
    from storage.database import server_connection, sqlite_file  # noqa: PLC0415  the driver that it takes, and no other

    kind = sqlite_file if make_url(url).get_backend_name() == "sqlite" else server_connection
    database = kind.open_database(url)
    try:
        return _state_of(database)
    finally:
        database.dispose()


def _state_of(database: Engine) -> State:
    current = schema_is_current(database)
    if database.dialect.name == "sqlite":
        return State(current=current, clock=datetime.now(UTC), remote=network_drive(Path(str(database.url.database))))
    with database.connect() as connection:
        line: Any = connection.connection.driver_connection
        clock = _one(connection, "SELECT clock_timestamp()")
        return State(
            current=current,
            clock=clock.astimezone(UTC),
            fsync=_one(connection, "SELECT current_setting('fsync')") == "on",
            unwaited=_one(connection, _UNWAITED),
            pooler=_one(connection, "SELECT pg_backend_pid()") != line.info.backend_pid,
        )


_UNWAITED = """
    SELECT CASE WHEN count(*) FILTER (WHERE sync_state IN ('sync', 'quorum')) > 0 THEN 0 ELSE count(*) END
    FROM pg_stat_replication
"""


def network_drive(file: Path, mounts: Path = _MOUNTS) -> str:
    """The kind of network drive on which a file lies, or ""; also where the system does not tell."""
    try:
        lines = mounts.read_text(encoding="utf-8", errors="replace").splitlines()
    except OSError:
        return ""
    found, kind = "", ""
    for line in lines:
        _, place, system, *_ = line.split(" ")
        place = place.replace("\\040", " ")
        if len(place) >= len(found) and file.absolute().is_relative_to(place):
            found, kind = place, system
    return kind if kind in _REMOTE else ""


def _one(connection: Connection, words: str) -> Any:
    return connection.execute(text(words)).scalar_one()
