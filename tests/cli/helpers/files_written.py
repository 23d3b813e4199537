from contextlib import asynccontextmanager

import pytest

from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.support.databases import sqlite_url
from tests.support.services.meeting_world import LEAD, gathered
from tests.support.services.world import World


@asynccontextmanager
async def _world(url):
    world = await World.start(url)
    try:
        await world.people()
        await world.adopt()
        yield world
    finally:
        await world.store.stop()


@pytest.fixture
async def closed(tmp_path):
    """A database in which a meeting of 3 December 2026 is over, and one of 10 December was never begun."""
    url = sqlite_url(tmp_path)
    async with _world(url) as world:
        meeting = await gathered(world)
        await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    return url
