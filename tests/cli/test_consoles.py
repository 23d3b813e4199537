"""A console or a file that lacks a letter takes the rest, and the status is that of what was found."""

import json
import os
import subprocess
import sys

import pytest

pytestmark = pytest.mark.e2e

CASES = """terms: pmg
cases:
  - name: Mae’r ddau bartner yn y Grŵp o blaid 👍
    clause: "4.3"
    decision: {class: ordinary}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: carried}
"""


NO_UTF_8 = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}


def checked(tmp_path, *flags):
    path = tmp_path / "cases.yaml"
    path.write_text(CASES, encoding="utf-8")
    command = [sys.executable, "-m", "bot", "check", str(path), *flags]
    return subprocess.run(command, env={**os.environ, "PYTHONIOENCODING": "cp1252"}, capture_output=True, check=False)


def test_a_case_that_agrees_is_told_so_where_its_name_cannot_be_written(tmp_path):
    done = checked(tmp_path)
    assert (done.returncode, done.stderr) == (0, b"")
    assert "Mae’r ddau bartner yn y Gr\\u0175p" in done.stdout.decode("cp1252")


def test_what_another_program_reads_keeps_every_letter(tmp_path):
    line = json.loads(checked(tmp_path, "--json").stdout.decode("cp1252"))
    assert "Mae’r ddau bartner yn y Grŵp o blaid 👍" in line.values()


def test_a_file_whose_name_the_system_cannot_write_is_named_with_what_to_set(tmp_path):
    path = tmp_path / "bodies.yaml"
    path.write_text(
        "bodies: [{key: north, name: North, channel: C0NORTH, terms: pmg, earlier: gŵyl.xlsx}]", encoding="utf-8"
    )
    command = [sys.executable, "-m", "bot", "adopt", str(path), "--workbook"]
    done = subprocess.run(command, env={**os.environ, **NO_UTF_8}, capture_output=True, check=False)
    assert (done.returncode, done.stdout) == (2, b"")
    assert done.stderr.startswith(b"This system has no file called")
    assert b"set LC_ALL=C.UTF-8" in done.stderr
