"""The command `quorate`: runs the program, tries terms of reference, and tells what the record holds."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Sequence
from importlib.metadata import version
from pathlib import Path

from bot.cli.leaving import add_leaving
from bot.cli.operating import add_operating
from bot.cli.serve import run_bot, run_demo
from bot.environment import SettingsError
from bot.settings import port, read_database_url
from bot.shutdown import escape_unprintable_output, run_until_pipe_closes

COULD_NOT = 2
_ONE_OF = "a reference (cluster-2026-1) or id; or a file of cases, and a case's name or number"
_BALLOTS = "for, against, abstain, or none to take a vote away"


def main(arguments: Sequence[str] | None = None) -> int:
    """Run one sub-command; its exit status: 0 all well, 1 found wanting, 2 could not be tried."""
    escape_unprintable_output()
    parser = _parser()
    given = parser.parse_args(arguments)
    if not given.run:
        parser.print_help()
        return 0
    try:
        return run_until_pipe_closes(lambda: int(given.run(given)))
    except SettingsError as error:
        for problem in error.problems:
            print(problem, file=sys.stderr)
        return COULD_NOT
    except KeyboardInterrupt:
        return 0
    except Exception as error:
        from bot.delivery.trouble import in_plain_words  # noqa: PLC0415  what goes well never loads it

        if (said := in_plain_words(error)) is None:
            raise
        print(said, file=sys.stderr)
        return COULD_NOT


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="quorate", description="Enforces a body's own terms of reference, in Slack.")
    parser.add_argument("--version", action="version", version=f"quorate {version('quorate')}")
    verbs = parser.add_subparsers(title="commands", metavar="COMMAND")
    parser.set_defaults(run=None)
    _running(verbs)
    _beginning(verbs)
    _terms(verbs)
    _records(verbs)
    add_leaving(verbs, _with_database)
    add_operating(verbs, _with_database)
    return parser


def _running(verbs: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    serve = verbs.add_parser("serve", help="run against Slack, with the settings from the environment")
    serve.set_defaults(run=run_bot)

    demo = verbs.add_parser("demo", help="run a rehearsal workspace and the bot in it, on this machine only")
    demo.add_argument("--port", type=port, default=3977, help="of the workspace's page (default 3977)")
    demo.add_argument("--bot-port", type=port, default=3978, help="of the bot (default 3978)")
    demo.add_argument("--socket", action="store_true", help="let the bot come by Socket Mode instead of HTTP")
    demo.add_argument("--database", default="", help="a database URL (default: a fresh SQLite file)")
    demo.set_defaults(run=_demo)

    adopt = verbs.add_parser("adopt", help="set up bodies from a file: terms, seats and who holds them")
    adopt.add_argument("file", type=Path)
    adopt.add_argument("--team", default="", help="the workspace's id, T...")
    adopt.add_argument("--workbook", action="store_true", help="only write the empty workbooks that the file names")
    adopt.set_defaults(run=_adopt)

    migrate = verbs.add_parser("migrate", help="bring the database up to this version")
    migrate.add_argument(
        "--role", default="", help="of PostgreSQL: who runs the program, where another owns the tables"
    )
    _with_database(migrate).set_defaults(run=_migrate)


def _terms(verbs: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    check = verbs.add_parser("check", help="run cases against terms of reference")
    check.add_argument("files", nargs="+", type=Path, metavar="FILE")
    check.add_argument("--json", action="store_true", help="one JSON object a line")
    check.set_defaults(run=_check)

    lint = verbs.add_parser("lint", help="tell what is wrong or surprising in terms of reference")
    lint.add_argument("file", metavar="FILE", help="terms, shipped terms by name, or a file of cases")
    lint.add_argument("cases", nargs="*", type=Path, metavar="CASES", help="files of cases (default: those beside it)")
    lint.add_argument("--fill", action="append", default=[], metavar="NAME=VALUE", help="a value for a blank")
    lint.add_argument("--alternates", default=None, metavar="SEAT,...", help="seats that have a named alternate")
    lint.add_argument("--json", action="store_true", help="one JSON object a line")
    lint.add_argument("--all", action="store_true", help="also what is so in many bodies")
    lint.set_defaults(run=_lint)

    schema = verbs.add_parser("schema", help="print the form of terms of reference as a JSON Schema, for editors")
    schema.add_argument("--cases", action="store_true", help="the form of a file of cases")
    schema.set_defaults(run=_schema)


def _beginning(verbs: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    new = verbs.add_parser("new-terms", help="ask ten questions, and write a body's first terms and cases")
    new.add_argument("file", nargs="?", type=Path, metavar="FILE", help="to write (default: called after the body)")
    new.add_argument("--answers", type=Path, metavar="FILE", help="answers by name, for scripts")
    for flag, told in _ANSWERS.items():
        new.add_argument(f"--{flag}", metavar="ANSWER", help=told)
    new.set_defaults(run=_new_terms)


_ANSWERS = {
    "name": "of the body",
    "members": 'their posts: "Chair, Treasurer, Councillor x7, Clerk (no vote)"',
    "chair": 'who takes the chair, and who stands in: "Chair, Treasurer"',
    "quorum": "majority, half, third, quarter, two-thirds, or a number of members",
    "vote": "what carries one: majority, two-thirds, three-quarters or all; with -members or -present: of those",
    "money": "what carries spending: same, or as --vote",
    "money-from": 'from which sum, or for what: "£500"',
    "tie": "casting (a casting vote), or lost",
    "between": "how many days a vote between meetings is open, or no",
    "notice": "of a meeting, in clear days, or no",
    "conflicts": "away (counts to nothing), or counted (towards the quorum)",
    "time-zone": "(default: Europe/London)",
    "holidays": "of which country (default: Wales)",
}
"""The flags with which the questions are answered."""


def _records(verbs: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    explain = verbs.add_parser("explain", help="print how a decision, or a case, is reached, clause by clause")
    explain.add_argument("what", nargs="+", metavar="DECISION | FILE CASE", help=_ONE_OF)
    _with_database(explain).set_defaults(run=_explain, error=explain.error)

    whatif = verbs.add_parser("whatif", help="show how a decision, or a case, would end with other votes")
    whatif.add_argument("what", nargs="+", metavar="DECISION | FILE CASE", help=_ONE_OF)
    whatif.add_argument("--ballots", action="append", default=[], metavar="SEAT=CHOICE,...", help=_BALLOTS)
    whatif.add_argument("--conflicts", action="append", default=[], metavar="SEAT,...", help="recused besides")
    whatif.add_argument("--alone", action="store_true", help="count these ballots only, and no other that was given")
    _with_database(whatif).set_defaults(run=_whatif, error=whatif.error)

    replay = verbs.add_parser("replay", help="list what draft terms would have made of a body's past decisions")
    replay.add_argument("--terms", required=True, metavar="DRAFT", help="a file, or shipped terms by name")
    replay.add_argument("--body", required=True, metavar="KEY", help="the body whose decisions they are")
    replay.add_argument("--fill", action="append", default=[], metavar="NAME=VALUE", help="a value for a blank")
    _with_database(replay).set_defaults(run=_replay, error=replay.error)


def _with_database(parser: argparse.ArgumentParser) -> argparse.ArgumentParser:
    parser.add_argument("--database", default="", help="a database URL (default: DATABASE_URL, else quorate.db here)")
    return parser


def _demo(given: argparse.Namespace) -> int:
    return run_demo(given, database=given.database and _database(given))


def _database(given: argparse.Namespace) -> str:
    return read_database_url(given.database)


def _adopt(given: argparse.Namespace) -> int:
    from bot.cli.adopt import adopt_file, write_empty  # noqa: PLC0415

    if given.workbook:
        return write_empty(given.file, out=sys.stdout, err=sys.stderr)
    return adopt_file(given.file, team=given.team, database=read_database_url(), out=sys.stdout, err=sys.stderr)


def _new_terms(given: argparse.Namespace) -> int:
    from bot.cli.new_terms import new_terms  # noqa: PLC0415

    answers = {(name := flag.replace("-", "_")): getattr(given, name) for flag in _ANSWERS}
    ask = input if sys.stdin.isatty() else None
    return new_terms(given.file, answers, given.answers, ask=ask, out=sys.stdout, err=sys.stderr)


def _check(given: argparse.Namespace) -> int:
    from bot.cases.run import run_check  # noqa: PLC0415

    return run_check(given.files, as_json=given.json, out=sys.stdout, err=sys.stderr)


def _lint(given: argparse.Namespace) -> int:
    from bot.cli.lint import run_lint  # noqa: PLC0415

    named = None if given.alternates is None else given.alternates.split(",")
    asked = {"fill": given.fill, "alternates": named, "as_json": given.json, "notes": given.all}
    return run_lint(given.file, given.cases, **asked, out=sys.stdout, err=sys.stderr)


def _schema(given: argparse.Namespace) -> int:
    from bot.cases.schema import either_text  # noqa: PLC0415

    print(either_text(cases=given.cases), end="")
    return 0


def _explain(given: argparse.Namespace) -> int:
    decision, file, case = _what(given)
    if file is not None:
        from bot.cases.explained import explain_case  # noqa: PLC0415

        return explain_case(file, case, out=sys.stdout, err=sys.stderr)
    from bot.cli.records import explain  # noqa: PLC0415

    return explain(decision, database=_database(given), out=sys.stdout, err=sys.stderr)


def _whatif(given: argparse.Namespace) -> int:
    from bot.cli.whatif import UnclearError, read_changes, whatif_case, whatif_decision  # noqa: PLC0415

    decision, file, case = _what(given)
    try:
        changes = read_changes(given.ballots, given.conflicts, alone=given.alone)
    except UnclearError as error:
        print(error, file=sys.stderr)
        return COULD_NOT
    if file is not None:
        return whatif_case(file, case, changes, out=sys.stdout, err=sys.stderr)
    return whatif_decision(decision, changes, database=_database(given), out=sys.stdout, err=sys.stderr)


def _replay(given: argparse.Namespace) -> int:
    from bot.cli.replay import replay  # noqa: PLC0415

    if wrong := next((one for one in given.fill if "=" not in one), None):
        given.error(f"--fill {wrong}: expected NAME=VALUE")
    return replay(given.terms, given.fill, given.body, database=_database(given), out=sys.stdout, err=sys.stderr)


def _what(given: argparse.Namespace) -> tuple[str, Path | None, str]:
    """(decision, None, "") for one argument; ("", file, case) for two."""
    match given.what:
        case [decision]:
            return decision, None, ""
        case [file, case]:
            return "", Path(file), case
        case _:
            given.error("expected one decision, or a file and a case")
            raise AssertionError


def _migrate(given: argparse.Namespace) -> int:
    from storage.store import open_store  # noqa: PLC0415

    open_store(_database(given)).migrate(given.role)
    print("The database is at this version.")
    return 0
