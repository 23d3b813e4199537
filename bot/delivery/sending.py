"""Post, update or recall one Slack message, or invite a guest. A retry first searches for a duplicate.

The link to a card is added here, because only the outbox knows where the card is. A request waits briefly for a card
that is being sent. Posting a card marks the messages that link to it, so any that were sent first catch up.
"""

import asyncio
import json
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Coroutine, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from hashlib import sha256
from typing import TYPE_CHECKING, Any, cast

import structlog
from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_client import AsyncWebClient

from bot.delivery.slack_client import Meaning, code_of, is_rate_limited, is_retryable, meaning_of
from bot.runtime.tenant import TEAM
from bot.services.agenda.guests import GUEST_IN, GUEST_OUT, NotePass, PassQuery, note_pass, pass_now
from bot.services.bodies.languages import Audience, AudienceQuery, read_channel_audience, read_private_audience
from bot.services.briefs.readers import CardPlace, CardQuery, find_card
from bot.services.minutes.copies import LETTER
from bot.services.reminders.calendars import EMAILED
from bot.services.votes.statements import COMMENT
from bot.text import tongues
from bot.views.components.blocks import Message, shorter
from bot.views.papers.downloads import render_recalled
from storage.facts import Act, OutboxMessage
from storage.facts.around_meetings import PassState
from storage.message_kinds import has_trait
from storage.message_traits import Sending
from storage.proof.erasing import AFTER_ERASURE

if TYPE_CHECKING:
    from storage.facts.around_meetings import Pass
    from storage.store import Store

AUDIENCE_SECONDS = 300

log = structlog.get_logger(__name__)

WAIT_SECONDS = 2.0
"""The longest that a message waits for its card to be posted, or for an answer from Slack about its link."""
CACHE_SECONDS = 300.0
"""How long to remember who can open a channel, and that Slack did not give a workspace's URL."""
ANY_WORKSPACE = "https://slack.com"
"""Slack redirects from here to the reader's workspace. It is used only while the workspace's own URL is unknown."""
MAX_MEMBERS = 1000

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

NO_MESSAGE = "message_not_found"
ALREADY_GONE = frozenset({"file_not_found", "file_deleted"})

GUEST_KINDS = frozenset({GUEST_IN, GUEST_OUT})
"""The kinds of outbox message that change a channel's membership instead of posting."""
MEMBERS_PAGE = 1000
Note = Callable[[PassState], Awaitable[None]]


@dataclass(slots=True)
class Audiences:
    """A channel's audience is read for each new message. Edits use a cache, because every ballot edits the card."""

    _channels: dict[tuple[str, str], tuple[float, Audience]] = field(default_factory=dict)

    async def read(self, store: Store, message: OutboxMessage) -> Audience:
        is_channel = message.to[0] in "CG"
        if message.kind == LETTER or (is_channel and not message.body):
            return Audience()
        act = Act(team=message.team, person="" if is_channel else message.to, request="", via="delivery")
        if not is_channel:
            return await store.read(read_private_audience, AudienceQuery(act=act))
        key, now = (message.team, message.body), time.monotonic()
        expires, audience = self._channels.get(key, (now, Audience()))
        if not message.sent_ts or expires <= now:
            audience = await store.read(read_channel_audience, AudienceQuery(act=act, body=message.body))
            self._channels[key] = now + AUDIENCE_SECONDS, audience
        return audience


# Finds the card that a message links to, or in whose thread it belongs.
# A link has the form that `chat.getPermalink` gives for a thread. It is built from the workspace's URL, so that no
# message needs a call of its own.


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


class TooLateError(Exception):
    """The lease was lost. Another process may have claimed the message, so sending it could duplicate it."""


class DeletedError(Exception):
    """Slack would not hide a message's words, so the message has been deleted."""


