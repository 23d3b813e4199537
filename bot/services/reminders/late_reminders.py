"""Decide whether a request or reminder that was held up is sent now, in the morning or not at all.

A view renders nothing for a vote that its reader no longer owes, and a late digest is carried over to the next.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.days.hours import URGENT_UNTIL, woken
from bot.rules.facts.findings import Waiting
from bot.services.decisions.discussing import DISCUSSION
from bot.services.decisions.vote_reminders import OPENED, choose_send_time
from bot.services.duties.single_task import TaskQuery, find_task
from bot.services.people.at_meeting import load_meeting
from bot.services.people.clocks import clocks_of, when_awake
from bot.services.people.meeting_notices import name_day_before
from bot.services.record.awaited_rulings import missing_rulings
from bot.services.record.disputes import waits_for
from bot.services.record.rules_input import load_facts
from bot.services.record.urgency import is_urgent
from storage.facts import DecisionState
from storage.message_keys import is_key_of
from storage.message_kinds import has_trait
from storage.message_traits import Request

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Act, Decision, OutboxMessage
    from storage.transaction import Transaction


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
