"""Recognises a PostgreSQL database that was loaded from a dump, and so may lack everything that happened since.

The database records which server it is on, and the number that the server gave one of its tables. Loading a dump gives
the table a new number. A standby and `pg_upgrade` both keep it.

Only a new number on the same server counts. A dump on another server may be an upgrade or a move, which loses nothing.
"""

from __future__ import annotations

from sqlalchemy import Connection, Engine, text

from storage.database.failures import UnfinishedRestoreError

_CAN_IDENTIFY_SERVER = text("SELECT has_function_privilege('pg_control_system()', 'EXECUTE')")
_SELECT_LOCATION = text(
    "SELECT system_identifier || '/' || CAST(CAST('instance' AS regclass) AS oid) FROM pg_control_system()"
)
_SELECT_RECORDED = text("SELECT location FROM instance")
_RECORD = text("UPDATE instance SET location = :location WHERE location IS DISTINCT FROM :location")


def refuse_reloaded(database: Engine) -> None:
    """Raise UnfinishedRestoreError if the database is a dump that was loaded on the server that it came from."""
    with database.connect() as connection:
        if (location := _find_location(connection)) is not None:
            recorded = connection.execute(_SELECT_RECORDED).scalar() or ""
            if recorded != location and recorded.partition("/")[0] == location.partition("/")[0]:
                raise UnfinishedRestoreError


def record_location(database: Engine) -> None:
    """Mark this as the database in use, so that a dump of it can be told from it."""
    with database.begin() as connection:
        if (location := _find_location(connection)) is not None:
            connection.execute(_RECORD, {"location": location})


def _find_location(connection: Connection) -> str | None:
    """Return None on SQLite, or if the server does not let this role ask for its identifier."""
    if connection.dialect.name != "postgresql" or not connection.execute(_CAN_IDENTIFY_SERVER).scalar():
        return None
    return str(connection.execute(_SELECT_LOCATION).scalar_one())
