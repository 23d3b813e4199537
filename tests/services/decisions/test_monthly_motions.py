"""A payment can be agreed in the same words at each meeting."""

from datetime import timedelta

import pytest

from bot.services.briefs.meeting import meeting_of_item
from bot.services.participants.meeting_facts import ItemQuery
from bot.services.results.status import read_status
from bot.text import words
from bot.views.decisions.confirming import render_entry_request
from bot.views.decisions.same_matter import render_question
from bot.views.meetings.forms import ask_replaces
from tests.services.decisions.helpers.monthly_motions import PAYMENT, carry, reply_to, write_up_month
from tests.support.services import meeting_world as m
from tests.support.services.bodies.budgets import enters
from tests.support.services.decisions.spending import get_spent
from tests.support.services.past_meeting_world import set_up, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, refused
from tests.support.services.write_up_world import answer, enter_motion, finish_meeting, record_hands, start_write_up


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


@pytest.mark.parametrize("is_linked", [False, True])
@pytest.mark.parametrize("confirmed", [(), (0,), (1,), (0, 1)])
@pytest.mark.parametrize("reply", ["same", "replaces"])
async def test_a_third_payment_replaces_only_the_one_that_the_question_names(world, is_linked, confirmed, reply):
    await set_up(world)
    await enters(world)
    first = await carry(world, *await write_up_month(world, 26))
    meeting, asked = await write_up_month(world, 27)
    second = await carry(world, meeting, await reply_to(world, meeting, asked, "same"))
    for index in confirmed:
        accepted(await answer(world, "lead", (first, second)[index].id))

    meeting, asked = await write_up_month(world, 28, matter=second.matter if is_linked else None)
    ((field, question),) = asked.errors.items()
    offered = {option["value"] for option in render_question(field, question, words())[-1]["element"]["options"]}
    if is_linked:
        assert offered == {"different", first.id, second.id}
    else:
        assert (question.facts["ref"], question.facts["carried"]) == (second.ref, second.ref)
        assert ("different" in offered, "rescinds" in offered) == (True, 1 in confirmed)
    third = await carry(world, meeting, await reply_to(world, meeting, asked, reply))
    assert third.again_of == (second.id if reply == "replaces" else None)
    request = render_entry_request(await world.brief(third.id, m.LEAD), words())
    assert (f"Replaces {second.ref}" in str(request.blocks)) == (reply == "replaces")

    for index, payment in enumerate((first, second, third)):
        if index not in confirmed and payment.id != third.again_of:
            accepted(await answer(world, "lead", payment.id))
    assert await get_spent(world) == (800 if reply == "replaces" else 1200)


async def test_an_unconfirmed_payment_is_offered_for_replacing_but_not_for_rescinding(world):
    await set_up(world)
    first = await carry(world, *await write_up_month(world, 26))
    meeting, _ = await write_up_month(world, 27, matter=first.matter)
    (item,) = await m.matters(world, meeting)
    _, entry = await world.ask(meeting_of_item, ItemQuery, SECRETARY, about=item.id)
    (field,) = ask_replaces(entry, words())
    assert [option["value"] for option in field["element"]["options"]] == [first.id]


async def test_a_meeting_cannot_replace_the_unconfirmed_payment_of_a_later_one(world):
    await set_up(world)
    await carry(world, *await write_up_month(world, 28))
    meeting, asked = await write_up_month(world, 26)
    refused(await reply_to(world, meeting, asked, "replaces"), "decided-since")


@pytest.mark.parametrize("reply", ["same", "replaces"])
@pytest.mark.parametrize("is_refused", [False, True])
async def test_after_a_replacement_the_question_names_the_version_in_force(world, is_refused, reply):
    await set_up(world)
    await enters(world)
    first = await carry(world, *await write_up_month(world, 26))
    meeting, asked = await write_up_month(world, 27)
    second = await carry(world, meeting, await reply_to(world, meeting, asked, "replaces"))
    accepted(await answer(world, "lead", second.id, is_correct=not is_refused))
    if is_refused:
        accepted(await answer(world, "lead", first.id))
    standing = first if is_refused else second

    meeting, asked = await write_up_month(world, 28, matter=first.matter)
    assert [question.facts["refs"] for question in asked.errors.values()] == [(standing.ref,)]
    third = await carry(world, meeting, await reply_to(world, meeting, asked, reply))
    accepted(await answer(world, "lead", third.id))
    assert await get_spent(world) == (400 if reply == "replaces" else 800)


@pytest.mark.parametrize("is_at_meeting", [False, True])
async def test_the_words_of_a_payment_that_was_replaced_unconfirmed_replace_nothing(world, is_at_meeting):
    await set_up(world)
    first = await carry(world, *await write_up_month(world, 26))
    meeting, _ = await write_up_month(world, 27, matter=first.matter)
    second = await enter_motion(world, meeting, **PAYMENT | {"text": "Pay for six weeks", "replaces": first.id})
    await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", second))
    if is_at_meeting:
        third = await reply_to(world, *await write_up_month(world, 28, matter=first.matter), "same")
    else:
        third = await world.open(**PAYMENT | {"title": "Wages", "date": "2026-12-14"}, if_asked="different")
    assert await world.look(lambda tx: tx.decision(accepted(third).decision).again_of) is None


@pytest.mark.parametrize("is_first_confirmed", [False, True])
@pytest.mark.parametrize("is_correct", [False, True])
async def test_a_payment_reads_as_replaced_only_once_its_replacement_is_confirmed(
    world, is_first_confirmed, is_correct
):
    async def get_state():
        return await world.look(lambda tx: read_status(tx, tx.decision(first.id)).state)

    await set_up(world)
    first = await carry(world, *await write_up_month(world, 26))
    if is_first_confirmed:
        accepted(await answer(world, "lead", first.id))
    before = await get_state()
    meeting, asked = await write_up_month(world, 27)
    second = await carry(world, meeting, await reply_to(world, meeting, asked, "replaces"))
    assert await get_state() == before
    accepted(await answer(world, "lead", second.id, is_correct=is_correct))
    assert await get_state() == ("replaced" if is_correct else before)
