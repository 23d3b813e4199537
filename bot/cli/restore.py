"""`quorate restore`: put a backup into use, keep protections in force, hold committees and say what was lost."""

import asyncio
import fcntl
import os
import shutil
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, closing, contextmanager, suppress
from datetime import UTC
from functools import partial
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, TextIO

from sqlalchemy import make_url
from sqlalchemy.exc import SQLAlchemyError

from bot.cli.backup import copy_whole, sqlite_file
from bot.cli.database import COULD_NOT
from bot.cli.options import CommandError
from bot.delivery.slack_client import in_plain_words, is_disk_full
from bot.runtime.clock import Clock
from bot.services.bodies.erasure import WordsErased
from bot.services.consequences import open_store
from bot.services.restore.comparison import has_gaps, is_older_copy, plan_from_earlier, plan_restore
from bot.services.restore.holds import Held, LostBody
from bot.text import plainly, words
from bot.upgrades.runner import upgrade_data
from bot.views.bodies.restore import describe_change
from storage.database.dumping import is_dump, load
from storage.database.failures import DamagedError, DumpError, InUseError
from storage.database.replacing import stage_replacement
from storage.database.schema import refuse_newer
from storage.database.sqlite_file import find_damage, refuse_orphaned_journal
from storage.snapshot import Snapshot, connect_read_only, open_snapshot, read_sqlite

JOURNAL_SUFFIXES = ("-wal", "-shm", "-journal")
SPARE_BYTES = 2_000_000
_LOCK_SECONDS = 0.5

_UNKNOWN = (
    "WARNING: the old database is missing, damaged or incomplete, so Quorate cannot tell everything that was lost.",
    "Erasures and confidential markings since the backup may be undone. Repeat any erasure before you start Quorate.",
    "Calendar links have stopped, and so has publishing until an officer starts it again.",
    "References skip ahead, so that none is used twice. Committees set up since the backup must be set up again.",
)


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
        return not find_damage(connection)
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


def describe_outcome(results: Sequence[object]) -> list[str]:
    """Summarise the results of the steps of a restore."""
    held = [result for result in results if isinstance(result, Held)]
    lines = [line for body in held for line in _describe_hold(body)]
    lines += [
        f"WARNING: {result.name} ({result.act.team}) is not in the backup, and must be set up again"
        for result in results
        if isinstance(result, LostBody)
    ]
    if erasures := sum(isinstance(result, WordsErased) for result in results):
        lines.append(f"Erasures repeated: {erasures}")
    if protections := sum(result for result in results if isinstance(result, int)):
        lines.append(f"Stopped calendar links, withheld interests and other protections kept in force: {protections}")
    if not all(body.is_complete for body in held):
        lines += _UNKNOWN
    return lines


def _describe_hold(body: Held) -> list[str]:
    lines = [f"{body.name} ({body.team}) is on hold until an officer confirms in Slack that later changes are missing"]
    if body.votes:
        lines.append(f"  Votes lost: {body.votes}")
    if body.decisions:
        lines.append(
            f"  Decisions, results or changes to them lost: {', '.join(entry['ref'] for entry in body.decisions)}"
        )
    lines += [f"  WARNING: {words().say('restore-redo-item', what=what)}" for what in body.to_redo if what != "unknown"]
    changes = (describe_change(change, change["name"] or change["person"], words()) for change in body.membership)
    return lines + [f"    {plainly(change)}" for change in changes]


# `quorate restore`: put a backup into use, keep protections in force, hold committees and tell people what was lost.
# The work is done on a copy of the backup, which then takes the database's name in one step. The old database is kept
# under another name. If `pg_restore` was run by hand, the rest is one transaction on the database that it loaded.


if TYPE_CHECKING:
    from bot.services.restore.comparison import Step

    Opener = Callable[[], AbstractContextManager[Snapshot]]


_READ_ERRORS = (sqlite3.Error, SQLAlchemyError, ValueError, LookupError, TypeError)
"""What reading a damaged database can raise."""


def restore(backup: Path, *, database: str, out: TextIO, err: TextIO, replaced: Sequence[str] = ()) -> int:
    """Restore a backup. Return 0 if it is in use, or 2 if nothing was changed.

    `replaced` has the URL of the old database, if it has been moved, and then those that earlier restores replaced.
    """
    target = sqlite_file(database)
    if target is None:
        return _report(lambda: _restore_dump(backup, database, replaced), out, err)
    return _report(lambda: _restore_file(backup, target.resolve(), replaced), out, err)


