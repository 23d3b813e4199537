"""A correction can't make one person the deputy of two members on the same item."""

from datetime import timedelta

import pytest

from bot.services.corrections.drafts import DiscardChange, discard_change, list_drafts
from bot.services.corrections.meeting_record import load_timeline
from bot.services.meetings.running import TakeItem, take_item
from bot.services.participants.meeting_roles import load_meeting
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.services.meetings.helpers.one_line_each import EXECUTIVE, OTHERS, carry_by_hands, close, finish, start
from tests.support.services.alternates import naming
from tests.support.services.alternates.acting_here import acts
from tests.support.services.corrections.correcting import correct, draft, get_count
from tests.support.services.meeting_world import add, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, SECRETARY

CHAIR, CCG = OTHERS


@pytest.fixture
async def held(world):
    """Both partners name one deputy, who comes for the CCG. Beds is carried 2 to 0, and Rent is only discussed."""
    meeting, _ = await partners(world)
    for member in (COUNCIL, FINANCE):
        await naming.answer(world, await naming.name(world, by=member, scope="named", authority=True))
    beds, rent = [(await add(world, meeting, CHIEF, title=title)).item for title in ("Beds", "Rent")]
    await start(world, meeting, CHAIR, EXECUTIVE)
    accepted(await acts(world, meeting, CCG, by=CHIEF))
    world.now += timedelta(minutes=5)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=beds))
    motion = (await put(world, meeting, CHIEF, beds)).decision
    await carry_by_hands(world, motion)
    await finish(world, beds)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=rent))
    await finish(world, rent)
    await close(world, meeting)
    return meeting, motion, rent


def deputised(seat, *missed):
    return AttendanceChange(seat=seat, person=COLLEAGUE, state=PresenceState.ACTING, missed=missed)


NOT_FOR_CCG = AttendanceChange(seat=CCG, person=COLLEAGUE, state=PresenceState.EXPECTED)


async def list_items(world, meeting):
    return await world.look(lambda tx: load_timeline(tx, load_meeting(tx, meeting, lock=False)).items)


async def list_own_drafts(world, meeting):
    return await world.look(lambda tx: list_drafts(tx, meeting, SECRETARY))


async def test_one_partners_deputy_is_refused_as_the_others_too(world, held):
    meeting, motion, *_ = held
    error = (await draft(world, meeting, deputised(EXECUTIVE))).errors["state"]
    assert (error.code, error.facts["seats"]) == ("acts-for-another", (CCG,))
    assert await list_own_drafts(world, meeting) == []
    assert await get_count(world, motion) == ("carried", 2, 0)


async def test_a_deputy_can_be_moved_to_the_other_partner_for_the_items_that_they_give_up(world, held):
    meeting, motion, rent = held
    items = await list_items(world, meeting)
    only_rent = deputised(EXECUTIVE, *(item for item in items if item != rent))
    assert not await correct(world, meeting, deputised(CCG, rent), only_rent)
    assert await get_count(world, motion) == ("carried", 2, 0)


async def test_discarding_the_draft_that_freed_a_deputy_does_not_give_them_both_votes(world, held):
    meeting, motion, *_ = held
    for change in (NOT_FOR_CCG, deputised(EXECUTIVE)):
        accepted(await draft(world, meeting, change))
    freeing, _ = await list_own_drafts(world, meeting)
    accepted(await world.do(discard_change, DiscardChange, SECRETARY, correction=freeing.id))
    (effect,) = (await list_own_drafts(world, meeting))[0].preview.effects
    assert (effect.decision, effect.after.outcome.result.value) == (motion, "inquorate")
