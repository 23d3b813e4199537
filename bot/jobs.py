"""What time brings by itself: deadlines close, reminders go out, the next meeting is asked to ratify."""

from __future__ import annotations

import asyncio
import contextlib
import secrets
from collections import Counter
from collections.abc import Awaitable, Callable
from datetime import timedelta
from typing import TypeVar

import structlog

from bot.services.agenda.guests import SettleGuests, settle_guests
from bot.services.alternates.applied_mandates import BeginMandates, begin_mandates
from bot.services.bodies.appointments import settle
from bot.services.bodies.holders import SettlePlaces
from bot.services.bodies.practice import EndPractice, end_practice
from bot.services.bodies.terms_versions import BringIntoForce, bring_into_force
from bot.services.deadlines.due_votes import close_due
from bot.services.deadlines.referring import settle_and_refer
from bot.services.deadlines.vetoes import EndVeto, end_veto
from bot.services.decisions.closing import CloseDecision, CloseEarly, close_early
from bot.services.decisions.discussing import BeginVoting, begin_voting
from bot.services.decisions.urgent_signature import AskAgain, ask_again
from bot.services.decisions.vote_reminders import Remind, remind
from bot.services.duties.settled_decisions import SettleDecision
from bot.services.interests.confirmation_rounds import AskYearly, ask_yearly
from bot.services.meetings.ratification import PromptRatification, prompt_ratification
from bot.services.reminders.next_check import Look, LookAt, Looked, find_due_work, record_check, retry_check
from bot.services.reminders.redrawn_digests import RedrawDigests, redraw_digests
from bot.services.reminders.reminders import EnterReminders, enter_reminders
from bot.services.reminders.tomorrow import TellOfMeetings, tell_of_meetings
from bot.services.setup.offers import OfferTerms, offer_terms
from storage.database.failures import FrozenError, NotStoredError
from storage.facts import Act
from storage.store import Command, Store
from storage.transaction import Transaction

C = TypeVar("C", bound=Command)

log = structlog.get_logger(__name__)

AT_A_TIME = 50
"""Bodies that are looked at before deadlines are asked for once more."""
LOOKS = 3
"""At a body in one round: what a look does may make another one due, but never without end."""
NO_REST = timedelta()
REST_ROUNDS = 2
"""Rounds of the sweep in which a body rests where things are done all the time."""


class Alarm:
    """Sweeps every few seconds, one round after the other, whatever the host's clock says. It is set when made."""

    def __init__(self, round_of: Callable[[timedelta], Awaitable[None]], seconds: float) -> None:
        """`round_of`: sweeps once, and lets busy bodies rest for so long."""
        self._round, self._seconds = round_of, seconds
        self._silent = asyncio.Event()
        self.round_at = asyncio.get_running_loop().time()
        """When the last round ended, by the loop's clock."""
        self._ringing = asyncio.create_task(self._ring())

    async def _ring(self) -> None:
        while not await self._silenced():
            try:
                await self._round(timedelta(seconds=REST_ROUNDS * self._seconds))
            except Exception as error:  # noqa: BLE001  the next round begins anew
                log.warning("sweep out of reach", trouble=type(error).__name__)
            self.round_at = asyncio.get_running_loop().time()

    async def _silenced(self) -> bool:
        """Wait for the next round; True where there is to be none."""
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(self._silent.wait(), self._seconds)
        return self._silent.is_set()

    async def silence(self, seconds: float) -> None:
        """Let a round that has begun end by itself; one that hangs is cut off after so long."""
        self._silent.set()
        await asyncio.wait({self._ringing}, timeout=seconds)
        self._ringing.cancel()


