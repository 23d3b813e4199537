"""Whoever appoints people or ends appointments changes who decides afterwards, never who decides what is under way."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from tests.services.bodies.helpers.appointing import day, end, give, holder, settled
from tests.support.services.alternates.alternates import answer as answer_nomination
from tests.support.services.alternates.alternates import nominate
from tests.support.services.alternates.naming import answer, name
from tests.support.services.meeting_world import LEAD, attended, begun, close, gathered, put
from tests.support.services.planning import CHAIR, PCPG, planning_group
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SEATS, refused


async def test_those_who_run_a_meeting_do_not_make_the_body_small_at_it(world):
    meeting = await begun(world)
    for seat in SEATS[4:]:
        assert not (await end(world, f"seat:{seat}", LEAD)).now
    await attended(world, meeting, SEATS[1:4])
    assert not hasattr(await put(world, meeting, consensus="agreed"), "decision")


async def test_those_against_vote_though_their_appointments_are_ended_during_the_vote(world):
    meeting = await planning_group(world)
    decision = (await put(world, meeting, by=CHAIR)).decision
    await world.vote(decision, CHAIR)
    for seat in ("cluster-lead", "county-director"):
        await end(world, f"seat:{seat}", CHAIR)
        assert hasattr(await world.vote(decision, PCPG[seat], Choice.AGAINST), "ballot")
    assert (await close(world, decision, CHAIR)).result == "lost"


async def test_seats_change_hands_on_the_day_after_a_meeting_and_not_at_midnight_while_it_sits(world):
    await gathered(world)
    assert (await give(world)).since == day(world, 1)
    assert (await end(world, "seat:gp")).since == day(world, 1)
    assert (await give(world, place="office:secretariat")).now
    world.now += timedelta(hours=12)
    assert await settled(world) == (False, 0)
    assert await holder(world) == PEOPLE["dental"]
    world.now += timedelta(hours=7)
    assert await settled(world) == (True, 1)
    assert (await holder(world), await holder(world, "gp")) == (OTHER, None)


@pytest.mark.parametrize("once", [True, False])
async def test_whom_a_former_member_sent_does_not_vote_before_the_successor(either, once):
    if once:
        decision = await either.opened()
        await answer_nomination(either, await nominate(either, decision, by="dental"))
    else:
        await answer(either, await name(either, by="dental"))
        decision = await either.opened()
    await give(either)
    refused(await either.vote(decision, COLLEAGUE), "no-seat")
    assert (await either.vote(decision, OTHER)).seat == "dental"
    told = [message["data"]["why"] for message in await either.parcels("alternate-ended") if message["to"] == COLLEAGUE]
    assert told == ["member-left"]
