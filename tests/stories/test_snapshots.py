"""A snapshot that takes the database's place, without `quorate restore`, is recognised and not served."""

import asyncio
import json
import shutil
import sqlite3
import subprocess
from contextlib import AsyncExitStack, closing
from dataclasses import dataclass
from datetime import timedelta

import psycopg
import pytest
from sqlalchemy import make_url
from structlog.testing import capture_logs

from bot.app import Quorate
from bot.cli.doctor.records import read_records
from bot.cli.doctor.remarks import has_trouble
from bot.cli.doctor.storage import check_database
from bot.delivery import channel_bookmarks
from bot.demo.app import list_demo_routes
from bot.jobs import scheduler
from storage.database.failures import DamagedError, NotStoredError, OutdatedError, ReplacedError
from storage.facts import Act
from tests.support.clock import read_now
from tests.support.databases import copy_of, new_database, sqlite_url
from tests.support.operating.restoring import Database, accept, act, find_cluster, quorate, start_vote, vote
from tests.support.stories.workspace import CHANNEL, open_workspace, shown
from tests.support.waiting import until

pytestmark = pytest.mark.own_files

on_sqlite = pytest.mark.parametrize("site", ["sqlite"], indirect=True)
on_postgres = pytest.mark.parametrize("site", [pytest.param("postgresql", marks=pytest.mark.postgres)], indirect=True)


@dataclass
class Command:
    act: Act


class Site:
    """The demo's cluster, with five votes cast on an open vote. Its server can be moved to another database."""

    def __init__(self, workspace, folder, stack):
        self.workspace, self.slack, self.folder, self._stack = workspace, workspace.slack, folder, stack
        self.demo, self.url = workspace.demo, workspace.demo.database
        self.team = self.slack.world.team_id

    async def start(self, url, *, folder=None, history=True):
        self.demo.database = url
        settings = self.demo._build_settings(self._stack).model_copy(update={"slack_history": history})
        self.demo.bot = Quorate(settings, clock=self.demo.clock, demo_routes=list_demo_routes, folder=folder)
        await self.demo.bot.start()
        self._stack.push_async_callback(self.demo.bot.stop)
        self.slack.events_url = self.demo.bot.url + "/slack/events"

    async def stop(self):
        await self.demo.bot.stop()

    async def take_snapshot(self, **restart):
        await self.stop()
        snapshot = copy_of(self.url, self.folder)
        await self.start(self.url, **restart)
        return snapshot

    async def cast_sixth_vote(self):
        """This posts nothing in the channel. It only changes the card."""
        await self.workspace.tap("U0DENTAL", "vote.for")
        await self.workspace.card_says("6 of 12 have voted")

    async def lose_a_vote(self, **restart):
        snapshot = await self.take_snapshot(**restart)
        await self.cast_sixth_vote()
        await self.stop()
        return snapshot

    def held_teams(self, url):
        return Database(url, self.folder).held_teams()


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgres)])
async def site(request, tmp_path):
    url = new_database(request.param, tmp_path)
    async with open_workspace(url, begins=read_now()) as workspace, AsyncExitStack() as stack:
        await workspace.card_says("5 of 12 have voted")
        yield Site(workspace, tmp_path, stack)


async def finish_restore(url, folder, *more):
    """On SQLite this leaves the snapshot in place, where a restore must not take it for the lost database."""
    arguments = ["--after-pg-restore"]
    if url.startswith("sqlite"):
        arguments = [folder / f"{len(list(folder.iterdir()))}.backup"]
        assert await quorate("backup", *arguments, "--database", url) == 0
    assert await quorate("restore", *arguments, *more, "--database", url) == 0


