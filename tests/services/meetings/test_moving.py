"""A called meeting is moved to another day: notice is counted anew, everybody is told, and what was agreed goes along."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.agenda.guests import Invite, invite
from bot.services.checks.fields import FieldErrors
from bot.services.meetings.rescheduling import MoveMeeting, MovingQuery, StandDown, move_meeting, moving, stand_down
from storage.facts import PresenceState
from tests.support.services.meeting_world import HELD, LEAD, agree, begun, called, here, look, matters
from tests.support.services.meetings.meetings import CHAIR, VICE_CHAIR, group
from tests.support.services.meetings.moving import move
from tests.support.services.world import COLLEAGUE, MEETING, PEOPLE, SECRETARY, refused

LATER = datetime(2026, 12, 7, 15, 30, tzinfo=UTC)


async def test_everybody_is_told_and_the_notice_is_counted_from_the_day_of_the_move(either):
    meeting = await called(either)
    either.now += timedelta(days=1)
    (version,) = {message["version"] for message in await either.parcels("meeting-notice")}
    answer = await move(either, meeting)
    assert (answer.was, answer.held_at) == (HELD.isoformat(), LATER.isoformat())
    brief = await look(either, meeting)
    assert (brief.meeting.held_at, brief.sitting.place, brief.notice.met) == (LATER, "Town hall", True)
    assert brief.notice.facts["counted_from"] == "2026-11-25"
    (moved,) = brief.around.moved
    assert (moved.was, moved.held, moved.moved_by, moved.reason) == (HELD, LATER, LEAD, "The hall is flooded")
    told = [message["to"] for message in await either.parcels("meeting-moved")]
    assert sorted(told) == sorted(["C0CLUSTER", SECRETARY, *PEOPLE.values()])
    assert "slack:meeting:moved" in await either.events()
    assert {message["version"] for message in await either.parcels("meeting-notice")} == {version + 1}


async def test_agenda_apologies_guests_and_what_was_declared_go_with_it(world):
    meeting = await called(world)
    await here(world, meeting, "gp", PresenceState.APOLOGIES)
    await world.do(declare_nothing, DeclareNothing, PEOPLE["dental"], meeting=meeting)
    await world.do(invite, Invite, LEAD, item=(await matters(world, meeting))[0].id, person=COLLEAGUE)
    for one in ("lead", "development-manager"):
        await agree(world, meeting, one)
    before, (invitation,) = await look(world, meeting), await world.parcels("invited")
    await move(world, meeting)
    after = await look(world, meeting)
    assert (after.items, after.presences) == (before.items, before.presences)
    assert (after.around.nothing, after.sitting.agenda_agreed_at) == (("dental",), before.sitting.agenda_agreed_at)
    assert COLLEAGUE in {message["to"] for message in await world.parcels("meeting-moved")}
    (invited,) = await world.parcels("invited")
    assert invited["version"] == invitation["version"] + 1


async def test_too_short_a_notice_is_refused_at_the_date_with_the_earliest_day(world):
    meeting = await called(world)
    world.now += timedelta(days=3)
    answer = await move(world, meeting, date="2026-12-04")
    assert isinstance(answer, FieldErrors)
    finding = answer.errors["date"]
    assert (finding.code, finding.clause, finding.facts["earliest"]) == ("notice", "5.1", "2026-12-05")
    assert (await look(world, meeting)).meeting.held_at == HELD
    assert (await move(world, meeting, date="2026-12-05")).was == HELD.isoformat()


@pytest.mark.parametrize(("hour", "moved"), [("16:30", True), ("09:00", False)])
async def test_on_its_day_a_meeting_is_put_off_by_some_hours_and_never_held_earlier(either, hour, moved):
    for meeting in (await called(either), (await either.look(lambda tx: tx.meetings(either.body)))[-1].id):
        held = (await look(either, meeting)).meeting.held_at
        either.now = held - timedelta(hours=6)
        answer = await move(either, meeting, date=held.date().isoformat(), time=hour)
        assert hasattr(answer, "held_at") is moved
        shown = await look(either, meeting)
        assert shown.notice is None or shown.notice.met


async def test_the_form_says_the_sum_of_the_day_chosen_and_the_earliest(world):
    meeting = await called(world)
    shown = await world.ask(moving, MovingQuery, LEAD, meeting=meeting, date="2026-12-01")
    assert (shown.refusal, shown.notice.met, shown.earliest.isoformat()) == (None, False, "2026-12-02")
    other = await world.ask(moving, MovingQuery, PEOPLE["gp"], meeting=meeting)
    assert (other.refusal.code, other.refusal.clause) == ("may-not-call", "5.1")


@pytest.mark.parametrize("by", [PEOPLE["gp"], SECRETARY, "U99"])
async def test_only_those_who_may_call_such_a_meeting_move_it(world, by):
    meeting = await called(world)
    refused(await move(world, meeting, by=by), "may-not-call", "5.1")
    assert (await look(world, meeting)).meeting.held_at == HELD


async def test_a_meeting_that_has_begun_or_was_stood_down_stays_where_it_is(world):
    refused(await move(world, await begun(world), date="2026-12-20"), "meeting-begun")
    other = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await world.do(stand_down, StandDown, LEAD, meeting=other, reason="Snow")
    refused(await move(world, other, date="2026-12-20"), "meeting-over")


async def test_it_needs_another_moment_but_no_reason(world):
    meeting = await called(world)
    same = await move(world, meeting, date="2026-12-03", time="14:00")
    assert same.errors["date"].code == "moved-nowhere"
    assert (await move(world, meeting, date="")).errors["date"].code == "meeting-date-missing"
    assert (await move(world, meeting, reason=" ")).meeting == meeting


async def test_a_meeting_that_nobody_called_is_given_its_first_notice_by_the_move(world):
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0]
    assert meeting.held_at == MEETING
    assert (await move(world, meeting.id, date="2026-12-17")).was == MEETING.isoformat()
    brief = await look(world, meeting.id)
    assert (brief.sitting.called_by, brief.notice.met) == (LEAD, True)
    assert await world.parcels("meeting-notice") == []


async def test_of_another_workspace_nothing_is_moved(world):
    meeting = await called(world)
    answer = await world.store.run(
        move_meeting, MoveMeeting(act=world.act(LEAD, team="T2"), meeting=meeting, date="2026-12-07", time="15:30")
    )
    assert answer.finding.code == "no-such-meeting-here"


async def test_what_was_agreed_about_standing_it_down_is_over_once_it_is_moved(world):
    meeting = await group(world)
    await world.do(stand_down, StandDown, CHAIR, meeting=meeting, reason="Snow")
    assert (await move(world, meeting, by=CHAIR, date="2026-12-17")).meeting == meeting
    answer = await world.do(stand_down, StandDown, VICE_CHAIR, meeting=meeting, reason="Nothing to discuss")
    assert answer.missing == ("county-director",)
