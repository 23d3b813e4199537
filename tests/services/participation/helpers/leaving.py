from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import OTHER, SECRETARY


async def seat_person(world, seat, person=OTHER):
    accepted(
        await world.do(appoint, Appoint, SECRETARY, body=world.body, place=f"seat:{seat}", person=person, agreed="All")
    )


async def resign(world, seat, since=""):
    facts = {"body": world.body, "place": f"seat:{seat}", "agreed": "All", "since": since}
    accepted(await world.do(end_appointment, EndAppointment, SECRETARY, **facts))
