"""How a clause, a day and a moment are written in a case."""

from __future__ import annotations

import re
from datetime import date, datetime

DAY = re.compile(r"(19\d{2}|2\d{3})-\d{2}-\d{2}")
LOCAL = re.compile(r"(19\d{2}|2\d{3})-\d{2}-\d{2}T\d{2}:\d{2}(:\d{2})?")


def read_clause(value: object) -> str:
    if isinstance(value, str):
        return value
    if isinstance(value, int) and not isinstance(value, bool):
        return str(value)
    raise ValueError("must be a clause's number")


def read_moment(value: object) -> datetime:
    """A local moment: a day and a time, without an offset."""
    try:
        return datetime.fromisoformat(value if isinstance(value, str) and LOCAL.fullmatch(value) else "")
    except ValueError:
        raise ValueError("must be a local moment such as 2026-03-02T10:00") from None


def read_day(value: object) -> date:
    try:
        return date.fromisoformat(value if isinstance(value, str) and DAY.fullmatch(value) else "")
    except ValueError:
        raise ValueError("must be a day such as 2026-03-02") from None
