"""Reminders go up the ladder, each rung once: one digest a person and day, in the morning of a working day."""

import asyncio
from copy import deepcopy
from dataclasses import replace
from datetime import date, timedelta
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from bot.jobs.periodic import sweep
from bot.rules.days.reminders import RungKind
from bot.services.consequences import open_store
from bot.services.reminders.digests import DigestQuery, digest
from bot.services.reminders.reminders import LEAD, Call, _is_needless_repeat, into_digest
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from storage import tables as t
from tests.services.duties.helpers.reminding import GP, LEADING
from tests.services.duties.owing import owed
from tests.support.databases import postgres_url, sqlite_url
from tests.support.services.conflicts.conflicts import declare
from tests.support.services.deciding import adopt
from tests.support.services.reminded import (
    A_SECOND,
    acted,
    cancel_first_meeting,
    day,
    digests,
    done,
    entered,
    give,
    goes_to,
    jumps_to,
    london,
    told,
)
from tests.support.services.world import DEADLINE, FILL, PEOPLE, SECRETARY, TEAM, World, terms_data

EVE = (GP, "owner", day(15))
WITH_OTHER_TASKS = {LEADING, PEOPLE["development-manager"]}
"""Their digests for other tasks also list an open vote."""
CHAIR, OFFICE = (LEADING, "chair", day(21)), (SECRETARY, "secretariat", day(21))
OVERDUE = (GP, "owner", day(21))


async def test_each_rung_is_told_on_its_morning_once_and_in_order(either):
    key = await give(either, GP)
    for moment, so_far in (
        (london(12, 15) - LEAD - A_SECOND, []),
        (london(12, 15) - LEAD, [EVE]),
        (london(12, 21) - LEAD - A_SECOND, [EVE]),
        (london(12, 21) - LEAD, [EVE, CHAIR, OVERDUE, OFFICE]),
        (london(12, 27), [EVE, CHAIR, OVERDUE, OFFICE]),
    ):
        await goes_to(either, moment)
        assert await entered(either, key) == so_far, moment
    assert (await digests(either, GP))["2026-12-15"] == london(12, 15)


async def test_a_digest_also_lists_what_is_due_within_a_week(world):
    keys = [await give(world, GP, ident=f"A{due}", due=day(due)) for due in (16, 22, 23)]
    await goes_to(world, london(12, 15, 9))
    assert [await entered(world, key) for key in keys] == [[EVE], [EVE], []]


async def test_an_officer_gets_this_weeks_tasks_on_monday_and_each_again_the_day_before(world):
    keys = [await give(world, SECRETARY, ident=f"A{due}", due=day(due)) for due in (17, 22)]
    await cancel_first_meeting(world)
    await goes_to(world, london(12, 16, 9))
    assert [[on for _, _, on in await entered(world, key)] for key in keys] == [[day(14), day(16)], [day(16)]]
    weekly = [
        (await world.ask(digest, DigestQuery, SECRETARY, day=on, first=on)).is_weekly for on in (day(14), day(16))
    ]
    assert weekly == [True, False]


@pytest.mark.parametrize(
    ("person", "days_overdue", "listed_days_ago", "is_needless"),
    [
        (LEADING, 29, 7, True),
        (LEADING, 29, 14, False),
        (LEADING, 30, 14, False),
        (LEADING, 31, 14, True),
        (LEADING, 31, 21, False),
        (LEADING, 10, 7, False),  # That list came on the day of the last escalation.
        (LEADING, 11, 7, True),
        (LEADING, 29, 6, False),  # A Tuesday's digest is not a weekly list.
        (GP, 31, 7, False),  # Only officers get weekly lists.
    ],
)
async def test_an_overdue_task_is_not_repeated_soon_after_a_weekly_list(
    world, person, days_overdue, listed_days_ago, is_needless
):
    """The cluster escalates after 3 days and repeats every 14. After 30 days, an officer's repeat is every 28."""
    monday = date(2027, 2, 1)
    due, listed = monday - timedelta(days=days_overdue), monday - timedelta(days=listed_days_ago)
    key = await give(world, GP, due=due)
    task = (await owed(world, until=london(2, 2, year=2027)))[key]
    call = Call(owed=task, kind=RungKind.CHAIR, rung_on=monday, person=person, zone=ZoneInfo("UTC"), day=monday)
    await acted(world, lambda tx: into_digest(tx, replace(call, rung_on=listed, day=listed), world.now))
    assert await world.look(lambda tx: _is_needless_repeat(tx, call)) is is_needless


async def test_what_is_done_is_told_to_nobody_any_more(either):
    key = await give(either, GP)
    await goes_to(either, london(12, 15) - LEAD)
    assert [line.owed.key for line in await told(either, GP, day(15), key)] == [key]
    await done(either)
    assert await told(either, GP, day(15), key) == []
    await goes_to(either, london(12, 30))
    assert await entered(either, key) == [EVE]


async def test_a_digest_says_what_is_late_and_whose_it_is(world):
    key = await give(world, GP)
    await goes_to(world, london(12, 21))
    (mine,) = await told(world, GP, day(15), key)
    assert (mine.kind, mine.yours, mine.late) == (RungKind.OWNER, True, True)
    (chairs,) = await told(world, LEADING, day(21), key)
    assert (chairs.kind, chairs.yours, chairs.late) == (RungKind.CHAIR, False, True)
    (offices,) = await told(world, SECRETARY, day(21), key)
    assert offices.kind is RungKind.SECRETARIAT


async def test_a_duty_that_is_given_late_begins_on_the_next_rung_and_not_on_those_that_are_past(world):
    await goes_to(world, london(12, 14, 10))
    key = await give(world, GP)
    await goes_to(world, london(12, 14, 23))
    assert await entered(world, key) == []
    await goes_to(world, london(12, 15))
    assert await entered(world, key) == [EVE]


