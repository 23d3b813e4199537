from tests.services.participation.inbox import Inbox
from tests.support.services.world import PEOPLE

GP = PEOPLE["gp"]


async def find_offered(world, kind, label):
    people = {message["to"] for message in await world.parcels(kind)}
    return {person for person in people if await Inbox(world, person, (kind,)).count(label)}
