from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from tests.support.services.meeting_world import matters
from tests.support.services.world import PEOPLE


async def item_of(world, meeting):
    return (await matters(world, meeting))[0].id


async def declare(world, item, who="pharmacy", **facts):
    given = {"item": item, "kind": "financial", "nature": "My shop would give the jabs", **facts}
    return await world.do(declare_on_item, DeclareOnItem, PEOPLE.get(who, who), **given)


async def rule(world, declared, ruling=Ruling.WITHDRAW, who="lead"):
    facts = {"conflict": declared.conflict, "ruling": ruling}
    return await world.do(rule_on_item, RuleOnItem, PEOPLE.get(who, who), **facts)


async def conflicts(world, decision):
    return await world.look(lambda tx: tx.conflicts(decision))
