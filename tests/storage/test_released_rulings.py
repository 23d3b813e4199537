"""Version 0.7.0 told a member whose ruling was reversed to vote again, so her earlier vote does not return unasked."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.consequences import open_store
from tests.storage.helpers.released_go_on import resume
from tests.storage.released.heath import REVERSED
from tests.storage.released.kept import opened
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.world import PEOPLE
from tests.support.storage.looking import list_open_decisions

pytestmark = pytest.mark.e2e


@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
async def test_after_an_upgrade_only_a_new_reversal_restores_a_vote(kind, tmp_path):
    url = opened("0147", kind, tmp_path)
    store = open_store(url)
    store.migrate()
    store.dispose()
    world = await resume(url)
    vote = next(vote.id for vote in await list_open_decisions(world.store) if vote.title == REVERSED)
    before = await world.look(lambda tx: tx.ballots(vote))
    interest = await declare(world, vote, "gp")
    await rule(world, interest, Ruling.WITHDRAW)
    assert len(await world.look(lambda tx: tx.ballots(vote))) == len(before) - 1
    await rule(world, interest, Ruling.TAKE_PART)
    assert await world.look(lambda tx: tx.ballots(vote)) == before
    assert (await world.brief(vote, PEOPLE["optometry"])).reader.owes
    assert (await world.vote(vote, "optometry", Choice.AGAINST)).replaced is None
    await world.store.stop()
