from tests.services.bodies.helpers.appointing import give
from tests.support.services.world import OTHER, PEOPLE

OFFICE = "office:signatory"
LEAD = PEOPLE["lead"]


async def names(world, by, person=OTHER, **more):
    return await give(world, person, OFFICE, by, **more)


async def asked(world, kind="signature-request"):
    return {message["to"] for message in await world.parcels(kind)}
