"""Everything that people can do in Slack is done by a story that CI runs."""

from itertools import chain

import pytest

from bot.views.components import help as helps
from tests.stories.received import every_act
from tests.support.stories.coverage_map import RETIRED, TOLD
from tests.support.tiers import LONG, get_tier


@pytest.mark.parametrize("act", every_act(), ids=min)
def test_each_verb_button_and_form_has_a_story(act):
    assert act & RETIRED.union(*TOLD.values()), "add a step to a story of tests/stories, and the act to coverage_map.py"


def test_each_verb_of_the_help_page_has_one():
    verbs = {f"/{verb}" for verb in chain(*helps.GROUPS.values())}
    assert verbs <= frozenset(chain(*every_act()))


@pytest.mark.parametrize("story", TOLD)
def test_each_story_claims_only_what_there_is(story):
    assert TOLD[story] <= frozenset(chain(*every_act()))


def test_ci_runs_each_story_and_checks_its_claims(collected):
    in_ci = (item for item in collected if get_tier(item) != LONG)
    assert TOLD.keys() - {item.originalname for item in in_ci if "claims_checked" in item.fixturenames} == set()


def test_a_story_leaves_the_browser_to_the_long_tier_only_if_ci_plays_the_same_story(collected):
    stories = [item for item in collected if "visit" in item.fixturenames]
    in_ci = {item.nodeid for item in stories if get_tier(item) != LONG}
    repeats = [item.nodeid for item in stories if item.nodeid.endswith("[browser]")]
    assert repeats
    assert [name for name in repeats if name.removesuffix("[browser]") + "[text]" not in in_ci] == []
