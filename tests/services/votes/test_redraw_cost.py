"""Reading a decision for its card, a receipt or Details costs no more after members have changed their minds."""

from itertools import count

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.register import BriefQuery, brief
from tests.support.services.world import CHANNEL, PEOPLE

VOTERS = ("gp", "dental", "pharmacy")


async def count_database_steps(world, decision, reader):
    """Count SQLite's instructions, which also reveal rows that a query scans without returning them."""

    def read_brief(tx):
        steps = count()
        tx._link.driver.set_progress_handler(lambda: next(steps) < 0, 1)
        try:
            brief(tx, BriefQuery(act=world.act(reader, ""), decision=decision, reader=reader or None, channel=CHANNEL))
        finally:
            tx._link.driver.set_progress_handler(None, 1)
        return next(steps)

    await world.look(read_brief)  # The first read also prepares statements and fills caches.
    return await world.look(read_brief)


@pytest.mark.parametrize("reader", ["", PEOPLE["gp"], PEOPLE["lead"]], ids=["card", "voter", "chair"])
async def test_changed_votes_add_nothing_to_the_cost(world, reader):
    decision = await world.opened()
    await world.votes(decision, VOTERS)
    before = await count_database_steps(world, decision, reader)
    for choice in (Choice.AGAINST, Choice.FOR) * 10:
        await world.votes(decision, VOTERS, choice)
    assert 0 < await count_database_steps(world, decision, reader) <= before
