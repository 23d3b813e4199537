"""A payment can be agreed in the same words at each meeting."""

from __future__ import annotations

from datetime import timedelta

import pytest

from bot.services.people.meeting_facts import ItemQuery
from tests.services import meeting_world as m
from tests.services.bodies.test_budgets import enters
from tests.services.decisions.test_spending import get_spent
from tests.services.past_meeting_world import start
from tests.services.secrecy.months import accepted
from tests.services.world import SECRETARY
from tests.services.write_up_world import answer, enter_motion, finish_meeting, record_hands, start_write_up

PAYMENT = {"title": "", "text": "Pay the coordinator for the month", "decision_class": "financial", "amount": "400"}


async def reach_next_month(world, *, is_confirmed):
    meeting = await start_write_up(world)
    await enters(world)
    first = await enter_motion(world, meeting, **PAYMENT)
    await finish_meeting(world, meeting)
    if is_confirmed:
        accepted(await answer(world, "lead", first))
    meeting = await m.called(world, date=str(world.now.date() + timedelta(days=28)), matters="Wages")
    world.now += timedelta(days=30)
    await start(world, meeting)
    item = next(item.id for item in await m.matters(world, meeting) if item.title == "Wages")
    return first, meeting, item


@pytest.mark.parametrize("is_confirmed", [True, False])
@pytest.mark.parametrize("reply", ["same", "replaces", "different"])
async def test_last_months_payment_is_replaced_only_if_the_secretary_says_so(world, is_confirmed, reply):
    first, meeting, item = await reach_next_month(world, is_confirmed=is_confirmed)
    asked = await m.put(world, meeting, SECRETARY, item, can_ask=True, **PAYMENT)
    ((field, question),) = asked.errors.items()
    replies = {field.removeprefix("same."): reply}
    second = accepted(await m.put(world, meeting, SECRETARY, item, can_ask=True, same_matter=replies, **PAYMENT))
    replaced = await world.look(lambda tx: tx.decision(second.decision).again_of)
    assert replaced == (first if reply == "replaces" else None)
    assert question.facts["pence"] == 400_00
    await record_hands(world, second.decision)
    if not (is_confirmed or replaced):
        accepted(await answer(world, "lead", first))
    await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", second.decision))
    assert await get_spent(world) == (400 if reply == "replaces" else 800)


async def test_an_item_that_is_already_on_the_same_matter_asks_before_replacing(world):
    first, meeting, item = await reach_next_month(world, is_confirmed=True)
    await world.do(
        lambda tx, _: tx.update_item(item, matter=tx.decision(first).matter), ItemQuery, SECRETARY, about=item
    )
    asked = await m.put(world, meeting, SECRETARY, item, can_ask=True, **PAYMENT)
    assert asked.errors["replaces"].code == "same-words-as-spending"
