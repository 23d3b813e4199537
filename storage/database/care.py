"""Checks for start-up and `quorate doctor`: whether the database is whole and current, and could lose commits."""

from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from sqlalchemy import Engine, make_url, text

from storage.database.failures import DamagedError
from storage.database.pooler import has_pooler, shares_sessions
from storage.database.schema import refuse_newer
from storage.migrations import read_revisions, schema_is_current
lazy from storage.database import server_connection, sqlite_file

_NETWORK_FILESYSTEMS = frozenset(
    {"9p", "afs", "ceph", "cifs", "fuse.sshfs", "fuse.gcsfuse", "fuse.s3fs", "nfs", "nfs4", "smb3", "smbfs"}
)
_MOUNTS = Path("/proc/self/mounts")


@dataclass(frozen=True, slots=True, kw_only=True)
class DatabaseHealth:
    """A database's health. `remote` is the network filesystem type that holds a SQLite file, if any."""

    current: bool
    clock: datetime
    remote: str = ""
    fsync: bool = True
    unwaited: int = 0
    """The number of standbys, if all are asynchronous so that no commit waits for one. Otherwise 0."""
    pooler: bool = False
    """Whether a connection pooler sits between the app and the server."""
    shared_sessions: bool = False
    """Whether that pooler is in transaction mode, which the app refuses."""
    empty: bool = False
    """Whether it has no tables yet."""


def refuse_damaged(database: Engine) -> None:
    """Raise DamagedError if a SQLite database is inconsistent. It could answer wrongly without any error."""
    if database.dialect.name == "sqlite":
        with closing(database.raw_connection()) as pooled:
            connection: Any = pooled.driver_connection
            if sqlite_file.find_damage(connection, is_quick=True):
                raise DamagedError("it is damaged. Restore a backup (see docs/administration/restoring.md).")


def inspect_database(url: str) -> DatabaseHealth:
    """Inspect the database at `url`. Raises NewerSchemaError, or SQLAlchemy's error if it is unreachable."""
    backend = sqlite_file if make_url(url).get_backend_name() == "sqlite" else server_connection
    database = backend.open_database(url)
    try:
        return _inspect(database)
    finally:
        database.dispose()


def _inspect(database: Engine) -> DatabaseHealth:
    revisions = read_revisions(database)
    refuse_newer(revisions)
    current = schema_is_current(database)
    if database.dialect.name == "sqlite":
        return DatabaseHealth(
            current=current,
            empty=not revisions,
            clock=datetime.now(UTC),
            remote=network_drive(Path(str(database.url.database))),
        )
    pooler, shared_sessions = has_pooler(database), shares_sessions(database)
    with database.connect() as connection:
        clock = connection.execute(text("SELECT clock_timestamp()")).scalar_one()
        return DatabaseHealth(
            current=current,
            empty=not revisions,
            clock=clock.astimezone(UTC),
            fsync=connection.execute(text("SELECT current_setting('fsync')")).scalar_one() == "on",
            unwaited=connection.execute(text(_COUNT_ASYNC_STANDBYS)).scalar_one(),
            pooler=pooler,
            shared_sessions=shared_sessions,
        )


_COUNT_ASYNC_STANDBYS = """
    SELECT CASE WHEN current_setting('synchronous_standby_names') = '' THEN count(*) ELSE 0 END
    FROM pg_stat_replication
"""
"""Reads the setting, because `sync_state` is null for a role without `pg_read_all_stats`."""


def network_drive(file: Path, mounts: Path = _MOUNTS) -> str:
    """Return the type of network filesystem that holds `file`, or "" if it is local or the OS does not say."""
    try:
        lines = mounts.read_text(encoding="utf-8", errors="replace").splitlines()
    except OSError:
        return ""
    longest, kind = "", ""
    for line in lines:
        _, mount_point, filesystem, *_ = line.split(" ")
        mount_point = mount_point.replace("\\040", " ")
        if len(mount_point) >= len(longest) and file.absolute().is_relative_to(mount_point):
            longest, kind = mount_point, filesystem
    return kind if kind in _NETWORK_FILESYSTEMS else ""
