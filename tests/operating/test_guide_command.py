"""`deploy/quorate` gives a command the settings and database that the service has."""

from __future__ import annotations

import shutil
import sys

import pytest

from tests.operating.machine import Machine, read_commands
from tests.support.commands import ROOT

GUIDE = (ROOT / "docs/guides/administrator.md").read_text("utf-8")


@pytest.fixture
async def machine(tmp_path):
    machine = Machine(tmp_path, {})
    shutil.copytree(ROOT / "deploy", machine.source / "deploy")
    (machine.venv / "bin").mkdir(parents=True)
    await machine.follow(line for line in read_commands(GUIDE, "Install") if line.startswith("install "))
    return machine


def prepare(machine, settings, program):
    (machine.root / "etc/quorate.env").write_text(settings)
    installed = machine.venv / "bin/quorate"
    installed.write_text(f"#!/bin/sh\n{program}\n")
    installed.chmod(0o755)


async def read_settings(machine, settings, command="doctor"):
    prepare(machine, settings, "env -0")
    variables = dict(entry.split("=", 1) for entry in (await machine.run("quorate", command)).split("\0") if entry)
    assert variables["PWD"] == str(machine.source)
    names = ("SMTP_URL", "MAIL_FROM", "QUORATE_KEY", "DATABASE_URL")
    return {name.lower(): variables[name] for name in names if name in variables}


async def test_values_are_not_read_as_shell_code(machine):
    url = "smtps://clerk:Pa$word1&x;`y`$(z)'#=@mail.example.org"
    text = f'# MAIL_FROM=no\n; a note\n\nSMTP_URL={url}\r\n MAIL_FROM = "a@example.org"\nQUORATE_KEY=a b=='
    settings = await read_settings(machine, text)
    assert (settings["smtp_url"], settings["mail_from"], settings["quorate_key"]) == (url, "a@example.org", "a b==")
    assert await read_settings(machine, text, "demo") == {}
    assert list(await read_settings(machine, text, "backup")) == ["database_url"]


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("", "sqlite:////var/lib/quorate/quorate.db"),
        ('DATABASE_URL="sqlite:///other.db"\r\n', "sqlite:////var/lib/quorate/other.db"),
        ("DATABASE_URL=sqlite:////srv/other.db\n", "sqlite:////srv/other.db"),
    ],
)
async def test_the_database_is_the_one_that_the_service_opens(machine, line, expected):
    assert (await read_settings(machine, line))["database_url"] == machine.relocate(expected)


async def test_the_nightly_backup_fails_after_a_move_to_postgresql(machine):
    (machine.state / "quorate.db").touch()
    prepare(machine, "DATABASE_URL=postgresql:///quorate\n", f'cd "{ROOT}" && exec "{sys.executable}" -m bot "$@"')
    (line,) = read_commands(GUIDE, "Back up")
    assert "use pg_dump" in await machine.run("sh", "-c", machine.relocate(line), status=2)
