"""How a command opens the database and finds the committee that it was given."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Collection
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, TextIO

from sqlalchemy import make_url

from bot.cli.options import CommandError
from bot.runtime.bookmark_file import BookmarkFile
from bot.runtime.settings import SettingsError, read_database_url
from bot.services.consequences import open_store
from bot.text import words
from storage.database.sqlite_file import refuse_orphaned_journal
from storage.store import Store

if TYPE_CHECKING:
    from storage.facts import Body

COULD_NOT = 2


def require_database(database: str) -> None:
    """Raise CommandError if the URL names a SQLite file that is missing or empty. Opening it would create it."""
    url = make_url(database)
    file = Path(url.database or "")
    if url.get_backend_name() == "sqlite" and not (file.is_file() and file.stat().st_size):
        refuse_orphaned_journal(file)
        raise CommandError(words().say("database-missing", file=str(file.absolute())))


@asynccontextmanager
async def open_existing_store(database: str) -> AsyncIterator[Store]:
    """Start a store on an existing database. Raises CommandError if there is none, SchemaError or OutdatedError."""
    require_database(database)
    store = open_store(database)
    try:
        await store.start()
        await refuse_older_copy(store, database)
        yield store
    finally:
        await store.stop()


async def refuse_older_copy(store: Store, database: str) -> None:
    """Raise OutdatedError if this is known to be an older copy, or is the server's database and behind its bookmark.

    Another database, such as a backup, can be old. By default the server works in the SQLite file's folder.
    """
    await store.bookmarks.check(())
    with suppress(SettingsError):
        if database == read_database_url():
            url = make_url(database)
            beside = [Path(str(url.database)).parent] if url.get_backend_name() == "sqlite" else []
            for folder in (Path.cwd(), *beside):
                await BookmarkFile(store.bookmarks, folder).check()


def run_with_store(database: str, work: Callable[[Store], Awaitable[int]], err: TextIO) -> int:
    """Return the exit status of `work`. If it raises CommandError, print the message and return 2.

    Database and disk errors propagate to `bot.cli.command.main`, which prints each as one line.
    """

    async def run() -> int:
        async with open_existing_store(database) as store:
            return await work(store)

    try:
        return asyncio.run(run())
    except CommandError as error:
        print(error, file=err)
        return COULD_NOT


async def find_bodies(store: Store, key: str = "", team: str = "") -> list[Body]:
    """Return the committees with this key or ID in this workspace. An empty `key` or `team` matches all.

    Raises CommandError if either was given and nothing matches.
    """
    bodies = [body for body in await store.bodies() if team in ("", body.team)]
    if team and not bodies:
        raise CommandError(words().say("team-unknown", team=team))
    matches = [body for body in bodies if key in ("", body.key, body.id)]
    if key and not matches:
        raise CommandError(words().say("team-has-no-body" if team else "replay-no-body", body=key, team=team))
    return matches


async def find_body(store: Store, key: str, team: str = "") -> Body:
    """Return the one committee with this key or ID. Raises CommandError if there is none, or if `--team` is needed."""
    if not key:
        raise CommandError(words().say("replay-no-body", body=key))
    bodies = await find_bodies(store, key, team)
    require_one_team(key, {body.team for body in bodies})
    return bodies[0]


def require_one_team(name: str, teams: Collection[str]) -> None:
    """Raise CommandError if the committee or decision called `name` is in several workspaces."""
    if len(teams) > 1:
        raise CommandError(words().say("team-needed", name=name, teams=", ".join(sorted(teams))))
