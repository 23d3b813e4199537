"""`quorate migrate`: upgrade the tables, then store any minutes that an earlier version did not."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

from bot.handlers.core.stored_minutes import store_outstanding_minutes
from storage.store import open_store

if TYPE_CHECKING:
    from storage.store import Store


def migrate(database: str, role: str) -> None:
    store = open_store(database)
    store.migrate(role)
    asyncio.run(_store_minutes(store))


async def _store_minutes(store: Store) -> None:
    await store.start()
    try:
        await store_outstanding_minutes(store)
    finally:
        await store.stop()
