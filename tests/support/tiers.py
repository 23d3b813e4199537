"""Sort tests into tiers, and select a tier with `--tier`. This pytest plugin is the only place that has the rule.

The first line that applies to a test decides its tier:

1. `long`: it has the `long` marker, which means a larger run of something that CI already runs.
2. `e2e`: it has the `e2e`, `browser` or `postgres` marker.
3. `quick`: it is in one of the `QUICK_PATHS`, or is one of the `QUICK_TESTS`.
4. `e2e`: every other test.

CI runs the quick and e2e tiers.
"""

from collections.abc import Iterable, Sequence
from itertools import chain, islice
from pathlib import Path

import pytest

QUICK, E2E, LONG = TIERS = ("quick", "e2e", "long")
E2E_MARKERS = frozenset({"e2e", "browser", "postgres"})
ROOT = Path(__file__).parents[2]
QUICK_PATHS = (
    "tests/rules",
    "tests/text",
    "tests/views",
    "tests/docs",
    "tests/services/alternates",
    "tests/services/conflicts",
    "tests/services/secrecy",
    "tests/services/votes",
    "tests/services/duties/test_reminding.py",
    *(path.relative_to(ROOT).as_posix() for path in ROOT.glob("tests/services/meetings/test_ratif*.py")),
    "tests/architecture/test_architecture.py",
)
QUICK_TESTS = {
    "conflicts": "tests/stories/deciding/test_deciding.py"
    "::test_a_conflict_that_nobody_ruled_on_holds_the_result_back_until_the_lead_rules",
    "alternates": "tests/stories/test_acting.py"
    "::test_a_deputy_for_some_days_is_named_accepts_and_votes_on_what_is_open_and_what_is_opened_then",
    "proxies": "tests/stories/test_acting.py"
    "::test_a_free_proxy_for_a_period_asks_its_holder_each_time_with_buttons_of_its_own",
    "an urgent vote": "tests/stories/deciding/test_urgent_vote.py::test_an_urgent_vote_is_decided_within_a_day",
    "unanimity": "tests/stories/deciding/test_unanimity.py::test_a_motion_is_carried_only_if_both_partners_agree",
    "reminders": "tests/stories/over_time/test_reminders.py::test_reminders_come_once_a_day_and_end_with_what_is_done",
    "ratification": "tests/stories/test_story.py::test_a_remote_financial_decision_from_opening_to_ratification",
    "the reference model": "tests/model/test_sequences.py::test_quorate_agrees_with_the_model",
}

SERVICES_ON_POSTGRES_IN_CI = False
"""Whether CI repeats the services' tests on PostgreSQL. `tests/storage` tests what differs between the databases."""
SERVICE_DATABASES = ("sqlite", pytest.param("postgresql", marks=() if SERVICES_ON_POSTGRES_IN_CI else pytest.mark.long))
POSTGRES_REPEATS = (
    "tests/evidence/test_released.py",
    "tests/faults/outgoing",
    "tests/faults/test_absence.py",
    "tests/faults/test_crowd.py",
    "tests/faults/test_lost_answers.py",
    "tests/faults/test_repeats.py",
    "tests/faults/test_slow_slack.py",
    "tests/faults/test_undeliverable.py",
    "tests/oauth/test_organisations.py",
    "tests/operating/test_restore_changes.py",
    "tests/operating/test_restore_records.py",
    "tests/outside/test_story.py",
    "tests/services/minutes/test_stored_earlier.py",
    "tests/simulation/test_lives.py",
    "tests/storage/test_released_cover.py",
    "tests/storage/test_released_erasing.py",
    "tests/storage/test_released_go_on.py",
    "tests/storage/test_released_matters.py",
    "tests/storage/test_released_meetings.py",
    "tests/storage/test_released_proxies.py",
    "tests/storage/test_released_rescissions.py",
    "tests/storage/test_released_sub_items.py",
    "tests/stories/test_erasing.py",
    "tests/stories/test_restore.py",
)
"""Here a test that runs on both databases leaves PostgreSQL to the long tier, so that CI keeps to its time."""
RELEASE_REPEATS = (
    "tests/evidence/test_released.py",
    "tests/evidence/test_released_bundles.py",
    "tests/services/minutes/test_stored_earlier.py",
    "tests/services/proof/test_fingerprints.py",
    "tests/storage/test_released_erasing.py",
    "tests/storage/test_released_go_on.py",
    "tests/storage/test_released_matters.py",
    "tests/storage/test_released_messages.py",
    "tests/storage/test_released_results.py",
)
REPEATED_RELEASES = ("0085", "0110", "0130", "0139", "0144", "0147")
LATEST_RELEASE = "0169"
"""There a test that CI runs on the latest release's database leaves these, which hold less, to the long tier."""