async def test_a_snapshot_of_the_whole_machine_is_refused_until_it_is_put_on_hold(site, capsys):
    snapshot = await site.lose_a_vote()

    with pytest.raises(OutdatedError):
        await site.start(snapshot)
    assert "6 of 12 have voted" in shown(site.workspace.card())
    with pytest.raises(OutdatedError):
        await site.start(snapshot, history=False)
    out = "--out", site.folder / "out"
    for command in ("file", "registers", *out), ("publish", *out), ("export", *out), ("verify",):
        assert await quorate(*command, "--body", "cluster", "--database", snapshot) == 2
        assert "it is an older copy" in capsys.readouterr().err

    await finish_restore(snapshot, site.folder)
    assert "Quorate cannot tell everything that was lost" in capsys.readouterr().out
    assert site.held_teams(snapshot) == [site.team] * len(Database(snapshot, site.folder).rows("bodies"))
    await site.start(snapshot)
    await site.workspace.told("U0LEAD", "is paused")


async def test_a_snapshot_of_the_database_alone_is_refused_without_asking_slack(site):
    snapshot = await site.lose_a_vote(folder=site.folder)

    with pytest.raises(OutdatedError):
        await site.start(snapshot, folder=site.folder, history=False)

    await finish_restore(snapshot, site.folder, "--replaced", site.url)
    assert site.held_teams(snapshot) == [site.team]
    await site.start(snapshot, folder=site.folder)
    await site.workspace.told("U0DENTAL", "Vote again if a vote is started again")


async def test_the_doctor_finds_a_snapshot_before_the_server_has_started_on_it(site, monkeypatch):
    snapshot = await site.lose_a_vote(folder=site.folder)
    monkeypatch.chdir(site.folder)

    for url, is_older in (site.url, False), (snapshot, True):
        monkeypatch.setenv("DATABASE_URL", url)
        assert ("older copy" in str((await read_records(url)).remarks)) is is_older


@on_sqlite
async def test_a_command_refuses_a_snapshot_as_the_servers_database_but_not_as_a_backup(site, monkeypatch, capsys):
    snapshot = await site.lose_a_vote(folder=site.folder)
    assert locate(snapshot, site.folder).parent == site.folder
    monkeypatch.setenv("DATABASE_URL", site.url)
    assert await quorate("verify") == await quorate("verify", "--database", snapshot) == 0

    monkeypatch.setenv("DATABASE_URL", snapshot)
    assert await quorate("export", "--out", site.folder / "out") == 2
    assert "it is an older copy" in capsys.readouterr().err


async def test_a_change_that_shows_in_no_channel_is_bookmarked_by_one_edit_of_no_words(site, monkeypatch):
    monkeypatch.setattr(scheduler, "BOOKMARK_EDIT_INTERVAL", timedelta(seconds=0.1))
    snapshot = await site.take_snapshot(folder=site.folder)
    store, messages = site.demo.bot.store, site.slack.world.channels[CHANNEL].messages.values()
    cluster = await find_cluster(store, site.team)
    before = list(map(shown, site.slack.messages(CHANNEL, "U0GP")))

    await store.run(lambda tx, _: tx.log(cluster, "slack:disclosure:withheld", {}), Command(act("U0GP", site.team)))

    leaf = (await store.bookmarks.read(site.team, cluster)).leaf
    await until(lambda: any(leaf in str(message.metadata) for message in messages), "the bookmark")
    await until(lambda: not site.demo.bot.delivery.under_way, "the edit to be recorded")
    versions = Database(site.url, site.folder).rows("outbox", "version", to=CHANNEL)
    await site.demo.bot.delivery.bookmarks.catch_up()
    assert Database(site.url, site.folder).rows("outbox", "version", to=CHANNEL) == versions
    assert list(map(shown, site.slack.messages(CHANNEL, "U0GP"))) == before
    await site.stop()
    with pytest.raises(OutdatedError):
        await site.start(snapshot)


@on_sqlite
@pytest.mark.parametrize("witness", ["file", "slack"])
async def test_a_restore_that_took_a_snapshot_for_the_old_database_excuses_no_loss(site, witness):
    settings = {"folder": site.folder, "history": False} if witness == "file" else {}
    snapshot = await site.lose_a_vote(**settings)
    await finish_restore(snapshot, site.folder)
    assert site.held_teams(snapshot) == []

    with pytest.raises(OutdatedError):
        await site.start(snapshot, **settings)

    await finish_restore(snapshot, site.folder)
    assert site.team in site.held_teams(snapshot)
    await site.start(snapshot, **settings)


