"""The receipt of a chair who has no ordinary vote, and gives the casting vote."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.decisions.objections import Deny, deny
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.services.votes.show_of_hands import HandsQuery, find_show_of_hands
from storage.facts.around_meetings import Denies
from tests.services.corrections.helpers.objection_form import ABSENT, open_form
from tests.services.meetings.helpers.chairing import presides
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import put
from tests.support.services.planning import CHAIR, PCPG, planning_group
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import LATER, answer, finish_meeting, record_hands

JOINT_POST, CAST = PCPG["senior-ahp"], "You’re recorded as giving the casting vote, and no other vote."


async def record_tie(world):
    meeting = await planning_group(world)
    accepted(await presides(world, meeting, "senior-ahp", CHAIR))
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"cluster-lead": "left"}))
    world.now += LATER
    motion = accepted(await put(world, meeting, by=SECRETARY)).decision
    hands = (await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=motion)).hands
    await record_hands(world, motion, [hand.key for hand in hands[::2]])
    accepted(await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=motion, choice=Choice.FOR))
    await finish_meeting(world, meeting)
    return motion


@pytest.mark.parametrize("is_correct", [True, False])
async def test_the_record_has_the_casting_vote_unless_it_is_refused(world, is_correct):
    motion = await record_tie(world)
    (receipt,) = await Inbox(world, "write-up-receipt").texts(JOINT_POST)
    assert CAST in receipt
    accepted(await answer(world, JOINT_POST, motion, is_correct=is_correct))
    text, _ = await open_form(world, motion, JOINT_POST)
    assert (CAST if is_correct else "present but not voting") in text


async def test_someone_with_no_ordinary_vote_cannot_claim_one(world):
    motion = await record_tie(world)
    for person in (JOINT_POST, PCPG["senior-nurse"]):
        assert (await open_form(world, motion, person))[1] == [ABSENT]
        claim = await world.do(deny, Deny, person, decision=motion, said=Denies.AGREEING, claim="for")
        assert claim.errors["said"].code == "objection-stale"
