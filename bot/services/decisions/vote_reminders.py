"""Queue requests to vote when a vote opens, and reminders before the deadline for those who have not voted."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, timedelta
from typing import TYPE_CHECKING, NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.days.hours import by_day
from bot.services.common.crowds import is_crowd
from bot.services.common.decided_alone import get_body
from bot.services.common.messages import notify
from bot.services.common.outside_copies import select_outside
from bot.services.people.at_meeting import days_off
from bot.services.people.clocks import when_awake
from bot.services.people.presiding import list_vote_rulers
from bot.services.record.awaited_rulings import missing_rulings
from bot.services.record.owing_votes import list_other_deputies, owing, reminder_key, unused_proxies
from bot.services.record.rules_input import load_facts
from bot.services.record.silence import can_pass_in_silence, list_silent
from bot.services.record.urgency import TIME_TO_ACT, compute_last_call, is_short, is_urgent
from storage.facts import Act, DecisionState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

CUTOFF_MINUTES = 15
"""A reminder this close to the deadline is too late to help."""
MIN_TOLERANCE = timedelta(minutes=30)
OPENED = "opened"
"""The reminder slot for the requests sent when a vote opens."""
LAST_CALL = "last-call"
"""The reminder slot of a vote that is too short for reminders counted in days."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Remind:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Reminded:
    """The number of reminders due in the current slot."""

    count: int


EVERYBODY = "everybody"
"""Used in place of a seat when the reminder goes to the channel."""


class Asked(NamedTuple):
    """A reminder to send. `about` identifies its seat, proxy or conflict, and `person` is the recipient."""

    kind: str
    about: str
    person: str
    data: Mapping[str, object]


def remind(tx: Transaction, command: Remind) -> Reminded:
    """If a reminder is due under the terms, queue it for everyone who has not voted, once for each seat and slot.

    During a recipient's quiet hours it waits until morning, unless that is too late. A long overdue reminder is
    dropped.
    """
    decision = tx.decision(command.decision)
    if decision is None or decision.state is not DecisionState.OPEN or decision.closes_at is None:
        return Reminded(count=0)
    now = tx.now()
    terms = tx.terms_on(decision)
    slot = due_slot(terms, decision, now)
    if slot is None:
        return Reminded(count=0)
    return Reminded(count=queue_vote_reminders(tx, load_facts(tx, decision), terms, slot))


def ask_to_vote(tx: Transaction, decision: Decision) -> None:
    """Queue a request to vote, with its buttons, for everyone who may vote. Called when the vote opens.

    Alternates are left out, because the message that appoints them has the same buttons. So are the members for a
    confidential decision, who get a copy of the card. If silence could carry it, those who can't see the card are
    all told, and at once.
    """
    requests = list_opening_requests(tx, decision)
    can_wait = not is_urgent(tx.terms_on(decision), decision)
    by_email = _map_silent_by_email(tx, decision)
    for request in select_direct(tx, requests):
        is_held = can_wait and request.person not in by_email
        send_at = choose_send_time(tx, decision, request.person) if is_held else tx.now()
        queue_vote_reminder(tx, decision, request, OPENED, send_at)
    for person in sorted(by_email.keys() - {request.person for request in requests}):
        notify(tx, "vote-asked", decision, person, decision.id, data={"seat": by_email[person], "is_new": True})


def _map_silent_by_email(tx: Transaction, decision: Decision) -> dict[str, str]:
    """Return the seat of each person who takes part by email, and whose silence could carry a public proposal."""
    if decision.confidential is not None or not can_pass_in_silence(tx, decision):
        return {}
    seats = {person: seat for seat, person in list_silent(tx.terms_on(decision), load_facts(tx, decision))}
    return {person: seats[person] for person in select_outside(tx, seats)}


def repeat_requests(tx: Transaction, body: str, person: str, occasion: str) -> None:
    """Ask someone again for each vote that they owe, because the first request may not have reached them.

    A request that was never sent is used again, so that they don't get two.
    """
    for decision in tx.unsettled(body):
        if decision.state is not DecisionState.OPEN or decision.closes_at is None or decision.closes_at <= tx.now():
            continue
        unsent = [message for message in tx.messages_to(person, body, decision.id) if not message.sent_ts]
        for request in list_vote_reminders(tx.terms_on(decision), load_facts(tx, decision)):
            if request.person != person:
                continue
            if old := next((message for message in unsent if message.kind in {request.kind, "matter-told"}), None):
                tx.post(old.kind, body=body, to=person, key=old.key, decision=decision.id, data=old.data, share=True)
            else:
                repeated = request._replace(about=f"{request.about}:{occasion}")
                queue_vote_reminder(tx, decision, repeated, OPENED, tx.now())


def select_direct(tx: Transaction, requests: Sequence[Asked]) -> Sequence[Asked]:
    """Return the requests to send. A very large electorate uses the channel, except for those who can't read it."""
    if not is_crowd(requests):
        return requests
    outside = set(select_outside(tx, (address.person for address in tx.addresses())))
    return [request for request in requests if request.person in outside]


