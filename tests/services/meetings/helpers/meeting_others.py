from bot.rules.facts.record import Choice
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.motions import PutDecision, put_decision
from tests.support.services.meeting_world import HELD, close, here
from tests.support.services.world import MEETING, SECRETARY, terms_data

CHIEF, COUNCIL, FINANCE = "U61", "U62", "U63"


async def partners(world):
    """A Partnership Management Group with three people; later acts are about it."""
    seats = {"chief-operating-officer": CHIEF, "council-chief-executive": COUNCIL, "ccg-chief-finance-officer": FINANCE}
    fill = {"approved_on": "2017-04-26", "authorised_officers": "The two directors", "monitoring": "Yearly"}
    adopted = await world.adopt(
        key="pmg", name="PMG", channel="C0PMG", terms=terms_data("pmg"), fill=fill, seats=seats, attendees={},
        officers={"secretariat": (SECRETARY,)},
        meetings=(("ordinary", HELD.isoformat()), ("ordinary", MEETING.isoformat())),
    )  # fmt: skip
    world.body = adopted.body
    return [one.id for one in await world.look(lambda tx: tx.meetings(adopted.body))]


async def not_agreed(world, meeting, item, now, if_asked="replaces"):
    """Both partners are there, and one votes against. By default the motion continues any referral."""
    world.now = now
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    for person in (COUNCIL, FINANCE):
        await here(world, meeting, person)
    facts = {"title": "Pool", "text": "That we pool the budget.", "decision_class": "ordinary"}
    decision = (await world.do(put_decision, PutDecision, CHIEF, item=item, **facts, if_asked=if_asked)).decision
    await world.vote(decision, COUNCIL, Choice.FOR)
    await world.vote(decision, FINANCE, Choice.AGAINST)
    return await close(world, decision, CHIEF)
