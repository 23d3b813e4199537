"""Settings and plugins for every test."""

import gc
import sys
from pathlib import Path

import pytest
import structlog
from hypothesis import settings

# Show the values in a helper's failed assertion, as in a test's.
ROOT = Path(__file__).parents[1]
HELPERS = (".".join(path.relative_to(ROOT).parts) for path in ROOT.glob("tests/**/helpers"))
pytest.register_assert_rewrite("tests.support", *HELPERS)

pytest_plugins = [
    "tests.support.tiers",
    "tests.support.timings",
    "tests.support.clock",
    "tests.support.quick_codes",
    "tests.support.threads",
    "tests.support.time_slices",
    "tests.support.open_databases",
    "tests.support.log_guard",
    "tests.ways_back.witness",
]

# No deadline, because a busy machine is not a bug, and the same examples on every run.
settings.register_profile("repeatable", deadline=None, derandomize=True)
settings.load_profile("repeatable")

# By default structlog prints each traceback with all its local variables, which takes up to a second.
LOG_PROCESSORS = (
    *structlog.get_config()["processors"][:-1],
    structlog.dev.ConsoleRenderer(colors=False, exception_formatter=structlog.dev.plain_traceback),
)
SWITCH_INTERVAL = sys.getswitchinterval()


@pytest.hookimpl(wrapper=True)
def pytest_collection():
    """Keep the garbage collector away from the imported modules and collected tests, which last for the whole run."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()


@pytest.fixture(autouse=True)
def reset_process_settings():
    """Undo what an earlier test's bot set for the whole process. Its short switch interval slows other tests down."""
    structlog.reset_defaults()
    structlog.configure(processors=list(LOG_PROCESSORS))
    sys.setswitchinterval(SWITCH_INTERVAL)
    gc.set_threshold(100_000, 20, 50)
