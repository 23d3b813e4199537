"""A backup that `pg_restore` loaded is not served until the restore is finished. No other kind of copy is refused."""

import asyncio
import shutil
import subprocess
from contextlib import contextmanager

import psycopg
import pytest

from bot.app import Quorate
from bot.runtime.settings import Settings
from storage.database.failures import UnfinishedRestoreError
from storage.database.reloading import mark_as_backup
from tests.support.commands import SECRET, slack
from tests.support.databases import postgres_url
from tests.support.operating.restoring import Database, quorate
from tests.support.postgres import PostgresServer, programs
from tests.support.services.world import World

__all__ = ["slack"]

pytestmark = pytest.mark.postgres


@pytest.fixture
async def serve(slack):
    async def start_and_stop(url):
        secrets = {"slack_bot_token": "xoxb-faults", "slack_signing_secret": SECRET}
        app = Quorate(Settings(**secrets, slack_api_url=slack, quorate_port=0, database_url=url))
        await app.start()
        await app.stop()

    return start_and_stop


@contextmanager
def new_server():
    server = PostgresServer()
    try:
        yield server
    finally:
        if (server.data / "postmaster.pid").exists():
            server.kill()
        shutil.rmtree(server.folder)


async def start_cluster(url):
    world = await World.start(url)
    await world.people()
    await world.adopt()
    return world


@pytest.mark.real_codes
async def test_a_loaded_backup_is_refused_until_the_restore_is_finished(serve, tmp_path, capsys):
    database = Database(postgres_url(), tmp_path)
    await serve(database.url)
    world = await start_cluster(database.url)
    await database.back_up()
    await world.opened()
    await world.store.stop()
    loaded = Database(await database.load(), tmp_path)

    for _ in range(2):
        with pytest.raises(UnfinishedRestoreError):
            await serve(loaded.url)
    for command in (("file", "registers", "--out", tmp_path), ("publish", "--out", tmp_path / "site")):
        capsys.readouterr()
        assert await quorate(*command, "--body", "cluster", "--database", loaded.url) == 2
        assert "Run quorate restore --after-pg-restore" in capsys.readouterr().err
    assert await quorate("verify", "--database", loaded.url) == 0

    assert await quorate("restore", "--after-pg-restore", "--replaced", database.url, "--database", loaded.url) == 0
    assert loaded.held_teams() == ["T1"]
    await serve(loaded.url)


async def test_a_backup_that_is_loaded_on_another_server_is_refused(serve, tmp_path):
    database = Database(postgres_url(), tmp_path)
    await serve(database.url)
    await database.back_up()
    await serve(database.url)
    with new_server() as new:
        await asyncio.to_thread(new.create)
        await asyncio.to_thread(new.start)
        command = [programs() / "pg_restore", "--no-owner", f"--dbname={new.url()}", database.backup]
        await asyncio.to_thread(subprocess.run, command, check=True)
        with pytest.raises(UnfinishedRestoreError):
            await serve(new.url())
        assert await quorate("restore", "--after-pg-restore", "--replaced", database.url, "--database", new.url()) == 0
        await serve(new.url())


async def test_the_database_is_served_while_it_is_being_backed_up(serve):
    url = postgres_url()
    await serve(url)
    with mark_as_backup(url):
        await serve(url)


async def test_a_copy_from_sqlite_is_served(serve, tmp_path):
    source, target = f"sqlite:///{tmp_path}/quorate.db", postgres_url(migrated=False)
    await serve(source)
    assert await quorate("copy", "--to", target, "--database", source) == 0
    await serve(target)


@pytest.mark.parametrize("how", ["failover", "pg_upgrade", "dump"])
async def test_a_failover_or_an_upgrade_of_postgresql_is_served(serve, how, tmp_path):
    with new_server() as old, new_server() as new:
        await asyncio.to_thread(old.create)
        await asyncio.to_thread(old.start)
        assert await quorate("migrate", "--database", old.url()) == 0
        await serve(old.url())
        await Database(old.url(), tmp_path).back_up()
        await asyncio.to_thread(move, old, new, how)
        with psycopg.connect(new.url()) as connection:
            assert connection.execute("SELECT location FROM instance").fetchone()[0]
        await serve(new.url())


def move(old, new, how):
    if how == "failover":
        new.run("pg_basebackup", "-d", old.url(), "-D", str(new.data), "-R", "-c", "fast", "--no-sync")
        new.start()
        old.kill()
        new.run("pg_ctl", "-w", "-D", str(new.data), "promote")
    elif how == "pg_upgrade":
        new.create()
        old.run("pg_ctl", "-w", "-D", str(old.data), "stop")
        folders = ("-b", str(programs()), "-B", str(programs()), "-d", str(old.data), "-D", str(new.data))
        new.run("pg_upgrade", "-U", "postgres", "--no-sync", *folders)
        new.start()
    else:
        new.create()
        new.start()
        new.run("pg_dump", "--format=custom", "--file=dump", old.url())
        new.run("pg_restore", f"--dbname={new.url()}", "dump")
