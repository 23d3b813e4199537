"""Avoid asking someone for what another of their messages already asks, or for what they have just answered."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from itertools import dropwhile

from bot.services.briefs.decision import DecisionBrief
from bot.services.decisions.reminders import LAST_CALL
from bot.services.duties.duty import Duty
from bot.services.participants.meeting_facts import list_agenda_posts
from bot.services.reminders.calendars import EMAILED
from bot.services.shared_writes.confirmations import (
    REQUEST,
    WRITE_UP_REQUEST,
    find_shared_motions,
    list_requests,
    map_other_entries,
)
from storage.facts import Act, OutboxMessage
from storage.facts.acts import REPEATED
from storage.message_keys import (
    RulingStage,
    get_subject,
    is_key_of,
    is_same_request,
    make_key,
    name_agenda,
    name_corrected,
    name_draft_minutes,
    name_reopened,
    name_ruling_request,
)
from storage.message_kinds import has_trait, list_kinds
from storage.message_traits import Request
from storage.transaction import Transaction

THE_SAME_HOURS = timedelta(hours=12)
"""Long enough that a request sent in the evening is not repeated the next morning."""
MINUTES_AGO = timedelta(minutes=15)
BEFORE_RECEIPT = frozenset({*list_kinds(Request.VOTE), "receipt"})
"""The kinds of message that the receipt for a vote replaces."""
REQUESTS: Mapping[str, tuple[str, str]] = {
    "signature": ("signature-request", "decision"),
    "ratification": ("ratification-prompt", "meeting"),
    "casting-vote": ("casting-request", "decision"),
    "result-confirmation": ("confirmation-request", "decision"),
    "write-up-confirmation": ("write-up-request", "subject"),
    "committed": ("committed-request", "decision"),
    "rule-on-conflict": ("conflict-ruling", "subject"),
    "answer-nomination": ("alternate-offer", "subject"),
    "answer-proxy": ("proxy-offer", "subject"),
    "vote-proxy": ("proxy-ballot", "subject"),
    "answer-mandate": ("mandate-offer", "subject"),
    "answer-mandate-proxy": ("mandate-offer", "subject"),
    "confirm-alternate": ("alternate-noted", "subject"),
    "declarations": ("declare-asked", "meeting"),
    "rule-on-item": ("item-ruling", "subject"),
    "stand-down": ("stand-down-asked", "meeting"),
    "accuracy": ("minutes-draft", "meeting"),
    "minutes": ("minutes-ready", "meeting"),
    "same-matter": ("matter-question", "subject"),
    "action": ("action-given", "subject"),
}
"""By a duty's name: the kind of message that first asks for it, and the duty's field that the message is about."""


def just_asked(tx: Transaction, owed: Duty, person: str, at: datetime) -> bool:
    """Return whether the person was sent a separate request for the duty in the 12 hours before `at`."""
    if owed.name not in REQUESTS:
        return False
    kind, field = REQUESTS[owed.name]
    subjects = _list_subjects(tx, kind, getattr(owed, field) or "")
    asked_at = max(filter(None, (tx.posted_at(make_key(kind, about, person)) for about in subjects)), default=None)
    if owed.name == "declarations" and asked_at is None:
        asked_at = _find_agenda_sent(tx, owed.meeting or "", person)
    return asked_at is not None and at - asked_at < THE_SAME_HOURS


def _list_subjects(tx: Transaction, kind: str, ident: str) -> list[str]:
    """Return the subjects that a request may have. A task that arises again has a new request."""
    if kind == "minutes-draft" and (sitting := tx.sitting(ident)):
        return [name_draft_minutes(ident, sitting.reopened_at)]
    if kind in {"signature-request", "casting-request", "committed-request"} and (decision := tx.decision(ident)):
        keys = (message.key for message in tx.status_messages(ident, kind))
        reopened = (get_subject(key) for key in keys if is_key_of(key, kind, name_reopened(ident)))
        return [ident, name_corrected(ident, decision.correction), *reopened]
    if kind in {"conflict-ruling", "item-ruling"}:
        return [name_ruling_request(ident, stage, is_in_error=flag) for stage in RulingStage for flag in (False, True)]
    return [ident]


def _find_agenda_sent(tx: Transaction, meeting: str, person: str) -> datetime | None:
    """Return when the person was last sent the agenda, which asks about interests."""
    sitting = tx.sitting(meeting)
    posts = map(datetime.fromisoformat, list_agenda_posts(sitting) if sitting else [])
    sent = (at for at in posts if tx.has_message(make_key("agenda", name_agenda(meeting, at), person)))
    return max(sent, default=None)


def asked_since(owed: Duty, rung_on: date, now: datetime) -> bool:
    """Return whether a ratification reminder is superseded, because its meeting has started.

    The meeting's answer is then requested in a separate message.
    """
    ahead = rung_on <= owed.on
    return owed.name == "ratification" and ahead and owed.held_at is not None and owed.held_at <= now


@dataclass(frozen=True, slots=True, kw_only=True)
class RepeatQuery:
    act: Act
    message: OutboxMessage


def is_scheduled_reminder(message: OutboxMessage) -> bool:
    """Return whether a message is an unsent vote reminder: a last call, or one of the terms' slots such as "1d"."""
    is_reminder = message.kind in {"reminder", "proxy-reminder"} and not message.sent_ts
    slot = str(message.data.get("slot", ""))
    return is_reminder and (slot == LAST_CALL or slot.removesuffix("d").isdigit())


