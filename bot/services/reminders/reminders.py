"""Choose the days on which a task is in someone's digest, and decide when to send a reminder that was held up."""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import duty_of
from bot.rules.days.dates import DAY, day_of
from bot.rules.days.reminders import (
    ASKED_APART,
    URGENT_UNTIL,
    Rung,
    RungKind,
    list_chasers,
    morning,
    next_morning,
    rungs,
    said_again,
    woken,
    working_day,
)
from bot.rules.facts.findings import Waiting
from bot.rules.terms.interests import Confirms
from bot.rules.terms.parts import Terms
from bot.services.decisions.reminders import DISCUSSION, OPENED, choose_send_time
from bot.services.duties.duty import Duty, has_list_of, line_of
from bot.services.duties.lists import TaskQuery, find_task
from bot.services.duties.meeting_duties import HELD
from bot.services.duties.snapshot import has_merged_reminders
from bot.services.duties.tasks import all_missed, can_know_of, horizon, owed_by
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.body_roles import bodies_of, those_presiding
from bot.services.participants.contacts import clocks_of, when_awake
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_roles import days_off, load_meeting
from bot.services.reminders.repeated_requests import just_asked
from bot.services.results.disputes import waits_for
from bot.services.results.periods import is_urgent
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.meeting_messages import name_day_before
from bot.services.shared_writes.ruling_requests import missing_rulings
from storage.facts import Act, Body, Decision, DecisionState, OutboxMessage, PersonKind
from storage.facts.digests import Reminder
from storage.message_keys import is_key_of
from storage.message_kinds import has_trait
from storage.message_traits import Request
from storage.transaction import Transaction

WEEK = timedelta(days=7)
CHASED = "signature"
"""Nothing can be spent without it, so its owner is reminded until they sign or decline, whatever the ladder says."""

LEAD = timedelta(minutes=30)
"""How long before a person's morning their reminders are collected from all of their bodies."""
SETTLING = timedelta(minutes=1)
"""How long late reminders are collected before sending, if the morning passed during downtime."""
VOTES = frozenset({"vote", "consent", "consent-or-block", "vote-proxy"})
NO_MEETING = "no-meeting"
"""It is raised once, so no later list repeats it."""
ASKED_ONCE = frozenset({"begin", NO_MEETING})
"""Questions for the Chair alone, which are never escalated to the secretaries."""
DONE_AT_MEETING = frozenset({"begin", "minutes-approval"})
_ASKED_YEARLY = frozenset(duty_of(confirms) for confirms in Confirms)
AHEAD = 2 * DAY
"""In any time zone, the next 24 hours end within this many days."""
LONG_LATE = 30 * DAY
"""Reminders of annual confirmations stop this long after the due date. The Chair has the list."""
LONG_OVERDUE = 30 * DAY
"""After this long, an overdue task is repeated to officers half as often."""


# The days on which a task causes a digest to be sent.
# A task's owner is reminded on each day that the terms list. The Chair and the secretary get everything else in one
# list, on the first working day of the week. The owner of an overdue action is reminded on that day too.


def find_week_start(day: date, days_off: Container[date]) -> date:
    """Return the first working day of the week that a day is in."""
    return working_day(day - day.weekday() * DAY, days_off, back=False)


