"""`quorate restore` on SQLite checks first, and changes nothing if it fails."""

import errno
import shutil
import signal
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from bot.cli.command import main
from tests.support.cluster import open_cluster
from tests.support.commands import ROOT
from tests.support.databases import sqlite_url
from tests.support.operating.restoring import Database, quorate, vote

pytestmark = pytest.mark.e2e
CRASH = """
import os, sqlite3, sys
connection = sqlite3.connect(sys.argv[1], isolation_level=None)
connection.executescript("PRAGMA wal_autocheckpoint = 0; CREATE TABLE filler AS SELECT * FROM events; VACUUM")
print("open", flush=True)
sys.stdin.read()
os._exit(0)
"""


@pytest.fixture
async def database(tmp_path):
    """A database with one vote more than its backup."""
    database = Database(sqlite_url(tmp_path), tmp_path)
    async with database.open() as store:
        decision = await open_cluster(store, "T1")
        await database.back_up()
        await vote(store, "U0GP", decision)
    return database


def run_python(code, *arguments):
    command = [sys.executable, "-c", code, *map(str, arguments)]
    return subprocess.run(command, input="", capture_output=True, text=True, cwd=ROOT, check=False)


def read_state(database):
    with closing(sqlite3.connect(database.file)) as connection:
        dump = list(connection.iterdump())
    return dump, sorted(path.name for path in database.file.parent.iterdir())


async def assert_refused(database, capsys, reason, *arguments):
    before = read_state(database)
    capsys.readouterr()
    assert await quorate("restore", *(arguments or [database.backup]), "--database", database.url) == 2
    output = capsys.readouterr()
    assert (output.out, len(output.err.splitlines())) == ("", 1)
    assert reason in output.err
    assert read_state(database) == before


def overwrite_table(file, table):
    with closing(sqlite3.connect(file)) as connection:
        (page,) = connection.execute("SELECT rootpage FROM sqlite_master WHERE name = ?", (table,)).fetchone()
        (size,) = connection.execute("PRAGMA page_size").fetchone()
    with file.open("r+b") as handle:
        handle.seek((page - 1) * size)
        handle.write(b"\xff" * size)


async def test_a_backup_that_cannot_be_used_changes_nothing(database, capsys, tmp_path):
    await assert_refused(database, capsys, "there is no file", tmp_path / "none.db")
    await assert_refused(database, capsys, "not the backup itself", database.file)
    await assert_refused(database, capsys, "is for PostgreSQL", "--after-pg-restore")
    await assert_refused(database, capsys, "not taken from", database.backup, "--replaced", _other_database(tmp_path))
    await assert_refused(database, capsys, "--replaced: must start with", database.backup, "--replaced", "old.db")
    whole = database.backup.read_bytes()
    for content in (b"", b"PGDMP" * 500, whole[: len(whole) // 2]):
        database.backup.write_bytes(content)
        await assert_refused(database, capsys, "damaged")
    database.backup.write_bytes(whole)
    overwrite_table(database.backup, "electors")
    await assert_refused(database, capsys, "nothing was restored")
    database.backup.write_bytes(whole)
    with closing(sqlite3.connect(database.backup)) as connection, connection:
        connection.execute("UPDATE alembic_version SET version_num = '9999'")
    await assert_refused(database, capsys, "newer version")


def _other_database(folder):
    url = sqlite_url(folder)
    with closing(sqlite3.connect(url.removeprefix("sqlite:///"))) as connection, connection:
        connection.execute("DELETE FROM instance")
    return url


async def test_too_little_space_is_seen_first(database, capsys, monkeypatch):
    monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=database.backup.stat().st_size))
    await assert_refused(database, capsys, "MB free")


async def test_a_write_that_the_system_refuses_changes_nothing(database):
    code = """
import resource, sys
from bot.cli.command import main
resource.setrlimit(resource.RLIMIT_FSIZE, (300_000, 300_000))
sys.exit(main(sys.argv[1:]))
"""
    before = read_state(database)
    done = run_python(code, "restore", database.backup, "--database", database.url)
    assert (done.returncode, len(done.stderr.splitlines())) == (2, 1), done.stderr
    assert read_state(database) == before


@pytest.mark.parametrize("has_links", [True, False])
async def test_a_failed_swap_is_undone(database, capsys, monkeypatch, has_links):
    replace = Path.replace

    def fail(*_):
        raise OSError(errno.EIO, "Input/output error")

    monkeypatch.setattr(Path, "replace", lambda old, new: fail() if old.name == "restored.db" else replace(old, new))
    if not has_links:
        monkeypatch.setattr(Path, "hardlink_to", fail)
    await assert_refused(database, capsys, "Input/output error")


