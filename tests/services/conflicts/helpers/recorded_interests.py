from bot.rules.facts.record import Ruling
from bot.services.conflicts.recording import RecordInterest, record_interest
from tests.support.services.meeting_world import gathered, matters
from tests.support.services.world import PEOPLE, SEATS, SECRETARY

DENTIST, GP = PEOPLE["dental"], PEOPLE["gp"]
OTHERS = [seat for seat in SEATS if seat != "dental"]
NATURE = "His practice would run the outreach"


async def start(world, present=SEATS):
    meeting = await gathered(world, [seat for seat in present if seat != "lead"])
    return meeting, (await matters(world, meeting))[0].id


async def record(world, item, ruling=Ruling.WITHDRAW, person=DENTIST, by=SECRETARY, **answers):
    facts = {"item": item, "person": person, "kind": "financial", "nature": NATURE, "ruling": ruling}
    return await world.do(record_interest, RecordInterest, by, **facts, **answers)
