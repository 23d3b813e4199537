"""Answers by Socket Mode: what is too long for one frame comes on another way, for Slack closes the line over it."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Mapping
from typing import Any

import aiohttp
import structlog
from slack_bolt.response import BoltResponse
from slack_sdk.errors import SlackClientError
from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.webhook.async_client import AsyncWebhookClient

log = structlog.get_logger(__name__)

MAX_BYTES = 20_000
"""Slack takes 20,480 in a frame, with the envelope's name."""
TRIES = 3
SETTLE_SECONDS = 0.5
"""After an answer, until Slack shows the page that stands in it."""
Payload = Mapping[str, Any]


def payload_of(answer: BoltResponse) -> Payload | None:
    """What Bolt would put into the frame: None where there is nothing to say."""
    if not answer.body:
        return None
    kind = answer.headers.get("content-type", [""])[0]
    said: Payload = json.loads(answer.body) if kind.startswith("application/json") else {"text": answer.body}
    return said


def fits(payload: Payload | None) -> bool:
    """Whether Slack takes it in a frame."""
    return len(json.dumps(payload)) <= MAX_BYTES


def beginning(payload: Payload) -> Payload | None:
    """As much of a long answer as a frame takes: the first blocks of a page; of words typed for, nothing."""
    view = payload.get("view")
    if not view:
        return None
    blocks = list(view["blocks"])
    while len(blocks) > 1 and not fits({**payload, "view": {**view, "blocks": blocks}}):
        blocks.pop()
    return {**payload, "view": {**view, "blocks": blocks}}


async def bring(client: AsyncWebClient, asked: Payload, payload: Payload) -> None:
    """Bring the whole answer to whoever `asked`: into their open page, or to where they typed."""
    if payload.get("view"):
        await asyncio.sleep(SETTLE_SECONDS)
    for attempt in range(TRIES):
        await asyncio.sleep(attempt)
        try:
            await _once(client, asked, payload)
        except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
            log.warning("a long answer was not taken", trouble=type(error).__name__)
        else:
            return


async def _once(client: AsyncWebClient, asked: Payload, payload: Payload) -> None:
    if payload.get("view"):
        await client.views_update(view_id=asked["view"]["id"], view=payload["view"])
        return
    to = AsyncWebhookClient(str(asked["response_url"]), session=client.session, retry_handlers=[])
    answer = await to.send_dict(dict(payload))
    if answer.status_code != 200:  # noqa: PLR2004  HTTP's own
        raise SlackClientError
