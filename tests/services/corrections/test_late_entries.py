"""Interests and attendance that are entered out of turn. The cluster's spending needs 75% (clause 3.2.4)."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.corrections.late_entries import (
    BackdateInterest,
    backdate_interest,
)
from bot.services.results.write_ups import MAX_HOLD
from storage.facts.record_corrections import InterestChange
from tests.services.bodies.helpers.elections import read_minutes
from tests.support.services.bodies.boards import sweep
from tests.support.services.corrections.correcting import LEAD, confirm, correct, get_count, read
from tests.support.services.meeting_world import close, put
from tests.support.services.meetings.proxy_world import (
    DENTIST,
    OTHERS,
    SIGNATURE,
    WAITING,
    count_hands,
    plan,
    start,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, refused
from tests.support.services.write_up_world import LATER, audit, finish_meeting, get_result

MEMBER = PEOPLE[OTHERS[1]]


async def stand_back(world, item, ruling=Ruling.WITHDRAW, by=SECRETARY):
    await sweep(world)
    interest = {"kind": "financial", "nature": "Owns the van", "ruling": ruling}
    accepted(await world.do(record_interest, RecordInterest, SECRETARY, item=item, person=MEMBER, **interest))
    return await world.do(backdate_interest, BackdateInterest, by, item=item, person=MEMBER)


async def test_an_interest_that_changes_no_result_is_counted_at_once(world, tmp_path):
    meeting, item, other = await plan(world)
    await start(world, meeting, 10, late=LATER)
    motion, unrelated = (
        await count_hands(world, meeting, item),
        await count_hands(world, meeting, other, text="Other", if_asked="different"),
    )
    refused(await stand_back(world, item, Ruling.TAKE_PART), "step-changed")
    refused(await stand_back(world, item, by=DENTIST), "not-running-it")
    assert not accepted(await stand_back(world, item)).is_waiting
    await finish_meeting(world, meeting)
    assert [await get_count(world, name) for name in (motion, unrelated)] == [("carried", 9, 0), ("carried", 10, 0)]
    assert await get_result(world, motion) == SIGNATURE
    assert "after the decision" not in await read_minutes(world, meeting)
    assert not await audit(world, tmp_path)
    await correct(world, meeting, InterestChange(item=item, person=MEMBER, ruling=Ruling.SPEAK))


async def test_an_interest_that_changes_a_result_which_no_one_was_sent_is_a_slip(world, tmp_path):
    meeting, item, _ = await plan(world)
    await start(world, meeting, 9, late=LATER)
    motion = await count_hands(world, meeting, item)
    assert not accepted(await stand_back(world, item)).is_waiting
    assert await get_count(world, motion) == ("lost", 8, 0)
    assert not await audit(world, tmp_path)


@pytest.mark.parametrize("is_closed", [False, True])
async def test_an_interest_that_changes_an_announced_result_waits_for_the_chair(world, tmp_path, is_closed):
    meeting, item, _ = await plan(world)
    await start(world, meeting, 9, late=LATER)
    motion = await count_hands(world, meeting, item)
    world.now += MAX_HOLD
    assert accepted(await stand_back(world, item)).is_waiting
    if is_closed:
        await finish_meeting(world, meeting)
    assert await get_result(world, motion) == WAITING
    accepted(await confirm(world, meeting, shown=(await read(world, meeting, LEAD)).waiting.fingerprint))
    assert await get_count(world, motion) == ("lost", 8, 0)
    assert not await audit(world, tmp_path)


async def test_a_members_own_vote_is_not_set_aside_without_them(world):
    meeting, item, _ = await plan(world)
    await start(world, meeting, 10)
    motion = accepted(await put(world, meeting, SECRETARY, item)).decision
    await world.votes(motion, ("lead", *OTHERS))
    await close(world, motion)
    assert accepted(await stand_back(world, item)).is_waiting
    accepted(await confirm(world, meeting, MEMBER, shown=(await read(world, meeting, MEMBER)).waiting.fingerprint))
    assert await get_count(world, motion) == ("carried", 9, 0)
