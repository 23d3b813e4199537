"""Finds the card that a message links to, or in whose thread it belongs.

A link has the form that `chat.getPermalink` gives for a thread. It is built from the workspace's URL, so that no
message needs a call of its own.
"""

from __future__ import annotations

import asyncio
from collections import defaultdict
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

import structlog

from bot.services.read_models.cards import CardPlace, CardQuery, find_card
from bot.services.votes.comments import COMMENT
from storage.facts import Act
from storage.message_kinds import has_trait
from storage.message_traits import Sending

if TYPE_CHECKING:
    from collections.abc import Mapping

    from slack_sdk.web.async_client import AsyncWebClient

    from storage.facts import OutboxMessage
    from storage.store import Store

log = structlog.get_logger(__name__)

WAIT_SECONDS = 2.0
"""The longest that a message waits for its card to be posted, or for an answer from Slack about its link."""
CACHE_SECONDS = 300.0
"""How long to remember who can open a channel, and that Slack did not give a workspace's URL."""
ANY_WORKSPACE = "https://slack.com"
"""Slack redirects from here to the reader's workspace. It is used only while the workspace's own URL is unknown."""
MAX_MEMBERS = 1000


@dataclass(frozen=True, slots=True)
class _Access:
    is_public: bool = False
    members: frozenset[str] = frozenset()


@dataclass(slots=True)
class CardLinks:
    """`sending` has this process's attempts that are in flight, by message ID."""

    store: Store
    client: AsyncWebClient
    sending: Mapping[str, asyncio.Task[None]]
    _sites: dict[str, tuple[float, str]] = field(default_factory=dict)
    _access: dict[tuple[str, str], tuple[float, _Access]] = field(default_factory=dict)
    _turns: defaultdict[str, asyncio.Lock] = field(default_factory=lambda: defaultdict(asyncio.Lock))
    """A lock for each workspace, so that a burst of messages asks Slack once."""

    async def find_link(self, message: OutboxMessage) -> str:
        """Return the URL of the card and its thread, or "" if this message has no link or its reader can't open it."""
        card = await self._find_card(message) if has_trait(message.kind, Sending.LINKS_TO_CARD) else None
        if card is None or not (card.is_own_channel or await self._can_open(message, card)):
            return ""
        if message.to[0] in "CG" and message.to != card.channel:
            return ""
        site, stamp = await self._get_site(message.team), card.ts.replace(".", "")
        return f"{site}/archives/{card.channel}/p{stamp}?thread_ts={card.ts}&cid={card.channel}"

    async def find_thread(self, message: OutboxMessage) -> str:
        """Return the ts of the card below which a comment is posted, or "" for any other message."""
        card = await self._find_card(message) if message.kind == COMMENT and message.to[0] in "CG" else None
        return card.ts if card is not None and card.channel == message.to else ""

    async def is_in_channel(self, message: OutboxMessage) -> bool:
        """Return whether Slack says that a message's reader is in the channel that has its card."""
        card = await self._find_card(message)
        return card is not None and self._get_account(message) in (await self._get_access(message, card)).members

    async def _find_card(self, message: OutboxMessage) -> CardPlace | None:
        """Return the posted card. Wait briefly for one that is being sent, which saves an edit of every request."""
        act = Act(team=message.team, person="" if message.to[0] in "CG" else message.to, request="", via="delivery")
        query = CardQuery(act=act, decision=message.decision or "")
        card = await self.store.read(find_card, query)
        if card is not None and not card.ts:
            if (attempt := self.sending.get(card.message)) is not None:
                await asyncio.wait({attempt}, timeout=WAIT_SECONDS)
            card = await self.store.read(find_card, query)
        return card if card is not None and card.ts else None

    async def _get_site(self, team: str) -> str:
        async with self._turns[team]:
            expires, site = self._sites.get(team, (0.0, ""))
            if not site or (site == ANY_WORKSPACE and expires <= _now()):
                site = await self._fetch_site()
                self._sites[team] = _now() + CACHE_SECONDS, site
        return site

    async def _fetch_site(self) -> str:
        try:
            identity = await asyncio.wait_for(self.client.auth_test(), WAIT_SECONDS)
            return str(identity.get("url") or ANY_WORKSPACE).rstrip("/")
        except Exception as error:  # noqa: BLE001  a link must never stop its message
            log.info("workspace URL not read", trouble=type(error).__name__)
            return ANY_WORKSPACE

    async def _can_open(self, message: OutboxMessage, card: CardPlace) -> bool:
        """Return whether someone who is not on the committee, such as a signatory or a deputy, can open its channel."""
        access = await self._get_access(message, card)
        return self._get_account(message) in access.members or (access.is_public and not card.is_guest)

    def _get_account(self, message: OutboxMessage) -> str:
        return self.store.linked_accounts.get_cached(message.team).get(message.to, message.to)

    async def _get_access(self, message: OutboxMessage, card: CardPlace) -> _Access:
        key = message.team, card.channel
        async with self._turns[message.team]:
            if key not in self._access or self._access[key][0] <= _now():
                _, earlier = self._access.get(key, (0.0, _Access()))
                self._access[key] = _now() + CACHE_SECONDS, await self._fetch_access(card.channel) or earlier
        return self._access[key][1]

    async def _fetch_access(self, channel: str) -> _Access | None:
        try:
            info = await asyncio.wait_for(self.client.conversations_info(channel=channel), WAIT_SECONDS)
            listing = self.client.conversations_members(channel=channel, limit=MAX_MEMBERS)
            members = (await asyncio.wait_for(listing, WAIT_SECONDS))["members"]
            return _Access(info["channel"].get("is_private") is False, frozenset(members))
        except Exception as error:  # noqa: BLE001  a link must never stop its message
            log.info("channel not read", trouble=type(error).__name__)
            return None


def _now() -> float:
    return asyncio.get_running_loop().time()
