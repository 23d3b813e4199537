"""Where an organisation has one vote, nobody of it is reminded once that is cast, unless their answer still counts."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.decisions.reminders import Remind, remind
from tests.support.services.deciding import adopt
from tests.support.services.planning import FILL, PCPG
from tests.support.services.world import DEADLINE, terms_data

LEAD, PLANNING, PRIMARY = "county-director", "director-of-planning", "director-of-primary-care"
"""Of the Health Board."""
OTHERS = ("director-of-social-services", "cvc-chief-officer", "chc-representative")
"""With one more, the quorum of three."""


async def reminded(world, *voted, against=()):
    """The seats that are reminded a day before the close, once these have voted."""
    terms = deepcopy(terms_data("pcpg"))
    terms["channels"]["remote"] |= {
        "allowed": True,
        "opened_by": ["member"],
        "reminders": [{"days_before": 1}],
    }
    await adopt(world, terms, seats=PCPG, fill=FILL, attendees={}, officers={}, meetings=())
    decision = await world.opened(by=PCPG[LEAD], decision_class="ordinary", amount="")
    for seat in voted:
        await world.vote(decision, PCPG[seat], Choice.AGAINST if seat in against else Choice.FOR)
    world.now = DEADLINE - timedelta(days=1)
    await world.store.run(remind, Remind(act=world.act("", ""), decision=decision))
    return {one["data"]["seat"] for one in await world.reminders()}


async def test_while_the_organisation_has_not_voted_all_of_it_are_reminded(world):
    assert {LEAD, PLANNING, PRIMARY} <= await reminded(world, *OTHERS)


async def test_once_its_lead_has_voted_nobody_of_it_is_reminded(world):
    asked = await reminded(world, LEAD, *OTHERS)
    assert asked.isdisjoint({LEAD, PLANNING, PRIMARY})
    assert "director-of-public-health" in asked


async def test_once_another_member_has_voted_only_the_lead_is_whose_vote_would_count_instead(world):
    asked = await reminded(world, PLANNING, *OTHERS)
    assert {LEAD} == asked & {LEAD, PLANNING, PRIMARY}


async def test_where_its_members_disagree_it_has_no_vote_and_its_lead_is_reminded(world):
    assert LEAD in await reminded(world, PLANNING, PRIMARY, *OTHERS, against=(PRIMARY,))


@pytest.mark.parametrize(("others", "wanted"), [(1, True), (2, False), (3, False)])
async def test_while_the_quorum_is_short_their_answer_still_counts(world, others, wanted):
    """Three members are a quorum."""
    assert (PLANNING in await reminded(world, LEAD, *OTHERS[:others])) is wanted
