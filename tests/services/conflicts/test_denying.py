"""One person's word on who was there and agreed: those who are counted hear of it, and can say that it is not so."""

from datetime import timedelta

import pytest

from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.objections import Denied
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import ApproveMinutes, MinutesApproved, SendMinutes, approve_minutes, send_minutes
from bot.text import words
from bot.views.decisions.result import result
from bot.views.votes import explanation as pages
from bot.views.votes.objections import counted, render_objection
from storage.facts import MinutesState, Sitting
from storage.facts.around_meetings import Denies
from tests.services.conflicts.denying import MONEY, by_the_secretary, says
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import FRIENDS, answers
from tests.support.services.meeting_world import LEAD, SEVEN, close, gathered, here, list_receipted, put
from tests.support.services.planning import CHAIR, PCPG, planning_group
from tests.support.services.world import (
    CHANNEL,
    COLLEAGUE,
    MEETING,
    PEOPLE,
    SEATS,
    SECRETARY,
    SIGNATORY,
    Query,
    refused,
)


async def test_all_who_are_said_to_agree_hear_of_it_and_one_who_did_not_stops_the_money(either):
    world = either
    decision = await by_the_secretary(world)
    assert await list_receipted(world, decision) == sorted(PEOPLE.values())
    denied = await says(world, decision, "gp", words="I was against it.")
    assert isinstance(denied, Denied)
    assert denied.disputed
    assert {message["to"] for message in await world.parcels("count-denied")} == {CHANNEL, SECRETARY}
    signed = await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    refused(signed, "count-disputed")
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_the_result_says_on_whose_word_it_stands(world):
    decision = await by_the_secretary(world)
    said = str(pages.explanation(await world.brief(decision), words("en")))
    assert "recorded that everyone agreed" in said
    assert "12 of the 12 members counted were marked present by someone else" in said


@pytest.mark.parametrize(("seats", "stands"), [(SEVEN, True), (SEVEN[:5], False)])
async def test_it_stands_without_one_who_was_not_there_while_the_others_are_a_quorum(world, seats, stands):
    meeting = await gathered(world, seats)
    decision = (await put(world, meeting, consensus="agreed")).decision
    assert (await says(world, decision, "gp", Denies.ABSENT)).disputed is not stands


async def test_what_was_said_by_mistake_is_said_anew(world):
    decision = await by_the_secretary(world)
    assert (await says(world, decision, "gp")).disputed
    assert not (await says(world, decision, "gp", Denies.NOTHING)).disputed
    assert (await world.brief(decision)).dispute is None


async def test_a_member_who_checked_in_also_gets_a_receipt_for_what_was_agreed(world):
    meeting = await gathered(world, SEVEN[1:])
    await here(world, meeting, "gp")
    decision = (await put(world, meeting, consensus="agreed")).decision
    assert await list_receipted(world, decision) == sorted(who for who in PEOPLE.values() if who != PEOPLE["lead"])


async def test_only_members_can_object_and_only_to_a_closed_decision(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting, consensus="agreed")).decision
    refused(await says(world, decision, SECRETARY), "no-recorded-vote")
    voted = (await put(world, meeting, if_asked="different")).decision
    refused(await says(world, voted, LEAD), "no-recorded-vote")


async def alone(world):
    """The chair notes all 13 as there, puts it to the vote, votes alone and says that the others were asked."""
    meeting = await planning_group(world)
    decision = (await put(world, meeting, by=CHAIR)).decision
    await world.vote(decision, CHAIR)
    assert (await close(world, decision, CHAIR)).result == "carried"
    return decision


async def test_those_by_whose_silent_presence_a_vote_was_carried_hear_of_it_and_can_say_that_it_is_not_so(either):
    world = either
    decision = await alone(world)
    absent = [person for person in PCPG.values() if person != CHAIR]
    assert {message["to"] for message in await world.parcels("counted")} == set(absent)
    answers = [await says(world, decision, person, Denies.ABSENT) for person in absent]
    assert not answers[0].disputed
    assert answers[-1].disputed
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_the_result_says_how_many_are_counted_who_neither_voted_nor_said_that_they_came(world):
    said = str(pages.explanation(await world.brief(await alone(world)), words("en")))
    assert "13 recorded as present. 8 of them did not vote" in said, "of those who have a vote"


async def test_a_result_quotes_what_all_agreed_to_and_says_who_denies_it_since(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting, consensus="agreed")).decision
    await says(world, decision, "gp")
    brief = await world.brief(decision)
    said = result(brief, words("en")).text
    assert "That we hold flu clinics on Saturdays until March." in said
    assert f"Person {PEOPLE['gp']} says the meeting’s record of them is incorrect" in said
    assert "As recorded: No one objected" in str(pages.explanation(brief, words("en")))


