"""Every clause of the three bodies that obliges somebody by the day of a meeting."""

from datetime import UTC, date, datetime, timedelta

from bot.services.alternates.stand_ins import NameStandIn, name_stand_in
from bot.services.briefs.meeting import meeting_brief
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.meetings.apologies import ShareView, share_view
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.meetings.notice import notice
from storage.facts import PresenceState
from tests.services.duties.owing import CHAIR, FUNDS, LEAD, end, meet, owed
from tests.support.services.meeting_world import HELD, begun, called, here
from tests.support.services.world import ATTENDING, PEOPLE, SECRETARY


async def test_c54_items_are_called_for_and_c21_c322_apologies_are_covered(world):
    """The manager calls for items; a member who sends apologies sends views; the Lead sees to the chair."""
    meeting = await called(world, date="2026-12-17")
    held = datetime(2026, 12, 17, 14, tzinfo=UTC)
    call = (await owed(world, held))[f"call-for-items:{meeting}"]
    assert (call.owners, call.clause) == ((PEOPLE["development-manager"],), "5.4")
    for key in ("apologies-cover", "chair-cover"):
        assert f"{key}:{meeting}" not in await owed(world, held)
    for seat in ("gp", "lead"):
        await here(world, meeting, seat, PresenceState.APOLOGIES)
    found = await owed(world, held)
    assert set(found[f"apologies-cover:{meeting}"].owners) == {LEAD, PEOPLE["gp"]}
    assert (found[f"chair-cover:{meeting}"].owners, found[f"chair-cover:{meeting}"].clause) == ((LEAD,), "2.1")
    assert found[f"chair-cover:{meeting}"].due == held
    await world.do(share_view, ShareView, PEOPLE["gp"], meeting=meeting, words="Open on Saturdays")
    assert (await owed(world, held))[f"apologies-cover:{meeting}"].owners == (LEAD,)
    await world.do(name_stand_in, NameStandIn, LEAD, meeting=meeting, person=PEOPLE["dental"])
    assert f"apologies-cover:{meeting}" not in await owed(world, held)


async def test_p5f_p5g_items_close_two_weeks_before_and_papers_go_out_on_the_friday(planning):
    held = datetime(2027, 1, 14, 14, tzinfo=UTC)
    meeting = await meet(planning, held)
    found = await owed(planning, held)
    papers = found[f"papers:{meeting}"]
    assert (papers.on, papers.owners) == (date(2027, 1, 8), (SECRETARY,))
    assert f"agenda-items:{meeting}" not in found, "suggesting items is an invitation in the notice"
    brief = await planning.ask(meeting_brief, MeetingQuery, SECRETARY, meeting=meeting)
    assert "You’re invited to suggest agenda items by Thu 31 Dec." in notice(brief, {}, words().at(planning.now)).text


async def test_p5j_the_draft_is_owed_seven_days_after_and_p7_the_report_after_each_meeting(planning):
    held = datetime(2027, 1, 14, 14, tzinfo=UTC)
    meeting = await meet(planning, held)
    assert f"minutes:{meeting}" not in await owed(planning, held + timedelta(days=20))
    planning.now = held + timedelta(hours=3)
    found = await owed(planning, held + timedelta(days=20))
    assert not {f"minutes:{meeting}", f"report-up:{meeting}"} & set(found), "of a meeting that was not held"
    await planning.do(begin, Begin, CHAIR, meeting=meeting)
    found = await owed(planning, held + timedelta(days=20))
    assert (found[f"minutes:{meeting}"].on, found[f"minutes:{meeting}"].owners) == (date(2027, 1, 21), (SECRETARY,))
    assert (found[f"report-up:{meeting}"].on, found[f"report-up:{meeting}"].clause) == (date(2027, 1, 28), "7")
    await planning.do(say_duty_done, SayDutyDone, CHAIR, body=planning.body, duty=f"report-up:{meeting}")
    assert f"report-up:{meeting}" not in await owed(planning, held + timedelta(days=20))


