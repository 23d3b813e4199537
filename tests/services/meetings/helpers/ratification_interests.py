from bot.services.meetings.ratification import Ratify, ratify
from storage.facts import ItemKind
from tests.support.services.meeting_world import LEAD, look


async def item_of(world, meeting, kind=ItemKind.RATIFICATION):
    return next(one.item for one in (await look(world, meeting)).items if one.item.kind is kind)


async def records(world, decision, **said):
    facts = {"decision": decision, "ratified": True, "declared": "Asked at the start.", **said}
    return await world.do(ratify, Ratify, LEAD, **facts)