class NotHiddenError(SlackApiError):
    """Slack will neither edit nor delete a message whose words must be hidden."""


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
        self,
        queued: OutboxMessage,
        message: Message,
        payload: Mapping[str, object],
        lease: Lease,
        thread: str = "",
        *,
        hides: bool = False,
    ) -> tuple[str, str]:
        """Post or update a message, and return its `(channel, ts)`.

        `payload` is added to the metadata. An edit replaces the metadata only if that has a bookmark.

        `thread` is the ts of the message to reply to. If that has gone, the reply is posted in the channel.

        If an edit `hides` words, it can also raise what `hide` does.

        Raises TooLateError, SlackApiError, a network error, or whatever the SDK raises for a truncated response.
        """
        metadata = {"event_type": METADATA, "event_payload": {"parcel": queued.id, **payload}}
        replacing: dict[str, Any] = {"metadata": metadata} if "bookmark" in payload else {}
        edit = self.hide if hides else self.update
        if queued.sent_ts:
            await lease.ensure_held()
            updated = await edit(queued.sent_channel, queued.sent_ts, message, **replacing)
            if updated or not _may_post_again(queued):
                return queued.sent_channel, queued.sent_ts
        if queued.tried_at is not None and (earlier := await self._find_earlier_send(queued, lease, thread)):
            await lease.ensure_held()
            await edit(*earlier, message, **replacing)  # the earlier attempt's content may be out of date
            return earlier
        await lease.ensure_held()
        post = partial(
            _call_shortening_if_needed,
            self.client.chat_postMessage,
            message,
            channel=queued.sent_channel or queued.to,  # a user ID works, which saves conversations.open
            metadata=metadata,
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

    async def update(self, channel: str, ts: str, message: Message, **arguments: object) -> bool:
        """Update a message. Returns False if it was deleted or can no longer be edited."""
        try:
            await _call_shortening_if_needed(self.client.chat_update, message, channel=channel, ts=ts, **arguments)
        except SlackApiError as error:
            if meaning_of(error) is not Meaning.GONE:
                raise
            return False
        return True

    async def hide(self, channel: str, ts: str, message: Message, **arguments: object) -> bool:
        """Update a message whose words must not stay. Returns False if it had been deleted.

        If Slack refuses for good, delete it and raise DeletedError. Raises NotHiddenError if Slack refuses that too.
        """
        try:
            await _call_shortening_if_needed(self.client.chat_update, message, channel=channel, ts=ts, **arguments)
        except SlackApiError as error:
            if code_of(error) == NO_MESSAGE:
                return False
            if meaning_of(error) not in (Meaning.GONE, Meaning.FINAL):
                raise
        else:
            return True
        try:
            await self.client.chat_delete(channel=channel, ts=ts)
        except SlackApiError as error:
            if is_retryable(error):
                raise
            if code_of(error) != NO_MESSAGE:
                raise NotHiddenError("the message can't be deleted", error.response) from None  # type: ignore[no-untyped-call]
        raise DeletedError

    async def _find_earlier_send(
        self, message: OutboxMessage, lease: Lease, thread: str = ""
    ) -> tuple[str, str] | None:
        """Return the `(channel, ts)` of the message if an earlier attempt posted it after all."""
        if not self.history:
            return None
        try:
            channel = message.sent_channel or await self.conversation(message.to)
            ts = await self._search_thread(message, channel, thread, lease) if thread else ""
            ts = ts or await self.search_history(message, channel, lease, partial(is_from_message, message))
        except SlackApiError as error:
            if is_retryable(error):
                raise
            # A possible duplicate is better than a message that never arrives.
            log.warning("history cannot be read", kind=message.kind, parcel=message.id, error=code_of(error))
            return None
        return (channel, ts) if ts else None

    async def _search_thread(self, message: OutboxMessage, channel: str, thread: str, lease: Lease) -> str:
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
            if match := next(filter(partial(is_from_message, message), page.get("messages") or ()), None):
                return str(match["ts"])
            if not (cursor := str((page.get("response_metadata") or {}).get("next_cursor") or "")):
                break
        return ""

    async def search_history(
        self, message: OutboxMessage, channel: str, lease: Lease, ours: Callable[[Mapping[str, Any]], bool]
    ) -> str:
        """Search the history since the first attempt for a message that satisfies `ours`. Returns its ts, or "".

        After SearchRateLimitedError, the next attempt continues the search.
        """
        key = f"{message.team}:{message.id}"
        search = self._searches.pop(key, _Search())
        if message.attempts != search.attempt + 1:
            search.latest = None  # another process may have posted it since, above the part already searched
        search.attempt = message.attempts
        try:
            return await self._read_pages(message, channel, lease, ours, search)
        except SlackApiError as error:
            if not is_rate_limited(error):
                raise
            self._searches[key] = search
            raise SearchRateLimitedError("history is rate limited", error.response) from None  # type: ignore[no-untyped-call]

    async def _read_pages(
        self,
        message: OutboxMessage,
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
            is_far_enough = _reaches_before(messages, message.tried_at)
            is_limited = len(messages) < PAGE
            if not cursor or (is_far_enough and (search.calls >= PAGES or is_limited)):
                return ""
        log.warning("looked for in vain", kind=message.kind, parcel=message.id, pages=MAX_PAGES)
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


def _may_post_again(message: OutboxMessage) -> bool:
    """Return whether to post a message whose place in Slack has gone.

    Only a service can bring back a channel's message, such as the card of a vote. A private message is posted only if
    it was to take another's place, and so has never been seen.
    """
    if message.redraw or message.reminder or AFTER_ERASURE in message.data:
        return False
    return message.to[0] in "CG" or not message.sent_hash


def is_from_message(queued: OutboxMessage, message: Mapping[str, Any]) -> bool:
    """Match a Slack message to an outbox message by its metadata, ignoring an old copy that could not be updated."""
    payload: Mapping[str, Any] = (message.get("metadata") or {}).get("event_payload") or {}
    return payload.get("parcel") == queued.id and message["ts"] != queued.sent_ts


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


async def recall_files(sender: Sender, message: OutboxMessage, language: str) -> None:
    """Carry out a recall, which is safe to repeat. Raises SlackApiError if a file is still there."""
    for file in cast("list[str]", message.data["files"]):
        try:
            await sender.client.files_delete(file=file)
        except SlackApiError as error:
            if code_of(error) not in ALREADY_GONE:
                raise
    channel, ts = str(message.data["channel"]), str(message.data["ts"])
    if not ts or channel.startswith(EMAILED):
        return
    edit = sender.update if message.data["files"] else sender.hide  # Without a file, the message is the document.
    try:
        await edit(channel, ts, render_recalled(tongues(language)))
    except DeletedError:
        return
    except SlackApiError as error:
        if is_retryable(error) or isinstance(error, NotHiddenError):  # Otherwise only the file's heading is left.
            raise


async def invite_or_remove_guest(store: Store, client: AsyncWebClient, message: OutboxMessage) -> None:
    """Invite or remove the guest, idempotently. Raises SlackApiError if the call should be retried."""
    act = Act(team=message.team, person="", request="", via="delivery")
    guest_pass = await store.read(pass_now, PassQuery(act=act, ident=str(message.data["pass"])))
    if guest_pass is None or guest_pass.turn != message.data["turn"]:
        return

    async def note(state: PassState, why: str = "") -> None:
        await store.run(note_pass, NotePass(act=act, ident=guest_pass.id, state=state, why=why))

    try:
        state = await (_invite(client, guest_pass, note) if message.kind == GUEST_IN else _remove(client, guest_pass))
    except SlackApiError as error:
        if is_retryable(error):
            raise
        await note(PassState.BARRED if message.kind == GUEST_IN else PassState.STUCK, code_of(error))
        return
    if state is not guest_pass.state:
        await note(state)


async def _invite(client: AsyncWebClient, guest_pass: Pass, note: Note) -> PassState:
    """Invite the guest, first recording that they were not a member.

    Otherwise a retry after a lost response would find them in the channel and assume they had always been there.
    """
    if guest_pass.state in {PassState.INSIDE, PassState.THERE_BEFORE}:
        return guest_pass.state
    if guest_pass.state is not PassState.ENTERING:
        if await _is_member(client, guest_pass):
            return PassState.THERE_BEFORE
        await note(PassState.ENTERING)
    try:
        await client.conversations_invite(channel=guest_pass.channel, users=guest_pass.person)
    except SlackApiError as error:
        if code_of(error) != "already_in_channel":
            raise
    return PassState.INSIDE


async def _remove(client: AsyncWebClient, guest_pass: Pass) -> PassState:
    """Remove the guest. It is not an error if they have already left."""
    if guest_pass.state not in {PassState.ENTERING, PassState.INSIDE}:
        return guest_pass.state
    try:
        await client.conversations_kick(channel=guest_pass.channel, user=guest_pass.person)
    except SlackApiError as error:
        if code_of(error) != "not_in_channel":
            raise
    return PassState.OUTSIDE


async def _is_member(client: AsyncWebClient, guest_pass: Pass) -> bool:
    cursor = ""
    while True:
        page = await client.conversations_members(channel=guest_pass.channel, limit=MEMBERS_PAGE, cursor=cursor)
        if guest_pass.person in (page.get("members") or ()):
            return True
        cursor = str((page.get("response_metadata") or {}).get("next_cursor") or "")
        if not cursor:
            return False
