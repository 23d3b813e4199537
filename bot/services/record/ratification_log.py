"""Write a meeting's vote on a ratification to the audit log, and read it back."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from bot.rules.terms.by_class import has_secret_ballots
from bot.services.record.ratification_votes import on_record

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.record import MeetingVote
    from storage.facts import Decision
    from storage.transaction import Transaction


def build_vote_fields(tx: Transaction, decision: Decision | None, vote: MeetingVote | None) -> dict[str, object]:
    """Return an event's fields for the vote. If ballots are secret, the log holds only a commitment to it."""
    if decision is not None and vote is not None and is_vote_secret(tx, decision, vote.terms):
        return {"vote": None, "secret_vote": tx.text(json.dumps(on_record(vote)))}
    return {"vote": on_record(vote)}


def read_logged_vote(tx: Transaction, data: Mapping[str, Any]) -> object:
    """Return an event's vote in the form that `on_record` gives, or None if it has none."""
    if "secret_vote" not in data:
        return data.get("vote")
    text = tx.verified_text(data["secret_vote"])
    return json.loads(text) if text else None


def is_vote_secret(tx: Transaction, decision: Decision, ratifying_terms: str) -> bool:
    """The terms may have made ballots secret between the decision and the meeting."""
    if tx.terms_on(decision).ballots.shown == "never":
        return True
    return bool(ratifying_terms) and has_secret_ballots(tx.terms(ratifying_terms))
