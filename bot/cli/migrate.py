"""`quorate migrate`: upgrade the tables, and then the data in them."""

import asyncio
import sqlite3
from contextlib import closing, suppress
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import make_url

from bot.services.consequences import open_store
from bot.upgrades.runner import upgrade_data

if TYPE_CHECKING:
    from storage.store import Store


def migrate(database: str, role: str) -> None:
    """Upgrade the database, or create it. A SQLite file that could not be created in full is removed again."""
    url = make_url(database)
    file = Path(url.database or "")
    is_new = url.get_backend_name() == "sqlite" and not file.exists()
    store = open_store(database)
    try:
        store.migrate(role)
    except BaseException:
        store.dispose()
        if is_new:
            _remove_if_empty(file)
        raise
    asyncio.run(_finish_upgrade(store))


def _remove_if_empty(file: Path) -> None:
    """Remove a file with no tables. Another process may have created the same database in the meantime."""
    with suppress(OSError, sqlite3.Error):
        if file.stat().st_size:
            with closing(sqlite3.connect(file)) as connection:
                connection.execute("PRAGMA locking_mode = EXCLUSIVE")  # This needs no space for a -shm file.
                if connection.execute("SELECT 1 FROM sqlite_master").fetchone():
                    return
        for suffix in ("", "-wal", "-shm"):
            Path(f"{file}{suffix}").unlink(missing_ok=True)


async def _finish_upgrade(store: Store) -> None:
    await store.start()
    try:
        await upgrade_data(store)
    finally:
        await store.stop()