def list_opening_requests(tx: Transaction, decision: Decision) -> list[Asked]:
    """List the requests to vote that are sent when a vote opens."""
    if decision.closes_at is None or decision.confidential is not None:
        return []
    facts, terms = load_facts(tx, decision), tx.terms_on(decision)
    voters = [(seat, person) for seat, person in owing(terms, facts) if seat not in facts.alternates]
    return [Asked("reminder", seat, person, {"seat": seat}) for seat, person in voters]


def reminder_times(terms: Terms, decision: Decision) -> tuple[tuple[str, datetime], ...]:
    """Return a decision's reminder slots with their times, earliest first.

    A short vote has only its last call. So has one whose reminders would all come before, or just after, it opens.
    """
    slots, start = _list_daily_slots(terms, decision), decision.votes_from or decision.opened_at
    are_too_early = bool(slots) and all(at < start + TIME_TO_ACT for _, at in slots)
    last_call = compute_last_call(terms, decision) if are_too_early or is_short(terms, decision) else None
    return slots if last_call is None else ((LAST_CALL, last_call),)


def _list_daily_slots(terms: Terms, decision: Decision) -> tuple[tuple[str, datetime], ...]:
    """Return the reminder slots that the terms set. Days are counted in the decision's time zone.

    Each time is moved into working hours, and back to the previous working day if it falls on a day off, unless the
    vote would not be open yet.
    """
    rule = terms.channels.get(decision.channel)
    if rule is None or decision.closes_at is None:
        return ()
    zone = ZoneInfo(decision.zone)
    local_deadline = decision.closes_at.astimezone(zone)
    days = sorted((reminder.days_before for reminder in rule.reminders), reverse=True)
    holidays = days_off(terms, decision.closes_at)
    slots = (
        (f"{days_before}d", (local_deadline - timedelta(days=days_before)).astimezone(UTC)) for days_before in days
    )
    return tuple(
        (slot, by_day(at, zone, holidays, after=decision.votes_from or decision.opened_at)) for slot, at in slots
    )


def due_slot(terms: Terms, decision: Decision, now: datetime) -> str | None:
    """Return the latest reminder slot whose time has come, or None if there is none or it is too late to send.

    A reminder may be late by half an hour or by three quarters of the time from its slot to the deadline, whichever is
    longer. It is never sent in the last 15 minutes, or for a slot from before voting opened.
    """
    deadline = decision.closes_at
    if deadline is None or now >= deadline - timedelta(minutes=CUTOFF_MINUTES):
        return None
    for slot, at in reversed(reminder_times(terms, decision)):
        if at <= now:
            on_time = now <= at + max(MIN_TOLERANCE, (deadline - at) * 3 // 4)
            return slot if on_time and at > (decision.votes_from or decision.opened_at) else None
    return None


def queue_vote_reminders(tx: Transaction, facts: DecisionFacts, terms: Terms, slot: str) -> int:
    """Queue this slot's reminder for each outstanding vote, proxy and conflict ruling, and return how many there are.

    If very many votes are outstanding, post a single reminder in the channel instead.
    """
    reminders = list_vote_reminders(terms, facts)
    if is_large := is_crowd(reminders):
        remind_all(tx, facts.decision, slot)
    for conflict in () if is_large else missing_rulings(facts):
        for rank, person in enumerate(list_vote_rulers(tx, facts.decision, conflict)):
            about = f"{conflict.id}:{person}" if rank else conflict.id
            reminders.append(Asked("conflict-ruling", about, person, {"conflict": conflict.id}))
    for reminder in select_direct(tx, reminders) if is_large else reminders:
        queue_vote_reminder(tx, facts.decision, reminder, slot, choose_send_time(tx, facts.decision, reminder.person))
    return len(reminders)


def remind_all(tx: Transaction, decision: Decision, slot: str) -> None:
    """Queue one reminder in the channel for everyone who has not voted, at most once in each slot."""
    channel, key = get_body(tx, decision).channel, reminder_key("reminder", decision, EVERYBODY, slot)
    tx.post(
        "reminder", body=decision.body, to=channel, key=key, decision=decision.id, data={"slot": slot, EVERYBODY: True}
    )


def choose_send_time(tx: Transaction, decision: Decision, person: str) -> datetime:
    """Return now or, during the person's quiet hours, the next morning unless that is too late to help."""
    now = tx.now()
    latest = (decision.closes_at or now) - timedelta(minutes=CUTOFF_MINUTES)
    return when_awake(tx, person, tx.terms_on(decision), now, latest)


def list_vote_reminders(terms: Terms, facts: DecisionFacts) -> list[Asked]:
    """List a reminder for each seat that has not voted or responded, and for each proxy that has not been used."""
    votes = [Asked("reminder", seat, person, {"seat": seat}) for seat, person in owing(terms, facts)]
    votes += [
        Asked("reminder", f"{seat}:{deputy}", deputy, {"seat": seat})
        for seat, deputy in list_other_deputies(terms, facts)
    ]
    return votes + [
        Asked("proxy-reminder", proxy.id, proxy.holder_person, {"proxy": proxy.id}) for proxy in unused_proxies(facts)
    ]


def queue_vote_reminder(tx: Transaction, decision: Decision, asked: Asked, slot: str, not_before: datetime) -> None:
    """Queue one reminder. Its key prevents a duplicate in the same slot."""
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
