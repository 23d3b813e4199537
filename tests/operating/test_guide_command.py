"""`deploy/quorate` gives a command the settings and database that the service has."""

import re
import shutil

import pytest

from tests.operating.machine import Machine
from tests.support.commands import ROOT
from tests.support.databases import sqlite_url


@pytest.fixture
async def machine(tmp_path):
    machine = Machine(tmp_path, {})
    shutil.copytree(ROOT / "deploy", machine.source / "deploy")
    machine.skip_pip()
    await machine.follow(["sh deploy/install"])
    return machine


def prepare(machine, settings, program):
    (machine.root / "etc/quorate.env").write_text(settings)
    installed = machine.venv / "bin/quorate"
    installed.unlink()  # It is a link to the tests' own command.
    installed.write_text(f"#!/bin/sh\n{program}\n")
    installed.chmod(0o755)


async def read_settings(machine, settings, command="export"):
    prepare(machine, settings, "env -0")
    variables = dict(entry.split("=", 1) for entry in (await machine.run("quorate", command)).split("\0") if entry)
    assert variables["PWD"] == str(machine.source)
    names = ("SMTP_URL", "MAIL_FROM", "QUORATE_KEY", "DATABASE_URL")
    return {name.lower(): variables[name] for name in names if name in variables}


async def test_the_doctor_runs_in_the_folder_that_has_the_services_bookmark(machine):
    prepare(machine, "", "pwd")
    assert (await machine.run("quorate", "doctor")).strip() == machine.relocate("/var/lib/quorate")


async def test_values_are_not_read_as_shell_code(machine):
    url = "smtps://clerk:Pa$word1&x;`y`$(z)'#=@mail.example.org"
    text = f'# MAIL_FROM=no\n; a note\n\nSMTP_URL={url}\r\n MAIL_FROM = "a@example.org"\nQUORATE_KEY=a b=='
    settings = await read_settings(machine, text)
    assert (settings["smtp_url"], settings["mail_from"], settings["quorate_key"]) == (url, "a@example.org", "a b==")
    assert await read_settings(machine, text, "demo") == {}


async def test_a_backslash_escapes_a_character_or_joins_two_lines(machine):
    settings = await read_settings(machine, "QUORATE_KEY=a\\\\b\\\r\nc\\\\\n\r\n\t# A note\nMAIL_FROM\t=d\\@e\n")
    assert (settings["quorate_key"], settings["mail_from"]) == ("a\\bc\\", "d@e")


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


@pytest.mark.parametrize(
    ("line", "advice"),
    [
        ("export {}=c4nary", 'starts with "export"'),
        ("\ufeff{}=c4nary", "byte order mark"),
        ("# A note\r{}=c4nary", "line break"),
        ("# {}=c4nary\\", "backslash"),
        ("{}: c4nary", "NAME=VALUE"),
        ("{}", "NAME=VALUE"),
        ("set {}=c4nary", "NAME=VALUE"),
    ],
)
async def test_a_line_that_cannot_be_read_is_named_and_stops_the_command(machine, line, advice):
    """Only a line that may name the database stops a backup."""
    for name, command, status in (("SMTP_URL", "verify", 2), ("SMTP_URL", "backup", 0), ("DATABASE_URL", "backup", 2)):
        prepare(machine, f"{line.format(name)}\nMAIL_FROM=a\n\n{line.format(name)}\n", "echo it ran")
        output = await machine.run("quorate", command, status=status)
        assert re.findall(r"quorate\.env, line (\d+): ", output) == ["1", "4"]
        assert (advice in output, "c4nary" in output, "it ran" in output) == (True, False, status == 0)


async def test_a_comment_after_the_database_stops_a_backup_and_one_after_another_setting_does_not(machine, tmp_path):
    settings, url = machine.root / "etc/quorate.env", sqlite_url(tmp_path)
    settings.write_text(f'DATABASE_URL="{url}" # the record\n')
    assert "DATABASE_URL: has a comment" in await machine.run("quorate", "backup", machine.backups, status=2)
    settings.write_text(f"DATABASE_URL={url}\nQUORATE_PORT=3000 # the default\n")
    assert "whole" in await machine.run("quorate", "backup", machine.backups)


async def test_installing_again_keeps_the_settings(machine):
    (machine.root / "etc/quorate.env").write_text("MAIL_FROM=a@example.org\n")
    await machine.follow(["sh deploy/install"])
    assert (machine.root / "etc/quorate.env").read_text() == "MAIL_FROM=a@example.org\n"
