"""Replaces a PostgreSQL database with another by renaming both, so that its URL stays right and the old one is kept."""

import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from itertools import count

import psycopg
from psycopg import sql
from psycopg.conninfo import make_conninfo
from sqlalchemy import make_url

from storage.database.failures import DumpError, InUseError
from storage.database.server_connection import read_connection_options

_MAINTENANCE_DATABASE = "postgres"
"""A database can't be renamed from a connection to it."""
_PREFIX_BYTES = 32
"""Leaves room for a suffix, because PostgreSQL cuts a name at 63 bytes."""
_SELECT_ROLE = "SELECT rolname, rolcreatedb OR rolsuper FROM pg_roles WHERE rolname = current_user"
_SELECT_OWNERS = "SELECT datname, pg_get_userbyid(datdba) FROM pg_database"
_SELECT_SESSIONS = "SELECT 1 FROM pg_stat_activity WHERE datname = %s AND usename IS NOT NULL"


@contextmanager
def stage_replacement(url: str) -> Iterator[Replacement]:
    """Create an empty database beside the one in the URL. It is dropped again unless `swap` is called.

    Raises InUseError, or DumpError if the URL's role could not finish the job.
    """
    options = read_connection_options(url)
    if "dbname" not in options:
        raise DumpError("the URL must name its database, as in postgresql://quorate@localhost/quorate")
    with psycopg.connect(make_conninfo("", **options), dbname=_MAINTENANCE_DATABASE, autocommit=True) as server:
        replacement = Replacement(server, url, options["dbname"])
        replacement.check()
        try:
            replacement.create()
            yield replacement
        finally:
            with suppress(psycopg.Error):  # If the server has gone, the first error says so.
                replacement.discard()


class Replacement:
    """A database that is being filled at `staged_url`, to take the place of another, which may be missing."""

    def __init__(self, server: psycopg.Connection, url: str, name: str) -> None:
        self._server, self._url, self._name = server, make_url(url), name
        prefix = name.encode()[:_PREFIX_BYTES].decode(errors="ignore")
        self._staged, self._kept_prefix = f"{prefix}_restoring_{uuid.uuid4().hex[:8]}", f"{prefix}_before_"
        self.staged_url = self._build_url(self._staged)

    def check(self) -> None:
        ((role, can_create),) = self._server.execute(_SELECT_ROLE).fetchall()
        if (owner := self._read_owners().get(self._name, role)) != role:
            raise DumpError(f"the database belongs to the role {owner}. Give that role's URL in --database")
        if not can_create:
            statement = sql.SQL("ALTER ROLE {} CREATEDB").format(sql.Identifier(role)).as_string()
            raise DumpError(f"the role {role} can't create a database. As postgres, run in psql: {statement}")
        if self._server.execute(_SELECT_SESSIONS, [self._name]).fetchone():
            raise InUseError

    def create(self) -> None:
        self._execute("CREATE DATABASE {} TEMPLATE template0 ENCODING 'UTF8'", self._staged)

    def discard(self) -> None:
        self._execute("DROP DATABASE IF EXISTS {}", self._staged)

    def list_kept_urls(self) -> list[str]:
        """Return the databases that earlier restores set aside, oldest first."""
        return [self._build_url(name) for name in sorted(self._read_owners()) if name.startswith(self._kept_prefix)]

    def swap(self, now: datetime) -> str | None:
        """Rename both databases in one transaction. Return the old one's new name, or None if there was none."""
        existing, stem = self._read_owners(), f"{self._kept_prefix}{now.astimezone(UTC):%Y%m%d_%H%M%S}"
        names = (f"{stem}_{number}" if number else stem for number in count())
        kept = next(name for name in names if name not in existing) if self._name in existing else None
        try:
            with self._server.transaction():
                if kept is not None:
                    self._execute("ALTER DATABASE {} RENAME TO {}", self._name, kept)
                self._execute("ALTER DATABASE {} RENAME TO {}", self._staged, self._name)
        except psycopg.errors.ObjectInUse as error:
            raise InUseError from error
        return kept

    def _read_owners(self) -> dict[str, str]:
        return dict(self._server.execute(_SELECT_OWNERS).fetchall())

    def _build_url(self, name: str) -> str:
        return self._url.difference_update_query(["dbname"]).set(database=name).render_as_string(hide_password=False)

    def _execute(self, statement: str, *names: str) -> None:
        self._server.execute(sql.SQL(statement).format(*map(sql.Identifier, names)))
