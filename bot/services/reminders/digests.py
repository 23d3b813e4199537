"""What somebody's digest of a day says: of the duties that were entered, those that are still owed when it is sent."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from typing import TYPE_CHECKING

from bot.rules.days.hours import is_quiet, next_morning
from bot.rules.days.ladder import RungKind
from bot.services.common.batch_reads import read_bodies
from bot.services.duties.duty import once_owed
from bot.services.duties.lists import load_names
from bot.services.duties.owed import missed_alike
from bot.services.duties.reading_ahead import read_ahead
from bot.services.people.at_meeting import days_off
from bot.services.people.clocks import clocks_of
from bot.services.reminders.became import DONE, Ended, what_became
from bot.services.reminders.own_messages import asked_since
from bot.services.reminders.reminders import digest_key, has_weekly_list, not_gone, owed_now, recipients
from storage.facts import Act

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator, Mapping
    from datetime import datetime
    from zoneinfo import ZoneInfo

    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.facts.digests import Reminder
    from storage.transaction import Transaction

_ORDER = tuple(RungKind)
MAX_NAMES = 6
A_MINUTE = timedelta(minutes=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestQuery:
    """Asks for the digest of whoever the act names. `day`: their own.

    `first`: from which day on it tells reminders, mostly the same.
    """

    act: Act
    day: date
    first: date


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestLine:
    """One duty. `kind`: as what the reader hears of it; `yours`: whether the reader is among those who owe it."""

    owed: Duty
    body: Body
    zone: str
    kind: RungKind
    yours: bool
    late: bool
    earlier: tuple[Duty, ...] = ()
    """What was missed of the same kind before, and stands in the same line."""
    entered: Duty | None = None
    """The one of them of which the reader was to hear on that day, where that is not `owed`."""
    asked_apart: bool = False
    """Whether a message of its own has asked for it since, so that it is not to stand here as well."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SettledLine:
    """A duty that was told, and of which nothing is asked of the reader any more."""

    owed: Duty
    body: Body
    ended: Ended = DONE


@dataclass(frozen=True, slots=True, kw_only=True)
class DigestBrief:
    """Everything of which somebody is reminded on a day, in the order in which it is due.

    `settled`: what the message told when it was sent, and nothing is to be done about any more, in words of then.
    `overtaken`: that day's hours are over where the person is, so it stands in the digest of a later one.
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
    """Have a later digest tell what one would have told to whoever the act names; days as in `DigestQuery`."""

    act: Act
    day: date
    first: date


def digest_query(act: Act, data: Mapping[str, object]) -> DigestQuery:
    """The digest that a parcel's data ask for."""
    day = date.fromisoformat(str(data["day"]))
    return DigestQuery(act=act, day=day, first=date.fromisoformat(str(data.get("first", day))))


def digest(tx: Transaction, query: DigestQuery) -> DigestBrief:
    """The digest as things stand: without what was done, closed or withdrawn since, or is the reader's no more."""
    person = query.act.person
    by_body: dict[str, list[Reminder]] = {}
    for one in tx.reminders(person, query.first, query.day):
        by_body.setdefault(one.body, []).append(one)
    tx.together("bodies", by_body)
    owed = _owed_in(tx, [body for ident in by_body if (body := tx.body(ident)) is not None])
    found = [line for body, duties in owed for line in _of_body(tx, body, duties, by_body[body.id])]
    told = {(one.body, one.key) for line in found for one in line.earlier}
    asked_apart = {(line.owed.body, line.owed.key) for line in found if line.asked_apart}
    if asked_apart and not ((message := tx.standing(digest_key(person, query.day))) and message.sent):
        told |= asked_apart
    found = [line for line in found if (line.owed.body, line.owed.key) not in told]
    found = list({(line.owed.body, line.owed.key): line for line in found}.values())
    found.sort(key=lambda line: (line.owed.due, line.owed.key))
    now, zone = tx.now(), _clocks(tx, person, tuple(by_body))
    late = zone is not None and (now.astimezone(zone).date() > query.day or is_quiet(now, zone))
    settled = _settled(tx, query, told | {(line.body.id, line.owed.key) for line in found})
    duties = [*(line.owed for line in found), *(line.owed for line in settled)]
    people = [named for duty in duties for named in (*duty.owners[:MAX_NAMES], duty.declarer) if named]
    bodies = [body for ident in by_body if (body := tx.body(ident)) is not None]
    return DigestBrief(
        person=person,
        day=query.day,
        lines=tuple(found),
        overtaken=late,
        settled=settled,
        is_weekly=has_weekly_list(tx, bodies, person, query.day),
        names=load_names(tx, people),
    )


