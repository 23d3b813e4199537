"""Word a share of 51% as "more than half", which is what it stands for, wherever the two need the same votes.

The rules store a majority of all members as 51%, so that a casting vote can't carry an even split.
"""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction

from bot.rules.facts.comparing import Count, Op

_JUST_OVER_HALF = Fraction(51, 100)
_LARGEST_ALIKE = 50
"""Of 51 members, 51% is 27 but more than half is 26."""


def is_more_than_half(share: Fraction | None, size: int) -> bool:
    """Return whether this share is 51%, and means more than half of any number up to `size`."""
    return share == _JUST_OVER_HALF and size <= _LARGEST_ALIKE


def simplify_share(count: Count, members: int) -> Count:
    """Return a comparison as it is worded for a committee of this size."""
    is_adjusted = count.plus or count.down or count.root or count.weighs or count.base in ("for", "against")
    if count.op is Op.AT_LEAST and not is_adjusted and is_more_than_half(count.share, members):
        return replace(count, op=Op.MORE_THAN, share=Fraction(1, 2))
    return count
