"""CI runs every distinct test, and the make targets select what they promise."""

import os
import re
import shlex
import subprocess
import sys
from types import SimpleNamespace

import pytest

from tests.harness.small_suites import ROOT, read_make_command, write_suite
from tests.support import tiers
from tests.support.databases import postgres_url
from tests.support.tiers import (
    QUICK,
    QUICK_PATHS,
    QUICK_TESTS,
    SLOWEST,
    get_function_id,
    get_tier,
    list_never_in_ci,
)

STORY_FILE, STORY = QUICK_TESTS["ratification"].split("::")
MAIN_STORY = STORY.removeprefix("test_")
FILES = {
    "pytest.ini": "[pytest]\ntestpaths = tests",
    "tests/rules/test_unit.py": """
import pytest
def test_plain(): pass
@pytest.mark.e2e
def test_marked(): pass
@pytest.mark.long(of="test_marked")
@pytest.mark.e2e
def test_proof(): pass
def test_page(browser): pass
@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
def test_twin(kind): pass
""",
    "tests/rules_of_thumb/test_similar_name.py": "def test_similar(): pass",
    "tests/faults/test_fault.py": """
import pytest
@pytest.mark.parametrize("n", [1, pytest.param(2, marks=pytest.mark.long)])
def test_many(n): pass
@pytest.mark.parametrize("step", [1, 2])
@pytest.mark.parametrize("database_url", ["postgres"])
def test_kill(database_url, step): pass
""",
    STORY_FILE: f"def test_before(): pass\ndef {STORY}(): pass",
    "tests/stories/test_other.py": "def test_other_story(): pass",
}
LONG_TESTS = """
import pytest
from tests.support.tiers import COLLECTED, list_never_in_ci
def test_report(request): print("never:", *list_never_in_ci(request.config.stash[COLLECTED]))
@pytest.mark.long
def test_alone(): pass
@pytest.mark.parametrize("n", [pytest.param(n, marks=pytest.mark.long) for n in (1, 2)])
def test_every_variant(n): pass
@pytest.mark.long(of="test_alone")
def test_of_a_long_one(): pass
@pytest.mark.long(of="test_plain")
def test_of_a_name_in_another_file(): pass
@pytest.mark.long(of="tests/rules/test_unit.py::test_plain")
def test_of_an_id_in_another_file(): pass
"""


def run_pytest(folder, *arguments):
    command = [sys.executable, "-m", "pytest", "-p", "tests.support.tiers", "--verbosity=-1", *arguments]
    environment = os.environ | {"PYTHONPATH": str(ROOT), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    result = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def collect(folder, *arguments):
    """Return the names of the tests that pytest selects, in order."""
    lines = run_pytest(folder, "--collect-only", *arguments).partition("\n\n")[0].splitlines()
    return [line.partition("::test_")[2] for line in lines if "::" in line]


def get_make_arguments(target):
    """Return the arguments by which a make target selects its tests."""
    return shlex.split(re.sub(r"-n \d+|--dist \w+|-o \S+", "", read_make_command(target)))


def test_every_test_runs_in_ci_or_is_a_larger_run_of_one_that_does(collected):
    assert list_never_in_ci(collected) == [], 'Give each a small variant, or name one with long(of="...").'


def test_every_file_of_tests_is_collected(collected):
    assert {item.path for item in collected} == set(ROOT.glob("tests/**/test_*.py"))


def test_each_named_quick_test_exists_and_is_quick(collected):
    quick = {get_function_id(item) for item in collected if get_tier(item) == QUICK}
    assert [subject for subject, story in QUICK_TESTS.items() if story not in quick] == []


def test_a_long_test_without_a_smaller_run_is_reported(tmp_path):
    write_suite(tmp_path, FILES | {"tests/test_long.py": LONG_TESTS})
    report = run_pytest(tmp_path, "-s", "-k", "test_report").partition("never:")[2].partition("\n")[0]
    expected = {"alone", "every_variant", "of_a_long_one", "of_a_name_in_another_file"}
    assert {test.partition("::test_")[2] for test in report.split()} == expected


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("--tier quick", f"plain twin[sqlite] {MAIN_STORY}"),
        (
            "--tier e2e",
            "marked page twin[postgresql] similar before other_story many[1] kill[postgres-1] kill[postgres-2]",
        ),
        ("--tier long", "proof many[2]"),
        ("--tier quick tests/stories", f"before {MAIN_STORY} other_story"),
        ("--tier quick tests/rules", "plain marked page twin[sqlite] twin[postgresql]"),
        ("--tier quick tests/rules/test_unit.py::test_proof", "proof"),
        ("--tier long tests/rules tests/stories", f"proof before {MAIN_STORY} other_story"),
    ],
)
def test_folder_and_marker_decide_what_runs(tmp_path, arguments, expected):
    write_suite(tmp_path, FILES)
    assert set(collect(tmp_path, *arguments.split())) == set(expected.split())


def test_the_slowest_tests_start_first(tmp_path):
    write_suite(tmp_path, FILES | {"tests/simulation/test_slow.py": "def test_slow(): pass"})
    assert collect(tmp_path, "--tier", "e2e")[:4] == ["many[1]", "kill[postgres-1]", "kill[postgres-2]", "slow"]


@pytest.mark.parametrize("others", [0, 1, 12])
def test_workers_share_the_slowest_tests_and_none_is_lost(others):
    slow = [f"{path}::test" for path in SLOWEST[:3]]
    names = [*(f"tests/other.py::test_{number}" for number in range(others)), *slow]
    ordered = [item.nodeid for item in tiers._put_slowest_first([SimpleNamespace(nodeid=name) for name in names], 3)]
    assert sorted(ordered) == sorted(names)
    assert ordered[:: len(names) // 3][:3] == slow


def test_ci_runs_every_tier_but_the_long_one():
    (added,) = re.findall(r'^make \S+ test .*TEST="(.+?) --durations', (ROOT / ".ci/run").read_text(), re.MULTILINE)
    arguments = [*get_make_arguments("test"), *added.split()]
    assert arguments == get_make_arguments("test-ci") == ["--tier", "quick", "--tier", "e2e"]


def test_the_rule_names_only_paths_that_exist():
    assert [name for name in (*QUICK_PATHS, *SLOWEST) if not (ROOT / name).exists()] == []


def test_a_quick_test_cannot_use_postgresql(monkeypatch):
    monkeypatch.setattr(tiers, "_running_tier", QUICK)
    with pytest.raises(pytest.fail.Exception, match=r"pytest\.mark\.postgres"):
        postgres_url()
