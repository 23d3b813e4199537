"""The contents of a person's daily digest: the queued duties that are still outstanding when it is sent."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import date
from typing import TYPE_CHECKING

from bot.rules.days.hours import is_quiet, next_morning
from bot.rules.days.ladder import RungKind
from bot.services.duties.duty import once_owed
from bot.services.duties.lists import load_names
from bot.services.duties.owed import horizon, missed_alike
from bot.services.duties.task_cache import load_all_tasks
from bot.services.people.at_meeting import days_off
from bot.services.people.clocks import clocks_of
from bot.services.reminders.became import DONE, Ended, what_became
from bot.services.reminders.own_messages import asked_since
from bot.services.reminders.reminders import digest_key, has_weekly_list, list_readers, not_gone
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping
    from zoneinfo import ZoneInfo

    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.facts.digests import Reminder
    from storage.transaction import Transaction

_ORDER = tuple(RungKind)
MAX_NAMES = 6


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestQuery:
    """A query for the acting person's digest on their local `day`.

    It covers reminders from the day `first`, which is usually the same day.
    """

    act: Act
    day: date
    first: date


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestLine:
    """One duty in a digest. `kind` is the role in which the reader is reminded, and `yours` whether they own it."""

    owed: Duty
    body: Body
    zone: str
    kind: RungKind
    yours: bool
    late: bool
    earlier: tuple[Duty, ...] = ()
    """Earlier missed occurrences of the same duty, which share this line."""
    entered: Duty | None = None
    """The occurrence that the reminder was queued for, if the line stands for a missed series."""
    asked_apart: bool = False
    """Whether a separate message has since asked for this duty, so that an unsent digest should omit it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SettledLine:
    """A duty that a sent digest listed, and that needs nothing more from the reader."""

    owed: Duty
    body: Body
    ended: Ended = DONE


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestBrief:
    """A person's reminders for one day, ordered by deadline.

    `settled` lists the duties that have ended since the digest was sent, as they were worded then. `overtaken` means
    that it is too late in the person's time zone to send it, so its contents move to a later digest.
    """

    person: str
    day: date
    lines: tuple[DigestLine, ...]
    overtaken: bool = False
    settled: tuple[SettledLine, ...] = ()
    is_weekly: bool = False
    """Whether it is an officer's list for the week."""
    names: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class CarryOver:
    """Command to move the acting person's unsent digest into a later one. The days are as in `DigestQuery`."""

    act: Act
    day: date
    first: date


def digest_query(act: Act, data: Mapping[str, object]) -> DigestQuery:
    """Build the query for the digest that an outbox message's data describes."""
    day = date.fromisoformat(str(data["day"]))
    return DigestQuery(act=act, day=day, first=date.fromisoformat(str(data.get("first", day))))


def digest(tx: Transaction, query: DigestQuery) -> DigestBrief:
    """Return a person's digest, without duties that have since been done, closed, withdrawn or reassigned."""
    person = query.act.person
    by_body: dict[str, list[Reminder]] = {}
    for reminder in tx.reminders(person, query.first, query.day):
        if reminder.body not in query.act.paused:
            by_body.setdefault(reminder.body, []).append(reminder)
    tx.together("bodies", by_body)
    owed = _owed_in(tx, [body for ident in by_body if (body := tx.body(ident)) is not None])
    lines = [line for body, duties in owed for line in _build_lines(tx, body, duties, by_body[body.id])]
    covered = {(duty.body, duty.key) for line in lines for duty in line.earlier}
    asked_apart = {(line.owed.body, line.owed.key) for line in lines if line.asked_apart}
    if asked_apart and not ((message := tx.standing(digest_key(person, query.day))) and message.sent):
        covered |= asked_apart
    lines = [line for line in lines if (line.owed.body, line.owed.key) not in covered]
    lines = list({(line.owed.body, line.owed.key): line for line in lines}.values())
    lines.sort(key=lambda line: (line.owed.due, line.owed.key))
    now, zone = tx.now(), _find_zone(tx, person, tuple(by_body))
    late = zone is not None and (now.astimezone(zone).date() > query.day or is_quiet(now, zone))
    settled = _list_settled(tx, query, covered | {(line.body.id, line.owed.key) for line in lines})
    duties = [*(line.owed for line in lines), *(line.owed for line in settled)]
    people = [named for duty in duties for named in (*duty.owners[:MAX_NAMES], duty.declarer) if named]
    bodies = [body for ident in by_body if (body := tx.body(ident)) is not None]
    return DigestBrief(
        person=person,
        day=query.day,
        lines=tuple(lines),
        overtaken=late,
        settled=settled,
        is_weekly=has_weekly_list(tx, bodies, person, query.day),
        names=load_names(tx, people),
    )


