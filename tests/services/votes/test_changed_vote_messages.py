"""A changed vote skips needless work on its messages, without leaving any of them out of date."""

from datetime import timedelta

from bot.delivery import outbox
from bot.rules.facts.record import Choice
from tests.support.outside.post_room import open_post_room
from tests.support.services.votes.redrawing import delivered, redrawn
from tests.support.services.world import PEOPLE


async def test_a_receipt_that_is_being_sent_is_redrawn(either):
    decision = await either.opened()
    await delivered(either, "none")
    await either.vote(decision, "gp")
    claimed = await either.store.claim(50, either.now + timedelta(days=31), 60)
    (receipt,) = [message for message in claimed if message.kind == "receipt"]
    await either.vote(decision, "gp", Choice.AGAINST)
    await either.store.mark_sent(receipt, "D1", "1.0")
    assert await redrawn(either) == [("receipt", PEOPLE["gp"])]


async def test_a_waiting_receipt_is_marked_only_if_a_sender_could_claim_it_before_the_commit(either):
    decision = await either.opened()
    await either.vote(decision, "gp")
    (receipt,) = await either.parcels("receipt")
    await either.vote(decision, "gp", Choice.AGAINST)
    expected = receipt["version"] + {"sqlite": 0, "postgresql": 1}[either.store._engine.database.name]
    assert (await either.parcels("receipt"))[0]["version"] == expected


async def test_an_unchanged_card_is_rendered_no_more_often_than_it_could_be_edited(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 1.0)
    async with open_post_room(tmp_path) as room:
        world = room.world
        decision = await world.opened()
        for choice in (Choice.FOR, Choice.ABSTAIN):
            await world.vote(decision, "gp", choice)
            await room.deliver(seconds=2)
        await world.vote(decision, "gp", Choice.FOR)
        for seconds, is_due in ((1.2, False), (1.25, True)):
            claimed = await world.store.claim(50, world.now + timedelta(seconds=seconds), 60)
            assert any(message.kind == "card" for message in claimed) is is_due
