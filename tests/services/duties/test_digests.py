"""One digest a person and day, in the morning of a working day; what was not sent stands in the next one."""

from datetime import timedelta

import pytest

from bot.services.reminders.digests import CarryOver, DigestQuery, carry_over, digest, digest_query
from bot.services.reminders.reminders import LEAD, EnterReminders, enter_reminders
from tests.services.duties.helpers.reminding import GP
from tests.support.services.reminded import day, digests, entered, give, goes_to, jumps_to, lives_in, london, told
from tests.support.services.world import PEOPLE

THURSDAY = day(10)
EVE = (GP, "owner", day(9))


async def test_what_comes_up_in_the_night_waits_for_the_morning_of_a_working_day(world):
    key = await give(world, GP, due=day(14))
    await goes_to(world, london(12, 8, 12))
    await jumps_to(world, london(12, 11, 21))
    assert await entered(world, key) == [(GP, "owner", day(14))]
    assert (await digests(world, GP))["2026-12-14"] == london(12, 14)


async def test_what_is_collected_after_the_digest_has_gone_stands_in_the_next_one(either):
    other = (await either.adopt(key="north", channel="C0NORTH", name="North", meetings=())).body
    first, since = await give(either, GP, due=THURSDAY), either.now
    either.now = london(12, 9)
    assert await either.do(enter_reminders, EnterReminders, "", "", body=either.body, since=since) > 0
    either.now = london(12, 9, 8, 5)
    while await either.store.claim(50, either.now, 30):
        pass
    either.now = london(12, 9, 9)
    second = await give(either, GP, body=other, ident="B1", due=THURSDAY)
    assert await either.do(enter_reminders, EnterReminders, "", "", body=other, since=since) > 0
    assert await entered(either, first) == [EVE, (GP, "owner", day(10))]
    assert await entered(either, second) == [(GP, "owner", day(10))]
    assert list(await digests(either, GP)) == ["2026-12-09", "2026-12-10"]


async def test_the_morning_is_that_of_the_persons_own_clocks(world):
    clocks = {"America/New_York": 13, "Australia/Sydney": -3, "Asia/Kolkata": 2.5, "Nowhere/Lost": 8}
    people = dict(zip(clocks, PEOPLE.values(), strict=False))
    for zone, person in people.items():
        await lives_in(world, person, zone)
        await give(world, person, ident=f"A-{person}", due=THURSDAY)
    await goes_to(world, london(12, 9, 20))
    for zone, person in people.items():
        assert (await digests(world, person))["2026-12-09"] == london(12, 9, 0) + timedelta(hours=clocks[zone]), zone


@pytest.mark.parametrize(
    ("zone", "due", "utc"),
    [
        ("Europe/London", day(30, 3), (3, 25, 8)),  # after Easter: Good Friday and the Monday are days off
        ("Europe/London", day(31, 3), (3, 30, 7)),
        ("America/New_York", day(12, 3), (3, 11, 13)),
        ("America/New_York", day(16, 3), (3, 15, 12)),
    ],
)
async def test_the_morning_stays_at_eight_when_the_clocks_change(world, zone, due, utc):
    due = due.replace(year=2027)
    world.now = london(3, 1, year=2027)
    await lives_in(world, GP, zone)
    key = await give(world, GP, due=due)
    await goes_to(world, london(*utc[:2], 20, year=2027))
    last = (await entered(world, key))[-1][2]
    assert (await digests(world, GP))[last.isoformat()] == london(*utc, year=2027)


async def test_a_digest_that_was_not_sent_on_its_day_stands_in_the_next_one_with_all_that_it_told(either):
    key, other = await give(either, GP, due=THURSDAY), await give(either, GP, ident="A2", due=day(11))
    await goes_to(either, london(12, 10, 12))
    act = either.act(GP, "")
    for late in (london(12, 9, 18), london(12, 10, 7), london(12, 10, 18), london(12, 11, 9)):
        either.now = late
        overdue = await either.store.read(digest, DigestQuery(act=act, day=day(9), first=day(9)))
        assert overdue.overtaken
    either.now = london(12, 9, 17)
    assert not (await either.store.read(digest, DigestQuery(act=act, day=day(9), first=day(9)))).overtaken

    either.now = london(12, 10, 21)
    while claimed := await either.store.claim(50, either.now, 30):
        for message in claimed:
            await either.store.mark_sent(message, "", "")
    assert await either.store.run(carry_over, CarryOver(act=act, day=day(10), first=day(10))) == day(11)
    assert await either.store.run(carry_over, CarryOver(act=act, day=day(9), first=day(9))) == day(11)
    (joined,) = [one["data"] for one in await either.parcels("digest") if one["data"]["day"] == "2026-12-11"]
    assert joined == {"day": "2026-12-11", "first": "2026-12-09"}
    brief = await either.store.read(digest, digest_query(act, joined))
    assert {line.owed.key for line in brief.lines} >= {key, other}


async def test_what_was_carried_over_is_added_to_by_what_comes_on_that_day(world):
    key, other = await give(world, GP, due=THURSDAY), await give(world, GP, ident="A2", due=day(14))
    await goes_to(world, london(12, 9) - LEAD)
    world.now = london(12, 10, 21)
    while await world.store.claim(50, world.now, 30):
        pass
    act = world.act(GP, "")
    await world.store.run(carry_over, CarryOver(act=act, day=day(9), first=day(9)))
    await goes_to(world, london(12, 11))
    assert [await entered(world, task) for task in (key, other)] == [[EVE], [EVE, (GP, "owner", day(11))]]
    (joined,) = [one["data"] for one in await world.parcels("digest") if one["data"]["day"] == "2026-12-11"
                 and one["to"] == GP]  # fmt: skip
    assert joined["first"] == "2026-12-09"
    assert world.now == (await digests(world, GP))["2026-12-11"]


async def test_nothing_is_carried_over_for_somebody_who_was_told_nothing(world):
    assert await world.store.run(carry_over, CarryOver(act=world.act(GP, ""), day=day(9), first=day(9))) is None


async def test_one_digest_joins_what_somebody_owes_in_two_bodies(either):
    other = (await either.adopt(key="north", channel="C0NORTH", name="North", meetings=())).body
    first, second = await give(either, GP, due=THURSDAY), await give(either, GP, body=other, ident="B1", due=THURSDAY)
    await goes_to(either, london(12, 9))
    assert {line.owed.key for line in await told(either, GP, day(9))} >= {first, second}
    assert {line.body.id for line in await told(either, GP, day(9))} == {either.body, other}
    assert len([one for one in await either.parcels("digest") if one["to"] == GP]) == len(await digests(either, GP))


async def test_nobody_gets_two_digests_on_a_day_or_any_in_the_quiet_hours(world):
    for number in range(6):
        await give(world, GP, ident=f"A{number}", due=day(14 + number))
    await goes_to(world, london(12, 24))
    messages = await world.parcels("digest")
    assert len({(one["to"], one["data"]["day"]) for one in messages}) == len(messages)
    assert all(one["reminder"] for one in messages)
    for when in (await digests(world, GP)).values():
        assert (when.hour, when.weekday() < 5) == (8, True)
