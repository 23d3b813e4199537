"""What the minutes and messages say when an officer changes."""

import pytest

from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.text import words
from bot.views.bodies.announcements import appointment_over
from tests.services.bodies.helpers.elections import day, move, read_minutes
from tests.support.services.bodies.boards import CAT, ask, elect, make_board, start, sweep
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import finish_meeting


async def test_the_minutes_say_once_that_a_new_chair_took_over(world):
    await make_board(world, "council")
    meeting = await start(world, matters="Roof\nHall\nPark\nElection\nBench\nPond")
    for number in range(6):
        await sweep(world)
        motion = await move(world, meeting, number)
        if number == 3:
            await ask(world, CAT, decision=motion)
    await finish_meeting(world, meeting)
    drafted = await read_minutes(world, meeting)
    assert "took the chair for this item" not in drafted
    before, _ = drafted.split("took the chair for the rest of the meeting")
    assert before.rfind("Bench") > before.rfind("Pond")


@pytest.mark.parametrize("by", [SECRETARY, PEOPLE["lead"]])
async def test_someone_who_resigns_is_not_told_to_tell_themselves(world, by):
    leaving = {"place": "office:secretariat", "person": SECRETARY, "agreed": "By letter"}
    accepted(await world.do(end_appointment, EndAppointment, by, body=world.body, **leaving))
    (told,) = await world.parcels("appointment-over")
    assert ("If this is incorrect" in appointment_over(None, told["data"], words()).text) is (by != SECRETARY)


async def test_a_chair_who_is_replaced_on_a_later_day_gets_no_sentence_with_a_missing_name(world):
    await make_board(world, "charity")
    await elect(world, CAT, outgoing="leaves", since=day(world, 7))
    await sweep(world, days=7)
    (told,) = await world.parcels("appointment-over")
    ending = "up to your last day still count. A result that depends on a later one may be disputed."
    assert appointment_over(None, told["data"], words()).text.endswith(ending)
