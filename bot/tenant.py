"""For which workspace Slack is asked just now: set where an act or a message begins, and true for all that follows."""

from __future__ import annotations

from contextvars import ContextVar

TEAM: ContextVar[str] = ContextVar("team", default="")