async def test_p5a_the_next_meeting_is_to_be_called_before_the_gap_is_too_long(planning):
    """After the adoption in November no later than January; once one is called, nothing is owed."""
    found = (await owed(planning, end("2027-02-01")))["meeting-gap:2027-01-31"]
    assert (found.owners, found.on, found.act) == ((SECRETARY,), date(2027, 1, 31), "call-meeting")
    await meet(planning, datetime(2027, 1, 14, 14, tzinfo=UTC))
    assert not [key for key in await owed(planning, end("2027-02-01")) if key.startswith("meeting-gap")]
    planning.now = datetime(2027, 1, 14, 18, tzinfo=UTC)
    assert "meeting-gap:2027-03-31" in await owed(planning, end("2027-04-01"))


async def test_m41_a_meeting_that_comes_before_its_report(partners):
    """The report of the month before is wanted first; said to be done, the meeting has what it needs."""
    held = datetime(2026, 12, 17, 14, tzinfo=UTC)
    meeting = await meet(partners, held)
    partners.now = datetime(2026, 12, 2, 9, tzinfo=UTC)
    found = (await owed(partners, held))[f"report-before-meeting:{meeting}"]
    assert (found.owners, found.on, found.clause) == ((FUNDS,), date(2026, 12, 16), "4.1")
    await partners.do(say_duty_done, SayDutyDone, FUNDS, body=partners.body, duty="pooled-fund-report:2026-11-30")
    assert f"report-before-meeting:{meeting}" not in await owed(partners, held)


async def test_c4_places_in_attendance_that_miss_twice_running(world):
    """Nothing after one meeting; after two, the managerial lead hears which places nobody came for."""
    first = await begun(world)
    await closed(world, first)
    assert not [key for key in await owed(world, HELD + timedelta(days=14)) if key.startswith("missed-meetings")]
    world.now = HELD + timedelta(days=1)
    second = await called(world, date="2026-12-17")
    world.now = datetime(2026, 12, 17, 14, tzinfo=UTC)
    await begin_again(world, second)
    await here(world, second, "U22", PresenceState.PRESENT)
    await closed(world, second)
    keys = {key for key in await owed(world, world.now + timedelta(days=14)) if key.startswith("missed-meetings")}
    assert keys == {
        f"missed-meetings:{place}:{second}"
        for place in ("head-of-primary-care", "workforce-and-od", "cluster-support-manager", "public-health-wales")
    }
    found = (await owed(world, world.now + timedelta(days=14)))[f"missed-meetings:public-health-wales:{second}"]
    assert (found.owners, found.clause) == ((PEOPLE["senior-manager"],), "4")
    assert found.title == f"Person {ATTENDING['public-health-wales']}"


async def begin_again(world, meeting):
    answer = await world.do(begin, Begin, LEAD, meeting=meeting)
    assert hasattr(answer, "there"), answer


async def closed(world, meeting):
    answer = await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, log="")
    assert type(answer).__name__ == "MeetingClosed", answer


async def test_c21_a_lead_who_has_named_a_member_has_no_chair_to_find_and_he_is_asked_to_start(world):
    meeting = await called(world)
    await here(world, meeting, "lead", PresenceState.APOLOGIES)
    assert f"chair-cover:{meeting}" in await owed(world, HELD)
    await world.do(name_stand_in, NameStandIn, LEAD, meeting=meeting, person=PEOPLE["gp"])
    assert f"chair-cover:{meeting}" not in await owed(world, HELD)
    world.now = HELD - timedelta(hours=1)
    assert PEOPLE["gp"] in (await owed(world))[f"begin:{meeting}"].helpers
    await here(world, meeting, "gp", PresenceState.APOLOGIES)
    assert f"chair-cover:{meeting}" in await owed(world, HELD)
