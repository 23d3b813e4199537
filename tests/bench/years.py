"""Measure response times after one year and ten: for a secretary of many bodies, and for morning digests."""

import asyncio
import tempfile
from datetime import timedelta
from functools import partial
from pathlib import Path
from statistics import median
from time import perf_counter
from unittest.mock import patch
from urllib.parse import parse_qs, urlsplit

from sqlalchemy import select

from bot.app import tune_python
from bot.jobs.periodic import prepare_homes, sweep
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.search import LogQuery, Search, search_log
from bot.services.duties import task_cache
from bot.services.duties.committee_page import CommitteeQuery, load_committee_page
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.reminders.digests import DigestQuery, digest
from bot.services.reminders.reminders import EnterReminders, enter_reminders
from bot.services.votes.ballots import BallotCast
from storage import tables as t
from storage.facts.decision_search import LogOutcome
from tests.bench.budgets import time_budgets_page
from tests.bench.slow_line import slow_line
from tests.support.databases import postgres_url, sqlite_url
from tests.support.services.duties.years import busy
from tests.support.services.meeting_world import HELD, attended, called, close, put
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, START, World
from tests.support.services.years import double_bodies, double_years, update_statistics

YEARS = {"a year": 4, "ten years": 7}
"""How many times a body's history is doubled, giving 16 meetings and 64 decisions, or 128 and 512."""
meetings, sittings = t.table_of(t.Meetings), t.table_of(t.Sittings)
BODIES = 20
"""The number of bodies that the secretary serves, out of 32 in the workspace."""
READERS = 1_000
LINE = 1.0
MEMBER = "U0ONECOMMITTEE"
HOME = (home_of, HomeQuery)
SEARCHES = {
    "newest": Search(),
    "a word": Search(words="third"),
    "no match": Search(words="zebra"),
    "an amount": Search(words="£12,500"),
    "a reference": Search(words="cluster-2026-2"),
    "a date": Search(words="3 December 2026"),
    "a date without a match": Search(words="17 Dec"),
    "ordinary words": Search(words="the clinics agreed"),
    "lost": Search(words="lost"),
    "closest": Search(words="matter zebra agreed"),
    "closest of many words": Search(words="when did we repair the hall roof, third boiler and flu clinics, 17 Dec?"),
    "none of several words": Search(words="zebra crossing lost"),
    "outcome and year": Search(outcome=LogOutcome.NOT_RATIFIED, year=2020),
}


def show() -> None:
    print(f"  the secretary of {BODIES} bodies waits, in milliseconds")
    for kind in ("SQLite", "PostgreSQL"):
        for label, doubled in YEARS.items():
            with tempfile.TemporaryDirectory() as folder:
                url = sqlite_url(Path(folder)) if kind == "SQLite" else postgres_url()
                asyncio.run(_measure(f"{kind}, {label}", url, doubled))
        with tempfile.TemporaryDirectory() as folder:
            url = sqlite_url(Path(folder)) if kind == "SQLite" else postgres_url()
            print(f"  {f'{kind}, ten years':<34}{asyncio.run(time_budgets_page(url))}", flush=True)


async def _measure(label: str, url: str, doubled: int) -> None:
    world = await World.start(url)
    await _build_history(world, doubled)
    await _print_waits(world, label)
    if url.startswith("sqlite"):
        await _time_digests(world, label)
    await world.store.stop()
    if not url.startswith("sqlite"):
        parts = urlsplit(url)
        with slow_line(Path(parse_qs(parts.query)["host"][0]), LINE) as folder:
            remote = await World.start(f"postgresql://postgres@{parts.path}?host={folder}")
            remote.now, remote.body, remote.requests = world.now, world.body, world.requests
            await _print_waits(remote, f"{label}, {LINE:.0f} ms away")
            await remote.store.stop()


async def _build_history(world: World, doubled: int) -> None:
    """Give every body years of settled business, with monthly meetings, and some business in progress."""
    await world.people()
    await world.adopt(meetings=())
    meeting = await called(world)
    opened = [
        await world.opened(title=title, if_asked="different")
        for title in ("A matter", "Another matter", "A third matter")
    ]
    for decision in opened:
        await world.votes(decision, SEATS[:8])
    for decision in opened:
        await world.close(decision)
    world.now = HELD
    await world.do(begin, Begin, PEOPLE["lead"], meeting=meeting)
    await attended(world, meeting)
    motion = await put(world, meeting)
    await world.votes(motion.decision, SEATS[:7])
    await close(world, motion.decision)
    await world.do(close_meeting, CloseMeeting, PEOPLE["lead"], meeting=meeting, confirmed=True)
    world.now += timedelta(days=1)
    await sweep(world.store)  # marks these decisions as settled
    double_years(world, doubled)
    update_statistics(world)
    _backdate_meetings(world)
    world.now = START
    await busy(world)
    await world.do(enter_reminders, EnterReminders, "", "", body=world.body, since=START)
    double_bodies(world, BODIES.bit_length())
    officers = t.table_of(t.Offices)
    with world.store._engine.database.begin() as connection:
        others = sorted({*connection.scalars(select(officers.c.body))})[BODIES:]
        connection.execute(officers.delete().where(officers.c.body.in_(others), officers.c.person == SECRETARY))
        seats = t.table_of(t.Seats)
        ours = seats.c.body == world.body
        connection.execute(seats.update().where(ours, seats.c.person == PEOPLE["ahp"]).values(person=MEMBER))
    update_statistics(world)


