"""In every state, each command gives the right result, or one clear line with nothing changed."""

import argparse
import asyncio
import shutil
import zipfile
from dataclasses import dataclass
from pathlib import Path

import pytest

from bot.cli.command import _build_parser
from tests.operating.states import PLACES, filled_database, read_files, read_rows, run_command, run_server
from tests.support.commands import GOOD, ROOT, slack
from tests.support.databases import postgres_url
from tests.support.storage.raw import execute
from tests.support.tiers import in_long_tier
from tests.support.writers.letterheads import letterhead

__all__ = ["slack"]

PARSERS = next(one for one in _build_parser()._actions if isinstance(one, argparse._SubParsersAction)).choices
EXAMPLE = ROOT / "tests/rules/example"
KINDS = ("sqlite", "postgresql")


@dataclass(frozen=True)
class Use:
    """A typical use of a command. `shows` is in what it prints or saves, where `{place}` stands for the workspace."""

    line: str
    shows: str
    writes_rows: bool = False
    writes_files: bool = False


USES = {
    "serve": Use("serve", "ready", writes_rows=True),
    "demo": Use("demo --port 0 --bot-port 0 --database {url}", "workspace is open", writes_rows=True),
    "adopt": Use("adopt bodies.yaml --team T1", "allotments: adopted", writes_rows=True),
    "migrate": Use("migrate", "up to date"),
    "copy": Use("copy --to {target}", "each matches the original"),
    "explain": Use("explain cluster-2026-1", "Clinic at {place}"),
    "whatif": Use("whatif cluster-2026-1 --ballots gp=against", "Current result: Carried"),
    "replay": Use("replay --terms cluster --body cluster", "1 past decision: it would be the same"),
    "file": Use(
        "file decisions --body cluster --form csv --out saved", "Clinic at {place}", writes_rows=True, writes_files=True
    ),
    "letterhead": Use("letterhead own.docx --body cluster --out saved", "{place} Cluster now use", writes_rows=True),
    "verify": Use("verify --body cluster", "1 committee, "),
    "export": Use("export --body cluster --out saved", "{place} Cluster", writes_files=True),
    "erase": Use("erase Hall --body cluster --reason Asked", "{place} Cluster", writes_rows=True),
    "publish": Use("publish --body cluster --out saved", "Clinic at {place}", writes_rows=True, writes_files=True),
    "backup": Use("backup saved.db", "saved.db", writes_files=True),
    "restore": Use("restore earlier.db", "restored", writes_files=True),
    "doctor": Use("doctor", "Connected to the database"),
    "check": Use("check smallest-cases.yaml", "agree"),
    "lint": Use("lint smallest.yaml", "smallest.yaml"),
    "schema": Use("schema", '"$defs"'),
    "manifest": Use("manifest", "slash_commands"),
    "new-terms": Use("new-terms saved/terms.yaml --name Library", "Library", writes_files=True),
}
WITHOUT_DATABASE = ("check", "lint", "schema", "manifest", "new-terms")
WITH_DATABASE = tuple(name for name in PARSERS if name not in WITHOUT_DATABASE)
SERVERS = ("serve", "demo")
SQLITE_ONLY = {"copy": "pg_dump"}
"""On PostgreSQL, these name the tool to use instead."""
WITH_TEAM = tuple(
    name for name in PARSERS if "--team" in PARSERS[name]._option_string_actions and name not in ("adopt", "doctor")
)
IN_EACH_WORKSPACE = ("file", "verify")
"""Without --team, these give one result for each workspace, under its ID."""


class Trial:
    """One run of a command, with the files and rows from before it."""

    def __init__(self, name, url, folder, slack_url):
        self.name, self.use, self.url, self.folder = name, USES[name], url, folder
        self.settings = GOOD | {"DATABASE_URL": url, "SLACK_API_URL": slack_url, "QUORATE_PORT": "0"}
        self.target = postgres_url(migrated=False) if name == "copy" else ""

    async def run(self, *more, limit=None):
        words = [*self.use.line.format(url=self.url, target=self.target).split(), *more]
        self.files, self.rows = read_files(self.folder), self.read_rows()
        runner = run_server if self.name in SERVERS else run_command
        self.status, self.out, self.err = await asyncio.to_thread(runner, words, self.folder, self.settings, limit)
        assert "Traceback" not in self.out + self.err, self.out + self.err
        return self

    def read_rows(self):
        file = Path(self.url.removeprefix("sqlite:///"))
        if self.url.startswith("sqlite") and not (file.exists() and file.read_bytes().startswith(b"SQLite")):
            return file.exists() and file.read_bytes()
        return "/absent?" in self.url or read_rows(self.url)

    def read_output(self):
        """Return all that the command printed or saved."""
        texts = [self.out, self.err]
        for file in (self.folder / "saved").rglob("*.*"):
            if file.suffix == ".zip":
                with zipfile.ZipFile(file) as archive:
                    texts.append(archive.read("READ-ME.txt").decode())
            else:
                texts.append(file.read_text(errors="ignore"))
        return "\n".join(texts)

    def assert_succeeded(self, team="T1"):
        assert self.status in ((0, 1) if self.name == "doctor" else (0,)), self.out + self.err
        assert self.use.shows.format(place=PLACES[team]) in self.read_output()
        assert not [path for path in read_files(self.folder) if Path(path).name.startswith(".") or ".part" in path]

    def assert_refused(self, *reasons):
        """The doctor's job is to report a problem, so it prints its whole report."""
        if self.name == "doctor":
            assert (self.status, self.err) == (2 if "newer version" in reasons else 1, ""), self.out
        else:
            assert (self.status, len(self.err.splitlines())) == (2, 1), self.out + self.err
        complaints = [line for line in (self.out + self.err).splitlines() if not line.startswith(("ok ", "note "))]
        assert any(reason in line for reason in reasons for line in complaints), self.out + self.err
        assert read_files(self.folder) == self.files
        assert self.read_rows() == self.rows
        assert not self.target or read_rows(self.target) == {}

    def assert_untouched(self, team):
        before, after = (
            {key: rows for key, rows in tables.items() if key[1] == team} for tables in (self.rows, self.read_rows())
        )
        assert before
        assert after == before


