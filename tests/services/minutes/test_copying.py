"""Minutes are copied to those whom the terms name, inside Slack or not, by a day; and released once approved."""

import pytest

from bot.services.briefs.meeting_lists import MeetingsQuery, list_minutes_to_copy, named_meeting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.copies import ReleaseMinutes, release_minutes
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.participants.meeting_facts import MeetingQuery
from storage.facts import MinutesState, Sitting
from storage.facts.around_meetings import MinutesCopy
from tests.services.duties.owing import owed
from tests.support.services.duties.confirming import FILL, SEATS
from tests.support.services.meeting_world import LEAD, attended, gathered, look
from tests.support.services.minutes.copying import CHAIR, MET, PARTNER, closed, copies, copying
from tests.support.services.world import MEETING, OTHER, SECRETARY, refused, terms_data


async def test_who_has_a_copy_since_when_and_how_is_kept(either):
    meeting = await closed(either, **{"authorised-officers": (OTHER,)})
    before = await copying(either, meeting)
    assert [(one.person, one.email) for one in before.missing] == [(OTHER, ""), ("", "finance@council.example")]
    assert (before.clause, before.due.isoformat(), before.late) == ("4.5", "2026-12-17", False)
    outside = before.missing[1].key
    answer = await copies(either, meeting, outside)
    assert (answer.copied, answer.left) == (1, 1)
    after = await copying(either, meeting)
    assert [(one.key, one.way) for one in after.recipients if one.copied_at] == [(outside, "email")]
    (kept,) = await either.look(lambda tx: tx.all(MinutesCopy, meeting=meeting))
    assert (kept.copied_by, kept.at) == (SECRETARY, either.now)
    await copies(either, meeting, OTHER, way="hand")
    refused(await copies(either, meeting, OTHER), "copied-already", "4.5")
    assert (await either.events()).count("slack:minutes:copied") == 2


@pytest.mark.parametrize(("day", "late"), [(17, False), (18, True)])
async def test_a_copy_that_is_missing_after_the_seventh_day_is_late(world, day, late):
    meeting = await closed(world)
    world.now = MET.replace(day=day, hour=23)
    assert (await copying(world, meeting)).late is late
    await copies(world, meeting, (await copying(world, meeting)).missing[0].key)
    assert (await copying(world, meeting)).late is False


async def test_it_must_be_said_who_has_it_and_how(world):
    meeting = await closed(world)
    answer = await copies(world, meeting, "NOBODY", way="pigeon")
    assert {name: one.code for name, one in answer.errors.items()} == {
        "recipients": "recipient-missing",
        "way": "copy-way-missing",
    }
    assert await world.look(lambda tx: tx.all(MinutesCopy, meeting=meeting)) == ()


async def test_a_member_does_not_say_so(world):
    meeting = await closed(world)
    refused(await copies(world, meeting, "x", by=PARTNER), "not-running-it", "4.5")


async def test_the_text_to_send_has_everybodys_name_in_it(world):
    meeting = await closed(world)
    await world.people()
    about = await world.ask(named_meeting, MeetingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    assert about.names[CHAIR] == f"Person {CHAIR}"


async def test_where_the_terms_want_them_copied_to_nobody_it_says_so(world):
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert await copying(world, meeting) is None
    refused(await copies(world, meeting, "x"), "no-copies-wanted", "5.6")


async def test_minutes_are_released_once_a_later_meeting_has_approved_them(either):
    meeting = await gathered(either)
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    await either.do(send_minutes, SendMinutes, LEAD, meeting=meeting)
    sent = either.now
    await either.do(send_minutes, SendMinutes, LEAD, meeting=meeting)
    assert (await look(either, meeting)).sitting.minutes_sent_at == sent
    refused(await either.do(release_minutes, ReleaseMinutes, LEAD, meeting=meeting), "minutes-not-approved", "5.6")
    either.now = MEETING
    later = (await either.look(lambda tx: tx.meetings(either.body)))[-1].id
    await either.do(begin, Begin, LEAD, meeting=later)
    await attended(either, later)
    await either.do(approve_minutes, ApproveMinutes, LEAD, meeting=meeting)
    assert (await either.do(release_minutes, ReleaseMinutes, LEAD, meeting=meeting)).meeting == meeting
    assert (await look(either, meeting)).sitting.released_at == either.now
    assert [message["to"] for message in await either.parcels("minutes-released")] == ["C0CLUSTER"]
    refused(await either.do(release_minutes, ReleaseMinutes, LEAD, meeting=meeting), "minutes-released-already")


async def test_a_planning_groups_minutes_go_to_the_regional_board_once_they_are_approved(world):
    """P7: to its Integrated Executive Group, which is outside Slack, within seven days of the approval."""
    outside = {"integrated-executive-group": (("Executive Group", "group@board.example"),)}
    terms = {"terms": terms_data("pcpg"), "fill": FILL, "seats": SEATS, "outside": outside, "attendees": {}}
    next_met = MET.replace(year=2027, month=2, day=11)
    met = (("ordinary", MET.isoformat()), ("ordinary", next_met.isoformat()))
    officers = {"secretariat": (SECRETARY,)}
    adopted = await world.adopt(key="pcpg", channel="C0PCPG", officers=officers, meetings=met, **terms)
    world.body = adopted.body
    meeting = (await world.look(lambda tx: tx.meetings(adopted.body)))[0].id
    world.now = MET
    await world.do(begin, Begin, "U01", meeting=meeting)
    await world.do(close_meeting, CloseMeeting, "U01", meeting=meeting)
    wanted = await copying(world, meeting)
    assert (wanted.clause, wanted.due, wanted.late) == ("7", None, False)
    refused(await copies(world, meeting, wanted.missing[0].key), "minutes-not-approved")

    def approved(tx, _):
        tx.update(Sitting, meeting, minutes=MinutesState.APPROVED, minutes_approved_at=next_met)

    async def find_meeting_to_copy():
        (brief,) = await world.ask(list_minutes_to_copy, MeetingsQuery, SECRETARY, channel="C0PCPG")
        return brief.meeting.id

    later = (await world.look(lambda tx: tx.meetings(adopted.body)))[1].id
    world.now = next_met
    await world.do(begin, Begin, "U01", meeting=later)
    await world.do(close_meeting, CloseMeeting, "U01", meeting=later)
    await world.do(approved, MeetingQuery, "U01", meeting=meeting, reader=None)
    world.now = MET.replace(year=2027, month=2, day=12)
    wanted = await copying(world, meeting)
    assert wanted.due.isoformat() == "2027-02-18"
    assert await find_meeting_to_copy() == meeting
    assert (await owed(world))[f"minutes-copies:{meeting}"].owners == (SECRETARY,)
    assert (await copies(world, meeting, wanted.missing[0].key)).left == 0
    assert f"minutes-copies:{meeting}" not in await owed(world)
    assert await find_meeting_to_copy() == later
