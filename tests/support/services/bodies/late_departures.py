"""Enter a departure or an appointment after its day, and close a vote that it affects."""

from datetime import timedelta

from bot.services.bodies.appointments import EndAppointment
from bot.services.bodies.handovers import HandoverAsked, change_places
from tests.support.services.bodies.boards import agree, ask
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import answer, audit, get_result

WAITING = ("undetermined", "confirmation")


async def enter(world, change):
    world.now += timedelta(minutes=1)
    if isinstance(result := accepted(await change), HandoverAsked):
        await agree(world, result)
    world.now += timedelta(minutes=1)


async def resign(world, last_day="2026-11-20", place="seat:dental", by=SECRETARY):
    facts = {"body": world.body, "place": place, "agreed": "Resigned", "until": last_day}
    await enter(world, world.do(change_places, EndAppointment, by, **facts))


async def appoint_from(world, person, since="2026-11-21", place="seat:dental"):
    await enter(world, ask(world, person, place, since=since, outgoing=""))


async def settle(world, decision, tmp_path, *, waits):
    """Close the vote, confirm it if it should wait, and return its result, votes for, number needed and base."""
    await world.close(decision)
    assert (await get_result(world, decision) == WAITING) is waits
    if waits:
        accepted(await answer(world, (await world.brief(decision)).confirming.confirmers[0], decision))
    assert await audit(world, tmp_path) == ""
    outcome = (await world.brief(decision)).outcome
    return outcome.result, outcome.votes_for, outcome.needed, outcome.base
