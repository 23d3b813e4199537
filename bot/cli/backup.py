"""`quorate backup`: make a self-contained copy of the database while Quorate is running, and delete old copies."""

import contextlib
import os
import re
import sqlite3
import uuid
from datetime import UTC, datetime
from pathlib import Path
from typing import TextIO

from sqlalchemy import make_url
from sqlalchemy.exc import SQLAlchemyError

from bot.cli.options import CommandError, prints_command_errors
from bot.delivery.slack_client import in_plain_words
from bot.runtime.clock import Clock
from storage.database.dumping import dump
from storage.database.failures import DamagedError, DumpError, ForgetfulError
from storage.database.last_backup import record_backup
from storage.database.reloading import mark_as_backup
from storage.database.sqlite_file import find_damage
from storage.snapshot import open_snapshot

_DATED_NAME = re.compile(r"quorate-\d{4}-\d\d-\d\d-\d{6}-(?P<installation>\w+)\.(db|dump)")


@prints_command_errors
def backup(target: Path, *, keep: int | None, database: str, out: TextIO, err: TextIO) -> int:
    """Back up to the new file `target`, or to a dated file if it is a folder. Return 0 if the copy is whole, or 2.

    With `keep`, only that many of this installation's dated files stay in the folder.
    """
    source, now = sqlite_file(database), Clock().now()
    if source is not None and not source.is_file():
        raise CommandError(f"{source}: there is no such database")
    if not (target.parent if keep is None else target).is_dir():
        raise CommandError(f"{target}: there is no such folder")
    try:
        installation = _read_installation(database)
        if target.is_dir():
            target /= f"quorate-{now.astimezone(UTC):%Y-%m-%d-%H%M%S}-{installation}.{'db' if source else 'dump'}"
        _write(database, target)
    except FileExistsError:
        raise CommandError(f"{target} already exists, and a backup never overwrites a file") from None
    except (OSError, sqlite3.Error, SQLAlchemyError, DamagedError, DumpError) as error:
        raise CommandError(f"no backup was made: {_explain(error)}") from error
    print(f"{target}: {target.stat().st_size / 1e6:.1f} MB, whole", file=out)
    _record(database, now, err)
    if keep is not None:
        for file in _list_earlier(target, installation)[keep - 1 :]:
            file.unlink(missing_ok=True)
            print(f"{file}: deleted", file=out)
    return 0


def _read_installation(database: str) -> str:
    """Return the start of the database's ID, so that one created after a loss never deletes the real copies."""
    with open_snapshot(database) as snapshot:
        if not (installation := snapshot.installation()):
            raise DumpError("the database has none of Quorate's tables. Check DATABASE_URL, or run quorate migrate.")
    return installation[:8]


def _write(database: str, target: Path) -> None:
    """Give the copy its name only once it is whole. Raises FileExistsError if the name is taken."""
    if target.exists():
        raise FileExistsError
    part = target.with_name(f".{target.name}.{uuid.uuid4().hex[:8]}")
    try:
        if (source := sqlite_file(database)) is None:
            with mark_as_backup(database):
                dump(database, part)
        else:
            copy_whole(source, part)
        target.touch(exist_ok=False)
        part.replace(target)
    finally:
        part.unlink(missing_ok=True)


def _record(database: str, taken_at: datetime, err: TextIO) -> None:
    """A backup of a database that can only be read is still a backup."""
    try:
        record_backup(database, taken_at)
    except (sqlite3.Error, SQLAlchemyError, ForgetfulError) as error:
        reason = in_plain_words(error) or type(error).__name__
        print(f"The backup is whole, but quorate doctor will not know of it. {reason}", file=err)


def _list_earlier(newest: Path, installation: str) -> list[Path]:
    """Return the installation's other dated backups in the same folder, newest first."""
    names = (_DATED_NAME.fullmatch(file.name) for file in newest.parent.iterdir() if file != newest)
    ours = (newest.with_name(name[0]) for name in names if name and name["installation"] == installation)
    return sorted(ours, reverse=True)


def _explain(error: Exception) -> str:
    """Describe an error in one line, with a hint for I/O errors, because SQLite reports some full disks that way."""
    cause = getattr(error, "orig", error)
    reason = " ".join(str(cause).split())
    is_io_error = getattr(cause, "sqlite_errorname", "").startswith("SQLITE_IOERR")
    return f"{reason}. Check that neither the database's disk nor the backup's is full." if is_io_error else reason


def sqlite_file(database: str) -> Path | None:
    """Return the file path in a SQLite database URL, or None if the URL is for another kind of database."""
    url = make_url(database)
    return Path(str(url.database)) if url.get_backend_name() == "sqlite" else None


def copy_whole(source: Path, target: Path) -> None:
    """Copy a SQLite database into one file that only its owner can read, without blocking writers.

    The copy is made in one step, because an incremental copy restarts after every write. Raises DamagedError if the
    copy fails its integrity check.
    """
    target.touch(mode=0o600, exist_ok=False)
    with (
        contextlib.closing(sqlite3.connect(f"{source.absolute().as_uri()}?mode=ro", uri=True)) as old,
        contextlib.closing(sqlite3.connect(target)) as new,
    ):
        old.backup(new)
        new.execute("PRAGMA journal_mode = DELETE")
        if damage := find_damage(new):
            raise DamagedError(f"{source} is damaged: {damage}")
    with target.open("rb") as written:
        os.fsync(written.fileno())
