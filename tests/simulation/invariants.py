"""What has to be true after any life, whatever people did and whatever failed."""

from __future__ import annotations

import asyncio
import io
import re
from collections import Counter
from datetime import timedelta
from pathlib import Path

from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import AGREES, CANNOT_TELL
from bot.evidence.verifier.main import verify as judge
from bot.services.read_models.explanation import VerifyQuery, verify
from storage import tables as t
from storage.facts import Act, DecisionState
from tests.faults.slack_requests import rows
from tests.stories.workspace import Workspace

TIMEOUT_SECONDS = 60
SECRET = re.compile(r"xox[bp]-|xapp-|signing-secret|ticket=")


async def recorded(workspace: Workspace) -> Counter[str]:
    """How many entries of each kind the logs have: how far the people got."""
    return Counter(one["type"] for one in await rows(workspace.demo.bot.store, t.Events, "type"))


async def broken(workspace: Workspace, folder: Path) -> list[str]:
    """Everything that is not as it must be."""
    store = workspace.demo.bot.store
    bodies = await store.bodies()
    act = Act(team=bodies[0].team, person="", request="", via="terminal")
    report = await store.read(verify, VerifyQuery(act=act, body=None))
    wrong = [f"verify: {problem}" for problem in report.problems]
    for body in bodies:
        said = io.StringIO()
        written = await store.read(export, Export(act=act, body=body.key, folder=folder))
        if written and judge(str(written), (), None, (), said) not in {AGREES, CANNOT_TELL}:
            wrong.append(f"evidence of {body.key}: {said.getvalue()}")
    wrong += await _votes(store)
    wrong += await _closed(workspace)
    wrong += await _messages(workspace)
    return wrong + _said(workspace)


def _said(workspace: Workspace) -> list[str]:
    """Nothing that somebody typed calls a whole channel, and no secret is told."""
    posts = workspace.slack.ledger.posts()
    return [f"must not be said: {one.text}" for one in posts if one.pages or SECRET.search(one.text or "")]


async def _votes(store) -> list[str]:
    """Whoever was told that a vote is recorded has it on record; a seat has one live vote in each decision."""
    ballots = await rows(store, t.Ballots, "id", "seat", "decision", "live")
    live = Counter((one["decision"], one["seat"]) for one in ballots if one["live"])
    wrong = [f"{seat} has {number} votes on {decision}" for (decision, seat), number in live.items() if number != 1]
    known = {one["id"] for one in ballots}
    receipts = await rows(store, t.Outbox, "key", kind="receipt")
    told = {one["key"].split(":")[2] for one in receipts}
    return wrong + [f"a receipt for {one}, which is not stored" for one in told - known]


async def _closed(workspace: Workspace) -> list[str]:
    """No deadline has come that was not kept, and no closed decision is without a result."""
    store = workspace.demo.bot.store
    late, since = await store.overdue(await store.now())
    wrong = [f"{late} deadlines have passed, the first at {since}"] if late else []
    names = ("ref", "state", "outcome")
    decisions = await rows(store, t.Decisions, *names)
    return wrong + [
        f"{d['ref']} has no result" for d in decisions if d["state"] == DecisionState.CLOSED and not d["outcome"]
    ]


async def _messages(workspace: Workspace) -> list[str]:
    """All that was owed went out, and nothing of it twice."""
    store = workspace.demo.bot.store
    for _ in range(TIMEOUT_SECONDS * 4):
        late, since = await store.backlog(await store.now() - timedelta(seconds=1))
        if not late and not workspace.demo.bot.delivery.under_way:
            break
        await asyncio.sleep(0.25)
    wrong = [f"{late} messages wait, the oldest since {since}"] if late else []
    posts = [entry for entry in workspace.slack.ledger.posts() if entry.metadata]
    sent = Counter(entry.metadata["event_payload"]["parcel"] for entry in posts)
    twice = {parcel for parcel, number in sent.items() if number > 1}
    return wrong + [
        f"sent {sent[one]} times: {next(e.text for e in posts if e.metadata['event_payload']['parcel'] == one)[:80]}"
        for one in twice
    ]
