"""The current tenant: the workspace whose token Slack calls use. It is set for each request and outbox message."""

from contextvars import ContextVar

TEAM: ContextVar[str] = ContextVar("team", default="")
