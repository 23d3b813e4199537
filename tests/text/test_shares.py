"""A rule of 51% is worded as "more than half" only where the two need the same number of votes."""

from __future__ import annotations

from fractions import Fraction

import pytest

from bot.rules.facts.comparing import Count, Op
from bot.text import words
from bot.text.naming import sum_in_words
from bot.text.shares import simplify_share


@pytest.mark.parametrize(
    ("base", "exact", "needed", "said", "op"),
    [
        (9, "4.59", 5, "the rule is more than half of 9", Op.MORE_THAN),
        (50, "25.5", 26, "the rule is more than half of 50", Op.MORE_THAN),
        (51, "26.01", 27, "51% of 51 is 26.01", Op.AT_LEAST),
    ],
)
def test_51_per_cent_is_more_than_half_of_up_to_fifty(base, exact, needed, said, op):
    assert sum_in_words({"share": "51/100", "base": base, "exact": exact, "needed": needed}, words("en")) == said
    assert simplify_share(Count(what="for", op=Op.AT_LEAST, share=Fraction(51, 100), base="in_post"), base).op is op
