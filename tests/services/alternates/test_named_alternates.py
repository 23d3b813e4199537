"""The alternate whom a member has named goes before anybody noted for that member on another's word."""

import pytest

from bot.services.meetings.attendance import NoteOthers, note_others
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers, named, sound
from tests.support.services.meeting_world import LEAD, SEVEN, begun, close, here, put
from tests.support.services.world import COLLEAGUE, OTHER, refused


async def with_a_stranger(world):
    """Six members are there; for a seventh, who has named somebody, another is noted. Seven carry it."""
    meeting = await begun(world)
    await named(world, meeting, "medicines", OTHER)
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats=dict.fromkeys(SEVEN[:5], "present"))
    await acts(world, meeting, "medicines", COLLEAGUE)
    return meeting


async def test_whom_the_member_named_takes_the_seat_when_they_come_late(either):
    meeting = await with_a_stranger(either)
    await here(either, meeting, OTHER)
    decision = (await put(either, meeting)).decision
    assert (await either.vote(decision, OTHER)).seat == "medicines"
    assert not hasattr(await either.vote(decision, COLLEAGUE), "ballot")
    await either.votes(decision, ("lead", *SEVEN[:5]))
    assert (await close(either, decision)).result == "carried"
    assert await sound(either)


@pytest.mark.parametrize("by_the_chair", [True, False])
async def test_they_take_it_during_a_vote_too_and_the_vote_cast_for_the_member_is_void(either, by_the_chair):
    meeting = await with_a_stranger(either)
    decision = (await put(either, meeting)).decision
    await either.vote(decision, COLLEAGUE)
    if by_the_chair:
        assert hasattr(await acts(either, meeting, "medicines", OTHER), "there")
    else:
        await here(either, meeting, OTHER)
    assert not hasattr(await either.vote(decision, COLLEAGUE), "ballot")
    await either.votes(decision, ("lead", *SEVEN[:5]))
    assert [p["to"] for p in await either.parcels("alternate-ended")] == [COLLEAGUE]
    await either.vote(decision, OTHER)
    closed = await close(either, decision)
    assert (closed.result, closed.votes_for) == ("carried", 7)
    assert await sound(either)


async def test_whom_the_member_has_confirmed_keeps_the_seat(world):
    meeting = await with_a_stranger(world)
    await answers(world, "medicines")
    await here(world, meeting, OTHER)
    assert (await world.look(lambda tx: tx.present_seats(meeting)))["medicines"] == COLLEAGUE


async def test_nobody_takes_the_seat_of_an_alternate_whom_the_member_sent_on_another_s_word(world):
    meeting = await begun(world)
    await named(world, meeting, "medicines", OTHER)
    await here(world, meeting, OTHER)
    refused(await acts(world, meeting, "medicines", COLLEAGUE), "alternate-is-there", "3.2.2")
    await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"medicines": "left"})
    assert hasattr(await acts(world, meeting, "medicines", COLLEAGUE), "there")
