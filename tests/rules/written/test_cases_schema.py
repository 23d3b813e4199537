"""The schema of cases lets pass what is read as cases, and is the one that stands beside that of terms."""

import json
import re

import pytest

from bot.cli.command import main
from bot.terms.cases.schema import schema, schema_text
from bot.terms.strict_yaml import read_yaml
from tests.rules.json_schema import fits
from tests.support.docs.pages import ROOT

SCHEMA = schema()
FILES = [
    path
    for path in sorted((ROOT / "tests/rules").glob("**/*.yaml"))
    if re.search("^cases:", path.read_text("utf-8"), re.MULTILINE)
]
WHOLE = """
terms: cluster
fill: {quorum: 7}
cases:
  - name: A vote
    clause: 3.2
    decision: {class: ordinary, channel: remote, opened: 2026-03-02T10:00, closed: 2026-03-04T10:00}
    ballots: {gp: for}
    expect: {result: lost}
  - name: An act
    act: give-proxy
    by: gp
    with: {holder: lead}
    expect: {allowed: true}
"""


def test_the_file_is_up_to_date():
    assert (ROOT / "bot/terms/cases-schema.json").read_text("utf-8") == schema_text(), (
        "quorate schema --cases > bot/terms/cases-schema.json"
    )


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.stem)
def test_cases_that_are_read_fit_the_schema(path):
    assert fits(read_yaml(path.read_text("utf-8"), path.name).data, SCHEMA, SCHEMA) == []


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("terms: cluster\n", ""),
        ("fill: {quorum: 7}", "fill: 7"),
        ("fill:", "filled:"),
        ("ballots: {gp: for}", "ballots: {gp: yes}"),
        ("ballots: {gp: for}", "act: sign"),
        ("channel: remote", "channel: post"),
        ("T10:00, closed", "T10:00Z, closed"),
        ("{result: lost}", "{result: won}"),
        ("{result: lost}", "{}"),
        ("{result: lost}", "{allowed: true}"),
        ("act: give-proxy", "act: give-a-proxy"),
        ("act: give-proxy", "act: sign"),
        ("by: gp", "by: {role: minister}"),
        ("    with: {holder: lead}\n", ""),
    ],
)
def test_what_the_form_refuses_does_not_fit(old, new):
    assert fits(read_yaml(WHOLE, "cases").data, SCHEMA, SCHEMA) == []
    assert old in WHOLE
    assert fits(read_yaml(WHOLE.replace(old, new), "cases").data, SCHEMA, SCHEMA)


def test_the_command_prints_it(capsys):
    assert main(["schema", "--cases"]) == 0
    assert json.loads(capsys.readouterr().out) == SCHEMA
