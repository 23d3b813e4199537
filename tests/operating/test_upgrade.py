"""Run the guide's own lines: install, back up and restore this release, and upgrade earlier ones during a vote."""

import asyncio
import gzip
import shutil
import subprocess
import tempfile
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import psycopg
import pytest

from bot.demo.app import SIGNING_SECRET
from bot.demo.simulator import SlackSimulator
from bot.demo.simulator.workspace import triggers
from bot.runtime.manifests import SOURCE as MANIFEST
from bot.services.consequences import open_store
from storage import tables
from tests.operating.installing import add_leftovers, copy_source, find_packages, hash_files
from tests.operating.machine import Machine, find_service_user, read_blocks, read_commands
from tests.simulation.agreement import AgreementCheck
from tests.storage.released import kept
from tests.support.cluster import open_cluster
from tests.support.commands import ROOT
from tests.support.faults.slack_requests import rows
from tests.support.operating.restoring import Database, accept, start_vote
from tests.support.postgres import PostgresServer
from tests.support.simulated import list_dms
from tests.support.stories.one_status import download_log_row
from tests.support.stories.workspace import CHANNEL, Workspace, shown
from tests.support.tiers import LATEST_RELEASE, in_long_tier
from tests.support.waiting import TIMEOUT_SECONDS, until

pytestmark = pytest.mark.real_date  # An installed `quorate serve` has no way to set its clock.

GUIDE = "docs/guides/administrator.md"
RESTORING, RUNNING = "docs/administration/restoring.md", "docs/administration/running.md"
FIRST_RELEASE = "066c955"
"""It had no installation guide."""
INSTALL_FIRST_RELEASE = (
    "python3 -m venv /opt/quorate",
    "/opt/quorate/bin/pip install --require-hashes --no-deps -r requirements.lock",
    "/opt/quorate/bin/pip install --no-deps --no-build-isolation .",
)
INSTALL_SECTIONS = {
    FIRST_RELEASE: None,
    "fab34837": ("docs/installing.md", "1. The app"),
    "f93654ed": (GUIDE, "Install"),
    "54304bfc": (GUIDE, "Install"),
    "963f4e5f": (GUIDE, "Install"),
    "59b114e9": (GUIDE, "Install"),
    "1d05de31": (GUIDE, "Install"),
    "3b56f7c4": (GUIDE, "Install"),
    "2d4f4e70": (GUIDE, "Install"),
}
POSTGRES_SETUPS = ("one role", "two roles")
LEAVE_BUILD_FOLDER = {FIRST_RELEASE, "fab34837", "f93654ed"}
"""Installing these leaves their files in `build/`, and the upgrade must not install them again."""

# The installed release writes its demo's committees and open vote. The messages are left for `quorate serve` to send.
START_VOTE = """
import asyncio, contextlib, importlib, pathlib, sys, unittest.mock
def find(name, *modules):
    for module in modules:
        with contextlib.suppress(ModuleNotFoundError):
            return getattr(importlib.import_module(module), name)
import bot.demo
bot.demo.MANIFEST = pathlib.Path(sys.argv[1])  # The first release looked for it in its checkout.
Demo = find("Demo", "bot.cli.demo", "bot.demo.app", "bot.demo")
Delivery = find("Delivery", "bot.delivery.outbox", "bot.delivery")
Delivery.run = unittest.mock.AsyncMock()
async def main():
    async with contextlib.AsyncExitStack() as stack:
        await Demo(port=0, bot_port=0, database=sys.argv[2]).start(stack)
asyncio.run(main())
"""
SERVE_WITH_MOVABLE_CLOCK = """
import functools, bot.app, bot.cli.command, bot.cli.serve, bot.demo.app
bot.cli.serve.Quorate = functools.partial(bot.app.Quorate, demo_routes=bot.demo.app.list_demo_routes)
raise SystemExit(bot.cli.command.main(["serve"]))
"""


@pytest.fixture
async def slack(monkeypatch):
    monkeypatch.setattr(triggers, "TRIGGER_SECONDS", TIMEOUT_SECONDS)
    simulator = SlackSimulator(manifest=MANIFEST, port=0, signing_secret=SIGNING_SECRET)
    await simulator.start()
    simulator.deliveries.deadline_seconds = TIMEOUT_SECONDS
    yield simulator
    await simulator.stop()


@pytest.fixture
def root():
    """A folder for the machine. The service's user could not enter `tmp_path`."""
    with tempfile.TemporaryDirectory(prefix="quorate-machine-") as folder:
        Path(folder).chmod(0o755)
        yield Path(folder)


