from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.corrections.late_entries import answer_sending_and_release
from bot.services.meetings.alternate_confirmations import AnswerSending
from tests.support.services.alternates.acting_here import acts
from tests.support.services.meeting_world import SEVEN, close, gathered, put
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE

CHAIRS_SEAT = "director-of-public-health"
FRIENDS = (COLLEAGUE, OTHER, "U21", "U22", "U23", "U24")


async def asked(world, seat):
    """What the member was asked last."""
    messages = [p["data"]["sending"] for p in await world.parcels("alternate-noted") if p["to"] == PEOPLE[seat]]
    return messages[-1]


async def answers(world, seat, *, sent=True, by=None):
    return await world.do(
        answer_sending_and_release, AnswerSending, by or PEOPLE[seat], sending=await asked(world, seat), sent=sent
    )


async def sound(world):
    return (await world.ask(verify, VerifyQuery, "")).problems == ()


async def named(world, meeting, seat, person=COLLEAGUE):
    facts = {"body": world.body, "scope": "meeting", "meeting": meeting}
    given = await world.do(name_alternate, NameAlternate, PEOPLE[seat], person=person, **facts)
    await world.do(answer_mandate, AnswerMandate, person, mandate=given.mandate, accept=True)


async def voted(world):
    """Six members vote for, and on the Lead's word somebody for a seventh: seven of twelve carry it."""
    meeting = await gathered(world, SEVEN[:5])
    await acts(world, meeting, "medicines")
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN[:5], COLLEAGUE))
    return decision, await close(world, decision)
