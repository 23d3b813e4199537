"""Enter tasks into each person's digest for a day. `schedule` says on which days."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.calendar.yearly import duty_of
from bot.rules.days.dates import DAY
from bot.rules.days.hours import morning, next_morning
from bot.rules.days.ladder import RungKind, rungs
from bot.rules.terms.interests import Confirms
from bot.services.duties.around_meetings import HELD
from bot.services.duties.duty import line_of
from bot.services.duties.owed import all_missed, can_know_of, owed_by
from bot.services.duties.owners import is_chair_or_secretary
from bot.services.people.at_meeting import days_off
from bot.services.people.clocks import clocks_of
from bot.services.people.in_body import bodies_of, those_presiding
from bot.services.people.on_decision import SECRETARIAT
from bot.services.reminders.own_messages import just_asked
from bot.services.reminders.schedule import CHASED, WEEK, find_week_start, list_reminder_days
from storage.facts import Act, PersonKind
from storage.facts.digests import Reminder

if TYPE_CHECKING:
    from collections.abc import Container, Iterable, Iterator, Sequence
    from datetime import date, datetime
    from zoneinfo import ZoneInfo

    from bot.rules.days.ladder import Rung
    from bot.rules.terms.parts import Terms
    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.transaction import Transaction

LEAD = timedelta(minutes=30)
"""So long before somebody's morning what they are reminded of is collected, from all their bodies."""
SETTLING = timedelta(minutes=1)
"""After an absence, in which a morning has passed: so long what is late is collected."""
VOTES = frozenset({"vote", "consent", "consent-or-block", "vote-proxy"})
ASKED_ONCE = frozenset({"begin", "held", "no-meeting"})
"""Questions to whoever presides: nobody else is asked them."""
ITEMS, ASKED_APART = "items-asked", frozenset({"declarations", "accuracy"})
"""What each member is asked in the notice; the day before the meeting, and with the draft of its minutes."""
DONE_AT_MEETING = frozenset({"begin", "minutes-approval"})
_ASKED_YEARLY = frozenset(duty_of(confirms) for confirms in Confirms)
AHEAD = 2 * DAY
"""Wherever somebody lives, what comes within a day from now lies on one of so many days."""
LONG_LATE = 30 * DAY
"""So long after its day nobody is reminded any more of what they confirm each year: whoever presides has the list."""
LONG_OVERDUE = 30 * DAY
"""After this long, an overdue task is repeated to officers half as often."""
_SHIFTED = 10
"""Days by which a reminder can move forward to the start of its week, plus those that a check looks ahead."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EnterReminders:
    """`since`: up to when (aware) it was done before."""

    act: Act
    body: str
    since: datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class Call:
    """A rung to be told to one person on a day of theirs."""

    owed: Duty
    kind: RungKind
    rung_on: date
    person: str
    zone: ZoneInfo
    day: date

    @property
    def of_late(self) -> bool:
        """Whether it tells that the day has passed."""
        return self.rung_on > self.owed.on

    @property
    def at(self) -> datetime:
        """From when on it may be told (UTC)."""
        return morning(self.day, self.zone)

    @property
    def enters(self) -> datetime:
        """From when on it is collected (UTC)."""
        return self.at - LEAD


@dataclass(frozen=True, slots=True, kw_only=True)
class Coming:
    """Whether there is a reminder to enter, and when (UTC) the next is, within two days. None: none."""

    due: bool
    next: datetime | None


def reminders_coming(
    tx: Transaction, body: Body, owed: Sequence[Duty], since: datetime | None, now: datetime
) -> Coming:
    """What there is to enter since a moment (None: nothing is looked back for), and when next. Writes nothing."""
    found = [call.enters for call in _calls(tx, body, owed, since or now, now) if _makes_sense(call, now)]
    due = any((since or now) < at <= now for at in found)
    return Coming(due=due, next=min((at for at in found if at > now), default=None))


def enter_reminders(tx: Transaction, command: EnterReminders) -> int:
    """Enter what has come since into the digests of the people concerned; returns how many rungs were entered.

    Each rung once, whoever else enters it too. Of what nobody was there to tell in time the last reminder is told,
    where the duty can still be done in time, and to whom it went afterwards.
    """
    body = tx.body(command.body)
    if body is None:
        return 0
    now = tx.now()
    off = days_off(tx.terms(body.terms), now)
    owed = {body: owed_now(tx, body, now)}
    due = sorted(_due(tx, body, owed[body], command.since, now), key=lambda call: (call.person, call.rung_on))
    memberships = {person: (body, *bodies_of(tx, person)) for person in {call.person for call in due}}
    # Work out every committee's tasks before the first write, so that no row stays locked while that is done.
    others = {other for bodies in memberships.values() for other in bodies} - {body}
    owed |= {other: owed_now(tx, other, now) for other in others}
    entered = [queued for call in due if (queued := _enter(tx, call, off, now)) is not None]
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
        is_chair_or_secretary(tx, body, person)
        and day == find_week_start(day, days_off(tx.terms(body.terms), tx.now()))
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
    for duty in duties:
        if duty.on > last or duty.name == HELD or (duty.on < day and not is_weekly):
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
                if not _told_elsewhere(tx, duty, replace(rung, on=day)):
                    yield replace(call, owed=duty, kind=rung.kind, rung_on=day)
                break


def horizon(terms: Terms, now: datetime) -> datetime:
    """Until when a duty may be due of which somebody is reminded now, or within a day."""
    before = (day for ladder in (terms.ladder, *terms.ladders.values()) for day in ladder.before)
    return now + timedelta(days=max(before, default=0) + _SHIFTED)


def owed_now(tx: Transaction, body: Body, now: datetime) -> tuple[Duty, ...]:
    """Every duty of a body of which somebody may be reminded now."""
    return owed_by(tx, body, now, horizon(tx.terms(body.terms), now))


def recipients(tx: Transaction, body: Body, owed: Duty, kind: RungKind) -> tuple[str, ...]:
    """Who hears of a duty on a rung: who owes it; whoever presides; the secretariat, or else the chair."""
    match kind:
        case RungKind.OWNER:
            return owed.owners
        case RungKind.CHAIR:
            officers = those_presiding(tx, body)
        case RungKind.SECRETARIAT:
            officers = tx.officers(body.id, SECRETARIAT) or those_presiding(tx, body)
    return tuple(person for person in officers if can_know_of(tx, owed, person))


def digest_key(person: str, day: date) -> str:
    """The parcel that tells somebody everything of a day: there is one only, whatever bodies it is about."""
    return f"digest:{person}:{day.isoformat()}"


def not_gone(
    tx: Transaction, person: str, found: tuple[date, datetime], zone: ZoneInfo, off: Container[date]
) -> tuple[date, datetime]:
    """The day found for a digest and the moment from which on it is told, or the next whose digest has not gone out."""
    day, at = found
    while not tx.waiting_parcel(digest_key(person, day))[0]:
        day, at = next_morning(morning(day + DAY, zone), zone, off)
    return day, at


def _due(tx: Transaction, body: Body, owed: Sequence[Duty], since: datetime, now: datetime) -> tuple[Call, ...]:
    """The rungs that came between two moments; of several of one kind to one person about one duty the last."""
    last: dict[tuple[str, RungKind, str], Call] = {}
    for call in _calls(tx, body, owed, since, now):
        if since < call.enters <= now and _makes_sense(call, now):
            last[call.owed.key, call.kind, call.person] = call
    return tuple(last.values())


def _makes_sense(call: Call, now: datetime) -> bool:
    """Nobody is told to do in time what is late already; that it is late they are told."""
    return call.kind is not RungKind.OWNER or call.of_late or call.owed.due > now


def _calls(tx: Transaction, body: Body, owing: Sequence[Duty], since: datetime, now: datetime) -> Iterator[Call]:
    """Every rung around these moments of every duty that is owed, to each who is to hear of it; each in its order."""
    terms = tx.terms(body.terms)
    off = days_off(terms, now)
    zones = _Zones(tx, terms)
    first, last = since.date() - DAY, now.date() + AHEAD
    officers = {*those_presiding(tx, body), *tx.officers(body.id, SECRETARIAT)}
    for owed in owing:
        for is_officer in (False, True):
            for day, rung in list_reminder_days(owed, off, first, last, is_officer=is_officer):
                for person in () if _told_elsewhere(tx, owed, rung) else recipients(tx, body, owed, rung.kind):
                    if (person in officers) is is_officer and (zone := zones[person]) is not None:
                        yield Call(owed=owed, kind=rung.kind, rung_on=rung.on, person=person, zone=zone, day=day)


def _awaits_ratifying_meeting(duty: Duty, day: date) -> bool:
    """Until its meeting is over, a ratification has its own notice and prompt, so no digest lists it."""
    return duty.name == "ratification" and day <= duty.on


def _told_elsewhere(tx: Transaction, owed: Duty, rung: Rung) -> bool:
    """Whether the terms, or the duty itself, have another way of telling the same on another message."""
    if owed.act in VOTES and rung.kind is RungKind.OWNER:
        decision = tx.decision(owed.decision)
        return decision is not None and bool(tx.terms_on(decision).channels[decision.channel].reminders)
    if owed.name == HELD:  # No reminder is about a meeting that is over. The question stays on Home.
        return True
    if owed.name in ASKED_ONCE and rung.kind is RungKind.SECRETARIAT:
        return True
    if _awaits_ratifying_meeting(owed, rung.on):
        return True
    if owed.name in DONE_AT_MEETING and rung.on <= owed.on:  # The meeting's own reminder goes out the day before.
        return True
    if owed.name in _ASKED_YEARLY:
        return rung.kind is RungKind.CHAIR or rung.on > owed.on + LONG_LATE
    return owed.name in ASKED_APART and rung.kind is RungKind.OWNER


def _enter(tx: Transaction, call: Call, off: Container[date], now: datetime) -> tuple[Call, datetime] | None:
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
    if duty.name == CHASED or call.rung_on <= escalated_on:
        return False
    # Once a task is long overdue, the previous repeat counts as recent too, which halves how often it is raised.
    gap = ladder.again if call.day > duty.on + LONG_OVERDUE else ladder.again - 1
    recent = tx.reminders(call.person, call.day - gap * DAY, call.day - DAY)
    days = {entry.day for entry in recent if entry.day > escalated_on}
    bodies = bodies_of(tx, call.person) if days else ()
    return any(has_weekly_list(tx, bodies, call.person, day) for day in days)


def into_digest(tx: Transaction, call: Call, at: datetime) -> bool:
    """Have the digest of that person's day tell a duty, from a moment on; False where it does already."""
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
    """By person the zone of their own clocks, the body's where theirs is not known; None: they are gone."""

    def __init__(self, tx: Transaction, terms: Terms) -> None:
        super().__init__()
        self.tx, self.terms = tx, terms

    def __missing__(self, person: str) -> ZoneInfo | None:
        known = self.tx.person(person)
        gone = known is not None and known.kind is PersonKind.DEACTIVATED
        self[person] = None if gone else clocks_of(known, self.terms)
        return self[person]
