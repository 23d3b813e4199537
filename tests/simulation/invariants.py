"""The invariants that must hold after every simulation run, whatever users did and whatever failed."""

import asyncio
import io
import re
from collections import Counter
from collections.abc import Callable, Iterable
from datetime import timedelta
from pathlib import Path

from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import AGREES, CANNOT_TELL
from bot.evidence.verifier.main import verify as judge
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.budgets import BudgetsQuery
from storage import tables as t
from storage.facts import Act, DecisionState
from storage.transaction import Transaction
from tests.support.faults.slack_requests import rows
from tests.support.money_checks import CAN_START, check_books, check_spending, find_bar_to_spending, list_closed
from tests.support.simulated import list_posted
from tests.support.stories.workspace import Workspace

TIMEOUT_SECONDS = 60
SECRET = re.compile(r"xox[bp]-|xapp-|signing-secret|ticket=")


async def recorded(workspace: Workspace) -> Counter[str]:
    """Count the audit events of each type, which shows how much of the product a run exercised."""
    return Counter(event["type"] for event in await rows(workspace.demo.bot.store, t.Events, "type"))


async def broken(workspace: Workspace, folder: Path) -> list[str]:
    """Check every invariant and return a description of each violation."""
    store = workspace.demo.bot.store
    bodies = await store.bodies()
    act = Act(team=bodies[0].team, person="", request="", via="terminal")
    report = await store.read(verify, VerifyQuery(act=act, body=None))
    problems = [f"verify: {problem}" for problem in report.problems]
    for body in bodies:
        output = io.StringIO()
        written = await store.read(export, Export(act=act, body=body.key, folder=folder))
        if written and judge(str(written), (), None, (), output) not in {AGREES, CANNOT_TELL}:
            problems.append(f"evidence of {body.key}: {output.getvalue()}")
    problems += await _check_ballots(store)
    problems += await _check_closing(workspace)
    problems += await _check_delivery(workspace)
    problems += await check_money(workspace)
    return problems + _check_posts(workspace)


async def check_money(workspace: Workspace) -> list[str]:
    """Check each committee's books as its secretary and a member see them, and every result that allows spending."""

    def check(tx: Transaction, query: BudgetsQuery) -> list[str]:
        body = tx.body(query.body)
        members = sorted(filter(None, tx.holders(body.id).values()))
        readers = [*tx.officers(body.id, "secretariat")[:1], *members[:1]]
        return [
            *check_spending(tx, body),
            *(problem for reader in readers for problem in check_books(tx, body, reader)),
        ]

    return await _check_each_body(workspace, check)


async def check_permissions_to_spend(workspace: Workspace, screens: Iterable[str]) -> list[str]:
    """Report each of these screens that says that spending can start, about a decision that has not earned it."""

    def check(tx: Transaction, query: BudgetsQuery) -> list[str]:
        return [
            f"a screen allows spending: {reason} ({decision.ref})"
            for screen in allowing
            for decision in list_closed(tx, tx.body(query.body))
            if decision.id in screen and (reason := find_bar_to_spending(tx, decision))
        ]

    allowing = [screen for screen in screens if CAN_START in screen]
    return await _check_each_body(workspace, check) if allowing else []


async def _check_each_body(workspace: Workspace, check: Callable[[Transaction, BudgetsQuery], list[str]]) -> list[str]:
    store, problems = workspace.demo.bot.store, []
    for body in await store.bodies():
        act = Act(team=body.team, person="", request="", via="terminal")
        problems += await store.read(check, BudgetsQuery(act=act, body=body.id))
    return problems


def _check_posts(workspace: Workspace) -> list[str]:
    """Report any posted message that notifies a whole channel or contains a secret."""
    posts = list_posted(workspace.slack.ledger)
    return [f"must not be said: {post.text}" for post in posts if post.pages or SECRET.search(post.text or "")]


async def _check_ballots(store) -> list[str]:
    """Report receipts without a stored ballot, and seats with more than one live ballot in a decision."""
    ballots = await rows(store, t.Ballots, "id", "seat", "decision", "live")
    live = Counter((ballot["decision"], ballot["seat"]) for ballot in ballots if ballot["live"])
    problems = [f"{seat} has {number} votes on {decision}" for (decision, seat), number in live.items() if number != 1]
    known = {ballot["id"] for ballot in ballots}
    receipts = await rows(store, t.Outbox, "key", kind="receipt")
    receipted = {receipt["key"].split(":")[2] for receipt in receipts}
    return problems + [f"a receipt for {ballot_id}, which is not stored" for ballot_id in receipted - known]


async def _check_closing(workspace: Workspace) -> list[str]:
    """Report missed deadlines, and closed decisions that have no outcome."""
    store = workspace.demo.bot.store
    late, since = await store.overdue(await store.now())
    problems = [f"{late} deadlines have passed, the first at {since}"] if late else []
    names = ("ref", "state", "outcome")
    decisions = await rows(store, t.Decisions, *names)
    return problems + [
        f"{d['ref']} has no result" for d in decisions if d["state"] == DecisionState.CLOSED and not d["outcome"]
    ]


async def _check_delivery(workspace: Workspace) -> list[str]:
    """Wait for the outbox to drain, then report messages that are still waiting or were sent twice."""
    store = workspace.demo.bot.store
    for _ in range(TIMEOUT_SECONDS * 4):
        late, since = await store.backlog(await store.now() - timedelta(seconds=1))
        if not late and not workspace.demo.bot.delivery.under_way:
            break
        await asyncio.sleep(0.25)
    problems = [f"{late} messages wait, the oldest since {since}"] if late else []
    posts = [entry for entry in list_posted(workspace.slack.ledger) if entry.metadata]
    sent = Counter(entry.metadata["event_payload"]["parcel"] for entry in posts)
    twice = {message for message, number in sent.items() if number > 1}
    return problems + [
        f"sent {sent[duplicate]} times: {next(e.text for e in posts if e.metadata['event_payload']['parcel'] == duplicate)[:80]}"
        for duplicate in twice
    ]
