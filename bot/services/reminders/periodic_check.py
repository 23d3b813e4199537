"""The periodic check of one body: find the time-driven work that is due, and the time of the next check.

`bot.jobs.periodic` calls `find_due_work`, does the work, and then calls `record_check`, or `retry_check` after a
failure.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.dates import later
from bot.services.agenda.automatic_items import has_outdated_agendas
from bot.services.agenda.guests import SettleGuests, guests_due
from bot.services.alternates.applied_mandates import begun_since
from bot.services.alternates.cover import has_unsettled_cover
from bot.services.bodies.holders import SettlePlaces, next_change
from bot.services.bodies.terms import changes_due
from bot.services.deadlines.decisions import veto_over
from bot.services.decisions.casting_vote import is_tie_due
from bot.services.decisions.closing import CloseEarly, may_close_now
from bot.services.decisions.reminders import due_slot, needs_quorum_check, reminder_times, voting_due
from bot.services.decisions.signature import due_steps, steps_of
from bot.services.duties.decision_duties import is_settled
from bot.services.duties.snapshot import read_ahead
from bot.services.interests.confirmations import AskYearly, next_yearly, yearly_due
from bot.services.interests.publication import list_unnotified
from bot.services.meetings.ratification import (
    PromptRatification,
    compute_notice_time,
    list_coming_meetings,
    ratification_due,
)
from bot.services.participants.cover import list_cover_moments, list_cover_requests
from bot.services.participants.meeting_facts import TOGETHER
from bot.services.participants.meeting_roles import JUST_AFTER
from bot.services.reminders.calendars import has_outdated_invitations
from bot.services.reminders.digests import told_changes
from bot.services.reminders.meeting_reminders import COVER_WAIT, mornings_before, plan_warnings
from bot.services.reminders.reminders import owed_now, reminders_coming
from bot.services.reminders.waiting_tasks import list_unreported
from bot.services.results.checkpoints import check_daily, next_check
from bot.services.results.periods import compute_last_call, compute_wait_end
from bot.services.results.ratification_meetings import compute_follow_up_time
from bot.services.results.rules_input import load_facts
from bot.services.votes.full_votes import needs_vote_called
from storage.facts import Act, Body, Decision, DecisionState
from storage.transaction import Transaction

MAX_CHECK_INTERVAL = timedelta(hours=24)
"""Every body is checked at least this often, even if nothing seems to be coming."""
RETRY_DELAY = timedelta(minutes=1)
"""The delay before checking again after a failure, or while a message that needs refreshing is being sent."""
OPEN_LIMIT = 10_000
RECENT = timedelta(days=14)
"""The first working morning after a meeting comes within this time."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LookAt:
    """A request to check the body whose ID is `body`."""

    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Look:
    """The result of a check: the work that is due, and when to check again.

    Tuples hold decision IDs. Each flag says whether that kind of work is due.
    """

    body: str
    size: int
    """The length of the body's audit log at the time of the check."""
    at: datetime
    since: datetime | None
    """The time of the previous check."""
    early: tuple[str, ...]
    """Decisions that may close early."""
    remind: tuple[str, ...]
    """Decisions with a voting reminder due."""
    unsigned: tuple[str, ...]
    """Decisions with a message due about a missing signature."""
    ratify: bool
    """Prompt a meeting to ratify."""
    places: bool
    """Start or end appointments, or bring new terms into force."""
    acting: bool
    """Start or end the cover of deputies and proxies."""
    yearly: bool
    """Run the yearly confirmation round."""
    duties: bool
    """Queue reminders of duties."""
    told: bool
    """Refresh digests whose lines have changed."""
    guests: bool
    """Add guests to the body's channel, or remove them."""
    meetings: bool
    """Send the notices due on the last working day before a meeting, or warn that its quorum is lost."""
    settled: tuple[str, ...]
    """Ended decisions that no longer wait for anything."""
    next: datetime
    """When to check again (UTC), if no one acts in the meantime."""
    discussed: tuple[str, ...] = ()
    """Decisions whose discussion period has ended, so that voting starts."""
    unopposed: tuple[str, ...] = ()
    """Decisions whose veto period has ended."""
    agendas: bool = False
    """Move business to the agenda that it now belongs on."""
    opposed: tuple[str, ...] = ()
    """Planned proposals that need a vote called, because a proxy or ballot now counts against them."""
    ties: tuple[str, ...] = ()
    """Ties whose casting vote has lapsed, or that no one can give."""
    publication: bool = False
    """Tell members that interests of theirs will be published."""
    quorums: tuple[str, ...] = ()
    """Votes whose warnings about the quorum may need sending or updating."""
    invitations: bool = False
    """Cancel or renew emailed calendar invitations."""
    waiting: bool = False
    """Tell the secretaries of tasks that wait for an absent Chair."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Looked:
    """Command to record that all the work found by a check is done."""

    act: Act
    look: Look


def find_due_work(tx: Transaction, query: LookAt) -> Look | None:
    """Return the work that is due in a body. None if the body is missing or has no audit log yet. Read-only."""
    body = tx.body(query.body)
    last_check = tx.last_check(query.body)
    if body is None or last_check is None:
        return None
    read_ahead(tx, (body,))
    now, act, (size, since) = tx.now(), query.act, last_check
    open_decisions = tx.decisions(body=body.id, state=DecisionState.OPEN, limit=OPEN_LIMIT)
    duties = owed_now(tx, body, now)
    reminders, digest_changes = reminders_coming(tx, body, duties, since, now), told_changes(tx, body, duties, now)
    early = tuple(vote.id for vote in open_decisions if may_close_now(tx, CloseEarly(act=act, decision=vote.id)))
    retry_at = now + RETRY_DELAY if digest_changes.busy else None
    check_times = (*_list_check_times(tx, body, open_decisions, now), reminders.next, retry_at)
    return Look(
        body=body.id,
        size=size,
        at=now,
        since=since,
        discussed=tuple(decision.id for decision in open_decisions if voting_due(decision, now)),
        unopposed=tuple(decision.id for decision in tx.unsettled(body.id) if veto_over(decision, now)),
        agendas=has_outdated_agendas(tx, body),
        opposed=tuple(decision.id for decision in open_decisions if needs_vote_called(tx, decision)),
        ties=tuple(decision.id for decision in tx.unsettled(body.id) if is_tie_due(tx, decision, now)),
        publication=bool(list_unnotified(tx, body)),
        quorums=tuple(decision.id for decision in open_decisions if needs_quorum_check(tx, decision)),
        invitations=has_outdated_invitations(tx, body.id),
        waiting=any(list_unreported(tx, body, duties)),
        early=early,
        remind=tuple(
            decision.id
            for decision in open_decisions
            if decision.id not in early and due_slot(tx.terms_on(decision), decision, now)
        ),
        unsigned=tuple(decision.id for decision in tx.unsettled(body.id) if due_steps(tx, decision)),
        ratify=ratification_due(tx, PromptRatification(act=act, body=body.id)),
        places=changes_due(tx, SettlePlaces(act=act, body=body.id)),
        acting=begun_since(tx, body.id, since, now) or has_unsettled_cover(tx, body.id),
        yearly=yearly_due(tx, AskYearly(act=act, body=body.id)),
        duties=reminders.due,
        told=bool(digest_changes.lines),
        guests=guests_due(tx, SettleGuests(act=act, body=body.id)),
        meetings=any(
            (since or now) < at <= now or plan_warnings(tx, meeting, at).has_work
            for at, meeting in mornings_before(tx, body, now)
        ),
        settled=tuple(decision.id for decision in tx.unsettled(body.id) if is_settled(tx, decision)),
        next=min(at for at in check_times if at is not None and at > now),
    )


def record_check(tx: Transaction, command: Looked) -> bool:
    """Record that a check's work is done, and take the daily checkpoint. False if a later check is already recorded.

    If an act was committed after the check, the body stays due for another one.
    """
    check = command.look
    check_daily(tx, check.body, check.at)
    return tx.record_check(check.body, size=check.size, at=check.at, look_at=check.next)


def retry_check(tx: Transaction, command: LookAt) -> bool:
    """Schedule all of a failed check's work again after `RETRY_DELAY`. False if the body has no audit log."""
    last_check = tx.last_check(command.body)
    if last_check is None:
        return False
    tx.postpone_check(command.body, size=last_check[0], look_at=tx.now() + RETRY_DELAY)
    return True