def finish_postgres_restore(*, database: str, replaced: Sequence[str], out: TextIO, err: TextIO) -> int:
    """Reconcile a database that `pg_restore` has loaded. Return 0 if it is ready, or 2 if nothing was changed."""
    if sqlite_file(database) is not None:
        print("--after-pg-restore is for PostgreSQL. For SQLite, run quorate restore FILE", file=err)
        return COULD_NOT
    return _report(lambda: _finish_postgres(database, replaced), out, err)


def _report(work: Callable[[], list[str]], out: TextIO, err: TextIO) -> int:
    try:
        lines = work()
    except InUseError:
        print("Quorate is still using the database: stop it first", file=err)
        return COULD_NOT
    except Exception as error:
        is_plain = isinstance(error, CommandError | DamagedError | DumpError | OSError) and not is_disk_full(error)
        if (reason := str(error) if is_plain else in_plain_words(error)) is None:
            raise
        print(f"nothing was restored: {' '.join(reason.split())}", file=err)
        return COULD_NOT
    print("\n".join(lines), file=out)
    return 0


def _restore_file(backup: Path, target: Path, replaced: Sequence[str]) -> list[str]:
    check_backup(backup, target)
    if replaced:  # If it is the file that was here, it lacks what its journal has.
        refuse_orphaned_journal(target)
    with TemporaryDirectory(prefix=f".{target.name}.", dir=target.parent) as folder:
        staged = Path(folder) / "restored.db"
        url = _build_sqlite_url(staged)
        copy_whole(backup, staged)
        _migrate(url, backup)
        with lock_database(target) as old:
            is_whole = old is not None and is_intact(old)
            earlier = [_build_sqlite_url(file) for file in list_kept_files(target)]
            open_old = None if old is None else partial(read_sqlite, old)
            steps, is_unrelated = _plan(url, open_old, replaced, earlier, is_whole=is_whole)
            results = asyncio.run(_apply(url, steps))
            with closing(sqlite3.connect(staged)) as connection:
                merge_journal(connection, staged)
                if not is_intact(connection):
                    raise DamagedError("the restored copy failed its integrity check")
            if old is not None and is_whole:
                merge_journal(old, target)
            elif old is not None:
                old.close()  # Closing it after the swap would delete a journal of the same name.
            kept = swap(staged, target)
    return [*_describe_swap(str(target), kept, replaced, is_unrelated=is_unrelated), *describe_outcome(results)]


def _build_sqlite_url(file: Path) -> str:
    return make_url("sqlite://").set(database=str(file)).render_as_string()


def _restore_dump(backup: Path, database: str, replaced: Sequence[str]) -> list[str]:
    if not backup.is_file():
        raise CommandError(f"there is no file {backup}")
    if not is_dump(backup):
        raise CommandError(
            f"{backup} is not a PostgreSQL backup. Restore a SQLite one to SQLite, then use quorate copy"
        )
    with stage_replacement(database) as replacement:
        url = replacement.staged_url
        load(backup, url)
        with open_snapshot(url) as restored:
            if not restored.installation():
                raise CommandError(f"{backup} is not a Quorate backup")
        _migrate(url, backup)
        open_old = partial(open_snapshot, database)
        steps, is_unrelated = _plan(url, open_old, replaced, replacement.list_kept_urls(), is_whole=True)
        results = asyncio.run(_apply(url, steps))
        kept = replacement.swap(Clock().now())
    name = f"The database {make_url(database).database}"
    return [
        *_describe_swap(name, [kept] if kept else [], replaced, is_unrelated=is_unrelated),
        *describe_outcome(results),
    ]


def _describe_swap(name: str, kept: Sequence[object], replaced: Sequence[str], *, is_unrelated: bool) -> Iterator[str]:
    yield f"{name} has been restored from the backup"
    if kept:
        yield f"What was there before is kept as {', '.join(map(str, kept))}"
    elif not replaced:
        yield "There was no database there. If Quorate keeps it elsewhere, run this again with --database."
    if is_unrelated:
        yield (
            "WARNING: that database has other committees, and the backup was not taken from it."
            f" If this was the wrong backup, move {kept[0]} back before you start Quorate."
        )


