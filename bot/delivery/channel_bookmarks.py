"""Leaves a bookmark in the metadata of each message in a committee's channel, and reads them back at start-up.

These outlast a restore of the whole machine. See `storage/bookmarks.py`.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

import aiohttp
import structlog
from pydantic import TypeAdapter, ValidationError
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.web.async_client import AsyncWebClient

from bot.delivery.sending import PAGE
from bot.delivery.slack_client import Meaning, code_of, meaning_of, seconds_to_wait
from bot.oauth.accounts import AbsentError
from bot.runtime.tenant import TEAM
from storage.bookmarks import Bookmark, Bookmarks
from storage.facts import OutboxMessage

log = structlog.get_logger(__name__)

MAX_CHANNELS = 20
"""How many committees' channels are read. One lost event is enough to show that the whole database is old."""
READ_SECONDS = 20.0
"""How long start-up waits for them. An outage of Slack's history must not stop voting."""

_FORMAT = TypeAdapter(Bookmark)
_PASSING = frozenset({Meaning.PATIENCE, Meaning.PASSING, Meaning.OPEN})


@dataclass(slots=True)
class ChannelBookmarks:
    bookmarks: Bookmarks
    client: AsyncWebClient
    _in_slack: dict[str, str] = field(default_factory=dict)
    """The last hash that was sent for each log, or that an edit is queued for."""
    _unread: list[tuple[str, str]] = field(default_factory=list)
    """The `(team, channel)` pairs that Slack could not give in time."""

    async def describe(self, message: OutboxMessage) -> dict[str, object]:
        """Return metadata to add to a message. Anyone in the workspace can read it, so it names no one and nothing."""
        if message.to[0] not in "CG" or not message.body:
            return {}
        if (bookmark := await self.bookmarks.read(message.team, message.body)) is None:
            return {}
        self._in_slack[bookmark.origin] = bookmark.leaf
        return {"bookmark": _FORMAT.dump_json(bookmark).decode()}

    async def catch_up(self) -> None:
        """Edit a message, without changing its words, if the latest event has no bookmark in Slack.

        A ruling or a refusal to sign may send only direct messages. The latest event stands for all the earlier ones.
        """
        if self._unread:  # First, because an edit replaces its message's bookmark.
            await self._check_channels(self._unread)
        bookmark = await self.bookmarks.advance()
        if bookmark is not None and self._in_slack.get(bookmark.origin) != bookmark.leaf:
            await self.bookmarks.queue_edit(bookmark)
            self._in_slack[bookmark.origin] = bookmark.leaf

    async def check(self) -> None:
        """Raise OutdatedError if a recent message shows an event that the database lacks. `catch_up` tries again."""
        await self._check_channels(await self.bookmarks.list_active_channels(MAX_CHANNELS))

    async def _check_channels(self, channels: list[tuple[str, str]]) -> None:
        pages = await asyncio.gather(*(_read_patiently(self.client, team, channel) for team, channel in channels))
        await self.bookmarks.check(bookmark for page in pages for bookmark in page or ())
        self._unread = [channel for channel, page in zip(channels, pages, strict=True) if page is None]


async def _read_patiently(client: AsyncWebClient, team: str, channel: str) -> list[Bookmark] | None:
    """Return None if Slack's fault may pass."""
    TEAM.set(team)
    deadline = asyncio.get_running_loop().time() + READ_SECONDS
    while True:
        try:
            async with asyncio.timeout_at(deadline):
                return await _read_channel(client, channel)
        except AbsentError:
            return []
        except SlackApiError as error:
            trouble, pause = code_of(error), seconds_to_wait(error)
            is_passing = meaning_of(error) in _PASSING
        except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
            trouble, pause, is_passing = type(error).__name__, 1.0, True
        if not is_passing or asyncio.get_running_loop().time() + pause >= deadline:
            log.warning("history cannot be read", team=team, error=trouble)
            return None if is_passing else []
        await asyncio.sleep(pause)


async def _read_channel(client: AsyncWebClient, channel: str) -> list[Bookmark]:
    """Only Quorate's own messages count, so that another app can't stop it by copying the metadata."""
    own = (await client.auth_test())["bot_id"]
    page = await client.conversations_history(channel=channel, include_all_metadata=True, limit=PAGE)
    found = []
    for message in page.get("messages") or ():
        payload: Mapping[str, Any] = (message.get("metadata") or {}).get("event_payload") or {}
        if message.get("bot_id") == own and "bookmark" in payload:
            with suppress(ValidationError):  # A later version wrote it.
                found.append(_FORMAT.validate_json(payload["bookmark"]))
    return found
