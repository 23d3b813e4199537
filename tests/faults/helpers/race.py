from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

import pytest

from bot.services.consequences import open_store
from storage.store import Store
from tests.support.databases import postgres_url, sqlite_url
from tests.support.services.world import START, World


@dataclass
class Track:
    """Two replicas (one, where the database is a file of one process) whose clock the race sets and the database runs."""

    worlds: list[World] = field(default_factory=list)
    offset: timedelta = timedelta()

    async def start(self, url: str, replicas: int) -> None:
        self.set(START)
        for _ in range(replicas):
            store = open_store(url, clock=lambda: self.offset)
            await store.start()
            self.worlds.append(World(store))
        await self.worlds[0].people()
        await self.worlds[0].adopt()

    def set(self, at: datetime) -> None:
        self.offset = at - datetime.now(UTC)

    def store(self, number: int) -> Store:
        return self.worlds[number % len(self.worlds)].store


@pytest.fixture(params=["sqlite", "postgresql"])
async def track(request, tmp_path, patient):
    made = Track()
    if request.param == "sqlite":
        await made.start(sqlite_url(tmp_path), 1)
    else:
        await made.start(postgres_url(), 2)
    yield made
    for world in made.worlds:
        await world.store.stop()
