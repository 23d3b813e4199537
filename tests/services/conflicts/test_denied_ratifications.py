"""What a meeting answered when it was asked to ratify falls with those who deny it: the next meeting is asked."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.text import words
from bot.views.decisions.result import result
from storage.facts import PresenceState
from storage.facts.around_meetings import Denies
from tests.services.conflicts.denying import says
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.meeting_world import LEAD, called, here, list_receipted, look
from tests.support.services.meetings.following import carried, prompted, ratifies
from tests.support.services.world import MEETING, PEOPLE, SEATS, SECRETARY, refused


async def test_those_whom_one_person_lists_as_having_ratified_hear_of_it_and_can_say_that_it_is_not_so(either):
    world = either
    decision = await carried(world, decision_class="ordinary", amount="")
    world.now = MEETING
    assert (await ratifies(world, decision, present=SEATS[:7])).ratified
    assert await list_receipted(world, decision) == sorted(PEOPLE[seat] for seat in SEATS[1:7])
    refused(await says(world, decision, SECRETARY), "no-recorded-vote")
    assert not (await says(world, decision, SEATS[1], Denies.ABSENT)).disputed
    assert (await world.brief(decision)).outcome.waiting_for == frozenset()
    await says(world, decision, SEATS[2], Denies.ABSENT)
    assert (await world.brief(decision)).outcome.waiting_for == {"ratification"}
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_refusal_by_a_meeting_that_may_not_have_been_quorate_is_disputed_and_still_applies(world):
    decision = await carried(world)
    await prompted(world, MEETING)
    await ratifies(world, decision, present=SEATS[:6], ratified=False)
    assert (await says(world, decision, SEATS[2], Denies.ABSENT)).disputed
    assert (await world.brief(decision)).outcome.result == "not-ratified"
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


@pytest.mark.parametrize(("there", "said"), [(9, Denies.AGREEING), (6, Denies.ABSENT)])
async def test_where_a_meeting_could_not_have_answered_without_those_who_deny_the_next_is_asked(world, there, said):
    decision = await carried(world)
    await prompted(world, MEETING)
    await ratifies(world, decision, present=SEATS[:there])
    await says(world, decision, SEATS[2], said)
    brief = await world.brief(decision)
    assert (brief.outcome.result, brief.outcome.waiting_for) == ("carried", {"ratification", "signature"})
    assert "so it goes to the next meeting" in str(result(brief, words("en")).blocks)
    refused(await ratifies(world, decision), "no-meeting-yet")
    later = MEETING + timedelta(days=60)
    await world.meets(later)
    assert await prompted(world, later) == 1
    assert (await ratifies(world, decision)).ratified
    brief = await world.brief(decision)
    assert (brief.outcome.waiting_for, brief.dispute) == ({"signature"}, None)
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_the_meeting_that_is_asked_again_has_the_question_on_its_page(world):
    decision = await carried(world)
    world.now = MEETING
    await ratifies(world, decision, present=SEATS[:9])
    await says(world, decision, SEATS[2])
    later = await called(world, date="2026-12-29")
    world.now = datetime(2026, 12, 29, 14, tzinfo=UTC)
    await world.do(begin, Begin, LEAD, meeting=later)
    items = [one for one in (await look(world, later)).items if one.item.kind == "ratification"]
    assert [(one.item.decision, one.ratification) for one in items] == [(decision, None)]


async def test_a_ratification_stands_again_once_the_denial_is_taken_back(world):
    decision = await carried(world)
    world.now = MEETING
    await ratifies(world, decision, present=SEATS[:9])
    await says(world, decision, SEATS[2])
    await says(world, decision, SEATS[2], Denies.NOTHING)
    assert (await world.brief(decision)).outcome.waiting_for == {"signature"}


async def test_whoever_was_noted_as_gone_before_a_meeting_ratified_can_say_that_they_were_against(world):
    decision = await carried(world, decision_class="ordinary", amount="")
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await sits(world, meeting, LEAD, SEATS[1:7], MEETING)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"gp": "left"})
    assert (await ratifies(world, decision)).ratified
    assert PEOPLE["gp"] in await list_receipted(world, decision)
    await says(world, decision, "gp")
    assert (await world.brief(decision)).outcome.waiting_for == {"ratification"}


@pytest.mark.parametrize(("number", "stands"), [(8, True), (9, False)])
async def test_one_persons_word_that_a_meeting_refused_is_disputed_by_as_many_as_would_have_ratified(
    either, number, stands
):
    world = either
    decision = await carried(world)
    world.now = MEETING
    await ratifies(world, decision, present=SEATS, ratified=False)
    for seat in SEATS[1 : number + 1]:
        await says(world, decision, seat)
    brief = await world.brief(decision)
    assert (brief.outcome.result, brief.outcome.waiting_for) == ("not-ratified", set())
    assert brief.dispute.stands is stands
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_meeting_that_is_asked_anew_does_not_answer_over_the_word_of_those_who_denied_it(world):
    decision = await carried(world)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await sits(world, meeting, LEAD, SEATS[1:9], MEETING)
    await ratifies(world, decision)
    await says(world, decision, "gp")
    again = await ratifies(world, decision)
    assert (again.errors["against"].code, again.errors["against"].facts["seats"]) == ("denied-before", ("gp",))
    assert len(await world.look(lambda tx: tx.meeting_answers(decision))) == 1
    await says(world, decision, "gp", Denies.NOTHING)
    assert (await world.brief(decision)).outcome.waiting_for == {"signature"}


async def test_everyone_whom_somebody_else_counts_on_a_ratification_gets_a_receipt(either):
    decision = await carried(either)
    meeting = (await either.look(lambda tx: tx.meetings(either.body)))[0].id
    await sits(either, meeting, LEAD, SEATS[2:10], MEETING)
    await here(either, meeting, SEATS[1])
    assert (await ratifies(either, decision, against=(SEATS[2],))).ratified
    assert await list_receipted(either, decision) == sorted(PEOPLE[seat] for seat in SEATS[1:10])


async def test_by_one_word_everybody_was_there_but_who_sent_apologies(world):
    decision = await carried(world)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await here(world, meeting, SEATS[4], PresenceState.APOLOGIES)
    world.now = MEETING
    assert (await ratifies(world, decision, present=("everybody",))).ratified
    present = (await world.brief(decision)).ratification.vote.present
    assert set(present) == {*SEATS} - {SEATS[4]}
