"""Requests to a Chair who is away reach the next in order, or their sender is told that they must wait."""

import pytest

from bot.services.alternates.applied_mandates import BeginMandates
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.deadlines.cover_periods import update_cover
from bot.services.decisions.proposals import DeclineProposal, decline
from bot.services.participants.presiding import list_vote_chairs
from tests.services.participation.helpers.away_chair import GP, list_warnings, sweep
from tests.services.participation.inbox import Inbox, find_task_owners
from tests.services.votes.helpers.proposals import owed, proposes
from tests.support.services.alternates.naming import answer, name
from tests.support.services.meeting_world import LEAD
from tests.support.services.participation.deputies import keep_powers_with_chair, record
from tests.support.services.participation.routes import Business, close_awaiting_ruling, name_deputy
from tests.support.services.world import COLLEAGUE, SECRETARY, refused, terms_data

NOW, LATER = {"last": "2026-12-31"}, {"first": "2026-11-26", "last": "2026-12-31"}


async def go_away(world, **span):
    """Have the Chair ask for cover, and the deputy accept it after a sweep. Then sweep again."""
    given = await name(world, by="lead", scope="period", **span)
    since = world.now
    await answer(world, given)
    await sweep(world, since)


@pytest.mark.parametrize("is_urgent", [True, False])
async def test_the_proposer_is_told_if_only_the_chair_can_start_the_vote_and_is_away(world, is_urgent):
    await keep_powers_with_chair(world)
    await name_deputy(world, COLLEAGUE, **NOW)
    assert (await proposes(world, is_urgent=is_urgent)).asked == (LEAD,)
    await world.do(update_cover, BeginMandates, "", request="", body=world.body)
    assert await list_warnings(world) == [True]


@pytest.mark.parametrize("when", ["at-once", "later", "ill"])
async def test_the_proposer_is_told_once_if_the_chair_goes_away_before_answering(world, when):
    await keep_powers_with_chair(world)
    await proposes(world, is_urgent=True)
    if when == "ill":
        await record(world, member=LEAD, **NOW)
    else:
        await go_away(world, **(LATER if when == "later" else NOW))
    assert await list_warnings(world) == ([False] if when == "later" else [False, True])
    world.now = world.now.replace(day=26)
    await world.do(update_cover, BeginMandates, "", request="", body=world.body)
    assert await list_warnings(world) == [False, True]


async def test_the_proposer_is_told_of_an_absence_that_no_deputy_covers(world):
    await record(world, member=LEAD, **NOW)
    await proposes(world, is_urgent=True)
    assert await list_warnings(world) == [True]
    assert (await world.parcels("proposal-sent"))[0]["data"]["can_name_deputy"]


async def test_a_secretary_who_may_start_a_vote_gets_the_proposal(world):
    terms = terms_data()
    remote = {**terms["channels"]["remote"], "opened_by": ["chair", "secretariat"]}
    terms["channels"] = {**terms["channels"], "remote": remote}
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body
    await name_deputy(world, COLLEAGUE, **NOW)
    made = await proposes(world, is_urgent=True)
    assert {message["to"] for message in await world.parcels("proposal-made")} == {LEAD, COLLEAGUE, SECRETARY}
    assert await owed(world) == [(COLLEAGUE, SECRETARY)]
    assert await list_warnings(world) == [False]
    declined = await world.do(decline, DeclineProposal, SECRETARY, proposal=made.proposal, reason="Next week")
    assert declined.proposal == made.proposal


async def test_the_secretary_can_decline_a_proposal_once_no_one_can_start_its_vote(world):
    made = await proposes(world)
    answer = {"proposal": made.proposal, "reason": "There is no Lead"}
    refused(await world.do(decline, DeclineProposal, SECRETARY, **answer), "no-seat")
    await world.do(end_appointment, EndAppointment, LEAD, body=world.body, place="seat:lead", agreed="Resigned")
    assert (await world.do(decline, DeclineProposal, SECRETARY, **answer)).proposal == made.proposal


@pytest.mark.parametrize("proposal", [{}, {"confidential": "A tender"}], ids=["public", "confidential"])
async def test_the_deputy_of_a_chair_who_voted_before_going_away_is_next_in_order(world, proposal):
    business = Business(world, await world.opened(**proposal), is_vote=True)
    await world.vote(business.id, "lead")
    await name_deputy(world, COLLEAGUE, **NOW)
    declared = await business.declare(GP)
    assert set(await business.requests(declared)) == {LEAD, COLLEAGUE}
    assert await find_task_owners(world) == {COLLEAGUE}
    assert await world.look(lambda tx: list_vote_chairs(tx, tx.decision(business.id))) == (LEAD, COLLEAGUE)
    assert await Inbox(world, COLLEAGUE).count() == 1
    assert not await business.rule(declared, SECRETARY)
    assert await business.rule(declared, COLLEAGUE)


async def test_the_deputy_gets_a_ruling_that_a_closed_vote_awaits_when_the_chair_goes_away(world):
    business, declared = await close_awaiting_ruling(world)
    await go_away(world, **NOW)
    assert set(await business.requests(declared)) == {LEAD, COLLEAGUE}
    assert await find_task_owners(world) == {COLLEAGUE}
    assert await business.rule(declared, COLLEAGUE)


async def test_a_deputy_who_may_not_read_a_closed_vote_is_passed_over(world):
    business, declared = await close_awaiting_ruling(world, confidential="A tender")
    await go_away(world, **NOW)
    assert set(await business.requests(declared)) == {LEAD, SECRETARY}
    assert not await business.rule(declared, COLLEAGUE)


async def test_a_secretary_who_was_asked_about_the_chair_still_rules_after_becoming_their_deputy(world):
    business = Business(world, await world.opened(), is_vote=True)
    declared = await business.declare(LEAD)
    await name_deputy(world, SECRETARY, **NOW)
    assert await business.rule(declared, SECRETARY)
