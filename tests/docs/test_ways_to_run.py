"""The unit and the composition that are shipped: what can be checked of them without starting a machine."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from bot.settings import Settings

SHIPPED = Path(__file__).parent.parent.parent / "deploy"
NAMES = {name.upper() for name in Settings.model_fields}


def test_systemd_finds_nothing_wrong_with_the_unit(tmp_path):
    if shutil.which("systemd-analyze") is None:
        pytest.skip("no systemd here")
    unit = tmp_path / "quorate.service"
    words = (SHIPPED / "quorate.service").read_text(encoding="utf-8")
    program = f'"{sys.executable}"'
    unit.write_text(words.replace("/opt/quorate/bin/quorate", program).replace("User=quorate", "User=root"))
    done = subprocess.run(["systemd-analyze", "verify", unit], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout + done.stderr) == (0, "")


def test_what_is_set_in_the_containers_is_a_setting():
    composed = yaml.safe_load((SHIPPED / "compose.yaml").read_text(encoding="utf-8"))
    ours = [one["environment"] for one in composed["services"].values() if one["image"] == "quorate"]
    assert len(ours) == 2
    assert set().union(*ours) <= NAMES
    built = (SHIPPED / "Containerfile").read_text(encoding="utf-8")
    assert set(re.findall(r"QUORATE_\w+", built)) <= NAMES


def test_what_the_container_is_built_from_is_let_in():
    let_in = {line[1:] for line in (SHIPPED.parent / ".dockerignore").read_text().splitlines() if line.startswith("!")}
    packed = yaml.safe_load((SHIPPED / "compose.yaml").read_text())["x-quorate"]["build"]
    assert (SHIPPED / packed["context"] / packed["dockerfile"]).exists()
    assert {"bot", "storage", "pyproject.toml", "setup.py", "requirements.lock", "README.md"} <= let_in
    assert all((SHIPPED.parent / one).exists() for one in let_in)
