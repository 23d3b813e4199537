"""A card that an earlier release posted counts as delivered, so that an open proposal can still pass in silence."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.services.consequences import open_store
from tests.storage.helpers.released_go_on import resume
from tests.storage.released.kept import opened
from tests.support.storage.looking import list_open_decisions
from tests.support.storage.raw import execute

pytestmark = pytest.mark.e2e


@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
async def test_an_open_votes_card_keeps_its_time_and_downtime(kind, tmp_path):
    url = opened("0147", kind, tmp_path)
    execute(url, "UPDATE decisions SET downtime_seconds = 600 WHERE ref = 'cluster-2026-5'")
    store = open_store(url)
    store.migrate()
    store.dispose()
    world = await resume(url)

    async def list_cards(ref):
        vote = next(vote for vote in await list_open_decisions(world.store) if vote.ref == ref)
        deliveries = await world.look(lambda tx: tx.deliveries(vote.id))
        return [(row.at.replace(microsecond=0), row.downtime) for row in deliveries if row.kind == "card"]

    assert await list_cards("cluster-2026-5") == [(datetime(2026, 11, 25, 9, tzinfo=UTC), timedelta(minutes=10))]
    assert await list_cards("heath-2026-5") == [], "Its card was never sent."
    await world.store.stop()
