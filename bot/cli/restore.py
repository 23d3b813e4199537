"""Puts a backup in the place of a SQLite database, and holds each body whose record went on after it."""

from __future__ import annotations

import asyncio
import contextlib
import os
import sqlite3
import uuid
from datetime import UTC
from itertools import count
from pathlib import Path
from typing import TextIO

from bot.cli.backup import DamagedError, copy_whole, sqlite_file
from bot.clock import Clock
from bot.services.record.restored import Freeze, freeze
from storage.facts import Act
from storage.store import open_store

Logs = dict[tuple[str, str], int]
"""How long the log of each body is, by workspace and body."""
_LOGS = "SELECT team, body, size FROM heads WHERE body IS NOT NULL"


class InUseError(Exception):
    """Some program has the database open."""


def restore(backup: Path, *, database: str, out: TextIO, err: TextIO) -> int:
    """`quorate restore`: 0 the backup is in use; 2 it could not be, and nothing was changed."""
    target = sqlite_file(database)
    if target is None:
        print("This is not a SQLite database. For PostgreSQL, use pg_restore (see docs/running.md)", file=err)
        return 2
    part = target.with_name(f".{target.name}.{uuid.uuid4().hex[:8]}")
    try:
        there = _logs(backup)
        before = _close(target) if target.exists() else None
        copy_whole(backup, part)
        _doubt(part)
        if target.exists():
            _own_as(target, part)
            kept = _aside(target)
            target.replace(kept)
            print(f"The previous database is kept as {kept}", file=out)
        part.replace(target)
    except InUseError:
        print("Quorate is still using the database: stop it first", file=err)
        return 2
    except (OSError, sqlite3.Error, DamagedError) as error:
        print(f"nothing was restored: {error}", file=err)
        return 2
    finally:
        part.unlink(missing_ok=True)
    held = asyncio.run(_hold(database, there, before))
    print(f"{target} has been restored from the backup", file=out)
    for name in held:
        print(f"{name} is on hold until an officer confirms in Slack that later changes are missing", file=out)
    return 0


def _aside(target: Path) -> Path:
    """Where what was there before is kept: never over another."""
    name = f"{target.name}.before-{Clock().now().astimezone(UTC):%Y%m%dT%H%M%SZ}"
    names = (f"{name}-{number}" if number else name for number in count())
    return next(one for one in map(target.with_name, names) if not one.exists())


def _own_as(there: Path, new: Path) -> None:
    """An administrator restores what another user's program has to open."""
    if os.geteuid() == 0:
        found = there.stat()
        os.chown(new, found.st_uid, found.st_gid)


def _logs(file: Path) -> Logs:
    """sqlite3.Error: it is no database of Quorate's."""
    with contextlib.closing(sqlite3.connect(f"{file.absolute().as_uri()}?mode=ro", uri=True)) as opened:
        return {(team, body): size for team, body, size in opened.execute(_LOGS)}


def _close(target: Path) -> Logs | None:
    """Bring all into the one file, to keep it; None: it cannot be read. InUseError: somebody has it open."""
    try:
        with contextlib.closing(sqlite3.connect(target, timeout=0.5)) as opened:
            opened.execute("PRAGMA journal_mode = DELETE")
            return {(team, body): size for team, body, size in opened.execute(_LOGS)}
    except sqlite3.OperationalError as error:
        if "locked" in str(error):
            raise InUseError from error
        return None
    except sqlite3.DatabaseError:
        return None


def _doubt(copy: Path) -> None:
    """What was owed then may have been sent since: it is looked for before it is sent."""
    with contextlib.closing(sqlite3.connect(copy)) as opened:
        opened.execute("UPDATE outbox SET tried_at = ready_at WHERE state = 'pending' AND tried_at IS NULL")
        opened.commit()


async def _hold(database: str, there: Logs, before: Logs | None) -> list[str]:
    """Freeze each body of which something is lost, or nobody can tell; their names."""
    store = open_store(database)
    await asyncio.to_thread(store.migrate)
    await store.start()
    try:
        held = []
        for body in await store.bodies():
            has = there.get((body.team, body.id), 0)
            had = None if before is None else before.get((body.team, body.id), 0)
            if had is None or had > has:
                act = Act(team=body.team, person="", request="", via="terminal")
                await store.run(freeze, Freeze(act=act, body=body.id, missing=None if had is None else had - has))
                held.append(body.name)
        return held
    finally:
        await store.stop()
