"""A pytest plugin that says where a run's time went, and names a test as soon as it has ended its worker."""

import os
import time
from collections import defaultdict
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

import pytest

FOLDER_DEPTH = 3
"""Deeper folders count towards their parent, such as `tests/services/duties`."""
_PROCESSOR_TIMES = pytest.StashKey[tuple[float, float]]()


@dataclass
class Totals:
    tests: int = 0
    elapsed: float = 0.0
    processor: float = 0.0


class FolderTimes:
    """Add up the reports of all workers. A folder's figures include those of its subfolders."""

    def __init__(self) -> None:
        self.folders: dict[str, Totals] = defaultdict(Totals)

    def pytest_runtest_logreport(self, report):
        parts = PurePosixPath(report.nodeid.partition("::")[0]).parent.parts[:FOLDER_DEPTH]
        for depth in range(len(parts)):
            totals = self.folders["/".join(parts[: depth + 1])]
            totals.tests += report.when == "setup"
            totals.elapsed += report.duration
            totals.processor += getattr(report, "processor_seconds", 0.0)  # A worker that has ended reports none.

    def pytest_terminal_summary(self, terminalreporter):
        terminalreporter.write_sep("=", "seconds by folder, for all workers together")
        terminalreporter.write_line(f"{'tests':>7} {'elapsed':>9} {'processor':>9}  folder")
        for folder, totals in sorted(self.folders.items()):
            terminalreporter.write_line(f"{totals.tests:7} {totals.elapsed:9.1f} {totals.processor:9.1f}  {folder}")


def read_processor_times() -> tuple[float, float]:
    """Return the seconds used by this process, and by its descendants, such as a browser.

    Those that are still running count only on Linux. A server that detaches itself, as PostgreSQL does, never counts.
    """
    ended = os.times()
    return time.process_time(), ended.children_user + ended.children_system + _sum_running_descendants("self")


def _sum_running_descendants(process: str) -> float:
    seconds = 0.0
    with suppress(OSError):  # A process or thread can end while it is being read.
        for thread in Path("/proc", process, "task").iterdir():
            with suppress(OSError):
                for child in (thread / "children").read_text().split():
                    fields = Path("/proc", child, "stat").read_text().rpartition(")")[2].split()
                    ticks = sum(map(int, fields[11:15]))  # utime, stime, cutime and cstime
                    seconds += ticks / os.sysconf("SC_CLK_TCK") + _sum_running_descendants(child)
    return seconds


def pytest_addoption(parser):
    parser.addoption("--folder-times", action="store_true", help="print the time that each folder's tests took")


def pytest_configure(config):
    if config.option.folder_times and not hasattr(config, "workerinput"):
        config.pluginmanager.register(FolderTimes())


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    item.stash[_PROCESSOR_TIMES] = read_processor_times()
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if call.when == "teardown":
        # The descendants' total falls if one ends without its parent waiting for it.
        times = zip(item.stash[_PROCESSOR_TIMES], read_processor_times(), strict=True)
        report.processor_seconds = sum(max(0.0, end - start) for start, end in times)
    return report


@pytest.hookimpl(optionalhook=True)
def pytest_handlecrashitem(crashitem, sched):
    """Don't leave the name to the summary, which CI may have no time to reach."""
    reporter = sched.config.pluginmanager.get_plugin("terminalreporter")
    reporter.write_line(f"{crashitem} ran out of time or crashed.", red=True)
    reporter.flush()
