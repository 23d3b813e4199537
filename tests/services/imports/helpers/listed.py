from __future__ import annotations

from bot.services.setup.drafts import DraftSaved
from bot.services.setup.listed import TakeList, take_list
from bot.services.setup.people import SeatPeople, seat_people
from tests.support.services.bodies.founding import ready
from tests.support.services.world import SECRETARY


async def pasted(world, *rows):
    draft = await ready(world)
    facts = {"seats": {}, "attendees": {}, "roster": "\n".join(rows)}
    assert isinstance(await world.do(seat_people, SeatPeople, SECRETARY, draft=draft, **facts), DraftSaved)
    return draft


async def take(world, draft, **said):
    given = {name.replace("_", "."): answer for name, answer in said.items()}
    return await world.do(take_list, TakeList, SECRETARY, draft=draft, said=given)