SLOWEST = (
    "tests/faults",
    "tests/operating/test_upgrade.py",
    "tests/stories/over_time",
    "tests/clauses",
    "tests/model",
    "tests/simulation",
    "tests/gallery",
    "tests/stories/browser",
    "tests/operating/test_installed.py",
)
"""These hold the tests that take a minute or more. They start first, so that no run ends by waiting for one.

The fault tests mostly wait, so they come first of all, while the other workers can use the processor.
"""

COLLECTED = pytest.StashKey[list[pytest.Item]]()
"""Every test that was collected, whether or not it was then selected."""
_running_tier: str | None = None


def get_function_id(item: pytest.Item) -> str:
    """Return a test's ID without its parameters."""
    return item.nodeid.partition("[")[0]


def get_tier(item: pytest.Item) -> str:
    markers = {marker.name for marker in item.iter_markers()}
    if "long" in markers:
        return LONG
    is_quick = any(_is_in(item, path) for path in QUICK_PATHS) or get_function_id(item) in QUICK_TESTS.values()
    return QUICK if is_quick and not markers & E2E_MARKERS else E2E


def _is_in(item: pytest.Item, path: str) -> bool:
    return item.nodeid.startswith((f"{path}/", f"{path}::"))


def list_never_in_ci(items: Sequence[pytest.Item]) -> list[str]:
    """List the test functions that have no variant in CI, and are not a larger run of a function that has one.

    A larger run names the smaller with `long(of=...)`: by its name if it is in the same file, otherwise by its ID.
    """
    in_ci = {get_function_id(item) for item in items if get_tier(item) != LONG}
    names_in_ci = {(function.partition("::")[0], function.rpartition("::")[2]) for function in in_ci}

    def is_covered(item: pytest.Item) -> bool:
        smaller = [marker.kwargs["of"] for marker in item.iter_markers("long") if "of" in marker.kwargs]
        file = item.nodeid.partition("::")[0]
        return get_function_id(item) in in_ci or any(name in in_ci or (file, name) in names_in_ci for name in smaller)

    return sorted({get_function_id(item) for item in items if not is_covered(item)})


def forbid_postgres_in_quick_tier() -> None:
    """Fail a quick test that is about to use PostgreSQL, even on a machine that has it."""
    if _running_tier == QUICK:
        pytest.fail("The quick tier must run without PostgreSQL. Add @pytest.mark.postgres to this test.")


def in_long_tier(values: Iterable[object]) -> list[object]:
    """Return further parameters, such as more seeds, for a test that CI runs with others."""
    return [pytest.param(value, marks=pytest.mark.long) for value in values]


@pytest.fixture
def collected(request):
    """Return every test, if this run collected them all. CI does, and collecting them again would take a minute."""
    if request.config.args_source == pytest.Config.ArgsSource.ARGS:
        pytest.skip("This needs every test to be collected. Select it with `-k`, and name no path.")
    return request.config.stash[COLLECTED]


def pytest_addoption(parser):
    group = parser.getgroup("tiers")
    group.addoption("--tier", choices=TIERS, action="append", help="run this tier; repeatable (default: every test)")


