"""Word the share that the rules store for a majority of all members as "more than half", which is what it needs."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction

from bot.rules.facts.comparing import JUST_OVER_HALF, Count, Op


def simplify_share(count: Count) -> Count:
    """Return a comparison as it is worded."""
    is_adjusted = count.plus or count.down or count.root or count.weighs or count.base in ("for", "against")
    if count.op is Op.AT_LEAST and not is_adjusted and count.share == JUST_OVER_HALF:
        return replace(count, op=Op.MORE_THAN, share=Fraction(1, 2))
    return count
