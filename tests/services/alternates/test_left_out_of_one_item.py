"""A deputy whom a ruling leaves out of one decision still covers the rest, and is never told otherwise."""

import pytest

from bot.services.meetings.attendance import NoteActing, note_acting
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.support.services.alternates.naming import answer, name
from tests.support.services.corrections.correcting import draft
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, called, matters
from tests.support.services.participation.routes import Business, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import enter_motion

DENTIST = PEOPLE["dental"]


@pytest.mark.parametrize("interested", [DENTIST, COLLEAGUE])
async def test_at_a_meeting_no_one_is_told_and_a_slip_can_still_be_put_right(world, interested):
    await answer(world, await name(world, scope="period", last="2026-12-31"))
    meeting = await called(world)
    await start(world, meeting, tuple(seat for seat in SEATS if seat != "dental"))
    accepted(await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="dental", person=COLLEAGUE))
    item = Business(world, (await matters(world, meeting))[0].id, is_vote=False)
    assert await item.rule(await item.declare(interested), LEAD)

    motions = [await enter_motion(world, meeting, number, is_in_slack=False) for number in (0, 1)]
    assert [(await world.brief(motion, SECRETARY)).outcome.votes_for for motion in motions] == [11, 12]
    assert await world.parcels("alternate-ended") == []
    assert (await draft(world, meeting, ResultChange(decision=motions[0], how=HowDecided.NOT_PUT))).is_saved


async def test_between_meetings_the_messages_speak_of_that_decision_alone(world):
    await answer(world, await name(world, scope="period", last="2026-12-31"))
    vote = Business(world, await world.opened(), is_vote=True)
    inbox = Inbox(world, "alternate-answered", "alternate-ended")
    await inbox.deliver()
    assert await vote.rule(await vote.declare(COLLEAGUE), LEAD)
    texts = [*await inbox.texts(COLLEAGUE), *await inbox.texts(DENTIST)]
    assert [("on this decision" in text, "no longer" in text) for text in texts] == [(True, False)] * 3
