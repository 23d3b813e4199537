"""What is said of the time for discussion before a vote, and of another body's say after it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.outcome import is_referred_to_parent

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words


def discussed(brief: DecisionBrief, words: Words) -> str:
    """Say when voting opens. Empty once it has."""
    opens_at = brief.periods.discussed_until
    return "" if opens_at is None else words.say("discussion-until", moment=words.deadline(opens_at, brief.zone))


def is_veto(brief: DecisionBrief) -> bool:
    """Whether a signatory who declines ends the decision."""
    return brief.terms.signature is not None and brief.terms.signature.veto


def left_to_above(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """That the body above decides instead, and whether it has the matter; empty where it does not."""
    if not is_referred_to_parent(outcome):
        return ""
    return words.say("above-has-it" if brief.periods.sent_above else "above-to-send")
