from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from tests.support.services.meeting_world import LEAD, called, matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE

PHARMACIST = PEOPLE["pharmacy"]
INTEREST = {"kind": "financial", "nature": "Owns a bidder"}


async def plan(world, agenda="3. Funding bids\n3.1 Minor ailments\n3.2 Flu clinics"):
    meeting = await called(world, kind="ordinary", matters=agenda)
    return meeting, *(item.id for item in await matters(world, meeting))


async def declare(world, item, member=PHARMACIST):
    return accepted(await world.do(declare_on_item, DeclareOnItem, member, item=item, **INTEREST))


async def find_entry(world, item):
    (entry,) = await world.look(lambda tx: tx.item_conflicts(tx.item(item).meeting, item))
    return entry


async def rule(world, item, ruling=Ruling.WITHDRAW, by=LEAD):
    return await world.do(rule_on_item, RuleOnItem, by, conflict=(await find_entry(world, item)).id, ruling=ruling)


async def rule_out(world, item, member=PHARMACIST):
    accepted(await rule(world, item, by=(await declare(world, item, member)).asked))
