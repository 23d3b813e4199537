"""Whoever watches over the program learns that acts cannot be recorded, that they can be again, and that it is stuck."""

from __future__ import annotations

import asyncio
import resource
import sqlite3
from contextlib import asynccontextmanager, closing
from pathlib import Path

import pytest

from bot.app import Quorate
from bot.jobs import sweep
from bot.settings import Settings
from bot.web import server
from storage.database.faults import FaultSwitch, only_reads, reconnect
from tests.commands import SECRET, slack, until_status
from tests.databases import sqlite_url
from tests.faults.bot_process import BotProcess
from tests.services.world import DEADLINE, World

__all__ = ["slack"]


@asynccontextmanager
async def _running(slack, url):
    settings = Settings(
        slack_bot_token="xoxb-faults",
        slack_signing_secret=SECRET,
        slack_api_url=slack,
        quorate_port=0,
        database_url=url,
        quorate_sweep_seconds=1,
    )
    bot = Quorate(settings)
    await bot.start()
    try:
        yield bot
    finally:
        await bot.stop()


@asynccontextmanager
async def _held(path, _bot):
    with closing(sqlite3.connect(path, isolation_level=None)) as holder:
        holder.execute("BEGIN IMMEDIATE")
        yield


def _only_reads(_path, bot):
    return only_reads(bot.store._engine)


@asynccontextmanager
async def _gone(path, bot):
    """The disk was unmounted: the file is not there for whoever connects, and every connection is lost."""
    _swap(Path(path), away=True)
    bot.store._engine.database.dispose()
    bot.store._engine.read_only.dispose()
    await reconnect(bot.store._engine)
    yield
    _swap(Path(path), away=False)


def _swap(file, *, away):
    """A folder stands in the file's place, or no longer."""
    if away:
        file.rename(f"{file}.away")
        file.mkdir()
    else:
        file.rmdir()
        Path(f"{file}.away").rename(file)


@pytest.mark.parametrize("fault", [_held, _only_reads, _gone])
async def test_it_is_ready_only_while_an_act_would_be_recorded(tmp_path, slack, fault):
    url = sqlite_url(tmp_path)
    async with _running(slack, url) as bot:
        await until_status(bot.url + "/readyz", 200)
        async with fault(url.removeprefix("sqlite:///"), bot):
            await until_status(bot.url + "/readyz", 503)
            await until_status(bot.url + "/healthz", 200)
        await until_status(bot.url + "/readyz", 200)


async def test_with_a_full_disk_it_is_not_ready_and_with_room_again_it_is(tmp_path, slack):
    bot = BotProcess(sqlite_url(tmp_path), slack)
    await asyncio.to_thread(bot.start)
    try:
        _, most = resource.prlimit(bot.process.pid, resource.RLIMIT_FSIZE)
        resource.prlimit(bot.process.pid, resource.RLIMIT_FSIZE, (0, most))
        await until_status(f"http://127.0.0.1:{bot.port}/readyz", 503)
        resource.prlimit(bot.process.pid, resource.RLIMIT_FSIZE, (most, most))
        await until_status(f"http://127.0.0.1:{bot.port}/readyz", 200)
    finally:
        await asyncio.to_thread(bot.kill)


@pytest.mark.parametrize("stuck", ["delivery", "sweep"])
async def test_a_program_that_is_stuck_is_not_alive(tmp_path, slack, monkeypatch, stuck):
    monkeypatch.setattr(server, "STUCK_SECONDS", 3.0)
    async with _running(slack, sqlite_url(tmp_path)) as bot:
        await until_status(bot.url + "/healthz", 200)
        if stuck == "delivery":
            monkeypatch.setattr(type(bot.store), "claim", _never)
        else:
            monkeypatch.setattr(type(bot.store), "due", _never)
        await until_status(bot.url + "/healthz", 503)


async def _never(*_given, **_named):
    """As where a lock is never given back."""
    await asyncio.Event().wait()


@pytest.mark.provokes("sweep")
async def test_a_round_ends_where_the_database_is_away_and_not_after_the_patience_of_each_step(tmp_path):
    """Else a program that waits for its database would be taken for stuck."""
    world = await World.start(sqlite_url(tmp_path))
    await world.people()
    await world.adopt()
    decisions = [await world.opened() for _ in range(3)]
    world.now = DEADLINE
    breaking, due = FaultSwitch(world.store._engine), world.store.due

    async def then_gone(now):
        found = await due(now)
        await breaking.choose("away")
        return found

    world.store.due = then_gone
    before = world.store.acts
    with pytest.raises(sqlite3.OperationalError, match="gone"):
        await sweep(world.store)
    assert world.store.acts - before == 1 < len(decisions)
    await breaking.choose("")
    world.store.due = due
    await sweep(world.store)
    assert await world.store.open_decisions() == ()
    await world.store.stop()
