"""The retry policy for failed sends: back off, check for a duplicate, or dead-letter and notify the officers.

tenacity is not used, because retries are stored in the outbox.
"""

import asyncio
import random
import secrets
from dataclasses import dataclass, field
from datetime import timedelta

import structlog
from slack_sdk.errors import SlackApiError

from bot.delivery.rate_limits import Gate
from bot.delivery.sending import NotHiddenError, SearchRateLimitedError
from bot.delivery.slack_client import Meaning, code_of, failed_before_sending, meaning_of, seconds_to_wait, status_of
from bot.runtime.clock import Clock
from bot.services.bodies.channels import LATE, NOT_DRAWN, Undelivered, undelivered
from storage.facts import Act, OutboxMessage
from storage.store import Store

log = structlog.get_logger(__name__)

MAX_PAUSE_SECONDS, MAX_LATE_PAUSE_SECONDS = 60.0, 600.0
"""The caps on backoff. The longer is for a late message that fails while others get through, so not for an outage."""
LATE_AFTER = 20
"""Officers are told of a delay after this many attempts (about 15 minutes), if other messages are getting through."""
RECENT_SUCCESS_SECONDS = 120.0
"""Other messages count as getting through if one was sent this recently."""
MAX_RENDER_ATTEMPTS = 3
"""Attempts at rendering before a message is dead-lettered. Its data may have been changing at the first attempt."""
SHUT_SECONDS = 60.0
"""How long to pause a workspace when Slack rejects every call from the app."""
LINGER_SECONDS = 30.0
"""Slack may still accept a message this long after a timeout, so the duplicate check and the retry wait for that."""


