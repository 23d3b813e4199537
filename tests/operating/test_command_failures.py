"""How commands end when their output, their platform or their user stops them."""

import errno
import subprocess
import sys
from pathlib import Path
from unittest.mock import AsyncMock, Mock

import pytest

from bot.cli import records
from bot.delivery.slack_client import in_plain_words
from bot.evidence import bundle
from bot.runtime import manifests
from storage.database.failures import NotStoredError
from tests.operating.states import filled_database, read_files, read_rows, run_command
from tests.support.commands import ROOT
from tests.support.databases import postgres_url, sqlite_url
from tests.support.storage.raw import execute
from tests.support.writers.letterheads import letterhead


@pytest.fixture
def database(tmp_path):
    return filled_database("sqlite", tmp_path)


@pytest.fixture
def run(database, tmp_path):
    return lambda line, folder=tmp_path: run_command(line.split(), folder, {"DATABASE_URL": database})


@pytest.mark.parametrize("command", ["export", "file evidence"])
def test_only_its_owner_can_read_an_evidence_file(run, tmp_path, command):
    assert run(f"{command} --body cluster --out new/folder").status == 0
    (file,) = (tmp_path / "new/folder").iterdir()
    assert file.stat().st_mode & 0o777 == 0o600


def test_an_export_that_fails_leaves_no_part(database, tmp_path, monkeypatch):
    monkeypatch.setattr(bundle, "verifier", Mock(side_effect=OSError(errno.ENOSPC, "No space left on device")))
    with pytest.raises(OSError, match="No space"):
        records.ask(
            database, bundle.export, lambda act: bundle.Export(act=act, body="cluster", folder=tmp_path / "out")
        )
    assert read_files(tmp_path / "out") == {}


def test_export_of_everything_can_be_limited_to_a_workspace(tmp_path):
    url = filled_database("sqlite", tmp_path, ("T1", "T2"))
    assert run_command(["export", "--team", "T2", "--out", "out", "--database", url], tmp_path).status == 0
    assert [path.parent.name for path in tmp_path.rglob("*.zip")] == ["T2"]


@pytest.mark.parametrize("command", ["export", "file decisions", "publish"])
def test_an_output_folder_under_a_file_is_refused(run, database, tmp_path, command):
    (tmp_path / "file").touch()
    before = read_rows(database)
    status, _, err = run(f"{command} --body cluster --out file/folder")
    assert (status, len(err.splitlines()), "Not a directory" in err) == (2, 1, True)
    assert read_rows(database) == before


def test_a_site_can_be_published_into_the_current_folder(run, tmp_path):
    (tmp_path / "www").mkdir()
    assert run("publish --body cluster --out .", tmp_path / "www").status == 0
    assert (tmp_path / "www/index.html").exists()


def test_a_stored_letterhead_is_not_reported_as_a_failure_when_its_sample_is_not_saved(run, tmp_path, monkeypatch):
    (tmp_path / "own.docx").write_bytes(letterhead("Cwm Taf Health Board", "{{paper}}"))
    monkeypatch.setattr("bot.cli.documents.write_for", Mock(side_effect=OSError(errno.ENOSPC, "No space")))
    status, out, err = run("letterhead own.docx --body cluster")
    assert (status, "now use" in out) == (0, True)
    assert err.startswith("No sample was saved. The disk is full.")


def test_migrate_says_in_one_line_that_it_could_not_store_earlier_minutes(run, monkeypatch):
    monkeypatch.setattr("storage.store.Store.pending_upgrades", AsyncMock(return_value=[("T", "minutes", "B")]))
    monkeypatch.setattr("bot.upgrades.steps.list_unstored", lambda *_: ["meeting"])
    monkeypatch.setattr("storage.store.Store.run", Mock(side_effect=NotStoredError("no room")))
    assert run("migrate") == (2, "", "The database cannot be used: no room\n")


@pytest.mark.postgres
def test_migrate_checks_the_role_before_it_changes_anything(tmp_path):
    url = postgres_url(migrated=False)
    assert run_command(["migrate", "--role", "nobody", "--database", url], tmp_path).status == 2
    assert execute(url, "SELECT 1 FROM pg_tables WHERE schemaname = 'public'") == []


@pytest.mark.parametrize("command", ["verify", "export"])
def test_a_database_with_no_committees_is_not_passed_in_silence(tmp_path, command):
    result = run_command([command, "--database", sqlite_url(tmp_path)], tmp_path)
    assert result == (0, "This database has no committees yet.\n", "")


def test_a_forbidden_file_is_not_described_as_a_port():
    assert in_plain_words(PermissionError(errno.EACCES, "Permission denied", "www")) == "www: Permission denied"


def test_an_interrupted_check_does_not_report_success(run, monkeypatch):
    monkeypatch.setattr(records, "ask", Mock(side_effect=KeyboardInterrupt))
    assert run("verify").status == 130


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="needs /dev/full")
def test_output_redirected_to_a_full_disk_is_one_line():
    with Path("/dev/full").open("w") as full:
        done = subprocess.run([sys.executable, "-m", "bot", "manifest"], cwd=ROOT, stdout=full, stderr=subprocess.PIPE, text=True, check=False)  # fmt: skip
    assert (done.returncode, done.stderr) == (2, "The disk is full. Free some space, then run the command again.\n")


@pytest.mark.parametrize("line", ["serve", "demo", "backup saved.db", "restore saved.db"])
def test_windows_is_told_what_to_use_instead(run, monkeypatch, line):
    monkeypatch.setattr("bot.cli.command.sys", Mock(wraps=sys, platform="win32"))
    status, _, err = run(line)
    assert (status, err) == (2, f"quorate {line.split()[0]} does not run on Windows. Use WSL, Linux or macOS on Arm.\n")


def test_the_package_has_no_links_because_windows_checks_them_out_as_text():
    assert manifests.SOURCE.is_file()
    assert [path for package in ("bot", "storage") for path in (ROOT / package).rglob("*") if path.is_symlink()] == []
