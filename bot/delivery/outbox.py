"""Carries what the outbox owes to Slack: renders late, sends, looks before it repeats, and settles or postpones."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from weakref import WeakValueDictionary

import structlog
from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_client import AsyncWebClient

from bot.clock import Clock
from bot.delivery.facts import facts_of
from bot.delivery.gate import Gate
from bot.delivery.guests import DOORS, carry_guest
from bot.delivery.mailing import Mail
from bot.delivery.rate_limit import CARD_SECONDS, JUST_NOW_SECONDS, RateLimiter
from bot.delivery.retries import RetryPolicy
from bot.delivery.sending import Lease, Sender, TooLateError
from bot.delivery.uploading import SEEN_SECONDS, NotDrawnError, SeenLaterError, Uploads
from bot.services.common.files import FILE
from bot.services.minutes.copies import LETTER
from bot.services.reminders.digests import CarryOver, DigestBrief, carry_over, digest_query
from bot.services.reminders.notices import Way, WayQuery, put_off, way_of
from bot.services.reminders.notification_policy import WEIGHT, Weight
from bot.services.reminders.reasons import occasion
from bot.tenant import TEAM
from bot.text import tongues
from bot.views.messages import render
from storage.facts import Act, OutboxMessage
from storage.store import Store

log = structlog.get_logger(__name__)

LEASE_SECONDS = 30
"""For so long a message is one program's to send: half of it until it is sent, half of it for the call itself."""
CHANNEL_PACE_SECONDS = 1.0
"""Between two messages in one conversation, a direct one too. 0: no pace is kept at all."""
AGAIN_SECONDS = 1.0
HELD_SECONDS = 0.25