def _list_week_starts(first: date, last: date, days_off: Container[date]) -> list[date]:
    starts = (find_week_start(first + number * WEEK, days_off) for number in range((last - first) // WEEK + 2))
    return [day for day in starts if first <= day <= last]


def list_reminder_days(
    duty: Duty, days_off: Container[date], period: tuple[date, date], *, is_officer: bool, is_merged: bool
) -> list[tuple[date, Rung]]:
    """Return the days in a period on which a task is raised, each with its step of the ladder, in order."""
    first, last = period
    days = _list_days_before(duty, days_off, is_officer=is_officer, is_merged=is_merged)
    early = ((day, Rung(kind=RungKind.OWNER, on=day)) for day in days)
    late = _list_days_after(duty, days_off, first - WEEK - WEEK, last, is_officer=is_officer)
    return sorted((step for step in (*early, *late) if first <= step[0] <= last), key=lambda step: step[0])


def list_chasing_days(
    held_on: date, days_off: Container[date], first: date, last: date, *, upgraded_on: date | None
) -> list[date]:
    """Return the days from `first` to `last` on which officers are asked about a meeting that has no record.

    These are the next working day and then the start of each week. A meeting that was already past at the upgrade is
    raised once, at the start of the next week.
    """
    if upgraded_on is not None and held_on < upgraded_on:
        days = {find_week_start(upgraded_on + WEEK, days_off)}
    else:
        weeks = _list_week_starts(first, last, days_off)
        days = {working_day(held_on + DAY, days_off, back=False), *(day for day in weeks if day > held_on)}
    return sorted(day for day in days if first <= day <= last)


def _list_days_before(duty: Duty, days_off: Container[date], *, is_officer: bool, is_merged: bool) -> set[date]:
    """Return the days on which to remind someone of a task before it is due. A day off gives way to the day before.

    If `is_merged`, the steps of the last week become one, and an officer gets the others in that week's list.
    """
    if is_merged and duty.name in ASKED_APART:
        return set()
    steps = {duty.on - days * DAY for days in duty.ladder.before}
    if not any(duty.ladder.before):
        return {working_day(day, days_off, back=True) for day in steps}
    listed = {duty.on} if is_officer else set()
    if is_merged:
        advance = {day for day in steps if day < duty.on - WEEK}
        steps, listed = ({duty.on - DAY}, listed | advance) if is_officer else ({duty.on - DAY, *advance}, listed)
    starts = {start for day in listed if (start := find_week_start(day, days_off)) <= duty.on}
    return starts | {working_day(day, days_off, back=True) for day in steps}


def _list_days_after(
    duty: Duty, days_off: Container[date], first: date, last: date, *, is_officer: bool
) -> Iterator[tuple[date, Rung]]:
    if duty.on > last:
        return
    for rung in list_chasers(duty.on, first, last) if duty.name == CHASED else ():
        yield working_day(rung.on, days_off, back=False), rung
    for day in _list_week_starts(max(first, duty.on + DAY), last, days_off) if duty.is_chased_weekly else ():
        yield day, Rung(kind=RungKind.OWNER, on=day)
    escalations = (rung for rung in rungs(duty.on, duty.ladder) if rung.kind is not RungKind.OWNER and rung.on >= first)
    for rung in (*escalations, *said_again(duty.on, duty.ladder, first, last)):
        if not is_officer:
            yield working_day(rung.on, days_off, back=False), rung
        elif (start := find_week_start(rung.on, days_off)) >= rung.on:
            yield start, rung
        else:
            yield find_week_start(rung.on + WEEK, days_off), rung


@dataclass(frozen=True, slots=True, kw_only=True)
class EnterReminders:
    """Command to queue a body's reminders. `since` is the aware time up to which they were already queued."""

    act: Act
    body: str
    since: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Call:
    """A reminder of one duty, at one escalation step, for one person on their local day."""

    owed: Duty
    kind: RungKind
    rung_on: date
    person: str
    zone: ZoneInfo
    day: date

    @property
    def of_late(self) -> bool:
        """Return whether the reminder is for an overdue duty."""
        return self.rung_on > self.owed.on

    @property
    def at(self) -> datetime:
        """Return the earliest time (UTC) at which the reminder may be sent."""
        return morning(self.day, self.zone)

    @property
    def enters(self) -> datetime:
        """Return the time (UTC) at which the reminder is added to a digest."""
        return self.at - LEAD


@dataclass(frozen=True, slots=True, kw_only=True)
class Coming:
    """Whether any reminder needs queuing now, and when (UTC) the next does, if that is within two days."""

    due: bool
    next: datetime | None


def reminders_coming(
    tx: Transaction, body: Body, owed: Sequence[Duty], since: datetime | None, now: datetime
) -> Coming:
    """Return whether reminders have fallen due since `since`, and when the next one does. Read-only.

    If `since` is None, past reminders are ignored.
    """
    times = [call.enters for call in _list_reminders(tx, body, owed, since or now, now) if _is_relevant(call, now)]
    due = any((since or now) < at <= now for at in times)
    return Coming(due=due, next=min((at for at in times if at > now), default=None))


def enter_reminders(tx: Transaction, command: EnterReminders) -> int:
    """Add the reminders that have fallen due to their recipients' digests, and return how many were added.

    Each reminder is added once, even under concurrency. After downtime, only the latest missed reminder is sent, if the
    duty can still be done in time, along with any escalations.
    """
    body = tx.body(command.body)
    if body is None:
        return 0
    now = tx.now()
    off = days_off(tx.terms(body.terms), now)
    owed = {body: owed_now(tx, body, now)}
    due = sorted(_list_due(tx, body, owed[body], command.since, now), key=lambda call: (call.person, call.rung_on))
    memberships = {person: (body, *bodies_of(tx, person)) for person in {call.person for call in due}}
    # Work out every committee's tasks before the first write, so that no row stays locked while that is done.
    others = {other for bodies in memberships.values() for other in bodies} - {body}
    owed |= {other: owed_now(tx, other, now) for other in others}
    entered = [queued for call in due if (queued := _queue_reminder(tx, call, off, now)) is not None]
    for call, at in {(call.person, call.day): (call, at) for call, at in entered}.values():
        bodies = dict.fromkeys(memberships[call.person])
        is_weekly = has_weekly_list(tx, bodies, call.person, call.day)
        listed = {(entry.body, entry.duty) for entry in tx.reminders(call.person, call.day, call.day)}
        for other in bodies:
            unlisted = [duty for duty in _drop_repeats(owed[other], now) if (other.id, duty.key) not in listed]
            for extra in _list_extras(tx, other, unlisted, call, is_weekly=is_weekly):
                if not (extra.kind is RungKind.OWNER and just_asked(tx, extra.owed, call.person, at)):
                    into_digest(tx, extra, at)
    return len(entered)


def has_weekly_list(tx: Transaction, bodies: Iterable[Body], person: str, day: date) -> bool:
    """Return whether a person's digest of a day is an officer's list for the week."""
    return any(
        day == find_week_start(day, days_off(tx.terms(body.terms), tx.now())) and has_list_of(tx, body, person)
        for body in bodies
    )


def _drop_repeats(duties: Sequence[Duty], now: datetime) -> list[Duty]:
    """Keep only the first task of each missed series, whose row stands for the rest."""
    repeats = {duty.key for series in all_missed(duties, now).values() for duty in series[1:]}
    return [duty for duty in duties if duty.key not in repeats]


def _list_extras(tx: Transaction, body: Body, duties: Sequence[Duty], call: Call, *, is_weekly: bool) -> Iterator[Call]:
    """Yield what a digest also lists: tasks due within a week or, in a weekly list, this week's and the overdue."""
    person, day = call.person, call.day
    last = day + (WEEK - (day.weekday() + 1) * DAY if is_weekly else WEEK)
    has_overdue = is_weekly and person not in _list_excused(tx, body)
    for duty in duties:
        if duty.on > last or duty.name in (HELD, NO_MEETING) or (duty.on < day and not has_overdue):
            continue
        # Until its meeting is over, a ratification has its own notice and prompt, so no digest adds it.
        if duty.name == "ratification" and day <= duty.on:
            continue
        if person in duty.owners:
            if duty.on < day or duty.due > morning(day, call.zone):
                yield replace(call, owed=duty, kind=RungKind.OWNER, rung_on=day)
            continue
        for rung in rungs(duty.on, duty.ladder) if duty.on < day else ():
            is_reached = rung.kind is not RungKind.OWNER and rung.on <= day
            if is_reached and person in recipients(tx, body, duty, rung.kind):
                if not _is_redundant(tx, duty, replace(rung, on=day)):
                    yield replace(call, owed=duty, kind=rung.kind, rung_on=day)
                break


def owed_now(tx: Transaction, body: Body, now: datetime) -> tuple[Duty, ...]:
    """Return the body's outstanding duties that are near enough to need a reminder."""
    return owed_by(tx, body, now, horizon(tx.terms(body.terms), now))


def recipients(tx: Transaction, body: Body, owed: Duty, kind: RungKind) -> tuple[str, ...]:
    """Return who is reminded at an escalation step: the owners, the Chair, or the secretaries (else the Chair)."""
    match kind:
        case RungKind.OWNER:
            return owed.owners
        case RungKind.CHAIR:
            officers = list_acting_chairs(tx, body)
        case RungKind.SECRETARIAT:
            officers = tx.officers(body.id, SECRETARIAT) or list_acting_chairs(tx, body)
    return tuple(person for person in officers if can_know_of(tx, owed, person))


def list_readers(tx: Transaction, body: Body, owed: Duty, kind: RungKind) -> tuple[str, ...]:
    """Return whose digests keep a task's row. Going away or coming back changes no row about one's own work."""
    officers = (who for who in those_presiding(tx, body) if kind is not RungKind.OWNER or who in owed.helpers)
    return (*owed.owners, *recipients(tx, body, owed, kind), *(who for who in officers if can_know_of(tx, owed, who)))


def _list_excused(tx: Transaction, body: Body) -> set[str]:
    """Return the Chair if someone else has their lists, because then no one chases them for overdue tasks."""
    return set(those_presiding(tx, body)).difference(list_acting_chairs(tx, body))


def digest_key(person: str, day: date) -> str:
    """Return the outbox key of a person's digest for a day. One digest covers all of their bodies."""
    return f"digest:{person}:{day.isoformat()}"


def not_gone(
    tx: Transaction, person: str, found: tuple[date, datetime], zone: ZoneInfo, off: Container[date]
) -> tuple[date, datetime]:
    """Return the digest day and send time in `found`, or the next ones whose digest has not been sent."""
    day, at = found
    while not _can_add_to_digest(tx, digest_key(person, day)):
        day, at = next_morning(morning(day + DAY, zone), zone, off)
    return day, at


def _can_add_to_digest(tx: Transaction, key: str) -> bool:
    """A digest may have been read once delivery has tried to post it, so a line added now could be missed."""
    is_waiting, _ = tx.waiting_message(key)
    status = tx.standing(key) if is_waiting else None
    return is_waiting and (status is None or status.sent or not status.is_tried)


def _list_due(tx: Transaction, body: Body, owed: Sequence[Duty], since: datetime, now: datetime) -> tuple[Call, ...]:
    """Return the reminders that fell due between two times: the latest for each duty, step and person."""
    last: dict[tuple[str, RungKind, str], Call] = {}
    for call in _list_reminders(tx, body, owed, since, now):
        if since < call.enters <= now and _is_relevant(call, now):
            last[call.owed.key, call.kind, call.person] = call
    return tuple(last.values())


def _is_relevant(call: Call, now: datetime) -> bool:
    """Return False for an advance reminder to the owner of a duty that is already overdue."""
    return call.kind is not RungKind.OWNER or call.of_late or call.owed.due > now


def _list_reminders(
    tx: Transaction, body: Body, duties: Sequence[Duty], since: datetime, now: datetime
) -> Iterator[Call]:
    """Yield every scheduled reminder of these duties, for each recipient, around the period `since` to `now`."""
    excused = _list_excused(tx, body)
    calls = _list_scheduled(tx, body, duties, since, now)
    return (call for call in calls if not (call.of_late and call.person in excused))


def _list_scheduled(
    tx: Transaction, body: Body, duties: Sequence[Duty], since: datetime, now: datetime
) -> Iterator[Call]:
    terms = tx.terms(body.terms)
    off = days_off(terms, now)
    zones = _Zones(tx, terms)
    first, last = since.date() - DAY, now.date() + AHEAD
    officers = {*list_acting_chairs(tx, body), *tx.officers(body.id, SECRETARIAT)}
    for duty in duties:
        if duty.name == HELD:
            yield from _list_unrecorded(tx, body, duty, zones, (first, last))
            continue
        is_merged = has_merged_reminders(tx, duty)
        for is_officer in (False, True):
            for day, rung in list_reminder_days(duty, off, (first, last), is_officer=is_officer, is_merged=is_merged):
                for person in () if _is_redundant(tx, duty, rung) else recipients(tx, body, duty, rung.kind):
                    if (person in officers) is is_officer and (zone := zones[person]) is not None:
                        yield Call(owed=duty, kind=rung.kind, rung_on=rung.on, person=person, zone=zone, day=day)


def _list_unrecorded(
    tx: Transaction, body: Body, duty: Duty, zones: _Zones, period: tuple[date, date]
) -> Iterator[Call]:
    """Yield the reminders to the Chair and the secretaries about a meeting that has no record."""
    terms, upgraded_at = tx.terms(body.terms), tx.upgraded_at(body.id)
    off, upgraded_on = days_off(terms, tx.now()), upgraded_at and day_of(upgraded_at, ZoneInfo(terms.time_zone))
    kinds = dict.fromkeys(recipients(tx, body, duty, RungKind.SECRETARIAT), RungKind.SECRETARIAT)
    kinds |= dict.fromkeys(duty.owners, RungKind.OWNER)
    for day in list_chasing_days(duty.on, off, *period, upgraded_on=upgraded_on):
        # If a ratification waits, its own prompt asks the Chair the same question on the first morning.
        is_prompted = duty.act == "meeting-outcome" and day == working_day(duty.on + DAY, off, back=False)
        for person, kind in kinds.items():
            if (zone := zones[person]) is not None and not (is_prompted and kind is RungKind.OWNER):
                yield Call(owed=duty, kind=kind, rung_on=day, person=person, zone=zone, day=day)


def _is_redundant(tx: Transaction, owed: Duty, rung: Rung) -> bool:
    """Return whether a reminder should be skipped, usually because another message already covers it."""
    if owed.act in VOTES and rung.kind is RungKind.OWNER:
        decision = tx.decision(owed.decision)
        return decision is not None and bool(tx.terms_on(decision).channels[decision.channel].reminders)
    if owed.name in ASKED_ONCE and rung.kind is RungKind.SECRETARIAT:
        return True
    if owed.name in DONE_AT_MEETING and rung.on <= owed.on:  # The meeting's own reminder goes out the day before.
        return True
    return owed.name in _ASKED_YEARLY and (rung.kind is RungKind.CHAIR or rung.on > owed.on + LONG_LATE)


def _queue_reminder(tx: Transaction, call: Call, off: Container[date], now: datetime) -> tuple[Call, datetime] | None:
    """Enter a reminder into the next digest that can take it. Return it with its day and time, or None if not sent."""
    day, at = call.day, call.at
    if now > at:
        day, at = next_morning(now + SETTLING, call.zone, off)
    day, at = not_gone(tx, call.person, (day, at), call.zone, off)
    if call.kind is RungKind.OWNER and not call.of_late and at >= call.owed.due:
        return None
    if call.kind is RungKind.OWNER and just_asked(tx, call.owed, call.person, at):
        return None
    call = replace(call, day=day)
    return (call, at) if not _is_needless_repeat(tx, call) and into_digest(tx, call, at) else None


def _is_needless_repeat(tx: Transaction, call: Call) -> bool:
    """Return whether this repeats an overdue task to an officer whose recent weekly list already showed it."""
    duty, ladder = call.owed, call.owed.ladder
    escalated_on = duty.on + max(ladder.chair_after, ladder.secretariat_after) * DAY
    if duty.name in (CHASED, HELD) or call.rung_on <= escalated_on:
        return False
    if duty.is_chased_weekly and call.kind is RungKind.OWNER:
        return False
    # Once a task is long overdue, the previous repeat counts as recent too, which halves how often it is raised.
    gap = ladder.again if call.day > duty.on + LONG_OVERDUE else ladder.again - 1
    recent = tx.reminders(call.person, call.day - gap * DAY, call.day - DAY)
    days = {entry.day for entry in recent if entry.day > escalated_on}
    bodies = bodies_of(tx, call.person) if days else ()
    return any(has_weekly_list(tx, bodies, call.person, day) for day in days)


def into_digest(tx: Transaction, call: Call, at: datetime) -> bool:
    """Add a reminder to a person's digest, to be sent from `at`. Return False if it is already there."""
    entered = tx.enter_reminder(
        Reminder(
            team=tx.team,
            person=call.person,
            day=call.day,
            body=call.owed.body,
            duty=call.owed.key,
            kind=call.kind,
            rung_on=call.rung_on,
            at=tx.now(),
        )
    )
    if entered:
        key, data = digest_key(call.person, call.day), {"day": call.day.isoformat()}
        tx.post("digest", body="", to=call.person, key=key, data=data, reminder=True, not_before=at)
        late = call.owed.due <= at
        tx.add_told(line_of(call.owed, team=tx.team, person=call.person, day=call.day, kind=call.kind, late=late))
    return entered


class _Zones(defaultdict[str, "ZoneInfo | None"]):
    """A cache of each person's time zone, defaulting to the body's. A deactivated person maps to None."""

    def __init__(self, tx: Transaction, terms: Terms) -> None:
        super().__init__()
        self.tx, self.terms = tx, terms

    def __missing__(self, person: str) -> ZoneInfo | None:
        profile = self.tx.person(person)
        is_deactivated = profile is not None and profile.kind is PersonKind.DEACTIVATED
        self[person] = None if is_deactivated else clocks_of(profile, self.terms)
        return self[person]


# Decide whether a request or reminder that was held up is sent now, in the morning or not at all.
# A view renders nothing for a vote that its reader no longer owes, and a late digest is carried over to the next.


@dataclass(frozen=True, slots=True, kw_only=True)
class ReminderQuery:
    act: Act
    message: OutboxMessage
    is_retry: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ReminderPlan:
    is_stale: bool = False
    wait_until: datetime | None = None


def needs_plan(message: OutboxMessage, *, is_retry: bool) -> bool:
    """A first request to sign, rule or cast a proxy always goes, because it later shows the answer."""
    is_chaser = message.kind == "task-reminder" or bool(message.data.get("again"))
    return (
        has_trait(message.kind, Request.REPEATED_IN_FULL)
        and not message.sent_ts
        and (message.reminder or (is_chaser and is_retry))
    )


def plan_reminder(tx: Transaction, query: ReminderQuery) -> ReminderPlan:
    """Check an unsent message. Only a retry waits here, because a first attempt was queued for the right time."""
    message = query.message
    is_replaced = query.is_retry and tx.has_newer_request(message)
    send_at = None if is_replaced else _choose_time(tx, message)
    if send_at is None:
        return ReminderPlan(is_stale=True)
    return ReminderPlan(wait_until=send_at if query.is_retry and send_at > tx.now() else None)


def _choose_time(tx: Transaction, message: OutboxMessage) -> datetime | None:
    """Return the first good time to send a message, or None if its reader can no longer act on it."""
    if message.kind == "meeting-tomorrow":
        return _choose_meeting_time(tx, message)
    if message.kind == "task-reminder":  # An officer sends it by hand, at any hour.
        key = str(message.data.get("task", "")).partition(":")[2]
        task = find_task(tx, TaskQuery(act=replace(tx.act, person=message.to), body=message.body, key=key))
        return tx.now() if task else None
    if (decision := tx.decision(message.decision or "")) is None:
        return None
    if message.kind == "signature-request":
        return _choose_signature_time(tx, message, decision)
    return _choose_vote_time(tx, message, decision) if _can_still_act(tx, message, decision) else None


def _choose_meeting_time(tx: Transaction, message: OutboxMessage) -> datetime | None:
    facts = load_meeting(tx, str(message.data["meeting"]), lock=False)
    if facts is None or facts.meeting.held_at <= tx.now():
        return None
    is_current = is_key_of(message.key, message.kind, name_day_before(tx, facts))
    has_moved = not message.data.get("is_warning") and not is_current
    return None if has_moved else when_awake(tx, message.to, facts.terms, tx.now(), facts.meeting.held_at)


def _choose_signature_time(tx: Transaction, message: OutboxMessage, decision: Decision) -> datetime | None:
    if Waiting.SIGNATURE not in waits_for(tx, load_facts(tx, decision)):
        return None
    return woken(tx.now(), clocks_of(tx.person(message.to), tx.terms_on(decision)), URGENT_UNTIL)


def _can_still_act(tx: Transaction, message: OutboxMessage, decision: Decision) -> bool:
    if message.kind == "conflict-ruling":  # A result can wait for a ruling after the deadline.
        facts = load_facts(tx, decision)
        is_awaited = decision.state is DecisionState.OPEN or Waiting.RULING in waits_for(tx, facts)
        return is_awaited and message.data["conflict"] in {conflict.id for conflict in missing_rulings(facts)}
    deadline = decision.votes_from if message.data.get("slot") == DISCUSSION else decision.closes_at
    return decision.state is DecisionState.OPEN and (deadline is None or tx.now() < deadline)


def _choose_vote_time(tx: Transaction, message: OutboxMessage, decision: Decision) -> datetime:
    """Wait out quiet hours, except for the first news of an urgent vote or a reminder that was asked for tonight."""
    now, terms, slot = tx.now(), tx.terms_on(decision), message.data.get("slot")
    if is_urgent(terms, decision) and (slot == OPENED or not tx.sent_requests(decision.id, message.to)):
        return now
    if slot == DISCUSSION:
        return when_awake(tx, message.to, terms, now, decision.votes_from or now)
    asked_at = decision.reminded_at
    if asked_at and when_awake(tx, message.to, terms, asked_at, decision.closes_at or now) > now:
        return now
    return choose_send_time(tx, decision, message.to)
