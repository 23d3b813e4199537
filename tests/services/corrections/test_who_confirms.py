"""A correction's second person is never its author, an objector, or someone with an interest in what would change."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from storage.facts.record_corrections import InterestChange
from tests.support.services.corrections.correcting import (
    LEAD,
    TEN,
    confirm,
    correct,
    get_count,
    hold_meeting,
    list_told,
    voted,
)
from tests.support.services.meeting_world import matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, refused

GP, DENTAL, AHP = PEOPLE["gp"], PEOPLE["dental"], PEOPLE["ahp"]
OTHERS_PRESENT = {PEOPLE[seat] for seat in TEN}


async def describe_interest(world, meeting, person, item=0):
    """Return the correction that adds an interest which does not stop its member from voting."""
    item = (await matters(world, meeting))[item].id
    return InterestChange(
        item=item, person=person, ruling=Ruling.TAKE_PART, interest_kind="personal", nature="A friend"
    )


async def list_asked(world):
    return set(await list_told(world, "correction-request"))


@pytest.mark.parametrize(("item", "asked"), [(0, OTHERS_PRESENT), (1, {LEAD})], ids=["that matter", "another matter"])
async def test_the_chair_is_passed_over_for_an_interest_in_the_matter_whatever_its_ruling(world, item, asked):
    meeting, motion = await hold_meeting(world)
    assert not await correct(world, meeting, await describe_interest(world, meeting, LEAD, item))
    assert await correct(world, meeting, voted(motion, dental="against"))
    assert await list_asked(world) == asked


async def test_a_member_with_an_interest_cannot_confirm_in_the_chairs_place(world):
    meeting, motion = await hold_meeting(world)
    assert not await correct(world, meeting, await describe_interest(world, meeting, AHP))
    assert await correct(world, meeting, voted(motion, dental="against"), by=LEAD)
    assert await list_asked(world) == OTHERS_PRESENT - {AHP}
    refused(await confirm(world, meeting, AHP), "not-asked-to-confirm")
    accepted(await confirm(world, meeting, GP))
    assert await get_count(world, motion) == ("lost", 8, 2)


async def test_a_member_whose_interest_the_correction_adds_is_not_asked(world):
    meeting, motion = await hold_meeting(world)
    changes = await describe_interest(world, meeting, AHP), voted(motion, dental="against")
    assert await correct(world, meeting, *changes, by=LEAD)
    assert await list_asked(world) == OTHERS_PRESENT - {AHP}


@pytest.mark.parametrize("claim", [{"claim": "against"}, {"was_absent": True}], ids=["their vote", "their presence"])
async def test_an_objector_is_not_asked(world, claim):
    meeting, motion = await hold_meeting(world)
    accepted(await world.do(object_to_vote, ObjectToVote, AHP, decision=motion, **claim))
    assert await correct(world, meeting, voted(motion, dental="against"), by=LEAD)
    assert await list_asked(world) == OTHERS_PRESENT - {AHP}
    refused(await confirm(world, meeting, AHP), "not-asked-to-confirm")
