from datetime import timedelta

from bot.rules.facts.record import Ruling
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.corrections.drafts import ChangeRecordedInterest, change_recorded_interest
from tests.support.services.meetings.proxy_world import OTHERS, plan, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY

SEAT = OTHERS[1]
INTEREST = {"person": PEOPLE[SEAT], "kind": "financial", "nature": "Owns the van"}


async def begin(world, present=10):
    meeting, item, other = await plan(world)
    await start(world, meeting, present)
    world.now += timedelta(minutes=1)
    return meeting, item, other


async def record(world, item, by=SECRETARY):
    recorded = await world.do(record_interest, RecordInterest, by, item=item, ruling=Ruling.WITHDRAW, **INTEREST)
    return accepted(recorded).conflict


async def remove(world, item, conflict):
    form = {"conflict": conflict, "item": item, "ruling": None, **INTEREST}
    return accepted(await world.do(change_recorded_interest, ChangeRecordedInterest, SECRETARY, **form))
