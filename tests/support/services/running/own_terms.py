"""Helpers for testing a cluster whose terms have more rules than the shipped ones."""

from copy import deepcopy

from bot.jobs.periodic import sweep
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.text import words
from bot.views.messages import RENDER
from tests.support.databases import new_database
from tests.support.services.deciding import adopt
from tests.support.services.world import FILL, PEOPLE, World, terms_data


async def where(world, *, officers=None, **slots):
    """Adopt a cluster with extra settings. Each keyword names a section, channel or class of the terms."""
    terms = deepcopy(terms_data())
    places = {**terms, **terms["channels"], **{entry["id"]: entry for entry in terms["classes"]}}
    for name, settings in slots.items():
        places[name].update(settings)
    await adopt(world, terms, seats=PEOPLE, fill=FILL, **({"officers": officers} if officers else {}))


async def at(world, moment):
    """Move the clock to `moment` and run the sweep."""
    world.now = moment
    await sweep(world.store)


async def stored(world, decision):
    return await world.look(lambda tx: tx.decision(decision))


async def read(world, kind, decision, reader=None, **data):
    """Render a message about a decision in English, and check that the Welsh version differs."""
    brief = await world.brief(decision, reader)
    english, welsh = (RENDER[kind](brief, data, words(language)) for language in ("en", "cy"))
    assert english.text != welsh.text
    return english


async def verified(request, tmp_path):
    """Yield a world, and check after the test that its audit record verifies."""
    world = await World.start(new_database(request.param, tmp_path))
    await world.people()
    yield world
    report = await world.ask(verify, VerifyQuery)
    await world.store.stop()
    assert report.problems == ()
