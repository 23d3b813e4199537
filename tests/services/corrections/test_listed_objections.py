"""Which objections to a meeting's record each reader is shown."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.corrections.options import list_objections
from bot.services.decisions.objections import ObjectToVote, WithdrawObjection, object_to_vote, withdraw_objection
from bot.services.results.roll import load_as_held
from storage.facts.record_corrections import InterestChange
from tests.support.services.corrections.correcting import LEAD, TEN, correct, hold_meeting
from tests.support.services.meeting_world import gathered, matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting

DENTAL, EXCLUDED, OUTSIDER = PEOPLE["dental"], PEOPLE["gp"], "U0STRANGER"
WORDS = "I would never agree to dismiss her."


async def hold_confidential_meeting(world):
    """Carry £6,000 by 9 to 0 in confidence. The GP had to withdraw, so may not read it."""
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="It names staff"))
    motion = await enter_motion(world, meeting, against=("gp",), **SPENDING)
    await finish_meeting(world, meeting)
    interest = {"ruling": Ruling.WITHDRAW, "interest_kind": "personal", "nature": "A relative"}
    assert not await correct(world, meeting, InterestChange(item=item, person=EXCLUDED, **interest))
    return meeting, motion


async def object_to(world, motion, by=DENTAL, **claim):
    accepted(await world.do(object_to_vote, ObjectToVote, by, decision=motion, words=WORDS, **claim))


async def list_shown(world, meeting, reader):
    objections = await world.look(lambda tx: list_objections(tx, load_as_held(tx, tx.meeting(meeting)), reader))
    return [(row.person, row.decision, row.claim, row.words, row.is_decisive) for row in objections]


async def test_an_objection_to_a_confidential_vote_is_listed_only_for_those_who_may_read_it(world):
    meeting, motion = await hold_confidential_meeting(world)
    await object_to(world, motion, claim="against")
    for reader in (SECRETARY, LEAD, None):
        assert await list_shown(world, meeting, reader) == [(DENTAL, motion, "against", WORDS, True)], reader
    for reader in (EXCLUDED, OUTSIDER, ""):
        assert await list_shown(world, meeting, reader) == [], reader


async def test_an_objection_to_attendance_is_listed_without_the_words_given_on_confidential_business(world):
    meeting, motion = await hold_confidential_meeting(world)
    await object_to(world, motion, was_absent=True)
    assert await list_shown(world, meeting, SECRETARY) == [(DENTAL, "", "absent", WORDS, True)]
    assert await list_shown(world, meeting, EXCLUDED) == [(DENTAL, "", "absent", "", True)]


@pytest.mark.parametrize(("against", "is_decisive"), [(("gp",), True), ((), False)], ids=["nine for", "ten for"])
async def test_an_objection_is_decisive_only_if_the_result_needs_that_vote(world, against, is_decisive):
    meeting, motion = await hold_meeting(world, against=against)
    await object_to(world, motion, claim="against")
    assert await list_shown(world, meeting, EXCLUDED) == [(DENTAL, motion, "against", WORDS, is_decisive)]
    accepted(await world.do(withdraw_objection, WithdrawObjection, DENTAL, decision=motion))
    assert await list_shown(world, meeting, SECRETARY) == []
