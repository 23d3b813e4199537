"""A pytest plugin that lets a test keep its core for longer.

CI has more workers than cores, because many tests wait. Linux then swaps two workers every 2 ms, and each finds the
processor's caches full of the other. That adds up to a half to a service test's processor time.

A test that talks to other threads or processes has a shorter slice, so that it wakes ahead of one that only computes.
The fault tests are about timing, so they keep the usual one.
"""

import ctypes
import os
import platform
import struct
import sys

import pytest

from tests.support.threads import avoids_threads

LONG_NANOSECONDS, SHORT_NANOSECONDS, USUAL = 60_000_000, 12_000_000, 0
COMPUTING_FOLDERS = tuple(
    f"tests/{name}/"
    for name in [
        "architecture",
        "cover_routes",
        "documents",
        "evidence",
        "imports",
        "instructed_votes",
        "rules",
        "terms",
        "text",
        "views",
    ]
)
"""These are besides the folders that `tests/support/threads.py` runs on one thread."""
_SCHED_SETATTR = {"x86_64": 314, "aarch64": 274}.get(platform.machine()) if sys.platform == "linux" else None


def set_slice(nanoseconds: int) -> None:
    """Ask for a time slice for this thread. It is only a hint, which Linux has followed since 6.12."""
    if _SCHED_SETATTR is not None:
        attributes = struct.pack("IIQiIQQQ", 48, os.sched_getscheduler(0), 0, os.nice(0), 0, nanoseconds, 0, 0)
        ctypes.CDLL(None).syscall(_SCHED_SETATTR, 0, attributes, 0)


def choose_slice(item: pytest.Item) -> int:
    if item.nodeid.startswith("tests/faults/"):
        return USUAL
    has_server = item.get_closest_marker("postgres") or item.get_closest_marker("browser")
    only_computes = not has_server and (avoids_threads(item) or item.nodeid.startswith(COMPUTING_FOLDERS))
    return LONG_NANOSECONDS if only_computes else SHORT_NANOSECONDS


@pytest.hookimpl(wrapper=True)
def pytest_collection():
    set_slice(LONG_NANOSECONDS)
    try:
        return (yield)
    finally:
        set_slice(USUAL)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    set_slice(choose_slice(item))
    return (yield)