@on_sqlite
async def test_a_snapshot_from_before_any_committee_is_served_once_it_is_restored(site):
    await site.take_snapshot(folder=site.folder)
    await site.stop()
    (identity,) = Database(site.url, site.folder).rows("instance", "uuid")
    empty = sqlite_url(site.folder)
    with closing(sqlite3.connect(empty.removeprefix("sqlite:///"))) as connection, connection:
        connection.execute("UPDATE instance SET uuid = ?", [identity["uuid"]])
    with pytest.raises(OutdatedError):
        await site.start(empty, folder=site.folder)

    await finish_restore(empty, site.folder)
    await site.start(empty, folder=site.folder)
    assert await site.demo.bot.store.bodies() == ()


@on_sqlite
async def test_an_old_file_with_the_journal_that_a_crash_left_is_refused(site):
    snapshot = await site.take_snapshot()
    for title in ("Roof repairs", "Winter leaflets", "Buy a van"):
        await start_vote(site.demo.bot.store, title, site.team)
    await site.workspace.said("Buy a van")
    await site.take_snapshot()
    await vote(site.demo.bot.store, "U0GP", Database(site.url, site.folder).rows("decisions")[-1]["id"], site.team)
    shutil.copy(f"{site.url.removeprefix('sqlite:///')}-wal", f"{snapshot.removeprefix('sqlite:///')}-wal")
    await site.stop()

    with pytest.raises(DamagedError):
        await site.start(snapshot, history=False)


@on_sqlite
async def test_the_right_database_is_still_served_after_a_wrong_one_was_refused(site):
    snapshot = await site.lose_a_vote(folder=site.folder)
    with pytest.raises(OutdatedError):
        await site.start(snapshot, folder=site.folder)

    await site.start(site.url, folder=site.folder)
    await site.workspace.tap("U0PHARMACY", "vote.for")
    await site.workspace.card_says("7 of 12 have voted")


async def test_a_snapshot_that_lacks_nothing_is_served(site):
    await site.take_snapshot(folder=site.folder)
    await site.cast_sixth_vote()
    await site.stop()

    await site.start(copy_of(site.url, site.folder), folder=site.folder)
    await site.workspace.tap("U0PHARMACY", "vote.for")
    await site.workspace.card_says("7 of 12 have voted")


@on_sqlite
@pytest.mark.parametrize("witness", ["file", "slack"])
async def test_a_snapshot_from_before_or_after_a_restore_is_refused_too(site, witness):
    older = await site.take_snapshot()
    await site.stop()
    site.url, earlier = older, site.url
    await finish_restore(older, site.folder)
    settings = {"folder": site.folder, "history": False} if witness == "file" else {}
    await site.start(older, **settings)
    later = await site.lose_a_vote(**settings)

    for snapshot in earlier, later:
        with pytest.raises(OutdatedError):
            await site.start(snapshot, **settings)


@on_sqlite
async def test_a_restore_that_knew_nothing_of_its_loss_excuses_no_later_one(site):
    site.url = await site.lose_a_vote()
    with pytest.raises(OutdatedError):
        await site.start(site.url)
    await finish_restore(site.url, site.folder)
    await site.start(site.url)
    snapshot = await site.take_snapshot(folder=site.folder)
    await accept(site.demo.bot.store, site.team)
    await site.stop()

    with pytest.raises(OutdatedError):
        await site.start(snapshot, folder=site.folder, history=False)


@on_sqlite
async def test_a_new_installation_ignores_the_bookmarks_of_an_earlier_one(site, tmp_path):
    await site.lose_a_vote(folder=site.folder)
    (tmp_path / "new").mkdir()
    url = f"sqlite:///{tmp_path}/new/quorate.db"
    await site.start(url, folder=site.folder)
    await site.demo._remember_people(site.demo.bot.store)
    await site.demo._adopt(site.demo.bot.store, site.demo._read_story()["bodies"])
    await site.stop()

    await site.start(url, folder=site.folder)
    assert site.held_teams(url) == []


