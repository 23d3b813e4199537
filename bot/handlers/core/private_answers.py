"""The one way to show a message to the person who acted, and to no one else."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

import aiohttp
import structlog
from slack_sdk.errors import SlackClientError
from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.webhook.async_client import AsyncWebhookClient

from bot.handlers.core.interactions import Interaction
from bot.handlers.core.outside_names import name_outside_people
from bot.views.components.blocks import Block, Message
from bot.views.notifications import as_rich_text
from storage.store import Store

log = structlog.get_logger(__name__)


@dataclass(frozen=True, slots=True)
class PrivateAnswer:
    store: Store
    client: AsyncWebClient
    tap: Interaction
    text: str
    blocks: Sequence[Block] | None = None
    send_direct: Callable[[], Awaitable[object]] | None = None
    """Takes the place of the direct message, for an answer that must be hidden or erased with its business."""

    async def send(self, channel: str, *, replace: bool = False, or_direct: bool = False) -> None:
        """Show the answer in `channel`, by the first route that Slack accepts. If none does, log that.

        With `replace`, it takes the place of the pressed message, but only if no one else can read that message.
        With `or_direct`, the last route is a direct message. That lasts and notifies, and is never updated or erased.
        """
        tap = self.tap
        routes: list[Callable[[], Awaitable[object]]] = []
        if replace and tap.response_url and (tap.is_ephemeral or tap.is_on_direct_message):
            routes.append(lambda: self._respond(replace=True))
        if channel:
            routes.append(lambda: self._post_ephemeral(channel))
        if channel and tap.response_url:  # This works without a token, and in conversations that Quorate is not in.
            routes.append(lambda: self._respond(replace=False))
        if or_direct:
            routes.append(self.send_direct or self._post_direct)
        for route in routes:
            try:
                await route()
            except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
                if route is routes[-1]:
                    log.warning("private answer not shown", trouble=type(error).__name__)
            else:
                return

    async def _post_ephemeral(self, channel: str) -> None:
        place: dict[str, Any] = {"channel": channel}
        if thread := self.tap.event.get("thread_ts"):
            place["thread_ts"] = thread
        await self.client.chat_postEphemeral(**place, user=self.tap.act.person, text=self.text, blocks=self.blocks)

    async def _respond(self, *, replace: bool) -> None:
        content = await name_outside_people(self.store, self.tap.act.team, {"text": self.text, "blocks": self.blocks})
        await post_to_response_url(self.client, self.tap.response_url, dict(content), replace=replace)

    async def _post_direct(self) -> None:
        blocks = as_rich_text(Message(self.text, list(self.blocks))).blocks if self.blocks else None
        await self.client.chat_postMessage(
            channel=self.tap.act.person, text=self.text, blocks=blocks, unfurl_links=False, unfurl_media=False
        )


async def post_to_response_url(
    client: AsyncWebClient, url: str, content: dict[str, Any], *, replace: bool = False
) -> None:
    """Add an ephemeral message, or replace the pressed one. Raise SlackClientError if the URL is expired or used up.

    `replace_original` is always sent. Without it, Slack replaces the pressed message for everyone who can read it.
    """
    body = {name: value for name, value in content.items() if value is not None} | {"replace_original": replace}
    if not replace:
        body["response_type"] = "ephemeral"
    webhook = AsyncWebhookClient(url, session=client.session, proxy=client.proxy, retry_handlers=[])
    if (await webhook.send_dict(body)).status_code != HTTPStatus.OK:
        raise SlackClientError
