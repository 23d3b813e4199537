"""The administrator's subcommands: manifest, backup, restore and doctor."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable
from pathlib import Path

from bot.settings import read_database_url, site_address

Parser = argparse.ArgumentParser


def add_operating(verbs: argparse._SubParsersAction[Parser], with_database: Callable[[Parser], Parser]) -> None:
    """Add the manifest, backup, restore and doctor subcommands to the parser."""
    manifest = verbs.add_parser("manifest")
    manifest.add_argument("--url", type=site_address, help="the public address, if Slack connects by HTTP")
    manifest.add_argument("--quiet", action="store_true", help="do not subscribe to messages in channels")
    manifest.set_defaults(run=_run_manifest)

    backup = verbs.add_parser("backup")
    backup.add_argument("file", type=Path, metavar="FILE", help="the backup to create, or a folder for dated ones")
    backup.add_argument("--keep", type=_count, metavar="N", help="then delete all but the folder's newest N backups")
    with_database(backup).set_defaults(run=_run_backup)

    restore = verbs.add_parser("restore")
    source = restore.add_mutually_exclusive_group(required=True)
    source.add_argument("file", nargs="?", type=Path, metavar="FILE", help="a backup that `backup` wrote")
    source.add_argument("--after-pg-restore", action="store_true", help="finish a restore that pg_restore has loaded")
    restore.add_argument(
        "--replaced",
        action="append",
        default=[],
        metavar="URL",
        help="the old database, if it is somewhere else; repeat for those of earlier restores, newest first",
    )
    with_database(restore).set_defaults(run=_run_restore)

    doctor = verbs.add_parser("doctor")
    doctor.add_argument(
        "--live", metavar="CHANNEL", help="post test messages in this private channel, then remove them"
    )
    doctor.add_argument("--email", default="", metavar="ADDRESS", help="send a test email, and print the reply")
    doctor.add_argument("--team", default="", metavar="ID", help="the workspace ID, if Quorate is in several")
    doctor.set_defaults(run=_run_doctor)


def _count(typed: str) -> int:
    if not typed.isdecimal() or int(typed) < 1:
        raise argparse.ArgumentTypeError(f"{typed} is not a number of copies: use 1 or more")
    return int(typed)


def _run_manifest(args: argparse.Namespace) -> int:
    from bot.manifests import manifest_text  # noqa: PLC0415

    sys.stdout.write(manifest_text(args.url or "", quiet=args.quiet))
    return 0


def _run_backup(args: argparse.Namespace) -> int:
    from bot.cli.backup import backup  # noqa: PLC0415

    return backup(args.file, keep=args.keep, database=read_database_url(args.database), out=sys.stdout, err=sys.stderr)


def _run_doctor(args: argparse.Namespace) -> int:
    if args.live is not None and args.email:
        sys.stderr.write("Run --live and --email separately.\n")
        return 2
    if args.live is not None:
        from bot.doctor.live.run import run_self_test  # noqa: PLC0415

        return run_self_test(args.live, team=args.team, out=sys.stdout, err=sys.stderr)
    from bot.doctor.run import doctor  # noqa: PLC0415

    return doctor(out=sys.stdout, team=args.team, email=args.email)


def _run_restore(args: argparse.Namespace) -> int:
    from bot.cli.restore import finish_postgres_restore, restore  # noqa: PLC0415

    database = read_database_url(args.database)
    replaced = [read_database_url(url, "--replaced") for url in args.replaced if url]
    if args.after_pg_restore:
        return finish_postgres_restore(database=database, replaced=replaced, out=sys.stdout, err=sys.stderr)
    return restore(args.file, database=database, replaced=replaced, out=sys.stdout, err=sys.stderr)
