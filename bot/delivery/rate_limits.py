"""Keep within Slack's rate limits: pace messages, order edits, put votes first and pause a limited workspace.

aiolimiter is not used, because it can't give receipts and sign-in codes priority. Edits have their own limit, and if
Slack refuses one, only edits pause. So show nothing that changes with each item or ballot in a message that every
member has.
"""

import asyncio
from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum, auto
from hashlib import sha256

from bot.oauth.accounts import AbsentError, Accounts
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.messages import CurrentData
from bot.views.meetings.confidentiality import is_confidential
from storage.facts import OutboxMessage
from storage.facts.acts import WITHHELD, Redraw, Turn
from storage.facts.limits import RecentEdits, TokenBucket
from storage.installed import ABSENT
from storage.proof.erasing import AFTER_ERASURE
from storage.queries.limits import NoTokensError
from storage.store import Store

MAX_IN_FLIGHT = 8
"""The maximum number of messages in flight."""
MAX_REDRAWS_IN_FLIGHT = 2
"""How many of those may be redraws. It is small, because a new message shares the processor with their rendering."""
MAX_MEETING_REDRAWS_IN_FLIGHT = 16
"""The most redraws about one meeting. They share a read, so take only `MAX_REDRAWS_IN_FLIGHT` places between them."""
MESSAGES_PER_SECOND, MAX_BURST = 8.0, 60.0
"""The token bucket's rate and size. Slack allows several hundred messages a minute, with bursts."""
MULTI_TENANT_FACTOR = 8
"""Multiplies the limits above when there are several tenants, because Slack limits each workspace separately."""
MAX_UPDATES, UPDATE_WINDOW_SECONDS = 24, 60.0
"""An ordinary edit waits while its workspace has had this many edits within the window."""
KEPT_FOR_CHANNELS, KEPT_FOR_RECEIPTS = 18, 8
"""The rest of the fifty edits a minute that Slack promises. They are enough for a vote of a typical committee."""
MAKE_WAY_SECONDS = 2.0
"""The head start that urgent edits have over others."""
SLOW_CARD_SECONDS = 5.0
"""The interval between edits of a channel's message while edits are scarce and receipts are being sent."""
PRIORITY_SECONDS = 10.0
"""How long after someone acts their messages have priority."""
CARD_SECONDS = 1.25
"""The minimum interval between updates of one card, which gives just under fifty a minute."""
BUSY_COMMANDS_PER_SECOND, BUSY_IN_FLIGHT = 150, 8
"""The app counts as busy above this rate of commands, or with this many in flight."""
LULL_SECONDS = 0.5
"""While the app is busy, delivery waits this long for a lull and then sends one message at a time."""
MIN_IDLE_SECONDS = 0.01
HELD_BACK_SECONDS = 0.05
"""While a channel is held back, the least time between a claim that found nothing and the next one."""

ABSENT_SECONDS = 3600.0
"""How long to postpone a message for a workspace without the app. Reinstalling releases it at once."""
RECHECK_SECONDS = 60.0
"""How long to postpone an email while a single bot token is revoked."""


class Priority(Enum):
    URGENT = auto()
    """A receipt, or an edit that hides words. It waits only if Slack says so."""
    CHANNEL = auto()
    OTHER = auto()


def reserve_edit(recent: RecentEdits, now: float, ident: str, priority: Priority) -> tuple[RecentEdits, float]:
    """Count an edit and return 0 if it can be made now. Otherwise return the seconds until there may be room for it."""
    made_at = tuple(at for at in recent.made_at if now - UPDATE_WINDOW_SECONDS < at <= now)
    edited_at = {other: at for other, at in recent.edited_at.items() if 0 <= now - at < SLOW_CARD_SECONDS}
    ready_at = _find_ready_time(replace(recent, made_at=made_at, edited_at=edited_at), ident, priority, now)
    if ready_at > now:
        return recent, MAKE_WAY_SECONDS if priority is Priority.CHANNEL else ready_at - now
    counted = replace(
        recent,
        made_at=(*made_at[-_count_promised() :], now),  # It only matters that receipts are past the limit, not how far.
        edited_at={**edited_at, ident: now},
        urgent_at=now if priority is Priority.URGENT else recent.urgent_at,
        channel_at=now if priority is Priority.CHANNEL else recent.channel_at,
    )
    return counted, 0.0


