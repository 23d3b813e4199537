"""What an administrator needs besides the program itself: the app's manifest, copies of the database, a look at all."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable
from pathlib import Path

from bot.settings import read_database_url, site_address

Parser = argparse.ArgumentParser


def add_operating(verbs: argparse._SubParsersAction[Parser], with_database: Callable[[Parser], Parser]) -> None:
    """Their sub-commands."""
    manifest = verbs.add_parser("manifest", help="print the manifest from which the Slack app is made")
    manifest.add_argument("--url", type=site_address, help="the site's address, where Slack comes by HTTP")
    manifest.add_argument("--quiet", action="store_true", help="without the messages that people write in channels")
    manifest.set_defaults(run=_manifest)

    backup = verbs.add_parser("backup", help="copy a SQLite database, also while the program runs")
    backup.add_argument("file", type=Path, metavar="FILE", help="where to; nothing is written over")
    with_database(backup).set_defaults(run=_backup)

    restore = verbs.add_parser("restore", help="put a backup in the place of a SQLite database")
    restore.add_argument("file", type=Path, metavar="FILE", help="what `backup` wrote")
    with_database(restore).set_defaults(run=_restore)

    doctor = verbs.add_parser("doctor", help="look at settings, Slack, database and address, and say what to mend")
    doctor.set_defaults(run=_doctor)


def _manifest(given: argparse.Namespace) -> int:
    from bot.manifests import manifest_text  # noqa: PLC0415

    sys.stdout.write(manifest_text(given.url or "", quiet=given.quiet))
    return 0


def _backup(given: argparse.Namespace) -> int:
    from bot.cli.backup import backup  # noqa: PLC0415

    return backup(given.file, database=read_database_url(given.database), out=sys.stdout, err=sys.stderr)


def _doctor(_given: argparse.Namespace) -> int:
    from bot.doctor.run import doctor  # noqa: PLC0415

    return doctor(out=sys.stdout)


def _restore(given: argparse.Namespace) -> int:
    from bot.cli.restore import restore  # noqa: PLC0415

    return restore(given.file, database=read_database_url(given.database), out=sys.stdout, err=sys.stderr)
