"""If a role changes hands during a vote, the result names the member who had its vote at the close."""

from datetime import timedelta

from bot.text import words
from bot.views.decisions.turnout import did_not_answer
from bot.views.votes.explanation import render_modal
from tests.services.bodies.helpers.appointing import give, holder, settled
from tests.support.services.world import DEADLINE, OTHER, PEOPLE, SEATS
from tests.support.views.reading import read


async def replace_dentist(world, person=OTHER):
    world.now += timedelta(hours=1)
    await give(world, person)
    world.now += timedelta(days=1)
    await settled(world)
    assert await holder(world) == person


async def list_non_voters(world, decision):
    lines = read(render_modal(await world.brief(decision), words())["blocks"])
    return lines[lines.index("Did not vote") + 1] if "Did not vote" in lines else ""


async def get_name(world, person):
    return (await world.look(lambda tx: tx.person(person))).name


async def open_for_dentist(world):
    decision = await world.opened()
    await world.votes(decision, [seat for seat in SEATS if seat != "dental"])
    return decision


async def test_the_successor_is_named_and_the_record_keeps_its_members(world):
    decision = await open_for_dentist(world)
    await replace_dentist(world)
    await world.close(decision)
    assert await list_non_voters(world, decision) == f"{await get_name(world, OTHER)} (joined after the vote opened)"
    brief = await world.brief(decision)
    (seat,) = (seat for seat in brief.seats if seat.seat == "dental")
    assert seat.person == PEOPLE["dental"]
    assert did_not_answer(brief, words()) == [seat.title], "quorate explain gives roles"


async def test_a_successor_who_joined_after_the_close_is_not_named(world):
    decision = await open_for_dentist(world)
    await world.close(decision, DEADLINE)
    await replace_dentist(world)
    assert await list_non_voters(world, decision) == await get_name(world, PEOPLE["dental"])


async def test_no_one_is_named_if_the_successor_voted(world):
    decision = await open_for_dentist(world)
    await replace_dentist(world)
    await world.votes(decision, [OTHER])
    await world.close(decision)
    assert await list_non_voters(world, decision) == ""


async def test_a_member_who_voted_in_their_own_role_is_not_named_for_one_that_they_gained(world):
    decision = await open_for_dentist(world)
    await replace_dentist(world, PEOPLE["gp"])
    await world.close(decision)
    assert await list_non_voters(world, decision) == await get_name(world, PEOPLE["dental"])