@pytest.fixture
async def machine(root, slack):
    settings = {"SLACK_BOT_TOKEN": "xoxb-rehearsal", "SLACK_SIGNING_SECRET": SIGNING_SECRET}
    machine = Machine(root, settings | {"SLACK_API_URL": slack.api_url, "QUORATE_SWEEP_SECONDS": "1"})
    slack.events_url = f"{machine.url}/slack/events"
    yield machine
    await machine.stop()


@pytest.fixture
async def postgres(machine):
    """A server of its own, because the guide names the database and its roles."""
    server = PostgresServer()
    server.create()
    server.start()
    machine.install_postgres(server)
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
    await upgrade_during_vote(machine, slack)


async def install_release(machine, commit):
    """Install a release by its own guide, then replace its source with today's."""
    require_commit(commit)
    machine.use_debians_python()
    await machine.run("git", "clone", "--shared", "--no-checkout", ROOT, ".")
    await machine.run("git", "checkout", commit)
    if commit == FIRST_RELEASE:
        await machine.follow(INSTALL_FIRST_RELEASE)
    else:
        page, heading = INSTALL_SECTIONS[commit]
        commands = read_commands((machine.source / page).read_text("utf-8"), heading)
        await machine.follow([line for line in commands if not line.startswith("systemctl")])  # The vote comes first.
    # Like `git pull`, this keeps ignored files. It also brings the changes that are not committed yet.
    await machine.run("git", "rm", "-rq", ".")
    copy_source(machine.source)
    assert (machine.source / "build/lib/bot").is_dir() == (commit in LEAVE_BUILD_FOLDER)


@pytest.mark.parametrize(
    ("python", "reason"),
    [("exit 127", "Quorate needs Python 3.15"), ("echo /home/ann/bin/python3.15", "is in a home folder")],
)
async def test_the_installer_changes_nothing_without_a_python_that_the_service_can_run(machine, python, reason):
    machine.skip_pip()
    stand_in = machine.root / "stand-ins/python3.15"
    stand_in.write_text(machine.relocate(f"#!/bin/sh\n{python}\n"))
    stand_in.chmod(0o755)
    before = set(machine.root.rglob("*"))
    installer = machine.relocate((ROOT / "deploy/install").read_text())
    assert reason in await machine.run("sh", "-c", installer, "deploy/install", status=2)
    assert set(machine.root.rglob("*")) == before


def read_page(page, heading):
    return read_blocks((ROOT / page).read_text("utf-8"), heading)


@pytest.mark.postgres
async def test_the_guide_installs_backs_up_and_restores_on_both_databases(machine, slack, postgres):
    """One installation serves both, because it is slow. Root runs the lines, and another user runs the units."""
    machine.user = await asyncio.to_thread(find_service_user)
    del machine.environment["PIP_COMPILE"]  # That user can't cache bytecode, and would compile Quorate at each start.
    copy_source(machine.source)
    (machine.root / "etc/quorate.env").unlink()
    (install,), (check,) = read_page(GUIDE, "Install"), read_page(GUIDE, "Check")
    assert len(install) <= 8
    await machine.follow(install)
    assert hash_files(find_packages(machine.venv)) == hash_files(ROOT)
    assert (machine.root / "etc/quorate.env").stat().st_mode & 0o077 == 0
    machine.skip_pip()
    database = Database(machine.database, machine.root)
    async with database.open() as store:
        await open_cluster(store, slack.world.team_id)
    assert "ok    The last backup is 0 hours old" in await machine.follow(check)

    await vote_in_slack(machine, slack, "Buy a van")
    await machine.stop()
    shutil.rmtree(machine.state)
    await machine.follow(line for line in install if not line.startswith("systemctl"))
    await restore_and_back_up_again(machine, slack, lost="Buy a van", newest="Mend the roof")

    create_role, copy, switch = read_page(RUNNING, "Moving from SQLite to PostgreSQL")
    require_passwords(postgres)
    await machine.follow([*create_role, *copy])
    machine.use_postgres()
    await machine.follow(switch)

    await vote_in_slack(machine, slack, "Hire a nurse")
    await machine.stop()
    postgres.kill()
    shutil.rmtree(postgres.data)
    postgres.create()
    postgres.start()
    require_passwords(postgres)
    await machine.follow(create_role)
    await restore_and_back_up_again(machine, slack, lost="Hire a nurse", newest="Paint the hall")


def require_passwords(server):
    """Let the service's user reach the server, but only with its password, as on Debian."""
    server.folder.chmod(0o755)
    (server.data / "pg_hba.conf").write_text("local all postgres trust\nlocal all all scram-sha-256\n")
    server.run("pg_ctl", "-D", str(server.data), "reload")


