"""A ruling bars the person, in every role that they hold or later take."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.automatic_items import CheckAgendas, check_agendas
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.roll import asked_at, take_roll
from bot.services.results.rules_input import load_facts
from storage.facts import ItemKind
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import HELD, LEAD
from tests.support.services.participation.routes import Business, set_up, start
from tests.support.services.world import FILL, MEETING, PEOPLE, SEATS, SECRETARY, terms_data
from tests.support.services.write_up_world import audit, enter_motion

GP, DENTIST = PEOPLE["gp"], PEOPLE["dental"]
WITHOUT_GP = tuple(seat for seat in SEATS if seat != "gp")


async def add_role(world, seat, person):
    role = {"place": f"seat:{seat}", "person": person, "agreed": "At the last meeting"}
    assert (await world.do(appoint, Appoint, SECRETARY, body=world.body, **role)).now


async def read_roll(world, meeting, item):
    return await world.look(lambda tx: take_roll(tx, load_meeting(tx, meeting, lock=False), tx.item(item)))


@pytest.mark.parametrize("ruling", [Ruling.WITHDRAW, Ruling.SEND_ALTERNATE, Ruling.TAKE_PART])
async def test_a_barred_member_who_becomes_lead_neither_chairs_nor_counts_on_the_ratification(world, ruling):
    vote = Business(world, await world.opened(), is_vote=True)
    assert await vote.rule(await vote.declare(GP), LEAD, ruling)
    await world.votes(vote.id, WITHOUT_GP)
    await world.close(vote.id)
    await add_role(world, "lead", GP)
    world.now = HELD
    await world.do(check_agendas, CheckAgendas, "", request="", body=world.body)
    (meeting,) = await world.look(lambda tx: [row for row in tx.meetings(world.body) if row.held_at == MEETING])
    (item,) = await world.look(lambda tx: [row for row in tx.items(meeting.id) if row.kind is ItemKind.RATIFICATION])
    await start(world, meeting.id, WITHOUT_GP, by=SECRETARY)

    asked = await world.look(lambda tx: asked_at(tx, load_facts(tx, tx.decision(vote.id)), meeting))
    roll = await read_roll(world, meeting.id, item.id)
    expected = (False, 11, True) if ruling is Ruling.TAKE_PART else (True, 10, False)
    assert (roll.needs_hand_over, len(asked.vote.counted), GP in asked.people.values()) == expected


@pytest.mark.parametrize("days_later", [0, 4])
async def test_a_second_role_leaves_a_barred_member_out_of_a_motions_base(world, tmp_path, days_later):
    item = await set_up(world, "item", started=False)
    assert await item.rule(await item.declare(DENTIST), LEAD)
    await add_role(world, "gp", DENTIST)
    await start(world, item.meeting, tuple(seat for seat in SEATS if seat != "dental"), by=SECRETARY)
    world.now += timedelta(days=days_later)
    assert (await read_roll(world, item.meeting, item.id)).ruled_out_people == {DENTIST}
    motion = await enter_motion(world, item.meeting, decision_class="financial", amount="6000")
    outcome = (await world.brief(motion, SECRETARY)).outcome
    assert (outcome.votes_for, outcome.base) == (10, 10)
    assert await audit(world, tmp_path) == ""


async def test_a_barred_chair_whose_vote_is_in_another_role_hands_over_the_chair(world):
    terms = terms_data()
    next(seat for seat in terms["seats"] if seat["id"] == "lead")["votes"] = False
    await adopt(world, terms, fill=FILL, seats=PEOPLE)
    item = await set_up(world, "item", started=False)
    assert await item.rule(await item.declare(LEAD), SECRETARY)
    await add_role(world, "gp", LEAD)
    await start(world, item.meeting, SEATS[1:])
    roll = await read_roll(world, item.meeting, item.id)
    assert (roll.ruled_out_people, roll.needs_hand_over) == ({LEAD}, True)
