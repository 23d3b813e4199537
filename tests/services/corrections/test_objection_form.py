"""One form says what was true, on a motion, a ratification, a consensus or a count without names."""

import pytest

from bot.rules.facts.record import Choice
from bot.services.decisions.objections import ObjectToVote, WithdrawObjection, object_to_vote, withdraw_objection
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts.around_meetings import Denies
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.conflicts.denying import by_the_secretary, is_stopped, says
from tests.services.corrections.helpers.objection_form import (
    ABSENT,
    DENTAL,
    GP,
    SILENT,
    WITHDRAW,
    accept_only_objection,
    hold_count,
    hold_vote,
    open_form,
)
from tests.services.corrections.helpers.posted_messages import THREE, hold_ratification
from tests.support.services.corrections.correcting import (
    confirm,
    correct,
    get_count,
    hold_meeting,
    list_told,
    read,
)
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import close, gathered
from tests.support.services.meetings.unnamed_counts import get_minute, put_motion
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused
from tests.support.services.write_up_world import SPENDING, audit


async def test_a_recorded_hand_is_shown_and_only_other_answers_are_offered(world):
    _, motion = await hold_meeting(world)
    text, labels = await open_form(world, motion, GP)
    assert "Your vote is recorded as Against." in text
    assert labels == ["I voted for", "I abstained", SILENT, ABSENT]
    accepted(await world.do(object_to_vote, ObjectToVote, GP, decision=motion, claim="for"))
    assert (await open_form(world, motion, GP))[1] == [*labels, WITHDRAW]
    accepted(await world.do(withdraw_objection, WithdrawObjection, GP, decision=motion))
    assert (await open_form(world, motion, GP))[1] == labels


async def test_an_objection_to_a_hand_can_be_changed_withdrawn_and_made_again(either, tmp_path):
    world = either
    meeting, motion = await hold_meeting(world)

    async def objects(**answer):
        accepted(await world.do(object_to_vote, ObjectToVote, DENTAL, decision=motion, **answer))
        assert await is_stopped(world, motion)
        return [row.claim for row in (await read(world, meeting)).options.objections]

    assert await objects(was_absent=True) == ["absent"]
    assert await objects(claim="abstain") == ["abstain"]
    accepted(await world.do(withdraw_objection, WithdrawObjection, DENTAL, decision=motion))
    assert not await is_stopped(world, motion)
    assert await objects(claim="against") == ["against"]
    assert all("now says" not in text for text in await Inbox(world, "vote-objected").texts(CHANNEL))
    assert await audit(world, tmp_path) == ""


async def test_a_consensus_offers_disagreeing_abstaining_and_absence(world):
    await world.adopt()
    decision = await by_the_secretary(world)
    assert (await open_form(world, decision, GP))[1] == ["I was present and did not agree", "I abstained", ABSENT]
    assert (await says(world, decision, "gp", claim="abstain")).disputed
    assert (await open_form(world, decision, GP))[1][-1] == WITHDRAW
    assert not (await says(world, decision, "gp", Denies.NOTHING)).disputed


async def test_a_wrong_count_stops_spending_until_the_objection_is_withdrawn(world, tmp_path):
    meeting, motion = await hold_count(world, 9, 3)
    accepted(await world.do(sign, Sign, SIGNATORY, decision=motion, signed=True))
    for seat in SEATS:
        assert (await open_form(world, motion, PEOPLE[seat]))[1] == ["The count is wrong", ABSENT], seat
    assert (await says(world, motion, "gp", claim="count")).disputed
    assert sorted(await list_told(world, "signed-disputed")) == sorted(
        [CHANNEL, *PEOPLE.values(), SIGNATORY, SECRETARY]
    )
    assert "disputed the count." in await get_minute(world, meeting)
    (objection,) = (await read(world, meeting)).options.objections
    assert (objection.claim, objection.change, objection.is_decisive) == ("count", None, True)
    assert not (await says(world, motion, "gp", Denies.NOTHING)).disputed
    assert await audit(world, tmp_path) == ""


async def test_a_miscount_cannot_be_signed_and_ends_when_the_numbers_are_corrected(world, tmp_path):
    meeting, motion = await hold_count(world, 9, 3)
    accepted(await says(world, motion, "gp", claim="count"))
    refused(await world.do(sign, Sign, SIGNATORY, decision=motion, signed=True), "count-disputed")
    assert await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=(8, 4, 0)))
    accepted(await confirm(world, meeting))
    assert (await get_count(world, motion), await is_stopped(world, motion)) == (("lost", 8, 4), False)
    assert await audit(world, tmp_path) == ""


async def test_other_numbers_with_the_same_result_need_the_objectors_agreement(world):
    meeting, motion = await hold_count(world, 9, 3)
    accepted(await says(world, motion, "gp", claim="count"))
    assert await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=(10, 2, 0)))
    accepted(await confirm(world, meeting))
    assert await is_stopped(world, motion)
    accepted(await confirm(world, meeting, by=GP))
    assert (await get_count(world, motion), await is_stopped(world, motion)) == (("carried", 10, 2), False)


