"""Whether a proposal that the plan already agreed is going to ratification without a vote, or a vote was called."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.common.spending import is_vote_called
from bot.services.record.consensus_sought import seeks_consensus
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision, Step


def is_planned(terms: Terms, decision: Decision) -> bool:
    """Return whether a proposal between meetings is treated as already agreed in the plan."""
    if decision.channel is not Channel.REMOTE or not terms.classes[decision.judged_as].ratification_only:
        return False
    return not decision.rescinds and not seeks_consensus(terms, decision)


def can_skip_vote(terms: Terms, decision: Decision) -> bool:
    """Return whether the plan lets a proposal or a motion pass without a vote, unless one is called."""
    if decision.channel is Channel.MEETING:
        return terms.classes[decision.judged_as].ratification_only and not decision.rescinds
    return is_planned(terms, decision)


def can_call_vote(terms: Terms, decision: Decision, steps: Iterable[Step]) -> bool:
    """Return whether an open proposal needs no vote unless a member calls one. Until then, no one is asked to vote."""
    return decision.state is DecisionState.OPEN and is_planned(terms, decision) and not is_vote_called(steps)
