"""Alembic migrations that upgrade any earlier database to the current schema and keep its data.

This module runs them. The revisions are in `versions`.
"""

from functools import cache
from pathlib import Path
from typing import Any

from alembic import command
from alembic.config import Config
from alembic.migration import MigrationContext
from alembic.script import ScriptDirectory
from sqlalchemy import Connection, Engine

_HERE = Path(__file__).parent
_ONE_AT_A_TIME = 0x51_55_4F_52
"""The key of PostgreSQL's advisory lock for migrations, because several processes may start at once."""
_LOCK_TIMEOUT_MS = 60_000
"""How long a process waits for another process's migration."""


def config(*more: Path) -> Config:
    """Build Alembic's configuration without an ini file. `more` adds folders of revisions, for tests."""
    settings = Config()
    settings.set_main_option("script_location", str(_HERE).replace("%", "%%"))
    settings.set_main_option("path_separator", "newline")
    locations = "\n".join(map(str, (_HERE / "versions", *more)))
    settings.set_main_option("version_locations", locations.replace("%", "%%"))
    return settings


def migrate(database: Engine, to: str = "head", settings: Config | None = None) -> None:
    """Upgrade the schema to a revision in one transaction, while holding a lock against other migrations."""
    settings = settings or config()
    with database.connect() as connection:
        _begin_exclusive(connection)
        settings.attributes["connection"] = connection
        command.upgrade(settings, to)
        if connection.dialect.name == "sqlite":
            _check_references(connection)
        connection.commit()
        if connection.dialect.name == "sqlite":
            connection.exec_driver_sql("PRAGMA foreign_keys = ON")


def migrate_uncommitted(connection: Connection) -> None:
    """Upgrade a PostgreSQL database inside the caller's transaction, which keeps other migrations out until it ends."""
    _begin_exclusive(connection)
    settings = config()
    settings.attributes["connection"] = connection
    command.upgrade(settings, "head")


def schema_is_current(database: Engine) -> bool:
    """Return whether the database is at exactly this version's latest revision."""
    return frozenset(read_revisions(database)) == list_head_revisions()


def read_revisions(database: Engine) -> tuple[str, ...]:
    """Return the database's current revisions: normally one, or none if it has no tables yet."""
    with database.connect() as connection:
        return MigrationContext.configure(connection).get_current_heads()


def list_known_revisions() -> frozenset[str]:
    return frozenset(script.revision for script in _load_scripts().walk_revisions())


def list_head_revisions() -> frozenset[str]:
    return frozenset(_load_scripts().get_heads())


@cache
def _load_scripts() -> ScriptDirectory:
    """Return this version's revisions. Reading them is most of a store's start-up time."""
    return ScriptDirectory.from_config(config())


def _begin_exclusive(connection: Connection) -> None:
    """Begin a transaction that excludes other migrations."""
    if connection.dialect.name == "sqlite":
        connection.exec_driver_sql("PRAGMA foreign_keys = OFF")
        busy_timeout = connection.exec_driver_sql("PRAGMA busy_timeout").scalar_one()
        connection.exec_driver_sql(f"PRAGMA busy_timeout = {_LOCK_TIMEOUT_MS}")
        try:
            connection.exec_driver_sql("BEGIN IMMEDIATE")
        finally:
            connection.exec_driver_sql(f"PRAGMA busy_timeout = {busy_timeout}")
        return
    driver: Any = connection.connection.driver_connection
    connection.detach()
    driver.patient = True  # schema changes can be slow; the connection is detached, so it is never reused
    connection.exec_driver_sql(f"SET LOCAL lock_timeout = '{_LOCK_TIMEOUT_MS}ms'")
    connection.exec_driver_sql(f"SELECT pg_advisory_xact_lock({_ONE_AT_A_TIME})")


def _check_references(connection: Connection) -> None:
    broken = connection.exec_driver_sql("PRAGMA foreign_key_check").fetchall()
    if broken:
        raise ValueError(f"the migration would leave {len(broken)} rows that refer to nothing")
