"""Periodic jobs: close due votes, queue reminders, prompt ratification and clean up. `scheduler.py` runs them.

Several processes may run a job at once. Each step is its own transaction, and does nothing if it is no longer due.

The job for reminders also closes due votes, under a lock that covers only the closing, so a long round of reminders
delays no deadline. A committee is checked only if something may be due or its audit log has grown, so idle committees
cost almost nothing.
"""

import asyncio
import contextlib
import secrets
from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

import structlog

from bot.services.agenda.automatic_items import CheckAgendas, check_agendas
from bot.services.agenda.guests import SettleGuests, settle_guests
from bot.services.alternates.applied_mandates import BeginMandates
from bot.services.bodies.appointments import settle
from bot.services.bodies.holders import CheckSignatories, SettlePlaces, has_unreported_contacts, report_contacts
from bot.services.bodies.practice import EndPractice, end_practice
from bot.services.bodies.terms import BringIntoForce, bring_into_force
from bot.services.deadlines.cover_periods import update_cover
from bot.services.deadlines.decisions import EndVeto, close_due, end_veto, settle_and_refer
from bot.services.decisions.casting_vote import EndTie, end_due_tie
from bot.services.decisions.closing import CloseDecision, CloseEarly, close_early
from bot.services.decisions.reminders import BeginVoting, Remind, WarnOfQuorum, begin_voting, remind, warn_of_quorum
from bot.services.decisions.signature import AskAgain, ask_again
from bot.services.documents.confidential_files import (
    FileReaders,
    RecallFiles,
    list_forfeited_files,
    recall_confidential_files,
)
from bot.services.duties.decision_duties import SettleDecision
from bot.services.duties.home import HomeQuery, prepare_home
from bot.services.interests.confirmations import AskYearly, ask_yearly
from bot.services.interests.publication import BodyRequest, send_notices
from bot.services.meetings.ratification import PromptRatification, prompt_ratification
from bot.services.reminders.calendars import UpdateInvitations, update_invitations
from bot.services.reminders.digests import RedrawDigests, redraw_digests
from bot.services.reminders.meeting_reminders import TellOfMeetings, tell_of_meetings
from bot.services.reminders.periodic_check import Look, LookAt, Looked, find_due_work, record_check, retry_check
from bot.services.reminders.reminders import EnterReminders, enter_reminders
from bot.services.reminders.waiting_tasks import ReportWaitingTasks, report_waiting_tasks
from bot.services.setup.terms_updates import OfferTerms, offer_terms
from bot.services.votes.full_votes import CallVote, call_due_vote
from bot.services.web.deputy_addresses import ReviewAddresses, review_addresses
from storage.database.failures import FrozenError, NotStoredError
from storage.facts import Act
from storage.store import Command, Store
from storage.transaction import Transaction

log = structlog.get_logger(__name__)

BATCH_SIZE = 50
"""Committees checked before looking for due votes again."""
MAX_CHECKS = 3
"""Checks of one committee in one run. The work from one check can make another due, so the loop needs a bound."""
NO_COOLDOWN = timedelta()
FEW_BODIES = 8
"""Home works out the tasks of this many committees while its reader waits, at about 7 ms each."""


@dataclass(frozen=True, slots=True)
class JobContext:
    """What the jobs of one process share."""

    can_hear_slack: Callable[[], Awaitable[bool]] | None = None
    closing: asyncio.Lock = field(default_factory=asyncio.Lock)
    """Held while closing due votes. Two jobs at once would wait for each other's row locks, and could time out."""


async def close_due_votes(store: Store, context: JobContext | None = None) -> None:
    """Close every vote and practice vote whose deadline has passed."""
    await _close_due_votes(store, context or JobContext())


