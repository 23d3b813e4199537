"""A run reports each folder's time, and a stuck test can't hold it up."""

import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness.small_suites import ROOT, read_make_command, write_suite
from tests.support.time_slices import SHORT_NANOSECONDS
from tests.support.waiting import MAX_TURNS, LoopLimit

BUSY = """
import time, pytest
@pytest.fixture
def busy():
    yield
    end = time.process_time() + 0.3
    while time.process_time() < end: pass
def test_busy(busy): pass
"""
CHILDREN = """
import subprocess, sys
BUSY = "import time\\nwhile time.process_time() < 0.5: pass\\nprint(flush=True)\\ninput()"
def test_children():
    global running
    subprocess.run([sys.executable, "-c", BUSY], input=b"\\n", check=True)
    running = subprocess.Popen([sys.executable, "-c", BUSY], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    running.stdout.readline()
"""
STUCK = """
import time
def test_stuck():
    while True:
        try: time.sleep(1)
        except BaseException: pass
def test_next(): pass
"""


def run_in_a_worker(folder, files, *arguments):
    write_suite(folder, {"pytest.ini": "[pytest]", **files})
    command = [
        sys.executable,
        "-m",
        "pytest",
        "-q",
        "-p",
        "xdist",
        "-p",
        "tests.support.timings",
        *arguments,
        "-n",
        "1",
    ]
    environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)


def test_a_folders_time_includes_its_fixtures_and_subfolders(tmp_path):
    files = {
        "tests/work/busy/deep/test_busy.py": BUSY,
        "tests/work/idle/test_idle.py": "import time\ndef test_idle(): time.sleep(1)",
    }
    output = run_in_a_worker(tmp_path, files, "--folder-times").stdout
    rows = re.finditer(r"(?P<tests>\d+) +(?P<elapsed>[\d.]+) +(?P<processor>[\d.]+)  (?P<folder>tests\S*)", output)
    folders = {row["folder"]: row for row in rows}
    counts = {folder: int(row["tests"]) for folder, row in folders.items()}
    assert counts == {"tests": 2, "tests/work": 2, "tests/work/busy": 1, "tests/work/idle": 1}
    assert float(folders["tests/work/busy"]["processor"]) >= 0.3
    assert float(folders["tests/work/idle"]["processor"]) < 1 <= float(folders["tests/work/idle"]["elapsed"])


@pytest.mark.skipif(sys.platform != "linux", reason="Only Linux reports the time of a child that is still running.")
def test_a_folders_time_includes_child_processes_whether_or_not_they_have_ended(tmp_path):
    output = run_in_a_worker(tmp_path, {"tests/test_children.py": CHILDREN}, "--folder-times").stdout
    assert 0.9 <= float(re.search(r"([\d.]+)  tests\n", output)[1]) < 1.5


def test_a_stuck_test_is_named_and_the_rest_still_run_even_if_it_catches_every_exception(tmp_path):
    arguments = read_make_command("test-e2e", "TIME_LIMIT=8").split()
    result = run_in_a_worker(
        tmp_path, {"test_some.py": STUCK}, "-p", "tests.support.tiers", "--folder-times", *arguments
    )
    assert "test_some.py::test_stuck ran out of time" in result.stdout
    assert "1 failed, 1 passed" in result.stdout
    assert "in test_stuck" in result.stderr
    assert result.returncode == 1


@pytest.mark.parametrize("target", ["test", "test-e2e", "test-ci", "test-long", "test-all", "coverage"])
def test_every_target_limits_each_tests_time(target):
    assert re.search(r"faulthandler_timeout=[1-9]", read_make_command(target))


def test_a_loop_fails_after_its_last_turn():
    limit = LoopLimit()
    for _ in range(MAX_TURNS):
        limit.count_turn()
    with pytest.raises(AssertionError, match="did not end"):
        limit.count_turn()


def test_linux_gives_a_test_the_time_slice_that_was_asked_for():
    state = Path("/proc/thread-self/sched")
    given = re.search(r"se\.slice +: +(\d+)", state.read_text()) if state.exists() else None
    if given is None or tuple(map(int, re.findall(r"\d+", os.uname().release)[:2])) < (6, 12):
        pytest.skip("Only Linux 6.12 and later let a thread choose its slice.")
    assert int(given[1]) == SHORT_NANOSECONDS