async def sweep(store: Store, rest: timedelta = NO_REST) -> None:
    """One round. It may run in several processes at once: each step is settled by the rows, not by who leads.

    A body is looked at when it is time, or when something was done in it; then again only after `rest`.
    """
    looks: Counter[tuple[str, str]] = Counter()
    while True:
        now = await store.now()
        for team, ident in await store.due(now):
            await _step(store, close_due, CloseDecision(act=_act(team), decision=ident))
        for team, ident in await store.practices_over(now):
            await _step(store, end_practice, EndPractice(act=_act(team), practice=ident))
        wanted = await store.to_look_at(now, rest=rest, most=AT_A_TIME)
        bodies = [body for body in wanted if looks[body] < LOOKS]
        for body in bodies:
            looks[body] += 1
            await _look_at(store, *body)
        if not bodies:
            await store.clearing.clear(now)
            return


async def offer_new_terms(store: Store) -> None:
    """After a start: offer bodies the shipped terms that have changed since they adopted them. Each is offered once."""
    with contextlib.suppress(NotStoredError):
        for body in await store.bodies():
            await _step(store, offer_terms, OfferTerms(act=_act(body.team), body=body.id))


async def _look_at(store: Store, team: str, ident: str) -> None:
    """Find out what there is to do, do it, and note when to look again. After a failure all of it is tried again."""
    asked = LookAt(act=_act(team), body=ident)
    try:
        found = await store.read(find_due_work, asked)
    except Exception:  # logged under a number; it is tried again
        log.exception("sweep", incident=secrets.token_hex(4), step="look")
        await _step(store, retry_check, asked)
        return
    if found is None:
        return
    if await _do(store, asked.act, found):
        await _step(store, record_check, Looked(act=asked.act, look=found))
    else:
        await _step(store, retry_check, asked)


async def _do(store: Store, act: Act, found: Look) -> bool:
    """All that a look found; False where a part of it failed."""
    body = found.body
    done = [await _step(store, close_early, CloseEarly(act=act, decision=one)) for one in found.early]
    done += [await _step(store, begin_voting, BeginVoting(act=act, decision=one)) for one in found.discussed]
    done += [await _step(store, end_veto, EndVeto(act=act, decision=one)) for one in found.unopposed]
    done += [await _step(store, remind, Remind(act=act, decision=one)) for one in found.remind]
    done += [await _step(store, ask_again, AskAgain(act=act, decision=one)) for one in found.unsigned]
    if found.ratify:
        done.append(await _step(store, prompt_ratification, PromptRatification(act=act, body=body)))
    if found.places:
        done.append(await _step(store, settle, SettlePlaces(act=act, body=body)))
        done.append(await _step(store, bring_into_force, BringIntoForce(act=act, body=body)))
    if found.acting:
        done.append(await _step(store, begin_mandates, BeginMandates(act=act, body=body)))
    if found.yearly:
        done.append(await _step(store, ask_yearly, AskYearly(act=act, body=body)))
    if found.guests:
        done.append(await _step(store, settle_guests, SettleGuests(act=act, body=body)))
    if found.duties and found.since is not None:
        done.append(await _step(store, enter_reminders, EnterReminders(act=act, body=body, since=found.since)))
    if found.meetings and found.since is not None:
        done.append(await _step(store, tell_of_meetings, TellOfMeetings(act=act, body=body, since=found.since)))
    if found.told:
        done.append(await _step(store, redraw_digests, RedrawDigests(act=act, body=body)))
    done += [await _step(store, settle_and_refer, SettleDecision(act=act, decision=one)) for one in found.settled]
    return all(done)


def _act(team: str) -> Act:
    return Act(team=team, person="", request="", via="sweep")


async def _step(store: Store, service: Callable[[Transaction, C], object], command: C) -> bool:
    """One step that cannot be taken must not hold up the others; False where it failed.

    Where the database is away none can be taken: that is raised, and ends the round.
    """
    try:
        await store.run(service, command)
    except FrozenError:
        return False  # those in charge have been asked
    except Exception:  # logged under a number; it is tried again
        log.exception("sweep", incident=secrets.token_hex(4), step=type(command).__name__)
        await store.now()
        return False
    return True
