"""Released pieces for assembling a Bolt app by hand. `bot.handlers.listeners.create_bolt_app` replaces them all."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from slack_bolt.async_app import AsyncApp, AsyncBoltRequest
from slack_bolt.middleware.async_middleware import AsyncMiddleware
from slack_bolt.oauth.async_oauth_flow import AsyncOAuthFlow
from slack_bolt.response import BoltResponse
from slack_sdk.web.async_client import AsyncWebClient

from bot.handlers import COMMAND
from bot.handlers.core.context import HandlerContext
from bot.handlers.core.incidents import log_unhandled_error, reject_malformed
from bot.handlers.core.interactions import PARSE_ERRORS, Payload
from bot.handlers.listeners import create_bolt_app, log
from bot.web.slack_http import Answered, Dispatch, SlackRoutes, ignore_timing

EVENT = "event_callback"
HELD_BACK = "app_rate_limited"
Receive = Callable[[AsyncBoltRequest], Awaitable[BoltResponse]]
Tapped = Callable[[dict[str, Any], dict[str, str]], Awaitable[BoltResponse]]


def kind_of(body: dict[str, Any]) -> str:
    """Return a payload's type, or a slash command's name."""
    return str(body.get("command") or body.get("type") or "")


class Reception(AsyncMiddleware):
    """Middleware that answers a request itself if it has a receiver for that kind of payload."""

    def __init__(self, received: Mapping[str, Receive]) -> None:
        self._received = received

    async def async_process(
        self,
        *,
        req: AsyncBoltRequest,
        resp: BoltResponse,  # noqa: ARG002  Bolt passes it by name
        next: Callable[[], Awaitable[BoltResponse]],  # noqa: A002  Bolt passes it by name
    ) -> BoltResponse:
        kind = kind_of(req.body)
        if (receive := self._received.get(kind)) is not None:
            return await receive(req)
        if kind == HELD_BACK:
            log.warning("Slack holds back events: too many came in an hour")
            return BoltResponse(status=200)
        return await next()


def reception(desk: HandlerContext) -> Reception:
    """Return middleware that passes every request that Quorate handles to Quorate's own Bolt app."""
    dispatch = create_bolt_app(desk).async_dispatch
    return Reception(dict.fromkeys(("block_actions", "view_submission", COMMAND, EVENT), dispatch))


async def tapped(desk: HandlerContext, body: Payload, received: Payload) -> BoltResponse:
    """Handle one parsed `block_actions` payload."""
    try:
        payload = {**body, "type": "block_actions"}
        request = AsyncBoltRequest(body=payload, mode="socket_mode", context=dict(received))
    except PARSE_ERRORS as error:
        return reject_malformed(error)
    return await create_bolt_app(desk).async_dispatch(request)


def bind(app: AsyncApp, desk: HandlerContext | None = None) -> None:  # noqa: ARG001  `reception` handles events
    """Log the app's unhandled errors as incidents."""
    app.error(log_unhandled_error)


class OneWorkspace(AsyncApp):
    """An ordinary Bolt app."""


def bolt_app(client: AsyncWebClient, first: AsyncMiddleware, flow: AsyncOAuthFlow | None = None) -> AsyncApp:
    """Return a Bolt app with no listeners, which runs `first` before its own middleware."""
    return OneWorkspace(
        name="quorate",
        client=client,
        before_authorize=first,
        oauth_flow=flow,
        process_before_response=True,
        request_verification_enabled=False,
        ssl_check_enabled=False,
        url_verification_enabled=False,
    )


class FrontDoor(SlackRoutes):
    """`SlackRoutes`, with the option of sending buttons to `tapped` instead of `dispatch`."""

    def __init__(
        self, signing_secret: str, dispatch: Dispatch, answered: Answered = ignore_timing, tapped: Tapped | None = None
    ) -> None:
        async def route(request: AsyncBoltRequest) -> BoltResponse:
            if tapped is not None and request.body.get("type") == "block_actions":
                return await tapped(request.body, {"payload_sha": request.context["payload_sha"]})
            return await dispatch(request)

        super().__init__(signing_secret, route, answered)
