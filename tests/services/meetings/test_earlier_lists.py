"""No service decides an item that a write-up reaches out of turn, until someone says who was there for it."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import NobodyDeclares, TakeItem, nobody_declares, take_item
from bot.services.meetings.write_up_attendance import ChooseList, choose_list
from tests.services.meetings.helpers.one_line_each import finish, open_form, start
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import HELD, LEAD, add, called, matters, put
from tests.support.services.meetings.past_meetings import approve, hold_earlier_meeting
from tests.support.services.participation.routes import Business, carry
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, MEETING, PEOPLE, SEATS, SECRETARY, refused
from tests.support.services.write_up_world import audit

SEVEN = [seat for seat in SEATS if seat != "dental"][:7]


async def run(world, service, command, **fields):
    world.now += timedelta(minutes=1)
    return accepted(await world.do(service, command, SECRETARY, **fields))


async def skip_two_items(world, *, is_replaced=False):
    """A ratification and Beds are skipped. Vans is entered, and then the dentist arrives for Rent."""
    await naming.answer(world, await naming.name(world))
    ratification = await carry(world)
    meeting = ratification.meeting
    beds, vans, rent = [(await add(world, meeting, "lead", title=title)).item for title in ("Beds", "Vans", "Rent")]
    for item in (beds, rent) if is_replaced else ():
        business = Business(world, item, is_vote=False)
        assert await business.rule(await business.declare(PEOPLE["dental"]), LEAD, Ruling.SEND_ALTERNATE)
    world.now = MEETING + timedelta(days=2)
    await start(world, meeting, *SEVEN, *(("dental", f"dental:{COLLEAGUE}") if is_replaced else ()))
    await run(world, nobody_declares, NobodyDeclares, meeting=meeting)
    await run(world, take_item, TakeItem, item=vans)
    await finish(world, vans)
    if not is_replaced:
        await run(world, note_others, NoteOthers, meeting=meeting, seats={"dental": "present"})
    await finish(world, rent)
    return ratification, beds


async def choose(world, meeting, item, count):
    await run(world, take_item, TakeItem, item=item)
    (key,) = (row.key for row in (await open_form(world, meeting)).step.lists if len(row.people) == count)
    refused(await world.do(choose_list, ChooseList, PEOPLE["dental"], item=item, key=key), "not-running-it")
    refused(await world.do(choose_list, ChooseList, SECRETARY, item=item, key="other"), "step-changed")
    await run(world, choose_list, ChooseList, item=item, key=key)
    world.now += timedelta(minutes=1)


async def test_a_motion_waits_for_the_answer(world, tmp_path):
    ratification, beds = await skip_two_items(world)
    refused(await put(world, ratification.meeting, SECRETARY, beds), "item-attendance-unknown")
    await choose(world, ratification.meeting, beds, 7)
    accepted(await put(world, ratification.meeting, SECRETARY, beds))
    assert (await world.look(lambda tx: tx.present_seats(ratification.meeting))).keys() == set(SEVEN)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("count", [7, 8])
async def test_a_ratification_waits_for_the_answer(world, tmp_path, count):
    item, _ = await skip_two_items(world)
    answer = {"decision": item.decision, "ratified": True}
    refused(await world.do(ratify, Ratify, LEAD, **answer), "item-attendance-unknown")
    await choose(world, item.meeting, item.id, count)
    accepted(await world.do(ratify, Ratify, LEAD, **answer))
    assert len((await world.look(lambda tx: tx.ratification(item.decision))).vote.present) == count
    assert await audit(world, tmp_path) == ""


async def test_approving_the_last_minutes_waits_for_the_answer(world):
    meeting = await called(world)
    world.now = HELD + timedelta(days=2)
    earlier = await hold_earlier_meeting(world)
    await start(world, meeting, *SEVEN[:5])
    await run(world, note_others, NoteOthers, meeting=meeting, seats={"dental": "present"})
    await finish(world, (await matters(world, meeting))[0].id)
    refused(await approve(world, earlier), "item-attendance-unknown")
    (item,) = (item for item in await world.look(lambda tx: tx.items(meeting)) if item.decision == earlier)
    await choose(world, meeting, item.id, 5)
    refused(await approve(world, earlier), "inquorate")


async def test_a_deputy_who_had_a_seat_under_a_ruling_does_not_make_another_list(world):
    ratification, beds = await skip_two_items(world, is_replaced=True)
    accepted(await put(world, ratification.meeting, SECRETARY, beds))
    assert (await world.look(lambda tx: tx.present_seats(ratification.meeting)))["dental"] == COLLEAGUE
