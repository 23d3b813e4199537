"""In a write-up, the order of business decides who chaired an item. The order of entry does not."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.running import TakeItem, take_item
from tests.services.bodies.helpers.elections import move, read_minutes
from tests.support.services import meeting_world as m
from tests.support.services.bodies.boards import ANN, BOB, CAT, ask, make_board, start, sweep
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, refused
from tests.support.services.write_up_world import LATER, audit, finish_meeting, get_result

AGAINST = ("councillor-1", "councillor-2")
SAME_DAY = timedelta(hours=3)


async def hold(world, delay=LATER):
    await make_board(world, "council", size=4)
    return await start(world, delay)


async def cast(world, person, tie):
    return await world.do(give_casting_vote, GiveCastingVote, person, decision=tie, choice=Choice.FOR)


async def go_back_after_election(world, meeting):
    await ask(world, CAT, decision=await move(world, meeting, 1))
    await sweep(world)
    item = (await m.matters(world, meeting))[0].id
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))
    return item


async def name_chair(world, meeting, seat):
    return await world.do(preside, Preside, SECRETARY, meeting=meeting, seat=seat, is_for_earlier_item=True)


@pytest.mark.parametrize(("seat", "chair", "other"), [("chair", ANN, CAT), ("councillor-1", CAT, ANN)])
async def test_an_item_above_an_election_waits_to_be_told_who_chaired_it(world, tmp_path, seat, chair, other):
    meeting = await hold(world)
    item = await go_back_after_election(world, meeting)
    refused(await m.put(world, meeting, SECRETARY, item, supported_by=(ANN, BOB), can_ask=True), "item-chair-unknown")
    refused(await name_chair(world, meeting, "councillor-2"), "step-changed")
    assert accepted(await name_chair(world, meeting, seat)).presiding == "councillor-1"
    tie = await move(world, meeting, against=AGAINST)
    refused(await name_chair(world, meeting, "chair"), "step-changed")
    refused(await cast(world, other, tie), "not-the-casting-voter")
    assert accepted(await cast(world, chair, tie)).result.value == "carried"
    await finish_meeting(world, meeting)
    assert "not entitled" not in await read_minutes(world, meeting)
    assert await audit(world, tmp_path) == ""


async def test_it_is_asked_again_if_that_chair_is_ruled_out(world):
    meeting = await hold(world)
    item = await go_back_after_election(world, meeting)
    accepted(await name_chair(world, meeting, "chair"))
    interest = {"person": ANN, "kind": "financial", "nature": "Club", "ruling": Ruling.WITHDRAW}
    accepted(await world.do(record_interest, RecordInterest, SECRETARY, item=item, **interest))
    refused(await name_chair(world, meeting, "chair"), "step-changed")
    assert accepted(await name_chair(world, meeting, "vice-chair")).presiding == "councillor-1"


async def test_a_live_meeting_takes_items_in_the_order_of_entry(world):
    meeting = await hold(world, timedelta())
    await go_back_after_election(world, meeting)
    accepted(await cast(world, CAT, await move(world, meeting, against=AGAINST)))


@pytest.mark.parametrize("is_given", [False, True])
async def test_a_late_appointment_leaves_an_earlier_item_with_the_old_chair(world, tmp_path, is_given):
    meeting = await hold(world)
    election = await move(world, meeting, 1)
    await sweep(world)
    tie = await move(world, meeting, against=AGAINST)
    if is_given:
        accepted(await cast(world, ANN, tie))
    assert (await ask(world, CAT, decision=election)).succession.set_aside == ()
    if not is_given:
        refused(await cast(world, CAT, tie), "not-the-casting-voter")
        accepted(await cast(world, ANN, tie))
    await finish_meeting(world, meeting)
    assert (await get_result(world, tie))[0] == "carried"
    assert await audit(world, tmp_path) == ""


async def test_a_write_up_on_the_same_day_gives_a_later_item_to_the_new_chair(world):
    meeting = await hold(world, SAME_DAY)
    tie = await move(world, meeting, 1, against=AGAINST)
    await sweep(world)
    await ask(world, CAT, decision=await move(world, meeting))
    refused(await cast(world, ANN, tie), "not-the-casting-voter")
    accepted(await cast(world, CAT, tie))
