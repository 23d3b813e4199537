"""Fail any test in which the product logs a fault of its own.

The product survives its own bugs: it logs an incident, a missing sentence or a message that it cannot render, and
carries on. Without this pytest plugin a test could pass over that. A test that causes a fault on purpose names the log
event: `@pytest.mark.provokes("incident")`. With `only="some text"`, the fault's details must also contain that text.

Faults are appended to a file, so that bots in other processes can report theirs too.
"""

import json
import logging
import os
import re
import sys
import tempfile
import traceback
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any, TextIO

import pytest
import structlog

FILE_VARIABLE = "LOG_GUARD_FILE"
ERROR_LEVELS = frozenset({"error", "exception", "critical", "fatal"})
FAULT_WARNINGS = frozenset({"parcel not drawn"})
"""A message that cannot be rendered is only a warning until its last attempt, which few tests wait for."""
WATCHED_LOGGERS = frozenset({"bot", "storage", "apscheduler", "slack_bolt"})
"""APScheduler and Bolt log the exceptions that escape from our jobs and listeners."""
_STRUCTLOG_LINE = re.compile(r"^\S+ \[(?P<level>[a-z]+) *\] (?P<event>.*?)(?: +\w+=.*| *)$")
_LOGGING_LINE = re.compile(r"^(?:ERROR|CRITICAL) (?P<logger>\w+)\S* (?P<event>.*)$")


def is_fault(level: str, event: object) -> bool:
    return level in ERROR_LEVELS or event in FAULT_WARNINGS


@cache
def watch_logs() -> None:
    """Report this process's faults from now on. Outside a test run, do nothing.

    Both hooks sit below the configuration, so `set_up_logs()` and `capture_logs()` do not remove them.
    """
    path = os.environ.get(FILE_VARIABLE)
    if path is None:
        return
    process_event = structlog.BoundLoggerBase._process_event  # documented, despite the underscore
    make_record = logging.getLogRecordFactory()

    def watch_event(logger: Any, level: str, event: Any, fields: dict[str, Any]) -> Any:
        if is_fault(level, event):
            _report(path, str(event), f"{fields}\n{_format_exception(fields.get('exc_info'))}")
        return process_event(logger, level, event, fields)

    def watch_record(*args: Any, **kwargs: Any) -> logging.LogRecord:
        record = make_record(*args, **kwargs)
        if (record.name or "").partition(".")[0] in WATCHED_LOGGERS and record.levelno >= logging.ERROR:
            _report(path, record.getMessage(), f"{record.name}\n{_format_exception(record.exc_info)}")
        return record

    structlog.BoundLoggerBase._process_event = watch_event
    logging.setLogRecordFactory(watch_record)


def check_output(output: str) -> None:
    """Report the faults in the text or JSON log of a `quorate` process."""
    for line in output.splitlines():
        if event := _find_fault(line):
            _report(os.environ[FILE_VARIABLE], event, line)


def _find_fault(line: str) -> str | None:
    if match := _LOGGING_LINE.match(line):
        return match["event"] if match["logger"] in WATCHED_LOGGERS else None
    fields = _STRUCTLOG_LINE.match(line)
    with suppress(ValueError, KeyError, TypeError):
        fields = fields or json.loads(line)
        return fields["event"] if is_fault(fields["level"], fields["event"]) else None
    return None


def _format_exception(exc_info: Any) -> str:
    """Format `exc_info`, which may be an exception, a `sys.exc_info()` tuple, or True for the current exception."""
    error = sys.exception() if exc_info is True else exc_info[1] if isinstance(exc_info, tuple) else exc_info
    return "".join(traceback.format_exception(error)) if error else ""


def _report(path: str, event: str, details: str) -> None:
    with suppress(OSError), Path(path).open("a", encoding="utf-8") as file:  # some tests fill the disk
        file.write(json.dumps([event, details]) + "\n")


@pytest.fixture(scope="session")
def fault_log() -> Iterator[TextIO]:
    """The file of reported faults, positioned after those that earlier tests have accounted for."""
    with tempfile.NamedTemporaryFile("r", encoding="utf-8", prefix="quorate-faults-") as file:
        os.environ[FILE_VARIABLE] = file.name
        watch_logs()
        yield file


@pytest.fixture(autouse=True)
def fail_on_logged_faults(request: pytest.FixtureRequest, fault_log: TextIO) -> Iterator[None]:
    yield
    markers = list(request.node.iter_markers("provokes"))
    faults = [json.loads(line) for line in fault_log.read().splitlines()]
    unexpected = [
        f"{event}: {details}"
        for event, details in faults
        if not any(event.startswith(marker.args) and marker.kwargs.get("only", "") in details for marker in markers)
    ]
    if unexpected:
        advice = 'If the test causes this on purpose, add @pytest.mark.provokes("<event>").'
        summary = f"The product logged {len(unexpected)} unexpected fault(s). {advice}"
        pytest.fail("\n\n".join([summary, *unexpected[:5]]), pytrace=False)