def _migrate(url: str, backup: Path) -> None:
    store = open_store(url)
    try:
        store.migrate()
    except ValueError as error:
        raise DamagedError(f"{backup} is damaged: {error}") from error
    finally:
        store.dispose()


def _plan(
    url: str, open_old: Opener | None, replaced: Sequence[str], earlier: Sequence[str], *, is_whole: bool
) -> tuple[list[Step], bool]:
    """Return the steps for the backup at `url`, and whether the old database has another installation's committees.

    `earlier` has the URLs of the databases that earlier restores set aside.
    """
    with open_snapshot(url) as restored:
        steps = (
            _plan_from_urls(restored, replaced) if replaced else _plan_from_old(restored, open_old, is_whole=is_whole)
        )
        if has_gaps(steps):
            steps = [*_plan_from_kept(restored, earlier), *steps]
        return steps, _holds_other_committees(restored, open_old)


def _plan_from_old(restored: Snapshot, open_old: Opener | None, *, is_whole: bool) -> list[Step]:
    """Plan the restore from whatever can be read of the old database.

    The old database is ignored if it is another installation, such as one created after the real one was lost.
    """
    if open_old is not None:
        try:
            with open_old() as replaced:
                if replaced.installation() == restored.installation():
                    return plan_restore(restored, replaced, is_damaged=not is_whole)
        except _READ_ERRORS:
            pass  # Everything is then treated as unknown, and the report says so.
    return plan_restore(restored, None)


def _holds_other_committees(restored: Snapshot, open_old: Opener | None) -> bool:
    if open_old is not None:
        with suppress(*_READ_ERRORS), open_old() as replaced:
            return replaced.installation() != restored.installation() and bool(replaced.rows("bodies", "id"))
    return False


def _plan_from_kept(restored: Snapshot, urls: Sequence[str]) -> list[Step]:
    steps: list[Step] = []
    for url in urls:
        with suppress(*_READ_ERRORS), open_snapshot(url) as kept:
            if kept.installation() == restored.installation():
                steps += plan_from_earlier(restored, kept)
    return steps


def _plan_from_urls(restored: Snapshot, urls: Sequence[str]) -> list[Step]:
    with _open_named(restored, urls[0]) as (replaced, is_damaged):
        if not is_damaged and is_older_copy(restored, replaced):
            raise CommandError(
                "--replaced is older than the restored database. Check that they are not swapped, or leave it out"
            )
        steps = plan_restore(restored, replaced, is_damaged=is_damaged)
    for url in urls[1:]:
        with _open_named(restored, url) as (earlier, _):
            if has_gaps(steps):
                steps = [*plan_from_earlier(restored, earlier), *steps]
    return steps


@contextmanager
def _open_named(restored: Snapshot, url: str) -> Iterator[tuple[Snapshot, bool]]:
    """Yield a database and whether it is damaged. The administrator named it, so it is an error if it is unusable."""
    with ExitStack() as stack:
        is_damaged = False
        if (file := sqlite_file(url)) is None:
            replaced = stack.enter_context(open_snapshot(url))
        elif file.is_file() and (connection := stack.enter_context(lock_database(file))) is not None:
            replaced, is_damaged = stack.enter_context(read_sqlite(connection)), not is_intact(connection)
        else:
            raise CommandError(f"--replaced: {file} is missing or unreadable")
        if replaced.installation() != restored.installation():
            raise CommandError("--replaced names a database that the backup was not taken from")
        if replaced.count_other_sessions():
            raise CommandError(
                "--replaced must be another database than the restored one, and not in use: stop Quorate"
            )
        yield replaced, is_damaged


def _finish_postgres(database: str, replaced: Sequence[str]) -> list[str]:
    with open_snapshot(database) as restored:
        if not restored.installation():
            raise CommandError("the database has no Quorate data: load the backup with pg_restore first")
        if restored.count_other_sessions():
            raise InUseError
        steps = _plan_from_urls(restored, replaced) if replaced else plan_restore(restored, None)
    return ["The restored database is ready", *describe_outcome(asyncio.run(_apply(database, steps)))]


async def _apply(database: str, steps: list[Step]) -> list[object]:
    """Upgrade the data of an older backup, and then run the restore steps in one transaction."""
    store = open_store(database)
    try:
        await store.start()
        await upgrade_data(store)
        results = await store.run_together(steps)
        await store.mark_in_use()
        return results
    finally:
        await store.stop()
