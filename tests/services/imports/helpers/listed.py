from bot.services.imports.rosters import Part
from bot.services.setup.drafts import DraftSaved
from bot.services.setup.member_lists import ListQuery, TakeList, TickVoters, listed, take_list, tick_voters
from bot.services.setup.people import SeatPeople, seat_people
from tests.support.imports.ticks import map_parts
from tests.support.services.bodies.founding import ready
from tests.support.services.world import SECRETARY


async def tick(world, draft, organisations=None, **others):
    """Answer for everyone in a draft's list. They have a vote unless they are among the `others`."""
    parts = map_parts(await world.ask(listed, ListQuery, SECRETARY, draft=draft), **others)
    fields = {"voters": Part.VOTES, "members": Part.MEMBER, "attendees": Part.ATTENDS}
    chosen = {name: [key for key in parts if parts[key] is part] for name, part in fields.items()}
    typed = organisations and "\n".join(organisations)
    facts = {"draft": draft, "shown": list(parts), "organisations": typed, **chosen}
    return await world.do(tick_voters, TickVoters, SECRETARY, **facts) if parts else None


async def pasted(world, *rows):
    draft = await ready(world)
    facts = {"seats": {}, "attendees": {}, "roster": "\n".join(rows)}
    assert isinstance(await world.do(seat_people, SeatPeople, SECRETARY, draft=draft, **facts), DraftSaved)
    await tick(world, draft, attends=["secretariat"])
    return draft


async def take(world, draft, **said):
    given = {name.replace("_", "."): answer for name, answer in said.items()}
    return await world.do(take_list, TakeList, SECRETARY, draft=draft, said=given)