async def test_who_is_asked_whether_they_agreed_reads_what_was_agreed_and_what_is_told_of_it(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting, consensus="agreed")).decision
    message = {"data": {"meeting": meeting, "by": LEAD, "how": "agreed"}}  # As an earlier release queued it.
    brief = await world.brief(decision, reader=PEOPLE["gp"])
    assert "That we hold flu clinics on Saturdays until March." in counted(brief, message["data"], words("en")).text
    assert "The channel sees your name and answer" in str(render_objection(brief, words("en")))
    await says(world, decision, "gp")
    brief = await world.brief(decision, reader=PEOPLE["gp"])
    assert "Change answer" in str(counted(brief, message["data"], words("en")).blocks)


async def test_whoever_was_there_and_not_asked_can_say_that_they_were_against(world):
    decision = await alone(world)
    assert (await says(world, decision, PCPG["county-director"])).disputed


async def test_nobody_is_told_whose_word_could_change_nothing(world):
    meeting = await gathered(world, SEATS[1:])
    decision = (await put(world, meeting)).decision
    await world.votes(decision, SEATS[:10])
    await close(world, decision)
    assert await world.parcels("counted") == []
    assert not (await says(world, decision, SEATS[11], Denies.ABSENT)).disputed


async def test_the_same_said_again_is_no_news_and_a_changed_mind_one_message(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting, consensus="agreed")).decision
    for said in (Denies.NOTHING, *[Denies.ABSENT] * 3, Denies.AGREEING, Denies.NOTHING, Denies.ABSENT, Denies.NOTHING):
        await says(world, decision, "gp", said)
    assert [message["to"] for message in await world.parcels("count-denied")].count(CHANNEL) == 2
    assert (await world.events()).count("slack:count:denied") == 5


async def test_who_was_there_is_settled_with_the_minutes_and_a_denial_can_still_be_taken_back(world):
    meeting = await gathered(world)
    decision = (await put(world, meeting, consensus="agreed")).decision
    await says(world, decision, "gp")
    approved = {"minutes": MinutesState.APPROVED, "minutes_approved_at": world.now}
    await world.do(lambda tx, _: tx.update(Sitting, meeting, **approved), Query, SECRETARY)
    refused(await says(world, decision, "pharmacy"), "counted-in-minutes")
    assert not (await says(world, decision, "gp", Denies.NOTHING)).disputed


async def fifty_thousand_with_an_alternate(world):
    """Agreed with five members and somebody who is noted as acting for a sixth."""
    meeting = await gathered(world, SEVEN[:4])
    await acts(world, meeting, "medicines")
    return (await put(world, meeting, **MONEY)).decision


async def test_the_signatory_is_asked_once_a_denial_by_mistake_is_taken_back(world):
    decision = await fifty_thousand_with_an_alternate(world)
    await says(world, decision, "gp")
    await answers(world, "medicines")
    assert await world.parcels("signature-request") == []
    await says(world, decision, "gp", Denies.NOTHING)
    assert [message["to"] for message in await world.parcels("signature-request")] == [SIGNATORY]


async def test_whoever_was_not_sent_puts_nothing_in_dispute(world):
    meeting = await gathered(world)
    await acts(world, meeting, "medicines")
    decision = (await put(world, meeting, consensus="agreed")).decision
    assert (await says(world, decision, COLLEAGUE)).disputed
    await answers(world, "medicines", sent=False)
    assert (await world.brief(decision)).dispute is None


@pytest.mark.parametrize("sent", [False, True])
async def test_minutes_that_nobody_can_deny_any_more_are_approved_by_none_whom_no_member_sent(world, sent):
    decision = await by_the_secretary(world)
    meeting = (await world.look(lambda tx: tx.tabled(decision))).meeting
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    later = MEETING + timedelta(days=30)
    await world.meets(later)
    following = (await world.look(lambda tx: tx.meetings(world.body, after=MEETING)))[0].id
    await sits(world, following, LEAD, (), later)
    for seat, friend in zip(SEATS[1:6], FRIENDS, strict=False):
        await acts(world, following, seat, friend)
        if sent:
            await answers(world, seat)
    approved = await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=meeting)
    if sent:
        assert approved == MinutesApproved(meeting=meeting)
    else:
        assert approved.awaits_deputy
        assert not (await world.look(lambda tx: tx.sitting(meeting))).has_approved_minutes
        assert (await says(world, decision, "gp")).disputed
