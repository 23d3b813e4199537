"""A member's last day holds even if Quorate was not running when it ended."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.services.bodies.appointments import EndAppointment, end_appointment
from tests.services.bodies.boards import sweep
from tests.services.deciding import adopt
from tests.services.meeting_world import HELD, called, gathered, look
from tests.services.past_meeting_world import enter
from tests.services.secrecy.months import accepted
from tests.services.world import FILL, PEOPLE, SECRETARY, terms_data
from tests.services.write_up_world import audit


async def give_notice(world, days_before):
    await adopt(world, terms_data(), seats=PEOPLE, fill=FILL, meetings=())
    facts = {"place": "seat:dental", "agreed": "Resigned", "until": str(HELD.date() - timedelta(days=days_before))}
    accepted(await world.do(end_appointment, EndAppointment, SECRETARY, body=world.body, **facts))


@pytest.mark.parametrize(
    ("days_before", "hold", "holder"),
    [(1, called, None), (0, called, PEOPLE["dental"]), (1, gathered, PEOPLE["dental"])],
    ids=["left-before", "left-after", "already-recorded"],
)
async def test_a_meeting_has_the_members_of_its_day(world, tmp_path, days_before, hold, holder):
    await give_notice(world, days_before)
    meeting = await hold(world)
    world.now = HELD
    await sweep(world, days=3)
    assert (await look(world, meeting)).holders["dental"] == holder
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("days_before", "holder"), [(1, None), (0, PEOPLE["dental"])])
async def test_so_does_a_meeting_that_is_entered_after_quorate_restarts(world, tmp_path, days_before, holder):
    await give_notice(world, days_before)
    world.now = HELD
    await sweep(world, days=3)
    meeting = accepted(await enter(world)).meeting
    assert (await look(world, meeting)).holders["dental"] == holder
    assert await audit(world, tmp_path) == ""
