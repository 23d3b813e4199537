"""A majority of all members is worded as "more than half", and a rule of 51% as what it is."""

from fractions import Fraction
from math import ceil

import pytest

from bot.rules.facts.conditions import JUST_OVER_HALF, Count, Op
from bot.text import words
from bot.text.language import simplify_share
from bot.text.naming import sum_in_words

MAX_MEMBERS = 5000


def test_a_majority_of_all_members_needs_more_than_half_of_a_committee_of_any_size():
    assert [size for size in range(1, MAX_MEMBERS + 1) if ceil(JUST_OVER_HALF * size) != size // 2 + 1] == []


@pytest.mark.parametrize(
    ("share", "exact", "needed", "said", "op"),
    [
        ("5000/9999", "85000/3333", 26, "the rule is more than half of 51", Op.MORE_THAN),
        ("51/100", "26.01", 27, "51% of 51 is 26.01", Op.AT_LEAST),
    ],
)
def test_a_share_of_51_members_is_worded_as_what_it_needs(share, exact, needed, said, op):
    assert sum_in_words({"share": share, "base": 51, "exact": exact, "needed": needed}, words("en")) == said
    assert simplify_share(Count(what="for", op=Op.AT_LEAST, share=Fraction(share), base="in_post")).op is op
