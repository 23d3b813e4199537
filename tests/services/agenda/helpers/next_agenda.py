from storage.facts import ItemKind, ItemState
from tests.support.services.meeting_world import DEVELOPMENT_MANAGER, LEAD, agree, look


async def get_first_meeting(world):
    return (await world.look(lambda tx: tx.meetings(world.body)))[0].id


async def list_items(world, meeting, kind=ItemKind.RATIFICATION):
    items = [brief.item for brief in (await look(world, meeting)).items]
    return [item for item in items if item.kind is kind and item.state is ItemState.ACCEPTED]


async def agree_agenda(world, meeting):
    await agree(world, meeting, LEAD)
    return await agree(world, meeting, DEVELOPMENT_MANAGER)
