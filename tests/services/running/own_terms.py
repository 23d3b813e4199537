"""A cluster whose terms say more than the shipped ones, and what its people read."""

from __future__ import annotations

from copy import deepcopy

from bot.jobs import sweep
from bot.services.read_models.explanation import VerifyQuery, verify
from bot.text import words
from bot.views.messages import RENDER
from tests.databases import new_database
from tests.services.deciding import adopt
from tests.services.world import FILL, PEOPLE, World, terms_data


async def where(world, *, officers=None, **slots):
    """A cluster with more in these slots, channels or classes."""
    terms = deepcopy(terms_data())
    places = {**terms, **terms["channels"], **{one["id"]: one for one in terms["classes"]}}
    for name, more in slots.items():
        places[name].update(more)
    await adopt(world, terms, seats=PEOPLE, fill=FILL, **({"officers": officers} if officers else {}))


async def at(world, moment):
    world.now = moment
    await sweep(world.store)


async def stored(world, decision):
    return await world.look(lambda tx: tx.decision(decision))


async def read(world, kind, decision, reader=None, **data):
    """In English; it can be said in Welsh too."""
    brief = await world.brief(decision, reader)
    english, welsh = (RENDER[kind](brief, data, words(one)) for one in ("en", "cy"))
    assert english.text != welsh.text
    return english


async def verified(request, tmp_path):
    """Whatever a test does, the record verifies afterwards."""
    world = await World.start(new_database(request.param, tmp_path))
    await world.people()
    yield world
    report = await world.ask(verify, VerifyQuery)
    await world.store.stop()
    assert report.problems == ()
