"""Three members stop an open vote, and the matter goes to a meeting instead."""

from datetime import timedelta

from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.petitions.supporting import AskToStop, Join, StopAsked, ask_to_stop, join
from bot.text import words
from bot.views.votes.details import acts
from storage.facts import DecisionState
from tests.services.votes.helpers.seconding import opened, proposes, seconds
from tests.services.votes.helpers.stopping import ADVISER, CHAIR, EAST, NORTH, SOUTH, WEST, a_vote, asks, state
from tests.support.services.participation.routes import name_deputy
from tests.support.services.residents import CHANNEL, residents
from tests.support.services.world import COLLEAGUE, PEOPLE, refused, terms_data


async def test_two_and_an_adviser_are_too_few_and_the_third_member_stops_it(either):
    decision = await a_vote(either)
    meeting = {"kind": "ordinary", "date": "2026-12-22", "time": "19:00", "matters": ""}
    await either.do(call_meeting, CallMeeting, CHAIR, body=either.body, **meeting)
    made = await asks(either, decision, EAST)
    assert isinstance(made, StopAsked)
    refused(await asks(either, decision, EAST), "joined-already", "7")
    assert (await asks(either, decision, ADVISER)).petition == made.petition
    await either.do(join, Join, WEST, petition=made.petition)
    assert await state(either, decision) is DecisionState.OPEN

    await either.do(join, Join, CHAIR, petition=made.petition)
    assert await state(either, decision) is DecisionState.WITHDRAWN
    card = next(one for one in await either.parcels("petition") if one["data"]["wants"] == "stop")
    assert (card["to"], card["data"]["at"][:10]) == (CHANNEL, "2026-12-22")
    (held,) = await either.look(lambda tx: tx.meetings(either.body))
    assert decision.id in {one.decision for one in await either.look(lambda tx: tx.items(held.id))}
    refused(await either.do(join, Join, NORTH, petition=made.petition), "petition-over", "7")


async def test_once_the_vote_has_closed_nobody_stops_it(world):
    decision = await a_vote(world)
    made = await asks(world, decision, EAST)
    await world.close(decision.id, decision.closes_at + timedelta(minutes=1))
    refused(await world.do(join, Join, WEST, petition=made.petition), "petition-over", "7")
    refused(await asks(world, decision, WEST), "petition-over", "7")


async def test_a_member_who_must_withdraw_is_not_sent_a_request_to_stop_a_confidential_vote(world):
    await residents(world)
    await seconds(world, await proposes(world, confidential="Legal advice"), SOUTH)
    (decision,) = await opened(world)
    interest = {"decision": decision.id, "kind": "financial", "nature": "It is my firm."}
    declared = await world.do(declare_conflict, DeclareConflict, WEST, **interest)
    await world.do(rule_on_conflict, RuleOnConflict, CHAIR, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    await asks(world, decision, EAST)
    told = {message["to"] for message in await world.parcels("petition") if message["data"]["wants"] == "stop"}
    assert told & {NORTH, SOUTH, WEST, CHANNEL} == {NORTH, SOUTH}


async def test_only_where_the_terms_say_so(world):
    decision = await world.opened()
    refused(await world.do(ask_to_stop, AskToStop, PEOPLE["gp"], decision=decision), "no-stop")


async def test_a_deputy_is_not_offered_the_request_that_only_members_can_make(world):
    terms = terms_data()
    terms["channels"]["remote"]["stopped"] = {"clause": "9", "rule": {"count": "for", "at_least": 2}}
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms)).body
    await name_deputy(world, COLLEAGUE, PEOPLE["dental"], last="2026-12-31")
    decision = await world.opened()
    assert "petition.stop" in str(acts(await world.brief(decision, PEOPLE["gp"]), words()))
    offered = str(acts(await world.brief(decision, COLLEAGUE), words()))
    assert "view.share" in offered
    assert "petition.stop" not in offered
    refused(await world.do(ask_to_stop, AskToStop, COLLEAGUE, decision=decision), "not-a-member-here")
