"""Somebody leaves the body in the midst of a meeting: they decide there to its end, and their successor afterwards."""

from datetime import timedelta

from bot.services.briefs.explanation import VerifyQuery, verify
from tests.services.bodies.helpers.appointing import give, settled
from tests.support.services.meeting_world import HELD, SEVEN, close, gathered, here, put
from tests.support.services.world import OTHER, refused


async def test_whoever_is_succeeded_during_a_meeting_votes_there_and_the_successor_does_not(either):
    meeting = await gathered(either)
    assert not (await give(either)).now
    decision = (await put(either, meeting)).decision
    refused(await either.vote(decision, OTHER), "no-seat")
    await either.votes(decision, ("lead", *SEVEN))
    assert (await close(either, decision)).votes_for == 7
    assert (await either.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_lead_who_is_succeeded_presides_to_the_end_of_the_meeting(world):
    meeting = await gathered(world)
    await give(world, place="seat:lead")
    assert (await close(world, (await put(world, meeting)).decision)).result == "lost"
    refused(await here(world, meeting, OTHER), "not-with-this-body")


async def test_a_meeting_that_nobody_closed_keeps_nobody_in_a_seat(world):
    await gathered(world)
    await give(world, place="seat:lead")
    world.now = HELD + timedelta(hours=19)
    assert await settled(world) == (True, 1)
    assert (await give(world)).now
