"""The first to hear of whatever Slack brings: whom it concerns is looked up, and nothing else is tried."""

from __future__ import annotations

import secrets
from collections.abc import Awaitable, Callable
from typing import Any

import structlog
from slack_bolt.middleware.async_middleware import AsyncMiddleware
from slack_bolt.request.async_request import AsyncBoltRequest
from slack_bolt.response import BoltResponse

log = structlog.get_logger(__name__)

EVENT = "event_callback"
HELD_BACK = "app_rate_limited"
Receive = Callable[[AsyncBoltRequest], Awaitable[BoltResponse]]


class Reception(AsyncMiddleware):
    """Stands before Bolt's own middleware: with one token there is nothing to authorize.

    Bolt would also keep back what it takes for Quorate's own doing: the removal of a card, which names its author, too.
    """

    def __init__(self, received: dict[str, Receive]) -> None:
        """By kind of payload (`kind_of`), who receives it; whatever is of no such kind Bolt answers with a 404."""
        self._received = received

    async def async_process(
        self,
        *,
        req: AsyncBoltRequest,
        resp: BoltResponse,  # noqa: ARG002  Bolt's signature
        next: Callable[[], Awaitable[BoltResponse]],  # noqa: A002  Bolt's own word
    ) -> BoltResponse:
        kind = kind_of(req.body)
        if (receive := self._received.get(kind)) is not None:
            return await receive(req)
        if kind == HELD_BACK:
            log.warning("Slack holds back events: too many came in an hour")
            return BoltResponse(status=200)
        return await next()


def unreadable(error: Exception) -> BoltResponse:
    """A plain no to what is not as Slack makes it. The log tells that it came, for it may have been a vote."""
    log.error("incident", incident=secrets.token_hex(4), act="unread", trouble=type(error).__name__)
    return BoltResponse(status=401)


def kind_of(body: dict[str, Any]) -> str:
    """A payload's type; a command, which has none, goes by its own name."""
    return str(body.get("command") or body.get("type") or "")
