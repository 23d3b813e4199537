"""How much each person wants to be sent: all, what asks something of them, or that in one message a morning."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import timedelta
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.days.dates import DAY
from bot.rules.days.hours import morning, next_morning
from bot.rules.days.ladder import RungKind
from bot.rules.facts.record import Channel
from bot.services.people.at_meeting import days_off
from bot.services.people.clocks import clocks_of
from bot.services.reminders.notification_policy import WEIGHT, Weight
from bot.services.reminders.reminders import Call, into_digest, not_gone, owed_now
from storage.facts import Act, DecisionState, Notices, Person
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import date, datetime

    from bot.services.duties.duty import Duty
    from storage.facts import Body
    from storage.transaction import Transaction

TIME_TO_ACT = timedelta(hours=4)
"""What is due sooner after the morning's message does not wait for it."""


class Way(StrEnum):
    """What becomes of a message."""

    SENT = "sent"
    IN_THE_MORNING = "in-the-morning"
    NOT_SENT = "not-sent"


@dataclass(frozen=True, slots=True, kw_only=True)
class ChooseNotices:
    act: Act
    notices: Notices


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class NoticesChosen:
    notices: str


@dataclass(frozen=True, slots=True, kw_only=True)
class NoticesQuery:
    """How much whoever asks is sent."""

    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class WayQuery:
    """About a message to whoever the act names: its kind, and the body, decision or meeting that it is about."""

    act: Act
    kind: str
    body: str
    decision: str = ""
    meeting: str = ""


def choose_notices(tx: Transaction, command: ChooseNotices) -> NoticesChosen:
    """Keep how much whoever acts wants to be sent from now on."""
    person = tx.act.person
    known = tx.person(person) or Person(team=tx.team, id=person, name=person)
    if known.notices is not command.notices:
        tx.put_person(replace(known, notices=command.notices))
        tx.log("", "slack:person:notices", {"person": person, "notices": command.notices.value})
    return NoticesChosen(notices=command.notices.value)


def notices_of(tx: Transaction, query: NoticesQuery) -> Notices:
    known = tx.person(query.act.person)
    return Notices.ALL if known is None else known.notices


def way_of(tx: Transaction, query: WayQuery) -> Way:
    """Whether a message goes out now, waits for the morning's, or is news that its reader does not want."""
    wants, weight = notices_of(tx, NoticesQuery(act=query.act)), WEIGHT[query.kind]
    if wants is Notices.ALL or weight is Weight.ALWAYS:
        return Way.SENT
    if weight is Weight.NEWS:
        return Way.NOT_SENT
    body = tx.body(query.body)
    if wants is Notices.OWED or body is None:
        return Way.SENT
    _, at = _next_morning(tx, body, query.act.person)
    due = _due(tx, query)
    return Way.IN_THE_MORNING if due is None or at + TIME_TO_ACT <= due else Way.SENT


def put_off(tx: Transaction, query: WayQuery) -> bool:
    """Have the next morning's message list what a question is about. False: it would not stand there, so ask now."""
    body, person, now = tx.body(query.body), query.act.person, tx.now()
    asked = [one for one in owed_now(tx, body, now) if _is_asked(one, query)] if body is not None else []
    if body is None or not asked:
        return False
    terms = tx.terms(body.terms)
    found, zone = _next_morning(tx, body, person), clocks_of(tx.person(person), terms)
    day, at = not_gone(tx, person, found, zone, days_off(terms, now))
    for one in asked:
        into_digest(tx, Call(owed=one, kind=RungKind.OWNER, rung_on=day, person=person, zone=zone, day=day), at)
    return True


def _is_asked(owed: Duty, query: WayQuery) -> bool:
    """Whether a duty is what a message asks of its reader."""
    if query.act.person not in owed.owners:
        return False
    return owed.decision == query.decision if query.decision else owed.meeting == query.meeting


def _next_morning(tx: Transaction, body: Body, person: str) -> tuple[date, datetime]:
    """The next working day that has not begun yet for somebody, and from when on they are told things on it."""
    now, terms = tx.now(), tx.terms(body.terms)
    zone = clocks_of(tx.person(person), terms)
    today = now.astimezone(zone).date()
    ahead = morning(today, zone) if now < morning(today, zone) else morning(today + DAY, zone)
    return next_morning(ahead, zone, days_off(terms, now))


def _due(tx: Transaction, query: WayQuery) -> datetime | None:
    """By when it must be read; what was decided urgently, or is put to a meeting, at once."""
    decision = tx.decision(query.decision) if query.decision else None
    if decision is not None and decision.channel is not Channel.REMOTE:
        return tx.now()
    if decision is not None:
        return decision.closes_at if decision.state is DecisionState.OPEN else None
    meeting = tx.meeting(query.meeting) if query.meeting else None
    return None if meeting is None else meeting.held_at
