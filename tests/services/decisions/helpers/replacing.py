from bot.services.results.status import read_status
from bot.text import words
from bot.views.decisions.same_matter import render_question
from tests.services.conflicts.helpers.matters import EIGHT, declare
from tests.support.services.decisions.spending import start
from tests.support.services.world import PEOPLE

STOCK = "That the recommendations in the report be approved."
BID = {"title": "Falls service", "text": "Approve the attached bid for the falls service"}


def costing(pounds):
    return {"decision_class": "financial", "amount": str(pounds)}


def reply(asked, choice):
    """Return the answer to a form's only question."""
    (field,) = asked.errors
    return {field.removeprefix("same."): choice}


def render(asked, language="en"):
    ((field, question),) = asked.errors.items()
    return str(render_question(field, question, words(language)))


async def read(world, decision):
    return await world.look(lambda tx: tx.decision(decision))


async def get_state(world, decision):
    return await world.look(lambda tx: read_status(tx, tx.decision(decision)).state)


async def leave_waiting(world, who=PEOPLE["dental"], **changes):
    """Close a vote on £6,000 whose ninth vote in favour awaits a ruling."""
    decision = await start(world, **BID, amount="6000", **changes)
    await world.votes(decision, (*EIGHT, "dental"))
    conflict = await declare(world, decision, who)
    await world.close(decision, (await world.brief(decision)).decision.closes_at)
    assert await get_state(world, decision) == "ruling"
    return decision, conflict
