"""The demo's guide follows what was recorded, even if the visitor does not do as told."""

from collections import defaultdict
from unittest.mock import AsyncMock, Mock

import pytest
import yaml

from bot.demo.app import GUIDE, TOURS
from bot.demo.simulator.frontend.guide import OFF_COURSE, Guide, read_steps, read_tours


def find_step(title, /, **facts):
    tour = next(tour for tour in read_tours(yaml.safe_load(TOURS.read_text(encoding="utf-8"))) if tour.title == title)
    return [step for step in tour.steps if step.applies_to(defaultdict(str, **facts))][-1]


def test_a_visitor_who_votes_is_no_longer_told_to_arrange_cover():
    assert (
        find_step("Name a deputy", state="open", voters="U0LEAD:for", yet_to_vote="optometry:U0OPTOMETRY").number == 4
    )
    ending = find_step("Name a deputy", state="open", voters="U0LEAD:for U0OPTOMETRY:for")
    assert (ending.is_early, "needs no" in ending.words) == (True, True)


def test_a_vote_is_called_not_quorate_only_if_it_was():
    vote = {"title": "Patient survey in Pentre", "state": "closed"}
    step = find_step("Name a deputy", **vote, result="inquorate")
    assert (step.number, "was not quorate" in step.words) == (2, True)
    ending = find_step("Name a deputy", **vote, result="lost")
    assert (ending.is_early, "was quorate" in ending.words) == (True, True)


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
        ("Name a deputy", {"state": "withdrawn", "title": "Patient survey in Pentre"}),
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


@pytest.mark.parametrize(
    ("facts", "words"),
    [
        ({"may_act": "once-signed", "signature": "awaited"}, "tap Sign"),
        ({"may_act": "no", "signature": "awaited"}, OFF_COURSE),
        ({"may_act": "stop", "signature": "declined"}, OFF_COURSE),
        ({"may_act": "provisionally", "meeting": "ahead", "stage": "start"}, "must be ratified"),
        ({"may_act": "provisionally", "meeting": "past", "stage": "start"}, OFF_COURSE),
    ],
)
async def test_the_first_steps_continue_after_the_vote_only_if_the_next_can_be_done(facts, words):
    entries = yaml.safe_load(GUIDE.read_text(encoding="utf-8"))
    steps = read_steps([step for step in entries if step.pop("with_email", True) and step.pop("with_history", True)])
    cast = Mock(read_facts=AsyncMock(return_value=defaultdict(str, state="closed", **facts)))
    guide = Guide(hands=Mock(), clock=Mock(), steps=steps, cast=cast)
    assert words in (await guide.look(Mock()))["guide"]["words"]
