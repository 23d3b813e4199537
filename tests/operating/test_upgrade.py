"""Install a release by its own guide, upgrade that checkout by today's guide, and finish a vote that was open."""

import asyncio
import gzip
import shutil
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import psycopg
import pytest

from bot.cli.demo import MANIFEST, SIGNING_SECRET
from bot.slack_simulator import SlackSimulator
from bot.slack_simulator.workspace import passes
from storage import tables
from storage.store import open_store
from tests.operating.installing import add_leftovers, copy_source, find_packages, hash_files
from tests.operating.machine import Machine, read_blocks, read_commands
from tests.simulation.agreement import AgreementCheck
from tests.storage.released import kept
from tests.support.cluster import open_cluster
from tests.support.commands import ROOT
from tests.support.faults.slack_requests import rows
from tests.support.postgres import PostgresServer
from tests.support.simulated import list_dms
from tests.support.stories.one_status import download_log_row
from tests.support.stories.workspace import CHANNEL, Workspace, shown
from tests.support.tiers import LATEST_RELEASE, in_long_tier
from tests.support.waiting import TIMEOUT_SECONDS, until

pytestmark = pytest.mark.real_date  # An installed `quorate serve` has no way to set its clock.

GUIDE = "docs/guides/administrator.md"
FIRST_RELEASE = "066c955"
"""It had no installation guide, so today's is used. It had no `quorate backup` either."""
INSTALL_SECTIONS = {
    FIRST_RELEASE: (ROOT / GUIDE, "Install"),
    "fab34837": ("docs/installing.md", "1. The app"),
    "f93654ed": (GUIDE, "Install"),
    "54304bfc": (GUIDE, "Install"),
    "963f4e5f": (GUIDE, "Install"),
    "59b114e9": (GUIDE, "Install"),
    "1d05de31": (GUIDE, "Install"),
    "3b56f7c4": (GUIDE, "Install"),
}
POSTGRES_SETUPS = ("one role", "two roles")
LEAVE_BUILD_FOLDER = {FIRST_RELEASE, "fab34837", "f93654ed"}
"""Installing these leaves their files in `build/`, and the upgrade must not install them again."""

# The installed release writes its demo's committees and open vote. The messages are left for `quorate serve` to send.
START_VOTE = """
import asyncio, contextlib, pathlib, sys, unittest.mock
try:
    from bot.cli.demo import Demo
    from bot.delivery.outbox import Delivery
except ModuleNotFoundError:
    import bot.demo
    bot.demo.MANIFEST = pathlib.Path(sys.argv[1])  # The first release looked for it in its checkout.
    from bot.demo import Demo
    from bot.delivery import Delivery
Delivery.run = unittest.mock.AsyncMock()
async def main():
    async with contextlib.AsyncExitStack() as stack:
        await Demo(port=0, bot_port=0, database=sys.argv[2]).start(stack)
asyncio.run(main())
"""
SERVE_WITH_MOVABLE_CLOCK = """
import functools, bot.app, bot.cli.command
bot.app.Quorate = functools.partial(bot.app.Quorate, rehearsal=True)
raise SystemExit(bot.cli.command.main(["serve"]))
"""


@pytest.fixture
async def slack(monkeypatch):
    monkeypatch.setattr(passes, "TRIGGER_SECONDS", TIMEOUT_SECONDS)
    simulator = SlackSimulator(manifest=MANIFEST, port=0, signing_secret=SIGNING_SECRET)
    await simulator.start()
    simulator.deliveries.deadline_seconds = TIMEOUT_SECONDS
    yield simulator
    await simulator.stop()


@pytest.fixture
async def machine(tmp_path, slack):
    settings = {"SLACK_BOT_TOKEN": "xoxb-rehearsal", "SLACK_SIGNING_SECRET": SIGNING_SECRET}
    machine = Machine(tmp_path, settings | {"SLACK_API_URL": slack.api_url, "QUORATE_SWEEP_SECONDS": "1"})
    slack.events_url = f"{machine.url}/slack/events"
    yield machine
    await machine.stop()


@pytest.fixture
async def postgres(machine):
    """A server of its own, because the guide names the database and its roles."""
    server = PostgresServer()
    server.create()
    server.start()
    try:
        yield server
        await machine.stop()
    finally:
        server.kill()
        shutil.rmtree(server.folder)


def has_commit(commit):
    find = ["git", "cat-file", "-e", f"{commit}^{{commit}}"]
    return bool(shutil.which("git")) and not subprocess.run(find, cwd=ROOT, capture_output=True, check=False).returncode


