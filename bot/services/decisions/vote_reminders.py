"""Who is asked to vote: everybody at the opening, and before the deadline whoever has not answered."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, timedelta
from typing import TYPE_CHECKING, NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.days.hours import by_day
from bot.services.common.crowds import is_crowd
from bot.services.common.messages import get_body
from bot.services.people.at_meeting import days_off
from bot.services.people.clocks import when_awake
from bot.services.people.presiding import presiding_over
from bot.services.record.awaited_rulings import missing_rulings
from bot.services.record.owing_votes import owing, reminder_key, unused_proxies
from bot.services.record.rules_input import load_facts
from storage.facts import Act, DecisionState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

SENSELESS_MINUTES = 15
"""A reminder that comes later than this before the close helps nobody."""
MIN_TOLERANCE = timedelta(minutes=30)
OPENED = "opened"
"""The slot of what is asked at the opening."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Remind:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Reminded:
    """How many people are owed a reminder in the slot that has come."""

    count: int


EVERYBODY = "everybody"
"""In whose seat a vote is asked for where the channel is asked."""


class Asked(NamedTuple):
    """A reminder: its kind, what it is about (a seat, a proxy, a conflict), who gets it, and its data."""

    kind: str
    about: str
    person: str
    data: Mapping[str, object]


def remind(tx: Transaction, command: Remind) -> Reminded:
    """Owe a reminder to everybody who still owes a vote, if the terms' time for one has come; one a seat and slot.

    It waits for the morning of whoever sleeps, unless that would be too late. One that comes much too late is dropped.
    """
    decision = tx.decision(command.decision)
    if decision is None or decision.state is not DecisionState.OPEN or decision.closes_at is None:
        return Reminded(count=0)
    now = tx.now()
    terms = tx.terms_on(decision)
    slot = due_slot(terms, decision, now)
    if slot is None:
        return Reminded(count=0)
    return Reminded(count=owe_reminders(tx, load_facts(tx, decision), terms, slot))


def ask_to_vote(tx: Transaction, decision: Decision) -> None:
    """As soon as a vote is open, owe everybody who may vote the question with its buttons.

    Whoever acts in somebody's seat is told so with the same buttons, and of a confidential one members get the card.
    """
    asked = asked_at_opening(tx, decision)
    for one in () if is_crowd(asked) else asked:  # very many find it in the channel, with the same buttons
        owe_reminder(tx, decision, one, OPENED, _in_time(tx, decision, one.person))


def asked_at_opening(tx: Transaction, decision: Decision) -> list[Asked]:
    """Who gets the question as soon as a vote is open."""
    if decision.closes_at is None or decision.confidential is not None:
        return []
    facts, terms = load_facts(tx, decision), tx.terms_on(decision)
    asked = [(seat, person) for seat, person in owing(terms, facts) if seat not in facts.alternates]
    return [Asked("reminder", seat, person, {"seat": seat}) for seat, person in asked]


def reminder_times(terms: Terms, decision: Decision) -> tuple[tuple[str, datetime], ...]:
    """The slots of a decision's reminders with their instants, earliest first: by the calendar of its zone.

    By day, and on a working day: the last one before, unless the vote was not open then.
    """
    rule = terms.channels.get(decision.channel)
    if rule is None or decision.closes_at is None:
        return ()
    zone = ZoneInfo(decision.zone)
    local = decision.closes_at.astimezone(zone)
    days = sorted((reminder.days_before for reminder in rule.reminders), reverse=True)
    off = days_off(terms, decision.closes_at)
    slots = ((f"{ahead}d", (local - timedelta(days=ahead)).astimezone(UTC)) for ahead in days)
    return tuple((slot, by_day(at, zone, off, after=decision.votes_from or decision.opened_at)) for slot, at in slots)


def due_slot(terms: Terms, decision: Decision, now: datetime) -> str | None:
    """The reminder slot whose time has come and not passed by too far; of several the latest.

    A reminder may be late by half an hour, or by three quarters of the time that was left to act when it was due; never
    within a quarter of an hour of the close, and never for a time before the decision was opened.
    """
    closes = decision.closes_at
    if closes is None or now >= closes - timedelta(minutes=SENSELESS_MINUTES):
        return None
    for slot, at in reversed(reminder_times(terms, decision)):
        if at <= now:
            on_time = now <= at + max(MIN_TOLERANCE, (closes - at) * 3 // 4)
            return slot if on_time and at > (decision.votes_from or decision.opened_at) else None
    return None


def owe_reminders(tx: Transaction, facts: DecisionFacts, terms: Terms, slot: str) -> int:
    """Owe one reminder a seat (proxy, interest) and slot; how many. Very many votes are asked for in the channel."""
    asked = asked_to_vote(terms, facts)
    if is_crowd(asked):
        remind_all(tx, facts.decision, slot)
        return len(asked)
    for conflict in missing_rulings(facts):
        if (person := presiding_over(tx, facts.decision, terms, conflict).person) is not None:
            asked.append(Asked("conflict-ruling", conflict.id, person, {"conflict": conflict.id}))
    for one in asked:
        owe_reminder(tx, facts.decision, one, slot, _in_time(tx, facts.decision, one.person))
    return len(asked)


def remind_all(tx: Transaction, decision: Decision, slot: str) -> None:
    """Ask in the channel, once in a slot, whoever has not voted."""
    to, key = get_body(tx, decision).channel, reminder_key("reminder", decision, EVERYBODY, slot)
    tx.post("reminder", body=decision.body, to=to, key=key, decision=decision.id, data={"slot": slot, EVERYBODY: True})


def _in_time(tx: Transaction, decision: Decision, person: str) -> datetime:
    """Now, or when a sleeper wakes, unless that is too late to help."""
    now = tx.now()
    latest = (decision.closes_at or now) - timedelta(minutes=SENSELESS_MINUTES)
    return when_awake(tx, person, tx.terms_on(decision), now, latest)


def asked_to_vote(terms: Terms, facts: DecisionFacts) -> list[Asked]:
    """Everybody who still owes a vote or an answer, or a choice for a proxy that they carry."""
    votes = [Asked("reminder", seat, person, {"seat": seat}) for seat, person in owing(terms, facts)]
    return votes + [Asked("proxy-reminder", p.id, p.holder_person, {"proxy": p.id}) for p in unused_proxies(facts)]


def owe_reminder(tx: Transaction, decision: Decision, asked: Asked, slot: str, not_before: datetime) -> None:
    """Owe one reminder, once in its slot."""
    tx.post(
        asked.kind,
        body=decision.body,
        to=asked.person,
        key=reminder_key(asked.kind, decision, asked.about, slot),
        decision=decision.id,
        data={**asked.data, "slot": slot},
        reminder=True,
        not_before=not_before,
    )