async def test_a_restore_that_is_killed_at_the_swap_leaves_the_old_database(database):
    code = """
import os, pathlib, signal, sys
from bot.cli.command import main
replace = pathlib.Path.replace
def die(old, new):
    return os.kill(os.getpid(), signal.SIGKILL) if old.name == "restored.db" else replace(old, new)
pathlib.Path.replace = die
main(sys.argv[1:])
"""
    before, _ = read_state(database)
    assert run_python(code, "restore", database.backup, "--database", database.url).returncode == -signal.SIGKILL
    assert read_state(database)[0] == before
    await database.restore()
    assert database.held_teams() == ["T1"]


async def test_the_old_database_is_kept_whole_with_what_a_crash_left_in_its_journal(database, tmp_path):
    run_python(CRASH, database.file)
    assert next(tmp_path.glob("*-wal")).stat().st_size
    await database.restore()
    (kept,) = tmp_path.glob("*.before-*")
    with closing(sqlite3.connect(kept)) as connection:
        assert connection.execute("SELECT count(*) FROM filler").fetchone()[0]
        assert connection.execute("SELECT count(*) FROM ballots").fetchone() == (1,)
    assert database.file.stat().st_mode & 0o077 == 0


@pytest.mark.parametrize("fate", ["moved", "emptied", "overwritten", "recreated", "damaged"])
async def test_every_committee_is_held_when_the_old_database_cannot_be_trusted(database, capsys, tmp_path, fate):
    if fate in {"moved", "emptied"}:
        run_python(CRASH, database.file)
    match fate:
        case "moved":
            database.file.rename(tmp_path / "moved.db")
        case "emptied" | "overwritten":
            database.file.write_bytes(b"" if fate == "emptied" else b"rubbish" * 2000)
        case "recreated":
            database.file.unlink()
            assert await quorate("migrate", "--database", database.url) == 0
        case _:
            overwrite_table(database.file, "electors")
    await database.restore()
    output = capsys.readouterr().out
    assert database.held_teams() == ["T1"]
    assert "cannot tell everything that was lost" in output
    assert "other committees" not in output
    assert ("Votes lost: 1" in output) is (fate == "damaged")
    assert bool(list(tmp_path.glob("*.before-*-wal"))) is (fate in {"moved", "emptied"})
    with closing(sqlite3.connect(database.file)) as connection:
        assert connection.execute("PRAGMA integrity_check").fetchone() == ("ok",)
    assert database.rows("outbox", kind="record-restored", to="U0LEAD")


async def test_an_old_database_that_was_moved_can_be_named(database, capsys, tmp_path):
    moved = database.file.rename(tmp_path / "moved.db")
    assert (
        await quorate("restore", database.backup, "--database", database.url, "--replaced", f"sqlite:///{moved}") == 0
    )
    output = capsys.readouterr().out
    assert "Votes lost: 1" in output
    assert "WARNING" not in output


async def test_a_restore_in_the_wrong_folder_says_that_it_replaced_nothing(database, capsys, tmp_path):
    (home := tmp_path / "home").mkdir()
    assert await quorate("restore", database.backup, "--database", f"sqlite:///{home}/quorate.db") == 0
    assert "There was no database there" in capsys.readouterr().out


async def test_the_backup_of_another_installation_is_pointed_out(database, capsys):
    with closing(sqlite3.connect(database.backup)) as connection, connection:
        connection.execute("UPDATE instance SET uuid = ?", ("0" * 32,))
    database.file.with_name(f"{database.file.name}.before-rubbish").write_bytes(b"rubbish" * 2000)
    assert await quorate("restore", database.backup, "--database", database.url) == 0
    (kept,) = database.file.parent.glob("*.before-2*")
    assert f"If this was the wrong backup, move {kept} back" in capsys.readouterr().out


async def test_an_upgrade_can_be_rolled_back_over_a_newer_database(database, capsys):
    with closing(sqlite3.connect(database.file)) as connection, connection:
        connection.execute("UPDATE alembic_version SET version_num = '9999'")
        connection.execute("ALTER TABLE feeds ADD COLUMN later TEXT")
    await database.restore()
    assert "Votes lost: 1" in capsys.readouterr().out


@pytest.mark.parametrize("is_deleted", [False, True])
def test_a_database_that_another_program_has_open_is_not_replaced(database, is_deleted, capsys):
    command = [sys.executable, "-c", CRASH, str(database.file)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as program:
        assert program.stdout.readline() == "open\n"
        if is_deleted:
            database.file.unlink()
        files = sorted(database.file.parent.iterdir())
        assert main(["restore", str(database.backup), "--database", database.url]) == 2
        assert "still using the database" in capsys.readouterr().err
        assert sorted(database.file.parent.iterdir()) == files
