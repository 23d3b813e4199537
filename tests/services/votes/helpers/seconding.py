from datetime import timedelta

from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.petitions.supporting import Join, join
from tests.support.services.residents import RESIDENTS

CHAIR, NORTH, SOUTH, EAST, ADVISER = (RESIDENTS[seat] for seat in ("chair", "north", "south", "east", "adviser"))


async def proposes(world, by=NORTH, days=7, **changes):
    day = (world.now + timedelta(days=days)).date().isoformat()
    about = {"title": "Mend the roof", "text": "The roof of North Court is mended.", "decision_class": "ordinary"}
    form = {**about, "date": day, "time": "17:00", "zone": "Europe/London", **changes}
    return await world.do(open_decision, OpenDecision, by, body=world.body, **form)


async def seconds(world, made, *people):
    return [await world.do(join, Join, person, petition=made.petition) for person in people]


async def opened(world):
    return await world.look(lambda tx: tx.decisions(body=world.body, limit=9))