def _list_check_times(
    tx: Transaction, body: Body, open_decisions: tuple[Decision, ...], now: datetime
) -> Iterator[datetime | None]:
    """Yield the times at which work may fall due without anyone acting. Some may be in the past, or None."""
    yield now + MAX_CHECK_INTERVAL
    for decision in open_decisions:
        yield from _list_decision_check_times(tx, decision)
    yield from (step.at for decision in tx.unsettled(body.id) for step in steps_of(tx, decision))
    yield from (at for decision in tx.unsettled(body.id) for at in (decision.veto_until, decision.casting_until))
    yield from (meeting.held_at for meeting in tx.meetings(body.id, after=now)[:1])
    yield from (meeting.held_at + TOGETHER + JUST_AFTER for meeting in tx.meetings(body.id, after=now - TOGETHER)[:1])
    recent = (meeting for meeting in tx.meetings(body.id, after=now - RECENT) if meeting.held_at <= now)
    yield from (compute_follow_up_time(tx.terms(body.terms), meeting) for meeting in recent)
    yield from (compute_notice_time(tx.terms(body.terms), meeting) for meeting in list_coming_meetings(tx, body.id))
    yield from (at for at, _ in mornings_before(tx, body, now))
    yield from (version.holds_from for version in tx.versions(body.id))
    yield from list_cover_moments(tx, body.id)
    yield from (request.given_at + COVER_WAIT for request in list_cover_requests(tx, body.id))
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    yield next_change(tx, body, zone, now)
    yield next_yearly(tx, body, now)
    yield next_check(tx, body.id)


def _list_decision_check_times(tx: Transaction, decision: Decision) -> Iterator[datetime | None]:
    """Yield when an open decision's voting starts, its reminders fall due and it may first close early.

    The deadline is not included, because due decisions are found through their own index.
    """
    terms, voting_starts = tx.terms_on(decision), decision.votes_from or decision.opened_at
    yield voting_starts
    yield compute_last_call(terms, decision)
    yield from (at for _, at in reminder_times(terms, decision))
    early = terms.channels[decision.channel].early_close
    if early is not None:
        yield later(voting_starts, early.after_days)
        yield compute_wait_end(terms, load_facts(tx, decision))
        silence = terms.decision_class(decision.judged_as).silence
        if silence is not None:
            yield later(voting_starts, silence.after_days)
