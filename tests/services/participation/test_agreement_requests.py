"""Requests to agree an agenda or a cancellation follow a change of role."""

import pytest

from bot.services.meetings.rescheduling import StandDown, stand_down
from tests.services.participation.helpers.changed_roles import GP, find_offered
from tests.services.participation.helpers.leaving import resign, seat_person
from tests.services.participation.inbox import Inbox
from tests.support.services.meeting_world import DEVELOPMENT_MANAGER, LEAD, add, agree, called
from tests.support.services.world import OTHER, terms_data

AGREE = "Agree agenda"


async def add_late_item(world):
    meeting = await called(world)
    for person in (LEAD, DEVELOPMENT_MANAGER):
        await agree(world, meeting, person)
    assert (await add(world, meeting)).late
    return meeting


async def adopt_with_vice_chair(world):
    """Adopt terms under which the GP is Vice Chair, either sets the agenda, and both must agree to cancel."""
    terms, both = terms_data(), ["chair", "vice-chair"]
    terms["offices"].append({"office": "vice-chair", "seat": "gp", "clause": "3"})
    del terms["meetings"]["agenda"]
    terms["meetings"]["kinds"]["additional"]["called_by"] = terms["meetings"]["stand_down"]["agreed_by"] = both
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body


async def test_a_late_item_is_put_to_the_new_chair(world):
    meeting = await add_late_item(world)
    await add(world, meeting, title="Car parking")
    await agree(world, meeting, DEVELOPMENT_MANAGER)
    await seat_person(world, "lead")
    assert [await Inbox(world, person, ("agenda-asked",)).count(AGREE) for person in (LEAD, OTHER)] == [0, 1]
    assert (await agree(world, meeting, OTHER)).missing == ()
    assert not await find_offered(world, "agenda-asked", AGREE)


@pytest.mark.parametrize("has_gap", [False, True])
async def test_an_agenda_that_awaits_the_chair_is_put_to_their_successor(world, has_gap):
    await agree(world, await called(world), DEVELOPMENT_MANAGER)
    if has_gap:
        await resign(world, "lead")
    await seat_person(world, "lead")
    assert await find_offered(world, "agenda-asked", AGREE) == {OTHER}


async def test_a_new_chair_is_not_asked_about_an_agenda_that_no_one_has_sent(world):
    await called(world)
    await seat_person(world, "lead")
    assert not await world.parcels("agenda-asked")


async def test_someone_who_has_agreed_can_finish_when_the_chair_falls_vacant(world):
    meeting = await add_late_item(world)
    await agree(world, meeting, DEVELOPMENT_MANAGER)
    await resign(world, "lead")
    assert await find_offered(world, "agenda-asked", AGREE) == {DEVELOPMENT_MANAGER}
    assert (await agree(world, meeting, DEVELOPMENT_MANAGER)).missing == ()
    assert not await find_offered(world, "agenda-asked", AGREE)


async def test_a_late_item_goes_to_the_vice_chair_if_the_terms_name_no_one(world):
    await adopt_with_vice_chair(world)
    await add_late_item(world)
    assert await find_offered(world, "agenda-asked", AGREE) == {LEAD}
    await resign(world, "lead")
    assert await find_offered(world, "agenda-asked", AGREE) == {GP}


async def test_a_cancellation_is_put_to_the_new_chair(world):
    await adopt_with_vice_chair(world)
    await world.do(stand_down, StandDown, GP, meeting=await called(world), reason="Snow")
    await seat_person(world, "lead")
    for person, count in ((LEAD, 0), (OTHER, 1)):
        ((_, buttons),) = await Inbox(world, person, ("stand-down-asked",)).read()
        assert len(buttons) == count