def repeats_request(tx: Transaction, query: RepeatQuery) -> bool:
    """Return whether the person was asked for the same vote minutes ago, as when both were held up by downtime."""
    message = query.message
    now, window = tx.now().timestamp(), MINUTES_AGO.total_seconds()
    sent = tx.sent_requests(message.decision or "", message.to)
    recent = (key for key, stamp in sent.items() if abs(now - float(stamp)) < window)
    return any(is_same_request(key, message.key, str(message.data["slot"])) for key in recent)


def is_new_receipt(message: OutboxMessage) -> bool:
    """Return whether a message confirms a vote that counts or an agreed agenda, and can't have been posted yet."""
    is_new = not message.sent_ts and message.tried_at is None
    if message.kind == "agenda":
        return is_new and "has_agreed" in message.data
    return message.kind == "receipt" and is_new and message.data.get("stands") is not False


def find_message_to_replace(tx: Transaction, query: RepeatQuery) -> str:
    """Return the key of the reader's latest request or receipt for the same act in Slack, or "" if they have none."""
    receipt = query.message
    if receipt.kind == "agenda":  # A request that was queued after it is about a later change.
        messages = tx.messages_to(receipt.to, receipt.body, receipt.decision)
        older = dropwhile(lambda message: message.key != receipt.key, messages)
        whole_agenda = {"meeting": receipt.data["meeting"]}
        answered = [message for message in older if message.kind == "agenda-asked" and message.data == whole_agenda]
    else:
        messages = tx.sent_messages_to(receipt.to, receipt.decision or "")
        seats = (None, receipt.data.get("seat"))
        answered = [
            message for message in messages if message.kind in BEFORE_RECEIPT and message.data.get("seat") in seats
        ]
    in_slack = (message for message in answered if message.sent_ts and not message.sent_channel.startswith(EMAILED))
    return next((message.key for message in in_slack), "")


# Find the acts that a message need not offer, because another of its reader's messages in Slack asks for them.
# Only a request that has been posted counts, so one that is held, suppressed or lost leaves the buttons where they are.


@dataclass(frozen=True, slots=True, kw_only=True)
class LiveRequestQuery:
    act: Act
    message: OutboxMessage
    brief: DecisionBrief


def may_repeat_request(message: OutboxMessage, brief: DecisionBrief) -> bool:
    """Return whether a message offers an act that another may ask for. An ordinary receipt needs no query."""
    if brief.reader is None:
        return False
    if message.kind == "receipt":
        return bool(brief.reader.proxies_to_cast)
    if message.kind == REQUEST:
        return bool(brief.confirming.to_confirm) and is_live(message)
    return message.kind in ("conflict-ruled", "rule-changed") and brief.reader.owes


def list_asked_elsewhere(tx: Transaction, query: LiveRequestQuery) -> tuple[str, ...]:
    """Return the IDs of the decision and of the proxies that the reader's other live requests ask about."""
    message, decision = query.message, query.brief.decision.id
    if message.kind == REQUEST:
        others = filter(is_live, _list_requests_to_confirm(tx, query))
        return (decision,) if any(float(other.sent_ts) > float(message.sent_ts) for other in others) else ()
    asked = []
    for other in filter(is_live, tx.messages_to(message.to, message.body, decision)):
        if has_trait(other.kind, Request.PROXY_VOTE):
            asked.append(str(other.data.get("proxy")))
        elif other.kind in (*list_kinds(Request.VOTE), "matter-told") and other.data.get("slot") != "discussion":
            asked.append(decision)
    return tuple(asked)


def find_proxy_request(tx: Transaction, query: RepeatQuery) -> OutboxMessage | None:
    """Return the live request for the proxy vote that a receipt confirms."""
    receipt = query.message
    live = filter(is_live, tx.messages_to(receipt.to, receipt.body, receipt.decision))
    requests = (other for other in live if has_trait(other.kind, Request.PROXY_VOTE))
    return next((other for other in requests if other.data.get("proxy") == receipt.data.get("proxy")), None)


def _list_requests_to_confirm(tx: Transaction, query: LiveRequestQuery) -> list[OutboxMessage]:
    """Return the reader's requests that list this decision among the results to confirm."""
    reader, brief = query.message.to, query.brief
    keys = [make_key(REQUEST, entry.decision.id, reader) for entry in brief.confirming.to_confirm]
    tabled = tx.tabled(brief.decision.id)
    if tabled is not None and (entries := map_other_entries(tx, tabled.meeting).get(reader)):
        shared = find_shared_motions(list_requests(tx, tabled.meeting).get(reader, ()))
        if any(motion.decision.id == brief.decision.id for motion in shared):
            keys += [make_key(WRITE_UP_REQUEST, entry.id, reader) for entry in entries]
    return list(filter(None, map(tx.message, keys)))


def is_live(message: OutboxMessage) -> bool:
    return bool(message.sent_ts) and not message.sent_channel.startswith(EMAILED) and REPEATED not in message.data
