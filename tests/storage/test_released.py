"""Today's code opens the databases of every released version without losing or changing a row."""

from hashlib import sha256

import pytest
from sqlalchemy import inspect, text

from bot.cli.command import main
from bot.services.consequences import open_store
from storage.migrations import migrate
from tests.storage.helpers.migrations import later
from tests.storage.released.kept import EACH, RELEASES, opened
from tests.storage.released.story import Told, play
from tests.support.databases import sqlite_url
from tests.support.storage.looking import has_current_schema
from tests.support.storage.raw import REFUSED, count, execute

ALWAYS_EMPTY = {"erasing", "pendingupgrades"}
"""`erasing` has a row only inside the transaction that erases text. `pendingupgrades` is filled only by migrations."""


def is_repeat(release, kind):
    """CI opens every release on SQLite. On PostgreSQL the oldest goes through every revision, and the newest holds most."""
    return kind == "postgresql" and release not in (RELEASES[0], RELEASES[-1])


@pytest.fixture(
    params=[pytest.param(pair, id="-".join(pair), marks=[pytest.mark.long] * is_repeat(*pair)) for pair in EACH]
)
def kept(request, tmp_path):
    return opened(*request.param, tmp_path)


def columns_of(database):
    """Return the quoted column names of each table, leaving out Alembic's own."""
    inspector = inspect(database)
    tables = sorted(set(inspector.get_table_names()) - {"alembic_version"})
    return {table: [f'"{column["name"]}"' for column in inspector.get_columns(table)] for table in tables}


def contents(database, columns):
    """Return each table's row count and a digest of the values in these columns."""
    digests = {}
    with database.connect() as connection:
        for table, names in columns.items():
            rows = connection.execute(text(f"SELECT {', '.join(names)} FROM {table}")).all()  # noqa: S608 - ours
            digests[table] = len(rows), sha256("\n".join(sorted(map(repr, rows))).encode()).hexdigest()
    return digests


def empty_tables(url):
    store = open_store(url)
    database = store._engine.database
    digests = contents(database, columns_of(database))
    store.dispose()
    return {table for table, (rows, _) in digests.items() if not rows}


def test_the_database_of_each_release_is_kept():
    assert {"0025", "0062", "0085", "0110", "0130", "0139", "0144", "0147", "0169"} <= set(RELEASES)


@pytest.mark.parametrize(("release", "kind"), EACH)
def test_a_kept_database_is_at_the_revision_of_its_release(release, kind, tmp_path):
    assert execute(opened(release, kind, tmp_path), "SELECT version_num FROM alembic_version") == [(release,)]


def test_every_row_of_every_table_is_kept_by_todays_revisions_and_by_a_later_one(kept, tmp_path):
    store = open_store(kept)
    database = store._engine.database
    columns = columns_of(database)
    queueing = {'"state"', '"redraw"', '"version"', '"attempts"', '"why"'}  # An upgrade can redraw a message.
    columns["outbox"] = [name for name in columns["outbox"] if name not in queueing]
    if "pendingupgrades" in columns:  # An upgrade adds the step that recalls confidential files.
        columns["pendingupgrades WHERE step <> 'files'"] = columns.pop("pendingupgrades")
    before = contents(database, columns)
    store.migrate()
    assert has_current_schema(store)
    assert contents(database, columns) == before
    migrate(database, settings=later(tmp_path))
    assert contents(database, columns) == before
    store.dispose()


def test_verify_finds_nothing_wrong(kept, capsys):
    ((revision,),) = execute(kept, "SELECT version_num FROM alembic_version")
    assert main(["migrate", "--database", kept]) == 0
    capsys.readouterr()
    assert main(["verify", "--database", kept]) == 0
    output = capsys.readouterr()
    bodies, decisions = count(kept, "bodies"), count(kept, "decisions")
    ((events,),) = execute(kept, "SELECT sum(size) FROM heads WHERE body IS NOT NULL")
    summary, *notes = output.out.splitlines()
    assert (summary, output.err) == (f"{bodies} committees, {events:,} events, {decisions} decisions checked.", "")
    expected = ["not recounted"] if count(kept, "earlierdecisions") else []
    if revision < "0085":  # Earlier releases wrote no fingerprints.
        expected.append("predate the upgrade and were not checked")
    else:
        expected.append("No problems found.")
    assert len(notes) == len(expected), notes
    assert all(phrase in note for phrase, note in zip(expected, notes, strict=True)), notes


@pytest.mark.parametrize("statement", ["DELETE FROM ballots", "UPDATE events SET type = 'x'"])
def test_what_was_recorded_cannot_be_changed_past_the_store(kept, statement):
    with pytest.raises(REFUSED):
        execute(kept, statement)


def test_every_table_of_theirs_has_rows(kept):
    assert empty_tables(kept) - ALWAYS_EMPTY == set()


async def test_the_story_as_it_is_played_today_fills_every_table(tmp_path):
    world = await Told.start(sqlite_url(tmp_path))
    await play(world)
    await world.store.stop()
    assert empty_tables(f"{world.store._engine.database.url}") == ALWAYS_EMPTY
