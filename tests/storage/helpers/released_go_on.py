import asyncio
from datetime import UTC, datetime, timedelta
from itertools import count

import pytest

from bot.cli.command import main
from tests.storage.released.kept import EACH, since, upgraded
from tests.storage.released.meeting import GROUP_SITS
from tests.storage.released.story import Told
from tests.support.storage.looking import list_open_decisions

DEADLINE = datetime(2026, 12, 18, 17, 0, tzinfo=UTC)


@pytest.fixture(params=EACH, ids="-".join)
async def world(request, tmp_path):
    """A world in which a test finishes some business. `verify` must pass afterwards."""
    url = upgraded(*request.param, tmp_path)
    resumed = await resume(url)
    yield resumed
    await resumed.store.stop()
    assert await asyncio.to_thread(main, ["verify", "--database", url]) == 0


def since_0062(fixture):
    return pytest.mark.parametrize(fixture, since("0062"), indirect=True, ids="-".join)


def only_0062(fixture):
    return pytest.mark.parametrize(fixture, [each for each in EACH if each[0] == "0062"], indirect=True, ids="-".join)


async def resume(url):
    """Start in the cluster, an hour after the story ended."""
    world = await Told.start(url)
    world.now, world.requests = GROUP_SITS + timedelta(hours=1), count(10_000)
    world.body = await body(world, "cluster")
    return world


async def body(world, key):
    return next(one.id for one in await world.store.bodies() if one.key == key)


async def decision(world, title):
    return next(one.id for one in await list_open_decisions(world.store) if one.stored_title == title)


async def any_decision(world, title):
    decisions = await world.look(lambda tx: tx.decisions(body=world.body))
    return next(candidate.id for candidate in decisions if candidate.stored_title == title)
