"""Cover whose period or meeting is over can't be changed, and its messages stop offering to."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.services.alternates.applied_mandates import BeginMandates, begun_since
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.deadlines.cover_periods import update_cover
from bot.services.meetings.rescheduling import MoveMeeting, StandDown, move_meeting, stand_down
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.views.emails import describe_news
from tests.services.participation.helpers.leaving import resign
from tests.services.participation.inbox import Inbox
from tests.support.services.alternates.naming import answer, end, name
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called
from tests.support.services.participation.deputies import MEMBER, go_away, register, remove, start
from tests.support.services.world import COLLEAGUE, OTHER, refused

LAST_DAY, MIDNIGHT, SECOND = "2026-11-26", datetime(2026, 11, 27, tzinfo=UTC), timedelta(seconds=1)
KINDS = ("mandate-offer", "mandate-answered", "mandate-ended")


async def wait_until(world, moment):
    since, world.now = world.now, moment
    if await world.look(lambda tx: begun_since(tx, world.body, since, moment)):
        await world.do(update_cover, BeginMandates, "", request="", body=world.body)


async def test_cover_that_has_run_out_says_so_and_no_one_can_end_it(world):
    cover = await name(world, scope="period", last=LAST_DAY)
    await answer(world, cover)
    inboxes = [Inbox(world, person, KINDS) for person in (COLLEAGUE, MEMBER)]
    for moment, is_over in ((MIDNIGHT - SECOND, False), (MIDNIGHT, True)):
        await wait_until(world, moment)
        for inbox in inboxes:
            ((headline, buttons),) = await inbox.read()
            assert ("no longer deputising" in headline, not buttons) == (is_over, is_over)
        (copy,) = await world.parcels("mandate-answered")
        is_emailed = bool(describe_news(copy["kind"], None, copy["data"]))
        assert is_emailed is not is_over
    for person in (COLLEAGUE, MEMBER):
        refused(await end(world, cover, person), "cover-over")
    refused(await remove(world, cover.mandate), "cover-over")


async def test_a_named_deputy_cannot_decline_an_absence_that_is_over(world):
    await register(world)
    cover = await go_away(world, until_back=False, last=LAST_DAY)
    world.now = MIDNIGHT - timedelta.resolution  # `do` adds this back.
    refused(await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=cover, accept=False), "cover-over")


async def test_cover_is_shown_again_if_a_meeting_that_was_not_held_is_rescheduled(world):
    meeting, inbox = await called(world), Inbox(world, COLLEAGUE, KINDS)
    await answer(world, await name(world, scope="meeting", meeting=meeting))
    before = await inbox.read()
    await wait_until(world, HELD + timedelta(days=1))
    assert await inbox.read() != before
    await world.do(move_meeting, MoveMeeting, LEAD, meeting=meeting, date="2026-12-22", time="14:00", reason="Snow")
    assert await inbox.read() == before


@pytest.mark.parametrize("backs_out", [False, True])
@pytest.mark.parametrize("ending", ["passes", "closed", "cancelled", "member leaves", "replaced"])
async def test_ask_someone_else_is_removed_when_no_cover_is_needed(world, ending, backs_out):
    meeting = await called(world)
    cover = await name(world, scope="meeting", meeting=meeting)
    await answer(world, cover, accept=backs_out)
    if backs_out:
        await end(world, cover, COLLEAGUE)
    inbox = Inbox(world, MEMBER, KINDS)
    assert await inbox.count("Ask someone else") == 1
    if ending == "passes":
        await wait_until(world, HELD + timedelta(days=1))
    elif ending == "closed":
        await start(world, meeting, SEVEN)
        await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    elif ending == "cancelled":
        await world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
    elif ending == "replaced":
        await name(world, OTHER, scope="period", last=LAST_DAY)  # This ends before the meeting.
        assert await inbox.count("Ask someone else") == 1
        await name(world, OTHER, scope="meeting", meeting=meeting)
    else:
        await resign(world, "dental")
    assert await inbox.count("Ask someone else") == 0