@dataclass(slots=True)
class RetryPolicy:
    """Decides what happens after a failed send. Dead letters are reported to the officers."""

    store: Store
    clock: Clock
    gate: Gate = field(default_factory=Gate)
    _last_success_at: float | None = None

    def record_success(self) -> None:
        """Record a successful send, which shows that Slack is up and accepts this app's messages."""
        self._last_success_at = _now()

    async def handle_error_response(self, message: OutboxMessage, error: SlackApiError, pace: float) -> None:
        """Handle an error response from Slack. `pace` is the seconds until the next message to the same recipient."""
        code = code_of(error)
        match Meaning.FINAL if isinstance(error, NotHiddenError) else meaning_of(error):
            case Meaning.PATIENCE if isinstance(error, SearchRateLimitedError):
                await self._postpone(message, seconds_to_wait(error), "history ratelimited", unsent=True)
            case Meaning.PATIENCE:
                seconds = seconds_to_wait(error)
                self.gate.hold(message.team).record_rate_limit(message.to, seconds)
                await self._postpone(message, seconds, "ratelimited", rest=max(seconds, pace), unsent=True)
            case Meaning.SHUT_OUT:
                log.error("Slack takes nothing from this app", error=code)
                self.gate.hold(message.team).pause(SHUT_SECONDS)
                if code in {"account_inactive", "token_revoked"}:  # outlasts the pause, until this message is retried
                    self.gate.hold(message.team).record_uninstalled(2 * SHUT_SECONDS)
                await self._postpone(message, SHUT_SECONDS, code, unsent=True)
            case Meaning.PASSING:
                await self._back_off(message, code, pace, unsent=True)
            case Meaning.OPEN:
                await self._handle_uncertain(message, code or str(status_of(error)), pace)
            case Meaning.UNKNOWN:
                log.error("Slack said what nobody here knows yet", error=code, kind=message.kind, parcel=message.id)
                await self._handle_uncertain(message, code, pace)
            case _:
                await self.give_up(message, error)

    async def give_up(self, message: OutboxMessage, error: SlackApiError) -> None:
        await self._dead_letter(
            message, code_of(error), secrets.token_hex(4), is_exposed=isinstance(error, NotHiddenError)
        )

    async def handle_no_response(self, message: OutboxMessage, error: Exception, pace: float) -> None:
        """Handle a connection failure, a timeout or an unreadable response."""
        if failed_before_sending(error):
            await self._back_off(message, type(error).__name__, pace, unsent=True)
        else:
            await self._handle_uncertain(message, type(error).__name__, pace)

    async def _handle_uncertain(self, message: OutboxMessage, why: str, pace: float) -> None:
        """Retry, with a duplicate check, a send that may have succeeded or after a timeout may still succeed."""
        linger = LINGER_SECONDS if why == "TimeoutError" else 0.0
        await self._back_off(message, f"uncertain: {why}", pace, min_seconds=linger)

    async def _back_off(
        self, message: OutboxMessage, why: str, pace: float, *, min_seconds: float = 0.0, unsent: bool = False
    ) -> None:
        """Retry with exponential backoff. Notify officers of a long delay if other messages are getting through."""
        is_slack_up = self._last_success_at is not None and _now() - self._last_success_at < RECENT_SUCCESS_SECONDS
        is_stuck = is_slack_up and message.attempts >= LATE_AFTER
        if is_stuck:
            await self._notify_officers(message, LATE, secrets.token_hex(4))
        pause = min(2.0 ** min(message.attempts, 10), MAX_LATE_PAUSE_SECONDS if is_stuck else MAX_PAUSE_SECONDS)
        await self._postpone(message, max(pause, min_seconds), why, rest=pace, unsent=unsent)

    async def handle_render_error(self, message: OutboxMessage, error: Exception) -> None:
        """Handle a rendering bug: retry a few times, then dead-letter the message with an incident number."""
        if message.attempts < MAX_RENDER_ATTEMPTS:
            log.warning("parcel not drawn", kind=message.kind, parcel=message.id, trouble=type(error).__name__)
            await self._postpone(message, 2.0**message.attempts, f"not drawn: {type(error).__name__}")
        else:
            await self._dead_letter(message, NOT_DRAWN, secrets.token_hex(4), error)

    async def _dead_letter(
        self,
        message: OutboxMessage,
        code: str,
        incident: str,
        error: Exception | None = None,
        *,
        is_exposed: bool = False,
    ) -> None:
        """Notify, then dead-letter. After a crash between the two, the repeated notification is deduplicated."""
        log.error("undeliverable", incident=incident, kind=message.kind, parcel=message.id, error=code, exc_info=error)
        await self._notify_officers(message, code, incident, is_exposed=is_exposed)
        await self.store.dead_letter(message, f"{code}: incident {incident}")

    async def _notify_officers(
        self, message: OutboxMessage, code: str, incident: str, *, is_exposed: bool = False
    ) -> None:
        """Notify the officers, and members directly if needed. An error here must not keep the message retrying."""
        about = {"kind": message.kind, "to": message.to, "body": message.body, "decision": message.decision}
        act = Act(team=message.team, person="", request="", via="delivery")
        command = Undelivered(act=act, why=code, number=incident, is_exposed=is_exposed, **about)  # type: ignore[arg-type]
        try:
            await self.store.run(undelivered, command)
        except Exception:  # if the database is down, the caller's next write fails too and the lease expires
            log.exception("nobody could be told", incident=incident, kind=message.kind, parcel=message.id)

    async def _postpone(
        self, message: OutboxMessage, seconds: float, why: str, rest: float = 0.0, *, unsent: bool = False
    ) -> None:
        """Retry after `seconds` plus jitter, holding back the recipient for `rest` seconds. See `Store.postpone`."""
        now = self.clock.now()
        jitter = 1 + random.random() / 4  # noqa: S311  jitter, not cryptography
        until = now + timedelta(seconds=seconds * jitter)
        await self.store.postpone(message, until, why, now + timedelta(seconds=rest) if rest else None, unsent=unsent)


def _now() -> float:
    return asyncio.get_running_loop().time()