@pytest.fixture
def prepare(request, tmp_path, slack):
    """Return a function that sets up a command's input files, and a database with these workspaces."""

    async def make_trial(name, kind, teams=("T1",)):
        shutil.copytree(EXAMPLE, tmp_path, dirs_exist_ok=True)
        if name == "demo":  # Its own simulator lacks the conversations that these databases have queued messages for.
            request.node.add_marker(pytest.mark.provokes("undeliverable", only="channel_not_found"))
        if name == "letterhead":
            (tmp_path / "own.docx").write_bytes(letterhead("Cwm Taf Health Board", "{{paper}}"))
        if name == "restore":
            await save_backup(await asyncio.to_thread(filled_database, kind, tmp_path, teams or ("T1",)), tmp_path)
        if teams:
            url = await asyncio.to_thread(filled_database, kind, tmp_path, teams)
        else:
            url = f"sqlite:///{tmp_path}/quorate.db" if kind == "sqlite" else postgres_url(migrated=False)
        return Trial(name, url, tmp_path, slack)

    return make_trial


async def save_backup(url, folder):
    (folder / "earlier.db").unlink(missing_ok=True)
    assert (await asyncio.to_thread(run_command, ["backup", "earlier.db", "--database", url], folder)).status == 0


def is_sqlite_only(name, kind):
    return kind == "postgresql" and name in SQLITE_ONLY


def test_every_command_has_a_use():
    assert USES.keys() == PARSERS.keys(), "Add the new command to USES."


def test_every_command_that_takes_a_committee_takes_a_workspace():
    assert {name for name, parser in PARSERS.items() if "--body" in parser._option_string_actions} <= set(WITH_TEAM)


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("name", WITH_DATABASE)
async def test_one_workspace(prepare, name, kind):
    trial = await (await prepare(name, kind)).run()
    if is_sqlite_only(name, kind):
        trial.assert_refused(SQLITE_ONLY[name])
    else:
        trial.assert_succeeded()


@pytest.mark.parametrize("kind", ["sqlite", *in_long_tier(["postgresql"])])
@pytest.mark.parametrize("name", WITH_DATABASE)
async def test_two_workspaces_without_team(prepare, name, kind):
    trial = await (await prepare(name, kind, ("T1", "T2"))).run()
    if is_sqlite_only(name, kind):
        trial.assert_refused(SQLITE_ONLY[name])
    elif name in IN_EACH_WORKSPACE:
        for team in PLACES:
            trial.assert_succeeded(team)
            assert team in trial.out
    elif name in WITH_TEAM:
        trial.assert_refused("(T1, T2). Choose one with --team.")
    else:
        trial.assert_succeeded()
        if name not in (*SERVERS, "restore"):  # These work on the whole database.
            trial.assert_untouched("T2")


@pytest.mark.parametrize(
    ("kind", "team", "other"), [("sqlite", "T1", "T2"), ("sqlite", "T2", "T1"), ("postgresql", "T2", "T1")]
)
@pytest.mark.parametrize("name", WITH_TEAM)
async def test_two_workspaces_with_team(prepare, name, kind, team, other):
    trial = await (await prepare(name, kind, ("T1", "T2"))).run("--team", team)
    trial.assert_succeeded(team)
    trial.assert_untouched(other)
    assert PLACES[other] not in trial.read_output()
    assert f"{other}:" not in trial.out
    assert (trial.read_rows() != trial.rows) == trial.use.writes_rows


@pytest.mark.parametrize("name", WITH_TEAM)
async def test_an_unknown_workspace(prepare, name):
    (await (await prepare(name, "sqlite")).run("--team", "T9")).assert_refused("workspace T9")


