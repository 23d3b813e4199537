"""`quorate explain`, `verify` and `export`: explain a decision, check the audit log, and export the record."""

import asyncio
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import TextIO

from bot.cli.database import find_bodies, find_body, open_existing_store, require_one_team, run_with_store
from bot.cli.options import CommandError, prints_command_errors, stage_files
from bot.evidence import bundle
from bot.evidence.bundle import Export
from bot.services.briefs import explanation as explaining
from bot.services.briefs.explanation import ExplainQuery, VerifyQuery, VerifyReport
from bot.text import words
from bot.views.decisions.result import explanation_lines
from storage.facts import Act
from storage.store import Command, Store
from storage.transaction import Transaction


def ask[Q: Command, R](
    database: str,
    query: Callable[[Transaction, Q], R],
    question: Callable[[Act], Q],
    *,
    body: str = "",
    team: str = "",
) -> list[R]:
    """Run a query in each workspace, or only in `team` and in those that have the committee `body`."""

    async def run() -> list[R]:
        async with open_existing_store(database) as store:
            teams = sorted({match.team for match in await find_bodies(store, body, team)})
            return [await store.read(query, question(_make_act(team))) for team in teams]

    return asyncio.run(run())


def ask_one[Q: Command, R](
    database: str,
    query: Callable[[Transaction, Q], R | None],
    question: Callable[[Act], Q],
    *,
    decision: str = "",
    body: str = "",
    team: str = "",
) -> R:
    """Return the result from the only workspace that has this decision or committee. Raises CommandError otherwise."""
    results = ask(database, lambda tx, command: (tx.team, query(tx, command)), question, body=body, team=team)
    by_team = {team: result for team, result in results if result is not None}
    if not by_team:
        raise CommandError(words().say("no-such-decision" if decision else "replay-no-body", ref=decision, body=body))
    require_one_team(decision or body, by_team)
    return next(iter(by_team.values()))


def _make_act(team: str) -> Act:
    return Act(team=team, person="", request="", via="terminal")


@prints_command_errors
def explain(decision: str, *, database: str, out: TextIO, err: TextIO, team: str = "") -> int:  # noqa: ARG001 - the decorator prints to `err`
    """Run `quorate explain`: print how a decision was reached, and return the exit status.

    The status is 0 normally, 1 if a recount differs from the announced result, and 2 if there is no such decision.
    """
    explanation = ask_one(
        database,
        explaining.explain,
        lambda act: ExplainQuery(act=act, ref_or_id=decision),
        decision=decision,
        team=team,
    )
    for line in explanation_lines(explanation, words()):
        print(line, file=out)
    return 0 if explanation.announced_equals_replay else 1


@prints_command_errors
def verify(body: str, *, database: str, out: TextIO, err: TextIO, team: str = "") -> int:
    """Run `quorate verify`: check the audit logs, recount every result and print any problems.

    Return 0 if there are none, 1 if there are, or 2 if there is no such committee.
    """
    reports = ask(
        database,
        lambda tx, query: (tx.team, explaining.verify(tx, query)),
        lambda act: VerifyQuery(act=act, body=body or None),
        body=body,
        team=team,
    )
    if not reports:
        print(words().say("database-has-no-bodies"), file=out)
    status = print_reports(dict(reports), out, err)
    if reports and status == 0 and not any(report.unchecked_rows for _, report in reports):
        print(words().say("verified-no-problems"), file=out)
    return status


def print_reports(reports: Mapping[str, VerifyReport], out: TextIO, err: TextIO) -> int:
    """Print each workspace's report, with its ID if there are several. Return 1 if any has a problem, otherwise 0."""
    for team, report in reports.items():
        prefix = f"{team}: " if len(reports) > 1 else ""
        for line in _summarise(report):
            print(prefix + line, file=out)
        for problem in report.problems:
            print(prefix + problem.removeprefix(prefix), file=err)
    return 1 if any(report.problems for report in reports.values()) else 0


def _summarise(report: VerifyReport) -> Iterator[str]:
    yield words().say("verified", bodies=report.bodies, events=report.events, decisions=report.decisions)
    if report.earlier:
        yield words().say("verified-before", count=report.earlier)
    if report.adopted_rows:
        yield words().say("verified-since-upgrade", count=report.adopted_rows)
    if report.unchecked_rows:
        yield words().say("verified-not-yet", count=report.unchecked_rows)


def export(body: str, folder: Path, *, database: str, out: TextIO, err: TextIO, team: str = "") -> int:
    """Run `quorate export`: write the evidence files of one committee, or of all, to `folder`.

    Return 0 if they were written, or 2 if there is no such committee or the folder is unusable.
    """

    async def run(store: Store) -> int:
        bodies = [await find_body(store, body, team)] if body else await find_bodies(store, team=team)
        paths: list[Path | None] = []
        with stage_files(folder) as staging:
            for workspace in sorted({match.team for match in bodies}):
                query = Export(act=_make_act(workspace), body=body, folder=staging)
                paths += (
                    [await store.read(bundle.export, query)] if body else await store.read(bundle.export_all, query)
                )
        for path in filter(None, paths):
            print(words().say("exported", file=str(folder / path.relative_to(staging))), file=out)
        if not bodies:
            print(words().say("database-has-no-bodies"), file=out)
        return 0

    return run_with_store(database, run, err)
