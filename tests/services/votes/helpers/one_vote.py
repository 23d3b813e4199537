from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from tests.support.services.alternates.alternates import answer, nominate
from tests.support.services.world import COLLEAGUE, PEOPLE


async def seated(world, seat, person):
    facts = {"body": world.body, "place": f"seat:{seat}", "person": PEOPLE.get(person, person), "agreed": "the group"}
    return await world.do(appoint, Appoint, PEOPLE["lead"], **facts)


async def unseated(world, seat):
    facts = {"body": world.body, "place": f"seat:{seat}", "agreed": "the group"}
    return await world.do(end_appointment, EndAppointment, PEOPLE["lead"], **facts)


async def moves(world, seat, to):
    """The holder of a seat takes another, and leaves the first."""
    await seated(world, to, seat)
    await unseated(world, seat)


async def acts(world, decision, seat, person=COLLEAGUE):
    """Somebody is sent to act in a seat, and accepts."""
    nominated = await nominate(world, decision, person, seat)
    return await answer(world, nominated, person)
