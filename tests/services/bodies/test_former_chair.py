"""Powers from having started a vote or chaired a meeting end with the role."""

from datetime import timedelta

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.decisions.confidentiality import Disclose, disclose
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.shared_writes.refusals import MayQuery, why_not
from storage.facts import ItemKind
from tests.support.services.meeting_world import LEAD, attended, gathered
from tests.support.services.world import MEETING, SEATS, SECRETARY, refused


async def resign(world, then=None):
    """The Lead resigns. `then` is the person and place of an appointment that follows."""
    facts = {"body": world.body, "agreed": "Minute 3"}
    await world.do(end_appointment, EndAppointment, LEAD, place="seat:lead", **facts)
    if then:
        assert (await world.do(appoint, Appoint, SECRETARY, person=then[0], place=then[1], **facts)).now
    assert (await world.look(lambda tx: tx.holders(world.body)))["lead"] != LEAD


@pytest.mark.parametrize("then", [None, (LEAD, "seat:dental")], ids=["left", "ordinary member"])
async def test_a_former_chair_cannot_disclose_or_withdraw_their_vote(world, then):
    decision = await world.opened(confidential="A contract")
    await resign(world, then)
    refused(await world.do(disclose, Disclose, LEAD, decision=decision), "not-the-opener")
    refused(await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason="No"), "not-the-opener")
    assert (await world.brief(decision, LEAD)).reader.is_former_opener


@pytest.mark.parametrize("then", [None, (LEAD, "seat:dental")], ids=["left", "ordinary member"])
async def test_a_former_chair_cannot_edit_the_minutes_of_their_meeting(world, then):
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert await world.ask(why_not, MayQuery, LEAD, meeting=meeting, to="minutes-noting") is None
    await resign(world, then)
    assert (await world.ask(why_not, MayQuery, LEAD, meeting=meeting, to="minutes-noting")).code == "not-running-it"


async def test_a_former_chair_cannot_move_their_own_item_to_part_two(world):
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    item = next(item for item in await world.look(lambda tx: tx.items(meeting)) if item.kind is ItemKind.MATTER)
    assert item.proposed_by == LEAD
    await resign(world)
    refused(await world.do(keep_confidential, KeepConfidential, LEAD, item=item.id, reason="Staff"), "not-your-item")


async def test_a_former_chair_cannot_record_what_their_meeting_ratified(world):
    decision = await world.opened()
    await world.votes(decision, SEATS)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await world.close(decision)
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    world.now += timedelta(days=2)
    await resign(world)
    answer = await world.do(ratify, Ratify, LEAD, decision=decision, ratified=False)
    refused(answer, "not-the-recorder")
