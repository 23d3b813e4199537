import json
from dataclasses import asdict

from bot.evidence.verifier.counting import certain
from bot.evidence.verifier.decisions import at_meeting
from bot.evidence.verifier.terms import Terms
from bot.rules.facts.record import Record
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.results.ratification_votes import on_record
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.alternates.naming import answer, lodge
from tests.support.services.alternates.naming import meeting as next_meeting
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import MEETING, PEOPLE, SEATS


async def carry(world, ruling=None):
    """Carry spending between meetings, with `ruling` on Dental's interest. Return the decision and the next meeting."""
    decision = await world.opened()
    if ruling is not None:
        interest = {"decision": decision, "kind": "financial", "nature": "I own the van"}
        declared = await world.do(declare_conflict, DeclareConflict, PEOPLE["dental"], **interest)
        await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=ruling)
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"])
    await world.close(decision)
    return decision, await next_meeting(world)


async def give_proxies(world, meeting, *instructions):
    """The last members give a proxy each to GP, Pharmacy and so on."""
    for grantor, holder, instruction in zip(reversed(SEATS), SEATS[1:], instructions, strict=False):
        await answer(world, await lodge(world, holder, grantor, instruction, scope="meeting", meeting=meeting), holder)


async def convene(world, meeting, present):
    await sits(world, meeting, seats=SEATS[1:present], at=MEETING)


async def exported_terms(world):
    return json.loads(await world.look(lambda tx: tx.terms_as_written(tx.body(world.body).terms)))


def audit(terms, vote):
    """Return the result that the auditor's verifier gives for a vote, as the log holds it."""
    read, record = Terms(terms), asdict(Record(decision_class="financial"))
    return certain(read, at_meeting(read, record, "financial", json.loads(json.dumps(on_record(vote))))).result