@pytest.mark.parametrize(
    ("against", "result", "is_disputed"),
    [(("dental", "pharmacy"), "lost", False), (("dental",), "lost", True), ((), "carried", False)],
    ids=["seven for", "eight for", "nine for"],
)
async def test_a_claim_to_have_voted_for_disputes_only_a_defeat_that_it_would_reverse(
    world, against, result, is_disputed
):
    _, motion = await hold_vote(world, against)
    text, labels = await open_form(world, motion, GP)
    assert "You’re recorded as present but not voting." in text
    assert labels == ["I voted for", "I voted against", "I abstained", ABSENT]
    assert (await says(world, motion, "gp", claim="none")).errors["said"].code == "objection-same"
    assert (await says(world, motion, "gp", claim="count")).errors["said"].code == "objection-stale"
    assert (await says(world, motion, "gp", claim="for")).disputed is is_disputed
    assert (await get_count(world, motion))[0] == result


async def test_accepting_a_missed_vote_carries_the_motion_and_no_message_says_how_they_voted(world, tmp_path):
    meeting, motion = await hold_vote(world, ("dental",))
    accepted(await says(world, motion, "gp", claim="for"))
    (told,) = await Inbox(world, "count-denied").texts(CHANNEL)
    assert "says their vote is recorded incorrectly." in told
    assert "voted for" not in told
    await accept_only_objection(world, meeting)
    assert (await get_count(world, motion), await is_stopped(world, motion)) == (("carried", 9, 1), False)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("votes_for", "is_disputed"), [(7, False), (8, True), (9, False)])
async def test_a_secret_ballot_never_asks_which_way(world, votes_for, is_disputed):
    terms, fill = casting_terms()
    terms["ballots"] = {**terms["ballots"], "shown": "never"}
    await adopt(world, terms, seats=PEOPLE, fill=fill, meetings=())
    meeting = await gathered(world, SEATS[1:])
    motion = await put_motion(world, meeting, **SPENDING)
    for number, seat in enumerate(seat for seat in SEATS if seat != "gp"):
        choice = Choice.FOR if number < votes_for else Choice.AGAINST
        accepted(await world.do(cast_ballot, CastBallot, PEOPLE[seat], decision=motion, choice=choice))
    await close(world, motion)
    assert (await open_form(world, motion, GP))[1] == ["I voted", ABSENT]
    assert (await says(world, motion, "gp", claim="for")).errors["said"].code == "objection-stale"
    assert (await says(world, motion, "gp", claim="other")).disputed is is_disputed


async def test_a_member_recorded_as_gone_who_agreed_does_not_dispute_a_consensus(world):
    await world.adopt(meetings=())
    meeting = await gathered(world, SEATS[1:])
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"gp": "left"})
    motion = await put_motion(world, meeting, consensus="agreed")
    _, labels = await open_form(world, motion, GP)
    assert labels == ["I was present and agreed", "I was present and did not agree", "I abstained"]
    assert not (await says(world, motion, "gp", claim="for")).disputed
    assert (await says(world, motion, "gp", claim="abstain")).disputed


@pytest.mark.parametrize(
    ("more", "is_disputed"), [((), False), (("dental",), True), (("dental", SEATS[-1]), False)], ids=["9", "8", "7"]
)
async def test_a_member_recorded_as_against_a_ratification_can_say_that_they_voted_for(world, more, is_disputed):
    _, decision = await hold_ratification(world, against=(*THREE, *more), voted=True, ratified=not more)
    text, labels = await open_form(world, decision, GP)
    assert "You’re recorded as voting against." in text
    assert labels == ["I voted for", "I abstained", SILENT, ABSENT]
    accepted(await says(world, decision, "gp", claim="for"))
    assert await is_stopped(world, decision) is is_disputed
    assert ((await get_count(world, decision))[0] == "not-ratified") is bool(more)


async def test_accepting_a_vote_to_ratify_reverses_the_refusal(world, tmp_path):
    meeting, decision = await hold_ratification(world, against=(*THREE, "dental"), voted=True, ratified=False)
    accepted(await says(world, decision, "gp", claim="for"))
    await accept_only_objection(world, meeting)
    assert ((await get_count(world, decision))[0], await is_stopped(world, decision)) == ("carried", False)
    assert await audit(world, tmp_path) == ""


async def test_opposite_objections_do_not_cancel_out(world):
    meeting, decision = await hold_ratification(world, against=THREE, voted=True)
    accepted(await says(world, decision, "gp", claim="for"))
    accepted(await says(world, decision, "dental", claim="abstain"))
    assert await is_stopped(world, decision)
    assert [row.claim for row in (await read(world, meeting)).options.objections] == ["for", "abstain"]


async def test_an_absence_can_be_withdrawn_on_a_motion_that_has_the_members_hand(world):
    meeting, motion = await hold_meeting(world)
    accepted(await world.do(object_to_vote, ObjectToVote, DENTAL, decision=motion, was_absent=True))
    accepted(await says(world, motion, "dental", Denies.NOTHING))
    assert [row.claim for row in (await read(world, meeting)).options.objections] == [""]
    accepted(await world.do(withdraw_objection, WithdrawObjection, DENTAL, decision=motion))
    assert not await is_stopped(world, motion)
    refused(await says(world, motion, "dental", Denies.NOTHING), "no-recorded-vote")
