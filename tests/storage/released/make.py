"""Plays the story with the code of this working copy and keeps the databases: `python -m tests.storage.released.make`."""

import asyncio
import gzip
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

from alembic.script import ScriptDirectory

from storage.migrations import config
from tests.storage.released.kept import HERE, POSTGRES, SQLITE
from tests.storage.released.story import Told, play
from tests.support.databases import new_database, run_folder
from tests.support.postgres import programs

DUMP = ("--no-owner", "--no-privileges", "--inserts", "--rows-per-insert=50")
NOT_SQL = ("\\", "SET transaction_timeout")
"""Lines that only psql or the newest servers understand."""


async def played(kind):
    """Play the story in a new database, on the story's clock, and return its URL."""
    url = new_database(kind, run_folder())
    world = await Told.start(url)
    world.store._engine.clock = lambda _link: world.now
    await play(world)
    await world.store.stop()
    return url


def sqlite_file(url):
    path = Path(url.removeprefix("sqlite:///"))
    with closing(sqlite3.connect(path)) as connection:
        connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    return path.read_bytes()


def postgres_dump(url):
    dump = subprocess.run([programs() / "pg_dump", *DUMP, url], capture_output=True, check=True, text=True).stdout
    return "".join(line for line in dump.splitlines(keepends=True) if not line.startswith(NOT_SQL)).encode()


def main():
    """Write a folder named after the newest revision of the tables.

    Raises FileExistsError if the folder exists: a released database is never replaced.
    """
    folder = HERE / str(ScriptDirectory.from_config(config()).get_current_head())
    made = {
        SQLITE: sqlite_file(asyncio.run(played("sqlite"))),
        POSTGRES: postgres_dump(asyncio.run(played("postgresql"))),
    }
    folder.mkdir()
    for name, content in made.items():
        (folder / name).write_bytes(gzip.compress(content, mtime=0))
        print(folder / name)


if __name__ == "__main__":
    main()
