"""A deputy's cover follows from the facts, whoever enters them and in whatever order."""

import pytest

from tests.cover_routes.comparing import compare
from tests.cover_routes.stories import CASES, Arrangement, Fact, Length, Scope, Story, make_story
from tests.model.counting import COMMITTEES

SEEDS = (2, 6, 39, 52, 55, 59, 63, 82, 106, 187, 222, 234, 235, 258, 281, 290)
"""Between them, these have every feature in `find_features`, in few playings."""


def find_features(story: Story) -> dict[str, bool]:
    is_period, is_refused = story.absence is Scope.PERIOD, story.has(Fact.NO_ONE)
    has_second, model = story.has(Fact.NAME_SECOND), story.committee.name
    return {
        **{case: story.case == case for case in CASES},
        **{fact: story.has(fact) for fact in Fact},
        **{kind: story.arrangement is kind for kind in Arrangement},
        **{f"meeting of the {name}": model == name and story.absence is Scope.MEETING for name in COMMITTEES},
        **{f"period in the {name}": model == name and is_period for name in COMMITTEES},
        **{f"period that {length}": is_period and story.length is length for length in Length},
        "period that starts later": story.starts_later,
        "away for a vote": story.absence is Scope.VOTE,
        "own arrangement within a period": is_period and story.arranged_for is Scope.MEETING,
        "attends within a period": is_period and story.has(Fact.ATTEND),
        "second deputy does not take over": has_second and not story.takes_over,
        "second deputy after no one": has_second and is_refused and story.takes_over,
        "next deputy is asked": story.case == "the deputy drops out" and has_second,
        "ruling on a vote": story.ruled_on is Scope.VOTE,
        "ruling on a confidential item": story.ruled_on is Scope.ITEM and story.is_confidential and not story.absence,
        "preloaded meeting": story.is_preloaded and story.case == "one deputy" and story.absence is not Scope.VOTE,
    }


def list_differences(seed: int) -> list[str]:
    return [
        f"--seed {seed} --playing {playing}: {kind}: {detail}"
        for playing, differences in compare(make_story(seed)).items()
        for kind, detail in differences
    ]


@pytest.mark.parametrize("seed", SEEDS)
def test_cover_is_the_same_by_every_route_and_order(seed):
    assert list_differences(seed) == []


@pytest.mark.long(of="test_cover_is_the_same_by_every_route_and_order")
@pytest.mark.parametrize("first", range(0, 300, 20))
def test_cover_is_the_same_in_many_stories(first):
    assert [line for seed in range(first, first + 20) for line in list_differences(seed)] == []


def test_the_chosen_seeds_have_every_feature():
    stories = [find_features(make_story(seed)) for seed in SEEDS]
    assert [feature for feature in stories[0] if not any(story[feature] for story in stories)] == []
