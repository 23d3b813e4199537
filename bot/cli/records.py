"""What the database can prove, on a terminal: why a decision ended as it did, and whether the record is whole."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from pathlib import Path
from typing import TextIO, TypeVar

from bot.evidence import bundle
from bot.evidence.bundle import Export
from bot.services.read_models import explanation as explaining
from bot.services.read_models.explanation import ExplainQuery, VerifyQuery
from bot.text import words
from bot.views.decisions.plain import explanation_lines
from storage.facts import Act
from storage.store import Command, Store, open_store
from storage.transaction import Transaction

Q = TypeVar("Q", bound=Command)
R = TypeVar("R")


def ask(database: str, query: Callable[[Transaction, Q], R], question: Callable[[Act], Q]) -> list[R]:
    """The answers to one question, a workspace each."""

    async def asked() -> list[R]:
        store: Store = open_store(database)
        await store.start()
        try:
            acts = [
                Act(team=team, person="", request="", via="terminal")
                for team in sorted({body.team for body in await store.bodies()})
            ]
            return [await store.read(query, question(act)) for act in acts]
        finally:
            await store.stop()

    return asyncio.run(asked())


def explain(decision: str, *, database: str, out: TextIO, err: TextIO) -> int:
    """`quorate explain`: 0 printed; 1 the replay differs from what was announced; 2 no such decision."""
    found = [e for e in ask(database, explaining.explain, lambda act: ExplainQuery(act=act, ref_or_id=decision)) if e]
    if not found:
        print(words().say("no-such-decision", ref=decision), file=err)
        return 2
    for explanation in found:
        for line in explanation_lines(explanation, words()):
            print(line, file=out)
    return 0 if all(explanation.announced_equals_replay for explanation in found) else 1


def verify(body: str, *, database: str, out: TextIO, err: TextIO) -> int:
    """`quorate verify`: 0 the logs are whole and every outcome replays; 1 they are not, and why; 2 no such body."""
    said, problems = words(), 0
    reports = ask(database, explaining.verify, lambda act: VerifyQuery(act=act, body=body or None))
    if body:  # a workspace that does not have it says nothing of one that does
        reports = [report for report in reports if report.bodies]
        if not reports:
            print(said.say("replay-no-body", body=body), file=err)
            return 2
    for report in reports:
        print(said.say("verified", bodies=report.bodies, events=report.events, decisions=report.decisions), file=out)
        if report.earlier:
            print(said.say("verified-before", count=report.earlier), file=out)
        if report.adopted_rows:
            print(said.say("verified-since-upgrade", count=report.adopted_rows), file=out)
        if report.unchecked_rows:
            print(said.say("verified-not-yet", count=report.unchecked_rows), file=out)
        for problem in report.problems:
            problems += 1
            print(problem, file=err)
    return 1 if problems else 0


def export(body: str, folder: Path, *, database: str, out: TextIO, err: TextIO) -> int:
    """`quorate export`: 0 written; 2 no such body, or the folder cannot be created."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError:
        print(words().say("folder-not-created", folder=str(folder)), file=err)
        return 2
    written: list[Path] = []
    if body:
        found = ask(database, bundle.export, lambda act: Export(act=act, body=body, folder=folder))
        written += [path for path in found if path]
    else:
        for paths in ask(database, bundle.export_all, lambda act: Export(act=act, body="", folder=folder)):
            written += paths
    for path in written:
        print(words().say("exported", file=str(path)), file=out)
    if body and not written:
        print(words().say("replay-no-body", body=body), file=err)
        return 2
    return 0
