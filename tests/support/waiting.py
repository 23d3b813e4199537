"""Wait for a condition by polling, with a timeout that is long enough for a busy machine, and limit other loops."""

import asyncio
import inspect
from collections.abc import Callable
from typing import Any

import pytest

from storage.database import server_connection, sqlite, sqlite_file

TIMEOUT_SECONDS = 60.0
"""A test that has waited this long fails."""
LONG_TIMEOUT_SECONDS = 10 * TIMEOUT_SECONDS
"""The same, for a long job such as checking new terms or emptying the outbox."""
STEP_SECONDS = 0.02
MAX_TURNS = 300
"""Several times the length of the longest agenda or series of forms."""


class LoopLimit:
    """Fail a loop that repeats a step until the product moves on, if the product never does."""

    def __init__(self) -> None:
        self._turns = 0

    def count_turn(self) -> None:
        self._turns += 1
        assert self._turns <= MAX_TURNS, f"The loop did not end in {MAX_TURNS} turns."


async def until(look: Callable[[], Any], what: str, seconds: float = TIMEOUT_SECONDS) -> Any:
    """Poll `look`, which may be async, until it returns something. On timeout, fail with `what` in the message."""
    end = asyncio.get_running_loop().time() + seconds
    while True:
        result = look()
        if inspect.isawaitable(result):
            result = await result
        if result:
            return result
        assert asyncio.get_running_loop().time() < end, f"that never came: {what}"
        await asyncio.sleep(STEP_SECONDS)


@pytest.fixture
def patient(monkeypatch: pytest.MonkeyPatch) -> None:
    """Extend the database's lock timeouts, which concurrent tests can exceed on a busy machine."""
    monkeypatch.setitem(server_connection.SETTINGS, "lock_timeout", f"{TIMEOUT_SECONDS:.0f}s")
    monkeypatch.setattr(server_connection, "SILENT_SECONDS", 2 * TIMEOUT_SECONDS)
    for module in (sqlite, sqlite_file):
        monkeypatch.setattr(module, "BUSY_TIMEOUT_MS", int(TIMEOUT_SECONDS * 1000))
