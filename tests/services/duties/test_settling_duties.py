"""Saying that a duty is done, and taking it back; and the lists of what is owed."""

from datetime import timedelta

from bot.services.checks.fields import FieldErrors
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.lists import DutiesQuery, duties_of, duties_to_say
from bot.services.duties.marking_done import (
    DutySaidDone,
    DutyTakenBack,
    SayDutyDone,
    TakeBackDuty,
    say_duty_done,
    take_back_duty,
)
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import SendMinutes, send_minutes
from tests.services.duties.helpers.settling_duties import say
from tests.services.duties.owing import CCG, COUNCIL, FUNDS, owed
from tests.services.duty_acts import PLAN, REVIEW, above
from tests.support.services.meeting_world import begun
from tests.support.services.world import CHANNEL, COLLEAGUE, PEOPLE, SECRETARY, START, refused

LEAD = PEOPLE["lead"]
YEAR = START + timedelta(days=130)
"""After the first duties by the calendar have come due."""


async def test_a_duty_that_somebody_says_is_done_is_owed_no_more_and_stays_on_record(either):
    assert PLAN in await owed(either, YEAR)
    answer = await say(either, SECRETARY, PLAN, "https://example.org/plan")
    assert isinstance(answer, DutySaidDone)
    assert PLAN not in await owed(either, YEAR)
    (done,) = await either.look(lambda tx: tx.duties_done(either.body, START.date()))
    assert (done.person, done.note, done.due_on.isoformat()) == (SECRETARY, "https://example.org/plan", "2027-03-31")
    assert (await either.events())[-1] == "slack:duty:done"
    told = await either.parcels("duty-said")
    assert [(one["to"], one["data"]["person"]) for one in told] == [(LEAD, SECRETARY)]


async def test_what_is_taken_back_is_owed_again_and_can_be_said_again(either):
    first = await say(either, SECRETARY, PLAN)
    back = await either.do(take_back_duty, TakeBackDuty, LEAD, done=first.done)
    assert isinstance(back, DutyTakenBack)
    assert PLAN in await owed(either, YEAR)
    assert (await either.parcels("duty-said"))[-1]["data"]["undone"] is True
    again = await either.do(take_back_duty, TakeBackDuty, LEAD, done=first.done)
    refused(again, "duty-taken-back")
    second = await say(either, SECRETARY, PLAN)
    assert second.done != first.done
    assert (await either.events())[-3:] == ["slack:duty:undone", "slack:duty:refused", "slack:duty:done"]


async def test_a_duty_with_one_fixed_day_stays_done_for_ever(either):
    review = "date-of-review:2027-02-10"
    assert isinstance(await say(either, SECRETARY, review), DutySaidDone)
    either.now = START + timedelta(days=1700)
    assert review not in await owed(either, either.now)
    refused(await say(either, SECRETARY, review), "duty-not-owed")


async def test_it_is_said_once_however_often(either):
    await say(either, SECRETARY, PLAN)
    refused(await say(either, LEAD, PLAN), "duty-not-owed")
    refused(await say(either, LEAD, "papers:NOTHING"), "duty-not-owed")


async def test_a_member_who_does_not_owe_it_hears_who_does_and_the_clause(world):
    refused(await say(world, PEOPLE["gp"], PLAN), "not-your-duty", "3.3.5")


async def test_a_note_is_kept_short(world):
    answer = await say(world, LEAD, PLAN, "x" * 501)
    assert isinstance(answer, FieldErrors)
    assert PLAN in await owed(world, YEAR)


async def test_nobody_can_say_that_a_check_of_minutes_is_not_needed(world):
    """What waits for such a duty would go on as if it were done."""
    meeting = await begun(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True, log="")
    await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)
    said = {"body": world.body, "duty": f"accuracy:{meeting}", "note": "No need", "needed": False}
    refused(await world.do(say_duty_done, SayDutyDone, PEOPLE["gp"], **said), "duty-is-needed")


async def test_in_another_body_or_workspace_it_does_not_exist(world):
    command = SayDutyDone(act=world.act(LEAD, team="T2"), body=world.body, duty=PLAN)
    refused(await world.store.run(say_duty_done, command), "no-such-body")
    said = await say(world, LEAD, PLAN)
    command = TakeBackDuty(act=world.act(LEAD, team="T2"), done=said.done)
    refused(await world.store.run(take_back_duty, command), "no-such-duty")


async def test_the_secretary_of_the_body_above_owes_its_review_and_sees_it(world):
    await above(world)
    world.now = START + timedelta(days=70)
    assert (await owed(world, YEAR))[REVIEW].owners == (COLLEAGUE,)
    brief = await world.ask(duties_of, DutiesQuery, COLLEAGUE)
    assert REVIEW in [line.owed.key for line in brief.mine]
    said = await say(world, COLLEAGUE, REVIEW)
    assert isinstance(said, DutySaidDone)
    brief = await world.ask(duties_of, DutiesQuery, COLLEAGUE)
    assert [one.done.id for one in brief.said] == [said.done]
    assert isinstance(await world.do(take_back_duty, TakeBackDuty, COLLEAGUE, done=said.done), DutyTakenBack)


async def test_the_secretariat_sees_what_everybody_owes_the_late_first_and_a_member_only_their_own(world):
    world.now = START + timedelta(days=142)
    brief = await world.ask(duties_of, DutiesQuery, SECRETARY, channel=CHANNEL)
    (body,) = brief.bodies
    late = [line.owed.key for line in body.lines if line.late]
    assert PLAN in late
    told = body.others
    assert [line.late for line in told] == sorted([line.late for line in told], reverse=True)
    assert len({line.owed.key for line in told}) == len(told)
    assert told[0].late
    member = await world.ask(duties_of, DutiesQuery, PEOPLE["gp"], channel=CHANNEL)
    assert member.bodies == ()
    assert all(PEOPLE["gp"] in line.owed.owners for line in member.mine)


async def test_only_what_a_person_may_say_is_offered_to_be_said(world):
    world.now = START + timedelta(days=103)
    offered = await world.ask(duties_to_say, DutiesQuery, LEAD, channel=CHANNEL)
    assert PLAN in [line.owed.key for line in offered]
    assert {line.owed.act for line in offered} == {"duty-done"}
    assert await world.ask(duties_to_say, DutiesQuery, PEOPLE["gp"], channel=CHANNEL) == ()


async def test_home_shows_what_is_due_soon_and_what_can_be_done_now_each_once(world):
    world.now = START + timedelta(days=118)
    found = (await world.ask(home_of, HomeQuery, LEAD)).duties
    assert PLAN in [line.owed.key for line in found]
    assert await world.open(date="2027-04-30")
    found = (await world.ask(home_of, HomeQuery, LEAD)).duties
    assert [line.owed.act for line in found].count("vote") == 1


async def test_the_monthly_report_on_the_pooled_funds_reaches_every_member(partners):
    """M7.1: whoever presides can take it back, the others read it."""
    month = "pooled-fund-report:2026-11-30"
    await say(partners, FUNDS, month, "https://example.org/month-8")
    told = {one["to"]: one["data"].get("to_read", False) for one in await partners.parcels("duty-said")}
    assert told == {"U01": False, CCG: True, COUNCIL: True}
