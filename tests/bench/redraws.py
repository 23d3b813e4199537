"""A title is edited in a committee of 500, each of whom has a copy of the proposal. A new message follows at once."""

import asyncio
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from bot.delivery import rate_limits
from bot.delivery.outbox import Delivery
from bot.runtime.clock import Clock
from bot.services.consequences import open_store
from bot.services.decisions.editing import EditTitle, TitleEdited, edit_title
from bot.services.participants.viewers import SeatedQuery
from storage.facts import Act
from storage.store import Store
from storage.transaction import Transaction
from tests.bench import TEAM
from tests.bench.crowd import MEMBERS, crowd, seat
from tests.support.databases import postgres_url, sqlite_url

WARM_UP_SECONDS, WATCHED_SECONDS = 3, 10


@dataclass
class Slack:
    """Records the time and conversation of each post and edit."""

    posts: list[tuple[float, str]] = field(default_factory=list)
    edits: list[tuple[float, str]] = field(default_factory=list)

    async def chat_postMessage(self, *, channel: str, **_: Any) -> dict[str, str]:  # noqa: N802  as the SDK calls it
        self.posts.append((time.perf_counter(), channel))
        return {"channel": channel, "ts": f"{len(self.posts)}.0"}

    async def auth_test(self) -> dict[str, str]:
        return {"url": "https://bench.example/"}

    async def chat_update(self, *, channel: str, **_: Any) -> None:
        self.edits.append((time.perf_counter(), channel))


async def _run(store: Store, work: Callable[[Transaction], None]) -> None:
    await store.run(lambda tx, _: work(tx), SeatedQuery(act=Act(team=TEAM, person=""), body=""))


async def measure(url: str) -> tuple[float, float, int]:
    """Return the milliseconds for the change and for the new message, and the number of private edits meanwhile."""
    store, slack, people = open_store(url), Slack(), crowd(MEMBERS)
    await store.start()
    decision = await seat(store, MEMBERS)
    (body,) = await store.bodies()

    def send_copies(tx: Transaction) -> None:
        for person in people:
            tx.post("matter-told", body=body.id, to=person, key=f"copy:{person}", decision=decision)

    await _run(store, send_copies)
    while claimed := await store.claim(MEMBERS, None, 60):
        for message in claimed:
            # The edit of a message with no hash is taken for a receipt, which the limit never delays.
            await store.mark_sent(replace(message, sent_hash="earlier"), message.to, "1.0")
    delivery = Delivery(store, slack, Clock(), history=False)  # type: ignore[arg-type]  # it has the calls in use
    running = asyncio.create_task(delivery.run())
    data = {"body_name": body.name, "by": people[0]}
    await _run(store, lambda tx: tx.post("body-moved", body=body.id, to="U0SIGN", key="warm-up", data=data))
    await asyncio.sleep(WARM_UP_SECONDS)
    started = time.perf_counter()
    edit = EditTitle(act=Act(team=TEAM, person=people[0]), decision=decision, title="Another clinic")
    assert isinstance(await store.run(edit_title, edit), TitleEdited)
    changed = time.perf_counter()
    await asyncio.sleep(1)  # The redraws are now under way.
    posted = time.perf_counter()
    await _run(store, lambda tx: tx.post("body-moved", body=body.id, to="U0SECRETARY", key="new", data=data))
    await asyncio.sleep(WATCHED_SECONDS)
    await delivery.stop(running, 5.0)
    await store.stop()
    arrived = next(at for at, to in slack.posts if to == "U0SECRETARY")
    limited = sum(to in people[1:] for _, to in slack.edits)
    return 1000 * (changed - started), 1000 * (arrived - posted), limited


def show() -> None:
    with tempfile.TemporaryDirectory() as folder:
        for name, url in (("SQLite", sqlite_url(Path(folder))), ("PostgreSQL", postgres_url())):
            change, new, edits = asyncio.run(measure(url))
            print(
                f"  {name:<12}{MEMBERS} messages marked in {change:.0f} ms; a new message then took {new:.0f} ms; "
                f"{edits} edits in {WATCHED_SECONDS} s (limit {rate_limits.MAX_UPDATES} a minute)",
                flush=True,
            )
