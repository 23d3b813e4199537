"""Which meetings count as held, which one is opened to be run, and the dates that a write-up gives."""

from datetime import UTC, date, datetime, timedelta

import pytest

from bot.cli.doctor.records import check_spending
from bot.services.briefs.attendance import AttendanceQuery, attendance
from bot.services.briefs.meeting import meeting_of_item
from bot.services.briefs.meeting_lists import MeetingsQuery, find_meetings_to_run
from bot.services.console.screen import read_console
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import ItemQuery, MeetingQuery
from bot.services.registers.financial_log import financial_log
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.console.screen import render_console
from bot.views.decisions.card import history
from bot.views.decisions.wording import when_closed
from bot.views.papers.layout import list_time_and_venue
from tests.services.duties.owing import named, owed
from tests.services.upgraded import mark_upgraded
from tests.support.services.meeting_world import HELD, LEAD, attended, called, gathered, look, matters, put
from tests.support.services.meetings.following import carried, ratifies
from tests.support.services.world import CHANNEL, MEETING, PEOPLE, SECRETARY

DAY, HOUR = timedelta(days=1), timedelta(hours=1)
SPENDING = {"decision_class": "financial", "amount": "8000", "consensus": "agreed"}


async def test_a_meeting_is_held_once_record_outcome_has_its_attendance(world):
    decision = await carried(world)
    world.now = MEETING + 4 * DAY
    assert named(await owed(world, world.now + 30 * DAY), "minutes") == []
    assert (await ratifies(world, decision)).ratified

    def read_log(tx):
        body = tx.body(world.body)
        return financial_log(tx, Asked(body=body, terms=tx.terms(body.terms), now=world.now))

    (minutes,) = named(await owed(world, world.now + 30 * DAY), "minutes")
    assert (minutes.owners, minutes.act) == ((SECRETARY,), "meeting-begin")
    assert [(row.day, row.pence) for row in (await world.look(read_log)).meetings] == [(date(2026, 12, 10), 12_500_00)]
    register = await world.ask(attendance, AttendanceQuery, SECRETARY, body=world.body)
    assert {line.seat: line.came for line in register.lines}["gp"] == ("member",)
    assert "10 December" in history(await world.brief(decision), words("en"))[-1]


@pytest.mark.parametrize(
    ("now", "person", "opened", "others"),
    [
        (HELD - DAY, SECRETARY, HELD, []),
        (HELD + DAY, SECRETARY, HELD, []),
        (HELD + DAY, PEOPLE["gp"], MEETING, []),
        (MEETING - 6 * HOUR, SECRETARY, MEETING, [HELD]),
        (MEETING + 40 * DAY, SECRETARY, MEETING, [HELD]),
    ],
)
async def test_run_opens_todays_meeting_or_else_the_latest_that_is_not_written_up(world, now, person, opened, others):
    await called(world)
    world.now = now
    meetings = await world.ask(find_meetings_to_run, MeetingsQuery, person, channel=CHANNEL)
    assert [brief.meeting.held_at for brief in meetings.meant] == [opened]
    assert [brief.meeting.held_at for brief in meetings.others] == others


@pytest.mark.parametrize("now", [HELD + 2 * DAY, MEETING + 2 * DAY])
async def test_an_unfinished_write_up_is_opened_with_its_date_until_it_is_closed(world, now):
    meeting = await gathered(world)
    world.now = now
    (opened,) = (await world.ask(find_meetings_to_run, MeetingsQuery, SECRETARY)).meant
    console = await world.ask(read_console, MeetingQuery, SECRETARY, meeting=opened.meeting.id)
    assert "3 Dec" in str(render_console(console, words("en"))["blocks"][0])
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    (opened,) = (await world.ask(find_meetings_to_run, MeetingsQuery, SECRETARY)).meant
    assert opened.meeting.held_at == MEETING


async def write_up(world, meeting, at):
    world.now = at
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)


@pytest.mark.parametrize(("delay", "has_end"), [(2 * HOUR - timedelta(seconds=1), True), (2 * HOUR, False)])
async def test_minutes_do_not_take_the_time_of_a_write_up_for_the_end_of_the_meeting(world, delay, has_end):
    meeting = await called(world)
    await write_up(world, meeting, HELD + delay)
    world.now = HELD + 3 * HOUR
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert ("5pm" in str(list_time_and_venue(await look(world, meeting), words("en")))) is has_end


async def enter_two_budgets(world):
    """Return the IDs of a budget that ends on 31 March 2027, and of the next."""
    years = (("2026/27", "2026-04-01", "2027-03-31"), ("2027/28", "2027-04-01", "2028-03-31"))
    fields = {"body": world.body, "source": "PCPG", "amount": "50000"}
    return [
        (await world.do(enter_budget, EnterBudget, SECRETARY, name=name, begins=begins, ends=ends, **fields)).budget
        for name, begins, ends in years
    ]


async def test_a_late_motion_is_offered_the_budgets_of_its_meeting_and_shows_no_time(world):
    meeting, (old, new) = await called(world), await enter_two_budgets(world)
    await write_up(world, meeting, datetime(2027, 4, 2, 10, tzinfo=UTC))
    _, item = await world.ask(meeting_of_item, ItemQuery, LEAD, about=(await matters(world, meeting))[0].id)
    assert ([brief.budget.id for brief in item.budgets], item.preset_budget) == ([old, new], old)
    brief = await world.brief((await put(world, meeting, budget=old, **SPENDING)).decision)
    assert when_closed(brief, words("en")).endswith("3 December 2026.")


async def test_doctor_lists_spending_that_an_earlier_release_dated_in_the_wrong_year(world, monkeypatch):
    meeting, (old, _) = await called(world), await enter_two_budgets(world)
    await write_up(world, meeting, HELD + 2 * DAY)
    first, second = await matters(world, meeting)
    rota = {"title": "Rota", "text": "That we pay for a rota.", "budget": old}
    assert (await put(world, meeting, item=first.id, **rota, **SPENDING)).decision
    world.now = datetime(2027, 4, 2, 10, tzinfo=UTC)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr("bot.services.meetings.motions.date_at_meeting", lambda _, entered_at: entered_at)
        motion = await put(world, meeting, item=second.id, **SPENDING)
    bodies = await world.look(lambda tx: [tx.body(world.body)])
    assert await check_spending(world.store, bodies) == []
    await mark_upgraded(world)
    (remark,) = await check_spending(world.store, bodies)
    assert (
        f"{motion.ref} is now dated 3 December 2026, the day of its meeting. It was entered on 2 April 2027. "
        "Its cost has moved to the financial log for the year of the meeting. "
        "It is still charged to 2027/28, which did not run on the day of the meeting."
    ) in str(remark)
