"""A pytest plugin that runs SQLite's reads and commits on the event loop in tests that are not about concurrency.

SQLite releases the GIL at every row, so its threads hand it to each other all the time. That costs a story up to a
quarter of its time. Other tasks still run before and after each read or commit.
"""

from asyncio import sleep  # Some tests replace `asyncio.sleep`.

import pytest

from storage.database import sqlite_file
from storage.database.sqlite import SqliteEngine
from tests.support.tiers import QUICK_TESTS, get_function_id

ONE_THREAD_FOLDERS = tuple(
    f"tests/{name}/"
    for name in ("clauses", "gallery", "handlers", "outside", "services", "stop_spending", "stories", "write_ups")
)
_run_in_thread = SqliteEngine._on_disk


async def _run_on_loop(function, *arguments):
    await sleep(0)
    result = function(*arguments)
    await sleep(0)
    return result


async def _read(engine, work):
    return await _run_on_loop(engine._read, work)


async def _commit_or_wait(engine, function, *arguments):
    """Leave a wait for a lock to its thread, because the lock's holder may need the loop."""
    if arguments == ("COMMIT",):
        await _run_on_loop(function, *arguments)
    else:
        await _run_in_thread(engine, function, *arguments)


def avoid_threads(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(SqliteEngine, "read", _read)
    patch.setattr(SqliteEngine, "_on_disk", _commit_or_wait)


def skip_disk_flushes(patch: pytest.MonkeyPatch) -> None:
    """Commit to SQLite without waiting for the disk. `tests/storage` and `tests/faults` test durability."""
    patch.setattr(sqlite_file, "_PRAGMAS", (*sqlite_file._PRAGMAS, "synchronous = OFF"))


def avoids_threads(item: pytest.Item) -> bool:
    keeps_threads = get_function_id(item) in QUICK_TESTS.values() or item.get_closest_marker("browser")
    return item.nodeid.startswith(ONE_THREAD_FOLDERS) and not keeps_threads


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    with pytest.MonkeyPatch.context() as patch:
        if item.nodeid.startswith(ONE_THREAD_FOLDERS):
            skip_disk_flushes(patch)
        if avoids_threads(item):
            avoid_threads(patch)
        return (yield)
