"""The delivery loop: claims outbox messages, renders them from current data, sends them and records the outcome.

A redraw is an edit or nothing. It is rendered after every new message, and skipped if its hash equals the row's
`sent_hash`. It never posts a message that someone deleted. Unless the change is about its reader, it is rendered with
their current permissions. If Slack refuses an edit that hides words, the message is deleted, and posted again if it is
still needed.
"""

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import NamedTuple
from weakref import WeakValueDictionary

import structlog
from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_client import AsyncWebClient

from bot.delivery.channel_bookmarks import ChannelBookmarks
from bot.delivery.mailing import EMAILED_AFTER_CHANGE, MailDelivery, MemberMail, is_first_send
from bot.delivery.preferences import suppress_by_preference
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
    hides_words,
    may_show_confidential,
)
from bot.delivery.retries import RetryPolicy
from bot.delivery.sending import (
    GUEST_KINDS,
    Audiences,
    CardLinks,
    DeletedError,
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
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.documents.confidential_files import RecallFiles, recall_confidential_files
from bot.services.minutes.copies import LETTER
from bot.services.reminders.calendars import EMAILED
from bot.services.reminders.digests import CarryOver, DigestBrief, carry_over, digest_query
from bot.services.reminders.emails import TO_OLD_ADDRESS
from bot.services.reminders.message_reasons import occasion
from bot.services.reminders.reminders import ReminderQuery, needs_plan, plan_reminder
from bot.services.reminders.repeated_requests import (
    RepeatQuery,
    find_message_to_replace,
    find_proxy_request,
    is_new_receipt,
    is_scheduled_reminder,
    repeats_request,
)
from bot.services.reminders.standing_messages import is_needless, may_be_needless
from bot.services.restore.holds import GateQuery, pass_gate
from bot.services.results.status import PENDING
from bot.services.shared_writes.files import EXPIRY, FILE, RECALL
from bot.text import tongues
from bot.views.bodies.erasure import render_cleared
from bot.views.components.blocks import Message
from bot.views.confidential_messages import render_finished, render_to_keep
from bot.views.decisions.layout import render_withheld
from bot.views.duties.digests import list_offered_tasks
from bot.views.messages import render
from bot.views.notifications import finish_message
from storage.facts import Act, DecisionState, MinutesState, OutboxMessage
from storage.facts.acts import TASKS, WITHHELD, Redraw
from storage.message_kinds import get_weight, has_trait
from storage.message_traits import Edits, Restore, Weight
from storage.proof.erasing import AFTER_ERASURE
from storage.store import Store
lazy from bot.delivery.slack_client import in_plain_words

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
    is_needed: bool = False
    """It is about unfinished business, so it is posted again if it has to be deleted."""


def _is_still_needed(queued: OutboxMessage, about: object) -> bool:
    if not queued.sent_hash:  # It was to take another message's place, and has never been seen.
        return True
    if queued.reminder or has_trait(queued.kind, Edits.HISTORY) or isinstance(about, DigestBrief):
        return False
    if isinstance(about, DecisionBrief):
        return about.decision.state is DecisionState.OPEN or about.status.state in PENDING
    return not isinstance(about, MeetingBrief) or about.sitting.minutes is not MinutesState.APPROVED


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
    bookmarks: ChannelBookmarks = field(init=False)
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
        self.bookmarks = ChannelBookmarks(self.store.bookmarks, self.client)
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
        for message in claimed:
            self.carried += 1
            attempt = self._deliver(message, until, self._last.get(message.id), reads.get(message.id))
            task = self._last[message.id] = asyncio.create_task(attempt)
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)
            if message.redraw:
                self._redraws.add(task)
                task.add_done_callback(self._redraws.discard)
            elif message.id in reads:
                self._sharing.add(task)
            if message.kind == FILE:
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
        message: OutboxMessage,
        until: float,
        earlier: asyncio.Task[None] | None = None,
        shared: SharedRead | None = None,
    ) -> None:
        """Make one attempt at delivering a message, and record the outcome."""
        TEAM.set(message.team)
        if earlier is not None:  # a clock jump can expire the lease of an attempt that is still in flight
            await asyncio.wait({earlier})
        try:
            audience = await self._audiences.read(self.store, message)
            is_done = await self._expire_file(message) or await self._skip_redraw(message, audience)
            if is_done or await self._wait_for_hold(message, audience):
                return
            # The Slack client uses the cached links. News of a move must already name the person in the new way.
            await self.store.linked_accounts.load(message.team, fresh=message.kind == "address-changed")
            # Someone who now takes part by email still has the files that they were sent in Slack.
            if message.kind in (LETTER, TO_OLD_ADDRESS) or (audience.is_outside and message.kind != RECALL):
                await self._queue_email(message, audience.language, self._make_lease(message, until))
            elif message.sent_channel.startswith(EMAILED):  # Its reader has since moved to Slack.
                if is_first_send(message):
                    await self._render_and_send(replace(message, sent_channel="", sent_ts=""), until, audience, shared)
                else:
                    await self.store.mark_sent(message, message.sent_channel, message.sent_ts)
            elif (pause := await self.gate.check_pause(message.team)) is not None:
                later = self.clock.now() + timedelta(seconds=pause[0])
                await self.store.postpone(message, later, pause[1], unsent=True)
            elif await self._confirm_in_request(message, audience):
                await self.store.mark_sent(message, "", "")
            elif not (await self._withhold(message, is_retry=message.attempts > 1) or await self._suppress(message)):
                await self._send_unless_needless(await self._place_receipt(message), until, audience, shared)
        except Exception as error:  # noqa: BLE001  e.g. the database is down; it is retried when the lease expires
            log.warning("parcel left", kind=message.kind, parcel=message.id, trouble=type(error).__name__)

    async def _expire_file(self, message: OutboxMessage) -> bool:
        """If this is a confidential file's expiry, queue the recall. Return whether it was."""
        if message.kind != EXPIRY:
            return False
        act = Act(team=message.team, person="", request="", via="delivery")
        command = RecallFiles(act=act, body=message.body, messages=(str(message.data["message"]),))
        await self.store.run(recall_confidential_files, command)
        await self.store.mark_sent(message, "", "")
        return True

    async def _skip_redraw(self, message: OutboxMessage, audience: Audience) -> bool:
        """Mark a redraw as sent if its reader takes part by email and needs no new one. Return whether it was."""
        if is_skipped := bool(audience.is_outside and message.redraw and message.kind not in EMAILED_AFTER_CHANGE):
            await self.store.mark_sent(message, message.sent_channel, message.sent_ts)
        return is_skipped

    async def _wait_for_hold(self, message: OutboxMessage, audience: Audience) -> bool:
        """Put off a new message about a committee that is on hold after a restore, and return whether it was.

        An edit in Slack is sent, because that is how a message is corrected, hidden or erased.
        """
        if (
            not message.body
            or has_trait(message.kind, Restore.NEVER_PAUSED)
            or (message.sent_ts and not audience.is_outside)
        ):
            return False
        query = GateQuery(act=Act(team=message.team, person=message.to, via="delivery"), ids=[message.body])
        if (await pass_gate(self.store, query)).pause is None:
            return False
        await self.store.postpone(message, self.clock.now() + HOLD_RECHECK, "on hold after a restore", unsent=True)
        return True

    async def _confirm_in_request(self, message: OutboxMessage, audience: Audience) -> bool:
        """Show a proxy vote in its request, and return whether that worked. Only an edit reveals a deleted request."""
        if message.kind != "proxy-receipt" or message.sent_ts or message.data.get("stands") is False:
            return False
        act = Act(team=message.team, person="", request="", via="delivery")
        request = await self.store.read(find_proxy_request, RepeatQuery(act=act, message=message))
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

    async def _place_receipt(self, message: OutboxMessage) -> OutboxMessage:
        """Let a receipt replace its request or the last receipt. Here it adds no work to casting the ballot."""
        if not is_new_receipt(message):
            return message
        act = Act(team=message.team, person="", request="", via="delivery")
        earlier = await self.store.read(find_message_to_replace, RepeatQuery(act=act, message=message))
        place = await self.store.take_place(message, earlier) if earlier else None
        return message if place is None else replace(message, sent_channel=place[0], sent_ts=place[1])

    async def _send_unless_needless(
        self, message: OutboxMessage, until: float, audience: Audience, shared: SharedRead | None
    ) -> None:
        """Leave out what the reader's one message about a confidential vote already says."""
        query = RepeatQuery(act=Act(team=message.team, person="", request="", via="delivery"), message=message)
        if may_be_needless(message) and await self.store.read(is_needless, query):
            await self.store.mark_sent(message, "", "")
        else:
            await self._render_and_send(message, until, audience, shared)

    async def _queue_email(self, message: OutboxMessage, language: str, lease: Lease) -> None:
        """Keep an email's lease while it waits for its turn, and until it is sent."""
        task = asyncio.current_task()
        assert task is not None  # noqa: S101  for the type checker
        self._emails.add(task)
        try:
            await lease.hold_during(self._send_email(message, language, lease))
        finally:
            self._emails.discard(task)
            self.store.wake()

    async def _send_email(self, message: OutboxMessage, language: str, lease: Lease) -> None:
        """Render and send one email at a time, so that none is out of date by the time it leaves."""
        async with self._email_turn:
            if self._ending:
                await self.store.postpone(message, self.clock.now(), "stopping", unsent=True)
            elif message.kind == LETTER:
                await self.mail.deliver(message, lease)
            elif (pause := await self.gate.check_installed(message.team)) is not None:
                later = self.clock.now() + timedelta(seconds=pause[0])
                await self.store.postpone(message, later, pause[1], unsent=True)
            elif not await self._suppress_email(message):
                await self._member_mail.deliver(message, language, lease, self.mail.server, self.uploads.site)

    async def _suppress_email(self, message: OutboxMessage) -> bool:
        """Apply the reader's settings to what is an edit in Slack too, because every email notifies."""
        if await self._withhold(message, is_retry=message.tried_at is not None):  # Waiting for a welcome is no failure.
            return True
        is_unread = is_first_send(message) or get_weight(message.kind) is Weight.NEWS
        return is_unread and await self._suppress(replace(message, sent_ts=""))

    async def _reserve_edit(self, message: OutboxMessage, priority: Priority) -> float:
        if not CHANNEL_PACE_SECONDS:
            return 0.0
        return await self._edits.reserve(message.team, message.id, priority)

    async def _throttle_update(self, message: OutboxMessage, rendered: _Rendered) -> bool:
        """Postpone an edit that is over the limit, and return whether it was."""
        if not message.sent_ts:
            return False
        has_just_acted = self.store.lately.within(message.to, PRIORITY_SECONDS)
        priority = choose_priority(message, rendered.hash, has_just_acted=has_just_acted)
        if wait := await self._reserve_edit(message, priority):
            # A card changes with every ballot, and comes back soon anyway.
            await self._delay_edit(message, wait, until_changed=priority is Priority.OTHER)
        return wait > 0

    async def _delay_edit(self, message: OutboxMessage, seconds: float, *, until_changed: bool = False) -> None:
        if not message.redraw:
            self._limiter.spend_tokens(-1)  # Leave its token for a new message.
        now = self.clock.now()
        await self.store.delay_edit(message, now + timedelta(seconds=seconds), now if until_changed else None)

    async def _render_and_send(
        self, message: OutboxMessage, until: float, audience: Audience, shared: SharedRead | None
    ) -> None:
        pace = CARD_SECONDS if CHANNEL_PACE_SECONDS and message.sent_ts else CHANNEL_PACE_SECONDS
        if message.kind == RECALL:
            await self._recall(message, audience.language)
            return
        if message.kind in GUEST_KINDS or message.kind == FILE:
            await self._deliver_file_or_guest(message, pace, self._make_lease(message, until))
            return
        try:
            rendered = await self._render(message, audience, shared)
        except Exception as error:
            if in_plain_words(error) is not None:
                raise
            await self._retries.handle_render_error(message, error)
            return
        # An earlier attempt whose outcome is unknown may have changed what Slack shows.
        if rendered is None or (
            message.sent_ts and has_same_content(message, rendered.hash) and message.tried_at is None
        ):
            self._edits.cancel(message.team, message.id)
            # Every ballot queues the card again, even a changed vote that leaves it as it was.
            pause = pace if message.kind == "card" and message.sent_ts and not message.redraw else 0.0
            await self.store.mark_sent(message, message.sent_channel, message.sent_ts, self._hold_channel(pause))
        elif not await self._throttle_update(message, rendered):
            await self._send(message, rendered, pace, self._make_lease(message, until))

    async def _render(
        self, queued: OutboxMessage, audience: Audience, shared: SharedRead | None = None
    ) -> _Rendered | None:
        """Render a message from current data. Return None if there is nothing to send, or it must stay as it is."""
        if queued.redraw and queued.sent_hash == WITHHELD:
            return None
        # These can wait, so they come before the facts are read.
        link, thread = await self.card_links.find_link(queued), await self.card_links.find_thread(queued)
        about, language = await load_message_data(self.store, queued, language=audience.language, shared=shared)
        if about is None and queued.redraw == Redraw.OTHERS and has_subject(queued):
            return await self._render_unseen(queued, language)
        if isinstance(about, DigestBrief) and about.overtaken and not queued.sent_ts:
            about = await self._carry_over_digest(queued, about)
        languages = tuple(words.at(self.clock.now()).for_zones(audience.zones) for words in tongues(language))
        is_in_channel = queued.sent_ts and queued.to[0] in "CG"
        if is_in_channel and (withheld := render_withheld(queued.kind, about, languages)):
            return _Rendered(withheld, WITHHELD, {})
        data = {name: value for name, value in queued.data.items() if name != AFTER_ERASURE}
        if queued.to[0] in "CG":
            message = render(queued.kind, about, data, languages, again=bool(queued.sent_ts))
        else:
            message = render_to_keep(replace(queued, data=data), about, languages)
        is_needed = message is not None and _is_still_needed(queued, about)
        if message is not None:
            message = finish_message(queued.kind, about, message, link, languages)
        elif queued.sent_ts and AFTER_ERASURE in queued.data:
            message = render_cleared(languages)
        elif may_show_confidential(queued, about):
            message = render_finished(languages)
        if message is None:
            return None
        tasks = list_offered_tasks(about) if isinstance(about, DigestBrief) else ()
        new_hash = add_hidden_parts(hash_message(message), queued, about)
        return _Rendered(message, new_hash, occasion(queued, about) if self.reasons else {}, thread, tasks, is_needed)

    async def _render_unseen(self, queued: OutboxMessage, language: str) -> _Rendered | None:
        """Leave a message whose reader can no longer see its subject, unless that has become confidential."""
        about, _ = await load_message_data(self.store, replace(queued, redraw=Redraw.OWN), language=language)
        if not may_show_confidential(queued, about):
            return None
        message = render_finished(tongues(language))
        return _Rendered(message, add_hidden_parts(hash_message(message), queued, about), {})

    async def _send(self, message: OutboxMessage, rendered: _Rendered, pace: float, lease: Lease) -> None:
        if message.redraw:
            self._limiter.spend_tokens(1)
        payload = {**rendered.why, **await self.bookmarks.describe(message)}
        hides = hides_words(message, rendered.hash)
        try:
            channel, ts = await self._sender.send(
                message, rendered.message, payload, lease, rendered.thread, hides=hides
            )
        except TooLateError:
            log.warning("held up; another program has it", kind=message.kind, parcel=message.id)
        except DeletedError:
            await (self.store.post_afresh(message) if rendered.is_needed else self.store.mark_sent(message, "", ""))
        except SlackApiError as error:
            if is_edit_rate_limited(error):
                await self._edits.pause(message.team, seconds_to_wait(error))
                await self._delay_edit(message, seconds_to_wait(error))
            else:
                await self._retries.handle_error_response(message, error, pace)
        except Exception as error:  # noqa: BLE001  the SDK raises assorted errors for a truncated response
            await self._retries.handle_no_response(message, error, pace)
        else:
            self._retries.record_success()
            if rendered.tasks:
                message = replace(message, data={**message.data, TASKS: rendered.tasks})
            sent = replace(message, sent_hash=rendered.hash)
            if not await self.store.mark_sent(sent, channel, ts, self._hold_channel(pace)):
                # The lease was lost during the call, so this may have overwritten another sender's newer words.
                await self.store.redraw_place(message, channel, ts)

    async def _recall(self, message: OutboxMessage, language: str) -> None:
        """Delete a sent file. It counts as an edit, so that recalling many leaves room for the cards of votes."""
        if wait := await self._reserve_edit(message, Priority.OTHER):
            await self._delay_edit(message, wait)
            return
        try:
            await recall_files(self._sender, message, language)
        except SlackApiError as error:
            # A limit or a bar on deleting files must not pause the workspace's messages.
            if is_rate_limited(error):
                await self._delay_edit(message, seconds_to_wait(error))
            elif is_retryable(error):
                await self._retries.handle_error_response(message, error, 0.0)
            else:
                await self._retries.give_up(message, error)
        except Exception as error:  # noqa: BLE001  the SDK raises assorted errors for a truncated response
            await self._retries.handle_no_response(message, error, 0.0)
        else:
            await self.store.mark_sent(message, "", "")

    def _make_lease(self, message: OutboxMessage, until: float) -> Lease:
        async def renew() -> bool:
            return await self.store.renew(message, self.clock.now(), LEASE_SECONDS)

        return Lease(until, LEASE_SECONDS / 2, renew)

    async def _carry_over_digest(self, message: OutboxMessage, about: DigestBrief) -> DigestBrief:
        """Move a digest's lines to the next digest, because it is now too late in the recipient's day."""
        if about.lines:
            query = digest_query(Act(team=message.team, person=message.to, request="", via="delivery"), message.data)
            await self.store.run(carry_over, CarryOver(act=query.act, day=query.day, first=query.first))
        return replace(about, lines=())

    async def _deliver_file_or_guest(self, message: OutboxMessage, pace: float, lease: Lease) -> None:
        """Deliver a message that has no view: a file upload, or a guest's invitation or removal."""
        location = ("", "")
        try:
            if message.kind == FILE:
                location = await self.uploads.deliver(message, lease)
            else:
                await invite_or_remove_guest(self.store, self.client, message)
        except TooLateError:
            log.warning("held up; another program has it", kind=message.kind, parcel=message.id)
        except SeenLaterError:
            later = self.clock.now() + timedelta(seconds=SEEN_SECONDS)
            await self.store.postpone(message, later, "to be seen", self._hold_channel(pace))
        except NotDrawnError as error:
            await self._retries.handle_render_error(message, error)
        except SlackApiError as error:
            await self._retries.handle_error_response(message, error, pace)
        except Exception as error:  # noqa: BLE001  the SDK raises assorted errors for a truncated response
            await self._retries.handle_no_response(message, error, pace)
        else:
            await self.store.mark_sent(message, *location, self._hold_channel(pace))

    def _hold_channel(self, pace: float) -> datetime | None:
        """Return the time until which no process may send to the same conversation, and plan to wake then."""
        if not pace:
            return None
        self._limiter.wake_after(pace)
        return self.clock.now() + timedelta(seconds=pace)

    async def _withhold(self, message: OutboxMessage, *, is_retry: bool) -> bool:
        """Drop a reminder that is out of date, or keep its retry for the morning. Return whether either was done."""
        if not needs_plan(message, is_retry=is_retry):
            return False
        act = Act(team=message.team, person="", request="", via="delivery")
        plan = await self.store.read(plan_reminder, ReminderQuery(act=act, message=message, is_retry=is_retry))
        if plan.is_stale:  # If it were marked as sent, a redraw in the meantime would make it a first attempt again.
            await self.store.dead_letter(message, "out of date")
        elif plan.wait_until is not None:
            await self.store.postpone(message, plan.wait_until, "quiet hours", unsent=True)
        return plan.is_stale or plan.wait_until is not None

    async def _suppress(self, message: OutboxMessage) -> bool:
        """Leave out a message that repeats a request, or that its recipient does not want. Return whether it was."""
        act = Act(team=message.team, person="", request="", via="delivery")
        if is_scheduled_reminder(message) and await self.store.read(
            repeats_request, RepeatQuery(act=act, message=message)
        ):
            await self.store.mark_sent(message, "", "")
            return True
        return await suppress_by_preference(self.store, message, self.card_links.is_in_channel)
