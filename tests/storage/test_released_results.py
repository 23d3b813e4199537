"""Today's rules give every closed result in a released database exactly as that release announced it."""

import pytest

from bot.rules.engine.decide import decide
from bot.services.results.rules_input import build_record, load_facts
from storage.facts import Act, DecisionState
from tests.storage.helpers.released_go_on import resume
from tests.storage.released.kept import EACH, upgraded
from tests.support.services.world import Query


def replay(tx, body):
    closed = tx.decisions(body, DecisionState.CLOSED, limit=1000)
    records = ((row, build_record(load_facts(tx, row), at_close=True)) for row in closed)
    return [(row.ref, decide(tx.terms_on(row), record, at=row.closed_at), row.outcome) for row, record in records]


@pytest.mark.parametrize("release", EACH, ids="-".join)
async def test_every_closed_result_replays_unchanged(release, tmp_path):
    world, results = await resume(upgraded(*release, tmp_path)), []
    try:
        for body in await world.store.bodies():
            query = Query(act=Act(team=body.team, person=""))
            results += await world.store.read(lambda tx, _, body=body: replay(tx, body.id), query)
    finally:
        await world.store.stop()
    assert results
    assert [ref for ref, today, announced in results if today != announced] == []
