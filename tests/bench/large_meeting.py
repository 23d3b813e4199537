"""A cluster of 12 members and one of 120 hold the same meeting, and every message is delivered.

Each step should cost in proportion to the members. The figures are processor time and SQL statements, on SQLite.
"""

import asyncio
import statistics
import tempfile
import time
from collections.abc import AsyncIterator, Callable
from contextlib import ExitStack, asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from itertools import count
from pathlib import Path
from typing import Any
from unittest.mock import patch

from bot.app import tune_python
from bot.delivery import outbox, rate_limits
from bot.handlers.core.meeting_answers import send_and_store
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice
from bot.runtime.clock import Clock
from bot.services.agenda.adding_items import AgreeAgenda, agree_agenda
from bot.services.bodies.adoption import AdoptBody, adopt_body
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.checks.fields import FieldErrors
from bot.services.consequences import open_store
from bot.services.console.commands import FinishItem, finish_item, put_for_show_of_hands, record_hands
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.meetings.agenda_editing import SendAgenda, send_agenda
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.motions import PutDecision
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import SendMinutes
from bot.services.participants.viewers import SeatedQuery
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from storage.database.connection import DbConnection
from storage.facts import Act, ItemKind, Person, PersonKind
from storage.store import Store
from tests.bench import TEAM
from tests.bench.redraws import Slack
from tests.support.databases import sqlite_url
from tests.support.form_mode import build_command
from tests.support.services.world import FILL, terms_data

SIZES, ITEMS, MOTIONS = (12, 120), 15, 5
SECRETARY, SIGNATORY = "U0SECRETARY", "U0SIGN"
CALLED, HELD = datetime(2027, 2, 8, 9, 0, tzinfo=UTC), datetime(2027, 3, 11, 14, 0, tzinfo=UTC)
BALLOTS, BALLOT_SECONDS = 20, 0.02
UNLIMITED = 1e9


