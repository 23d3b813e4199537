"""A committee of a given size in the simulated workspace, with real past meetings and an agenda for the next."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import Path
from typing import NamedTuple
from unittest.mock import patch

from bot.delivery import outbox, rate_limits
from bot.demo.simulator.workspace.world import Person
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.minutes.copies import ReleaseMinutes, release_minutes
from bot.services.minutes.minutes import ApproveMinutes, approve_minutes
from storage.facts import Act, DecisionState
from storage.transaction import Transaction
from tests.bench.large_meeting import CALLED, HELD, SECRETARY, SIGNATORY, UNLIMITED, Story
from tests.support.databases import sqlite_url
from tests.support.outside.phone import HUW
from tests.support.services.world import Query
from tests.support.stories.workspace import CHANNEL, Workspace, open_workspace

POLL_SECONDS = 0.1
BETWEEN_MEETINGS = timedelta(weeks=5)


class Size(NamedTuple):
    members: int = 12
    items: int = 10
    """The items on each agenda."""
    meetings: int = 2
    """The past meetings, each of which decided five motions."""


@dataclass
class Committee(Story):
    """The bot delivers its messages, and the dentist takes part by email."""

    workspace: Workspace = field(kw_only=True)
    last_meeting: str = ""

    def move_to(self, moment: datetime) -> None:
        super().move_to(moment)
        self.workspace.slack.world.offset = self.clock.offset.total_seconds()

    async def deliver(self) -> None:
        self.store.wake()
        while await self.is_delivering():  # noqa: ASYNC110  the outbox has no event for being empty
            await asyncio.sleep(POLL_SECONDS)

    def fill_seats(self, seats: dict[str, str]) -> dict[str, str]:
        return seats | {"dental": f"Huw Bevan <{HUW}>"}

    def add_accounts(self) -> None:
        world = self.workspace.slack.world
        for ident in (*(f"U0M{number}" for number in range(self.members)), SECRETARY, SIGNATORY):
            world.people[ident] = Person(id=ident, name=ident.lower(), real_name=f"Person {ident}", team=self.team)
            world.channels[CHANNEL].members[ident] = None

    async def look[R](self, read: Callable[[Transaction], R]) -> R:
        return await self.store.read(lambda tx, _: read(tx), Query(act=Act(team=self.team, person="")))

    async def find_open_vote(self) -> str:
        (decision,) = await self.look(lambda tx: tx.decisions(self.body, DecisionState.OPEN))
        return decision.id

    async def hold_meeting(self) -> None:
        """Write up the meeting that was called, and publish the minutes of the one before."""
        await self.write_up()
        if self.last_meeting:
            await self.run(approve_minutes, ApproveMinutes, self.seats["lead"], meeting=self.last_meeting)
            await self.run(release_minutes, ReleaseMinutes, SECRETARY, meeting=self.last_meeting)
        await self.close()
        await self.workspace.demo.bot.sweep()
        await self.deliver()
        self.last_meeting = self.meeting
        self.held += BETWEEN_MEETINGS
        self.topic = f"Business{self.held:%y%m%d}"


@asynccontextmanager
async def open_committee(folder: Path, size: Size) -> AsyncIterator[Committee]:
    """Yield a committee whose next meeting is still to be called, with Slack's rate limits off."""
    with (
        patch("bot.app.list_jobs", return_value=[]),  # Their cost would depend on how long a step takes.
        patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0),
        patch.multiple(rate_limits, MESSAGES_PER_SECOND=UNLIMITED, MAX_BURST=UNLIMITED),
    ):
        async with open_workspace(sqlite_url(folder), story=False, begins=CALLED, with_email=True) as workspace:
            bot, team = workspace.demo.bot, workspace.slack.world.team_id
            committee = Committee(
                bot.store, bot.clock, bot.delivery, size.members, team, size.items, HELD, workspace=workspace
            )
            committee.add_accounts()
            await committee.adopt()
            await committee.run(set_public, SetPublic, SECRETARY, body=committee.body, public=True)
            for _ in range(size.meetings):
                await committee.call()
                await committee.hold_meeting()
            yield committee
