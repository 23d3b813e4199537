"""Who can vote when every role is filled, as a real vote counts them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.decision.franchise import build_roll
from bot.rules.facts.record import Channel, Record
from bot.rules.facts.sets import HEADS, IN_PERSON, VOTES, VOTING

if TYPE_CHECKING:
    from bot.rules.facts.sets import Sets
    from bot.rules.terms.parts import Terms


def list_voting_units(terms: Terms) -> tuple[str, ...]:
    """Return the roles or organisations that can vote, which leaves out a Chair who votes only to break a tie."""
    record = Record(channel=Channel.MEETING, decision_class=next(iter(terms.classes)))
    eligible = build_roll(terms, record).eligible
    return tuple(unit for unit in terms.units if unit in eligible)


def count_full_turnout(terms: Terms) -> Sets:
    """Return the sets that the rules count when every role is filled and everyone takes part."""
    sets: dict[str, frozenset[str]] = dict.fromkeys((*HEADS, *VOTES), frozenset())
    sets |= dict.fromkeys(("seats", "in_post", "present", IN_PERSON), terms.seat_ids)
    voters = frozenset(list_voting_units(terms))
    sets |= dict.fromkeys(("eligible", "votes_cast", VOTING, "responded", "votes_present"), voters)
    return sets | {"entitled": terms.unit_ids}
