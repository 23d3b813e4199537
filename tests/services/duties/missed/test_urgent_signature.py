"""What was decided urgently is signed the same day: asked at once, again within hours, and then its decider hears."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.jobs.periodic import sweep
from bot.services.decisions.signature import Sign, asked_again_at, decider_told_at, sign
from tests.services.duties.owing import owed
from tests.support.services.reminded import goes_to, lives_in
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import PEOPLE, SIGNATORY, START

LONDON, TOKYO = ZoneInfo("Europe/London"), ZoneInfo("Asia/Tokyo")
LEAD = PEOPLE["lead"]


def at(hour, minute=0, day=24):
    return datetime(2026, 11, day, hour, minute, tzinfo=UTC)


def clock(moments):
    return [f"{one:%d %H:%M}" for one in moments]


@pytest.mark.parametrize(
    ("decided", "again"),
    [
        (at(9), ["24 11:00", "24 13:00", "24 15:00", "25 08:00"]),
        (at(5, 59), ["24 08:00", "24 10:00", "24 12:00", "25 08:00"]),
        (at(6), ["24 08:00", "24 10:00", "24 12:00", "25 08:00"]),
        (at(6, 1), ["24 08:01", "24 10:01", "24 12:01", "25 08:00"]),
        (at(15, 59), ["24 17:59", "24 19:59", "25 08:00"]),
        (at(16), ["24 18:00", "25 08:00"]),
        (at(17, 59), ["24 19:59", "25 08:00"]),
        (at(18), ["25 08:00", "25 10:00", "25 12:00"]),
        (at(23), ["25 08:00", "25 10:00", "25 12:00"]),
    ],
)
def test_a_signatory_is_asked_again_after_two_hours_and_twice_more_but_not_at_night(decided, again):
    assert clock(asked_again_at(decided, LONDON)) == again


def test_the_night_is_the_readers_own():
    assert clock(asked_again_at(at(9), TOKYO)) == ["24 23:00", "25 01:00", "25 03:00"]


@pytest.mark.parametrize(
    ("decided", "told"),
    [
        (at(9), "24 13:00"),
        (at(15, 29), "24 19:29"),
        (at(15, 30), "24 19:30"),
        (at(15, 31), "24 19:30"),
        (at(18, 30), "24 19:30"),
        (at(18, 31), "25 08:00"),
        (at(2), "24 08:00"),
    ],
)
def test_whoever_decided_hears_after_four_hours_or_that_evening(decided, told):
    assert clock([decider_told_at(decided, LONDON)]) == [told]


async def asked(world):
    """How often each was asked to sign, and who heard that nobody has."""
    found = [(one["to"], one["data"].get("again", 0)) for one in await world.parcels("signature-request")]
    return found, [(one["to"], one["data"]["asked"]) for one in await world.parcels("unsigned")]


async def test_the_sweep_asks_again_and_tells_the_lead_the_same_day(either):
    decision = await either.opened(**URGENT)
    await sweep(either.store)
    assert await asked(either) == ([(SIGNATORY, 0)], [])
    await goes_to(either, START + timedelta(hours=2) - timedelta(minutes=1))
    assert await asked(either) == ([(SIGNATORY, 0)], [])
    await goes_to(either, START + timedelta(hours=2, minutes=1))
    assert await asked(either) == ([(SIGNATORY, 0), (SIGNATORY, 1)], [])
    await goes_to(either, START + timedelta(days=3))
    assert await asked(either) == ([(SIGNATORY, n) for n in range(5)], [(LEAD, [SIGNATORY])])
    assert f"signature:{decision}" in await owed(either)


async def test_it_is_due_that_day(world):
    decision = await world.opened(**URGENT)
    due = (await owed(world))[f"signature:{decision}"]
    assert (due.on, due.due) == (START.date(), datetime(2026, 11, 25, tzinfo=UTC))


async def test_once_it_is_signed_nobody_is_asked_and_what_asked_is_drawn_anew(world):
    decision = await world.opened(**URGENT)
    await goes_to(world, START + timedelta(hours=5))
    before = {one["key"]: one["version"] for one in await world.parcels()}
    await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    await goes_to(world, START + timedelta(days=2))
    found, told = await asked(world)
    assert (found, told) == ([(SIGNATORY, n) for n in range(3)], [(LEAD, [SIGNATORY])])
    after = {one["key"]: one["version"] for one in await world.parcels()}
    kept = [f"signature-request:{decision}:2:{SIGNATORY}", f"unsigned:{decision}:{LEAD}"]
    assert all(after[key] > before[key] for key in kept)


async def test_whoever_declines_is_not_asked_again(world):
    decision = await world.opened(**URGENT)
    await sweep(world.store)
    await world.do(sign, Sign, SIGNATORY, decision=decision, signed=False, reason="Two quotes first")
    await goes_to(world, START + timedelta(days=2))
    assert await asked(world) == ([(SIGNATORY, 0)], [])


async def test_after_a_long_absence_nobody_is_asked_in_a_row(world):
    await world.opened(**URGENT)
    await sweep(world.store)
    world.now = START + timedelta(hours=7)
    await sweep(world.store)
    assert (await asked(world))[0] == [(SIGNATORY, 0), (SIGNATORY, 3)]


async def test_a_decision_that_was_no_urgent_one_is_not_asked_for_again(world):
    await lives_in(world, SIGNATORY, "Europe/London")
    decision = await world.opened()
    await world.votes(decision, list(PEOPLE)[:10])
    await goes_to(world, START + timedelta(days=10))
    assert (await asked(world))[0] == [(SIGNATORY, 0)]