def _backdate_meetings(world: World) -> None:
    """Backdate the meetings to one every 30 days, with the latest 30 days ago."""
    with world.store._engine.database.begin() as connection:
        for number, ident in enumerate(connection.scalars(select(meetings.c.id)).all(), 1):
            at = START - timedelta(days=30 * number)
            connection.execute(meetings.update().where(meetings.c.id == ident).values(held_at=at))
            times = {"called_at": at - timedelta(days=10), "began_at": at, "closed_at": at + timedelta(hours=2)}
            times |= {"minutes": "approved", "minutes_approved_at": at + timedelta(days=30)}
            connection.execute(sittings.update().where(sittings.c.meeting == ident).values(**times))


async def _print_waits(world: World, label: str) -> None:
    tune_python()
    print(f"  {label}", flush=True)
    decisions = await world.look(lambda tx: tx.unsettled(world.body))
    vote = partial(_vote, world, next(decision.id for decision in decisions if decision.title == "Open still"))
    screens = {
        "Home": (*HOME, SECRETARY),
        "A committee's page": (load_committee_page, partial(CommitteeQuery, body=world.body), SECRETARY),
        "The task list": (duties_of, DutiesQuery, SECRETARY),
        "Home for a member of one": (*HOME, MEMBER),
    }
    for name, asked in screens.items():
        again, changed = await _time_query(world, *asked), await _time_query(world, *asked, before=vote)
        later = await _time_query(world, *asked, before=partial(_let_tasks_expire, world))
        with patch.object(task_cache, "_is_valid", lambda *_: False):
            uncached = await _time_query(world, *asked)
        times = f"again {again:.0f}   after a vote {changed:.0f}   hours later {later:.0f}   uncached {uncached:.0f}"
        print(f"    {name:<28}{times}", flush=True)
    queries = {name: partial(LogQuery, search=search) for name, search in SEARCHES.items()}
    timings = [f"{name} {await _time_query(world, search_log, query):.0f}" for name, query in queries.items()]
    print(f"    {'Search':<28}{'   '.join(timings)}", flush=True)
    register = partial(DocumentQuery, document=Document.DECISIONS, body=world.body)
    print(f"    {'The whole decision log':<28}{await _time_query(world, document, register):.0f}", flush=True)


async def _vote(world: World, decision: str) -> None:
    assert isinstance(await world.vote(decision, "nursing"), BallotCast)


async def _let_tasks_expire(world: World) -> None:
    """Empty the cache, as an hour does, and run the job that the scheduler runs each minute."""
    await world.look(lambda tx: [tx.cache_for(body.id, None, "tasks") for body in tx.bodies()])
    await prepare_homes(world.store)


async def _time_query(world: World, query, kind, person: str = SECRETARY, before=None) -> float:
    """Return the median time of a query in milliseconds, ignoring two warm-up runs."""
    times = []
    for _ in range(12):
        if before is not None:
            await before()
        began = perf_counter()
        assert await world.ask(query, kind, person)
        times.append((perf_counter() - began) * 1000)
    return median(times[2:])


async def _time_digests(world: World, label: str) -> None:
    """Time 1,000 digests, computed in sequence while a member votes continuously."""
    decision = await world.opened(title="At eight o'clock", date="2026-12-28", if_asked="different")
    day = (world.now + timedelta(days=1)).date()
    people, finished, votes = list(PEOPLE.values()), asyncio.Event(), []

    async def voting() -> None:
        while not finished.is_set():
            began = perf_counter()
            await world.vote(decision, "gp")
            votes.append((perf_counter() - began) * 1000)
            await asyncio.sleep(0.02)

    voter, began = asyncio.create_task(voting()), perf_counter()
    for number in range(READERS):
        await world.ask(digest, DigestQuery, people[number % len(people)], day=day, first=day - timedelta(days=9))
    seconds = perf_counter() - began
    finished.set()
    await voter
    print(
        f"  {label:<34}{READERS:,} digests in {seconds:.1f} s; meanwhile votes took {median(votes):.0f} ms, "
        f"99 of 100 at most {sorted(votes)[len(votes) * 99 // 100]:.0f}",
        flush=True,
    )
