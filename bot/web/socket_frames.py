"""Socket Mode answers that are too long for one frame. Slack would close the connection, so they go another way."""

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

from bot.handlers.core.private_answers import post_to_response_url

log = structlog.get_logger(__name__)

MAX_BYTES = 20_000
"""Slack accepts 20,480 bytes in a frame, including the envelope ID."""
MAX_ATTEMPTS = 3
SETTLE_SECONDS = 0.5
"""Time for Slack to show the truncated view, so that it does not overwrite the full one."""
Payload = Mapping[str, Any]


def get_payload(answer: BoltResponse) -> Payload | None:
    """Return the payload for the acknowledgement frame, or None if the answer is empty."""
    if not answer.body:
        return None
    kind = answer.headers.get("content-type", [""])[0]
    payload: Payload = json.loads(answer.body) if kind.startswith("application/json") else {"text": answer.body}
    return payload


def fits_in_frame(payload: Payload | None) -> bool:
    return len(json.dumps(payload)) <= MAX_BYTES


def truncate(payload: Payload) -> Payload | None:
    """Return as much as fits in a frame: the first blocks of a view, or None for the answer to a command."""
    view = payload.get("view")
    if not view:
        return None
    blocks = list(view["blocks"])
    while len(blocks) > 1 and not fits_in_frame({**payload, "view": {**view, "blocks": blocks}}):
        blocks.pop()
    return {**payload, "view": {**view, "blocks": blocks}}


async def send_full_answer(client: AsyncWebClient, asked: Payload, payload: Payload) -> None:
    """Send the whole answer to the request `asked`, by updating its view or through its response URL."""
    if payload.get("view"):
        await asyncio.sleep(SETTLE_SECONDS)
    for attempt in range(MAX_ATTEMPTS):
        await asyncio.sleep(attempt)
        try:
            await _send(client, asked, payload)
        except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
            log.warning("a long answer was not taken", trouble=type(error).__name__)
        else:
            return


async def _send(client: AsyncWebClient, request: Payload, payload: Payload) -> None:
    if payload.get("view"):
        await client.views_update(view_id=request["view"]["id"], view=payload["view"])
        return
    await post_to_response_url(client, str(request["response_url"]), dict(payload))