@on_sqlite
async def test_another_apps_message_cannot_stop_quorate(site):
    snapshot = await site.lose_a_vote()
    for message in site.slack.world.channels[CHANNEL].messages.values():
        message.bot_id = "B0ANOTHER"

    await site.start(snapshot)
    assert site.held_teams(snapshot) == []


@on_sqlite
@pytest.mark.parametrize("kind", ["server_error", "rate_limited", "cut_off"])
async def test_a_passing_fault_in_slack_does_not_hide_a_snapshot(site, kind):
    snapshot = await site.lose_a_vote()
    site.slack.weather.add(kind=kind, method="conversations.history", count=3, seconds=0)

    with pytest.raises(OutdatedError):
        await site.start(snapshot)


@on_sqlite
async def test_voting_starts_if_slacks_history_stays_down(site, monkeypatch):
    await site.stop()
    monkeypatch.setattr(channel_bookmarks, "READ_SECONDS", 0.5)
    site.slack.weather.add(kind="server_error", method="conversations.history")

    with capture_logs() as lines:
        await site.start(site.url)
    assert "history cannot be read" in [line["event"] for line in lines]
    await site.cast_sixth_vote()


@on_sqlite
@pytest.mark.provokes("database out of date", "incident", "sweep")
async def test_a_snapshot_is_found_once_slacks_history_is_back(site, monkeypatch):
    snapshot = await site.lose_a_vote()
    monkeypatch.setattr(channel_bookmarks, "READ_SECONDS", 0.5)
    monkeypatch.setattr(scheduler, "BOOKMARK_EDIT_INTERVAL", timedelta(seconds=0.1))
    site.slack.weather.add(kind="server_error", method="conversations.history")
    await site.start(snapshot, folder=site.folder)
    assert not site.demo.bot.store.bookmarks.is_outdated

    site.slack.weather.clear()

    await until(lambda: site.demo.bot.store.bookmarks.is_outdated, "the snapshot to be found")
    await site.stop()
    with pytest.raises(OutdatedError):
        await site.start(snapshot, history=False)


@on_sqlite
async def test_the_channels_that_are_read_are_the_most_recently_active(site):
    store, database = site.demo.bot.store, Database(site.url, site.folder)
    bodies = database.rows("bodies", "id", "channel")
    assert len({body["channel"] for body in bodies}) > 2

    for body in bodies * 2:
        await store.run(
            lambda tx, _, at=body["id"]: tx.log(at, "slack:disclosure:withheld", {}), Command(act("U0GP", site.team))
        )
        assert await store.bookmarks.list_active_channels(1) == [(site.team, body["channel"])]


@on_sqlite
async def test_voting_goes_on_if_the_bookmark_is_empty_or_cannot_be_saved(site):
    await site.take_snapshot(folder=site.folder)
    await site.stop()
    (file,) = site.folder.glob("*.bookmark")
    file.write_bytes(b"")
    await site.start(site.url, folder=site.folder)
    await site.stop()

    with capture_logs() as lines:
        await site.start(site.url, folder=site.folder / "missing")
        await site.cast_sixth_vote()
        await site.stop()
    assert [line["event"] for line in lines].count("bookmark not saved") == 1


@on_sqlite
async def test_a_bookmark_in_slack_says_nothing_of_the_business(site):
    await start_vote(site.demo.bot.store, "Settle the Jones claim", site.team)
    await site.workspace.said("Jones")

    bookmarks = [
        message.metadata["event_payload"].get("bookmark")
        for message in site.slack.world.channels[CHANNEL].messages.values()
        if message.metadata
    ]
    assert all(bookmarks)
    assert {name for text in bookmarks for name in json.loads(text)} == {"team", "origin", "leaf", "at", "restored_at"}


