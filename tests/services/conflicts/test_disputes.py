"""Votes taken down for members who say after the close that they were not theirs: nothing follows from them alone."""

import json

import pytest

from bot.rules.facts.record import Choice
from bot.services.briefs.explanation import ExplainQuery, VerifyQuery, explain, verify
from bot.services.decisions.signature import Signed
from bot.services.duties.home import HomeQuery, home_of
from bot.services.meetings.ratification import Ratified
from tests.services.conflicts.helpers.disputes import closed, dispute
from tests.services.duties.owing import owed
from tests.support.services.deciding import with_casting_vote
from tests.support.services.meetings.following import prompted, ratifies, signs
from tests.support.services.votes.recording import objects, takes_down
from tests.support.services.world import DEADLINE, MEETING, SEATS, SIGNATORY, refused


async def test_nine_votes_by_phone_that_nine_members_disown_bind_nobody(either):
    decision = await closed(either, SEATS[:9])
    for seat in SEATS[:9]:
        assert (await objects(either, decision, seat)).voided is False
    assert (await dispute(either, decision)).seats == SEATS[:9]
    refusal = refused(await signs(either, decision), "votes-disputed", "3.2.4")
    assert refusal.facts["count"] == 9
    either.now = MEETING
    refused(await ratifies(either, decision), "votes-disputed", "3.2.6")
    brief = await either.brief(decision)
    assert (brief.signature, brief.ratification) == (None, None)


@pytest.mark.parametrize(("own", "stands"), [(7, False), (8, False), (9, True), (10, True)])
async def test_it_is_disputed_while_it_would_not_be_carried_without_them(world, own, stands):
    """Three quarters of twelve are nine; two votes are disowned."""
    decision = await closed(world, SEATS[10:], SEATS[:own])
    announced = (await world.brief(decision)).decision.outcome.result
    for seat in SEATS[10:]:
        await objects(world, decision, seat)
    found = await dispute(world, decision)
    assert announced == "carried"
    assert (found.seats, found.stands) == (tuple(SEATS[10:]), stands)
    world.now = MEETING
    assert isinstance(await signs(world, decision), Signed) is stands
    assert isinstance(await ratifies(world, decision), Ratified) is stands


async def test_one_objection_of_several_is_weighed_alone(world):
    decision = await closed(world, SEATS[8:10], SEATS[:8])
    await objects(world, decision, SEATS[8])
    assert (await dispute(world, decision)).stands
    await objects(world, decision, SEATS[9])
    assert not (await dispute(world, decision)).stands


async def test_a_vote_that_the_members_own_had_replaced_disputes_nothing(world):
    decision = await world.opened()
    await takes_down(world, decision, "dental")
    await world.votes(decision, SEATS[:9])
    await world.close(decision)
    await objects(world, decision, "dental")
    assert await dispute(world, decision) is None


async def test_an_objection_in_time_voids_the_vote_and_leaves_no_dispute(world):
    decision = await world.opened()
    await takes_down(world, decision, "dental")
    assert (await objects(world, decision, "dental")).voided
    await world.votes(decision, SEATS[4:])
    await world.close(decision)
    assert await dispute(world, decision) is None


async def test_one_after_the_deadline_and_before_the_close_is_recorded_disputes_it_too(world):
    decision = await world.opened()
    for seat in SEATS[:9]:
        await takes_down(world, decision, seat)
    world.now = DEADLINE
    assert (await objects(world, decision, SEATS[0])).voided is False
    assert (await world.close(decision, world.now)).result == "carried"
    assert not (await dispute(world, decision)).stands


async def test_what_was_announced_stays_and_is_replayed_and_the_log_says_what_became_of_it(either):
    decision = await closed(either, SEATS[8:10], SEATS[:8])
    before = (await either.brief(decision)).decision.outcome
    for seat in SEATS[8:10]:
        await objects(either, decision, seat)
    explanation = await either.ask(explain, ExplainQuery, ref_or_id=decision)
    assert explanation.announced_equals_replay
    assert explanation.brief.decision.outcome == before
    assert (await either.ask(verify, VerifyQuery, "")).problems == ()
    log = await either.look(lambda tx: tuple(tx.audit(either.body)))
    said = [json.loads(one.bytes)["data"]["disputed"] for one in log if one.type == "slack:ballot:objected"]
    assert said == [False, True]


async def test_nobody_is_asked_any_more_to_sign_or_ratify_it(world):
    decision = await closed(world, SEATS[:9])
    key = f"signature:{decision}"
    assert key in await owed(world)
    assert [one.act for one in (await world.ask(home_of, HomeQuery, SIGNATORY)).waits] == ["sign"]
    await objects(world, decision, SEATS[0])
    assert key not in await owed(world)
    assert (await world.ask(home_of, HomeQuery, SIGNATORY)).waits == ()


async def test_what_was_sent_to_ask_for_it_is_drawn_anew(world):
    decision = await closed(world, SEATS[:9])
    assert await prompted(world, MEETING) == 1
    keys = [message["key"] for message in await world.parcels() if message["to"]]
    before = await world.look(lambda tx: [tx.message(key) for key in keys])
    await objects(world, decision, SEATS[0])
    kinds = await world.look(lambda tx: {old.kind for old in before if tx.message(old.key).version > old.version})
    assert kinds >= {"signature-request", "ratification-prompt", "result-notice", "card", "result", "recorded-receipt"}


async def test_a_decision_lost_by_votes_that_members_disown_is_disputed_too(world):
    """More than half of the votes cast carry it: four for and five against, two of these by phone."""
    await with_casting_vote(world)
    changes = {"decision_class": "ordinary", "amount": "", "against": SEATS[4:7]}
    decision = await closed(world, SEATS[7:9], SEATS[:4], choice=Choice.AGAINST, **changes)
    assert (await world.brief(decision)).decision.outcome.result == "lost"
    await objects(world, decision, SEATS[7])
    assert not (await dispute(world, decision)).stands, "It could be a tie, on which the Lead has a casting vote."
    await objects(world, decision, SEATS[8])
    assert not (await dispute(world, decision)).stands
