"""The units and the container that are shipped: what can be checked of them without starting a machine."""

import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from bot.cli.command import _build_parser
from bot.runtime.settings import Settings

SHIPPED = Path(__file__).parent.parent.parent / "deploy"
GUIDE = (SHIPPED.parent / "docs/guides/administrator.md").read_text("utf-8")
NAMES = {name.upper() for name in Settings.model_fields}


def test_systemd_finds_nothing_wrong_with_the_units(tmp_path):
    if shutil.which("systemd-analyze") is None:
        pytest.skip("no systemd here")
    units = [tmp_path / name for name in ("quorate.service", "quorate-backup.service", "quorate-backup.timer")]
    for unit in units:
        words = (SHIPPED / unit.name).read_text(encoding="utf-8")
        program = f'"{sys.executable}"'
        unit.write_text(words.replace("/opt/quorate/bin/quorate", program).replace("User=quorate", "User=root"))
    done = subprocess.run(["systemd-analyze", "verify", *units], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout + done.stderr) == (0, "")


def test_the_backup_unit_may_write_to_its_folder_and_keeps_as_many_copies_as_the_guide_says():
    unit = (SHIPPED / "quorate-backup.service").read_text("utf-8")
    ((folder, copies),) = re.findall(r"^ExecStart=\S+ backup (\S+) --keep (\d+)$", unit, re.MULTILINE)
    assert f"\nReadWritePaths={folder}\n" in unit
    assert f"to `{folder}`, and keeps the newest {copies} copies" in GUIDE


def test_what_is_set_in_the_container_is_a_setting():
    built = (SHIPPED / "Containerfile").read_text(encoding="utf-8")
    assert set(re.findall(r"QUORATE_\w+", built)) <= NAMES


def test_the_guide_gives_the_container_only_commands_that_quorate_has():
    lines = re.findall(r"docker (?:exec quorate|run --rm .*\.env) quorate ([^'\n]+)", GUIDE)
    commands = {_build_parser().parse_args(shlex.split(line)).command for line in lines}
    assert commands == {"backup", "doctor", "migrate", "restore", "verify"}


def test_what_the_container_is_built_from_is_let_in():
    let_in = {line[1:] for line in (SHIPPED.parent / ".dockerignore").read_text().splitlines() if line.startswith("!")}
    assert {"bot", "storage", "pyproject.toml", "setup.py", "requirements.lock", "README.md"} <= let_in
    assert all((SHIPPED.parent / one).exists() for one in let_in)
