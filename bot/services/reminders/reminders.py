"""Enter tasks into each person's digest for a day. `schedule` says on which days."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.yearly import duty_of
from bot.rules.days.dates import DAY
from bot.rules.days.hours import morning, next_morning, working_day
from bot.rules.days.ladder import RungKind, rungs
from bot.rules.days.local_times import day_of
from bot.rules.terms.interests import Confirms
from bot.services.duties.around_meetings import HELD
from bot.services.duties.body_that_day import has_merged_reminders
from bot.services.duties.duty import line_of
from bot.services.duties.owed import all_missed, can_know_of, horizon, owed_by
from bot.services.duties.owners import has_list_of, list_chasers
from bot.services.people.at_meeting import days_off
from bot.services.people.clocks import clocks_of
from bot.services.people.in_body import bodies_of, those_presiding
from bot.services.people.on_decision import SECRETARIAT
from bot.services.reminders.own_messages import just_asked
from bot.services.reminders.schedule import (
    CHASED,
    WEEK,
    find_week_start,
    list_chasing_days,
    list_reminder_days,
)
from storage.facts import Act, PersonKind
from storage.facts.digests import Reminder

if TYPE_CHECKING:
    from collections.abc import Container, Iterable, Iterator, Sequence
    from datetime import date, datetime

    from bot.rules.days.ladder import Rung
    from bot.rules.terms.parts import Terms
    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.transaction import Transaction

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
        if _awaits_ratifying_meeting(duty, day):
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
            officers = list_chasers(tx, body)
        case RungKind.SECRETARIAT:
            officers = tx.officers(body.id, SECRETARIAT) or list_chasers(tx, body)
    return tuple(person for person in officers if can_know_of(tx, owed, person))


def list_readers(tx: Transaction, body: Body, owed: Duty, kind: RungKind) -> tuple[str, ...]:
    """Return whose digests keep a task's row. Going away or coming back changes no row about one's own work."""
    officers = () if kind is RungKind.OWNER else those_presiding(tx, body)
    return (*owed.owners, *recipients(tx, body, owed, kind), *(who for who in officers if can_know_of(tx, owed, who)))


def _list_excused(tx: Transaction, body: Body) -> set[str]:
    """Return the Chair if someone else has their lists, because then no one chases them for overdue tasks."""
    return set(those_presiding(tx, body)).difference(list_chasers(tx, body))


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
    is_waiting, _ = tx.waiting_parcel(key)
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
    officers = {*list_chasers(tx, body), *tx.officers(body.id, SECRETARIAT)}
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


def _awaits_ratifying_meeting(duty: Duty, day: date) -> bool:
    """Until its meeting is over, a ratification has its own notice and prompt, so no digest adds it."""
    return duty.name == "ratification" and day <= duty.on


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