def require_commit(commit):
    if not has_commit(commit):
        pytest.skip(f"This checkout lacks commit {commit}. Use a full clone, or run `git fetch --unshallow`.")


@pytest.mark.parametrize("commit", [*INSTALL_SECTIONS][-1:] + in_long_tier([*INSTALL_SECTIONS][:-1]))
async def test_a_release_upgraded_by_the_guide_finishes_its_open_vote(machine, slack, commit):
    await install_release(machine, commit)
    await upgrade_during_vote(machine, slack, has_backup=commit != FIRST_RELEASE)


async def install_release(machine, commit):
    """Install a release by its own guide, then replace its source with today's."""
    require_commit(commit)
    await machine.run("git", "clone", "--shared", "--no-checkout", ROOT, ".")
    await machine.run("git", "checkout", commit)
    page, heading = INSTALL_SECTIONS[commit]
    commands = read_commands((machine.source / page).read_text("utf-8"), heading)
    if commit == FIRST_RELEASE:
        commands = [line for line in commands if "venv" in line or "pip install" in line]
    await machine.follow(commands)
    # Like `git pull`, this keeps ignored files. It also brings the changes that are not committed yet.
    await machine.run("git", "rm", "-rq", ".")
    copy_source(machine.source)
    assert (machine.source / "build/lib/bot").is_dir() == (commit in LEAVE_BUILD_FOLDER)


@pytest.mark.parametrize("repeats_upgrade", [False, *in_long_tier([True])])
async def test_the_guide_installs_this_release_and_upgrades_over_leftovers(machine, slack, repeats_upgrade):
    """This needs no history, so it tests the guide's upgrade in a checkout where the test above is skipped."""
    copy_source(machine.source)
    await machine.follow(read_commands((ROOT / GUIDE).read_text("utf-8"), "Install"))
    assert hash_files(find_packages(machine.venv)) == hash_files(ROOT)
    if repeats_upgrade or not has_commit([*INSTALL_SECTIONS][-1]):
        add_leftovers(machine.source)
        await upgrade_during_vote(machine, slack)


@pytest.mark.postgres
@pytest.mark.parametrize("setup", POSTGRES_SETUPS)
async def test_the_guide_backs_up_and_upgrades_the_latest_release_on_postgresql(machine, postgres, setup):
    """To save time, today's code is already installed and no service runs. The next test leaves out nothing."""
    owner = create_database(machine, postgres, setup)
    with psycopg.connect(owner) as connection:
        connection.execute(gzip.decompress((kept.HERE / LATEST_RELEASE / kept.POSTGRES).read_bytes()))
    shutil.copytree(ROOT / "deploy", machine.source / "deploy")
    (machine.venv / "bin").mkdir(parents=True)
    (machine.venv / "bin/quorate").symlink_to(Path(sys.executable).with_name("quorate"))
    commands = [line for line in list_upgrade_commands(setup) if not line.startswith("systemctl") and "pip" not in line]
    await machine.run("python3", "-m", "venv", "--without-pip", machine.venv)
    await machine.follow(commands)

    (backup,) = machine.root.glob("var/backups/*-upgrade.dump")
    assert backup.stat().st_mode & 0o077 == 0, "The backup holds secret votes."
    assert f"\n{LATEST_RELEASE}\n" in await machine.run("pg_restore", "--data-only", "--file=-", backup)
    store = open_store(machine.database)
    await store.start()
    try:
        await open_cluster(store, "T0NEW")
    finally:
        await store.stop()


@pytest.mark.postgres
@pytest.mark.long(of="test_the_guide_backs_up_and_upgrades_the_latest_release_on_postgresql")
@pytest.mark.parametrize("setup", POSTGRES_SETUPS)
async def test_a_release_upgraded_on_postgresql_finishes_its_open_vote(machine, slack, postgres, setup):
    await install_release(machine, [*INSTALL_SECTIONS][-1])
    owner = create_database(machine, postgres, setup)
    role = ("--role", "quorate") if setup == "two roles" else ()
    await machine.run("quorate", "migrate", *role, "--database", owner)
    await upgrade_during_vote(machine, slack, setup)


def create_database(machine, server, setup):
    """Create the machine's empty database, with the guide's names, and return its owner's URL."""
    owner = "owner" if setup == "two roles" else "quorate"
    with psycopg.connect(server.url(), autocommit=True) as connection:
        for role in {owner, "quorate"}:
            connection.execute(f"CREATE ROLE {role} LOGIN")
        connection.execute(f"CREATE DATABASE quorate OWNER {owner}")
    machine.use_postgres(server)
    return server.url("quorate").replace("postgres@", f"{owner}@")