async def sweep(store: Store, rest: timedelta = NO_COOLDOWN, context: JobContext | None = None) -> None:
    """Queue reminders and ratification prompts, and do everything else that has become due in each committee.

    A committee is checked when its next check is due, or when something has happened in it. In the second case it is
    not checked again until `rest` has passed.
    """
    checks: Counter[tuple[str, str]] = Counter()
    context = context or JobContext()
    while True:
        # After downtime, no one must be reminded of a vote that is already over.
        now = await _close_due_votes(store, context)
        due = await store.bodies_to_check(now, rest=rest, most=BATCH_SIZE)
        bodies = [body for body in due if checks[body] < MAX_CHECKS]
        if not bodies:
            return
        for body in bodies:
            checks[body] += 1
            await _check_body(store, context, *body)


async def record_heartbeat(store: Store, context: JobContext | None = None) -> None:
    """Record that Quorate is running and whether it can hear Slack, and add any downtime to the open votes."""
    can_hear_slack = context is None or context.can_hear_slack is None or await context.can_hear_slack()
    await store.record_heartbeat(can_hear_slack=can_hear_slack)


async def clean_up(store: Store) -> None:
    """Delete expired deduplication records, and the contents of old outbox messages."""
    await store.clearing.clear_all(await store.now())


async def offer_new_terms(store: Store) -> None:
    """Offer each committee the shipped terms, if they have changed since it adopted them. They are offered once."""
    with contextlib.suppress(NotStoredError):
        for body in await store.bodies():
            await _run_step(store, offer_terms, OfferTerms(act=_system_act(body.team), body=body.id))


async def report_signatory_contacts(store: Store) -> None:
    """Tell the secretary, once, about any signatory who can't sign."""
    with contextlib.suppress(NotStoredError):
        for body in await store.bodies():
            check = CheckSignatories(act=_system_act(body.team), body=body.id)
            if await store.read(has_unreported_contacts, check):
                await _run_step(store, report_contacts, check)


async def review_address_requests(store: Store) -> None:
    """Ask officers about the email addresses that await them, such as deputies' addresses after an upgrade."""
    with contextlib.suppress(NotStoredError):
        for body in await store.bodies():
            await _run_step(store, review_addresses, ReviewAddresses(act=_system_act(body.team), body=body.id))


async def prepare_homes(store: Store) -> None:
    """Work out in advance the tasks of everyone who is an officer of many committees."""
    for team, person in await store.busy_officers(FEW_BODIES):
        try:
            await store.read(prepare_home, HomeQuery(act=replace(_system_act(team), person=person)))
        except Exception:
            log.exception("sweep", incident=secrets.token_hex(4), step="prepare_home")


async def _close_due_votes(store: Store, context: JobContext) -> datetime:
    """Close the votes that are due, and return the time that their deadlines were compared with."""
    async with context.closing:
        now = await store.now()
        due = await store.due(now)
        if due:  # A result must know of the downtime since the last heartbeat.
            with contextlib.suppress(NotStoredError):  # One locked vote must not keep the others open.
                await record_heartbeat(store, context)
        for team, decision in due:
            await _run_step(store, close_due, CloseDecision(act=_system_act(team), decision=decision))
        for team, practice in await store.practices_over(now):
            await _run_step(store, end_practice, EndPractice(act=_system_act(team), practice=practice))
        return now


async def _check_body(store: Store, context: JobContext, team: str, body: str) -> None:
    """Find what is due, do it, and record when to check next. If any of it fails, the whole check is retried."""
    query = LookAt(act=_system_act(team), body=body)
    try:
        if forfeited := await store.read(list_forfeited_files, FileReaders(act=query.act, body=body)):
            await store.run(recall_confidential_files, RecallFiles(act=query.act, body=body, messages=forfeited))
        work = await store.read(find_due_work, query)
    except Exception:
        log.exception("sweep", incident=secrets.token_hex(4), step="look")
        await _run_step(store, retry_check, query)
        return
    if work is None:
        return
    if work.unopposed:  # A veto period must know of the downtime since the last heartbeat.
        await record_heartbeat(store, context)
    if await _do_due_work(store, query.act, work):
        await _run_step(store, record_check, Looked(act=query.act, look=work))
    else:
        await _run_step(store, retry_check, query)


