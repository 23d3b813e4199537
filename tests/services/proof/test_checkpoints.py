from datetime import timedelta

from bot.jobs.periodic import sweep
from bot.services.results.checkpoints import words_at_close
from storage.database.connection import DbConnection
from storage.facts import Checkpoint
from storage.proof.phrases import WORDS
from tests.services.proof.helpers.checkpoints import latest, log
from tests.support.services.world import SEATS
from tests.support.storage.looking import list_open_decisions
from tests.support.storage.tree_hash import root


async def test_a_checkpoint_is_taken_when_a_vote_opens_and_when_it_closes_and_stands_for_the_whole_log(world):
    decision = await world.opened()
    opened = await latest(world)
    await world.votes(decision, SEATS[:9])
    assert await latest(world) == opened
    await world.close(decision)
    closed = await latest(world)
    events = await log(world)
    assert opened.size < closed.size == len(events)
    for one in (opened, closed):
        assert one.root == root([bytes.fromhex(event.leaf) for event in events[: one.size]]).hex()
    assert await world.look(lambda tx: words_at_close(tx, decision)) == closed.words
    assert (len(closed.words.split("-")), set(closed.words.split("-")) <= set(WORDS)) == (4, True)


async def test_a_log_that_went_on_is_checked_once_a_day_and_one_that_did_not_is_not(world):
    await world.opened()
    first = await latest(world)
    await world.vote((await list_open_decisions(world.store))[0].id, "gp")
    for hours, more in ((23, 0), (24, 1), (49, 1)):
        world.now = first.at + timedelta(hours=hours)
        await sweep(world.store)
        assert len(await world.look(lambda tx: tx.all(Checkpoint, body=world.body))) == 1 + more, hours


async def test_only_what_came_since_the_last_checkpoint_is_read(world, monkeypatch):
    decision = await world.opened()
    await world.votes(decision, SEATS[:9])
    before = (await latest(world)).size
    read, run = [], DbConnection.rows

    def reading(link, statement, **values):
        rows = run(link, statement, **values)
        if "start" in values:
            read.append((values["start"], len(rows)))
        return rows

    monkeypatch.setattr(DbConnection, "rows", reading)
    await world.close(decision)
    assert read == [(before, (await latest(world)).size - before)]
