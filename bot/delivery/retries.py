"""What becomes of a message that Slack did not take: tried later, looked for, or set aside and an officer told."""

from __future__ import annotations

import asyncio
import random
import secrets
from dataclasses import dataclass, field
from datetime import timedelta

import structlog
from slack_sdk.errors import SlackApiError

from bot.clock import Clock
from bot.delivery.gate import Gate
from bot.delivery.slack_answers import Meaning, code_of, meaning_of, never_left, seconds_to_wait, status_of
from bot.services.bodies.channels import LATE, NOT_DRAWN, Undelivered, undelivered
from storage.facts import Act, OutboxMessage
from storage.store import Store

log = structlog.get_logger(__name__)

MAX_PAUSE_SECONDS, MAX_LATE_PAUSE_SECONDS = 60.0, 600.0
LATE_AFTER = 20
"""Tries, a quarter of an hour of them, after which officers learn of a message, if Slack takes others meanwhile."""
TAKES_OTHERS_SECONDS = 120.0
FAULTY_TRIES = 3
"""Tries after which a message that we cannot draw is set aside: what it is about may have been changing just then."""
SHUT_SECONDS = 60.0
LINGER_SECONDS = 30.0
"""So long after we gave up waiting Slack may still take a message: it is looked for, and sent anew, only then."""


@dataclass(slots=True)
class RetryPolicy:
    """Nothing here is lost but by Slack's own word, and then somebody is told."""

    store: Store
    clock: Clock
    gate: Gate = field(default_factory=Gate)
    _taken_at: float | None = None

    def taken(self) -> None:
        """Slack has taken a message: it is there, and takes ours."""
        self._taken_at = _now()

    async def refused(self, parcel: OutboxMessage, error: SlackApiError, pace: float) -> None:
        """Slack answered, and it was no. `pace`: seconds until the next message to the same recipient."""
        code = code_of(error)
        match meaning_of(error):
            case Meaning.PATIENCE:
                seconds = seconds_to_wait(error)
                self.gate.hold(parcel.team).asked(parcel.to, seconds)
                await self._postpone(parcel, seconds, "ratelimited", rest=max(seconds, pace), unsent=True)
            case Meaning.SHUT_OUT:
                log.error("Slack takes nothing from this app", error=code)
                self.gate.hold(parcel.team).all(SHUT_SECONDS)
                await self._postpone(parcel, SHUT_SECONDS, code, unsent=True)
            case Meaning.PASSING:
                await self._later(parcel, code, pace, unsent=True)
            case Meaning.OPEN:
                await self._uncertain(parcel, code or str(status_of(error)), pace)
            case Meaning.UNKNOWN:
                log.error("Slack said what nobody here knows yet", error=code, kind=parcel.kind, parcel=parcel.id)
                await self._uncertain(parcel, code, pace)
            case _:
                await self._give_up(parcel, code, secrets.token_hex(4))

    async def no_answer(self, parcel: OutboxMessage, error: Exception, pace: float) -> None:
        """Slack was not reached, or nobody could make sense of what came back."""
        if never_left(error):
            await self._later(parcel, type(error).__name__, pace, unsent=True)
        else:
            await self._uncertain(parcel, type(error).__name__, pace)

    async def _uncertain(self, parcel: OutboxMessage, why: str, pace: float) -> None:
        """It may have been sent, or may be yet (`TimeoutError`). A reminder is not repeated; others are looked for.

        A reminder that stands before its reader is only drawn anew, as often as it takes.
        """
        if parcel.reminder and not parcel.sent_ts:
            log.warning("reminder perhaps not sent", kind=parcel.kind, parcel=parcel.id, trouble=why)
            await self.store.bury(parcel, f"uncertain: {why}")
        else:
            await self._later(parcel, f"uncertain: {why}", pace, least=LINGER_SECONDS if why == "TimeoutError" else 0.0)

    async def _later(
        self, parcel: OutboxMessage, why: str, pace: float, *, least: float = 0.0, unsent: bool = False
    ) -> None:
        """After a while that grows with each try; officers learn of what waits for long while others are taken."""
        late = parcel.attempts >= LATE_AFTER
        if late and self._taken_at is not None and _now() - self._taken_at < TAKES_OTHERS_SECONDS:
            await self._tell(parcel, LATE, secrets.token_hex(4))
        pause = min(2.0 ** min(parcel.attempts, 10), MAX_LATE_PAUSE_SECONDS if late else MAX_PAUSE_SECONDS)
        await self._postpone(parcel, max(pause, least), why, rest=pace, unsent=unsent)

    async def faulty(self, parcel: OutboxMessage, error: Exception) -> None:
        """We cannot draw it, and the fault is ours: tried again a few times, then set aside under a number."""
        if parcel.attempts < FAULTY_TRIES:
            log.warning("parcel not drawn", kind=parcel.kind, parcel=parcel.id, trouble=type(error).__name__)
            await self._postpone(parcel, 2.0**parcel.attempts, f"not drawn: {type(error).__name__}")
        else:
            await self._give_up(parcel, NOT_DRAWN, secrets.token_hex(4), error)

    async def _give_up(self, parcel: OutboxMessage, code: str, number: str, error: Exception | None = None) -> None:
        """Told first and then set aside: ended in between, it is told again, which adds nothing."""
        log.error("undeliverable", incident=number, kind=parcel.kind, parcel=parcel.id, error=code, exc_info=error)
        await self._tell(parcel, code, number)
        await self.store.bury(parcel, f"{code}: incident {number}")

    async def _tell(self, parcel: OutboxMessage, code: str, number: str) -> None:
        """Officers learn of it, and members directly. A fault of ours in that must not keep the parcel going round."""
        about = {"kind": parcel.kind, "to": parcel.to, "body": parcel.body, "decision": parcel.decision}
        act = Act(team=parcel.team, person="", request="", via="delivery")
        command = Undelivered(act=act, why=code, number=number, **about)  # type: ignore[arg-type]  # by name
        try:
            await self.store.run(undelivered, command)
        except Exception:  # where the database is away, what follows fails as well, and the lease ends
            log.exception("nobody could be told", incident=number, kind=parcel.kind, parcel=parcel.id)

    async def _postpone(
        self, parcel: OutboxMessage, seconds: float, why: str, rest: float = 0.0, *, unsent: bool = False
    ) -> None:
        """Try it later, and nothing to the same recipient for `rest` seconds. `unsent`: as for the store."""
        now = self.clock.now()
        jitter = 1 + random.random() / 4  # noqa: S311  spreads retries, guards nothing
        until = now + timedelta(seconds=seconds * jitter)
        await self.store.postpone(parcel, until, why, now + timedelta(seconds=rest) if rest else None, unsent=unsent)


def _now() -> float:
    return asyncio.get_running_loop().time()
