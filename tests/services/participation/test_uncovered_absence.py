"""I'm back is offered in the same places whether or not a deputy covers the absence that an officer recorded."""

from bot.services.meetings.absences import EndUncoveredAbsence, end_uncovered_absence
from bot.text import words
from bot.views.messages import render
from tests.services.participation.helpers.uncovered_absence import find_back_buttons, list_offers
from tests.support.services.meeting_world import LEAD
from tests.support.services.participation.deputies import MEMBER, record, register


async def test_home_and_the_list_have_the_button_of_the_message_until_it_is_used(world):
    await record(world, last="2026-12-10")
    (report,) = [message for message in await world.parcels("absence-recorded") if message["to"] == MEMBER]
    (value,) = find_back_buttons(render("absence-recorded", None, report["data"], (words(),)).blocks)
    assert await list_offers(world) == ([value], [value])
    assert await list_offers(world, LEAD) == ([], [])
    body, report, *meetings = value.split(",")
    await world.do(end_uncovered_absence, EndUncoveredAbsence, MEMBER, body=body, report=report, meetings=(*meetings,))
    assert await list_offers(world) == ([], [])


async def test_the_button_is_offered_only_during_the_absence(world):
    await record(world, first="2026-12-01", last="2026-12-10")
    for month, day, count in ((11, 30, 0), (12, 1, 1), (12, 10, 1), (12, 11, 0)):
        world.now = world.now.replace(month=month, day=day)
        assert [len(offers) for offers in await list_offers(world)] == [count, count]
        cancellations = await list_offers(world, label="Cancel absence")
        assert [len(offers) for offers in cancellations] == [int(month == 11)] * 2


async def test_an_absence_with_a_deputy_has_only_the_button_of_its_cover(world):
    await register(world)
    await record(world, last="2026-12-10")
    cover = (await world.parcels("absence-recorded"))[0]["data"]["mandate"]
    assert await list_offers(world) == ([cover], [cover])
