"""Whoever watches over the program learns that acts cannot be recorded, that they can be again, and that it is stuck."""

import asyncio
import resource
import shutil
import sqlite3
import subprocess
import sys
from contextlib import asynccontextmanager, closing
from pathlib import Path

import aiohttp
import pytest

from bot.demo.simulator import SlackSimulator
from bot.jobs.periodic import sweep
from bot.web import server
from storage.database.faults import FaultSwitch, only_reads, reconnect
from tests.faults.hosts.helpers.readiness import _running
from tests.support.commands import slack, until_status
from tests.support.databases import sqlite_url
from tests.support.faults.bot_process import BotProcess
from tests.support.services.world import DEADLINE, World
from tests.support.storage.looking import list_open_decisions

__all__ = ["slack"]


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


_ON_A_SMALL_DISK = """
import asyncio, sys
from pathlib import Path
from tests.faults.hosts.test_readiness import fill_and_free_disk
asyncio.run(fill_and_free_disk(Path(sys.argv[1])))
"""


def test_it_is_not_ready_on_a_really_full_disk_although_a_small_write_still_fits(tmp_path):
    """The disk is a small tmpfs, mounted in a private namespace that ends with the child process."""
    mounted = ["unshare", "-rm", "sh", "-c", 'mount -t tmpfs -o size=8m tmpfs "$0" && exec "$@"', str(tmp_path)]
    if not shutil.which("unshare") or subprocess.run([*mounted, "true"], check=False, capture_output=True).returncode:
        pytest.skip("This system does not allow a private tmpfs.")
    command = [*mounted, sys.executable, "-c", _ON_A_SMALL_DISK, str(tmp_path)]
    child = subprocess.run(command, check=False, capture_output=True, text=True, timeout=240)
    assert child.returncode == 0, child.stderr


async def fill_and_free_disk(folder):
    url, filler = sqlite_url(folder), folder / "filler"
    async with (
        SlackSimulator() as simulator,
        _running(simulator.api_url, url, slack_bot_token=simulator.world.app.bot_token) as bot,
    ):
        for _ in range(200):
            await bot.store.ping()
        with closing(sqlite3.connect(url.removeprefix("sqlite:///"))) as connection:
            connection.execute("PRAGMA wal_checkpoint(RESTART)")  # the next writes reuse the log's space
        await until_status(bot.url + "/readyz", 200)
        with pytest.raises(OSError, match="No space"):
            filler.write_bytes(bytes(9_000_000))
        async with aiohttp.ClientSession() as session:
            for _ in range(3):
                await asyncio.sleep(server.TRY_AGAIN_SECONDS + 0.1)
                async with session.get(bot.url + "/readyz") as response:
                    assert response.status == 503
        await until_status(bot.url + "/healthz", 200)
        filler.unlink()
        await until_status(bot.url + "/readyz", 200)


async def test_it_is_not_ready_while_the_socket_mode_connection_is_down(tmp_path):
    async with SlackSimulator() as simulator:
        tokens = {"slack_bot_token": simulator.world.app.bot_token, "slack_app_token": simulator.world.app.app_token}
        async with _running(simulator.api_url, sqlite_url(tmp_path), **tokens) as bot:
            await until_status(bot.url + "/readyz", 200)
            simulator.weather.add(kind="error", method="apps.connections.open", code="internal_error")
            simulator.sockets.drop()
            await until_status(bot.url + "/readyz", 503)
            await until_status(bot.url + "/healthz", 200)
            simulator.weather.clear()
            await until_status(bot.url + "/readyz", 200)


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
    decisions = [await world.opened(if_asked="different") for _ in range(3)]
    world.now = DEADLINE
    breaking, due = FaultSwitch(world.store._engine), world.store.due

    async def then_gone(now):
        found = await due(now)
        await breaking.choose("away")
        return found

    world.store.due, world.is_delivered_at_once = then_gone, False
    before = world.store.acts
    with pytest.raises(sqlite3.OperationalError, match="gone"):
        await sweep(world.store)
    assert world.store.acts - before == 1 < len(decisions)
    await breaking.choose("")
    world.store.due = due
    await sweep(world.store)
    assert await list_open_decisions(world.store) == ()
    await world.store.stop()
