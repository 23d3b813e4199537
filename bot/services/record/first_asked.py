"""When a signature, casting vote or confirmation was first requested. The time allowed for it runs from then."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from bot.services.common.messages import notify
from storage.message_keys import is_key_of, is_key_to, name_corrected

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from storage.facts import Decision
    from storage.transaction import Transaction


def find_first_asked(tx: Transaction, kind: str, decision: Decision, people: Iterable[str]) -> datetime | None:
    """Return when the first of `people` was sent a request of this kind, or None if no request records that.

    A request that was renewed counts from its latest renewal.
    """
    sent = {
        key: datetime.fromisoformat(str(data["asked_at"]))
        for key, data in tx.request_data(decision.id).items()
        if is_key_of(key, kind, decision.id) and "asked_at" in data
    }
    by_person = ([at for key, at in sent.items() if is_key_to(key, person)] for person in people)
    return min((max(times) for times in by_person if times), default=None)


def send_request(tx: Transaction, kind: str, decision: Decision, people: Collection[str]) -> None:
    """Send each person the request once. Someone who joins others who were already asked shares their deadline."""
    asked_at = find_first_asked(tx, kind, decision, people) or tx.now()
    for person in people:
        notify(tx, kind, decision, person, decision.id, data={"asked_at": asked_at.isoformat()})


def renew_request(tx: Transaction, kind: str, decision: Decision, person: str) -> None:
    """Ask again about a decision that has been corrected. The time allowed starts again."""
    about = name_corrected(decision.id, decision.correction)
    notify(tx, kind, decision, person, about, data={"asked_at": tx.now().isoformat()})
