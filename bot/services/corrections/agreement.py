"""Count a corrected motion that the room only agreed, as it would be counted if it were entered now."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.decision.franchise import find_proxies_against
from bot.services.record.rules_input import build_record
from bot.services.votes.show_of_hands import allows_show_of_hands

if TYPE_CHECKING:
    from bot.services.corrections.business import Edits
    from bot.services.record.facts import DecisionFacts
    from storage.transaction import Transaction


def is_consensus(facts: DecisionFacts) -> bool:
    return facts.room is not None and facts.room.agreed


def counts_as_consensus(tx: Transaction, facts: DecisionFacts, edits: Edits) -> bool:
    """Return whether the room's agreement is judged as a consensus, and not by the rule for a vote.

    A motion from before 0.5.0, or from a Python caller, keeps its rule unless the correction says how it was decided.
    """
    terms = tx.terms_on(facts.decision)
    if not allows_show_of_hands(terms) or not (edits.how or facts.decision.was_asked):
        return is_consensus(facts)
    without_hands = build_record(replace(facts, ballots=(), proxy_votes=(), unnamed=None))
    return terms.consensus is not None and not find_proxies_against(terms, without_hands)
