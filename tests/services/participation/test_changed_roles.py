"""When roles change, open requests go to those who can now answer, and leave those who can't."""

import pytest

from bot.services.bodies.appointments import Appoint
from bot.services.bodies.handovers import AnswerHandover, answer_handover, change_places
from bot.services.decisions.proposals import DeclineProposal, Propose, decline, propose
from tests.services.duties.owing import named, owed
from tests.services.participation.helpers.changed_roles import GP, find_offered
from tests.services.participation.helpers.leaving import resign, seat_person
from tests.support.services.meeting_world import LEAD
from tests.support.services.world import COLLEAGUE, OTHER, SECRETARY


async def ask_to_appoint(world, place):
    asked = await world.do(
        change_places, Appoint, SECRETARY, body=world.body, place=place, person=COLLEAGUE, agreed="All"
    )
    return asked.handover


async def test_a_change_of_officer_is_put_to_the_approvers_successor(world):
    handover = await ask_to_appoint(world, "office:secretariat")
    await seat_person(world, "lead")
    assert await find_offered(world, "handover-asked", "Agree") == {OTHER}
    assert {message["to"] for message in await world.parcels("handover-asked")} == {LEAD, OTHER}
    assert (await world.do(answer_handover, AnswerHandover, OTHER, handover=handover, agree=True)).agreed
    assert not await find_offered(world, "handover-asked", "Agree")


async def test_members_are_asked_to_approve_only_while_the_chair_is_vacant(world):
    await ask_to_appoint(world, "office:secretariat")
    await resign(world, "lead")
    assert await find_offered(world, "handover-asked", "Agree") & {LEAD, GP} == {GP}
    await seat_person(world, "lead")
    assert await find_offered(world, "handover-asked", "Agree") == {OTHER}


async def test_carrying_out_a_handover_asks_no_one_else_to_approve_it(world):
    await seat_person(world, "dental", LEAD)
    handover = await ask_to_appoint(world, "seat:lead")
    assert (await world.do(answer_handover, AnswerHandover, GP, handover=handover, agree=True)).agreed
    assert {message["data"]["state"] for message in await world.parcels("handover-asked")} == {"agreed"}


@pytest.mark.parametrize(("is_urgent", "days"), [(True, 1), (False, 7)])
async def test_a_members_proposal_goes_to_the_new_chair(world, is_urgent, days):
    made = await world.do(propose, Propose, GP, body=world.body, title="Locum", text="Hire one", is_urgent=is_urgent)
    await seat_person(world, "lead")
    assert await find_offered(world, "proposal-made", "Start vote") == {OTHER}
    (task,) = named(await owed(world), "proposal")
    assert (task.owners, (task.on - world.now.date()).days) == ((OTHER,), days)
    await world.do(decline, DeclineProposal, OTHER, proposal=made.proposal, reason="No funds")
    assert not await find_offered(world, "proposal-made", "Start vote")
