"""Run a seeded simulation of the whole bot, with random users, clock jumps, Slack faults and restarts.

Run `python -m tests.simulation.play SEED` to print a run's actions and any problems found.
"""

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

from bot import adoption
from bot.app import Quorate
from bot.delivery import outbox, rate_limits
from bot.demo.app import list_demo_routes
from bot.demo.controls import CLOCK_PATH
from tests.simulation.initial_states import sit_down, terms_drawn
from tests.simulation.invariants import SECRET, broken, recorded
from tests.simulation.random_users import RandomUsers
from tests.support.databases import new_database
from tests.support.stories.workspace import Workspace, open_workspace

ACTS = 60
MINUTE = timedelta(minutes=1)
TIMEOUT_SECONDS = 120
"""A step that takes longer than this, even on a busy machine, has hung."""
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
"""One run in `SOCKETS` uses Socket Mode, and one in `MEETINGS` starts during a meeting."""
OURS = {"incident", "sweep", "outbox", "undeliverable", "not ended in time"}
"""Log events that must never occur, because Slack always recovers and the database never fails."""
AWAY = (SlackClientError, aiohttp.ClientError, TimeoutError)
"""Exceptions caused by Slack's own failures, which are expected in the log."""


@dataclass
class Told:
    """The result of a simulation run: the problems found, the actions taken and their counts."""

    wrong: list[str] = field(default_factory=list)
    did: list[str] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)


async def live(seed: int, database: str, folder: Path) -> Told:
    """Run one simulation and return its result.

    The seed fixes the random choices, but not the order of concurrent actions.
    """
    result, dice = Told(), Random(seed)
    unpaced = patch.multiple(rate_limits, MESSAGES_PER_SECOND=1e6, MAX_BURST=1e6, MAX_UPDATES=10**6)
    text_errors = patch.object(
        logging.getLogger("bot.text.words"), "handle", lambda record: result.wrong.append(record.getMessage())
    )
    own_terms = patch.object(adoption, "read_terms_data", terms_drawn(dice, result.did))
    with capture_logs() as logs, text_errors, unpaced, own_terms, patch.object(outbox, "CHANNEL_PACE_SECONDS", 0.0):
        async with open_workspace(database, socket=seed % SOCKETS == 0) as workspace, AsyncExitStack() as stack:
            workspace.slack.weather.seed = seed
            workspace.slack.deliveries.retry_scale = 0.001  # Slack waits for minutes before it repeats an event
            if workspace.demo.socket:
                workspace.slack.deliveries.deadline_seconds = 3  # Slack's timeout on a silent connection
            users = RandomUsers(workspace.slack, dice, workspace.demo.clock.now)
            users.did, users.sitting = result.did, seed % MEETINGS == 0
            if users.sitting:
                await sit_down(workspace, dice)
            try:
                for _ in range(ACTS):
                    async with asyncio.timeout(TIMEOUT_SECONDS):
                        result.counts[await _take_step(workspace, users, dice, stack)] += 1
                workspace.slack.weather.clear()
                async with asyncio.timeout(TIMEOUT_SECONDS):
                    await _wind_down(workspace)
                result.wrong += await broken(workspace, folder)
                result.counts += await recorded(workspace)
            except TimeoutError:
                result.wrong.append(f"hangs after: {users.did[-1]}")
    result.wrong += [
        _format_log_error(line) for line in logs if line["event"] in OURS and not isinstance(line.get("exc_info"), AWAY)
    ]
    result.wrong += [f"a secret in the log: {line}" for line in logs if SECRET.search(str(line))]
    result.counts["refused"] = users.refused
    return result


def _format_log_error(line: dict) -> str:
    error = line.get("exc_info")
    return f"log: {line}" + ("".join(traceback.format_exception(error)) if isinstance(error, Exception) else "")


async def _take_step(workspace: Workspace, users: RandomUsers, dice: Random, stack: AsyncExitStack) -> str:
    roll = dice.random()
    if roll < 0.08:
        workspace.slack.weather.clear()
        for rule in dice.sample(WEATHER + ON_A_SOCKET * 3 * workspace.demo.socket, dice.randrange(4)):
            workspace.slack.weather.add(**rule)
            users.did.append(f"weather: {rule}")
        return "weathers"
    if roll < 0.15 and users.sitting:  # a meeting lasts for a while
        users.sitting = dice.random() < 0.7
        roll = 0.17
    if roll < 0.10 and (moments := await workspace.moments("label")):
        label = dice.choice(sorted(moments))
        users.did.append(f"time passes until: {label}")
        await workspace.advance(max(datetime.fromisoformat(moments[label]) - users.now(), timedelta()) + MINUTE)
        return "leaps in time"
    if roll < 0.15:
        ahead = timedelta(hours=dice.choice((1, 5, 24, 24, 72, 200)))
        users.did.append(f"{ahead} pass")
        await workspace.advance(ahead)
        return "leaps in time"
    if roll < 0.17:
        users.did.append("the program ends, and starts again")
        await _restart(workspace, stack)
        return "restarts"
    if workspace.demo.socket:
        await workspace.until(lambda: workspace.slack.deliveries.stage.sockets.open, "a line to Slack")
    await (users.all_at_once() if roll < 0.21 else users.act())
    return "acts"


async def _restart(workspace: Workspace, stack: AsyncExitStack) -> None:
    """Restart the bot on the same database. Faults are cleared first, because it needs Slack to start."""
    workspace.slack.weather.clear()
    old = workspace.demo.bot
    await old.stop()
    workspace.demo.bot = Quorate(old.settings, clock=workspace.demo.clock, demo_routes=list_demo_routes)
    await workspace.demo.bot.start()
    stack.push_async_callback(workspace.demo.bot.stop)
    if not workspace.demo.socket:
        workspace.slack.events_url = workspace.demo.bot.url + "/slack/events"
    workspace.slack.clock_url = workspace.demo.bot.url + CLOCK_PATH


async def _wind_down(workspace: Workspace) -> None:
    """Advance the clock by 45 days, so that every open vote closes and every message is sent."""
    await workspace.advance(timedelta(days=45))
    await workspace.slack.settled()


async def many(first: int, last: int) -> None:
    """Run the seeds from `first` to `last` in turn, each on a new database, and print the results."""
    total: Counter[str] = Counter()
    for seed in range(first, last + 1):
        with tempfile.TemporaryDirectory() as name:
            result = await live(seed, new_database("sqlite", Path(name)), Path(name))
        total += result.counts
        if first == last:
            print(*result.did, "", sep="\n")
        for problem in result.wrong:
            print(f"{seed}: {problem}", flush=True)
    print(", ".join(f"{number} {label}" for label, number in total.items()))


if __name__ == "__main__":
    asyncio.run(many(int(sys.argv[1]), int(sys.argv[-1])))
