"""Every test belongs to exactly one tier, and the make targets select what they promise."""

import os
import re
import shlex
import subprocess
import sys
from collections import Counter
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.databases import postgres_url
from tests.tiers import ONCE_ON_POSTGRES, PATHS, SPLIT, TIERS, take_sample

ROOT = Path(__file__).parent.parent
FILES = {
    "pytest.ini": "[pytest]\ntestpaths = tests",
    "tests/unit/test_unit.py": """
import pytest
def test_plain(): pass
@pytest.mark.e2e
def test_marked(): pass
@pytest.mark.long
@pytest.mark.e2e
def test_proof(): pass
def test_page(browser): pass
@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
def test_twin(kind): pass
""",
    "tests/services/test_split.py": """
import pytest
@pytest.mark.long
def test_slow(): pass
@pytest.mark.parametrize("kind", ["postgres", "a", "b"])
def test_first(kind): pass
def test_second(): pass
@pytest.mark.parametrize("kind", ["sqlite", "postgres"])
def test_third(kind): pass
""",
    "tests/faults/test_fault.py": """
import pytest
def test_fault(): pass
@pytest.mark.repeats(in_ci=2)
@pytest.mark.parametrize("n", [1, 2, 3])
def test_many(n): pass
@pytest.mark.parametrize("step", [1, 2])
@pytest.mark.parametrize("database_url", ["sqlite", "postgres"])
def test_kill(database_url, step): pass
""",
    "tests/stories/test_story.py": "def test_main_story(): pass",
    "tests/stories/test_other.py": "def test_other_story(): pass",
}
LATER = "second third[sqlite] "
KILLS = "kill[sqlite-1] kill[sqlite-2] kill[postgres-1] many[1] many[2]"


def collect(folder, *arguments, **environment):
    """Return the ids of the tests that pytest selects."""
    command = [sys.executable, "-m", "pytest", "--collect-only", "--verbosity=-1", *arguments]
    environment = os.environ | {"PYTHONPATH": str(ROOT)} | environment
    result = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    return [line for line in result.stdout.partition("\n\n")[0].splitlines() if "::" in line]


def get_make_arguments(target):
    """Return the arguments by which a make target selects its tests."""
    environment = {"PATH": os.environ["PATH"]}  # without the variables of a make that is running this test
    script = subprocess.check_output(["make", "--dry-run", target], cwd=ROOT, env=environment, text=True)
    return shlex.split(re.sub(r"-n \d+|--dist \w+", "", script.rpartition("-m pytest")[2]))


@pytest.mark.long
def test_every_test_is_in_exactly_one_tier():
    quick, e2e, long, everything = (
        collect(ROOT, *get_make_arguments(target)) for target in ("test", "test-e2e", "test-long", "test-all")
    )
    assert Counter(quick + e2e + long) == Counter(everything)
    test_files = {path.relative_to(ROOT).as_posix() for path in ROOT.glob("tests/**/test_*.py")}
    assert {test.partition("::")[0] for test in everything} == test_files
    assert any(test.startswith("tests/stories/test_story.py") for test in quick)


@pytest.mark.e2e
@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ("--tier quick", "plain twin[sqlite] main_story first[a]"),
        ("--tier e2e", "marked page twin[postgresql] fault other_story first[postgres] first[b] " + LATER + KILLS),
        ("--tier long", "proof slow kill[postgres-2] many[3] third[postgres]"),
        ("--tier e2e --tier long tests/services", "slow first[postgres] first[b] third[postgres] " + LATER),
        ("--tier e2e --tier long --sample 1000000 tests/services", "first[postgres] first[b] " + LATER),
        ("--tier quick tests/stories", "main_story other_story"),
        ("--tier quick tests/unit", "plain marked page twin[sqlite] twin[postgresql]"),
        ("--tier quick tests/unit/test_unit.py::test_proof", "proof"),
        ("--tier long tests/unit tests/stories", "proof main_story other_story"),
    ],
)
def test_folder_and_marker_decide_what_runs(tmp_path, arguments, expected):
    for name, text in FILES.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    tests = collect(tmp_path, "-p", "tests.tiers", *arguments.split(), PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")
    assert {test.partition("::test_")[2] for test in tests} == set(expected.split())


def test_the_rule_names_only_paths_and_tiers_that_exist():
    assert [name for name, tier in PATHS.items() if not (ROOT / name).exists() or tier not in {*TIERS, SPLIT}] == []
    assert [name for name in ONCE_ON_POSTGRES if not (ROOT / name).exists()] == []


def test_a_quick_test_cannot_use_postgresql():
    with pytest.raises(pytest.fail.Exception, match=r"pytest\.mark\.postgres"):
        postgres_url()


def test_a_seed_repeats_its_sample_and_many_seeds_cover_every_test():
    tests = [SimpleNamespace(nodeid=f"test_{number}") for number in range(120)]
    samples = [take_sample(tests, 12, f"seed {number}") for number in range(200)]
    assert samples[0] == take_sample(tests, 12, "seed 0")
    assert round(sum(map(len, samples)) / len(samples)) == 10
    assert {test.nodeid for sample in samples for test in sample} == {test.nodeid for test in tests}
    assert take_sample(tests[1:], 12, "seed 0") == [test for test in samples[0] if test is not tests[0]]


def test_the_seed_of_the_sample_is_written_in_the_makefile():
    seed = next(word for word in get_make_arguments("test-sample") if word.startswith("--seed="))
    assert f"\nSEED = {seed.removeprefix('--seed=')}\n" in (ROOT / "Makefile").read_text()