@on_postgres
@pytest.mark.provokes("database out of date", "incident", "sweep")
async def test_a_running_server_stops_using_a_database_that_is_restored_under_it(site):
    snapshot = await site.take_snapshot(folder=site.folder)
    (file,) = site.folder.glob("*.bookmark")
    before = file.read_bytes()
    await site.cast_sixth_vote()
    await until(lambda: file.read_bytes() != before, "the vote to be bookmarked")
    site.demo.bot._scheduler._apscheduler.pause()  # The next check must not be needed.
    (decision,) = Database(snapshot, site.folder).rows("decisions", "id")

    await asyncio.to_thread(replace_database, site.url, snapshot)

    with pytest.raises(OutdatedError):
        await vote(site.demo.bot.store, "U0PHARMACY", decision["id"], site.team)
    assert len(Database(site.url, site.folder).rows("ballots", "id")) == 5
    await site.stop()
    with pytest.raises(OutdatedError):
        await site.start(site.url, history=False)


def locate(url, folder):
    return folder / make_url(url).database


async def run_program(*command):
    """Closing the database's file in this process would release SQLite's locks on it."""
    await asyncio.to_thread(subprocess.run, command, check=True)


@on_sqlite
@pytest.mark.provokes("database out of date", "incident", "sweep")
@pytest.mark.parametrize("program", ["mv", "cp", "rm"])
async def test_a_running_server_takes_no_vote_once_its_file_is_replaced(site, program):
    snapshot = await site.take_snapshot(folder=site.folder)
    await site.cast_sixth_vote()
    await start_vote(site.demo.bot.store, "Roof repairs", site.team)
    await site.take_snapshot(folder=site.folder)
    (decision,) = Database(snapshot, site.folder).rows("decisions", "id")
    old, file = locate(snapshot, site.folder), locate(site.url, site.folder)

    await run_program(program, *([file] if program == "rm" else [old, file]))

    with pytest.raises(NotStoredError, match=r"moved, deleted or overwritten|older copy"):
        await vote(site.demo.bot.store, "U0PHARMACY", decision["id"], site.team)
    with pytest.raises((ReplacedError, OutdatedError)):
        await site.demo.bot.store.bodies()
    assert file.exists() is (program != "rm")


@on_sqlite
@pytest.mark.provokes("database out of date", "incident", "sweep")
async def test_a_file_that_was_moved_away_is_whole_when_it_is_put_back(site, capsys):
    backup = locate(await site.take_snapshot(), site.folder)
    await site.take_snapshot(folder=site.folder)
    await site.cast_sixth_vote()
    file = locate(site.url, site.folder)

    with capture_logs() as lines:
        moved = file.rename(site.folder / "elsewhere.db")
        await until(lambda: "was moved, deleted" in str([line.get("advice") for line in lines]), "the advice")
    await site.stop()
    with pytest.raises(DamagedError, match="Put the file back"):
        await site.start(site.url, folder=site.folder)
    assert has_trouble(check_database(site.url).remarks)
    for command in ("verify",), ("restore", backup, "--replaced", f"sqlite:///{moved}"):
        assert await quorate(*command, "--database", site.url) == 2
        assert "Put the file back" in capsys.readouterr().err
    moved.rename(file)

    await site.start(site.url, folder=site.folder)
    await site.workspace.tap("U0PHARMACY", "vote.for")
    await site.workspace.card_says("7 of 12 have voted")


@on_sqlite
async def test_another_programs_checkpoint_stops_no_vote(site):
    await site.take_snapshot(folder=site.folder)
    await site.cast_sixth_vote()
    file = locate(site.url, site.folder)
    before = file.stat().st_mtime_ns

    with closing(sqlite3.connect(file)) as other:
        await asyncio.sleep(0.02)  # File times are coarse.
        other.execute("PRAGMA wal_checkpoint(PASSIVE)")

    assert file.stat().st_mtime_ns > before
    await site.workspace.tap("U0PHARMACY", "vote.for")
    await site.workspace.card_says("7 of 12 have voted")


def replace_database(url, snapshot):
    name, copy = make_url(url).database, make_url(snapshot).database
    with psycopg.connect(url, dbname="postgres", autocommit=True) as server:
        server.execute(f'DROP DATABASE "{name}" WITH (FORCE)')
        server.execute(f'ALTER DATABASE "{copy}" RENAME TO "{name}"')
