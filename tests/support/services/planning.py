"""A planning group with every member present, for tests of its meetings."""

from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from storage.facts import Person, PersonKind
from tests.support.services.duties.confirming import FILL
from tests.support.services.meeting_world import HELD, called
from tests.support.services.world import SECRETARY, TEAM, terms_data

SEATS = (
    "executive-sponsor",
    "director-of-social-services",
    "county-director",
    "director-of-planning",
    "director-of-primary-care",
    "cluster-lead",
    "director-of-public-health",
    "senior-nurse",
    "senior-ahp",
    "team-leader",
    "cvc-chief-officer",
    "chc-representative",
    "head-of-partnerships",
)
PCPG = {seat: f"U7{number:02}" for number, seat in enumerate(SEATS)}
CHAIR, VICE = PCPG["director-of-public-health"], PCPG["county-director"]


async def call_planning_meeting(world, terms=None):
    """Adopt a planning group, call a meeting and return the meeting's ID."""
    world.body = ""
    facts = {"terms": terms or terms_data("pcpg"), "fill": FILL, "seats": PCPG, "attendees": {}, "meetings": ()}
    officers = {"secretariat": (SECRETARY,)}
    await world.adopt(key="pcpg", name="Planning group", channel="C0PCPG", officers=officers, **facts)
    for person in PCPG.values():
        known = Person(team=TEAM, id=person, name=person, kind=PersonKind.MEMBER)
        await world.do(remember_person, RememberPerson, person, person=known)
    return await called(world, by=CHAIR, kind="ordinary")


async def planning_group(world):
    """Adopt a planning group, start a meeting with every member present and return the meeting's ID."""
    meeting = await call_planning_meeting(world)
    world.now = HELD
    await world.do(begin, Begin, CHAIR, meeting=meeting)
    await world.do(note_others, NoteOthers, CHAIR, meeting=meeting, seats=dict.fromkeys(PCPG, "present"))
    return meeting
