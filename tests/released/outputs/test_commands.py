"""Exit statuses and `--json` output are those of every release."""

from __future__ import annotations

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


@pytest.mark.parametrize("release", ["066c955", "0.1", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"])
def test_exit_statuses_are_unchanged(today, release):
    released = read_samples(release, "commands")
    assert {line: today[line][0] for line in released} == {line: lines[0] for line, lines in released.items()}


@pytest.mark.parametrize("release", ["0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"])
def test_json_is_that_of_the_releases_since_0_2_0(today, release):
    for line, lines in read_samples(release, "commands").items():
        assert read_objects(today[line]) == read_objects(lines), line


@pytest.mark.parametrize("release", ["066c955", "0.1"])
def test_json_has_the_keys_and_verdicts_of_earlier_releases(today, release):
    """Which warnings `lint` gives has changed since, with its checks and the shipped terms."""
    for line, lines in read_samples(release, "commands").items():
        old, new = read_objects(lines), read_objects(today[line])
        if line.startswith("check"):
            assert new == old
        else:
            assert {(*item, item["grade"]) for item in new} == {(*item, item["grade"]) for item in old}, line
