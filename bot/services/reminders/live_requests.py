"""Find the acts that a message need not offer, because another of its reader's messages in Slack asks for them.

Only a request that has been posted counts, so one that is held, suppressed or lost leaves the buttons where they are.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.record.confirmation_requests import (
    REQUEST,
    WRITE_UP_REQUEST,
    find_shared_motions,
    list_requests,
    map_other_entries,
)
from bot.services.reminders.calendar_invitations import EMAILED
from storage.facts.acts import REPEATED
from storage.message_keys import make_key
from storage.message_kinds import has_trait, list_kinds
from storage.message_traits import Request

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.reminders.own_messages import RepeatQuery
    from storage.facts import Act, OutboxMessage
    from storage.transaction import Transaction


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
        return bool(brief.confirming.to_confirm) and _is_live(message)
    return message.kind in ("conflict-ruled", "rule-changed") and brief.reader.owes


def list_asked_elsewhere(tx: Transaction, query: LiveRequestQuery) -> tuple[str, ...]:
    """Return the IDs of the decision and of the proxies that the reader's other live requests ask about."""
    message, decision = query.message, query.brief.decision.id
    if message.kind == REQUEST:
        others = filter(_is_live, _list_requests_to_confirm(tx, query))
        return (decision,) if any(float(other.sent_ts) > float(message.sent_ts) for other in others) else ()
    asked = []
    for other in filter(_is_live, tx.messages_to(message.to, message.body, decision)):
        if has_trait(other.kind, Request.PROXY_VOTE):
            asked.append(str(other.data.get("proxy")))
        elif other.kind in (*list_kinds(Request.VOTE), "matter-told") and other.data.get("slot") != "discussion":
            asked.append(decision)
    return tuple(asked)


def find_proxy_request(tx: Transaction, query: RepeatQuery) -> OutboxMessage | None:
    """Return the live request for the proxy vote that a receipt confirms."""
    receipt = query.message
    live = filter(_is_live, tx.messages_to(receipt.to, receipt.body, receipt.decision))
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
    return list(filter(None, map(tx.parcel, keys)))


def _is_live(message: OutboxMessage) -> bool:
    return bool(message.sent_ts) and not message.sent_channel.startswith(EMAILED) and REPEATED not in message.data
