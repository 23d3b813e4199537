"""Send a burst of votes to a bot that is about to be killed, and check its database afterwards."""

import asyncio
import json
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from urllib.parse import unquote_plus

from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.consequences import open_store
from storage import tables as t
from storage.facts import Act
from tests.bench import PEOPLE, SECRET, TEAM
from tests.bench.load import Line, click
from tests.support.cluster import open_cluster
from tests.support.faults.slack_requests import rows

HANDS = 8


async def set_up(database: str) -> str:
    """Create the tables, a cluster and an open vote, and return the decision's ID."""
    store = open_store(database)
    store.migrate()
    await store.start()
    decision = await open_cluster(store, TEAM)
    await store.stop()
    return decision


@dataclass
class Storm:
    """Sends concurrent votes until the bot dies. `acknowledged` maps (user, click time) to the choice."""

    decision: str
    acknowledged: dict[tuple[str, str], str] = field(default_factory=dict)
    unanswered: list[bytes] = field(default_factory=list)
    clicks: int = 0

    def rage(self, port: int, seconds: float, end: Callable[[], object]) -> None:
        """Send a burst of clicks, and call `end` to stop the bot `seconds` after its first response.

        Up to 20 unanswered clicks are sent again in the next burst.
        """
        first = self.clicks
        self.clicks += 80
        options = {"people": PEOPLE, "decision": self.decision, "secret": SECRET}
        requests = self.unanswered[:20] + [click(n, **options) for n in range(first, self.clicks)]
        accepted = asyncio.run(self._send_burst(port, requests, seconds, end))
        self.acknowledged |= dict(_facts(requests[n]) for n in accepted)
        self.unanswered = [request for n, request in enumerate(requests) if n not in accepted]

    async def _send_burst(
        self, port: int, requests: list[bytes], seconds: float, end: Callable[[], object]
    ) -> set[int]:
        accepted: set[int] = set()
        answered = asyncio.Event()
        numbers = iter(range(len(requests)))

        async def person() -> None:
            try:
                _, connection = await asyncio.get_running_loop().create_connection(Line, "127.0.0.1", port)
                for number in numbers:
                    if connection.transport.is_closing():
                        return  # a request on a closed connection would hang
                    if await connection.ask(requests[number]) == 200:
                        accepted.add(number)
                        answered.set()
            except ConnectionError, OSError:
                return

        clicking = [asyncio.create_task(person()) for _ in range(HANDS)]
        with suppress(TimeoutError):
            await asyncio.wait_for(answered.wait(), 5)
        await asyncio.sleep(seconds)
        await asyncio.to_thread(end)
        await asyncio.gather(*clicking)
        return accepted


async def check(database: str, storm: Storm) -> int:
    """Assert that the ballots, audit events and receipts are consistent, and return the number of ballots."""
    store = open_store(database)
    await store.start()
    names = ("id", "seat", "cast_by", "action_ts", "choice", "live")
    ballots = await rows(store, t.Ballots, *names)
    stored = {(b["cast_by"], b["action_ts"]): getattr(b["choice"], "value", b["choice"]) for b in ballots}
    lost = {key: choice for key, choice in storm.acknowledged.items() if stored.get(key) != choice}
    assert lost == {}, "acknowledged and not stored"
    assert len(stored) == len(ballots), "one click has two ballots"
    live = Counter(b["seat"] for b in ballots if b["live"])
    assert live == dict.fromkeys({b["seat"] for b in ballots}, 1), "a seat has not exactly one live ballot"
    events = await rows(store, t.Events, "bytes", type="slack:ballot:cast")
    logged = Counter(json.loads(event["bytes"])["data"]["ballot"] for event in events)
    assert logged == Counter(b["id"] for b in ballots), "a ballot has not exactly one event"
    receipts = Counter(row["key"].rpartition(":")[0] for row in await rows(store, t.Outbox, "key", kind="receipt"))
    assert receipts == {f"receipt:{storm.decision}:{b['id']}": 1 for b in ballots}, "a ballot has not one receipt"
    assert len(await rows(store, t.Inbox, "request", via="button")) == len(ballots), "an answer without its act"
    report = await store.read(verify, VerifyQuery(act=Act(team=TEAM, person=""), body=None))
    assert report.problems == ()
    await store.stop()
    return len(ballots)


def _facts(request: bytes) -> tuple[tuple[str, str], str]:
    payload = json.loads(unquote_plus(request.partition(b"payload=")[2].decode()))
    action = payload["actions"][0]
    return (payload["user"]["id"], action["action_ts"]), action["action_id"].removeprefix("vote.")
