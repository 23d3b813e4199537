from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.ratification import PromptRatification, Ratify, prompt_ratification, ratify
from tests.support.services.world import PEOPLE, SEATS, SIGNATORY


async def carried(world, **changes):
    decision = await world.opened(**changes)
    await world.votes(decision, SEATS[:10])
    assert (await world.close(decision)).result == "carried"
    return decision


async def signs(world, decision, by=SIGNATORY, *, signed=True, reason=""):
    return await world.do(sign, Sign, PEOPLE.get(by, by), decision=decision, signed=signed, reason=reason)


async def ratifies(world, decision, by="lead", *, ratified=True, present=SEATS[:9], **said):
    """`present`: who was there, where no record says so."""
    facts = {"decision": decision, "ratified": ratified, "present": present, "declared": "Asked at the start."}
    return await world.do(ratify, Ratify, PEOPLE.get(by, by), **facts, **said)


async def prompted(world, at):
    world.now = at
    command = PromptRatification(act=world.act("", ""), body=world.body)
    return (await world.store.run(prompt_ratification, command)).count


async def state(world, decision):
    outcome = (await world.brief(decision)).outcome
    return outcome.result, outcome.waiting_for
