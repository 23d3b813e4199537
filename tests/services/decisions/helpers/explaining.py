import sqlite3
from contextlib import closing

from bot.services.briefs.explanation import VerifyQuery, verify
from tests.support.neighbour import exclude_neighbour


async def problems(world, body=None):
    return (await world.ask(verify, VerifyQuery, "", body=body)).problems


def tamper(world, *statements):
    """What somebody with the database in their hands can do: lift the triggers and change what they like."""
    with closing(sqlite3.connect(world.store._engine.database.url.database)) as database, database:
        triggers = database.execute("SELECT name FROM sqlite_master WHERE type = 'trigger'").fetchall()
        for (name,) in triggers:
            database.execute(f'DROP TRIGGER "{name}"')
        for statement in statements:
            before = database.total_changes
            database.execute(exclude_neighbour(statement, "sqlite"))
            assert database.total_changes > before
