"""A vote between meetings that is referred goes to the next meeting, as its result says."""

from datetime import timedelta

import pytest

from bot.rules.editing.edit import Written
from bot.rules.facts.record import Choice
from bot.services.agenda.automatic_items import has_outdated_agendas
from storage.facts import ItemKind, ItemState
from tests.support.rules.editing.editing import change
from tests.support.services.cost_world import banded_terms, with_bands
from tests.support.services.meeting_world import called
from tests.support.services.world import FILL, SEATS
from tests.support.services.write_up_world import get_result

SMALL = {"decision_class": "small", "amount": "700"}


async def list_items(world, decision):
    def read(tx):
        assert not has_outdated_agendas(tx, tx.body(world.body))
        items = (item for meeting in tx.meetings(world.body) for item in tx.items(meeting.id))
        return [
            (item.kind, item.words) for item in items if item.decision == decision and item.state is ItemState.ACCEPTED
        ]

    return await world.look(read)


@pytest.mark.parametrize("is_called_first", [True, False])
@pytest.mark.parametrize(("failure", "result"), [("returns", "referred"), ("falls", "lost")])
async def test_a_referred_vote_joins_the_next_agenda_once(world, is_called_first, failure, result):
    await with_bands(world, change(Written(data=banded_terms(), fill=FILL), "majority", failure=failure).data)
    if is_called_first:
        await called(world, date="2026-12-16")
    decision = await world.opened(**SMALL, text="That we buy a van.")
    await world.votes(decision, SEATS[:4])
    await world.votes(decision, SEATS[4:9], Choice.AGAINST)
    await world.close(decision)
    if not is_called_first:
        await called(world, date="2026-12-16")
    assert await get_result(world, decision) == (result,)
    assert await list_items(world, decision) == [(ItemKind.MATTER, "That we buy a van.")] * (result == "referred")


@pytest.mark.parametrize("replaces", [True, False])
async def test_another_vote_on_the_matter_ends_a_referral_only_if_it_is_said_to_replace_it(world, replaces):
    await with_bands(world, change(Written(data=banded_terms(), fill=FILL), "majority", failure="returns").data)
    await called(world, date="2026-12-16")
    van = await world.opened(**SMALL, text="That we buy a van.")
    await world.votes(van, SEATS[:9], Choice.AGAINST)
    await world.close(van)
    form = SMALL | {"text": "That we buy a car.", "matter": van, "can_ask": True}
    form["date"] = (world.now + timedelta(days=7)).date().isoformat()
    (question,) = (await world.open(**form)).errors
    car = await world.opened(**form, same_matter={question.removeprefix("same."): van if replaces else "different"})
    await world.votes(car, SEATS[:10])
    await world.close(car, world.now + timedelta(days=8))
    assert await list_items(world, van) == [(ItemKind.MATTER, "That we buy a van.")] * (not replaces)
