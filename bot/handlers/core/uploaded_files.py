"""A file that somebody hands in with a form: what Slack says of it, and its bytes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

import aiohttp

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.handlers.core.context import HandlerContext
    from bot.handlers.core.interactions import Interaction

SLACK = ".slack.com"


class NotHandedOverError(Exception):
    """Slack did not hand a file over, or not in time."""


def file_in(tap: Interaction, name: str = "file") -> Mapping[str, Any] | None:
    """What stands in a form's file field, as Slack describes it; None where it is empty."""
    fields = tap.view.get("state", {}).get("values", {}).get(name, {})
    return next((one for element in fields.values() for one in element.get("files") or ()), None)


async def read_file(desk: HandlerContext, file: Mapping[str, Any], most: int) -> bytes:
    """Its bytes, while Slack waits for the answer; of a file with more than `most`, one more than these at least."""
    try:
        return await desk.call_with_deadline(_read(desk, file, most))
    except (aiohttp.ClientError, TimeoutError):
        raise NotHandedOverError from None


async def _read(desk: HandlerContext, file: Mapping[str, Any], most: int) -> bytes:
    """From Slack and from nowhere else: our token goes with the question."""
    address = urlsplit(str(file.get("url_private_download", "")))
    ours = urlsplit(desk.client.base_url)
    theirs = address.scheme == "https" and (address.hostname or "").endswith(SLACK)
    if desk.client.session is None or not (theirs or (address.scheme, address.netloc) == (ours.scheme, ours.netloc)):
        raise aiohttp.InvalidURL(address.netloc)
    headers = {"Authorization": f"Bearer {desk.client.token}"}
    async with desk.client.session.get(address.geturl(), headers=headers) as answer:
        answer.raise_for_status()
        data = bytearray()
        async for piece in answer.content.iter_chunked(65_536):
            data += piece
            if len(data) > most:
                break
        return bytes(data)
