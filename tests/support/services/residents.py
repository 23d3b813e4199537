"""A residents' association whose terms let members petition."""

from pathlib import Path

from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.terms.strict_yaml import read_yaml
from storage.facts import Person, PersonKind
from tests.support.services.world import SECRETARY, TEAM

TERMS = Path(__file__).parents[2] / "rules" / "terms" / "residents.yaml"
SEATS = ("chair", "secretary", "treasurer", "north", "south", "east", "west", "mill", "adviser")
RESIDENTS = {seat: f"U8{number:02}" for number, seat in enumerate(SEATS)}
CHANNEL = "C0RESIDENTS"


async def residents(world, **changes):
    """Adopt the association as `world.body`. It has eight voting members and an adviser with no vote."""
    world.body = ""
    data = {**read_yaml(TERMS.read_text(), "residents").data, **changes}
    facts = {"terms": data, "fill": {}, "seats": RESIDENTS, "attendees": {}, "meetings": ()}
    officers = {"secretariat": (SECRETARY,)}
    await world.adopt(key="residents", name="Mill Lane Residents", channel=CHANNEL, officers=officers, **facts)
    assert world.body
    for person in RESIDENTS.values():
        known = Person(team=TEAM, id=person, name=person, kind=PersonKind.MEMBER)
        await world.do(remember_person, RememberPerson, person, person=known)
