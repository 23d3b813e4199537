from bot.services.alternates.applied_mandates import BeginMandates, begun_since
from bot.services.deadlines.cover_periods import update_cover
from bot.text import words
from bot.views.messages import render
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import PEOPLE

GP = PEOPLE["gp"]


async def sweep(world, since):
    if await world.look(lambda tx: begun_since(tx, world.body, since, tx.now())):
        await world.do(update_cover, BeginMandates, "", request="", body=world.body)


async def list_warnings(world):
    """Return whether each of the proposer's messages says that the Chair is away."""
    messages = [message for message in await world.parcels("proposal-sent") if message["to"] == GP]
    return [f"<@{LEAD}> is away" in render("proposal-sent", None, m["data"], (words(),)).text for m in messages]
