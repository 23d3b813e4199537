"""An installation with files from two releases refuses to run, and says how to repair it."""

import hashlib
from base64 import urlsafe_b64encode

import pytest

from bot.cli import command
from bot.installed_files import ROOT, find_damage
from tests.operating.installing import write_files
from tests.support.databases import sqlite_url

FILES = {"bot/app.py": "new", "storage/store.py": "", "bot/text/en/a.ftl": "yes = Yes", "bot/text/cy/b.ftl": "yes = Ie"}
REPEATED = FILES | {"bot/text/en/old.ftl": "no = No\nyes = Aye"}


def install(root, files=FILES, version="0.3.0"):
    rows = ["../../../bin/quorate,sha256=x,1", "bot/__pycache__/app.cpython-311.pyc,,"]
    for name, text in files.items():
        digest = urlsafe_b64encode(hashlib.sha256(text.encode()).digest()).decode().rstrip("=")
        rows.append(f"{name},sha256={digest},{len(text)}")
    write_files(root, files | {f"quorate-{version}.dist-info/RECORD": "\n".join(rows)})


def test_this_checkout_is_sound():
    assert find_damage(ROOT) is None


def test_bytecode_other_packages_and_editor_files_are_not_damage(tmp_path):
    install(tmp_path)
    write_files(tmp_path, dict.fromkeys(["bot/old/__pycache__/a.pyc", "bot/.DS_Store", "bot/app.py~", "boto/a.py"], ""))
    assert find_damage(tmp_path) is None


@pytest.mark.parametrize(
    ("name", "fault"),
    [
        ("storage/old/a.py", "does not belong"),
        ("bot/text/en/old.ftl", "does not belong"),
        ("bot/app.py", "has changed"),
    ],
)
def test_a_file_from_another_release_is_named(tmp_path, name, fault):
    install(tmp_path)
    write_files(tmp_path, {name: "old"})
    assert find_damage(tmp_path).problem.endswith(f": {name} {fault}.")


def test_missing_files_are_counted(tmp_path):
    install(tmp_path)
    (tmp_path / "bot/app.py").unlink()
    (tmp_path / "storage/store.py").unlink()
    assert find_damage(tmp_path).problem.endswith("bot/app.py is missing (and 1 more).")


def test_the_repair_of_one_release_installed_over_another_removes_both(tmp_path):
    install(tmp_path, FILES | {"bot/app.py": "old"}, "0.2.0")
    install(tmp_path)
    assert f"{tmp_path}/quorate-0.2.0.dist-info {tmp_path}/quorate-0.3.0.dist-info &&" in find_damage(tmp_path).repair


def test_a_package_built_from_mixed_source_is_damaged(tmp_path):
    install(tmp_path, REPEATED)
    assert find_damage(tmp_path).problem.endswith("bot/text/en/old.ftl repeats messages from a.ftl.")


def test_the_repair_of_a_checkout_deletes_nothing(tmp_path):
    write_files(tmp_path, REPEATED)
    assert "rm " not in find_damage(tmp_path).repair


@pytest.fixture
def mixed(tmp_path, monkeypatch):
    install(tmp_path, REPEATED)
    monkeypatch.setattr(command, "ROOT", tmp_path)
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize("name", ["serve", "migrate", "verify", "doctor"])
def test_commands_refuse_and_give_the_repair(mixed, tmp_path, capsys, name):
    assert command.main([name]) == 2
    out, err = capsys.readouterr()
    assert out.startswith("mend  Quorate's files") if name == "doctor" else err.startswith("Quorate's files")
    assert f"rm -rf {tmp_path}/bot {tmp_path}/storage " in out + err
    assert not (tmp_path / "quorate.db").exists()


def test_a_backup_can_still_be_made(mixed, tmp_path):
    assert command.main(["backup", "saved.db", "--database", sqlite_url(tmp_path)]) == 0
    assert (tmp_path / "saved.db").exists()
