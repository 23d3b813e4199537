"""Give each person one message about a confidential vote, which says where they stand from the request to the result.

That is a member's copy, or a deputy's request. If the vote began in public, it is the request or receipt that they
already had. Extra messages are left out when they are due to be sent, so casting a vote takes no extra work. If the
earlier message never arrived, the later one is still sent.
"""

from collections.abc import Iterable

from bot.services.decisions.reminders import DISCUSSION, OPENED
from bot.services.reminders.repeated_requests import RepeatQuery, is_live
from storage.facts import Nomination, OutboxMessage
from storage.message_kinds import has_trait
from storage.message_traits import Request
from storage.transaction import Transaction

COPY = "matter-told"


def is_standing(message: OutboxMessage, nominations: Iterable[Nomination]) -> bool:
    """Return whether a message says where its reader stands. A member's copy of a deputy's request is only news."""
    if message.kind == "alternate-answered":
        return any((offer.id, offer.person) == (message.data.get("nomination"), message.to) for offer in nominations)
    return has_trait(message.kind, Request.STANDING)


def may_be_needless(message: OutboxMessage) -> bool:
    """Return whether a message is unsent, and is one that `is_needless` could leave out. No later request is."""
    if message.sent_ts or message.tried_at is not None or message.to[0] in "CG":
        return False
    if has_trait(message.kind, Request.VOTE):
        is_reused = message.taken > message.attempts  # Its reader is being asked again.
        return message.kind == "reminder" and message.data.get("slot") in (OPENED, DISCUSSION) and not is_reused
    return has_trait(message.kind, Request.STANDING)


def is_needless(tx: Transaction, query: RepeatQuery) -> bool:
    """Return whether another of the reader's messages in Slack says all that this one would."""
    message = query.message
    decision = tx.decision(message.decision or "")
    if decision is None or decision.confidential is None:
        return False
    nominations = tx.nominations(decision=decision.id)
    theirs = [row for row in tx.messages_to(message.to, message.body, decision.id) if is_standing(row, nominations)]
    if message.kind == "reminder":  # It was still waiting when the vote was made confidential, so the copy asks them.
        return theirs[-1].id == message.id and any(row.kind == COPY for row in theirs)
    return any(is_live(row) for row in theirs if row.id != message.id)
