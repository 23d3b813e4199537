from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from tests.support.services.world import PEOPLE


async def declare(world, decision, who="pharmacy", kind="financial", nature="My shop would supply the dressings"):
    facts = {"decision": decision, "kind": kind, "nature": nature}
    return await world.do(declare_conflict, DeclareConflict, PEOPLE.get(who, who), **facts)


async def rule(world, conflict, ruling=Ruling.WITHDRAW, who="lead"):
    facts = {"conflict": conflict.conflict, "ruling": ruling}
    return await world.do(rule_on_conflict, RuleOnConflict, PEOPLE.get(who, who), **facts)
