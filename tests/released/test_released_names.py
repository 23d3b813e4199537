"""A program written against a released version can still import and call everything that it offered."""

from __future__ import annotations

import re
import subprocess
import sys
import warnings
from importlib import import_module
from importlib.util import module_from_spec
from types import ModuleType

import pytest

from bot.moved import GONE, NOW, Finder
from tests.released.helpers.released_names import (
    FIFTH,
    FIRST,
    FOURTH,
    HERE,
    RELEASES,
    SECOND,
    SEVENTH,
    SIXTH,
    THIRD,
)
from tests.released.snapshot import API, find_break, format_signature, has_member

MISSING = object()


def list_offered_names(commit):
    """Every name of 0.1 is offered, with the parameters that it gained later. Newer names are only if in the API."""
    offered = {}
    for module, names in RELEASES[commit].items():
        earlier = [RELEASES[old][module] for old in (FIRST, SECOND) if module in RELEASES[old]]
        if module == API:
            offered[module] = names
        elif earlier:
            offered[module] = {name: names[name] for name in names if any(name in old for old in earlier)}
    return offered


def find_breaks(commit):
    """What no longer works as it did in that release, by `module:name`."""
    breaks = {}
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        for module_name, names in list_offered_names(commit).items():
            module = import_module(module_name)
            for name, signature in names.items():
                if reason := explain_break(module, name, signature, commit):
                    breaks[f"{module_name}:{name}"] = reason
    return breaks


def explain_break(module, name, signature, commit):
    outer, _, member = name.partition(".")
    value = getattr(module, outer, MISSING)
    if value is MISSING:
        return None if member else "gone"
    if isinstance(value, ModuleType):
        return "hidden by a module of the same name"
    if member:
        if not has_member(value, member):
            return "gone"
        value = getattr(value, member, None)
    if forms := getattr(value, "call_forms", None):
        value = forms[0 if commit == FIRST else 1]
    current = format_signature(value)
    if isinstance(value, type) and hasattr(value, "__table__"):
        # SQLModel does not validate a table row, so every column is optional whatever the signature says.
        current = re.sub(r"(\w)(?=[,)])", r"\1=", current)
    return find_break(signature, current)


def run_python(code):
    done = subprocess.run([sys.executable, "-W", "error", "-c", code], capture_output=True, text=True, check=False)
    return done.returncode, done.stderr


@pytest.mark.parametrize("commit", [SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH])
def test_every_name_that_a_release_offered_works(commit):
    assert find_breaks(commit) == {}


def test_a_name_newer_than_0_1_is_offered_only_by_the_python_api():
    offered = list_offered_names(THIRD)
    assert {"decide", "Record", "Record.ballots", "Outcome.votes_for"} <= offered[API].keys()
    assert "Store.run" in offered["storage.store"]
    assert "bot.portal.routes" in RELEASES[THIRD].keys() - offered.keys()
    assert all(list_offered_names(commit) == RELEASES[commit] for commit in (FIRST, SECOND))


def test_the_changelog_lists_exactly_the_broken_names_of_the_first_release():
    changelog = (HERE.parents[1] / "CHANGELOG.md").read_text("utf-8")
    section = changelog.partition(f"### Python calls of {FIRST} that no longer work")[2].partition("\n#")[0]
    rows = [line.split(" | ")[0] for line in section.splitlines() if line.startswith("| `")]
    listed = {name for row in rows for name in re.findall(r"`([^`]+)`", row)}
    assert {name.replace(":", ".") for name in find_breaks(FIRST)} == listed


