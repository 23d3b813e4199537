from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import GiveStandingProxy, give_standing_proxy
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from tests.support.services.meeting_world import HELD, LEAD, SEVEN
from tests.support.services.world import PEOPLE

GROUP = {
    "director-of-public-health": "U71",
    "director-of-social-services": "U72",
    "county-director": "U73",
    "director-of-planning": "U74",
    "cluster-lead": "U75",
}
CHAIR = GROUP["director-of-public-health"]


async def sits(world, meeting, by=LEAD, seats=SEVEN, at=HELD):
    """A meeting that was called is begun, and these members are there."""
    world.now = at
    await world.do(begin, Begin, by, meeting=meeting)
    await world.do(note_others, NoteOthers, by, meeting=meeting, seats=dict.fromkeys(seats, "present"))
    return meeting


async def gives_proxy(world, meeting, instruction, seat="medicines"):
    facts = {"body": world.body, "holder_person": PEOPLE["gp"], "scope": "meeting", "meeting": meeting}
    given = await world.do(give_standing_proxy, GiveStandingProxy, PEOPLE[seat], instruction=instruction, **facts)
    assert (await world.do(answer_mandate, AnswerMandate, PEOPLE["gp"], mandate=given.mandate, accept=True)).mandate
