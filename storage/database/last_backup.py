"""Records when a database was last backed up, so that the doctor and every server can tell how old that backup is."""

from datetime import datetime

from sqlalchemy import inspect, make_url, update

from storage import tables as t
lazy from storage.database import server_connection, sqlite_file

_INSTANCE = t.table_of(t.Instance)


def record_backup(url: str, taken_at: datetime) -> None:
    """Store the time. A database from before 0.8.0, which is backed up for its upgrade, has no place for it."""
    database = (sqlite_file if make_url(url).get_backend_name() == "sqlite" else server_connection).open_database(url)
    try:
        with database.begin() as connection:
            if any(column["name"] == "backed_up_at" for column in inspect(connection).get_columns(_INSTANCE.name)):
                connection.execute(update(_INSTANCE).values(backed_up_at=taken_at))
    finally:
        database.dispose()