@pytest.mark.parametrize(
    ("released", "current", "reason"),
    [
        ("(a, b=)", "(a, b=, c=, *, d=)", None),
        ("(a, *, b)", "(a, b=)", None),
        ("(_a, b)", "(a, b)", None),
        ("(a, _cache=)", "(a)", None),
        ("(a, _old=, b=)", "(a, _new=, b=)", None),
        ("(a, b)", "(*args, **kwargs)", None),
        ("(a, b)", "(b, a)", "lost or moved a"),
        ("(a, b=)", "(a, c=, b=)", "lost or moved b"),
        ("(a, b)", "(a, *, b)", "lost or moved b"),
        ("(a)", "(a, /)", "lost a"),
        ("(*, a=)", "()", "lost a"),
        ("(a=)", "(a)", "newly requires a"),
        ("(a)", "(a, *, b)", "newly requires b"),
        ("(*rest)", "()", "lost *rest"),
        ("(a)", "async (a)", "changed between async and plain"),
        ("(a)", "", "cannot be called"),
    ],
)
def test_a_changed_signature_is_a_break_only_if_an_old_call_would_fail(released, current, reason):
    assert find_break(released, current) == reason


def test_an_old_name_warns_with_the_new_one():
    with pytest.warns(
        DeprecationWarning, match=r"ballots\.CastBallot is now bot\.services\.votes\.ballots\.CastBallot"
    ):
        old = import_module("bot.services.ballots").CastBallot
    assert old is import_module("bot.services.votes.ballots").CastBallot


def test_a_name_that_no_version_had_is_still_an_error():
    with pytest.raises(AttributeError, match="has no attribute 'nonsense'"):
        _ = import_module("bot.services.posting").nonsense
    with pytest.raises(ModuleNotFoundError):
        import_module("bot.services.nonsense")


def test_each_line_of_the_table_is_about_a_released_name():
    for old, now in NOW.items():
        module, _, name = old.removesuffix(".*").partition(":")
        released = [modules[module] for modules in RELEASES.values() if module in modules]
        assert released, old
        assert not name or any(name in names for names in released), old
        assert not now.startswith(GONE) or len(now) > len(GONE) + 10, f"{old}: say why it is gone"


def test_a_module_can_be_imported_first_from_a_package_that_used_to_be_one_file():
    assert run_python("import bot.cases.reading") == (0, "")


@pytest.mark.e2e
def test_an_old_module_does_not_hide_a_function_of_the_same_name():
    code = (
        "import warnings; warnings.simplefilter('ignore', DeprecationWarning)\n"
        "import bot.handlers.reception; from bot.handlers import reception; assert callable(reception)"
    )
    assert run_python(code) == (0, "")


@pytest.mark.e2e
@pytest.mark.parametrize(
    "code",
    [
        "import bot.site.server, bot.web.server; assert bot.site.server.Health is bot.web.server.Health",
        "from bot.rules.doubts import decide; assert decide.MOST == 6 and callable(decide.decide)",
        "from bot.rehearsal.blocks import elements; from bot.rehearsal import Rehearsal; assert callable(Rehearsal)",
        "from bot.handlers.desk.taps import *; assert Tap.__name__ == 'Interaction' and callable(from_action)",
        "from bot.web.slack_http import *; assert SlackRoutes and MAX_BYTES",
        "from storage.facts import *; assert Parcel is OutboxMessage",
        "import bot.tenant; assert bot.team_now.TEAM is bot.tenant.TEAM and bot.site.server.Health",
        "import storage; assert storage.lately.Lately.__name__ == 'RecentActivity'",
        "from storage.database.sqlite import PATIENCE_MS; assert PATIENCE_MS == 2000",
        "import pickle; assert pickle.loads(b'cstorage.facts.acts\\nParcel\\n.').__name__ == 'OutboxMessage'",
    ],
)
def test_a_moved_package_can_be_imported_in_every_way(code):
    assert run_python(f"import warnings; warnings.simplefilter('ignore', DeprecationWarning)\n{code}") == (0, "")


def test_a_folder_of_old_bytecode_does_not_hide_a_moved_package(tmp_path):
    (tmp_path / "rehearsal" / "__pycache__").mkdir(parents=True)
    spec = Finder().find_spec("bot.rehearsal", [str(tmp_path)])
    module = module_from_spec(spec)
    spec.loader.exec_module(module)
    with pytest.warns(DeprecationWarning, match=r"is now bot\.slack_simulator"):
        assert module.Rehearsal is import_module("bot.slack_simulator").SlackSimulator