def pause_edits(recent: RecentEdits, now: float, seconds: float) -> RecentEdits:
    """Stop all edits, because Slack has refused one."""
    return replace(recent, paused_at=now, paused_until=now + seconds)


def _count_promised() -> int:
    return MAX_UPDATES + KEPT_FOR_CHANNELS + KEPT_FOR_RECEIPTS


def _find_ready_time(recent: RecentEdits, ident: str, priority: Priority, now: float) -> float:
    paused_until = recent.paused_until if recent.paused_at <= now else 0.0  # The clock may have gone back.
    if priority is Priority.URGENT:
        return paused_until
    if priority is Priority.CHANNEL:
        free_at = _find_channel_time(recent, ident, now)
    else:
        free_at = _find_free_time(recent.made_at, MAX_UPDATES)
    return max(paused_until + MAKE_WAY_SECONDS, free_at)


def _find_channel_time(recent: RecentEdits, ident: str, now: float) -> float:
    if len(recent.made_at) > _count_promised():
        # Receipts have gone past the limit. Waiting for room would freeze a card until a minute after the last one.
        return recent.channel_at + SLOW_CARD_SECONDS if recent.channel_at <= now else 0.0
    if not 0 <= now - recent.urgent_at < MAKE_WAY_SECONDS:
        return _find_free_time(recent.made_at, _count_promised())
    return _find_free_time(recent.made_at, MAX_UPDATES + (0 if ident in recent.edited_at else KEPT_FOR_CHANNELS))


def _find_free_time(times: Sequence[float], limit: int) -> float:
    """Return when fewer than `limit` of these sorted times will be within the window."""
    return times[-limit] + UPDATE_WINDOW_SECONDS if len(times) >= limit else 0.0


@dataclass(slots=True)
class EditLimit:
    """Shares out the edits of each workspace. The database has the count, so it covers every process.

    Slack limits each method separately, so new messages never wait for this.
    """

    store: Store
    _turns: dict[str, dict[str, float]] = field(default_factory=lambda: defaultdict(dict))
    """When each ordinary edit that this process delayed comes back, by workspace and message.

    They are spread out, because each attempt renders the message. A turn reserves nothing.
    """

    async def reserve(self, team: str, ident: str, priority: Priority) -> float:
        """Count an edit and return 0 if it can be made now. Otherwise return the seconds until it should ask again."""

        def change(before: RecentEdits, now: float) -> tuple[RecentEdits, tuple[RecentEdits, float, float]]:
            after, wait = reserve_edit(before, now, ident, priority)
            return after, (after, now, wait)

        recent, now, wait = await self.store.change_edits(team, change)
        if not wait:
            self.cancel(team, ident)
        elif priority is Priority.OTHER and wait > MAKE_WAY_SECONDS:
            turns = self._turns[team] = {other: at for other, at in self._turns[team].items() if at > now}
            planned = sorted([*(at for at in recent.made_at if at <= now), *turns.values()])
            return max(wait, turns.setdefault(ident, _find_free_time(planned, MAX_UPDATES)) - now)
        return wait

    def cancel(self, team: str, ident: str) -> None:
        self._turns[team].pop(ident, None)

    async def pause(self, team: str, seconds: float) -> None:
        await self.store.change_edits(team, lambda recent, now: (pause_edits(recent, now, seconds), None))


