"""A pytest plugin that keeps a worker's threads on one core during tests that are not about concurrency.

SQLite releases the GIL at every row. Across cores, the store's threads then hand it to each other all the time, which
costs a story a tenth to a quarter of its time.
"""

import os
from unittest.mock import patch

import pytest

ONE_CORE_FOLDERS = tuple(
    f"tests/{name}/" for name in ("clauses", "gallery", "handlers", "outside", "services", "stories", "write_ups")
)
DEFAULT_SWITCH_SECONDS = 0.005
"""Python's own interval between threads. Quorate's shorter one causes more handovers."""
CORES = sorted(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else []


def use_every_core():
    """Undo the limit, in this worker or in a lasting process that inherited it."""
    if CORES and os.sched_getscheduler(0) == os.SCHED_BATCH:
        os.sched_setaffinity(0, range(os.cpu_count()))
        os.sched_setscheduler(0, os.SCHED_OTHER, os.sched_param(0))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    worker = getattr(item.config, "workerinput", None)
    starts_servers = item.get_closest_marker("browser") or item.get_closest_marker("postgres")
    if not (CORES and worker and item.nodeid.startswith(ONE_CORE_FOLDERS)) or starts_servers:
        return (yield)
    os.sched_setaffinity(0, {CORES[int(worker["workerid"].removeprefix("gw")) % len(CORES)]})
    os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))  # A thread that wakes doesn't interrupt another.
    try:
        with patch("bot.app.SWITCH_SECONDS", DEFAULT_SWITCH_SECONDS):
            return (yield)
    finally:
        use_every_core()
