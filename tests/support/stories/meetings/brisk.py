"""Plays a brisk meeting of twelve against a simulator that enforces Slack's limit for each method."""

import asyncio
import math
from collections import Counter
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from datetime import timedelta
from pathlib import Path
from unittest.mock import patch

from bot.delivery import outbox, rate_limits
from bot.demo.simulator import SlackSimulator
from bot.demo.simulator.api import dispatch
from bot.demo.simulator.errors import SlackError
from storage.facts.acts import Outbox
from tests.support.faults.slack_requests import rows
from tests.support.services.world import SEATS
from tests.support.simulated import list_dms
from tests.support.stories.meetings.running import LEAD, MANAGER, called, console, day
from tests.support.stories.workspace import CHANNEL, Workspace, open_prepared_workspace, shown
from tests.support.waiting import LoopLimit, until

CALLS_PER_MINUTE = {
    **dict.fromkeys(("chat.update", "conversations.open", "conversations.info", "conversations.history"), 50),
    **dict.fromkeys(("views.open", "views.push", "views.update", "views.publish"), 100),
    **dict.fromkeys(("chat.postEphemeral", "conversations.members", "users.info"), 100),
    **dict.fromkeys(("chat.postMessage", "chat.getPermalink", "auth.test"), 200),
}
"""From https://docs.slack.dev/apis/web-api/rate-limits, with no bursts. "Hundreds a minute" is taken as 200."""
MEMBERS = [f"U0{seat.replace('-', '').upper()}" for seat in SEATS]
ITEMS = ("Winter pressures", "Staffing", "Flu clinics", "Parking", "Training", "Signs", "Website")


@contextmanager
def enforce_limits(slack: SlackSimulator, now) -> Iterator[None]:
    """Refuse calls over the limit, or a second post to a conversation in a second."""
    perform, calls = dispatch.perform, []

    def perform_within_limit(stage, method, sent, request):
        recent = [(at, earlier) for at, name, earlier in calls if name == method and at > now() - 60]
        wait = recent[0][0] + 60 - now() if len(recent) >= CALLS_PER_MINUTE.get(method, 1) else 0
        if method == "chat.postMessage":
            wait = max([wait, *(at + 1 - now() for at, earlier in recent if earlier["channel"] == sent["channel"])])
        if wait > 0:
            raise SlackError("ratelimited", status=429, headers={"Retry-After": str(math.ceil(wait))})
        calls.append((now(), method, sent))
        return perform(stage, method, sent, request)

    slack.ledger.refusals.clear()
    with patch.object(dispatch, "perform", perform_within_limit):
        yield


class BriskMeeting:
    """Unless `is_real_time` is set, waiting moves the clock instead of sleeping."""

    def __init__(self, workspace: Workspace, *, is_real_time: bool) -> None:
        self.workspace, self.slack, self.chair = workspace, workspace.slack, console(workspace)
        self.is_real_time = is_real_time

    @property
    def refused(self) -> Counter[str]:
        return Counter(refusal.method for refusal in self.slack.ledger.refusals if refusal.code == "ratelimited")

    async def wait(self, seconds: float) -> None:
        if self.is_real_time:
            await asyncio.sleep(seconds)
            return
        await self.deliver()
        self.workspace.demo.clock.advance(timedelta(seconds=seconds))
        await self.deliver()

    async def deliver(self) -> None:
        """Wait until delivery has tried everything that it can send now."""
        delivery = self.workspace.demo.bot.delivery
        last = None

        def is_idle() -> bool:
            nonlocal last
            if delivery.under_way:
                return False
            if last is None or last[0] != delivery.carried:
                last = (delivery.carried, delivery.round_at)
            delivery.store.wake()
            return delivery.round_at > last[1]

        await until(is_idle, "delivery to be idle")

    async def catch_up(self) -> None:
        """Wait until the edits that were put off have been made."""
        limit = LoopLimit()
        while any(
            row["sent_ts"] for row in await rows(self.workspace.demo.bot.store, Outbox, "sent_ts", state="pending")
        ):
            limit.count_turn()
            await self.wait(15)

    async def next_item(self) -> None:
        title = self.chair.title
        await self.chair.next_item()
        assert self.chair.title != title, self.chair.text

    async def count_edits_for_move(self) -> int:
        await self.catch_up()
        before = self.slack.ledger.count("chat.update")
        await self.next_item()
        await self.catch_up()
        return self.slack.ledger.count("chat.update") - before

    async def note_two_items(self) -> None:
        for _ in range(2):
            await self.next_item()
            await self.wait(3)

    async def vote(self, motion: str) -> list[tuple[str, str]]:
        """Put a motion, on which one member votes each second. Return each voter and the ts of their request."""
        await self.chair.put(motion)
        await self.wait(2)
        await self.wait(2)
        requests = []
        for person in MEMBERS:
            await self.wait(1)
            ts = (await self.workspace.told(person, motion))["ts"]
            await self.slack.press(person, self.slack.dm_channel(person), ts, "vote.for")
            requests.append((person, ts))
        return requests

    def list_unconfirmed(self, requests: list[tuple[str, str]]) -> list[str]:
        return [
            person
            for person, ts in requests
            if not any(
                message["ts"] >= ts and "You voted" in shown(message) for message in list_dms(self.slack, person)
            )
        ]

    async def move_on(self) -> None:
        await self.chair.open()
        if self.chair.submit_label.startswith("Close vote"):
            await self.chair.submit()
        await self.wait(3)
        await self.next_item()


@asynccontextmanager
async def open_brisk_meeting(folder: Path, *, is_real_time: bool = False) -> AsyncIterator[BriskMeeting]:
    """Agree an agenda, send the meeting's reminder, and start the meeting with everyone present."""
    async with open_prepared_workspace(folder) as workspace:
        slack, clock = workspace.slack, workspace.demo.clock
        workspace.now = clock.now()
        with patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0), patch.object(rate_limits, "MESSAGES_PER_SECOND", 1e6):
            await called(workspace, matters="\n".join(ITEMS))
            await slack.command(LEAD, CHANNEL, "/quorate agenda")
            await slack.press_view(LEAD, "agenda.agree")
            await workspace.answer(MANAGER, "Agree the agenda", "agenda.agree")
            await workspace.said("Agenda agreed")
            await workspace.move(to=f"{day(workspace, 9)}T12:00:00+00:00", settle=True)
            await workspace.move(to=f"{day(workspace, 10)}T14:00:00+00:00", settle=True)
        with enforce_limits(slack, lambda: clock.now().timestamp()):
            meeting = BriskMeeting(workspace, is_real_time=is_real_time)
            await meeting.chair.start()
            await meeting.chair.open_business()
            await meeting.chair.go_to(ITEMS[0])
            yield meeting
