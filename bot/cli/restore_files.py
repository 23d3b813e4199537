"""The files of a SQLite restore: check them, lock the old database, and swap the new one in."""

from __future__ import annotations

import fcntl
import os
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from datetime import UTC
from itertools import count
from pathlib import Path

from bot.cli.options import CommandError
from bot.clock import Clock
from storage.database.failures import InUseError
from storage.database.schema import refuse_newer
from storage.snapshot import connect_read_only

JOURNAL_SUFFIXES = ("-wal", "-shm", "-journal")
SPARE_BYTES = 2_000_000
_LOCK_SECONDS = 0.5


def check_backup(backup: Path, target: Path) -> None:
    """Raise unless the file is a Quorate database that this version can use, and there is room to restore it."""
    if not backup.is_file():
        raise CommandError(f"there is no file {backup}")
    if not target.parent.is_dir():
        raise CommandError(f"there is no folder {target.parent}")
    if target.exists() and (not target.is_file() or backup.samefile(target)):
        raise CommandError(f"{target} must be a database file, and not the backup itself")
    try:
        with closing(connect_read_only(backup)) as connection:
            connection.execute("SELECT uuid FROM instance").fetchall()
            revisions = [revision for (revision,) in connection.execute("SELECT version_num FROM alembic_version")]
    except sqlite3.Error as error:
        if getattr(error, "sqlite_errorname", "").startswith(("SQLITE_FULL", "SQLITE_IOERR")):
            raise  # The disk is at fault, not the backup.
        raise CommandError(f"{backup} is damaged, or is not a Quorate backup ({error})") from error
    refuse_newer(revisions)
    # An upgrade can put a second copy of the data in the journal.
    needed, free = 2 * backup.stat().st_size + SPARE_BYTES, shutil.disk_usage(target.parent).free
    if free < needed:
        raise CommandError(f"{target.parent} needs {needed / 1e6:.1f} MB free, and has {free / 1e6:.1f} MB")


@contextmanager
def lock_database(file: Path) -> Iterator[sqlite3.Connection | None]:
    """Keep other programs out of a database, and yield the connection, or None if it is missing or unreadable.

    Raises InUseError if a program has it open.
    """
    with ExitStack() as stack:
        connection = None
        if file.exists() and file.stat().st_size:  # SQLite would delete the journal of an empty file.
            try:
                connection = stack.enter_context(closing(sqlite3.connect(file, timeout=_LOCK_SECONDS)))
                connection.executescript("PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT")
            except sqlite3.Error as error:
                if error.sqlite_errorname.startswith("SQLITE_BUSY"):
                    raise InUseError from error
                if not error.sqlite_errorname.startswith(("SQLITE_NOTADB", "SQLITE_CORRUPT", "SQLITE_IOERR")):
                    raise
                stack.close()
                connection = None
        if connection is None:
            _refuse_if_locked(file)
        yield connection


def _refuse_if_locked(file: Path) -> None:
    """Raise InUseError if a program holds a lock. It keeps its locks even after its database is deleted."""
    for path in (file, _add_suffix(file, "-shm")):
        with suppress(FileNotFoundError), path.open("r+b") as handle:
            try:
                fcntl.lockf(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except (BlockingIOError, PermissionError) as error:
                raise InUseError from error


def is_intact(connection: sqlite3.Connection) -> bool:
    try:
        return bool(connection.execute("PRAGMA integrity_check(1)").fetchone() == ("ok",))
    except sqlite3.Error:
        return False


def merge_journal(connection: sqlite3.Connection, file: Path) -> None:
    """Move everything into the database file itself, so that it is complete without the files beside it."""
    if connection.execute("PRAGMA journal_mode = DELETE").fetchone() != ("delete",):
        raise InUseError
    for suffix in JOURNAL_SUFFIXES:  # An exclusive connection leaves empty ones until it closes.
        _add_suffix(file, suffix).unlink(missing_ok=True)


def swap(staged: Path, target: Path) -> list[Path]:
    """Put `staged` in place of `target`, and return the files that were set aside. A failure undoes every step.

    The old journal must go first, because SQLite would replay it into the new database.
    """
    kept, set_aside = _choose_kept_name(target), []
    _copy_owner(target, staged)
    with staged.open("rb") as handle:
        os.fsync(handle.fileno())
    with ExitStack() as undo:
        for suffix in (*JOURNAL_SUFFIXES, ""):
            old, new = _add_suffix(target, suffix), _add_suffix(kept, suffix)
            if not old.exists():
                continue
            # A second link keeps the old database in place until one atomic rename replaces it.
            if not suffix and _try_link(old, new):
                undo.callback(new.unlink)
            else:
                old.replace(new)
                undo.callback(new.replace, old)
            set_aside.append(new)
        staged.replace(target)
        undo.pop_all()
    with suppress(OSError):  # Not every file system can sync a folder.
        folder = os.open(target.parent, os.O_RDONLY)
        try:
            os.fsync(folder)
        finally:
            os.close(folder)
    return set_aside[::-1]


def _try_link(file: Path, link: Path) -> bool:
    try:
        link.hardlink_to(file)
    except OSError:
        return False
    return True


def _add_suffix(file: Path, suffix: str) -> Path:
    return file.with_name(file.name + suffix)


def list_kept_files(target: Path) -> list[Path]:
    """Return the databases that earlier restores set aside."""
    files = (path for path in target.parent.iterdir() if path.name.startswith(f"{target.name}.before-"))
    return sorted(path for path in files if path.is_file() and not path.name.endswith(JOURNAL_SUFFIXES))


def _choose_kept_name(target: Path) -> Path:
    name = f"{target.name}.before-{Clock().now().astimezone(UTC):%Y%m%dT%H%M%SZ}"
    paths = (target.with_name(f"{name}-{number}" if number else name) for number in count())
    return next(path for path in paths if not any(_add_suffix(path, end).exists() for end in ("", *JOURNAL_SUFFIXES)))


def _copy_owner(target: Path, staged: Path) -> None:
    """When run as root, give the staged file to the owner of the old database or, failing that, of its folder."""
    if os.geteuid() == 0:
        owner = (target if target.exists() else target.parent).stat()
        os.chown(staged, owner.st_uid, owner.st_gid)
