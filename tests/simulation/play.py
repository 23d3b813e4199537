"""One life of the whole bot by seed: people do what they see, time jumps, Slack fails, the program ends and starts again.

python -m tests.simulation.play SEED     tells what was done in it, and what was wrong afterwards
"""

from __future__ import annotations

import asyncio
import logging
import sys
import tempfile
import traceback
from collections import Counter
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import Path
from random import Random
from unittest.mock import patch

import aiohttp
from slack_sdk.errors import SlackClientError
from structlog.testing import capture_logs

from bot.app import Quorate
from bot.cli import adopt
from bot.delivery import outbox, rate_limit
from bot.web.demo_clock import PATH
from tests.databases import new_database
from tests.simulation.initial_states import sit_down, terms_drawn
from tests.simulation.invariants import SECRET, broken, recorded
from tests.simulation.random_users import RandomUsers
from tests.stories.workspace import Workspace, open_workspace

ACTS = 60
MINUTE = timedelta(minutes=1)
TIMEOUT_SECONDS = 120
"""Seconds, on a busy machine too, after which something hangs."""
WEATHER = (
    {"kind": "answer_lost", "method": "chat.*", "probability": 0.3},
    {"kind": "cut_off", "method": "chat.*", "probability": 0.3},
    {"kind": "server_error", "method": "*", "status": 503, "probability": 0.3},
    {"kind": "server_error", "method": "chat.*", "status": 500, "accepted": True, "probability": 0.3},
    {"kind": "html", "method": "chat.*", "accepted": True, "probability": 0.3},
    {"kind": "error", "method": "chat.*", "code": "internal_error", "accepted": True, "probability": 0.3},
    {"kind": "dropped", "method": "*", "probability": 0.3},
    {"kind": "rate_limited", "method": "chat.*", "seconds": 1, "probability": 0.3},
    {"on": "delivery", "kind": "duplicate", "times": 2, "probability": 0.5},
    {"on": "delivery", "kind": "drop", "method": "events_api", "probability": 0.3},
    {"on": "delivery", "kind": "wrong_signature", "probability": 0.2},
    {"kind": "latency", "seconds": 0.05, "probability": 0.3},
    {"kind": "double_accept", "method": "chat.update", "probability": 0.3},
    {"on": "delivery", "kind": "delay", "seconds": 0.05, "probability": 0.3},
    {"on": "delivery", "kind": "reorder", "seconds": 0.05, "probability": 0.3},
    {"on": "delivery", "kind": "skewed_timestamp", "probability": 0.2},
    {"on": "form", "kind": "sent_again", "probability": 0.5},
)
ON_A_SOCKET = (
    {"on": "delivery", "kind": "disconnect", "probability": 0.2, "count": 1},
    {"on": "delivery", "kind": "silent", "probability": 0.2, "count": 1},
)
SOCKETS, MEETINGS = 4, 3
"""One life in so many is lived in Socket Mode; begins at a meeting."""
OURS = {"incident", "sweep", "outbox", "undeliverable", "not ended in time"}
"""Lines of the log that nothing here may bring about: Slack comes back each time, and the database never goes."""
AWAY = (SlackClientError, aiohttp.ClientError, TimeoutError)
"""Slack's own failures, of which the log tells too."""


@dataclass
class Told:
    """What came of a life."""

    wrong: list[str] = field(default_factory=list)
    did: list[str] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)