def _settled(tx: Transaction, query: DigestQuery, still: Collection[tuple[str, str]]) -> tuple[SettledLine, ...]:
    """Duties that ended after this digest was sent, each once, with what became of them."""
    told = tx.settled_lines(query.act.person, query.first, query.day)
    gone = {(one.body, one.duty): one for one in told if (one.body, one.duty) not in still}
    bodies = [body for ident in dict.fromkeys(ident for ident, _ in gone) if (body := tx.body(ident)) is not None]
    found: dict[tuple[str, str], SettledLine] = {}
    for body, owed in _owed_in(tx, bodies):
        lines = [one for one in gone.values() if one.body == body.id]
        now, terms = {one.key: one for one in owed}, tx.terms(body.terms)
        said = {one.key: one for one in tx.duties_done(body.id, min(one.due_on for one in lines))}
        for one in lines:
            ended = what_became(tx, one, said, now.get(one.duty))
            found[one.body, one.duty] = SettledLine(owed=once_owed(one, terms), body=body, ended=ended)
    return tuple(found[one] for one in gone if one in found)


def carry_over(tx: Transaction, command: CarryOver) -> date | None:
    """Have what a digest would have told stand in the next one that people can read; its day. None: nothing was told.

    However many were overtaken, the next one tells of all of them.
    """
    person = command.act.person
    bodies = tuple(dict.fromkeys(one.body for one in tx.reminders(person, command.first, command.day)))
    zone, now = _clocks(tx, person, bodies), tx.now()
    body = tx.body(bodies[0]) if bodies else None
    if zone is None or body is None:
        return None
    off = days_off(tx.terms(body.terms), now)
    day, at = not_gone(tx, person, next_morning(now, zone, off), zone, off)
    key = digest_key(person, day)
    _, data = tx.waiting_parcel(key)
    first = min(command.first.isoformat(), str(data.get("first", command.first)))
    owed = {"day": day.isoformat(), "first": first}
    tx.post("digest", body="", to=person, key=key, data=owed, reminder=True, not_before=at, share=True)
    return day


def _clocks(tx: Transaction, person: str, bodies: tuple[str, ...]) -> ZoneInfo | None:
    """The zone by whose clocks somebody lives, who is reminded in these bodies."""
    body = tx.body(bodies[0]) if bodies else None
    return None if body is None else clocks_of(tx.person(person), tx.terms(body.terms))


def _owed_in(tx: Transaction, bodies: Collection[Body]) -> Iterator[tuple[Body, tuple[Duty, ...]]]:
    """What is owed in each body, worked out once for all whose digests are drawn in the same minute."""
    now = tx.now()
    read_bodies(tx, bodies)
    kept = {body.id: _still_so(tx.cached_for(body.id), now) for body in bodies}
    if changed := [body for body in bodies if kept[body.id] is None]:
        read_ahead(tx, changed)
        for body in changed:
            kept[body.id] = owed_now(tx, body, now)
            tx.cache_for(body.id, (now, kept[body.id]))
        read_bodies(tx, bodies)
    return ((body, kept[body.id] or ()) for body in bodies)


def _still_so(kept: tuple[datetime, tuple[Duty, ...]] | None, now: datetime) -> tuple[Duty, ...] | None:
    """What was owed a moment ago; None where that is long ago, or something has come due since."""
    if kept is None or not timedelta() <= now - kept[0] < A_MINUTE:
        return None
    then, owed = kept
    return None if any(then < one.due <= now for one in owed) else owed


def _of_body(tx: Transaction, body: Body, duties: Iterable[Duty], entered: Iterable[Reminder]) -> Iterator[DigestLine]:
    """The lines of one person in one body; of a duty of which somebody hears twice the later step of its ladder."""
    now, terms = tx.now(), tx.terms(body.terms)
    owed = {one.key: one for one in duties}
    last = {one.duty: one for one in sorted(entered, key=lambda one: _ORDER.index(one.kind))}
    for key, one in last.items():
        duty = owed.get(key)
        if duty is not None and one.person in recipients(tx, body, duty, one.kind):
            yours, late = one.person in duty.owners, duty.due <= now
            series = missed_alike(duty, owed.values(), now) if one.rung_on > duty.on else ()
            missed = tuple(other for other in series if other.on < one.day)  # A sent digest does not grow.
            apart = asked_since(duty, one.rung_on, now)
            line = DigestLine(
                owed=duty, body=body, zone=terms.time_zone, kind=one.kind, yours=yours, late=late, asked_apart=apart
            )
            yield replace(line, owed=missed[-1], earlier=missed[:-1], entered=duty) if missed else line