def list_upgrade_commands(setup):
    """Return the lines that the guide tells the administrator of this kind of database to run."""
    sqlite, postgres, upgrade, (migrate_as_owner,) = read_blocks((ROOT / GUIDE).read_text("utf-8"), "Upgrade")
    if setup == "two roles":
        upgrade[upgrade.index("quorate migrate")] = migrate_as_owner
    return (sqlite if setup == "sqlite" else postgres) + upgrade


async def upgrade_during_vote(machine, slack, setup="sqlite", *, has_backup=True):
    workspace = Workspace(SimpleNamespace(rehearsal=slack, bot=machine))
    await machine.run(machine.venv / "bin/python", "-c", START_VOTE, MANIFEST, machine.database, folder=machine.state)
    await machine.start()
    await press(slack, "U0THIRDSECTOR", "vote.for", CHANNEL)

    commands = list_upgrade_commands(setup)
    if not has_backup:  # The guide says to run that line after the two `pip` lines.
        (backup,) = (line for line in commands if line.startswith("quorate backup"))
        commands.remove(backup)
        commands.insert(commands.index("quorate migrate"), backup)
    await machine.follow(commands)
    assert hash_files(find_packages(machine.venv)) == hash_files(ROOT)
    assert list(machine.root.glob("var/backups/*-upgrade.*"))
    for member in ("U0DENTAL", "U0OPTOMETRY", "U0PHARMACY", "U0AHP"):
        await press(slack, member, "vote.for", CHANNEL)
        await workspace.told(member, "Vote recorded")
    await until(lambda: any("10 of 12 have voted" in shown(card) for card in workspace.cards()), "all ten votes")

    await machine.stop()
    await machine.start("python", ("-c", SERVE_WITH_MOVABLE_CLOCK))
    await close_sign_and_ratify(workspace, machine)
    await machine.run(machine.venv / "bin/quorate", "verify", "--database", machine.database)


async def press(slack, person, action, channel=None):
    def find_message():
        messages = slack.messages(channel, person) if channel else list_dms(slack, person)
        return next((message for message in messages if action in slack.actions(message)), None)

    message = await until(find_message, f"{action} for {person}")
    await slack.press(person, channel or slack.dm_channel(person), message["ts"], action)


async def check_agreement(workspace, machine):
    """Once the messages are out, check every screen and file against the card. Return the downloaded log's codes."""
    offset = datetime.fromisoformat((await workspace.move(seconds=1))["now"]) - datetime.now(UTC)
    store = open_store(machine.database, clock=lambda: offset)
    await store.start()
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            while (await store.backlog(await store.now()))[0]:  # noqa: ASYNC110  another process sends them
                await asyncio.sleep(0.2)
        check = AgreementCheck(store, workspace.slack)
        assert await check.list_problems() == []
        assert {"the financial log", "the Decision log", "a sent result"} <= check.surfaces
        (decision,) = await rows(store, tables.Decisions, "ref")
    finally:
        await store.stop()
    return (await download_log_row(workspace, decision["ref"]))[1:]


async def close_sign_and_ratify(workspace, machine):
    slack = workspace.slack
    await workspace.move(moment=next(moment for moment in await workspace.moments() if moment.endswith(":close")))
    await workspace.told("U0SIGNATORY", "Signature needed")
    assert await check_agreement(workspace, machine) == ("awaiting", ["ratification", "signature"])
    await press(slack, "U0SIGNATORY", "signature.sign")
    await workspace.said("Signed by Alun Griffiths")
    assert await check_agreement(workspace, machine) == ("awaiting", ["ratification"])
    await workspace.move(to=(await workspace.moments("label"))["To the next meeting (cluster)"])
    await workspace.move(seconds=7 * 24 * 3600)
    await press(slack, "U0LEAD", "ratification.record")
    form = await until(lambda: slack.view("U0LEAD"), "the form")
    outcome = next(block["block_id"] for block in form["blocks"] if block["block_id"].startswith("outcome."))
    present = ["lead", "gp", "pharmacy", "nursing", "ahp", "optometry"]
    assert not (await workspace.fill_in("U0LEAD", present=present, **{outcome: "consensus"})).errors
    await workspace.said("Carried and final")
    assert await check_agreement(workspace, machine) == ("final", [])
