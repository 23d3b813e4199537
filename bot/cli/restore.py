"""`quorate restore`: put a backup into use, keep protections in force, hold committees and tell people what was lost.

The work is done on a copy of the backup, which then takes the database's name in one step. The old database is kept
under another name. If `pg_restore` was run by hand, the rest is one transaction on the database that it loaded.
"""

from __future__ import annotations

import asyncio
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, closing, contextmanager, suppress
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, TextIO

from sqlalchemy import make_url
from sqlalchemy.exc import SQLAlchemyError

from bot.cli.backup import DamagedError, copy_whole, sqlite_file
from bot.cli.database import COULD_NOT
from bot.cli.options import CommandError
from bot.cli.restore_files import (
    check_backup,
    is_intact,
    list_kept_files,
    lock_database,
    merge_journal,
    swap,
)
from bot.cli.restore_report import describe_outcome
from bot.clock import Clock
from bot.delivery.trouble import in_plain_words, is_disk_full
from bot.services.consequences import open_store
from bot.services.restore.comparison import has_gaps, is_older_copy, plan_from_earlier, plan_restore
from bot.upgrades.runner import upgrade_data
from storage.database.dumping import is_dump, load
from storage.database.failures import DumpError, InUseError
from storage.database.replacing import stage_replacement
from storage.snapshot import Snapshot, open_snapshot, read_sqlite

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
