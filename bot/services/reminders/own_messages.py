"""Avoid repeating a request that someone has only just been sent."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date, datetime

    from bot.services.duties.duty import Duty
    from storage.facts import Act, OutboxMessage
    from storage.transaction import Transaction

THE_SAME_HOURS = timedelta(hours=12)
"""What was asked in the evening is still fresh in the morning."""
MINUTES_AGO = timedelta(minutes=15)
ASKED_IN: Mapping[str, str] = {
    "signature": "signature-request:{decision}",
    "ratification": "ratification-prompt:{decision}:{meeting}",
    "casting-vote": "casting-request:{decision}",
    "result-confirmation": "confirmation-request:{decision}",
    "committed": "committed-request:{decision}",
    "rule-on-conflict": "conflict-ruling:{subject}",
    "answer-nomination": "alternate-offer:{subject}",
    "answer-proxy": "proxy-offer:{subject}",
    "vote-proxy": "proxy-ballot:{subject}",
    "answer-mandate": "mandate-offer:{subject}",
    "answer-mandate-proxy": "mandate-offer:{subject}",
    "confirm-alternate": "alternate-noted:{subject}",
    "declarations": "declare-asked:{meeting}",
    "rule-on-item": "item-ruling:{subject}",
    "stand-down": "stand-down-asked:{meeting}",
    "accuracy": "minutes-draft:{meeting}",
    "minutes": "minutes-ready:{meeting}",
    "same-matter": "matter-question:{subject}",
    "action": "action-given:{subject}",
}
"""By the name of a duty, the message that asks for it when it arises: its kind and what it is about."""


def just_asked(tx: Transaction, owed: Duty, person: str, at: datetime) -> bool:
    """Whether somebody was asked for a duty by its own message in the hours before a moment."""
    if owed.name not in ASKED_IN:
        return False
    about = ASKED_IN[owed.name].format(decision=owed.decision, meeting=owed.meeting, subject=owed.subject)
    asked = tx.posted_at(f"{about}:{person}")
    return asked is not None and at - asked < THE_SAME_HOURS


def asked_since(owed: Duty, rung_on: date, now: datetime) -> bool:
    """Whether a reminder from before a meeting is over: what the meeting answered is asked in a message of its own."""
    ahead = rung_on <= owed.on
    return owed.name == "ratification" and ahead and owed.held_at is not None and owed.held_at <= now


@dataclass(frozen=True, slots=True, kw_only=True)
class RepeatQuery:
    act: Act
    message: OutboxMessage


def is_scheduled_reminder(message: OutboxMessage) -> bool:
    """Return whether a message is an unsent vote reminder from the terms' schedule, whose slots are named like "1d"."""
    is_reminder = message.kind in {"reminder", "proxy-reminder"} and not message.sent_ts
    return is_reminder and str(message.data.get("slot", "")).removesuffix("d").isdigit()


def repeats_request(tx: Transaction, query: RepeatQuery) -> bool:
    """Return whether the person was asked for the same vote minutes ago, as when both were held up by downtime."""
    message = query.message
    same_vote = message.key.rpartition(f":{message.data['slot']}")[0] + ":"
    now, window = tx.now().timestamp(), MINUTES_AGO.total_seconds()
    sent = tx.sent_requests(message.decision or "", message.to)
    return any(key.startswith(same_vote) and abs(now - float(stamp)) < window for key, stamp in sent.items())
