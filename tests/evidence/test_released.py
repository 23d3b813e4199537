"""The logs of released versions are exported and verified: by the program, and by the one file that auditors get."""

import subprocess
import sys
import zipfile

import pytest

from bot.cli.command import main
from bot.services.consequences import open_store
from tests.storage.released.kept import EACH, opened, upgraded
from tests.support.databases import sqlite_url


@pytest.fixture(params=EACH, ids="-".join)
def kept(request, tmp_path):
    url = opened(*request.param, tmp_path)
    store = open_store(url)
    store.migrate()
    store.dispose()
    return url


@pytest.mark.parametrize(
    ("body", "again"), [("cluster", "5 decisions counted again"), ("pcpg", "No decision was counted again")]
)
def test_a_released_versions_log_is_exported_and_verified(kept, tmp_path, capsys, body, again):
    assert main(["export", "--body", body, "--out", str(tmp_path), "--database", kept]) == 0
    (path,) = tmp_path.glob(f"{body}-*-evidence.zip")
    assert str(path) in capsys.readouterr().out
    assert main(["verify", str(path)]) == 0
    said = capsys.readouterr().out
    assert "in order, none missing or changed" in said
    assert again in said
    with zipfile.ZipFile(path) as file:
        file.extract("verify.py", tmp_path)
    command = [sys.executable, "-I", "-S", "verify.py", path.name]
    alone = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert (alone.returncode, alone.stdout, alone.stderr) == (0, said, "")


@pytest.mark.parametrize("body", [("--body", "cluster"), ()])
def test_export_creates_its_folder_and_only_the_owner_can_read_the_file(tmp_path, body):
    url, folder = upgraded("0062", "sqlite", tmp_path), tmp_path / "new" / "evidence"
    assert main(["export", *body, "--out", str(folder), "--database", url]) == 0
    assert {path.stat().st_mode & 0o777 for path in folder.rglob("*.zip")} == {0o600}
    assert {main(["verify", str(path)]) for path in folder.rglob("*.zip")} == {0}


def test_export_says_when_it_cannot_create_its_folder(tmp_path, capsys):
    (tmp_path / "file").touch()
    assert main(["export", "--out", str(tmp_path / "file"), "--database", sqlite_url(tmp_path)]) == 2
    assert "could not be created" in capsys.readouterr().err