async def vote_in_slack(machine, slack, title):
    workspace = Workspace(SimpleNamespace(rehearsal=slack, bot=machine))
    async with Database(machine.database, machine.root).open() as store:
        await start_vote(store, title, slack.world.team_id)

    def find_card(words=""):
        return next((card for card in workspace.cards() if title in shown(card) and words in shown(card)), None)

    await slack.press("U0GP", CHANNEL, (await until(find_card, title))["ts"], "vote.for")
    await until(lambda: find_card("1 of 12"), "the vote")


def find_last_backup(machine):
    backup = max(machine.backups.iterdir())
    assert backup.stat().st_mode & 0o077 == 0, "The backup holds secret votes."
    return backup


async def restore_and_back_up_again(machine, slack, *, lost, newest):
    restore, start = read_page(RESTORING, "Restore")
    machine.timers.clear()
    output = await machine.follow(line.replace("BACKUP", find_last_backup(machine).name) for line in restore + start)
    assert "is on hold" in output
    database = Database(machine.database, machine.root)
    titles = {row["title"] for row in database.rows("decisions", "title")}
    assert ("A clinic" in titles, lost in titles) == (True, False)
    async with database.open() as store:
        await accept(store, slack.world.team_id)
    await vote_in_slack(machine, slack, newest)

    (timer,) = machine.timers
    await machine.start_unit(timer)
    backup = find_last_backup(machine)
    if database.file:
        assert newest.encode() in backup.read_bytes()
    else:
        assert newest in await machine.run("pg_restore", "--data-only", "--table=decisions", "--file=-", backup)


_LONG_WITH_HISTORY = pytest.mark.long(of="test_a_release_upgraded_by_the_guide_finishes_its_open_vote")


@(_LONG_WITH_HISTORY if has_commit([*INSTALL_SECTIONS][-1]) else pytest.mark.e2e)
async def test_the_guide_upgrades_over_leftovers(machine, slack):
    """This needs no history, so it tests the guide's upgrade in a checkout where earlier releases are skipped."""
    copy_source(machine.source)
    await machine.follow(line for line in read_page(GUIDE, "Install")[0] if not line.startswith("systemctl"))
    add_leftovers(machine.source)
    await upgrade_during_vote(machine, slack)


@pytest.mark.postgres
@pytest.mark.parametrize("setup", [*POSTGRES_SETUPS[1:], *in_long_tier(POSTGRES_SETUPS[:1])])
async def test_the_guide_backs_up_and_upgrades_the_latest_release_on_postgresql(machine, postgres, setup):
    """To save time, today's code is already installed and no server runs. The next test leaves out nothing."""
    owner = create_database(machine, postgres, setup)
    with psycopg.connect(owner) as connection:
        connection.execute(gzip.decompress((kept.HERE / LATEST_RELEASE / kept.POSTGRES).read_bytes()))
    shutil.copytree(ROOT / "deploy", machine.source / "deploy")
    machine.skip_pip()
    await machine.follow(line for line in list_upgrade_commands(setup) if not line.startswith("systemctl"))

    backup = find_last_backup(machine)
    assert f"\n{LATEST_RELEASE}\n" in await machine.run("pg_restore", "--data-only", "--file=-", backup)
    if setup == "two roles":
        (as_owner,) = read_page(RESTORING, "On PostgreSQL")
        await machine.follow(line.replace("BACKUP", backup.name) for line in as_owner)
        await machine.follow(read_page(GUIDE, "Back up")[0])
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
            connection.execute(f"CREATE ROLE {role} LOGIN {'CREATEDB' * (role == owner)}")
        connection.execute(f"CREATE DATABASE quorate OWNER {owner}")
    machine.use_postgres()
    return server.url("quorate").replace("postgres@", f"{owner}@")


def list_upgrade_commands(setup):
    """Return the lines that the guide tells the administrator of this kind of database to run."""
    prepare, upgrade, as_owner = read_page(GUIDE, "Upgrade")
    replacements = {line.split()[1]: line for line in as_owner} if setup == "two roles" else {}
    return [replacements.get(line.split()[1], line) for line in prepare + upgrade]


async def upgrade_during_vote(machine, slack, setup="sqlite"):
    workspace = Workspace(SimpleNamespace(rehearsal=slack, bot=machine))
    await machine.run(machine.venv / "bin/python", "-c", START_VOTE, MANIFEST, machine.database, folder=machine.state)
    await machine.start()
    await press(slack, "U0THIRDSECTOR", "vote.for", CHANNEL)

    await machine.follow(list_upgrade_commands(setup))
    assert hash_files(find_packages(machine.venv)) == hash_files(ROOT)
    assert list(machine.backups.iterdir())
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