@dataclass(slots=True)
class RateLimiter:
    """Paces one process's claims. The token bucket is in the database, so all processes share it.

    `ending` returns True during shutdown, which cuts waits short. `many` is set when there are several tenants.
    """

    store: Store
    ending: Callable[[], bool]
    many: bool = False
    _channel_ready_at: list[float] = field(default_factory=list)
    _owed_tokens: int = 0
    _last_sample: tuple[float, int] = (0.0, 0)
    _high_rate: bool = False

    @property
    def _multiplier(self) -> int:
        return MULTI_TENANT_FACTOR if self.many else 1

    async def capacity(self, under_way: int) -> int:
        """Return how many messages may be claimed now, given that `under_way` are already in flight."""
        at_once = 1 if await self._wait_for_lull() else MAX_IN_FLIGHT * self._multiplier
        return max(0, at_once - under_way)

    async def claim(
        self, limit: int, lease_seconds: int, redraws: int, meeting_redraws: int
    ) -> list[OutboxMessage] | None:
        """Claim messages as `Store.claim` does, but no more than there are tokens. Return None if there is no token."""
        owed, self._owed_tokens = self._owed_tokens, 0
        rate, size = MESSAGES_PER_SECOND * self._multiplier, MAX_BURST * self._multiplier
        bucket = TokenBucket(per_second=rate, size=size, owed=owed)
        try:
            return await self.store.claim(limit, None, lease_seconds, redraws, meeting_redraws, bucket=bucket)
        except NoTokensError:
            return None

    def spend_tokens(self, count: int) -> None:
        """Spend tokens with the next claim, or give them back. A redraw spends one only if it is an edit."""
        self._owed_tokens += count

    async def wait_for_token(self) -> None:
        """Wait for as long as one token takes to refill."""
        await asyncio.sleep(max(MIN_IDLE_SECONDS, 1 / (MESSAGES_PER_SECOND * self._multiplier)))

    def wake_after(self, seconds: float) -> None:
        """Note that a channel is held back for `seconds`, so that the delivery loop wakes when it is free."""
        self._channel_ready_at.append(asyncio.get_running_loop().time() + seconds)

    def idle_seconds(self) -> float:
        """Return how long to wait for new messages: until a held-back channel is free, and at most a second."""
        now = asyncio.get_running_loop().time()
        self._channel_ready_at = [until for until in self._channel_ready_at if until > now]
        return max(MIN_IDLE_SECONDS, min([1.0, *(until - now for until in self._channel_ready_at)]))

    async def wait_for_messages(self) -> None:
        """Wait until there may be something to claim.

        Every vote wakes delivery, even if its messages are held back. Without a pause, each would cost an empty claim.
        """
        seconds = self.idle_seconds()
        pause = min(seconds, HELD_BACK_SECONDS) if self._channel_ready_at else 0.0
        await asyncio.sleep(pause)
        await self.store.wait_for_messages(seconds - pause)

    async def _wait_for_lull(self) -> bool:
        """Wait up to `LULL_SECONDS` while the app is busy. Returns True if it is still busy, or is shutting down."""
        loop = asyncio.get_running_loop()
        until = loop.time() + LULL_SECONDS
        while loop.time() < until and not self.ending():
            if not self._busy(loop.time()):
                return False
            await asyncio.sleep(LULL_SECONDS / 10)
        return True

    def _busy(self, now: float) -> bool:
        """Return whether the app is busy. The rate is sampled over an interval, as any one instant may be quiet."""
        since, before = self._last_sample
        if now - since >= LULL_SECONDS / 2:
            self._high_rate = self.store.acts - before > BUSY_COMMANDS_PER_SECOND * min(now - since, LULL_SECONDS)
            self._last_sample = (now, self.store.acts)
        return self._high_rate or self.store.under_way >= BUSY_IN_FLIGHT


def add_hidden_parts(content_hash: str, message: OutboxMessage, about: object) -> str:
    """Extend a message's hash with one of what it hides, so that a later edit can tell whether that has changed."""
    hidden: list[str] = []
    if isinstance(about, MeetingBrief):
        hidden = sorted(entry.item.id for entry in about.items if entry.is_withheld or is_confidential(entry))
    elif isinstance(about, DecisionBrief) and about.decision.confidential is not None:
        hidden = [message.decision or ""]
    elif isinstance(about, CurrentData) and about.public.get("confidential"):
        hidden = [message.id]
    return f"{content_hash}:{sha256(' '.join(hidden).encode()).hexdigest()[:8]}" if hidden else content_hash


