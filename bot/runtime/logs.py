"""Logging set-up. Log lines are structured, and contain no names, titles, votes or secrets."""

import contextlib
import logging
import re
import sys
from collections.abc import MutableMapping
from typing import Any, TextIO, cast

import structlog

_QUIET = ("slack_sdk", "slack_bolt", "aiohttp.access", "sqlalchemy", "alembic", "apscheduler", "psycopg")


def set_up_logs(kind: str = "text") -> None:
    """Log one line per event to standard error, as text or json. Libraries that quote payloads log only errors."""
    structlog.configure(
        processors=[
            structlog.processors.add_log_level,
            structlog.processors.TimeStamper(fmt="iso", utc=True),
            _format_exception,
            structlog.processors.JSONRenderer()
            if kind == "json"
            else structlog.dev.ConsoleRenderer(colors=False, exception_formatter=structlog.dev.plain_traceback),
        ],
        wrapper_class=structlog.make_filtering_bound_logger(logging.INFO),
        logger_factory=structlog.PrintLoggerFactory(cast("TextIO", _LossyStream(sys.stderr))),
        cache_logger_on_first_use=False,
    )
    handler = logging.StreamHandler(sys.stderr)
    handler.addFilter(_is_error_or_ours)  # Levels are not enough: Bolt's loggers copy the root's level.
    logging.basicConfig(level=logging.WARNING, handlers=[handler], format="%(levelname)s %(name)s %(message)s")
    _quieten_libraries()


def protect_logs(kind: str = "text") -> None:
    """Keep free text out of the logs. If the program has configured structlog, its format and destination stay."""
    if not structlog.is_configured():
        set_up_logs(kind)
        return
    processors = structlog.get_config()["processors"]
    if _format_exception not in processors:
        structlog.configure(processors=[_format_exception, *processors])
    _quieten_libraries()


def _quieten_libraries() -> None:
    for name in _QUIET:
        logging.getLogger(name).setLevel(logging.ERROR)


class _LossyStream:
    """Ignores write errors, so that a full disk loses a log line and not the work that was being logged."""

    def __init__(self, stream: TextIO) -> None:
        self._stream = stream

    def write(self, text: str) -> None:
        with contextlib.suppress(OSError):
            self._stream.write(text)

    def flush(self) -> None:
        with contextlib.suppress(OSError):
            self._stream.flush()


_ROW = re.compile(r"^DETAIL:.*$", re.MULTILINE)
"""A PostgreSQL error quotes the rejected row, which for a ballot shows how someone voted."""


def _format_exception(logger: object, name: str, event: MutableMapping[str, Any]) -> MutableMapping[str, Any]:
    """Turn an exception into plain text, because structlog's other renderers print every local variable."""
    event = structlog.processors.format_exc_info(logger, name, event)
    if isinstance(event.get("exception"), str):
        event["exception"] = _ROW.sub("DETAIL: left out", event["exception"])
    return event


def _is_error_or_ours(record: logging.LogRecord) -> bool:
    return record.levelno >= logging.ERROR or not record.name.startswith(_QUIET)
