"""The demo's guide follows what was recorded, even if the visitor does not do as told."""

from __future__ import annotations

from collections import defaultdict

import pytest
import yaml

from bot.cli.demo import TOURS
from bot.slack_simulator.frontend.tours import read_tours


def find_step(title, **facts):
    tour = next(tour for tour in read_tours(yaml.safe_load(TOURS.read_text(encoding="utf-8"))) if tour.title == title)
    return [step for step in tour.steps if step.applies_to(defaultdict(str, **facts))][-1]


def test_a_visitor_who_votes_is_no_longer_told_to_arrange_cover():
    assert (
        find_step("Name a deputy", state="open", voters="U0LEAD:for", yet_to_vote="optometry:U0OPTOMETRY").number == 2
    )
    ending = find_step("Name a deputy", state="open", voters="U0LEAD:for U0OPTOMETRY:for")
    assert (ending.is_early, "needs no" in ending.words) == (True, True)


def test_a_visitor_who_takes_chairs_action_is_not_told_of_a_vote():
    action = {"channel": "urgent", "state": "closed", "result": "carried"}
    assert find_step("Decide urgently", **action, signature="awaited").who == "U0SIGNATORY"
    for signature in ("", "signed"):
        assert "there was no vote" in find_step("Decide urgently", **action, signature=signature).words


@pytest.mark.parametrize(
    ("title", "facts"),
    [
        ("Name a deputy", {"state": "open", "interest": "withdraw", "yet_to_vote": "dental:U0DENTAL"}),
        ("Name a deputy", {"state": "open", "cover": "proxy offered", "yet_to_vote": "optometry:U0OPTOMETRY"}),
        ("Partners who disagree", {"meeting": "past", "stage": "start"}),
        ("Partners who disagree", {"meeting": "gone", "stage": "over"}),
        ("Partners who disagree", {"meeting": "due", "stage": "vote", "state": "open"}),
        ("Write up a meeting", {"meeting": "past", "stage": "start", "later_meeting": "held"}),
        ("Write up a meeting", {"meeting": "gone", "stage": "over"}),
    ],
)
def test_a_tour_ends_early_once_its_next_step_cannot_be_done(title, facts):
    assert find_step(title, **facts).is_early


def test_no_one_is_asked_to_sign_a_vote_that_was_not_carried():
    assert not find_step("Decide urgently", channel="remote", state="closed", result="lost", signature="awaited").number
