"""One look at a body: what time has brought it since the last one, and when time alone may bring something next."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.dates import later
from bot.services.agenda.guests import SettleGuests, guests_due
from bot.services.alternates.applied_mandates import beginnings, begun_since
from bot.services.bodies.holders import SettlePlaces, next_change
from bot.services.bodies.terms_versions import changes_due
from bot.services.decisions.closing import CloseEarly, may_close_now
from bot.services.decisions.discussing import voting_due
from bot.services.decisions.urgent_signature import due_steps, steps_of
from bot.services.decisions.vote_reminders import due_slot, reminder_times
from bot.services.duties.reading_ahead import read_ahead
from bot.services.duties.settled_decisions import is_settled
from bot.services.interests.confirmation_rounds import AskYearly, next_yearly, yearly_due
from bot.services.meetings.ratification import PromptRatification, ratification_due
from bot.services.other_bodies.vetoes import veto_over
from bot.services.record.checkpoints import check_daily, next_check
from bot.services.reminders.redrawn_digests import told_changes
from bot.services.reminders.reminders import owed_now, reminders_coming
from bot.services.reminders.tomorrow import mornings_before
from storage.facts import Act, DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from storage.facts import Body, Decision
    from storage.transaction import Transaction

MAX_CHECK_INTERVAL = timedelta(hours=24)
"""However little seems to come, no body is left alone for longer."""
RETRY_DELAY = timedelta(minutes=1)
"""After something went wrong, or while a message that is to be drawn anew is just being sent."""
OPEN_LIMIT = 10_000


@dataclass(frozen=True, slots=True, kw_only=True)
class LookAt:
    """`body`: its id."""

    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Look:
    """What there is to do now, and when to look again (UTC) if nobody does anything meanwhile.

    `discussed`, `unopposed`, `early`, `remind`, `unsigned`, `settled`: decisions.
    `size`: of the log as it was seen; `since`: the last look.
    """

    body: str
    size: int
    at: datetime
    since: datetime | None
    early: tuple[str, ...]
    remind: tuple[str, ...]
    unsigned: tuple[str, ...]
    ratify: bool
    places: bool
    acting: bool
    yearly: bool
    duties: bool
    told: bool
    guests: bool
    meetings: bool
    settled: tuple[str, ...]
    next: datetime
    discussed: tuple[str, ...] = ()
    unopposed: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Looked:
    act: Act
    look: Look


def find_due_work(tx: Transaction, query: LookAt) -> Look | None:
    """What time brings a body now. None: there is no such body, or nothing was ever done in it. Writes nothing."""
    body = tx.body(query.body)
    state = tx.last_look(query.body)
    if body is None or state is None:
        return None
    read_ahead(tx, (body,))
    now = tx.now()
    size, since = state
    act = query.act
    opened = tx.decisions(body=body.id, state=DecisionState.OPEN, limit=OPEN_LIMIT)
    owed = owed_now(tx, body, now)
    reminders, told = reminders_coming(tx, body, owed, since, now), told_changes(tx, body, owed, now)
    early = tuple(d.id for d in opened if may_close_now(tx, CloseEarly(act=act, decision=d.id)))
    return Look(
        body=body.id,
        size=size,
        at=now,
        since=since,
        discussed=tuple(one.id for one in opened if voting_due(one, now)),
        unopposed=tuple(one.id for one in tx.unsettled(body.id) if veto_over(one, now)),
        early=early,
        remind=tuple(d.id for d in opened if d.id not in early and due_slot(tx.terms_on(d), d, now)),
        unsigned=tuple(one.id for one in tx.unsettled(body.id) if due_steps(tx, one)),
        ratify=ratification_due(tx, PromptRatification(act=act, body=body.id)),
        places=changes_due(tx, SettlePlaces(act=act, body=body.id)),
        acting=begun_since(tx, body.id, since, now),
        yearly=yearly_due(tx, AskYearly(act=act, body=body.id)),
        duties=reminders.due,
        told=bool(told.lines),
        guests=guests_due(tx, SettleGuests(act=act, body=body.id)),
        meetings=any((since or now) < at <= now for at, _ in mornings_before(tx, body, now)),
        settled=tuple(one.id for one in tx.unsettled(body.id) if is_settled(tx, one)),
        next=min(
            at
            for at in (*_coming(tx, body, opened, now), reminders.next, now + RETRY_DELAY if told.busy else None)
            if at is not None and at > now
        ),
    )


def record_check(tx: Transaction, command: Looked) -> bool:
    """Note that a look's work is done; False where a later look has said so already.

    An act that was committed since the look keeps the body waiting for another one.
    """
    seen = command.look
    check_daily(tx, seen.body, seen.at)
    return tx.looked(seen.body, size=seen.size, at=seen.at, look_at=seen.next)


def retry_check(tx: Transaction, command: LookAt) -> bool:
    """Something went wrong: all that was to be done is tried again, though not at once. False: there is no such log."""
    state = tx.last_look(command.body)
    if state is None:
        return False
    tx.look_later(command.body, size=state[0], look_at=tx.now() + RETRY_DELAY)
    return True


def _coming(tx: Transaction, body: Body, opened: tuple[Decision, ...], now: datetime) -> Iterator[datetime | None]:
    """Moments at which time alone may bring a body something; some may lie behind, and some there may not be."""
    yield now + MAX_CHECK_INTERVAL
    for decision in opened:
        yield from _of_decision(tx, decision)
    yield from (step.at for decision in tx.unsettled(body.id) for step in steps_of(tx, decision))
    yield from (decision.veto_until for decision in tx.unsettled(body.id))
    yield from (meeting.held_at for meeting in tx.meetings(body.id, after=now)[:1])
    yield from (at for at, _ in mornings_before(tx, body, now))
    yield from (version.holds_from for version in tx.versions(body.id))
    yield from beginnings(tx, body.id)
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    yield next_change(tx, body, zone, now)
    yield next_yearly(tx, body, now)
    yield next_check(tx, body.id)


def _of_decision(tx: Transaction, decision: Decision) -> Iterator[datetime]:
    """Reminders of an open decision, and from when on it may close early; its deadline has an index of its own."""
    terms, begins = tx.terms_on(decision), decision.votes_from or decision.opened_at
    yield begins
    yield from (at for _, at in reminder_times(terms, decision))
    early = terms.channels[decision.channel].early_close
    if early is not None:
        yield later(begins, early.after_days)
        silence = terms.decision_class(decision.judged_as).silence
        if silence is not None:
            yield later(begins, silence.after_days)
