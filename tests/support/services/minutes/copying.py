from datetime import UTC, datetime

from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.copies import CopyMinutes, copy_minutes
from tests.support.services.meeting_world import look
from tests.support.services.world import PEOPLE, SECRETARY, terms_data

CHAIR, PARTNER = PEOPLE["lead"], PEOPLE["gp"]
MET = datetime(2026, 12, 10, 14, 0, tzinfo=UTC)


async def closed(world, **officers):
    """A closed meeting of a Partnership Management Group; one authorised officer outside Slack, others as given."""
    adopted = await world.adopt(
        key="pmg", name="PMG", channel="C0PMG", terms=terms_data("pmg"),
        fill={"approved_on": "2017-04-26", "authorised_officers": "The two directors", "monitoring": "Yearly"},
        seats={"council-chief-executive": CHAIR, "ccg-chief-finance-officer": PARTNER}, attendees={},
        officers={"secretariat": (SECRETARY,), **officers},
        outside={"authorised-officers": (("Director of Finance", "finance@council.example"),)},
        meetings=(("ordinary", MET.isoformat()),),
    )  # fmt: skip
    world.body = adopted.body
    meeting = (await world.look(lambda tx: tx.meetings(adopted.body)))[0].id
    world.now = MET
    await world.do(begin, Begin, CHAIR, meeting=meeting)
    await world.do(close_meeting, CloseMeeting, CHAIR, meeting=meeting)
    return meeting


async def copying(world, meeting):
    return (await look(world, meeting, SECRETARY)).around.copying


async def copies(world, meeting, *keys, by=SECRETARY, way="email"):
    return await world.do(copy_minutes, CopyMinutes, by, meeting=meeting, recipients=keys, way=way)
