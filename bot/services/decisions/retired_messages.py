"""Once a decision has closed, what was sent about it asks for nothing more: its messages are drawn without buttons."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.alternates.offers import refresh_cover_messages
from bot.services.common.crowds import is_crowd
from bot.services.common.messages import refresh_notification
from bot.services.record.awaited_rulings import redraw_rulings

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.facts import CastBallotFact
    from storage.transaction import Transaction


def retire(tx: Transaction, facts: DecisionFacts) -> None:
    """Have drawn anew every receipt, offer and question about a decision that has just ended.

    Very many receipts stay as they are: they say until when a vote could be changed.
    """
    decision = facts.decision
    tx.redraw(decision=decision.id)
    if not is_crowd(facts.ballots):
        _receipts(tx, facts)
    redraw_rulings(tx, facts)
    if decision.confidential is not None:  # Someone who has left since the opening has a private copy too.
        for elector in facts.electorate:
            tx.redraw(key=f"matter-told:{decision.id}:{elector.person}")
    refresh_cover_messages(tx, decision)


def _receipts(tx: Transaction, facts: DecisionFacts) -> None:
    """Each receipt says what it said; the earlier ballot that one replaced is the last one before it that stood."""
    before: dict[str, CastBallotFact] = {}
    taken_down = {vote.ballot for vote in tx.recorded_votes(facts.decision.id)}
    for ballot in tx.ballots(facts.decision.id, live_only=False):
        prior = before.get(ballot.seat)
        overtaken = prior is not None and not ballot.live and _earlier_tap(ballot, prior)
        replaced = prior is not None and not overtaken and prior.ended == "superseded"
        said = {
            "ballot": ballot.id,
            "seat": ballot.seat,
            "capacity": ballot.capacity.value,
            "choice": ballot.choice.value,
            "replaced": prior.choice.value if prior is not None and replaced else None,
            "stands": not overtaken,
        }
        if ballot.id not in taken_down:
            refresh_notification(
                tx, "receipt", facts.decision, ballot.cast_by, f"{facts.decision.id}:{ballot.id}", data=said
            )
        if not overtaken:
            before[ballot.seat] = ballot


def _earlier_tap(ballot: CastBallotFact, prior: CastBallotFact) -> bool:
    """Whether Slack says that it was tapped before the one that came first."""
    if ballot.cast_by != prior.cast_by or not (ballot.action_ts and prior.action_ts):
        return False
    return _moment(ballot.action_ts) < _moment(prior.action_ts)


def _moment(action_ts: str) -> tuple[int, str]:
    """A tap's time to compare by, exactly."""
    seconds, _, fraction = action_ts.partition(".")
    return int(seconds), fraction.ljust(6, "0")
