"""The released `Transaction.answer_in_place` still gives a message the place of the request that it answers."""

from __future__ import annotations

from datetime import timedelta

import pytest

from storage import tables as t
from tests.support.faults.slack_requests import rows
from tests.support.services.votes.redrawing import delivered
from tests.support.services.world import PEOPLE, Query

GP, DENTAL = PEOPLE["gp"], PEOPLE["dental"]


async def places(world, person):
    """By kind: where each message to somebody stands."""
    names = ("kind", "to", "sent_channel", "sent_ts", "state")
    found = await rows(world.store, t.Outbox, *names)
    return {one["kind"]: (one["sent_channel"], one["sent_ts"], one["state"]) for one in found if one["to"] == person}


async def asked(world):
    decision = await world.opened()
    await delivered(world, "reminder")
    channel, ts, _ = (await places(world, GP))["reminder"]
    return decision, (channel, ts)


async def answer(world, person, decision, place):
    def service(tx, _):
        tx.answer_in_place("answer", decision, place)
        tx.post("receipt", body=world.body, to=person, key="answer", decision=decision)

    await world.do(service, Query, person)


async def test_the_receipt_takes_the_place_of_the_question(either):
    decision, place = await asked(either)
    await answer(either, GP, decision, place)
    found = await places(either, GP)
    assert found["receipt"] == (*place, "pending")
    assert found["reminder"] == ("", "", "sent"), "it is not drawn again over the receipt"


@pytest.mark.parametrize("who", [GP, DENTAL])
async def test_only_the_question_to_the_voter_gives_its_place_up(world, who):
    """A tap on the card in the channel has no place; another person's message is none of the voter's."""
    decision, place = await asked(world)
    at = ("", "") if who == GP else place
    await answer(world, who, decision, at)
    found = await places(world, who)
    assert found["receipt"] == ("", "", "pending")
    assert found["reminder"][1]


async def test_a_request_that_only_waits_to_be_redrawn_is_replaced(either):
    decision, place = await asked(either)
    await either.store.run(lambda tx, _: tx.changed(decision=decision), Query(act=either.act("")))
    await answer(either, GP, decision, place)
    found = await places(either, GP)
    assert (found["receipt"], found["reminder"]) == ((*place, "pending"), ("", "", "sent"))


async def test_a_request_that_is_being_updated_is_not_replaced(either):
    decision, place = await asked(either)
    await either.store.run(lambda tx, _: tx.redraw(decision=decision), Query(act=either.act("")))
    assert GP in {message.to for message in await either.store.claim(100, either.now + timedelta(days=30), 60)}
    await answer(either, GP, decision, place)
    found = await places(either, GP)
    assert (found["receipt"], found["reminder"][:2]) == (("", "", "pending"), place)
