"""A community council that elects a new Chair at a meeting."""

from bot.services.console.starting import StartMeeting, start_meeting
from bot.terms.reading import read_terms_data
from tests.support.services.bodies.boards import ANN, BOB, CAT, DAN, elect
from tests.support.services.meeting_world import called
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import enter_motion, finish_meeting

SEATS = {"chair": ANN, "vice-chair": BOB, "councillor-1": CAT, "councillor-2": DAN}


async def adopt(world):
    terms = read_terms_data("council")
    fill = {blank["name"]: blank["answers"][0]["name"] for blank in terms["blanks"]}
    named = {"key": "council", "name": "Moor Community Council", "channel": "C0COUNCIL"}
    people = {"seats": SEATS, "attendees": {}, "officers": {"secretariat": (SECRETARY,)}}
    return (await world.adopt(**named, **people, terms=terms, fill=fill, meetings=())).body


async def begin(world):
    """Call the meeting, and return the arguments for `finish`."""
    with world.within(body := await adopt(world)):
        return body, await called(world, by=SECRETARY, kind="ordinary", matters="Election of Chair")


async def finish(world, body, meeting):
    with world.within(body):
        await elect_chair(world, meeting)


async def elect_chair(world, meeting):
    """The outgoing Chair stays on as a councillor."""
    await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=tuple(SEATS))
    motion = await enter_motion(world, meeting, text="That Cat is elected Chair.", supported_by=(ANN, BOB))
    await elect(world, CAT, decision=motion, since="2026-12-03")
    await finish_meeting(world, meeting)
