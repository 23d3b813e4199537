"""Posts or updates one Slack message. Before a retry, it searches the conversation to avoid posting a duplicate."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable, Coroutine, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from hashlib import sha256
from typing import Any

import structlog
from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_client import AsyncWebClient

from bot.delivery.slack_answers import Meaning, code_of, is_rate_limited, is_retryable, meaning_of
from bot.tenant import TEAM
from bot.views.components.blocks import Message
from bot.views.components.shortened import shorter
from storage.facts import OutboxMessage
from storage.proof.erasing import AFTER_ERASURE

log = structlog.get_logger(__name__)

METADATA = "quorate_parcel"
PAGE = 200
PAGES, MAX_PAGES = 5, 30
"""Bounds on the pages of history searched for a duplicate. The search goes back to the time of the first attempt.

It reads at least `PAGES` if rate limits allow, because Slack's clock and ours may differ by more than `SKEW_SECONDS`.
It asks for at most `MAX_PAGES`, counting the calls that were rate limited, so that no message waits for ever.
"""
SKEW_SECONDS = 60.0
NO_THREAD = frozenset(
    {
        *("thread_not_found", "invalid_thread_ts", "cannot_reply_to_message"),
        *("restricted_action_non_threadable_channel", "restricted_action_thread_locked"),
    }
)
TOO_LONG = frozenset({"msg_blocks_too_long", "msg_too_long"})


class TooLateError(Exception):
    """The lease was lost. Another process may have claimed the message, so sending it could duplicate it."""


class SearchRateLimitedError(SlackApiError):
    """Reading history was rate limited. Posting has a separate limit, so other messages need not wait.

    Slack gives a distributed app outside its Marketplace 15 messages, once a minute.
    """


@dataclass(slots=True)
class _Search:
    """The progress of a search, kept between attempts. `latest` is the ts of the oldest message read so far."""

    attempt: int = 0
    calls: int = 0
    latest: str | None = None


@dataclass(slots=True)
class Lease:
    """A sender's exclusive right to a message.

    A call started before `until`, by the event loop's clock, will finish within the lease. `renew` extends the lease
    and returns whether it is still held.
    """

    until: float
    seconds: float
    renew: Callable[[], Awaitable[bool]]

    async def ensure_held(self) -> None:
        """Renew the lease if needed before the next call, as a long search can outlast it.

        Raises TooLateError if lost.
        """
        now = asyncio.get_running_loop().time()
        if now <= self.until:
            return
        if not await self.renew():
            raise TooLateError
        self.until = now + self.seconds

    async def hold_during(self, work: Coroutine[Any, Any, None]) -> None:
        """Do slow work, renewing the lease meanwhile. If the lease is lost, `ensure_held` stops the work."""
        task = asyncio.create_task(work)
        try:
            while not (await asyncio.wait({task}, timeout=self.seconds / 2))[0]:
                await self.renew()
            await task
        finally:
            task.cancel()


@dataclass(slots=True)
class Sender:
    """Makes the Slack calls for a message. `history` is whether the app may read conversations to find duplicates."""

    client: AsyncWebClient
    history: bool = True
    get_links: Callable[[str], Mapping[str, str]] = lambda _team: {}
    """Returns the linked Slack accounts of a workspace, by person."""
    _dm_channels: dict[str, str] = field(default_factory=dict)
    _searches: dict[str, _Search] = field(default_factory=dict)
    """Searches that a rate limit interrupted, by workspace and message."""

    async def send(
        self, parcel: OutboxMessage, message: Message, why: Mapping[str, object], lease: Lease, thread: str = ""
    ) -> tuple[str, str]:
        """Post or update a message, and return its `(channel, ts)`. `why` is added to the metadata of a new message.

        `thread` is the ts of the message to reply to. If that has gone, the reply is posted in the channel.

        Raises TooLateError, SlackApiError, a network error, or whatever the SDK raises for a truncated response.
        """
        if parcel.sent_ts:
            await lease.ensure_held()
            updated = await self.update(parcel.sent_channel, parcel.sent_ts, message)
            if updated or not _may_post_again(parcel):
                return parcel.sent_channel, parcel.sent_ts
        if parcel.tried_at is not None and (earlier := await self._find_earlier_send(parcel, lease, thread)):
            await lease.ensure_held()
            await self.update(*earlier, message)  # the earlier attempt's content may be out of date
            return earlier
        await lease.ensure_held()
        post = partial(
            _call_shortening_if_needed,
            self.client.chat_postMessage,
            message,
            channel=parcel.sent_channel or parcel.to,  # a user ID works, which saves conversations.open
            metadata={"event_type": METADATA, "event_payload": {"parcel": parcel.id, **why}},
            unfurl_links=False,
            unfurl_media=False,
        )
        try:
            response = await (post(thread_ts=thread) if thread else post())
        except SlackApiError as error:
            if not thread or code_of(error) not in NO_THREAD:
                raise
            response = await post()
        return str(response["channel"]), str(response["ts"])

    async def update(self, channel: str, ts: str, message: Message) -> bool:
        """Update a message. Returns False if it was deleted or can no longer be edited."""
        try:
            await _call_shortening_if_needed(self.client.chat_update, message, channel=channel, ts=ts)
        except SlackApiError as error:
            if meaning_of(error) is not Meaning.GONE:
                raise
            return False
        return True

    async def _find_earlier_send(self, parcel: OutboxMessage, lease: Lease, thread: str = "") -> tuple[str, str] | None:
        """Return the `(channel, ts)` of the message if an earlier attempt posted it after all."""
        if not self.history:
            return None
        try:
            channel = parcel.sent_channel or await self.conversation(parcel.to)
            ts = await self._search_thread(parcel, channel, thread, lease) if thread else ""
            ts = ts or await self.search_history(parcel, channel, lease, partial(is_from_parcel, parcel))
        except SlackApiError as error:
            if is_retryable(error):
                raise
            # A possible duplicate is better than a message that never arrives.
            log.warning("history cannot be read", kind=parcel.kind, parcel=parcel.id, error=code_of(error))
            return None
        return (channel, ts) if ts else None

    async def _search_thread(self, parcel: OutboxMessage, channel: str, thread: str, lease: Lease) -> str:
        """Return the ts of an earlier attempt's reply, or "". A channel's history leaves out replies."""
        cursor = ""
        for _ in range(MAX_PAGES):
            await lease.ensure_held()
            try:
                page = await self.client.conversations_replies(
                    channel=channel, ts=thread, include_all_metadata=True, limit=PAGE, cursor=cursor or None
                )
            except SlackApiError as error:
                if code_of(error) in NO_THREAD or (cursor and is_rate_limited(error)):
                    return ""  # A retry would start again at the first page, and so never finish.
                if is_rate_limited(error):
                    raise SearchRateLimitedError("replies are rate limited", error.response) from None  # type: ignore[no-untyped-call]
                raise
            if match := next(filter(partial(is_from_parcel, parcel), page.get("messages") or ()), None):
                return str(match["ts"])
            if not (cursor := str((page.get("response_metadata") or {}).get("next_cursor") or "")):
                break
        return ""

    async def search_history(
        self, parcel: OutboxMessage, channel: str, lease: Lease, ours: Callable[[Mapping[str, Any]], bool]
    ) -> str:
        """Search the history since the first attempt for a message that satisfies `ours`. Returns its ts, or "".

        After SearchRateLimitedError, the next attempt continues the search.
        """
        key = f"{parcel.team}:{parcel.id}"
        search = self._searches.pop(key, _Search())
        if parcel.attempts != search.attempt + 1:
            search.latest = None  # another process may have posted it since, above the part already searched
        search.attempt = parcel.attempts
        try:
            return await self._read_pages(parcel, channel, lease, ours, search)
        except SlackApiError as error:
            if not is_rate_limited(error):
                raise
            self._searches[key] = search
            raise SearchRateLimitedError("history is rate limited", error.response) from None  # type: ignore[no-untyped-call]

    async def _read_pages(
        self,
        parcel: OutboxMessage,
        channel: str,
        lease: Lease,
        ours: Callable[[Mapping[str, Any]], bool],
        search: _Search,
    ) -> str:
        """Read from the newest message back. `oldest` is not passed: a wrong clock would then hide the message."""
        cursor, latest, is_far_enough = "", search.latest, False
        while search.calls < MAX_PAGES:
            await lease.ensure_held()
            search.calls += 1
            try:
                page = await self.client.conversations_history(
                    channel=channel, include_all_metadata=True, limit=PAGE, cursor=cursor or None, latest=latest
                )
            except SlackApiError as error:
                if is_far_enough and is_rate_limited(error):
                    return ""
                raise
            messages = page.get("messages") or ()
            if match := next(filter(ours, messages), None):
                return str(match["ts"])
            search.latest = str(messages[-1]["ts"]) if messages else search.latest
            cursor = str((page.get("response_metadata") or {}).get("next_cursor") or "")
            is_far_enough = _reaches_before(messages, parcel.tried_at)
            is_limited = len(messages) < PAGE
            if not cursor or (is_far_enough and (search.calls >= PAGES or is_limited)):
                return ""
        log.warning("looked for in vain", kind=parcel.kind, parcel=parcel.id, pages=MAX_PAGES)
        return ""

    async def conversation(self, to: str) -> str:
        """Return the channel ID for a recipient, opening a DM if the recipient is a person."""
        if to[0] in "CG":
            return to
        to = self.get_links(TEAM.get()).get(to, to)  # a new account has a new DM
        key = f"{TEAM.get()}:{to}"  # one user ID can belong to several workspaces
        if key not in self._dm_channels:
            response = await self.client.conversations_open(users=to)
            self._dm_channels[key] = str(response["channel"]["id"])
        return self._dm_channels[key]


def hash_message(message: Message) -> str:
    return sha256(json.dumps([message.text, message.blocks], sort_keys=True).encode()).hexdigest()[:32]


def _may_post_again(parcel: OutboxMessage) -> bool:
    """Return whether to post a message whose place in Slack has gone.

    Only a service can bring back a channel's message, such as the card of a vote. A private message is posted only if
    it was to take another's place, and so has never been seen.
    """
    if parcel.redraw or parcel.reminder or AFTER_ERASURE in parcel.data:
        return False
    return parcel.to[0] in "CG" or not parcel.sent_hash


def is_from_parcel(parcel: OutboxMessage, message: Mapping[str, Any]) -> bool:
    """Match a Slack message to an outbox message by its metadata, ignoring an old copy that could not be updated."""
    payload: Mapping[str, Any] = (message.get("metadata") or {}).get("event_payload") or {}
    return payload.get("parcel") == parcel.id and message["ts"] != parcel.sent_ts


async def _call_shortening_if_needed(call: Callable[..., Awaitable[Any]], message: Message, **arguments: Any) -> Any:
    """Post or update a message. If Slack says it is too long, retry with its beginning and all its buttons."""
    try:
        return await call(text=message.text, blocks=list(message.blocks), **arguments)
    except SlackApiError as error:
        if code_of(error) not in TOO_LONG:
            raise
        log.warning("message shortened", error=code_of(error), blocks=len(message.blocks))
    short = shorter(message)
    return await call(text=short.text, blocks=list(short.blocks), **arguments)


def _reaches_before(messages: Sequence[Mapping[str, Any]], tried: datetime | None) -> bool:
    """Return whether this page of history goes back to before the first attempt."""
    return tried is None or not messages or float(messages[-1]["ts"]) < tried.timestamp() - SKEW_SECONDS
