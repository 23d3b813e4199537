from datetime import timedelta

from bot.documents.model.kept import said_in
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.text import words
from bot.views.papers.minutes import minutes
from tests.support.services import meeting_world as m
from tests.support.services.bodies.boards import (
    ANN,
    BOB,
    CAT,
    DAN,
    EVE,
)
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import enter_motion

FIVE = {"chair": ANN, "vice-chair": BOB, "councillor-1": CAT, "councillor-2": DAN, "councillor-3": EVE}


def day(world, ahead):
    return (world.now + timedelta(days=ahead)).date().isoformat()


async def move(world, meeting, number=0, against=(), by=(ANN, BOB)):
    return await enter_motion(world, meeting, number, against, supported_by=by)


async def read_minutes(world, meeting):
    return said_in(minutes(await m.look(world, meeting, SECRETARY), words()))


async def leave_role(world, place, **more):
    return await world.do(
        end_appointment, EndAppointment, SECRETARY, body=world.body, place=place, agreed="Resigned", **more
    )
