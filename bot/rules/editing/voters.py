"""Who can vote when every role is filled, as a real vote counts them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.franchise import build_roll
from bot.rules.facts.record import Channel, Record

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms


def list_voting_units(terms: Terms) -> tuple[str, ...]:
    """Return the roles or organisations that can vote, which leaves out a Chair who votes only to break a tie."""
    record = Record(channel=Channel.MEETING, decision_class=next(iter(terms.classes)))
    eligible = build_roll(terms, record).eligible
    return tuple(unit for unit in terms.units if unit in eligible)
