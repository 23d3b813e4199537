from __future__ import annotations

import runpy
import sys

import pytest

from tests.released.outputs.commands import HERE, run

COMMANDS = (
    *(f"file registers --body valley --form {form}" for form in ("json", "csv", "workbook")),
    "file minutes --body valley --meeting 2026-12-02",
)
PRINTED_UNDER_0_1 = """\
Open votes: 2
To sign: 2
Rows of interests: 11
Votes between meetings: 7
Deputies and proxies: 3
Minutes: True
"""


def run_report(database, folder, monkeypatch):
    for line in COMMANDS:
        assert run(line, "--database", database, "--out", str(folder))[0] == 0
    monkeypatch.setattr(sys, "argv", ["report", str(folder)])
    runpy.run_path(str(HERE / "report_for_0_1.py"))


def test_a_script_for_0_1_runs_unedited_with_the_setting(database, tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("QUORATE_COMPAT", "0.1")
    run_report(database, tmp_path, monkeypatch)
    assert capsys.readouterr().out == PRINTED_UNDER_0_1


def test_it_needs_the_setting(database, tmp_path, monkeypatch):
    with pytest.raises(KeyError, match="Class"):
        run_report(database, tmp_path, monkeypatch)
