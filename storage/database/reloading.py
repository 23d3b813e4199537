"""Recognises a PostgreSQL database that was loaded from a dump, and so may lack everything that happened since.

The database records which server it is on, and the number that the server gave one of its tables. Loading a dump gives
the table a new number. A standby and `pg_upgrade` both keep it.

A new number on the same server shows a dump. One on another server may be an upgrade or a move, which loses nothing,
so there only Quorate's own backups count. They are marked while they are taken.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress

from sqlalchemy import Connection, Engine, text
from sqlalchemy.exc import SQLAlchemyError

from storage.database.failures import ForgetfulError, UnfinishedRestoreError
lazy from storage.database.server_connection import open_database

_CAN_IDENTIFY_SERVER = text("SELECT has_function_privilege('pg_control_system()', 'EXECUTE')")
_SELECT_LOCATION = text(
    "SELECT system_identifier || '/' || CAST(CAST('instance' AS regclass) AS oid) FROM pg_control_system()"
)
_SELECT_RECORDED = text("SELECT location FROM instance")
_RECORD = text("UPDATE instance SET location = :location WHERE location IS DISTINCT FROM :location")
_REPLACE = text("UPDATE instance SET location = :new WHERE location = :old")
_IN_BACKUP = " backup"


def refuse_reloaded(database: Engine) -> None:
    """Raise UnfinishedRestoreError if the database is one of Quorate's backups, or any dump from the same server."""
    with database.connect() as connection:
        if (location := _find_location(connection)) is not None:
            recorded = connection.execute(_SELECT_RECORDED).scalar() or ""
            is_same_server = recorded.partition("/")[0] == location.partition("/")[0]
            if recorded.removesuffix(_IN_BACKUP) != location and (is_same_server or recorded.endswith(_IN_BACKUP)):
                raise UnfinishedRestoreError


def record_location(database: Engine) -> None:
    """Mark this as the database in use, so that a dump of it can be told from it."""
    with database.begin() as connection:
        if (location := _find_location(connection)) is not None:
            connection.execute(_RECORD, {"location": location})


@contextmanager
def mark_as_backup(url: str) -> Iterator[None]:
    """Mark any dump that is taken meanwhile. The database itself is still served, even if the mark is left behind."""
    _set_mark(url, old="", new=_IN_BACKUP)
    try:
        yield
    finally:
        _set_mark(url, old=_IN_BACKUP, new="")


def _set_mark(url: str, *, old: str, new: str) -> None:
    """A database that can only be read, or is from before 0.8.0, must still be backed up."""
    database = open_database(url)
    try:
        with suppress(SQLAlchemyError, ForgetfulError), database.begin() as connection:
            if (location := _find_location(connection)) is not None:
                connection.execute(_REPLACE, {"old": location + old, "new": location + new})
    finally:
        database.dispose()


def _find_location(connection: Connection) -> str | None:
    """Return None on SQLite, or if the server does not let this role ask for its identifier."""
    if connection.dialect.name != "postgresql" or not connection.execute(_CAN_IDENTIFY_SERVER).scalar():
        return None
    return str(connection.execute(_SELECT_LOCATION).scalar_one())
