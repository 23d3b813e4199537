"""When a signature, casting vote or confirmation was first requested. The time allowed for it runs from then."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from bot.services.common.messages import notify

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from storage.facts import Decision
    from storage.transaction import Transaction


def find_first_asked(tx: Transaction, kind: str, decision: Decision, people: Iterable[str]) -> datetime | None:
    """Return when the first of `people` was sent a request of this kind, or None if no request records that."""
    sent = tx.request_data(decision.id)
    requests = (sent.get(f"{kind}:{decision.id}:{person}", {}) for person in people)
    return min((datetime.fromisoformat(str(data["asked_at"])) for data in requests if "asked_at" in data), default=None)


def send_request(tx: Transaction, kind: str, decision: Decision, people: Collection[str]) -> None:
    """Send each person the request once. Someone who joins others who were already asked shares their deadline."""
    asked_at = find_first_asked(tx, kind, decision, people) or tx.now()
    for person in people:
        notify(tx, kind, decision, person, decision.id, data={"asked_at": asked_at.isoformat()})
