"""A pytest plugin that starts a test at a fixed weekday noon, if it builds its own store, app or Slack simulator.

Stories and service tests set their own dates. Time still passes, because only the clock's offset is set.
"""

from datetime import UTC, datetime, timedelta

import pytest

from bot.app import Quorate
from bot.demo.simulator import SlackSimulator
from bot.runtime.clock import Clock
from storage.store import Store

START = datetime(2026, 12, 15, 12, tzinfo=UTC)
PATHS = (
    "tests/cli/test_cli_running.py",
    "tests/faults/",
    "tests/handlers/",
    "tests/harness/test_clock.py",
    "tests/oauth/",
    "tests/operating/",
    "tests/stories/test_restore.py",
)
_offset = timedelta()


def get_offset() -> timedelta:
    """Return how far the running test's clock is ahead of the real one."""
    return _offset


def read_now() -> datetime:
    """Return the time on the running test's clock."""
    return datetime.now(UTC) + _offset


@pytest.fixture(autouse=True)
def start_at_fixed_time(request, monkeypatch):
    """Change only the defaults, so that a test can still pass a clock of its own."""
    if not request.node.nodeid.startswith(PATHS) or request.node.get_closest_marker("real_date"):
        return
    offset = START - datetime.now(UTC)
    init_store, init_app = Store.__init__, Quorate.__init__

    def init_store_with_offset(store, engine, own_offset=None, *args, **kwargs):
        init_store(store, engine, own_offset or (lambda: offset), *args, **kwargs)

    def init_app_with_offset(app, settings, clock=None, *args, **kwargs):
        init_app(app, settings, clock or Clock(offset), *args, **kwargs)

    monkeypatch.setitem(globals(), "_offset", offset)
    monkeypatch.setattr(Store, "__init__", init_store_with_offset)
    monkeypatch.setattr(Quorate, "__init__", init_app_with_offset)
    monkeypatch.setitem(SlackSimulator.__init__.__kwdefaults__, "offset", offset.total_seconds())
