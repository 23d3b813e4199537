"""The demo's guide follows what was recorded, even if the visitor does not do as told."""

from __future__ import annotations

from collections import defaultdict

import pytest
import yaml

from bot.cli.demo import TOURS
from bot.slack_simulator.frontend.tours import read_tours


@pytest.mark.parametrize(("title", "visitor"), [("Lodge a proxy", "U0AHP"), ("Name a deputy", "U0OPTOMETRY")])
def test_a_visitor_who_votes_is_no_longer_told_to_arrange_cover(title, visitor):
    tour = next(tour for tour in read_tours(yaml.safe_load(TOURS.read_text(encoding="utf-8"))) if tour.title == title)

    def find_step(**facts):
        return [step for step in tour.steps if step.applies_to(defaultdict(str, state="open", **facts))][-1]

    assert find_step(voters="U0LEAD:for").number == 1
    ending = find_step(voters=f"U0LEAD:for {visitor}:for")
    assert (ending.is_early, "needs no" in ending.words) == (True, True)
