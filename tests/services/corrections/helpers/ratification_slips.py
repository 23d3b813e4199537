from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.meetings.helpers.ratification_interests import records
from tests.services.meetings.helpers.ratification_roll import carry, convene, give_proxies
from tests.support.services.corrections.correcting import LEAD, draft
from tests.support.services.secrecy.months import accepted


async def enter_answer(world, *, ruling=None, proxies=(), **answer):
    """The Lead records the answer of ten members. Ratifying spending by a vote needs nine (clause 3.2.4)."""
    decision, meeting = await carry(world, ruling)
    await give_proxies(world, meeting, *proxies)
    await convene(world, meeting, 10)
    accepted(await records(world, decision, **answer))
    return meeting, decision


async def is_slip(world, meeting, decision, how=HowDecided.NOT_PUT, by=LEAD):
    return accepted(await draft(world, meeting, ResultChange(decision=decision, how=how), by)).is_saved
