"""A harness with an outbox, its delivery workers and a simulated Slack that records what arrives."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from typing import Any

import aiohttp

from bot.app import CALL_SECONDS
from bot.delivery.outbox import Delivery
from bot.delivery.slack_client import CountingClient
from bot.demo.simulator import SlackSimulator
from bot.runtime.clock import Clock
from bot.services.consequences import open_store
from storage import tables as t
from storage.facts import Act
from storage.store import Store
from tests.bench import SECRET
from tests.support.clock import get_offset
from tests.support.cluster import open_cluster
from tests.support.faults.slack_requests import pending, rows
from tests.support.services.world import Query
from tests.support.simulated import list_posted

CHANNEL = "C0CLUSTER"
PEOPLE = [
    f"U0{name}" for name in ("GP", "PHARMACY", "DENTAL", "OPTOMETRY", "NURSING", "AHP", "THIRDSECTOR", "MEDICINES")
]
TIMEOUT_SECONDS = 60.0


@dataclass
class OutboxHarness:
    """An outbox under test. Each of `carriers` is a delivery worker with its own store on the same database."""

    slack: SlackSimulator
    stores: list[Store]
    decision: str = ""
    body: str = ""
    carriers: list[Delivery] = field(default_factory=list)
    runs: list[asyncio.Task[None]] = field(default_factory=list)
    clients: list[CountingClient] = field(default_factory=list)
    errors: Counter[str] = field(default_factory=Counter)

    @property
    def store(self) -> Store:
        return self.stores[0]

    async def post(self, *messages: tuple[str, str], kind: str = "body-moved", **more: Any) -> None:
        """Queue a minimal outbox message for each `(key, recipient)` pair."""

        def service(tx: Any, _: Any) -> None:
            for key, to in messages:
                tx.post(
                    kind, body=self.body, to=to, key=key, **{"data": {"body_name": "Blaenau", "by": "U0LEAD"}, **more}
                )

        await self.store.run(service, Query(act=Act(team=self.slack.world.team_id, person="", request="")))

    async def owed(self, *names: str, **where: Any) -> list[dict[str, Any]]:
        """Return the named columns of the outbox rows that match `where`."""
        return await rows(self.store, t.Outbox, *names, **where)

    async def idle(self) -> None:
        """Wait until the outbox has no pending messages, including those scheduled for later."""
        await self.until(self._is_drained, "an empty outbox")

    async def _is_drained(self) -> bool:
        """Return whether nothing is pending and no worker claimed a message during the check."""
        before = self._count_if_idle()
        return before is not None and not await pending(self.store) and self._count_if_idle() == before

    def _count_if_idle(self) -> int | None:
        """Return how many messages the workers have handled, or None while one is in flight."""
        if any(carrier.under_way for carrier in self.carriers):
            return None
        return sum(carrier.carried for carrier in self.carriers)

    async def until(self, look: Callable[[], Any], what: str) -> Any:
        loop = asyncio.get_running_loop()
        end = loop.time() + TIMEOUT_SECONDS
        while loop.time() < end:
            result = look()
            if asyncio.iscoroutine(result):
                result = await result
            if result:
                return result
            await asyncio.sleep(0.05)
        raise AssertionError(f"nothing came: {what}")

    async def close(self) -> None:
        """Stop the delivery workers."""
        for carrier, run in zip(self.carriers, self.runs, strict=True):
            await carrier.stop(run, 5.0)

    def came(self, since: float = 0.0) -> Counter[str]:
        """Count how often Slack accepted each outbox message as a new post."""
        posted = list_posted(self.slack.ledger, since=since)
        return Counter(entry.metadata["event_payload"]["parcel"] for entry in posted if entry.metadata)

    def times(self, channel: str, since: float = 0.0) -> list[float]:
        """Return the times at which Slack accepted a post or update in the conversation."""
        return [entry.at for entry in self.slack.ledger.find("chat.*", channel=channel, since=since)]


@asynccontextmanager
async def post_office(database: str, programs: int = 1, *, history: bool = True) -> AsyncIterator[OutboxHarness]:
    """Yield a harness with an open vote, its first messages delivered, and `programs` workers running."""
    async with AsyncExitStack() as stack:
        slack = SlackSimulator(signing_secret=SECRET)
        await slack.start()
        stack.push_async_callback(slack.stop)
        session = await stack.enter_async_context(
            aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=CALL_SECONDS))
        )
        harness = OutboxHarness(slack, [open_store(database) for _ in range(programs)])
        for store in harness.stores:
            await store.start()
            stack.push_async_callback(store.stop)
        harness.decision = await open_cluster(harness.store, slack.world.team_id)
        (body,) = await harness.store.bodies()
        harness.body = body.id
        for store in harness.stores:
            client = CountingClient(
                failed=lambda _method, code: harness.errors.update([code]),
                token=slack.world.app.bot_token, base_url=slack.api_url, session=session,
            )  # fmt: skip
            worker = Delivery(store, client, Clock(get_offset()), history=history)
            harness.clients.append(client)
            harness.carriers.append(worker)
            harness.runs.append(asyncio.create_task(worker.run()))
            stack.push_async_callback(worker.stop, harness.runs[-1], 5.0)
        await harness.idle()
        yield harness
