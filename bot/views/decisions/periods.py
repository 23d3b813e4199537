"""Describe the discussion period before a vote, and a veto or referral to the parent committee after it."""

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
    return (
        "" if opens_at is None else words.say("discussion-until", moment=words.deadline(opens_at, brief.decision.zone))
    )


def is_veto(brief: DecisionBrief) -> bool:
    """Return whether the terms make a signatory's refusal a veto."""
    return brief.terms.signature is not None and brief.terms.signature.veto


def left_to_above(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Say that the parent committee decides instead, and whether it has been sent the proposal.

    Return "" if the decision was not referred.
    """
    if not is_referred_to_parent(outcome):
        return ""
    return words.say("above-has-it" if brief.periods.sent_above else "above-to-send")
