"""What nobody did stays on the list, in one line a kind, until somebody says what became of it."""

from datetime import UTC, date, datetime, timedelta

import pytest

from bot.services.checks.fields import FieldErrors
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.lists import DutiesQuery, duties_of, duties_to_say
from bot.services.duties.marking_done import DutySaidDone, SayDutyDone, TakeBackDuty, say_duty_done, take_back_duty
from storage.facts import Body
from tests.services.duties.owing import FUNDS, named, owed
from tests.support.services.reminded import acted, entered, goes_to, told
from tests.support.services.world import SECRETARY

REPORT = "pooled-fund-report"
A_YEAR_ON = datetime(2027, 12, 10, 9, tzinfo=UTC)
ENDS = [date(2026, 11, 30), date(2026, 12, 31), *(date(2027, month, 1) - timedelta(days=1) for month in range(2, 13))]
"""The last days of thirteen months: the group adopted its terms on 24 November 2026."""


def key(on):
    return f"{REPORT}:{on.isoformat()}"


async def reports(world):
    return sorted(one.on for one in named(await owed(world, world.now), REPORT))


async def say(world, on, by=FUNDS, **more):
    return await world.do(say_duty_done, SayDutyDone, by, body=world.body, duty=key(on), **more)


async def test_a_year_without_acts_leaves_every_report_on_the_list_in_one_line(partners):
    partners.now = A_YEAR_ON
    assert await reports(partners) == ENDS
    brief = await partners.ask(duties_of, DutiesQuery, SECRETARY)
    (line,) = [one for one in brief.bodies[0].others if one.owed.name == REPORT and one.late]
    assert (line.owed.on, [one.on for one in line.earlier]) == (ENDS[-1], ENDS[:-1])
    (mine,) = [one for one in (await partners.ask(home_of, HomeQuery, FUNDS)).duties if one.earlier]
    assert mine.owed.key == key(ENDS[-1])


@pytest.mark.parametrize(("at", "late"), [("2026-11-30T23:59:59", False), ("2026-12-01T00:00:00", True)])
async def test_it_is_missed_once_its_day_is_over(partners, at, late):
    partners.now = datetime.fromisoformat(at).replace(tzinfo=UTC)
    brief = await partners.ask(duties_of, DutiesQuery, FUNDS)
    assert [one.late for one in brief.mine if one.owed.key == key(ENDS[0])] == [late]


async def test_one_can_say_it_of_all_at_once_and_take_all_of_it_back(partners):
    partners.now = A_YEAR_ON
    said = await say(partners, ENDS[-1], alike=True, note="All sent by e-mail")
    assert isinstance(said, DutySaidDone)
    assert await reports(partners) == []
    brief = await partners.ask(duties_of, DutiesQuery, SECRETARY)
    assert [(one.done.id, one.count) for one in brief.bodies[0].done] == [(said.done, 13)]
    told = await partners.parcels("duty-said")
    assert {(one["to"], one["data"]["count"]) for one in told if not one["data"].get("to_read")} == {("U01", 13)}
    await partners.do(take_back_duty, TakeBackDuty, SECRETARY, done=said.done)
    assert await reports(partners) == ENDS


async def test_one_can_say_it_of_one_and_the_others_stay(partners):
    partners.now = A_YEAR_ON
    await say(partners, ENDS[4])
    assert await reports(partners) == [on for on in ENDS if on != ENDS[4]]
    offered = await partners.ask(duties_to_say, DutiesQuery, FUNDS)
    assert [len(one.earlier) for one in offered if one.owed.name == REPORT and one.late] == [11]


async def test_who_says_that_it_is_no_longer_needed_says_why(partners):
    partners.now = A_YEAR_ON
    assert isinstance(await say(partners, ENDS[0], needed=False), FieldErrors)
    assert ENDS[0] in await reports(partners)
    await say(partners, ENDS[0], needed=False, note="The fund began in December")
    assert ENDS[0] not in await reports(partners)
    (kept,) = await partners.look(lambda tx: tx.duties_done(partners.body, date.min))
    assert (kept.needed, kept.note, kept.person) == (False, "The fund began in December", FUNDS)
    assert (await partners.events())[-1] == "slack:duty:not-needed"
    assert {one["data"]["needed"] for one in await partners.parcels("duty-said")} == {False}


@pytest.mark.parametrize(("since", "left"), [("2027-05-30", 8), ("2027-05-31", 8), ("2027-06-01", 7)])
async def test_a_body_that_was_here_before_is_asked_only_about_what_it_missed_since(partners, since, left):
    """Of what was due before that day the last of each kind stays, as it always did."""
    day = datetime.fromisoformat(since).replace(hour=9, tzinfo=UTC)
    await acted(partners, lambda tx: tx.update(Body, partners.body, missed_since=day))
    partners.now = A_YEAR_ON
    assert await reports(partners) == ENDS[-left + 1 :]
    partners.now = datetime(2027, 5, 10, 9, tzinfo=UTC)
    assert await reports(partners) == [date(2027, 4, 30)]


@pytest.mark.e2e
async def test_every_two_weeks_people_hear_of_all_of_them_in_one_line(partners):
    """Due on 30 November, all had heard by 3 December: said again from the 21st on, on every second Monday."""
    await goes_to(partners, datetime(2027, 3, 1, 9, tzinfo=UTC))
    again = {
        on: [day for who, kind, day in await entered(partners, key(on)) if (who, kind) == (FUNDS, "owner") and day > on]
        for on in ENDS[:4]
    }
    mondays = [
        date(2026, 12, 21),
        date(2027, 1, 4),
        date(2027, 1, 18),
        date(2027, 2, 1),
        date(2027, 2, 15),
        date(2027, 3, 1),
    ]
    assert again == {ENDS[0]: mondays, ENDS[1]: [], ENDS[2]: [], ENDS[3]: []}
    (line,) = [one for one in await told(partners, FUNDS, mondays[-1]) if one.owed.name == REPORT]
    assert (line.owed.on, len(line.earlier), line.late) == (ENDS[3], 3, True)


@pytest.mark.e2e
async def test_a_message_from_before_its_day_tells_of_that_one_alone(partners):
    await goes_to(partners, datetime(2027, 3, 1, 9, tzinfo=UTC))
    (line,) = [one for one in await told(partners, FUNDS, date(2026, 12, 30)) if one.owed.name == REPORT]
    assert (line.owed.on, line.earlier, line.late) == (ENDS[1], (), True)
