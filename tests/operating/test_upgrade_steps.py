"""Data from an earlier release is upgraded once, whatever interrupts it."""

import asyncio
from functools import partial
from importlib import import_module

import pytest
from structlog.testing import capture_logs

from bot.cli.command import main
from bot.services.consequences import open_store
from bot.upgrades import runner
from bot.upgrades.runner import STEPS, Step, upgrade_data
from bot.upgrades.steps import complete
from storage.database.failures import NotStoredError
from storage.facts import Act
from tests.storage.released.kept import opened, upgraded
from tests.support.databases import postgres_url, sqlite_url
from tests.support.services.world import TEAM, Query, World
from tests.support.storage.raw import count, execute
from tests.support.upgrades import finish_upgrade, mark_pending

SERVER_STEPS = {"standing-deputies", "balances", "members", "records"}


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgres)])
async def world(request, tmp_path):
    url = sqlite_url(tmp_path) if request.param == "sqlite" else postgres_url()
    world = await World.start(url)
    world.url = url
    await world.people()
    await world.adopt()
    yield world
    await world.store.stop()


async def add_steps(world, monkeypatch, *steps):
    monkeypatch.setattr(runner, "STEPS", steps)
    for step in steps:
        await mark_pending(world.store, TEAM, step.name, world.body)


def make_step(name, faults=()):
    """Return a step that logs its name, and then fails for as long as `faults` holds an error."""

    def change(tx, body):
        tx.log(body, f"sweep:test:{name}", {})
        if faults:
            raise faults[0]

    return Step(name, partial(complete, change))


async def list_done(world):
    return [event.rpartition(":")[2] for event in await world.events() if event.startswith("sweep:test:")]


def list_pending_steps(url):
    return {step for (step,) in execute(url, "SELECT step FROM pendingupgrades")}


def test_each_step_that_the_migration_lists_exists():
    listed = import_module("storage.migrations.versions.r0157_pending_upgrades").BODY_STEPS
    assert {*listed, "fingerprints", "drafts", "files"} == {step.name for step in STEPS}


async def test_a_new_committee_needs_no_upgrade(world):
    assert await world.store.pending_upgrades() == []


async def test_replicas_that_start_together_run_a_step_once(world, monkeypatch):
    await add_steps(world, monkeypatch, make_step("first"), make_step("second"))
    replica = open_store(world.url)
    await replica.start()
    try:
        await asyncio.gather(*(upgrade_data(store) for store in (world.store, replica, world.store)))
    finally:
        await replica.stop()
    await finish_upgrade(world.store)
    assert await list_done(world) == ["first", "second"]


@pytest.mark.provokes("upgrade step failed")
async def test_a_failed_step_is_logged_and_retried_and_holds_up_no_other(world, monkeypatch):
    faults = [KeyError()]
    await add_steps(world, monkeypatch, make_step("first", faults), make_step("second"))
    with capture_logs() as logs:
        await upgrade_data(world.store)
    assert [(line["event"], line["step"]) for line in logs] == [("upgrade step failed", "first")]
    faults.clear()
    await finish_upgrade(world.store)
    assert await list_done(world) == ["second", "first"]


async def test_a_step_that_was_not_stored_is_raised_after_the_others_and_retried(world, monkeypatch):
    faults = [NotStoredError()]
    await add_steps(world, monkeypatch, make_step("first", faults), make_step("second"))
    with pytest.raises(NotStoredError):
        await upgrade_data(world.store)
    faults.clear()
    await finish_upgrade(world.store)
    assert await list_done(world) == ["second", "first"]


async def test_steps_that_log_or_send_messages_wait_for_the_hold_to_end(world, monkeypatch):
    await add_steps(world, monkeypatch, make_step("logged"), *(step for step in STEPS if step.name in SERVER_STEPS))
    await world.do(lambda tx, _: tx.freeze(world.body) and None, Query, "")
    with capture_logs() as logs:
        await upgrade_data(world.store, is_server=True)
    assert (list_pending_steps(world.url), logs) == ({"logged", *SERVER_STEPS}, [])
    await world.do(lambda tx, _: tx.thaw(world.body) and None, Query, "")
    await finish_upgrade(world.store)
    assert await list_done(world) == ["logged"]


@pytest.mark.e2e
@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
@pytest.mark.parametrize("release", ["0062", "0147"])
async def test_a_command_sends_nothing_and_the_server_finishes_the_upgrade(release, kind, tmp_path):
    url = upgraded(release, kind, tmp_path)
    assert count(url, "pendingupgrades") >= 7 * count(url, "bodies")
    store = open_store(url)
    await store.start()
    try:
        await upgrade_data(store)
        assert list_pending_steps(url) - {"fingerprints", "drafts", "files"} == SERVER_STEPS
        assert not execute(url, "SELECT 1 FROM outbox WHERE kind = 'check-records'")
        await upgrade_data(store, is_server=True)
    finally:
        await store.stop()
    old = execute(url, "SELECT id, state FROM drafts WHERE source IN ('document', 'interview', 'questions')")
    waiting = {draft for draft, state in old if state == "submitted"}
    assert {subject for (subject,) in execute(url, "SELECT subject FROM pendingupgrades")} == waiting
    assert "open" not in {state for _, state in old}
    assert await asyncio.to_thread(main, ["verify", "--database", url]) == 0


@pytest.mark.e2e
@pytest.mark.parametrize("release", ["0062", "0147"])
async def test_an_upgrade_and_the_next_act_ask_nothing_about_old_decisions(release, tmp_path):
    url = upgraded(release, "sqlite", tmp_path)
    execute(url, "DELETE FROM outbox")  # No earlier request can hide a new one.
    store = open_store(url)
    await store.start()
    try:
        await upgrade_data(store, is_server=True)
        notices = set(execute(url, "SELECT kind, key FROM outbox WHERE decision IS NOT NULL"))
        for body in await store.bodies():
            act = Act(team=body.team, person="")
            await store.run(lambda tx, _, body=body: tx.log(body.id, "test:something:done", {}), Query(act=act))
    finally:
        await store.stop()
    assert execute(url, "SELECT 1 FROM decisions WHERE unsettled AND closed_at IS NOT NULL")
    assert {kind for kind, _ in notices} <= {"committed-request"}  # The step for balances asks this.
    assert set(execute(url, "SELECT kind, key FROM outbox WHERE decision IS NOT NULL")) == notices


@pytest.mark.e2e
def test_an_old_backup_is_upgraded_again_when_it_is_restored(tmp_path):
    for folder in ("live", "backup"):
        (tmp_path / folder).mkdir()
    url, backup = upgraded("0147", "sqlite", tmp_path / "live"), opened("0147", "sqlite", tmp_path / "backup")
    execute(url, "DELETE FROM pendingupgrades")
    assert main(["restore", backup.removeprefix("sqlite:///"), "--database", url]) == 0
    assert list_pending_steps(url) - {"drafts", "files"} == SERVER_STEPS
    assert count(url, "announcedstates")


@pytest.mark.e2e
@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
def test_the_migration_lists_only_live_drafts_that_came_from_questions(kind, tmp_path):
    url = opened("0147", kind, tmp_path)
    execute(url, "UPDATE drafts SET source = 'questions' WHERE state = 'submitted'")
    execute(url, "UPDATE drafts SET state = 'open' WHERE source = 'kept'")
    assert main(["migrate", "--database", url]) == 0
    listed = execute(url, "SELECT subject FROM pendingupgrades WHERE step = 'drafts'")
    assert listed == execute(url, "SELECT id FROM drafts WHERE source = 'questions'") != []
