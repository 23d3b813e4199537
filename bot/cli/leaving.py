"""The subcommands that output, verify or erase a record: file, letterhead, verify, export, erase and publish."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable
from datetime import date
from pathlib import Path

from bot.cli.options import add_team_option
from bot.rules.parsing.days import day_typed, list_readings
from bot.settings import read_database_url

Parser = argparse.ArgumentParser


def add_leaving(verbs: argparse._SubParsersAction[Parser], with_database: Callable[[Parser], Parser]) -> None:
    """Add the file, letterhead, verify, export, erase and publish subcommands to the parser."""
    _add_file(verbs, with_database)
    letterhead = verbs.add_parser("letterhead")
    letterhead.add_argument("file", nargs="?", type=Path, metavar="FILE", help="a .docx that contains {{paper}}")
    letterhead.add_argument("--body", required=True, metavar="KEY", help="the committee's short name")
    letterhead.add_argument("--remove", action="store_true", help="stop using the letterhead")
    letterhead.add_argument("--out", type=Path, default=Path(), metavar="FOLDER", help="where to save a sample")
    with_database(add_team_option(letterhead)).set_defaults(run=_run_letterhead, error=letterhead.error)

    verify = verbs.add_parser("verify")
    verify.add_argument("file", nargs="?", default="", metavar="FILE", help="a file from `export`; needs no database")
    verify.add_argument("--words", action="append", default=[], help="a verification code to check")
    verify.add_argument("--against", default=None, metavar="OLDER", help="an earlier export that this one must extend")
    verify.add_argument(
        "--file", dest="papers", action="append", default=[], help="a document to check against the record"
    )
    verify.add_argument("--body", default="", help="only this committee")
    with_database(add_team_option(verify)).set_defaults(run=_run_verify, error=verify.error)

    export = verbs.add_parser("export")
    export.add_argument("--body", default="", metavar="KEY", help="(default: all, each workspace in its own folder)")
    export.add_argument("--out", type=Path, default=Path(), metavar="FOLDER", help="output folder (default: here)")
    with_database(add_team_option(export)).set_defaults(run=_run_export)

    erase = verbs.add_parser("erase")
    erase.add_argument("words", nargs="?", default="", metavar="WORDS", help="whole words, or - to read stdin")
    erase.add_argument("--person", default="", metavar="ID", help="the Slack ID of someone who has left")
    erase.add_argument("--reason", required=True, metavar="WHY", help="replaces the text, and stays on record")
    erase.add_argument("--body", required=True, metavar="KEY")
    add_team_option(with_database(erase)).set_defaults(run=_run_erase, error=erase.error)

    publish = verbs.add_parser("publish")
    publish.add_argument("--body", required=True, metavar="KEY")
    publish.add_argument("--out", type=Path, required=True, metavar="FOLDER", help="output folder, replaced each time")
    with_database(add_team_option(publish)).set_defaults(run=_run_publish)


def _add_file(verbs: argparse._SubParsersAction[Parser], with_database: Callable[[Parser], Parser]) -> None:
    file = verbs.add_parser("file")
    file.add_argument("what", metavar="WHAT", help="minutes, agenda, ...; an unknown name lists them all")
    file.add_argument("--body", required=True, metavar="KEY", help="the committee's short name")
    file.add_argument(
        "--meeting", type=_parse_date, metavar="DAY", help="its date, such as 2027-01-14 (default: the last or next)"
    )
    file.add_argument("--decision", default="", metavar="REF", help="for a notice: cluster-2027-1 (default: latest)")
    file.add_argument(
        "--from",
        dest="since",
        type=_parse_date,
        metavar="DAY",
        help="for registers: first date; for the log: any day of its year",
    )
    file.add_argument("--until", type=_parse_date, metavar="DAY", help="for registers: last date")
    file.add_argument("--language", choices=("en", "cy"), default="en", help="(default: en)")
    file.add_argument("--form", choices=("word", "pdf", "workbook", "csv", "json"), help="file format")
    file.add_argument("--out", type=Path, default=Path(), metavar="FOLDER", help="output folder (default: here)")
    with_database(add_team_option(file)).set_defaults(run=_run_file)


def _parse_date(typed: str) -> date | str:
    """Figures such as 3/4/2027 stay as text until the committee, and so their order, is known."""
    if list_readings(typed):
        return typed
    if (day := day_typed(typed)) is None:
        raise argparse.ArgumentTypeError(f"{typed} is not a date such as 2027-01-14")
    return day


def _run_file(args: argparse.Namespace) -> int:
    from bot.cli.file import Wanted, write_file  # noqa: PLC0415

    options = {
        name: getattr(args, name)
        for name in ("what", "body", "meeting", "decision", "since", "until", "language", "form", "out", "team")
    }
    return write_file(Wanted(**options), database=read_database_url(args.database), out=sys.stdout, err=sys.stderr)


def _run_letterhead(args: argparse.Namespace) -> int:
    from bot.cli.letterhead import give_letterhead  # noqa: PLC0415

    if (args.file is None) is not args.remove:
        args.error("expected a FILE, or --remove")
    database = read_database_url(args.database)
    return give_letterhead(
        args.file, args.body, args.out, team=args.team, database=database, out=sys.stdout, err=sys.stderr
    )


def _run_export(args: argparse.Namespace) -> int:
    from bot.cli.records import export  # noqa: PLC0415

    return export(
        args.body,
        args.out,
        team=args.team,
        database=read_database_url(args.database),
        out=sys.stdout,
        err=sys.stderr,
    )


def _run_erase(args: argparse.Namespace) -> int:
    from bot.cli.erase import Wanted, erase_words  # noqa: PLC0415

    if not args.words and not args.person:
        args.error("expected WORDS, or --person ID")
    typed = sys.stdin.read() if args.words == "-" else args.words
    wanted = Wanted(body=args.body, words=typed, person=args.person, reason=args.reason, team=args.team)
    ask = input if sys.stdin is not None and sys.stdin.isatty() and sys.stdout.isatty() else None
    return erase_words(wanted, database=read_database_url(args.database), out=sys.stdout, err=sys.stderr, ask=ask)


def _run_publish(args: argparse.Namespace) -> int:
    from bot.cli.publish import publish  # noqa: PLC0415

    return publish(
        args.body,
        args.out,
        team=args.team,
        database=read_database_url(args.database),
        out=sys.stdout,
        err=sys.stderr,
    )


def _run_verify(args: argparse.Namespace) -> int:
    if args.file:
        from bot.evidence.verifier import main as evidence  # noqa: PLC0415

        return evidence.verify(args.file, args.words, args.against, args.papers, sys.stdout)
    if args.words or args.against or args.papers:
        args.error("--words, --against and --file need an evidence file: quorate verify FILE")
    from bot.cli.records import verify  # noqa: PLC0415

    return verify(args.body, team=args.team, database=read_database_url(args.database), out=sys.stdout, err=sys.stderr)
