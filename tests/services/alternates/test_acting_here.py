"""Who acts for a member at a meeting: nobody in the seat of one who is there, and no seat changes hands in a vote."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.meetings.attendance import NoteOthers, note_others
from tests.support.services.alternates.acting_here import acts
from tests.support.services.meeting_world import LEAD, gathered, put
from tests.support.services.world import COLLEAGUE, OTHER, STRANGER, refused


async def noted(world, meeting, seat, state):
    answer = await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={seat: state})
    assert hasattr(answer, "there"), answer


async def test_a_member_who_is_there_is_not_put_out_of_the_vote_by_an_alternate_of_the_chairs_choice(either):
    meeting = await gathered(either)
    refused(await acts(either, meeting, "gp"), "member-is-there", "3.2.2")
    decision = (await put(either, meeting)).decision
    refused(await acts(either, meeting, "gp"), "member-is-there", "3.2.2")
    refused(await either.vote(decision, COLLEAGUE), "no-seat", "2.2")
    assert (await either.vote(decision, "gp", Choice.AGAINST)).choice is Choice.AGAINST


@pytest.mark.parametrize("state", ["left", "apologies"])
async def test_nobody_takes_the_seat_of_a_member_who_is_said_to_have_gone_during_the_vote(world, state):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    await noted(world, meeting, "medicines", "present")
    for seat in ("gp", "medicines"):
        await noted(world, meeting, seat, state)
        refused(await acts(world, meeting, seat), "vote-still-open", "3.2.2")
    assert not hasattr(await world.vote(decision, COLLEAGUE), "ballot")


async def test_one_alternate_does_not_take_over_from_another_during_a_vote(world):
    meeting = await gathered(world)
    await acts(world, meeting, "medicines")
    assert (await acts(world, meeting, "medicines", OTHER)).there == 8
    await put(world, meeting)
    refused(await acts(world, meeting, "medicines"), "vote-still-open", "3.2.2")


async def test_an_alternate_who_comes_late_votes_where_nobody_sat(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting)).decision
    await acts(world, meeting, "medicines")
    assert (await world.vote(decision, COLLEAGUE)).seat == "medicines"


async def test_someone_from_another_workspace_is_no_alternate(world):
    meeting = await gathered(world)
    refused(await acts(world, meeting, "medicines", STRANGER), "not-in-workspace", "3.2.2")
    assert not hasattr(await world.vote((await put(world, meeting)).decision, STRANGER), "ballot")


async def test_whoever_acts_is_asked_for_their_vote_wherever_they_read(either):
    meeting = await gathered(either)
    await acts(either, meeting, "medicines")
    await put(either, meeting)
    (asked,) = [message for message in await either.parcels("reminder") if message["data"]["seat"] == "medicines"]
    assert (asked["to"], asked["data"]) == (COLLEAGUE, {"seat": "medicines", "here": True})