@dataclass
class Story:
    store: Store
    clock: Clock
    delivery: outbox.Delivery
    members: int
    team: str = TEAM
    items: int = ITEMS
    held: datetime = HELD
    topic: str = "Matter"
    seats: dict[str, str] = field(default_factory=dict)
    body: str = ""
    meeting: str = ""
    statements: int = 0
    costs: dict[str, tuple[float, int]] = field(default_factory=dict)
    """The processor seconds and SQL statements of each step."""
    requests: count[int] = field(default_factory=count)

    async def run(self, service: Callable[..., Any], command: type, by: str, /, **fields: Any) -> Any:
        act = Act(team=self.team, person=by, request=f"r{next(self.requests)}", via="bench")
        response = await self.store.run(service, build_command(command, act=act, **fields))
        assert not isinstance(response, Refusal | FieldErrors), response
        return response

    def move_to(self, moment: datetime) -> None:
        self.clock.offset = moment - self.clock.by()

    async def is_delivering(self) -> bool:
        return self.delivery.under_way or bool((await self.store.backlog(self.clock.now()))[0])

    async def deliver(self) -> None:
        running = asyncio.create_task(self.delivery.run())
        while await self.is_delivering():  # noqa: ASYNC110  the outbox has no event for being empty
            await asyncio.sleep(0.05)
        await self.delivery.stop(running, 5.0)
        self.delivery = outbox.Delivery(self.store, self.delivery.client, self.clock, history=False)

    @asynccontextmanager
    async def step(self, name: str) -> AsyncIterator[None]:
        began, before = time.process_time(), self.statements
        yield
        self.costs[name] = time.process_time() - began, self.statements - before

    def fill_seats(self, seats: dict[str, str]) -> dict[str, str]:
        return seats

    async def adopt(self) -> None:
        terms = terms_data("cluster")
        terms["seats"] += [{"id": f"m{n}", "title": f"Member {n}"} for n in range(len(terms["seats"]), self.members)]
        self.seats = {seat["id"]: f"U0M{number}" for number, seat in enumerate(terms["seats"])}
        for ident in (*self.seats.values(), SECRETARY, SIGNATORY):
            person = Person(team=self.team, id=ident, name=f"Person {ident}", kind=PersonKind.MEMBER)
            await self.run(remember_person, RememberPerson, ident, person=person)
        size = self.members
        fill = FILL | {"members": size, "quorum": size // 3, "majority": size // 2 + 1, "three_quarters": 3 * size // 4}
        officers = {"secretariat": (SECRETARY,), "signatory": (SIGNATORY,)}
        people = {"seats": self.fill_seats(self.seats), "attendees": {}, "officers": officers}
        names = {"key": "large", "name": "Large", "channel": "C0CLUSTER", "fill": fill, "meetings": ()}
        self.body = (await self.run(adopt_body, AdoptBody, SECRETARY, terms=terms, **names, **people)).body
        await self.deliver()

    async def call(self) -> None:
        notice = {"kind": "ordinary", "date": self.held.date().isoformat(), "time": "14:00", "place": "Town hall"}
        matters, lead = "\n".join(f"{self.topic} {number}" for number in range(self.items)), self.seats["lead"]
        called = await self.run(call_meeting, CallMeeting, lead, body=self.body, matters=matters, **notice)
        self.meeting = called.meeting
        await self.deliver()
        await self.run(send_agenda, SendAgenda, lead, meeting=self.meeting)
        await self.deliver()
        await self.run(agree_agenda, AgreeAgenda, self.seats["development-manager"], meeting=self.meeting)
        await self.deliver()

    async def write_up(self) -> None:
        """Enter the meeting on the next day. Five in every six members were there."""
        self.move_to(self.held + timedelta(days=1))
        present = tuple(self.seats)[: self.members * 5 // 6]
        await self.run(start_meeting, StartMeeting, SECRETARY, meeting=self.meeting, present=present)
        act = Act(team=self.team, person=SECRETARY)
        agenda = await self.store.read(lambda tx, _: tx.items(self.meeting), SeatedQuery(act=act, body=""))
        for number, item in enumerate(item for item in agenda if item.kind is ItemKind.MATTER and not item.standing):
            if number < MOTIONS:
                motion = {"title": item.title, "text": f"That we adopt {item.title}.", "decision_class": "ordinary"}
                motion |= {"item": item.id, "consensus": "vote", "declared": "Asked."}
                put = await self.run(put_for_show_of_hands, PutDecision, SECRETARY, is_counted=True, **motion)
                listed = await self.store.read(find_show_of_hands, HandsQuery(act=act, decision=put.decision))
                entered = HandsEntered(
                    fingerprint=listed.fingerprint, most="for", exceptions={"against": ("dental",)}, names_shown=True
                )
                hands = {"decision": put.decision, "entered": entered, "closes_for_chair": True}
                await self.run(record_hands, RecordHands, SECRETARY, **hands)
            await self.run(finish_item, FinishItem, SECRETARY, item=item.id)

    async def close(self) -> None:
        await self.run(close_meeting, CloseMeeting, SECRETARY, meeting=self.meeting, confirmed=True)
        await self.deliver()
        await self.run(send_and_store, SendMinutes, SECRETARY, meeting=self.meeting)
        await self.deliver()
        self.clock.advance(timedelta(hours=1))  # Some messages are held in case of a slip.
        await self.deliver()

    async def vote_during_closing(self) -> tuple[list[float], list[float]]:
        """Time the ballots on another matter: some while nothing is sent, and the rest while the messages go out."""
        proposal = {"title": "A clinic", "text": "Why", "decision_class": "ordinary", "channel": Channel.REMOTE}
        proposal |= {"body": self.body, "date": "2027-04-20", "time": "17:00"}
        opened = await self.run(open_decision, OpenDecision, self.seats["lead"], **proposal)
        voters = list(self.seats.values())
        idle = [await self._time_ballot(opened.decision, voter) for voter in voters[:BALLOTS]]
        await self.run(close_meeting, CloseMeeting, SECRETARY, meeting=self.meeting, confirmed=True)
        await self.run(send_and_store, SendMinutes, SECRETARY, meeting=self.meeting)
        running = asyncio.create_task(self.delivery.run())
        busy = [await self._time_ballot(opened.decision, voter) for voter in voters[BALLOTS : 2 * BALLOTS]]
        assert await self.is_delivering()
        await self.delivery.stop(running, 5.0)
        return idle, busy

    async def _time_ballot(self, decision: str, voter: str) -> float:
        """Count from when the ballot was due, so that a blocked event loop shows too."""
        due = time.perf_counter() + BALLOT_SECONDS
        await asyncio.sleep(BALLOT_SECONDS)
        await self.run(cast_ballot, CastBallot, voter, decision=decision, choice=Choice.FOR)
        return time.perf_counter() - due


@asynccontextmanager
async def open_story(folder: Path, members: int) -> AsyncIterator[Story]:
    """Yield a new committee, with Slack's rate limits off."""
    with ExitStack() as stack:
        clock, execute = Clock(), DbConnection.execute
        store = open_store(sqlite_url(folder), lambda: clock.offset)
        slack: Any = Slack()
        story = Story(store, clock, outbox.Delivery(store, slack, clock, history=False), members)

        def execute_and_count(connection: DbConnection, *arguments: Any) -> Any:
            story.statements += 1
            return execute(connection, *arguments)

        stack.enter_context(patch.object(DbConnection, "execute", execute_and_count))
        stack.enter_context(patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0))
        stack.enter_context(patch.multiple(rate_limits, MESSAGES_PER_SECOND=UNLIMITED, MAX_BURST=UNLIMITED))
        story.move_to(CALLED)
        await store.start()
        try:
            await story.adopt()
            yield story
        finally:
            await store.stop()


async def measure(folder: Path, members: int) -> dict[str, tuple[float, int]]:
    async with open_story(folder, members) as story:
        async with story.step("call a meeting and agree its agenda"):
            await story.call()
        async with story.step("enter the write-up, before delivery"):
            await story.write_up()
        async with story.step("close it and send the minutes"):
            await story.close()
        return story.costs


async def measure_votes(folder: Path, members: int) -> tuple[list[float], list[float]]:
    async with open_story(folder, members) as story:
        await story.call()
        await story.write_up()
        return await story.vote_during_closing()


def show() -> None:
    with tempfile.TemporaryDirectory() as folder:
        _compare(Path(folder))


def _compare(folder: Path) -> None:
    asyncio.run(measure(folder, SIZES[0]))  # The first run also compiles the statements and loads the wording.
    tune_python()
    small, large = (asyncio.run(measure(folder, members)) for members in SIZES)
    for name, (seconds, statements) in small.items():
        more_seconds, more_statements = large[name]
        print(f"  {name}")
        print(f"    {SIZES[0]:>4} members{seconds:>8.2f} s{statements:>9} statements")
        print(f"    {SIZES[1]:>4} members{more_seconds:>8.2f} s{more_statements:>9} statements")
        print(f"    {'ratio':>12}{more_seconds / seconds:>8.1f}  {more_statements / statements:>9.1f}", flush=True)
    print(f"  the wait for a ballot to be stored, with {SIZES[1]} members")
    for name, waits in zip(
        ("nothing is sent", "the messages go out"), asyncio.run(measure_votes(folder, SIZES[1])), strict=True
    ):
        print(f"    while {name}: median {statistics.median(waits) * 1000:.0f} ms, slowest {max(waits) * 1000:.0f} ms")


if __name__ == "__main__":
    show()
