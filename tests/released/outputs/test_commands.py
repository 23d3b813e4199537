"""Exit statuses and `--json` output are those of the last release."""

import json

import pytest

from tests.released.outputs.commands import open_database, record_commands
from tests.released.outputs.samples import read_samples

FOR_PEOPLE = ("what", "why", "mend", "line")
"""A remark's sentences may be reworded, and a shipped file's lines may move."""


@pytest.fixture(scope="module")
def today(tmp_path_factory):
    folder = tmp_path_factory.mktemp("commands")
    return record_commands(folder, open_database(folder))


def read_objects(lines):
    objects = [json.loads(line) for line in lines[1:]]
    return [{key: type(value) if key in FOR_PEOPLE else value for key, value in item.items()} for item in objects]


def test_exit_statuses_are_unchanged(today):
    released = read_samples("commands")
    assert {line: today[line][0] for line in released} == {line: lines[0] for line, lines in released.items()}


def test_json_is_unchanged(today):
    for line, lines in read_samples("commands").items():
        assert read_objects(today[line]) == read_objects(lines), line
