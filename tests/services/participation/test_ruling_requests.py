"""A ruling that is needed is always with someone who can give it, and with no one else."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.automatic_items import CheckAgendas, check_agendas
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.conflicts.declaring_and_ruling import AskToAbstain, RuleOnItem, ask_to_abstain, rule_on_item
from bot.services.decisions.reminders import Remind, remind
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.ratification import Ratified, Ratify, ratify
from bot.services.meetings.rescheduling import StandDown, stand_down
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.text import words
from storage.facts import ItemState, PresenceState
from tests.services.participation.inbox import Inbox, find_task_owners, list_ruling_tasks
from tests.support.services.meeting_world import LEAD, here
from tests.support.services.participation.routes import (
    ROUTES,
    Business,
    close_awaiting_ruling,
    end_role,
    name_deputy,
    set_up,
    start,
)
from tests.support.services.world import COLLEAGUE, DEADLINE, MEETING, PEOPLE, SEATS, SECRETARY, refused

GP = PEOPLE["gp"]


async def record_ratification(world, business, by):
    decision = (await world.look(lambda tx: tx.item(business.id))).decision
    return await world.do(ratify, Ratify, by, decision=decision, ratified=True, declared="Asked at the start.")


@pytest.mark.parametrize("route", ROUTES)
async def test_a_chair_with_an_interest_rules_on_no_one_even_if_they_can_vote(world, route):
    business, inbox = await set_up(world, route), Inbox(world, LEAD)
    declared = await business.declare(GP)
    assert await inbox.count() == 1
    own = await business.declare(LEAD)
    assert (await inbox.count(), await Inbox(world, SECRETARY).count()) == (0, 2)
    assert not await business.rule(declared, LEAD)
    asked = await world.do(ask_to_abstain, AskToAbstain, LEAD, about=business.id, seat="dental", reason="A rival")
    refused(asked, "not-presiding")
    assert await business.rule(own, SECRETARY, Ruling.TAKE_PART)
    assert await inbox.count() == 0
    assert not await business.rule(declared, LEAD)
    assert await business.rule(declared, SECRETARY)


async def test_a_chair_who_can_vote_despite_an_interest_rules_if_no_one_else_could(world):
    await world.do(appoint, Appoint, LEAD, body=world.body, place="seat:gp", person=SECRETARY, agreed="The PCPG")
    business = await set_up(world, "remote")
    assert await business.rule(await business.declare(LEAD), SECRETARY, Ruling.TAKE_PART)
    assert await business.rule(await business.declare(SECRETARY), LEAD)


async def test_the_chairs_unruled_interest_in_a_vote_also_applies_at_its_ratification(world):
    vote = Business(world, await world.opened(), is_vote=True)
    await vote.declare(PEOPLE["dental"])
    await world.votes(vote.id, SEATS)
    await world.close(vote.id)
    world.now = MEETING
    await world.do(check_agendas, CheckAgendas, "", request="", body=world.body)
    (item,) = await world.look(lambda tx: tx.matter_items(tx.decision(vote.id).matter))
    await start(world, item.meeting)
    assert (await world.do(preside, Preside, LEAD, meeting=item.meeting, seat="dental")).presiding == "dental"
    assert (await Business(world, item.id, is_vote=False).declare(GP)).asked == LEAD


async def test_both_are_reminded_while_the_chair_is_away_and_neither_once_it_is_answered(world):
    await name_deputy(world, COLLEAGUE, first="2026-11-24", last="2026-12-31")
    business, inbox = Business(world, await world.opened(), is_vote=True), Inbox(world, COLLEAGUE)
    declared = await business.declare(GP)
    world.now = DEADLINE - timedelta(days=1)
    await world.do(remind, Remind, "", decision=business.id)
    assert (await inbox.count(), await Inbox(world, LEAD).count()) == (2, 2)
    assert await business.rule(declared, LEAD, Ruling.SPEAK)
    assert await inbox.count() == 0


async def test_a_closed_votes_request_moves_when_the_chair_leaves(world):
    (business, declared), inbox = await close_awaiting_ruling(world), Inbox(world, LEAD)
    label = words().say("button-count-in")
    assert await inbox.count(label) == 2
    await end_role(world, LEAD)
    assert (await inbox.count(label), await Inbox(world, SECRETARY).count(label)) == (0, 1)
    assert await business.rule(declared, SECRETARY)


@pytest.mark.parametrize("route", ["item", "ratification"])
async def test_the_request_moves_to_the_next_meeting_when_its_own_is_cancelled(world, route):
    await world.meets(MEETING + timedelta(days=5))
    business, inbox = await set_up(world, route, started=False), Inbox(world, LEAD)
    await business.declare(GP)
    await inbox.read()
    await world.do(stand_down, StandDown, LEAD, meeting=business.meeting, reason="Snow")
    assert [line for line, _ in await inbox.read()] == ["No ruling is needed now.", "Ruling needed"]
    world.now = MEETING - timedelta(days=1)
    (task,) = await list_ruling_tasks(world)
    assert (await world.do(rule_on_item, RuleOnItem, LEAD, conflict=task.subject, ruling=Ruling.SPEAK)).ruling


async def test_a_request_loses_its_buttons_when_the_item_is_over(world):
    business, inbox = await set_up(world, "item"), Inbox(world, LEAD)
    await business.declare(GP)
    assert await inbox.count() == 1
    await world.do(settle_item, SettleItem, LEAD, item=business.id, outcome=ItemState.DONE)
    assert await inbox.read() == [("No ruling is needed now.", [])]


async def test_a_ruling_that_holds_up_a_ratification_outlasts_the_meeting_and_its_chair(world):
    business = await set_up(world, "ratification")
    declared = await business.declare(GP)
    await world.do(settle_item, SettleItem, LEAD, item=business.id, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=business.meeting, confirmed=True)
    assert await find_task_owners(world) == {LEAD}
    world.now += timedelta(hours=1)
    await end_role(world, LEAD)
    assert not await business.rule(declared, LEAD)
    assert await Inbox(world, SECRETARY).count() == 1
    refused(await record_ratification(world, business, SECRETARY), "item-unruled")
    (task,) = await list_ruling_tasks(world)
    await world.do(rule_on_item, RuleOnItem, SECRETARY, conflict=task.subject, ruling=Ruling.TAKE_PART)
    assert isinstance(await record_ratification(world, business, SECRETARY), Ratified)


async def test_nothing_waits_for_a_ruling_that_no_one_can_give_and_that_changes_nothing(world):
    business = await set_up(world, "ratification")
    assert (await business.declare(LEAD)).asked == SECRETARY
    await end_role(world, SECRETARY)
    assert await find_task_owners(world) == set()
    assert await Inbox(world, SECRETARY).read() == [("No one can rule on this at present.", [])]
    assert isinstance(await record_ratification(world, business, LEAD), Ratified)


@pytest.mark.parametrize("route", ["motion", "item"])
async def test_the_secretary_rules_on_the_person_in_the_chair_when_the_chair_is_absent(world, route):
    business = await set_up(world, route)
    await world.do(preside, Preside, LEAD, meeting=business.meeting, seat="gp")
    await here(world, business.meeting, LEAD, PresenceState.LEFT)
    assert (await business.declare(GP)).asked == SECRETARY


async def test_a_former_chair_cannot_change_a_ruling_for_a_meeting_that_was_never_run(world):
    business = await set_up(world, "item", started=False)
    declared = await business.declare(GP)
    assert await business.rule(declared, LEAD)
    world.now = MEETING + timedelta(days=9)
    await end_role(world, LEAD)
    assert not await business.rule(declared, LEAD, Ruling.TAKE_PART)
    assert await business.rule(declared, SECRETARY, Ruling.TAKE_PART)
