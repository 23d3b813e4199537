"""What leaves the program on a terminal: documents as files, the evidence of a record, and what is erased from it."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable
from datetime import date
from pathlib import Path

from bot.rules.parsing.days import day_typed
from bot.settings import read_database_url

Parser = argparse.ArgumentParser


def add_leaving(verbs: argparse._SubParsersAction[Parser], with_database: Callable[[Parser], Parser]) -> None:
    """Their sub-commands."""
    _add_file(verbs, with_database)
    letterhead = verbs.add_parser("letterhead", help="have a body's documents written into its own Word file")
    letterhead.add_argument("file", nargs="?", type=Path, metavar="FILE", help="a .docx in which {{paper}} stands")
    letterhead.add_argument("--body", required=True, metavar="KEY", help="whose letterhead it is")
    letterhead.add_argument("--remove", action="store_true", help="write them without one again")
    letterhead.add_argument("--out", type=Path, default=Path(), metavar="FOLDER", help="for the last minutes in it")
    with_database(letterhead).set_defaults(run=_letterhead, error=letterhead.error)

    verify = verbs.add_parser(
        "verify", help="check the audit log and replay every outcome; or check a file of evidence"
    )
    verify.add_argument("file", nargs="?", default="", metavar="FILE", help="what `export` wrote; no database is asked")
    verify.add_argument("--words", action="append", default=[], help="four words that somebody noted of the record")
    verify.add_argument(
        "--against", default=None, metavar="OLDER", help="an older file, with which this one must begin"
    )
    verify.add_argument("--file", dest="papers", action="append", default=[], help="a paper: did it go out so?")
    verify.add_argument("--body", default="", help="only this body")
    with_database(verify).set_defaults(run=_verify, error=verify.error)

    export = verbs.add_parser("export", help="write the evidence of a body's record, for an auditor")
    export.add_argument("--body", default="", metavar="KEY", help="(default: all, each workspace in its own folder)")
    export.add_argument("--out", type=Path, default=Path(), metavar="FOLDER", help="where to (default: here)")
    with_database(export).set_defaults(run=_export)

    erase = verbs.add_parser("erase", help="erase words, or a person's data, from a body's record for good")
    erase.add_argument("words", nargs="?", default="", metavar="WORDS", help="as they are shown; - reads them as input")
    erase.add_argument("--person", default="", metavar="ID", help="somebody who has left, by their id in Slack")
    erase.add_argument("--reason", required=True, metavar="WHY", help="stands in their place, and stays on record")
    erase.add_argument("--body", required=True, metavar="KEY")
    with_database(erase).set_defaults(run=_erase, error=erase.error)

    publish = verbs.add_parser("publish", help="write the pages that a body publishes, for any web server")
    publish.add_argument("--body", required=True, metavar="KEY")
    publish.add_argument("--out", type=Path, required=True, metavar="FOLDER", help="its own; written anew each time")
    with_database(publish).set_defaults(run=_publish)


def _add_file(verbs: argparse._SubParsersAction[Parser], with_database: Callable[[Parser], Parser]) -> None:
    file = verbs.add_parser("file", help="write a document of a body, such as minutes, into a folder")
    file.add_argument("what", metavar="WHAT", help="minutes, agenda ...; another word lists all that there are")
    file.add_argument("--body", required=True, metavar="KEY", help="whose document it is")
    file.add_argument(
        "--meeting", type=_day, metavar="DAY", help="its day, 2027-01-14 (default: the last, or the next)"
    )
    file.add_argument("--decision", default="", metavar="REF", help="of a notice: cluster-2027-1 (default: the last)")
    file.add_argument("--from", dest="since", type=_day, metavar="DAY", help="of registers: nothing earlier")
    file.add_argument("--until", type=_day, metavar="DAY", help="of registers: nothing later")
    file.add_argument("--language", choices=("en", "cy"), default="en", help="(default: en)")
    file.add_argument("--form", choices=("word", "pdf", "workbook", "csv", "json"), help="(default: the usual one)")
    file.add_argument("--out", type=Path, default=Path(), metavar="FOLDER", help="where to (default: here)")
    with_database(file).set_defaults(run=_file)


def _day(typed: str) -> date:
    if (day := day_typed(typed)) is None:
        raise argparse.ArgumentTypeError(f"{typed} is no day: expected one such as 2027-01-14")
    return day


def _file(given: argparse.Namespace) -> int:
    from bot.cli.file import Wanted, write_file  # noqa: PLC0415

    asked = {
        name: getattr(given, name)
        for name in ("what", "body", "meeting", "decision", "since", "until", "language", "form", "out")
    }
    return write_file(Wanted(**asked), database=read_database_url(given.database), out=sys.stdout, err=sys.stderr)


def _letterhead(given: argparse.Namespace) -> int:
    from bot.cli.letterhead import give_letterhead  # noqa: PLC0415

    if (given.file is None) is not given.remove:
        given.error("expected a FILE, or --remove")
    database = read_database_url(given.database)
    return give_letterhead(given.file, given.body, given.out, database=database, out=sys.stdout, err=sys.stderr)


def _export(given: argparse.Namespace) -> int:
    from bot.cli.records import export  # noqa: PLC0415

    return export(given.body, given.out, database=read_database_url(given.database), out=sys.stdout, err=sys.stderr)


def _erase(given: argparse.Namespace) -> int:
    from bot.cli.erase import Wanted, erase_words  # noqa: PLC0415

    if not given.words and not given.person:
        given.error("expected WORDS, or --person ID")
    typed = sys.stdin.read() if given.words == "-" else given.words
    wanted = Wanted(body=given.body, words=typed, person=given.person, reason=given.reason)
    return erase_words(wanted, database=read_database_url(given.database), out=sys.stdout, err=sys.stderr)


def _publish(given: argparse.Namespace) -> int:
    from bot.cli.publish import publish  # noqa: PLC0415

    return publish(given.body, given.out, database=read_database_url(given.database), out=sys.stdout, err=sys.stderr)


def _verify(given: argparse.Namespace) -> int:
    if given.file:
        from bot.evidence.verifier import main as evidence  # noqa: PLC0415

        return evidence.verify(given.file, given.words, given.against, given.papers, sys.stdout)
    if given.words or given.against or given.papers:
        given.error("--words, --against and --file go with a file of evidence: quorate verify FILE")
    from bot.cli.records import verify  # noqa: PLC0415

    return verify(given.body, database=read_database_url(given.database), out=sys.stdout, err=sys.stderr)