def may_show_confidential(message: OutboxMessage, about: object) -> bool:
    """Return whether a private message was last written before its subject, or part of it, became confidential."""
    is_private = bool(message.sent_ts) and message.to[0] not in "CG"
    return is_private and _hides_more(message, add_hidden_parts("", message, about))


def has_same_content(message: OutboxMessage, new_hash: str) -> bool:
    return new_hash.partition(":")[0] == message.sent_hash.partition(":")[0]


def choose_priority(message: OutboxMessage, new_hash: str, *, has_just_acted: bool) -> Priority:
    """Rank an edit. A receipt takes the place of a request, or else shows its reader what they have just done."""
    is_receipt = not message.sent_hash or (has_just_acted and message.redraw != Redraw.OTHERS)
    if is_receipt or hides_words(message, new_hash):
        return Priority.URGENT
    return Priority.CHANNEL if message.to[0] in "CG" else Priority.OTHER


def hides_words(message: OutboxMessage, new_hash: str) -> bool:
    """Return whether an edit takes confidential or erased words out of Slack."""
    if new_hash == WITHHELD or (AFTER_ERASURE in message.data and message.turn != Turn.ORDINARY):
        return True
    return _hides_more(message, new_hash)


def _hides_more(message: OutboxMessage, new_hash: str) -> bool:
    return new_hash.partition(":")[2] not in ("", message.sent_hash.partition(":")[2])


@dataclass(slots=True)
class Hold:
    """Tracks Slack's rate limits in one workspace, to decide when all its delivery must pause."""

    _until: dict[str, float] = field(default_factory=dict)
    _all_until: float = 0.0
    _uninstalled_until: float = 0.0

    def record_rate_limit(self, to: str, seconds: float) -> None:
        """Record a rate limit on one recipient.

        If another is still limited, assume it applies to the whole workspace.
        """
        now = asyncio.get_running_loop().time()
        self._until = {recipient: until for recipient, until in self._until.items() if until > now}
        if self._until.keys() - {to}:
            self.pause(seconds)
        self._until[to] = now + seconds

    def pause(self, seconds: float) -> None:
        """Pause all delivery to the workspace."""
        self._all_until = max(self._all_until, asyncio.get_running_loop().time() + seconds)

    def record_uninstalled(self, seconds: float) -> None:
        """Stop email too. Unlike a rate limit or an outage, this means that the workspace has removed the app."""
        self._uninstalled_until = asyncio.get_running_loop().time() + seconds

    @property
    def is_uninstalled(self) -> bool:
        return asyncio.get_running_loop().time() < self._uninstalled_until

    @property
    def seconds(self) -> float:
        """The time left in the workspace's pause, or 0 if there is none."""
        return max(0.0, self._all_until - asyncio.get_running_loop().time())


@dataclass(slots=True)
class Gate:
    """One `Hold` per tenant. `accounts` is None with a single bot token, and then one hold covers everything."""

    accounts: Accounts | None = None
    _holds: dict[str, Hold] = field(default_factory=dict)

    def hold(self, team: str) -> Hold:
        """Return the workspace's hold."""
        return self._holds.setdefault("" if self.accounts is None else team, Hold())

    @property
    def seconds(self) -> float:
        """The time for which the whole delivery loop should pause. Always 0 with several tenants."""
        return self.hold("").seconds if self.accounts is None else 0.0

    async def check_pause(self, team: str) -> tuple[float, str] | None:
        """Return `(seconds, reason)` if this tenant's messages must be postponed, otherwise None."""
        if self.accounts is None:
            return None
        if held := self.hold(team).seconds:
            return held, "held back"
        return await self.check_installed(team)

    async def check_installed(self, team: str) -> tuple[float, str] | None:
        """Like `check_pause`, for an email. Only the removal of the app stops that."""
        if self.accounts is None:
            return (RECHECK_SECONDS, ABSENT) if self.hold(team).is_uninstalled else None
        try:
            await self.accounts.of(team)
        except AbsentError:
            return ABSENT_SECONDS, ABSENT
        return None
