"""How long tests wait for what must come: as long as a busy machine may take, and never longer than it does take."""

from __future__ import annotations

import asyncio
import inspect
from collections.abc import Callable
from typing import Any

import pytest

from storage.database import server_connection, sqlite, sqlite_file

TIMEOUT_SECONDS = 60.0
"""Seconds. A test that waited so long has failed."""
STEP_SECONDS = 0.02


async def until(look: Callable[[], Any], what: str, seconds: float = TIMEOUT_SECONDS) -> Any:
    """The first thing that `look` (a function, or one to be awaited) finds; fails naming `what` when nothing comes."""
    end = asyncio.get_running_loop().time() + seconds
    while True:
        found = look()
        if inspect.isawaitable(found):
            found = await found
        if found:
            return found
        assert asyncio.get_running_loop().time() < end, f"that never came: {what}"
        await asyncio.sleep(STEP_SECONDS)


@pytest.fixture
def patient(monkeypatch: pytest.MonkeyPatch) -> None:
    """For tests in which many acts meet: two seconds are not long to wait for a lock where the machine is busy."""
    monkeypatch.setitem(server_connection.SETTINGS, "lock_timeout", f"{TIMEOUT_SECONDS:.0f}s")
    monkeypatch.setattr(server_connection, "SILENT_SECONDS", 2 * TIMEOUT_SECONDS)
    for module in (sqlite, sqlite_file):
        monkeypatch.setattr(module, "BUSY_TIMEOUT_MS", int(TIMEOUT_SECONDS * 1000))
