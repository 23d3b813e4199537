"""A matter that is raised under "Any other business" becomes an item of its own, as far as the terms allow."""

import pytest

from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import TakeItem, take_item
from storage.facts import ItemState, StandingItem
from tests.services.meetings.helpers.one_line_each import close
from tests.services.meetings.helpers.secretary_closes import adopt_with
from tests.support.services.meeting_world import (
    HELD,
    LEAD,
    SEVEN,
    add,
    agree,
    attended,
    called,
    gathered,
    look,
    matters,
    put,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY

DEADLINE = {"name": "agenda-items", "clause": "5", "owner": "members", "to": "chair", "due": {"days_before": 2}}


async def go_to_other_business(world, meeting):
    items = (await look(world, meeting)).items
    item = next(entry.item for entry in items if entry.item.standing == StandingItem.OTHER_BUSINESS)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item.id))


async def reach_other_business(world, seats=SEVEN):
    """Agree the agenda, and start the meeting. By default the Development Manager, who agreed it, is absent."""
    meeting = await called(world)
    for setter in ("lead", "development-manager"):
        accepted(await agree(world, meeting, setter))
    world.now = HELD
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, seats)
    await go_to_other_business(world, meeting)
    return meeting


async def test_two_matters_share_nothing_and_the_agenda_stays_agreed(world):
    meeting = await reach_other_business(world)
    await add(world, meeting, SECRETARY, "Hall booking")
    await go_to_other_business(world, meeting)
    await add(world, meeting, SECRETARY, "A grievance", confidential="Staffing")
    booking, grievance = (await matters(world, meeting))[-2:]
    assert booking.matter != grievance.matter
    assert (booking.confidential, grievance.confidential) == (None, "Staffing")
    assert (booking.state, grievance.state) == (ItemState.ACCEPTED, ItemState.ACCEPTED)
    brief = await look(world, meeting)
    assert (brief.sitting.item, brief.agenda_waits) == (grievance.id, ())


async def test_a_members_item_waits_until_the_secretary_records_that_it_was_allowed(world):
    meeting = await reach_other_business(world)
    suggested = await add(world, meeting, "gp", "Parking")
    assert suggested.late
    raised = await add(world, meeting, SECRETARY, "parking")
    assert (raised.item, raised.late) == (suggested.item, False)
    assert (await put(world, meeting, SECRETARY, raised.item, consensus="agreed")).result == "carried"


async def test_the_secretarys_item_is_late_under_any_other_heading(world):
    meeting = await reach_other_business(world)
    await add(world, meeting, SECRETARY, "Hall booking")
    assert (await add(world, meeting, SECRETARY, "Parking")).late


async def test_a_deadline_in_the_terms_cannot_be_waived_for_someone_who_is_absent(world):
    await adopt_with(world, lambda terms: terms["duties"].append(DEADLINE))
    meeting = await reach_other_business(world)
    waiting = await add(world, meeting, SECRETARY, "Hall booking")
    assert waiting.late
    assert (await put(world, meeting, SECRETARY, waiting.item)).finding.code == "item-settled"
    await attended(world, meeting, ("development-manager",))
    assert not (await add(world, meeting, SECRETARY, "Hall booking")).late


async def test_a_motion_that_needs_notice_is_refused_even_if_the_agenda_is_agreed_afterwards(world):
    await adopt_with(world, lambda terms: terms["classes"][0].update(notice={"clause": "9", "days": 3}))
    meeting = await gathered(world)
    await go_to_other_business(world, meeting)
    raised = await add(world, meeting, SECRETARY, "Hall booking")
    for setter in ("lead", "development-manager"):
        accepted(await agree(world, meeting, setter))
    assert (await put(world, meeting, SECRETARY, raised.item)).errors["class"].clause == "9"
    assert (await matters(world, meeting))[-1].notified_at is None


@pytest.mark.parametrize(("is_reached", "line"), [(True, "No other business was recorded."), (False, "Not reached")])
async def test_the_minutes_say_whether_it_was_reached(world, is_reached, line):
    meeting = await gathered(world)
    if is_reached:
        await go_to_other_business(world, meeting)
    assert f"Any other business\n{line}" in await close(world, meeting)
