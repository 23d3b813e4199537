"""A new type of business takes the rule for written resolutions, even where the model gives it no clause number."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Channel
from tests.support.rules.editing.editing import change, load, summarise, vote


@pytest.mark.parametrize("constitution", ["foundation", "association"])
@pytest.mark.parametrize(("agreement", "needed"), [("all", 8), ("majority", 6)])
def test_a_charity_can_add_business_that_needs_two_thirds_of_its_eight_trustees(constitution, agreement, needed):
    model = load("charity")
    written = replace(model, fill={**model.fill, "constitution": constitution, "written": agreement})
    written = change(written, "business", name="Land", share="two-thirds", base="voting")
    for in_favour in range(needed - 1, 9):
        outcome = vote(written, in_favour, 8 - in_favour, channel=Channel.REMOTE, decision_class="business-land")
        assert summarise(outcome) == ("carried" if in_favour >= needed else "lost",)
