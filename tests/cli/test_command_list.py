"""`quorate --help` lists every command once, grouped by task."""

import re

import pytest

from bot.cli.command import main


def read_output(capsys, *arguments):
    with pytest.raises(SystemExit):
        main(arguments)
    return "".join(capsys.readouterr())


def test_help_lists_every_command_once_with_the_demo_first(capsys):
    accepted = re.findall(r"[\w-]+", read_output(capsys, "nonsense").partition("choose from")[2])
    text = read_output(capsys, "--help")
    listed = re.findall(r"^ +(\w[\w-]*)  ", text, re.MULTILINE)
    assert sorted(listed) == sorted(accepted)
    assert listed[0] == "demo"
    assert "look after the data:\n  backup " in text
    assert max(map(len, text.splitlines())) < 80


def test_a_commands_usage_names_only_that_command(capsys):
    assert read_output(capsys, "demo", "--help").startswith("usage: quorate demo [-h]")