@dataclass(slots=True)
class Delivery:
    """One loop a process. Correctness rests on the outbox rows, not on there being only one."""

    store: Store
    client: AsyncWebClient
    clock: Clock
    history: bool = True
    reasons: bool = False
    """Puts into a message's metadata why it goes out. Everybody in a workspace can read that: for a rehearsal only."""
    gate: Gate = field(default_factory=Gate)
    uploads: Uploads = field(init=False)
    mail: Mail = field(init=False)
    _sender: Sender = field(init=False)
    _unsent: RetryPolicy = field(init=False)
    _pace: RateLimiter = field(init=False)
    _tasks: set[asyncio.Task[None]] = field(default_factory=set)
    _last: WeakValueDictionary[str, asyncio.Task[None]] = field(default_factory=WeakValueDictionary)
    _claiming: bool = False
    _ending: bool = False
    carried: int = 0
    round_at: float = field(default_factory=lambda: asyncio.get_running_loop().time())
    """When the last round began, by the loop's clock."""

    def __post_init__(self) -> None:
        self._sender = Sender(self.client, self.history)
        self.uploads = Uploads(self.store, self._sender)
        self.mail = Mail(self.store, self.clock)
        self._unsent = RetryPolicy(self.store, self.clock, self.gate)
        self._pace = RateLimiter(self.store, lambda: self._ending, many=self.gate.accounts is not None)

    @property
    def under_way(self) -> bool:
        """Whether anything is being sent, or taken up to be sent."""
        return self._claiming or bool(self._tasks)

    async def run(self) -> None:
        """Deliver until `stop`; a parcel that fails never holds up the others, and no lost database ends it."""
        while not self._ending:
            self.round_at = asyncio.get_running_loop().time()
            try:
                await self._round()
            except Exception as error:  # noqa: BLE001  what is owed is kept; the next round asks for it again
                log.warning("outbox out of reach", trouble=type(error).__name__)
                await asyncio.sleep(AGAIN_SECONDS)

    async def _round(self) -> None:
        if held := self.gate.seconds:
            await asyncio.sleep(min(held, HELD_SECONDS))
            return
        room = await self._pace.room(len(self._tasks))
        until = asyncio.get_running_loop().time() + LEASE_SECONDS / 2  # half of it for the last call itself
        parcels = await self._claim(room) if room else []
        self._pace.took(len(parcels))
        for parcel in parcels:
            self.carried += 1
            task = self._last[parcel.id] = asyncio.create_task(self._deliver(parcel, until, self._last.get(parcel.id)))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)
        if not room:
            await self._pace.refill()
        elif not parcels and self._tasks:
            await asyncio.wait(self._tasks, timeout=0.25, return_when=asyncio.FIRST_COMPLETED)
        elif not parcels:
            await self.store.wait_for_post(self._pace.idle_seconds())

    async def _claim(self, room: int) -> list[OutboxMessage]:
        self._claiming = True
        try:
            return await self.store.claim(room, None, LEASE_SECONDS)
        finally:
            self._claiming = False

    async def stop(self, carrier: asyncio.Task[None], seconds: float) -> None:
        """Claim nothing more; let `carrier` (which runs `run`) and what is being sent end, for `seconds` at most.

        What was sent and not settled by then is looked for after the lease, as after a crash.
        """
        self._ending = True
        self.store.wake()
        await asyncio.wait({carrier}, timeout=seconds)
        carrier.cancel()
        if self._tasks:
            await asyncio.wait(set(self._tasks), timeout=seconds)
        left = {carrier, *self._tasks}
        for task in left:
            task.cancel()
        await asyncio.gather(*left, return_exceptions=True)

    async def _deliver(self, parcel: OutboxMessage, until: float, earlier: asyncio.Task[None] | None = None) -> None:
        """Nothing here ends a parcel but Slack's own word, or a fault of ours in drawing it."""
        TEAM.set(parcel.team)
        if earlier is not None:  # a clock that leaps ends the lease of a try that is still on its way
            await asyncio.wait({earlier})
        try:
            if parcel.kind == LETTER:
                await self.mail.carry(parcel, self._lease(parcel, until))
            elif (shut := await self.gate.shut(parcel.team)) is not None:
                later = self.clock.now() + timedelta(seconds=shut[0])
                await self.store.postpone(parcel, later, shut[1], unsent=True)
            elif not await self._makes_way(parcel) and not await self._kept_back(parcel):
                await self._carry(parcel, until)
        except Exception as error:  # noqa: BLE001  the database is away: the lease ends, and the parcel comes up again
            log.warning("parcel left", kind=parcel.kind, parcel=parcel.id, trouble=type(error).__name__)

    async def _makes_way(self, parcel: OutboxMessage) -> bool:
        """Whether it is to be drawn anew only later: Slack allows that less often than new messages."""
        if not parcel.sent_ts or not CHANNEL_PACE_SECONDS:
            return False
        first = parcel.to[0] in "CG" or self.store.lately.within(parcel.to, JUST_NOW_SECONDS)
        wait = self._pace.redraw_in(parcel.id, parcel.team, first=first)
        if wait:
            await self.store.postpone(parcel, self.clock.now() + timedelta(seconds=wait), "makes way", unsent=True)
        return wait > 0

    async def _carry(self, parcel: OutboxMessage, until: float) -> None:
        pace = CARD_SECONDS if CHANNEL_PACE_SECONDS and parcel.sent_ts else CHANNEL_PACE_SECONDS
        if parcel.kind in DOORS or parcel.kind == FILE:
            await self._through(parcel, pace, self._lease(parcel, until))
            return
        try:
            about, language = await facts_of(self.store, parcel)
            if isinstance(about, DigestBrief) and about.overtaken and not parcel.sent_ts:
                about = await self._carried_over(parcel, about)
            message = render(parcel.kind, about, parcel.data, tongues(language), again=bool(parcel.sent_ts))
        except Exception as error:
            from bot.delivery.trouble import in_plain_words  # noqa: PLC0415  what goes well never loads it

            if in_plain_words(error) is not None:
                raise
            await self._unsent.faulty(parcel, error)
            return
        if message is None:
            await self.store.settle(parcel, parcel.sent_channel, parcel.sent_ts)
            return
        why = occasion(parcel, about) if self.reasons else {}
        try:
            channel, ts = await self._sender.send(parcel, message, why, self._lease(parcel, until))
        except TooLateError:
            log.warning("held up; another program has it", kind=parcel.kind, parcel=parcel.id)
        except SlackApiError as error:
            await self._unsent.refused(parcel, error, pace)
        except Exception as error:  # noqa: BLE001  the SDK stumbles over half an answer in ways of its own
            await self._unsent.no_answer(parcel, error, pace)
        else:
            self._unsent.taken()
            await self.store.settle(parcel, channel, ts, self._rest(pace))

    def _lease(self, parcel: OutboxMessage, until: float) -> Lease:
        async def renew() -> bool:
            return await self.store.renew(parcel, self.clock.now(), LEASE_SECONDS)

        return Lease(until, LEASE_SECONDS / 2, renew)

    async def _carried_over(self, parcel: OutboxMessage, about: DigestBrief) -> DigestBrief:
        """Too late for the day, or people sleep: what it would have told stands in the next digest, and not here."""
        if about.lines:
            query = digest_query(Act(team=parcel.team, person=parcel.to, request="", via="delivery"), parcel.data)
            await self.store.run(carry_over, CarryOver(act=query.act, day=query.day, first=query.first))
        return replace(about, lines=())

    async def _through(self, parcel: OutboxMessage, pace: float, lease: Lease) -> None:
        """No message that is drawn: somebody's way into a channel, or out of it; or a file."""
        where = ("", "")
        try:
            if parcel.kind == FILE:
                where = await self.uploads.carry(parcel, lease)
            else:
                await carry_guest(self.store, self.client, parcel)
        except TooLateError:
            log.warning("held up; another program has it", kind=parcel.kind, parcel=parcel.id)
        except SeenLaterError:
            later = self.clock.now() + timedelta(seconds=SEEN_SECONDS)
            await self.store.postpone(parcel, later, "to be seen", self._rest(pace))
        except NotDrawnError as error:
            await self._unsent.faulty(parcel, error)
        except SlackApiError as error:
            await self._unsent.refused(parcel, error, pace)
        except Exception as error:  # noqa: BLE001  as above
            await self._unsent.no_answer(parcel, error, pace)
        else:
            await self.store.settle(parcel, *where, self._rest(pace))

    def _rest(self, pace: float) -> datetime | None:
        """Until when nobody, here or in another program, sends anything more into the same conversation."""
        if not pace:
            return None
        self._pace.rest(pace)
        return self.clock.now() + timedelta(seconds=pace)

    async def _kept_back(self, parcel: OutboxMessage) -> bool:
        """Whether its reader wants to be sent less; it is settled then, and may stand in the next morning's message."""
        if parcel.sent_ts or parcel.to[0] in "CG" or WEIGHT.get(parcel.kind, Weight.ALWAYS) is Weight.ALWAYS:
            return False
        act = Act(team=parcel.team, person=parcel.to, request="", via="delivery")
        meeting = str(parcel.data.get("meeting", ""))
        about = {"body": parcel.body or "", "decision": parcel.decision or "", "meeting": meeting}
        query = WayQuery(act=act, kind=parcel.kind, **about)
        way = await self.store.read(way_of, query)
        if way is Way.SENT or (way is Way.IN_THE_MORNING and not await self.store.run(put_off, query)):
            return False
        await self.store.settle(parcel, "", "")
        return True
