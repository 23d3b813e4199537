from datetime import timedelta

from bot.rules.facts.record import Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import COLLEAGUE, DEADLINE, OTHER, PEOPLE

EIGHT = ("lead", "gp", "pharmacy", "optometry", "nursing", "ahp", "third-sector", "mental-health")
THREE = ("medicines", "senior-manager", "development-manager")
DENTAL = PEOPLE["dental"]
VAN = {"title": "Dental van", "text": "That we buy a dental van.", "amount": "£6,000"}
OWNS = {"kind": "financial", "nature": "I own the van"}
SECOND_DEADLINE = DEADLINE + timedelta(days=8)
WHY = "He has sold the van."


async def declare(world, decision, who=DENTAL):
    return (await world.do(declare_conflict, DeclareConflict, who, decision=decision, **OWNS)).conflict


async def rule(world, conflict, ruling=Ruling.WITHDRAW, by=LEAD):
    return await world.do(rule_on_conflict, RuleOnConflict, by, conflict=conflict, ruling=ruling)


async def lost_after_ruling(world, ruling=Ruling.WITHDRAW, who=DENTAL, by=LEAD, **changes):
    decision = await world.opened(**VAN, **changes)
    await rule(world, await declare(world, decision, who), ruling, by)
    await world.close(decision)
    return decision


async def again(world, earlier, **changes):
    return await world.opened(**{**VAN, "after": earlier, "date": f"{SECOND_DEADLINE:%Y-%m-%d}", **changes})


async def tally(world, decision):
    outcome = (await world.look(lambda tx: tx.decision(decision))).outcome
    return outcome.result, outcome.votes_for, outcome.needed


async def name_deputy(world, person=COLLEAGUE):
    named = await world.do(name_alternate, NameAlternate, DENTAL, body=world.body, scope="standing", person=person)
    await world.do(answer_mandate, AnswerMandate, person, mandate=named.mandate, accept=True)


async def replace_dental(world, person=OTHER):
    facts = {"body": world.body, "place": "seat:dental", "person": person, "agreed": "By the collaborative"}
    assert (await world.do(appoint, Appoint, LEAD, **facts)).now


async def assert_verifies(world):
    assert (await world.ask(verify, VerifyQuery)).problems == ()
