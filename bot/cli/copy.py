"""`quorate copy`: move a SQLite database to PostgreSQL, and verify the copy before it is committed."""

from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TextIO

from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeRemainingColumn
from sqlalchemy import make_url

from bot.cli.database import require_database
from bot.cli.options import CommandError, prints_command_errors
from bot.cli.records import print_reports
from bot.services.briefs.explanation import VerifyQuery, VerifyReport, verify
from bot.text import words
from storage.copying import CopyError, DatabaseCopy, open_copy
from storage.facts import Act


@prints_command_errors
def copy_database(target: str, *, database: str, out: TextIO, err: TextIO) -> int:
    """Return 0 if copied, 1 if copied from a source that fails `quorate verify`, or 2 if nothing was copied."""
    source = make_url(database)
    if source.get_backend_name() != "sqlite":
        raise CommandError(words().say("copy-source-not-sqlite"))
    if make_url(target).get_backend_name() == "sqlite":
        raise CommandError(words().say("copy-target-not-postgres"))
    require_database(database)
    try:
        with open_copy(Path(str(source.database)), target) as copy:
            rows, skipped = copy.count_rows(), copy.list_foreign_tables()
            reports = _copy_and_verify(copy, rows, out)
            copy.commit()
    except CopyError as error:
        raise CommandError(words().say(f"copy-{error.code}", **error.details)) from error
    print(words().say("copy-done", rows=rows), file=out)
    if skipped:
        print(words().say("copy-skipped", tables=", ".join(skipped)), file=out)
    if status := print_reports(reports, out, err):
        print(words().say("copy-source-problems"), file=err)
    print(words().say("copy-next"), file=out)
    return status


def _copy_and_verify(copy: DatabaseCopy, rows: int, out: TextIO) -> dict[str, VerifyReport]:
    """Return each workspace's report on its audit log. Without a terminal, the bars are printed once, at the end."""
    columns = TextColumn("{task.description}"), BarColumn(), MofNCompleteColumn(), TimeRemainingColumn()
    with Progress(*columns, console=Console(file=out)) as progress:
        for key, step in (("copy-step-copying", copy.copy_rows), ("copy-step-comparing", copy.compare_rows)):
            step(partial(progress.advance, progress.add_task(words().say(key), total=rows)))
        teams = progress.track(copy.list_teams(), description=words().say("copy-step-verifying"))
        return {team: _verify_workspace(copy, team) for team in teams}


def _verify_workspace(copy: DatabaseCopy, team: str) -> VerifyReport:
    """Verify the copy's audit log. A problem is acceptable only if the source has exactly the same one."""
    act = Act(team=team, person="", request="", via="terminal")
    query = partial(verify, query=VerifyQuery(act=act))
    report = copy.read_target(act, query)
    if report.problems and _sort_problems(report) != _sort_problems(copy.read_source(act, query)):
        raise CopyError("log-differs", team=team)
    return report


def _sort_problems(report: VerifyReport) -> VerifyReport:
    return replace(report, problems=tuple(sorted(report.problems)))
