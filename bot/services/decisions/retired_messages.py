"""Refresh a decision's messages when it ends, so that they no longer have buttons."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.alternates.offers import refresh_cover_messages
from bot.services.common.crowds import is_crowd
from bot.services.common.messages import refresh_deputy_vote, refresh_disputed_receipts, refresh_notification
from bot.services.record.awaited_rulings import redraw_rulings

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.facts import CastBallotFact
    from storage.transaction import Transaction


def retire(tx: Transaction, facts: DecisionFacts) -> None:
    """Refresh every receipt, offer and request about a decision that has just ended, to remove its buttons.

    If there are very many receipts, they are left alone. They already say when voting closes.
    """
    decision = facts.decision
    tx.redraw(decision=decision.id)
    if not is_crowd(facts.ballots):
        _refresh_receipts(tx, facts)
    for vote in facts.consensus.values() if facts.consenting else facts.ballots:
        refresh_deputy_vote(tx, vote)
    redraw_rulings(tx, facts)
    tx.redraw_status(decision.id)
    refresh_cover_messages(tx, decision)


def _refresh_receipts(tx: Transaction, facts: DecisionFacts) -> None:
    """Refresh each ballot's receipt with its original data, including the choice that the ballot replaced."""
    latest: dict[str, CastBallotFact] = {}
    votes = tx.recorded_votes(facts.decision.id)
    refresh_disputed_receipts(tx, votes)
    recorded = {vote.ballot for vote in votes}
    for ballot in tx.ballots(facts.decision.id, live_only=False):
        prior = latest.get(ballot.seat)
        overtaken = prior is not None and not ballot.live and _is_out_of_order(ballot, prior)
        replaced = prior is not None and not overtaken and prior.ended == "superseded"
        data = {
            "ballot": ballot.id,
            "seat": ballot.seat,
            "capacity": ballot.capacity.value,
            "choice": ballot.choice.value,
            "replaced": prior.choice.value if prior and replaced and prior.cast_by == ballot.cast_by else None,
            "stands": not overtaken,
        }
        if ballot.id not in recorded:
            refresh_notification(
                tx, "receipt", facts.decision, ballot.cast_by, f"{facts.decision.id}:{ballot.id}", data=data
            )
        if not overtaken:
            latest[ballot.seat] = ballot


def _is_out_of_order(ballot: CastBallotFact, prior: CastBallotFact) -> bool:
    """Return whether Slack's timestamps show that `ballot` was clicked before `prior`, which arrived first."""
    if ballot.cast_by != prior.cast_by or not (ballot.action_ts and prior.action_ts):
        return False
    return _parse_action_ts(ballot.action_ts) < _parse_action_ts(prior.action_ts)


def _parse_action_ts(action_ts: str) -> tuple[int, str]:
    """Convert Slack's action timestamp to a sort key, without losing precision."""
    seconds, _, fraction = action_ts.partition(".")
    return int(seconds), fraction.ljust(6, "0")