def pytest_ignore_collect(collection_path, config):
    """Save the quick tier from importing the files in which it has no test."""
    if config.option.tier != [QUICK] or _get_named_paths(config):
        return None
    paths = (config.rootpath / name.partition("::")[0] for name in (*QUICK_PATHS, *QUICK_TESTS.values()))
    is_needed = any(path.is_relative_to(collection_path) or collection_path.is_relative_to(path) for path in paths)
    return None if is_needed else True


def pytest_itemcollected(item):
    """Add the markers that follow from a test's fixtures and parameters."""
    item.config.stash.setdefault(COLLECTED, []).append(item)
    if "browser" in item.fixturenames:
        item.add_marker("browser")
    parameters = item.callspec.params.values() if hasattr(item, "callspec") else ()
    if any(_names_postgres(value) for value in parameters):
        item.add_marker("postgres")


def _names_postgres(value: object) -> bool:
    if isinstance(value, tuple):
        return any(map(_names_postgres, value))
    return isinstance(value, str) and value in {"postgres", "postgresql"}


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config, items):
    _mark_postgres_repeats(items)
    _mark_release_repeats(items)
    selected = _select_tier(config, items) if config.option.tier else items
    kept = set(selected)
    config.hook.pytest_deselected(items=[item for item in items if item not in kept])
    items[:] = _put_slowest_first(selected, getattr(config, "workerinput", {}).get("workercount", 1))


def _mark_postgres_repeats(items: Sequence[pytest.Item]) -> None:
    candidates = [item for item in items if any(_is_in(item, path) for path in POSTGRES_REPEATS)]
    in_ci = (item for item in candidates if get_tier(item) != LONG)
    on_sqlite = {get_function_id(item) for item in in_ci if not item.get_closest_marker("postgres")}
    for item in candidates:
        if item.get_closest_marker("postgres") and get_function_id(item) in on_sqlite:
            item.add_marker("long")


def _mark_release_repeats(items: Sequence[pytest.Item]) -> None:
    in_ci = {item.nodeid: item for item in items if item.nodeid.startswith(RELEASE_REPEATS) and get_tier(item) != LONG}
    for name, item in in_ci.items():
        if any(release in name and name.replace(release, LATEST_RELEASE) in in_ci for release in REPEATED_RELEASES):
            item.add_marker("long")


def _put_slowest_first(items: Sequence[pytest.Item], workers: int) -> list[pytest.Item]:
    """Each worker gets an equal slice of the list and runs it from the front, so start each slice with slow tests."""
    groups: list[list[pytest.Item]] = [[] for _ in range(len(SLOWEST) + 1)]
    for item in items:
        groups[_get_start_order(item)].append(item)
    others, ordered = iter(groups.pop()), []
    for worker in range(workers):
        share = (len(items) - len(ordered)) // (workers - worker)
        slowest = list(chain(*groups[worker::workers]))
        ordered += [*slowest, *islice(others, max(0, share - len(slowest)))]
    return ordered


def _get_start_order(item: pytest.Item) -> int:
    return next((place for place, path in enumerate(SLOWEST) if _is_in(item, path)), len(SLOWEST))


def _select_tier(config: pytest.Config, items: list[pytest.Item]) -> list[pytest.Item]:
    """Select the tier's tests. A path on the command line is never silently skipped.

    `--tier quick PATH` also runs the path's e2e tests, and a path with no test in the tier runs in full.
    """
    named_paths = _get_named_paths(config)
    tiers = {QUICK, E2E} if named_paths and config.option.tier == [QUICK] else set(config.option.tier)
    selected = {item for item in items if get_tier(item) in tiers}
    for path in named_paths:
        in_path = {item for item in items if item.path.is_relative_to(path)}
        if not in_path & selected:
            selected |= in_path
    return [item for item in items if item in selected]


def _get_named_paths(config: pytest.Config) -> list[Path]:
    if config.args_source != pytest.Config.ArgsSource.ARGS:
        return []
    return [(config.invocation_params.dir / argument.partition("::")[0]).resolve() for argument in config.args]


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    global _running_tier  # noqa: PLW0603  the database helpers are plain functions, with no access to the test
    _running_tier = get_tier(item)
    try:
        return (yield)
    finally:
        _running_tier = None
