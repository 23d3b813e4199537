"""Databases and disks in the states that an administrator meets, and a way to run a command on them."""

import asyncio
import io
import os
import resource
import sqlite3
import sys
import traceback
from contextlib import chdir, closing, contextmanager, redirect_stderr, redirect_stdout
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import NamedTuple
from unittest.mock import AsyncMock, PropertyMock, patch

import psycopg

from bot.cli.command import main
from bot.runtime.shutdown import ShutdownSignal
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.bodies.publishing import SetPublic, set_public
from bot.services.consequences import open_store
from storage.facts import Person, PersonKind
from tests.support.databases import copy_of, new_database, run_folder
from tests.support.faults.bot_process import CONTEXT
from tests.support.log_guard import watch_logs
from tests.support.services.world import ATTENDING, PEOPLE, SEATS, SECRETARY, SIGNATORY, World
from tests.support.waiting import TIMEOUT_SECONDS

PLACES = {"T1": "Aberdare", "T2": "Bargoed"}
"""The workspaces have the same IDs, keys and references. Only this word, in their names and titles, differs."""


class Result(NamedTuple):
    status: int
    out: str
    err: str


@dataclass
class _Workspace(World):
    team: str = "T1"

    def act(self, person, request=None, action_ts="", team=""):
        return super().act(person, request, action_ts, self.team)


async def _fill(url, teams):
    """Give each workspace a public committee `cluster` with one carried decision."""
    store = open_store(url)
    await store.start()
    for team in teams:
        world = _Workspace(store, team=team)
        store._clock = lambda _link, world=world: world.now
        for person in (*PEOPLE.values(), *ATTENDING.values(), SIGNATORY, SECRETARY):
            known = Person(team=team, id=person, name=f"Person {person}", kind=PersonKind.MEMBER)
            await world.do(remember_person, RememberPerson, person, person=known)
        await world.adopt(name=f"{PLACES[team]} Cluster")
        decision = await world.opened(title=f"Clinic at {PLACES[team]} Town Hall")
        await world.votes(decision, SEATS[:10])
        await world.close(decision)
        await world.do(set_public, SetPublic, SECRETARY, body=world.body, public=True)
    await store.stop()


@cache
def _template(kind, teams):
    url = new_database(kind, run_folder())
    asyncio.run(_fill(url, teams))
    return url


def filled_database(kind, folder, teams=("T1",)):
    """Return the URL of a fresh database with these workspaces. Call it outside the event loop."""
    return copy_of(_template(kind, teams), folder)


def read_rows(url):
    """Return every row, as `{(table, workspace): rows}`. The clock is left out, because any write moves it."""
    if url.startswith("sqlite"):
        connection = sqlite3.connect(url.removeprefix("sqlite:///"))
        listing = "SELECT name FROM sqlite_master WHERE type = 'table'"
    else:
        connection = psycopg.connect(url)
        listing = "SELECT tablename FROM pg_tables WHERE schemaname = 'public'"
    rows = {}
    with closing(connection):
        for (table,) in connection.execute(listing).fetchall():
            cursor = connection.execute(f"SELECT {'uuid' if table == 'instance' else '*'} FROM {table}")  # noqa: S608
            names = [column[0] for column in cursor.description]
            rows[table, None] = []
            for row in cursor:
                rows.setdefault((table, row[names.index("team")] if "team" in names else None), []).append(repr(row))
    return {key: sorted(values) for key, values in rows.items()}


def read_files(folder):
    """Return every file and folder with its contents. `read_rows` covers the databases and SQLite's own files."""
    return {
        str(path.relative_to(folder)): path.is_file() and (path.suffix == ".db" or path.read_bytes())
        for path in folder.rglob("*")
        if not path.name.endswith(("-wal", "-shm"))
    }


@contextmanager
def limit_file_size(limit):
    """Make the operating system refuse any write beyond `limit` bytes into a file, as it does when a disk fills."""
    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    with patch.object(sys, "dont_write_bytecode", True):  # Python would keep a truncated .pyc file.
        resource.setrlimit(resource.RLIMIT_FSIZE, (before[0] if limit is None else limit, before[1]))
        try:
            yield
        finally:
            resource.setrlimit(resource.RLIMIT_FSIZE, before)


def run_command(words, folder: Path, settings=None, limit=None) -> Result:
    """Run a command in this process, in `folder` and without a terminal. An exception that escapes fails the test."""
    out, err = io.StringIO(), io.StringIO()
    environment = {
        name: value for name, value in os.environ.items() if not name.startswith(("SLACK_", "QUORATE_", "DATABASE_"))
    }
    with (
        patch.dict(os.environ, environment | (settings or {}), clear=True),
        patch.object(sys, "stdin", io.StringIO()),
        chdir(folder),
        redirect_stdout(out),
        redirect_stderr(err),
        limit_file_size(limit),
    ):
        status = main([str(word) for word in words])
    return Result(status, out.getvalue(), err.getvalue())


def run_server(words, folder, settings, limit) -> Result:
    """Run `serve` or `demo` in a process of its own, and stop it as soon as it has started."""
    receiver, sender = CONTEXT.Pipe(duplex=False)
    process = CONTEXT.Process(target=_serve_briefly, args=(sender, words, folder, settings, limit))
    process.start()
    try:
        assert receiver.poll(TIMEOUT_SECONDS), "the command did not end"
        return Result(*receiver.recv())
    finally:
        process.kill()
        process.join()


def _serve_briefly(sender, *arguments):
    watch_logs()
    with (
        patch.object(ShutdownSignal, "wait", AsyncMock()),
        patch.object(ShutdownSignal, "to_end", PropertyMock(side_effect=[False, True])),
    ):
        try:
            sender.send(tuple(run_command(*arguments)))
        except Exception:  # noqa: BLE001 - the test reports it
            sender.send((-1, "", traceback.format_exc()))
