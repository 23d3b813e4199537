"""The delivery loop: claims outbox messages, renders them from current data, sends them and records the outcome."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import NamedTuple
from weakref import WeakValueDictionary

import structlog
from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_client import AsyncWebClient

from bot.delivery.mailing import EMAILED_AFTER_CHANGE, MailDelivery, MemberMail, is_first_send
from bot.delivery.rate_limits import (
    CARD_SECONDS,
    MAX_IN_FLIGHT,
    MAX_MEETING_REDRAWS_IN_FLIGHT,
    MAX_REDRAWS_IN_FLIGHT,
    PRIORITY_SECONDS,
    EditLimit,
    Gate,
    Priority,
    RateLimiter,
    add_hidden_parts,
    choose_priority,
    has_same_content,
    may_show_confidential,
)
from bot.delivery.retries import RetryPolicy
from bot.delivery.sending import (
    GUEST_KINDS,
    Audiences,
    CardLinks,
    Lease,
    Sender,
    TooLateError,
    hash_message,
    invite_or_remove_guest,
    recall_files,
)
from bot.delivery.slack_client import is_edit_rate_limited, is_rate_limited, is_retryable, seconds_to_wait
from bot.delivery.uploading import SEEN_SECONDS, NotDrawnError, SeenLaterError, Uploads
from bot.message_loading import SharedRead, has_subject, load_message_data, share_reads
from bot.runtime.clock import Clock
from bot.runtime.tenant import TEAM
from bot.services.bodies.languages import Audience
from bot.services.minutes.copies import LETTER
from bot.services.reminders.calendars import EMAILED
from bot.services.reminders.digests import CarryOver, DigestBrief, carry_over, digest_query
from bot.services.reminders.emails import TO_OLD_ADDRESS
from bot.services.reminders.message_reasons import occasion
from bot.services.reminders.preferences import Way, WayQuery, put_off, way_of
from bot.services.reminders.reminders import ReminderQuery, needs_plan, plan_reminder
from bot.services.reminders.repeated_requests import (
    RepeatQuery,
    find_message_to_replace,
    find_proxy_request,
    is_new_receipt,
    is_scheduled_reminder,
    repeats_request,
)
from bot.services.restore.holds import GateQuery, pass_gate
from bot.services.shared_writes.files import FILE, RECALL
from bot.text import tongues
from bot.views.bodies.erasure import render_cleared
from bot.views.components.blocks import Message
from bot.views.confidential_messages import render_finished, render_to_keep
from bot.views.decisions.layout import render_withheld
from bot.views.duties.digests import list_offered_tasks
from bot.views.messages import render
from bot.views.notifications import finish_message
from storage.facts import Act, OutboxMessage
from storage.facts.acts import TASKS, WITHHELD, Redraw
from storage.message_kinds import get_weight, has_trait
from storage.message_traits import Restore, Weight
from storage.proof.erasing import AFTER_ERASURE
from storage.store import Store

log = structlog.get_logger(__name__)

HOLD_RECHECK = timedelta(minutes=1)
LEASE_SECONDS = 30
"""The length of a lease. A send must start in the first half, which leaves the second half for the call itself."""
CHANNEL_PACE_SECONDS = 1.0
"""The minimum interval between messages in a channel or DM. 0 turns this off, and the limit on updates too."""
ERROR_PAUSE_SECONDS = 1.0
HELD_SECONDS = 0.25
SHARING_SECONDS = 0.25
"""The longest that a claim waits for the new messages about a meeting that are being sent."""


class _Rendered(NamedTuple):
    message: Message
    hash: str
    why: Mapping[str, object]
    thread: str = ""
    tasks: tuple[str, ...] = ()
    """The tasks that a digest has buttons for."""


@dataclass(slots=True)
class Delivery:
    """One process's delivery loop. Leases on the outbox rows make it safe to run in several processes at once."""

    store: Store
    client: AsyncWebClient
    clock: Clock
    history: bool = True
    reasons: bool = False
    """Adds the reason for each message to its metadata.

    Anyone in the workspace can read that, so it is for the demo.
    """
    gate: Gate = field(default_factory=Gate)
    uploads: Uploads = field(init=False)
    mail: MailDelivery = field(init=False)
    card_links: CardLinks = field(init=False)
    _member_mail: MemberMail = field(init=False)
    _email_turn: asyncio.Lock = field(default_factory=asyncio.Lock, init=False)
    _emails: set[asyncio.Task[None]] = field(default_factory=set, init=False)
    """The tasks that turned out to be emails. They wait their turn without taking a place from a Slack message."""
    _files: set[asyncio.Task[None]] = field(default_factory=set, init=False)
    """The tasks that deliver files. One can take minutes, so they take no place from other messages either."""
    _redraws: set[asyncio.Task[None]] = field(default_factory=set, init=False)
    _sharing: set[asyncio.Task[None]] = field(default_factory=set, init=False)
    """The tasks of the last claim that send new messages about a meeting."""
    _audiences: Audiences = field(default_factory=Audiences, init=False)
    _sender: Sender = field(init=False)
    _retries: RetryPolicy = field(init=False)
    _limiter: RateLimiter = field(init=False)
    _edits: EditLimit = field(init=False)
    _tasks: set[asyncio.Task[None]] = field(default_factory=set)
    _last: WeakValueDictionary[str, asyncio.Task[None]] = field(default_factory=WeakValueDictionary)
    """The latest attempt at each message, by message ID, while it is in flight."""
    _claiming: bool = False
    _ending: bool = False
    carried: int = 0
    round_at: float = field(default_factory=lambda: asyncio.get_running_loop().time())
    """When the last iteration began, by the event loop's clock."""

    def __post_init__(self) -> None:
        self._sender = Sender(self.client, self.history, self.store.linked_accounts.get_cached)
        self.uploads = Uploads(self.store, self._sender)
        self.card_links = CardLinks(self.store, self.client, self._last)
        self.mail = MailDelivery(self.store, self.clock)
        self._member_mail = MemberMail(self.store, self.clock)
        self._retries = RetryPolicy(self.store, self.clock, self.gate)
        self._limiter = RateLimiter(self.store, lambda: self._ending, many=self.gate.accounts is not None)
        self._edits = EditLimit(self.store)

    @property
    def under_way(self) -> bool:
        """Whether any message is being claimed or sent."""
        return self._claiming or bool(self._tasks)

    async def run(self) -> None:
        """Deliver until `stop` is called.

        A failed message never blocks others, and the loop survives a database outage.
        """
        while not self._ending:
            self.round_at = asyncio.get_running_loop().time()
            try:
                await self._run_iteration()
            except Exception as error:  # noqa: BLE001  the messages stay in the outbox for the next iteration
                log.warning("outbox out of reach", trouble=type(error).__name__)
                await asyncio.sleep(ERROR_PAUSE_SECONDS)

    async def _run_iteration(self) -> None:
        if held := self.gate.seconds:
            if self.mail.server is not None:
                self._start(await self.store.claim_emails(MAX_IN_FLIGHT, LEASE_SECONDS), 0.0)
            await asyncio.sleep(min(held, HELD_SECONDS))
            return
        sharing, self._sharing = self._sharing - self._emails, set()
        if len(sharing) > 1:  # Places that come free together can share the next read.
            await asyncio.wait(sharing, timeout=SHARING_SECONDS)
        capacity = await self._limiter.capacity(self._count_places_taken())
        until = asyncio.get_running_loop().time() + LEASE_SECONDS / 2  # leave half for the last call
        in_flight = set(self._tasks)  # One that ends during the claim may have kept other messages from being claimed.
        claimed = await self._claim(capacity) if capacity else None
        self._start(claimed or [], until)
        if claimed is None:
            await self._limiter.wait_for_token()
        elif not claimed and (sending := in_flight - self._emails - self._files):
            await asyncio.wait(sending, timeout=0.25, return_when=asyncio.FIRST_COMPLETED)
        elif not claimed:
            await self._limiter.wait_for_messages()

    def _count_places_taken(self) -> int:
        sending = self._tasks - self._emails - self._files
        return len(sending - self._redraws) + min(len(sending & self._redraws), MAX_REDRAWS_IN_FLIGHT)

    def _start(self, claimed: list[OutboxMessage], until: float) -> None:
        reads = share_reads(self.store, claimed)
        for parcel in claimed:
            self.carried += 1
            attempt = self._deliver(parcel, until, self._last.get(parcel.id), reads.get(parcel.id))
            task = self._last[parcel.id] = asyncio.create_task(attempt)
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)
            if parcel.redraw:
                self._redraws.add(task)
                task.add_done_callback(self._redraws.discard)
            elif parcel.id in reads:
                self._sharing.add(task)
            if parcel.kind == FILE:
                self._files.add(task)
                task.add_done_callback(self._finish_file)

    def _finish_file(self, task: asyncio.Task[None]) -> None:
        self._files.discard(task)
        self.store.wake()  # The recipient's next message may have been waiting for it.

    async def _claim(self, limit: int) -> list[OutboxMessage] | None:
        self._claiming = True
        redraws = len(self._redraws - self._emails)
        of_meeting = MAX_MEETING_REDRAWS_IN_FLIGHT - redraws if limit > 1 else 0  # A busy app sends one at a time.
        try:
            return await self._limiter.claim(limit, LEASE_SECONDS, MAX_REDRAWS_IN_FLIGHT - redraws, of_meeting)
        finally:
            self._claiming = False

    async def stop(self, carrier: asyncio.Task[None], seconds: float) -> None:
        """Stop claiming. Wait up to `seconds` for `carrier`, the task running `run`, and as long again for sends.

        A message that was sent but not yet marked as sent is handled as after a crash: once its lease expires, the next
        sender searches Slack for it.
        """
        self._ending = True
        self.store.wake()
        await asyncio.wait({carrier}, timeout=seconds)
        carrier.cancel()
        if self._tasks:
            await asyncio.wait(set(self._tasks), timeout=seconds)
        remaining = {carrier, *self._tasks}
        for task in remaining:
            task.cancel()
        await asyncio.gather(*remaining, return_exceptions=True)

    async def _deliver(
        self,
        parcel: OutboxMessage,
        until: float,
        earlier: asyncio.Task[None] | None = None,
        shared: SharedRead | None = None,
    ) -> None:
        """Make one attempt at delivering a message, and record the outcome."""
        TEAM.set(parcel.team)
        if earlier is not None:  # a clock jump can expire the lease of an attempt that is still in flight
            await asyncio.wait({earlier})
        try:
            audience = await self._audiences.read(self.store, parcel)
            if await self._skip_redraw(parcel, audience) or await self._wait_for_hold(parcel, audience):
                return
            # The Slack client uses the cached links. News of a move must already name the person in the new way.
            await self.store.linked_accounts.load(parcel.team, fresh=parcel.kind == "address-changed")
            # Someone who now takes part by email still has the files that they were sent in Slack.
            if parcel.kind in (LETTER, TO_OLD_ADDRESS) or (audience.is_outside and parcel.kind != RECALL):
                await self._queue_email(parcel, audience.language, self._make_lease(parcel, until))
            elif parcel.sent_channel.startswith(EMAILED):  # Its reader has since moved to Slack.
                if is_first_send(parcel):
                    await self._render_and_send(replace(parcel, sent_channel="", sent_ts=""), until, audience, shared)
                else:
                    await self.store.mark_sent(parcel, parcel.sent_channel, parcel.sent_ts)
            elif (pause := await self.gate.check_pause(parcel.team)) is not None:
                later = self.clock.now() + timedelta(seconds=pause[0])
                await self.store.postpone(parcel, later, pause[1], unsent=True)
            elif await self._confirm_in_request(parcel, audience):
                await self.store.mark_sent(parcel, "", "")
            elif not (await self._withhold(parcel, is_retry=parcel.attempts > 1) or await self._suppress(parcel)):
                await self._render_and_send(await self._place_receipt(parcel), until, audience, shared)
        except Exception as error:  # noqa: BLE001  e.g. the database is down; it is retried when the lease expires
            log.warning("parcel left", kind=parcel.kind, parcel=parcel.id, trouble=type(error).__name__)

    async def _skip_redraw(self, parcel: OutboxMessage, audience: Audience) -> bool:
        """Mark a redraw as sent if its reader takes part by email and needs no new one. Return whether it was."""
        if is_skipped := bool(audience.is_outside and parcel.redraw and parcel.kind not in EMAILED_AFTER_CHANGE):
            await self.store.mark_sent(parcel, parcel.sent_channel, parcel.sent_ts)
        return is_skipped

    async def _wait_for_hold(self, parcel: OutboxMessage, audience: Audience) -> bool:
        """Put off a new message about a committee that is on hold after a restore, and return whether it was.

        An edit in Slack is sent, because that is how a message is corrected, hidden or erased.
        """
        if (
            not parcel.body
            or has_trait(parcel.kind, Restore.NEVER_PAUSED)
            or (parcel.sent_ts and not audience.is_outside)
        ):
            return False
        query = GateQuery(act=Act(team=parcel.team, person=parcel.to, via="delivery"), ids=[parcel.body])
        if (await pass_gate(self.store, query)).pause is None:
            return False
        await self.store.postpone(parcel, self.clock.now() + HOLD_RECHECK, "on hold after a restore", unsent=True)
        return True

    async def _confirm_in_request(self, parcel: OutboxMessage, audience: Audience) -> bool:
        """Show a proxy vote in its request, and return whether that worked. Only an edit reveals a deleted request."""
        if parcel.kind != "proxy-receipt" or parcel.sent_ts or parcel.data.get("stands") is False:
            return False
        act = Act(team=parcel.team, person="", request="", via="delivery")
        request = await self.store.read(find_proxy_request, RepeatQuery(act=act, message=parcel))
        if request is None:
            return False
        try:
            rendered = await self._render(request, audience)
            if rendered is None or await self._reserve_edit(request, Priority.URGENT):
                return False
            return await self._sender.update(request.sent_channel, request.sent_ts, rendered.message)
        except Exception as error:  # noqa: BLE001  a second confirmation is better than none
            log.warning("request not updated", parcel=request.id, trouble=type(error).__name__)
            return False

    async def _place_receipt(self, parcel: OutboxMessage) -> OutboxMessage:
        """Let a receipt replace its request or the last receipt. Here it adds no work to casting the ballot."""
        if not is_new_receipt(parcel):
            return parcel
        act = Act(team=parcel.team, person="", request="", via="delivery")
        earlier = await self.store.read(find_message_to_replace, RepeatQuery(act=act, message=parcel))
        place = await self.store.take_place(parcel, earlier) if earlier else None
        return parcel if place is None else replace(parcel, sent_channel=place[0], sent_ts=place[1])

    async def _queue_email(self, parcel: OutboxMessage, language: str, lease: Lease) -> None:
        """Keep an email's lease while it waits for its turn, and until it is sent."""
        task = asyncio.current_task()
        assert task is not None  # noqa: S101  for the type checker
        self._emails.add(task)
        try:
            await lease.hold_during(self._send_email(parcel, language, lease))
        finally:
            self._emails.discard(task)
            self.store.wake()

    async def _send_email(self, parcel: OutboxMessage, language: str, lease: Lease) -> None:
        """Render and send one email at a time, so that none is out of date by the time it leaves."""
        async with self._email_turn:
            if self._ending:
                await self.store.postpone(parcel, self.clock.now(), "stopping", unsent=True)
            elif parcel.kind == LETTER:
                await self.mail.deliver(parcel, lease)
            elif (pause := await self.gate.check_installed(parcel.team)) is not None:
                later = self.clock.now() + timedelta(seconds=pause[0])
                await self.store.postpone(parcel, later, pause[1], unsent=True)
            elif not await self._suppress_email(parcel):
                await self._member_mail.deliver(parcel, language, lease, self.mail.server, self.uploads.site)

    async def _suppress_email(self, parcel: OutboxMessage) -> bool:
        """Apply the reader's settings to what is an edit in Slack too, because every email notifies."""
        if await self._withhold(parcel, is_retry=parcel.tried_at is not None):  # Waiting for a welcome is no failure.
            return True
        is_unread = is_first_send(parcel) or get_weight(parcel.kind) is Weight.NEWS
        return is_unread and await self._suppress(replace(parcel, sent_ts=""))

    async def _reserve_edit(self, parcel: OutboxMessage, priority: Priority) -> float:
        if not CHANNEL_PACE_SECONDS:
            return 0.0
        return await self._edits.reserve(parcel.team, parcel.id, priority)

    async def _throttle_update(self, parcel: OutboxMessage, rendered: _Rendered) -> bool:
        """Postpone an edit that is over the limit, and return whether it was."""
        if not parcel.sent_ts:
            return False
        has_just_acted = self.store.lately.within(parcel.to, PRIORITY_SECONDS)
        priority = choose_priority(parcel, rendered.hash, has_just_acted=has_just_acted)
        if wait := await self._reserve_edit(parcel, priority):
            # A card changes with every ballot, and comes back soon anyway.
            await self._delay_edit(parcel, wait, until_changed=priority is Priority.OTHER)
        return wait > 0

    async def _delay_edit(self, parcel: OutboxMessage, seconds: float, *, until_changed: bool = False) -> None:
        if not parcel.redraw:
            self._limiter.spend_tokens(-1)  # Leave its token for a new message.
        now = self.clock.now()
        await self.store.delay_edit(parcel, now + timedelta(seconds=seconds), now if until_changed else None)

    async def _render_and_send(
        self, parcel: OutboxMessage, until: float, audience: Audience, shared: SharedRead | None
    ) -> None:
        pace = CARD_SECONDS if CHANNEL_PACE_SECONDS and parcel.sent_ts else CHANNEL_PACE_SECONDS
        if parcel.kind == RECALL:
            await self._recall(parcel, audience.language)
            return
        if parcel.kind in GUEST_KINDS or parcel.kind == FILE:
            await self._deliver_file_or_guest(parcel, pace, self._make_lease(parcel, until))
            return
        try:
            rendered = await self._render(parcel, audience, shared)
        except Exception as error:
            from bot.delivery.slack_client import in_plain_words  # noqa: PLC0415  only needed after an error

            if in_plain_words(error) is not None:
                raise
            await self._retries.handle_render_error(parcel, error)
            return
        # An earlier attempt whose outcome is unknown may have changed what Slack shows.
        if rendered is None or (parcel.sent_ts and has_same_content(parcel, rendered.hash) and parcel.tried_at is None):
            self._edits.cancel(parcel.team, parcel.id)
            # Every ballot queues the card again, even a changed vote that leaves it as it was.
            pause = pace if parcel.kind == "card" and parcel.sent_ts and not parcel.redraw else 0.0
            await self.store.mark_sent(parcel, parcel.sent_channel, parcel.sent_ts, self._hold_channel(pause))
        elif not await self._throttle_update(parcel, rendered):
            await self._send(parcel, rendered, pace, self._make_lease(parcel, until))

    async def _render(
        self, parcel: OutboxMessage, audience: Audience, shared: SharedRead | None = None
    ) -> _Rendered | None:
        """Render a message from current data. Return None if there is nothing to send, or it must stay as it is."""
        if parcel.redraw and parcel.sent_hash == WITHHELD:
            return None
        # These can wait, so they come before the facts are read.
        link, thread = await self.card_links.find_link(parcel), await self.card_links.find_thread(parcel)
        about, language = await load_message_data(self.store, parcel, language=audience.language, shared=shared)
        if about is None and parcel.redraw == Redraw.OTHERS and has_subject(parcel):
            return await self._render_unseen(parcel, language)
        if isinstance(about, DigestBrief) and about.overtaken and not parcel.sent_ts:
            about = await self._carry_over_digest(parcel, about)
        languages = tuple(words.at(self.clock.now()).for_zones(audience.zones) for words in tongues(language))
        is_in_channel = parcel.sent_ts and parcel.to[0] in "CG"
        if is_in_channel and (withheld := render_withheld(parcel.kind, about, languages)):
            return _Rendered(withheld, WITHHELD, {})
        data = {name: value for name, value in parcel.data.items() if name != AFTER_ERASURE}
        if parcel.to[0] in "CG":
            message = render(parcel.kind, about, data, languages, again=bool(parcel.sent_ts))
        else:
            message = render_to_keep(replace(parcel, data=data), about, languages)
        if message is not None:
            message = finish_message(parcel.kind, about, message, link, languages)
        elif parcel.sent_ts and AFTER_ERASURE in parcel.data:
            message = render_cleared(languages)
        elif may_show_confidential(parcel, about):
            message = render_finished(languages)
        if message is None:
            return None
        tasks = list_offered_tasks(about) if isinstance(about, DigestBrief) else ()
        new_hash = add_hidden_parts(hash_message(message), parcel, about)
        return _Rendered(message, new_hash, occasion(parcel, about) if self.reasons else {}, thread, tasks)

    async def _render_unseen(self, parcel: OutboxMessage, language: str) -> _Rendered | None:
        """Leave a message whose reader can no longer see its subject, unless that has become confidential."""
        about, _ = await load_message_data(self.store, replace(parcel, redraw=Redraw.OWN), language=language)
        if not may_show_confidential(parcel, about):
            return None
        message = render_finished(tongues(language))
        return _Rendered(message, add_hidden_parts(hash_message(message), parcel, about), {})

    async def _send(self, parcel: OutboxMessage, rendered: _Rendered, pace: float, lease: Lease) -> None:
        if parcel.redraw:
            self._limiter.spend_tokens(1)
        try:
            channel, ts = await self._sender.send(parcel, rendered.message, rendered.why, lease, rendered.thread)
        except TooLateError:
            log.warning("held up; another program has it", kind=parcel.kind, parcel=parcel.id)
        except SlackApiError as error:
            if is_edit_rate_limited(error):
                await self._edits.pause(parcel.team, seconds_to_wait(error))
                await self._delay_edit(parcel, seconds_to_wait(error))
            else:
                await self._retries.handle_error_response(parcel, error, pace)
        except Exception as error:  # noqa: BLE001  the SDK raises assorted errors for a truncated response
            await self._retries.handle_no_response(parcel, error, pace)
        else:
            self._retries.record_success()
            if rendered.tasks:
                parcel = replace(parcel, data={**parcel.data, TASKS: rendered.tasks})
            sent = replace(parcel, sent_hash=rendered.hash)
            if not await self.store.mark_sent(sent, channel, ts, self._hold_channel(pace)):
                # The lease was lost during the call, so this may have overwritten another sender's newer words.
                await self.store.redraw_place(parcel, channel, ts)

    async def _recall(self, parcel: OutboxMessage, language: str) -> None:
        """Delete a sent file. It counts as an edit, so that recalling many leaves room for the cards of votes."""
        if wait := await self._reserve_edit(parcel, Priority.OTHER):
            await self._delay_edit(parcel, wait)
            return
        try:
            await recall_files(self._sender, parcel, language)
        except SlackApiError as error:
            # A limit or a bar on deleting files must not pause the workspace's messages.
            if is_rate_limited(error):
                await self._delay_edit(parcel, seconds_to_wait(error))
            elif is_retryable(error):
                await self._retries.handle_error_response(parcel, error, 0.0)
            else:
                await self._retries.give_up(parcel, error)
        except Exception as error:  # noqa: BLE001  the SDK raises assorted errors for a truncated response
            await self._retries.handle_no_response(parcel, error, 0.0)
        else:
            await self.store.mark_sent(parcel, "", "")

    def _make_lease(self, parcel: OutboxMessage, until: float) -> Lease:
        async def renew() -> bool:
            return await self.store.renew(parcel, self.clock.now(), LEASE_SECONDS)

        return Lease(until, LEASE_SECONDS / 2, renew)

    async def _carry_over_digest(self, parcel: OutboxMessage, about: DigestBrief) -> DigestBrief:
        """Move a digest's lines to the next digest, because it is now too late in the recipient's day."""
        if about.lines:
            query = digest_query(Act(team=parcel.team, person=parcel.to, request="", via="delivery"), parcel.data)
            await self.store.run(carry_over, CarryOver(act=query.act, day=query.day, first=query.first))
        return replace(about, lines=())

    async def _deliver_file_or_guest(self, parcel: OutboxMessage, pace: float, lease: Lease) -> None:
        """Deliver a message that has no view: a file upload, or a guest's invitation or removal."""
        location = ("", "")
        try:
            if parcel.kind == FILE:
                location = await self.uploads.deliver(parcel, lease)
            else:
                await invite_or_remove_guest(self.store, self.client, parcel)
        except TooLateError:
            log.warning("held up; another program has it", kind=parcel.kind, parcel=parcel.id)
        except SeenLaterError:
            later = self.clock.now() + timedelta(seconds=SEEN_SECONDS)
            await self.store.postpone(parcel, later, "to be seen", self._hold_channel(pace))
        except NotDrawnError as error:
            await self._retries.handle_render_error(parcel, error)
        except SlackApiError as error:
            await self._retries.handle_error_response(parcel, error, pace)
        except Exception as error:  # noqa: BLE001  the SDK raises assorted errors for a truncated response
            await self._retries.handle_no_response(parcel, error, pace)
        else:
            await self.store.mark_sent(parcel, *location, self._hold_channel(pace))

    def _hold_channel(self, pace: float) -> datetime | None:
        """Return the time until which no process may send to the same conversation, and plan to wake then."""
        if not pace:
            return None
        self._limiter.wake_after(pace)
        return self.clock.now() + timedelta(seconds=pace)

    async def _withhold(self, parcel: OutboxMessage, *, is_retry: bool) -> bool:
        """Drop a reminder that is out of date, or keep its retry for the morning. Return whether either was done."""
        if not needs_plan(parcel, is_retry=is_retry):
            return False
        act = Act(team=parcel.team, person="", request="", via="delivery")
        plan = await self.store.read(plan_reminder, ReminderQuery(act=act, message=parcel, is_retry=is_retry))
        if plan.is_stale:  # If it were marked as sent, a redraw in the meantime would make it a first attempt again.
            await self.store.dead_letter(parcel, "out of date")
        elif plan.wait_until is not None:
            await self.store.postpone(parcel, plan.wait_until, "quiet hours", unsent=True)
        return plan.is_stale or plan.wait_until is not None

    async def _suppress(self, parcel: OutboxMessage) -> bool:
        """Mark a message as sent if it repeats a request or its recipient does not want it. Return whether it was."""
        act = Act(team=parcel.team, person="", request="", via="delivery")
        if is_scheduled_reminder(parcel) and await self.store.read(
            repeats_request, RepeatQuery(act=act, message=parcel)
        ):
            await self.store.mark_sent(parcel, "", "")
            return True
        return await self._suppress_by_preference(parcel)

    async def _suppress_by_preference(self, parcel: OutboxMessage) -> bool:
        """Return whether the recipient's notification preferences suppress this message.

        If so, it is marked as sent, and may be added to their next morning's digest.
        """
        if parcel.sent_ts or parcel.to[0] in "CG" or get_weight(parcel.kind) is Weight.ALWAYS:
            return False
        act = Act(team=parcel.team, person=parcel.to, request="", via="delivery")
        meeting = str(parcel.data.get("meeting", ""))
        about = {"body": parcel.body or "", "decision": parcel.decision or "", "meeting": meeting}
        query = WayQuery(act=act, kind=parcel.kind, key=parcel.key, **about)
        way = await self.store.read(way_of, query)
        if way is Way.SENT or (way is Way.IN_THE_MORNING and not await self.store.run(put_off, query)):
            return False
        if way is Way.LEFT_TO_CHANNEL and not await self.card_links.is_in_channel(parcel):
            return False
        await self.store.mark_sent(parcel, "", "")
        return True