def _list_settled(tx: Transaction, query: DigestQuery, still: Collection[tuple[str, str]]) -> tuple[SettledLine, ...]:
    """Return the distinct duties that ended after this digest was sent, with their outcomes."""
    stored = tx.settled_lines(query.act.person, query.first, query.day)
    gone = {(entry.body, entry.duty): entry for entry in stored if (entry.body, entry.duty) not in still}
    bodies = [body for ident in dict.fromkeys(ident for ident, _ in gone) if (body := tx.body(ident)) is not None]
    settled: dict[tuple[str, str], SettledLine] = {}
    for body, owed in _owed_in(tx, bodies):
        lines = [entry for entry in gone.values() if entry.body == body.id]
        current, terms = {duty.key: duty for duty in owed}, tx.terms(body.terms)
        completed = {entry.key: entry for entry in tx.duties_done(body.id, min(entry.due_on for entry in lines))}
        for entry in lines:
            ended = what_became(tx, entry, completed, current.get(entry.duty))
            settled[entry.body, entry.duty] = SettledLine(owed=once_owed(entry, terms), body=body, ended=ended)
    return tuple(settled[key] for key in gone if key in settled)


def carry_over(tx: Transaction, command: CarryOver) -> date | None:
    """Move a digest's reminders into the next digest that can be sent, and return that digest's date.

    Return None if there were no reminders. Several missed digests merge into one.
    """
    person = command.act.person
    bodies = tuple(dict.fromkeys(entry.body for entry in tx.reminders(person, command.first, command.day)))
    zone, now = _find_zone(tx, person, bodies), tx.now()
    body = tx.body(bodies[0]) if bodies else None
    if zone is None or body is None:
        return None
    off = days_off(tx.terms(body.terms), now)
    day, at = not_gone(tx, person, next_morning(now, zone, off), zone, off)
    key = digest_key(person, day)
    _, data = tx.waiting_parcel(key)
    first = min(command.first.isoformat(), str(data.get("first", command.first)))
    payload = {"day": day.isoformat(), "first": first}
    tx.post("digest", body="", to=person, key=key, data=payload, reminder=True, not_before=at, share=True)
    return day


def _find_zone(tx: Transaction, person: str, bodies: tuple[str, ...]) -> ZoneInfo | None:
    """Return the person's time zone, using the first body's terms for the default."""
    body = tx.body(bodies[0]) if bodies else None
    return None if body is None else clocks_of(tx.person(person), tx.terms(body.terms))


def _owed_in(tx: Transaction, bodies: Collection[Body]) -> Iterator[tuple[Body, tuple[Duty, ...]]]:
    """Yield each body with its outstanding duties that are near enough to need a reminder."""
    duties = load_all_tasks(tx, bodies)
    for body in bodies:
        until = horizon(tx.terms(body.terms), tx.now())
        yield body, tuple(duty for duty in duties[body.id] if duty.due <= until)


def _build_lines(
    tx: Transaction, body: Body, duties: Iterable[Duty], entered: Iterable[Reminder]
) -> Iterator[DigestLine]:
    """Yield a person's digest lines for one body. A duty queued twice appears at its higher escalation step."""
    now, terms = tx.now(), tx.terms(body.terms)
    owed = {duty.key: duty for duty in duties}
    last = {entry.duty: entry for entry in sorted(entered, key=lambda entry: _ORDER.index(entry.kind))}
    for key, entry in last.items():
        duty = owed.get(key)
        if duty is not None and entry.person in list_readers(tx, body, duty, entry.kind):
            yours, late = entry.person in duty.owners, duty.due <= now
            series = missed_alike(duty, owed.values(), now) if entry.rung_on > duty.on else ()
            missed = tuple(earlier for earlier in series if earlier.on < entry.day)  # A sent digest does not grow.
            apart = asked_since(duty, entry.rung_on, now)
            line = DigestLine(
                owed=duty, body=body, zone=terms.time_zone, kind=entry.kind, yours=yours, late=late, asked_apart=apart
            )
            yield replace(line, owed=missed[-1], earlier=missed[:-1], entered=duty) if missed else line