async def test_an_absence_ends_in_one_reminder_of_what_can_still_be_done(world):
    key = await give(world, GP)
    await goes_to(world, london(12, 8, 12))
    await jumps_to(world, london(12, 15, 12))
    assert await entered(world, key) == [(GP, "owner", day(15))]
    at = (await digests(world, GP))["2026-12-15"]
    assert timedelta() < at - world.now <= timedelta(minutes=2)


async def test_an_absence_of_a_week_past_the_day_drops_reminders_and_keeps_who_hears_of_it_afterwards(either):
    key, other = await give(either, GP), await give(either, GP, ident="A2", due=day(17))
    await goes_to(either, london(12, 14, 12))
    before = await entered(either, key)
    await jumps_to(either, london(12, 21, 12))
    assert (await entered(either, key))[len(before) :] == [
        (LEADING, "chair", day(21)), OVERDUE, (SECRETARY, "secretariat", day(21)),
    ]  # fmt: skip
    assert (await entered(either, other))[-3:] == (await entered(either, key))[-3:]
    assert list(await digests(either, LEADING)).count("2026-12-21") == 1


@pytest.mark.postgres
async def test_two_replicas_enter_each_rung_once(patient):
    first = await World.start(postgres_url())
    await first.people()
    await first.adopt()
    url = first.store._engine.database.url.render_as_string(hide_password=False)
    stores = [first.store, *(open_store(url) for _ in range(2))]
    for store in stores[1:]:
        store._clock = lambda _link: first.now
        await store.start()
    keys = [await give(first, PEOPLE[seat], ident=f"A{n}") for n, seat in enumerate(("gp", "dental", "nursing"))]
    await sweep(first.store)
    first.now = london(12, 15) - LEAD
    await asyncio.gather(*(sweep(store) for store in stores for _ in range(2)))
    for key in keys:
        assert len(await entered(first, key)) == 1
    assert len(await first.parcels("digest")) == len({one["key"] for one in await first.parcels("digest")})
    for store in stores:
        await store.stop()


@pytest.mark.provokes("sweep")
async def test_a_crash_before_the_look_is_noted_enters_nothing_twice(tmp_path, monkeypatch):
    world = await World.start(sqlite_url(tmp_path))
    await world.people()
    await world.adopt()
    key = await give(world, GP)
    await sweep(world.store)
    world.now = london(12, 15) - LEAD

    def crashes(_tx, _command):
        raise RuntimeError("the program is gone")

    with monkeypatch.context() as gone:
        gone.setattr("bot.jobs.periodic.record_check", crashes)
        await sweep(world.store)
    assert await entered(world, key) == [EVE]
    await sweep(world.store)
    assert await entered(world, key) == [EVE]
    await world.store.stop()


async def rung_by_rung(world, about):
    """All that was entered about duties whose key begins so."""
    c = t.table_of(t.Reminders).c
    asked = select(c.duty, c.person, c.kind, c.day).where(c.team == TEAM, c.duty.startswith(about)).order_by(c.number)
    return await world.store._read(lambda link: link.rows(asked))


async def test_a_vote_is_reminded_of_when_its_channel_says_and_in_no_digest_besides(world):
    decision = await world.opened()
    facts = {"decision": decision, "holder_person": GP, "instruction": None}
    given = await world.do(give_proxy, GiveProxy, PEOPLE["ahp"], **facts)
    await world.do(answer_proxy, AnswerProxy, GP, proxy=given.proxy, accept=True)
    await goes_to(world, DEADLINE + timedelta(days=5))
    assert len(await world.reminders()) == len(PEOPLE) - 1
    assert len(await world.parcels("proxy-reminder")) == 1
    assert {who for _, who, _, _ in await rung_by_rung(world, "vote")} <= WITH_OTHER_TASKS


async def test_where_the_channel_says_nothing_a_vote_goes_up_the_ladder(world):
    terms = deepcopy(terms_data())
    terms["channels"]["remote"].pop("reminders")
    await adopt(world, terms, fill=FILL, seats=PEOPLE)
    decision = await world.opened()
    await world.votes(decision, ("gp",))
    await goes_to(world, DEADLINE + timedelta(days=5))
    assert await world.reminders() == []
    found = await rung_by_rung(world, "vote:")
    assert {day for _, who, _, day in found if who not in WITH_OTHER_TASKS} == {date(2026, 11, 30)}
    assert {who for _, who, _, _ in found} == set(PEOPLE.values()) - {GP}
    assert {kind for _, _, kind, _ in found} == {RungKind.OWNER}


@pytest.mark.e2e
async def test_whoever_presides_hears_once_of_confirmations_that_are_missing(world):
    await sweep(world.store)
    await jumps_to(world, london(2, 12, 12, year=2027))
    await goes_to(world, london(12, 1, 12, year=2027))
    found = await rung_by_rung(world, "declarations-refresh")
    assert max(on for _, who, _, on in found if who not in (LEADING, SECRETARY)) <= date(2027, 3, 12), (
        "it is not said for ever"
    )
    assert len(await world.parcels("confirmations-missing")) == 1
    assert RungKind.OWNER in {kind for _, _, kind, _ in found}
    assert RungKind.CHAIR not in {kind for _, _, kind, _ in found}


async def test_whoever_is_to_rule_on_a_declared_interest_is_reminded_before_the_close(world):
    decision = await world.opened()
    conflict = await declare(world, decision)
    key = f"rule-on-conflict:{decision}:{conflict.conflict}"
    await goes_to(world, DEADLINE)
    heard = [on for who, kind, on in await entered(world, key) if (who, kind) == (PEOPLE["lead"], "owner")]
    assert heard
    assert max(heard) == day(30, 11)
