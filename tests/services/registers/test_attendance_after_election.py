"""A member who takes an office as a second role does not share attendance with the previous officer."""

import pytest

from bot.services.briefs.documents import Document, DocumentQuery, document
from tests.support.services.bodies.boards import elect, start, sweep
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import finish_meeting


@pytest.mark.parametrize("absent", ["gp", "lead"])
async def test_the_old_and_new_leads_each_keep_their_own_attendance(world, absent):
    await world.adopt(meetings=())
    await finish_meeting(world, await start(world, absent=[PEOPLE[absent]], by=PEOPLE["lead"]))
    await sweep(world, days=7)
    await elect(world, PEOPLE["gp"], "seat:lead", outgoing="leaves")

    brief = await world.ask(document, DocumentQuery, SECRETARY, document=Document.REGISTERS, body=world.body)
    marks = {line.person: dict(line.came) for line in brief.about.attendance}
    assert marks == {person: {"neither" if seat == absent else "member": 1} for seat, person in PEOPLE.items()}