@pytest.mark.parametrize("name", PARSERS)
async def test_no_sqlite_file(prepare, name):
    trial = await (await prepare(name, "sqlite", ())).run()
    if name in (*WITHOUT_DATABASE, *SERVERS, "migrate", "restore"):
        trial.assert_succeeded()
        assert (trial.folder / "quorate.db").exists() == (name in WITH_DATABASE)
    elif name == "doctor":
        assert "quorate.db" in trial.out
        assert read_files(trial.folder) == trial.files
    else:
        trial.assert_refused("no database at", "no such database")


@pytest.mark.postgres
@pytest.mark.parametrize("name", [name for name in WITH_DATABASE if name != "restore"])
async def test_no_postgres_database(prepare, name):
    """`test_backups.py` restores into a database that is missing or has no tables."""
    trial = await prepare(name, "postgresql", ())
    trial.url = trial.settings["DATABASE_URL"] = f"postgresql://postgres@/absent?{trial.url.partition('?')[2]}"
    (await trial.run()).assert_refused(SQLITE_ONLY.get(name, '"absent" does not exist'), '"absent" does not exist')


@pytest.mark.postgres
@pytest.mark.parametrize("name", [name for name in WITH_DATABASE if name not in ("migrate", "restore")])
async def test_postgres_without_tables(prepare, name):
    (await (await prepare(name, "postgresql", ())).run()).assert_refused(SQLITE_ONLY.get(name, "quorate migrate"))


@pytest.mark.parametrize("kind", ["sqlite", *in_long_tier(["postgresql"])])
@pytest.mark.parametrize("name", WITH_DATABASE)
async def test_a_newer_database(prepare, name, kind):
    trial = await prepare(name, kind)
    execute(trial.url, "UPDATE alembic_version SET version_num = '9999'")
    if name == "restore":
        await save_backup(trial.url, trial.folder)
    await trial.run()
    if name == "backup":
        trial.assert_succeeded()
    else:
        trial.assert_refused(SQLITE_ONLY[name] if is_sqlite_only(name, kind) else "newer version")


@pytest.mark.parametrize("name", [name for name in WITH_DATABASE if name != "restore"])
async def test_a_file_that_is_not_a_database(prepare, name):
    trial = await prepare(name, "sqlite", ())
    (trial.folder / "quorate.db").write_text("Minutes of the last meeting\n" * 100)
    (await trial.run()).assert_refused("not a database")


@pytest.mark.parametrize("name", PARSERS)
async def test_a_full_disk(prepare, name):
    """SQLite cannot even be read, because it needs a file of 32 KB beside the database."""
    trial = await (await prepare(name, "sqlite")).run(limit=0)
    if name == "copy" or (name in WITHOUT_DATABASE and not trial.use.writes_files):
        trial.assert_succeeded()
    else:
        trial.assert_refused("full")


@pytest.mark.parametrize("name", [name for name in WITH_DATABASE if name not in (*SERVERS, "doctor")])
async def test_a_disk_that_fills_during_the_command(prepare, name):
    """There is room to open the database and to begin writing, but not to finish."""
    trial = await (await prepare(name, "sqlite")).run(limit=32 * 1024)
    if trial.use.writes_rows or trial.use.writes_files:
        trial.assert_refused("full")
    else:
        trial.assert_succeeded()


@pytest.mark.postgres
@pytest.mark.parametrize("name", [name for name in WITH_TEAM if USES[name].writes_files])
async def test_a_full_disk_for_the_output_only(prepare, name):
    """The audit log must not record a document that was never saved, and an earlier one must survive."""
    trial = await prepare(name, "postgresql")
    (await trial.run(limit=100)).assert_refused("full")
    (await trial.run()).assert_succeeded()
    (await trial.run(limit=100)).assert_refused("full")


@pytest.mark.parametrize("limit", [0, 32 * 1024])
async def test_migrate_leaves_no_database_that_it_could_not_finish(prepare, limit):
    (await (await prepare("migrate", "sqlite", ())).run(limit=limit)).assert_refused("full")


@pytest.mark.parametrize("name", [name for name in WITH_TEAM if USES[name].writes_rows and name != "erase"])
async def test_a_committee_on_hold_after_a_restore(prepare, name):
    """Erasure is left out because a hold does not delay it."""
    trial = await prepare(name, "sqlite")
    execute(trial.url, "UPDATE heads SET lost_since = at WHERE body IS NOT NULL")
    await trial.run()
    assert (trial.status in (1, 2), len(trial.err.splitlines())) == (True, 1), trial.out + trial.err
    assert "restore" in trial.err
    assert (read_files(trial.folder), trial.read_rows()) == (trial.files, trial.rows)


@pytest.mark.postgres
@pytest.mark.parametrize("state", ["current", "newer", "empty"])
async def test_finishing_a_postgres_restore(prepare, state):
    trial = await prepare("restore", "postgresql", () if state == "empty" else ("T1", "T2"))
    trial.use = Use("restore --after-pg-restore", "{place} Cluster")
    if state == "newer":
        execute(trial.url, "UPDATE alembic_version SET version_num = '9999'")
    await trial.run()
    if state == "current":
        for team in PLACES:
            trial.assert_succeeded(team)
    else:
        trial.assert_refused("newer version" if state == "newer" else "pg_restore")
