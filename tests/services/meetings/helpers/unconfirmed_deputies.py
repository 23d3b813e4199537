from datetime import timedelta

from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.services.meetings.helpers.ratification_roll import carry, convene, give_proxies
from tests.support.services.alternates.acting_here import acts
from tests.support.services.meeting_world import LEAD
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS

AWAY, ALSO_AWAY = SEATS[-1], SEATS[-2]


async def meet(world, members, *proxies):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, *proxies)
    await convene(world, meeting, members)
    accepted(await acts(world, meeting, AWAY))
    return decision, meeting


async def close(world, meeting):
    world.now += timedelta(minutes=5)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    world.now += timedelta(minutes=5)
