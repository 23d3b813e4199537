"""A decision that opens later than its form was sent ends a referral only if its proposer said that it replaces it."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.decisions.chairs_action import ActionHeld
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.results.referrals import is_referred
from tests.services.agenda.helpers.unfinished import list_titles
from tests.services.matters.helpers.typed_again import REWORDED, answer_as, rule_lead_out_of_item
from tests.services.votes.helpers.seconding import CHAIR, EAST, NORTH, SOUTH, opened, proposes, seconds
from tests.support.services.deciding import adopt
from tests.support.services.residents import residents
from tests.support.services.world import FILL, PEOPLE, SEATS, SECRETARY, terms_data

RETURNS = {"clause": "14", "words": "A vote that fails returns to a meeting.", "first": "referred", "then": "lost"}


async def hold_seconded_vote(world, choice, **form):
    await seconds(world, await proposes(world, **form), SOUTH)
    decision = max(await opened(world), key=lambda decision: decision.opened_at)
    await world.votes(decision.id, (CHAIR, NORTH, SOUTH, EAST), choice)
    return decision, (await world.close(decision.id, decision.closes_at)).result


@pytest.mark.parametrize(("answer", "agenda"), [("same", ["Mend the roof"]), ("replaces", [])])
async def test_a_seconded_vote_ends_only_the_referral_that_it_replaces(world, answer, agenda):
    await residents(world, failure=RETURNS)
    referred, result = await hold_seconded_vote(world, Choice.AGAINST)
    assert result == "referred"
    survey = {"title": "Survey the roof", "text": "A surveyor is asked for a report.", "matter": referred.matter}
    _, result = await hold_seconded_vote(world, Choice.FOR, if_asked=answer, **survey)
    assert result == "carried"
    day = (world.now + timedelta(days=30)).date().isoformat()
    called = await world.do(call_meeting, CallMeeting, CHAIR, body=world.body, kind="ordinary", date=day, time="14:00")
    assert await list_titles(world, called.meeting) == agenda


async def test_a_chairs_action_that_was_held_for_a_second_person_ends_no_referral(world):
    terms = terms_data() | {"failure": RETURNS}
    await adopt(world, terms, seats=PEOPLE, fill=FILL)
    await rule_lead_out_of_item(world)
    vote = await world.opened(date="2026-12-10")
    await world.votes(vote, SEATS, Choice.AGAINST)
    assert (await world.close(vote, world.now + timedelta(days=8))).result == "referred"
    assert isinstance(await world.open(**REWORDED, matter=vote, if_asked="different"), ActionHeld)
    await answer_as(world, SECRETARY, same=False)
    action = (await world.look(lambda tx: tx.matter_decisions(vote)))[-1]
    assert (action.channel, action.outcome.result) == ("urgent", "carried")
    assert await world.look(lambda tx: is_referred(tx, tx.decision(vote)))