async def live(seed: int, database: str, folder: Path) -> Told:
    """The same seed throws the same dice; who is first where two do something at once is not drawn by it."""
    told, dice = Told(), Random(seed)
    unpaced = patch.multiple(rate_limit, MESSAGES_PER_SECOND=1e6, MAX_BURST=1e6, MAX_UPDATES=10**6)
    unsaid = patch.object(
        logging.getLogger("bot.text.words"), "handle", lambda one: told.wrong.append(one.getMessage())
    )
    own_terms = patch.object(adopt, "read_terms_data", terms_drawn(dice, told.did))
    with capture_logs() as logs, unsaid, unpaced, own_terms, patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0):
        async with open_workspace(database, socket=seed % SOCKETS == 0) as workspace, AsyncExitStack() as later:
            workspace.slack.weather.seed = seed
            workspace.slack.deliveries.retry_scale = 0.001  # Slack waits for minutes before it repeats an event
            if workspace.demo.socket:
                workspace.slack.deliveries.deadline_seconds = 3  # as Slack waits on a line that has gone silent
            hands = RandomUsers(workspace.slack, dice, workspace.demo.clock.now)
            hands.did, hands.sitting = told.did, seed % MEETINGS == 0
            if hands.sitting:
                await sit_down(workspace, dice)
            try:
                for _ in range(ACTS):
                    async with asyncio.timeout(TIMEOUT_SECONDS):
                        told.counts[await _something(workspace, hands, dice, later)] += 1
                workspace.slack.weather.clear()
                async with asyncio.timeout(TIMEOUT_SECONDS):
                    await _quiet(workspace)
                told.wrong += await broken(workspace, folder)
                told.counts += await recorded(workspace)
            except TimeoutError:
                told.wrong.append(f"hangs after: {hands.did[-1]}")
    told.wrong += [
        _with_cause(line) for line in logs if line["event"] in OURS and not isinstance(line.get("exc_info"), AWAY)
    ]
    told.wrong += [f"a secret in the log: {line}" for line in logs if SECRET.search(str(line))]
    told.counts["refused"] = hands.refused
    return told


def _with_cause(line: dict) -> str:
    error = line.get("exc_info")
    return f"log: {line}" + ("".join(traceback.format_exception(error)) if isinstance(error, Exception) else "")


async def _something(workspace: Workspace, hands: RandomUsers, dice: Random, later: AsyncExitStack) -> str:
    drawn = dice.random()
    if drawn < 0.08:
        workspace.slack.weather.clear()
        for rule in dice.sample(WEATHER + ON_A_SOCKET * 3 * workspace.demo.socket, dice.randrange(4)):
            workspace.slack.weather.add(**rule)
            hands.did.append(f"weather: {rule}")
        return "weathers"
    if drawn < 0.15 and hands.sitting:  # a meeting lasts for a while
        hands.sitting = dice.random() < 0.7
        drawn = 0.17
    if drawn < 0.10 and (moments := await workspace.moments("label")):
        label = dice.choice(sorted(moments))
        hands.did.append(f"time passes until: {label}")
        await workspace.advance(max(datetime.fromisoformat(moments[label]) - hands.now(), timedelta()) + MINUTE)
        return "leaps in time"
    if drawn < 0.15:
        ahead = timedelta(hours=dice.choice((1, 5, 24, 24, 72, 200)))
        hands.did.append(f"{ahead} pass")
        await workspace.advance(ahead)
        return "leaps in time"
    if drawn < 0.17:
        hands.did.append("the program ends, and starts again")
        await _again(workspace, later)
        return "restarts"
    if workspace.demo.socket:
        await workspace.until(lambda: workspace.slack.deliveries.stage.sockets.open, "a line to Slack")
    await (hands.all_at_once() if drawn < 0.21 else hands.act())
    return "acts"


async def _again(workspace: Workspace, later: AsyncExitStack) -> None:
    """Another program on the same database, at the same address. It would not begin while Slack does not answer."""
    workspace.slack.weather.clear()
    old = workspace.demo.bot
    await old.stop()
    workspace.demo.bot = Quorate(old.settings, clock=workspace.demo.clock, rehearsal=True)
    await workspace.demo.bot.start()
    later.push_async_callback(workspace.demo.bot.stop)
    if not workspace.demo.socket:
        workspace.slack.events_url = workspace.demo.bot.url + "/slack/events"
    workspace.slack.clock_url = workspace.demo.bot.url + PATH


async def _quiet(workspace: Workspace) -> None:
    """Nobody does anything any more, and Slack is well: all that was open closes, and all that was owed goes out."""
    await workspace.advance(timedelta(days=45))
    await workspace.slack.settled()


async def many(first: int, last: int) -> None:
    """One after the other, each on a database of its own."""
    total: Counter[str] = Counter()
    for seed in range(first, last + 1):
        with tempfile.TemporaryDirectory() as name:
            told = await live(seed, new_database("sqlite", Path(name)), Path(name))
        total += told.counts
        if first == last:
            print(*told.did, "", sep="\n")
        for one in told.wrong:
            print(f"{seed}: {one}", flush=True)
    print(", ".join(f"{number} {what}" for what, number in total.items()))


if __name__ == "__main__":
    asyncio.run(many(int(sys.argv[1]), int(sys.argv[-1])))