async def _do_due_work(store: Store, act: Act, work: Look) -> bool:
    """Run every step that a check found. Return False if any of them failed."""
    body = work.body
    done = [await _run_step(store, close_early, CloseEarly(act=act, decision=vote)) for vote in work.early]
    done += [await _run_step(store, call_due_vote, CallVote(act=act, decision=vote)) for vote in work.opposed]
    done += [await _run_step(store, begin_voting, BeginVoting(act=act, decision=vote)) for vote in work.discussed]
    done += [await _run_step(store, end_veto, EndVeto(act=act, decision=vote)) for vote in work.unopposed]
    done += [await _run_step(store, end_due_tie, EndTie(act=act, decision=vote)) for vote in work.ties]
    done += [await _run_step(store, remind, Remind(act=act, decision=vote)) for vote in work.remind]
    done += [await _run_step(store, warn_of_quorum, WarnOfQuorum(act=act, decision=vote)) for vote in work.quorums]
    done += [await _run_step(store, ask_again, AskAgain(act=act, decision=vote)) for vote in work.unsigned]
    if work.agendas:
        done.append(await _run_step(store, check_agendas, CheckAgendas(act=act, body=body)))
    if work.ratify:
        done.append(await _run_step(store, prompt_ratification, PromptRatification(act=act, body=body)))
    if work.places:
        done.append(await _run_step(store, settle, SettlePlaces(act=act, body=body)))
        done.append(await _run_step(store, bring_into_force, BringIntoForce(act=act, body=body)))
    if work.acting:
        done.append(await _run_step(store, update_cover, BeginMandates(act=act, body=body)))
    done += await _contact_declarers(store, act, work)
    done += await _update_invited(store, act, work)
    if work.duties and work.since is not None:
        done.append(await _run_step(store, enter_reminders, EnterReminders(act=act, body=body, since=work.since)))
    if work.waiting:
        done.append(await _run_step(store, report_waiting_tasks, ReportWaitingTasks(act=act, body=body)))
    if work.meetings and work.since is not None:
        done.append(await _run_step(store, tell_of_meetings, TellOfMeetings(act=act, body=body, since=work.since)))
    if work.told:
        done.append(await _run_step(store, redraw_digests, RedrawDigests(act=act, body=body)))
    done += [await _run_step(store, settle_and_refer, SettleDecision(act=act, decision=vote)) for vote in work.settled]
    return all(done)


async def _contact_declarers(store: Store, act: Act, work: Look) -> list[bool]:
    done = []
    if work.yearly:
        done.append(await _run_step(store, ask_yearly, AskYearly(act=act, body=work.body)))
    if work.publication:
        done.append(await _run_step(store, send_notices, BodyRequest(act=act, body=work.body)))
    return done


async def _update_invited(store: Store, act: Act, work: Look) -> list[bool]:
    done = []
    if work.guests:
        done.append(await _run_step(store, settle_guests, SettleGuests(act=act, body=work.body)))
    if work.invitations:
        done.append(await _run_step(store, update_invitations, UpdateInvitations(act=act, body=work.body)))
    return done


def _system_act(team: str) -> Act:
    return Act(team=team, person="", request="", via="sweep")


async def _run_step[C: Command](store: Store, service: Callable[[Transaction, C], object], command: C) -> bool:
    """Run one step, and return False if it failed. A failed step must not hold up the others.

    If the database is unavailable no step can succeed, so that error is raised and ends the run.
    """
    try:
        await store.run(service, command)
    except FrozenError:
        return False  # A restored record is frozen until those in charge accept it, and they have been asked.
    except Exception:
        log.exception("sweep", incident=secrets.token_hex(4), step=type(command).__name__)
        await store.now()  # Raises if the database is unavailable.
        return False
    return True
