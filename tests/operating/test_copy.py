"""`quorate copy` moves every row to PostgreSQL, or changes nothing."""

import asyncio
import io
import sqlite3
from contextlib import closing

import psycopg
import pytest

from bot.cli.copy import copy_database
from bot.services.consequences import open_store
from storage import copying
from storage.copying import DatabaseCopy
from storage.facts.base import METADATA
from tests.operating.states import filled_database, read_rows, run_command
from tests.storage.released.kept import RELEASES, opened, upgraded
from tests.support.databases import postgres_url, sqlite_url
from tests.support.services.agenda.uploads import upload
from tests.support.services.meeting_world import add, called
from tests.support.services.world import World
from tests.support.storage.raw import REFUSED, count, execute
from tests.support.stories.workspace import _prepare_demo, open_workspace
from tests.support.tiers import in_long_tier

pytestmark = pytest.mark.postgres


@pytest.fixture
def copy(tmp_path):
    return lambda source, target: run_command(["copy", "--database", source, "--to", target], tmp_path)


@pytest.fixture
def source(tmp_path):
    return filled_database("sqlite", tmp_path, ("T1", "T2"))


def assert_refused(result, reason):
    assert (result.status, len(result.err.splitlines())) == (2, 1), result
    assert reason in result.err


def read_values(url, table):
    """Read a table through the app's own column types, which the copy does not use."""
    store = open_store(url)
    with store._engine.database.connect() as connection:
        rows = sorted(map(repr, connection.execute(table.select())))
    store.dispose()
    return rows


@pytest.mark.parametrize("release", [*in_long_tier(RELEASES[:-1]), RELEASES[-1]])
def test_every_value_of_a_released_database_is_copied(release, copy, tmp_path):
    source, target = upgraded(release, "sqlite", tmp_path), postgres_url(migrated=False)
    before = read_rows(source)
    status, out, err = copy(source, target)
    assert (status, err) == (0, "")
    total = sum(count(source, table) for table in METADATA.tables)
    assert f"Copied {total:,} rows" in out.replace(str(total), f"{total:,}")
    assert read_rows(source) == before
    for table in METADATA.sorted_tables:
        assert read_values(target, table) == read_values(source, table), table.name
    sequences = execute(target, "SELECT table_name, column_name FROM information_schema.columns WHERE column_default LIKE 'nextval%'")  # fmt: skip
    assert len(sequences) > 20
    for table, column in sequences:
        query = (
            f"SELECT nextval(pg_get_serial_sequence('{table}', '{column}')), coalesce(max({column}), 0) FROM {table}"  # noqa: S608
        )
        ((following, last),) = execute(target, query)
        assert following == last + 1, table
    assert run_command(["verify", "--database", target], tmp_path).status == 0


async def test_uploaded_papers_are_copied_whole(copy, tmp_path):
    source, target = sqlite_url(tmp_path), postgres_url(migrated=False)
    world = await World.start(source)
    await world.people()
    await world.adopt()
    item = (await add(world, await called(world))).item
    for size in (1, 2, 8000):
        await upload(world, item, f"Paper {size}", b"%PDF-" + bytes(range(256)) * size)
    await world.store.stop()
    assert (await asyncio.to_thread(copy, source, target)).status == 0
    files = METADATA.tables["uploadfiles"]
    assert count(target, files.name) == 3
    assert read_values(target, files) == read_values(source, files)


def test_the_record_is_still_guarded_in_the_copy(source, copy):
    target = postgres_url()
    assert copy(source, target).status == 0
    assert execute(target, "SELECT tgname FROM pg_trigger WHERE tgenabled <> 'O'") == []
    with pytest.raises(REFUSED):
        execute(target, "DELETE FROM ballots")


def test_an_owner_who_is_not_a_superuser_can_copy(source, copy):
    target = postgres_url(migrated=False)
    execute(target, "CREATE ROLE copier LOGIN; GRANT ALL ON SCHEMA public TO copier")
    assert copy(source, target.replace("postgres@", "copier@")).status == 0
    assert count(target, "ballots") == 20


async def test_the_bot_carries_on_with_an_open_vote_on_the_copy(copy, tmp_path):
    """The source has five votes and unsent messages. The card is posted from the copy, and takes a sixth vote."""
    prepared, target = await _prepare_demo(), postgres_url(migrated=False)
    assert (await asyncio.to_thread(copy, prepared.database, target)).status == 0
    async with open_workspace(target, begins=prepared.stopped_at) as workspace:
        await workspace.tap("U0DENTAL", "vote.for")
        await workspace.card_says("6 of 12 have voted")
    assert count(target, "ballots") == 6
    assert (await asyncio.to_thread(run_command, ["verify", "--database", target], tmp_path)).status == 0


async def test_a_source_that_an_idle_bot_has_open_is_refused(source, copy, monkeypatch):
    monkeypatch.setattr(copying, "_WAIT_SECONDS", 0.1)
    store, target = open_store(source), postgres_url(migrated=False)
    await store.start()
    try:
        assert_refused(await asyncio.to_thread(copy, source, target), "SQLite database is in use")
    finally:
        await store.stop()
    assert read_rows(target) == {}


def test_a_terminal_shows_a_bar_for_each_step(source, monkeypatch):
    monkeypatch.setenv("TERM", "xterm")
    terminal = io.StringIO()
    terminal.isatty = lambda: True
    assert copy_database(postgres_url(), database=source, out=terminal, err=terminal) == 0
    total = sum(count(source, table) for table in METADATA.tables)
    for shown in ("Copying rows", "Comparing rows", "Checking audit logs", "━", f" 0/{total}", f"{total}/{total}"):
        assert shown in terminal.getvalue()


def test_a_target_with_data_is_refused(source, copy, tmp_path):
    foreign = postgres_url(migrated=False)
    execute(foreign, "CREATE TABLE payroll AS SELECT 1 AS pay")
    for target in (filled_database("postgresql", tmp_path), foreign):
        before = read_rows(target)
        assert_refused(copy(source, target), "has data in the table")
        assert read_rows(target) == before


def test_a_target_of_a_newer_version_is_refused(source, copy):
    target = postgres_url()
    execute(target, "UPDATE alembic_version SET version_num = '9999'")
    assert_refused(copy(source, target), "newer version")


def test_a_target_that_cannot_hold_welsh_is_refused(source, copy):
    server = postgres_url(migrated=False)
    with psycopg.connect(server, autocommit=True) as connection:
        connection.execute("CREATE DATABASE latin ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0")
    assert_refused(copy(source, f"postgresql://postgres@/latin?{server.partition('?')[2]}"), "UTF-8")


async def test_a_target_that_a_bot_is_connected_to_is_refused(source, copy, monkeypatch):
    monkeypatch.setattr(copying, "_WAIT_SECONDS", 0.1)
    store = open_store(target := postgres_url())
    await store.start()
    try:
        assert_refused(await asyncio.to_thread(copy, source, target), "Quorate is connected")
    finally:
        await store.stop()


def test_a_source_of_an_earlier_version_must_be_migrated_first(copy, tmp_path):
    assert_refused(copy(opened("0062", "sqlite", tmp_path), postgres_url()), "quorate migrate")


@pytest.mark.parametrize(
    ("target", "reason"), [("sqlite:///other.db", "not a PostgreSQL URL"), ("db:c4nary", "--to: must start")]
)
def test_a_target_that_is_not_postgres_is_refused(source, copy, target, reason):
    assert_refused(result := copy(source, target), reason)
    assert "c4nary" not in result.err


def after_copying(monkeypatch, action):
    """Call `action` with the copy, after its rows are written and before they are checked."""
    copy_rows = DatabaseCopy.copy_rows
    monkeypatch.setattr(DatabaseCopy, "copy_rows", lambda self, advance: (copy_rows(self, advance), action(self)))


def test_no_one_can_open_the_source_during_the_copy(source, copy, monkeypatch):
    errors = []

    def read(_copy):
        with closing(sqlite3.connect(source.removeprefix("sqlite:///"), timeout=0)) as connection:
            try:
                connection.execute("SELECT 1 FROM ballots")
            except sqlite3.OperationalError as error:
                errors.append(str(error))

    after_copying(monkeypatch, read)
    assert copy(source, postgres_url()).status == 0
    assert errors == ["database is locked"]


@pytest.mark.parametrize(
    "fault",
    [
        "DELETE FROM inbox WHERE team = 'T2' AND request = 'r1'",
        "UPDATE people SET name = name || ' ' WHERE team = 'T2' AND id = 'U01'",
        "UPDATE heads SET at = at + interval '1 microsecond'",
    ],
)
def test_a_row_that_differs_undoes_the_copy(source, copy, monkeypatch, fault):
    after_copying(monkeypatch, lambda copy: copy._server.execute(fault))
    target = postgres_url()
    before = read_rows(target)
    assert_refused(copy(source, target), "did not match the original")
    assert read_rows(target) == before
    assert execute(target, "SELECT nextval('ballots_number_seq')") == [(1,)]


def test_the_audit_log_catches_what_the_comparison_misses(source, copy, monkeypatch):
    after_copying(monkeypatch, lambda copy: copy._server.execute("UPDATE heads SET leaf = 'x' WHERE team = 'T2'"))
    monkeypatch.setattr(DatabaseCopy, "compare_rows", lambda *_: None)
    assert_refused(copy(source, target := postgres_url(migrated=False)), "workspace T2 failed")
    assert read_rows(target) == {}


def test_a_problem_in_the_source_is_copied_and_reported(source, copy):
    execute(source, "UPDATE heads SET leaf = 'x' WHERE team = 'T2' AND body IS NOT NULL")
    status, _, err = copy(source, target := postgres_url())
    assert (status, count(target, "ballots")) == (1, 20)
    assert err.startswith("T2: cluster: ")
    assert "The copy did not cause them." in err


def test_a_value_that_postgres_refuses_is_named_by_its_table_only(source, copy):
    execute(source, "UPDATE people SET name = 'Secret' || char(0) WHERE id = 'U01'")
    assert_refused(result := copy(source, target := postgres_url(migrated=False)), "a row of the table people")
    assert "Secret" not in result.err
    assert read_rows(target) == {}


def test_tables_of_another_program_are_named(source, copy):
    execute(source, "CREATE TABLE _litestream_seq (id INTEGER)")
    assert "were not copied: _litestream_seq." in copy(source, postgres_url()).out


def interrupt(_copy):
    raise KeyboardInterrupt


def lose_connection(copy):
    copy._server.execute("SELECT pg_terminate_backend(pg_backend_pid())")


def fill_server_disk(copy):
    copy._server.execute("DO $$ BEGIN RAISE disk_full; END $$")


@pytest.mark.parametrize(("fault", "status"), [(interrupt, 130), (lose_connection, 2), (fill_server_disk, 2)])
def test_a_copy_that_is_cut_short_leaves_nothing_and_can_be_repeated(source, copy, monkeypatch, fault, status):
    target = postgres_url(migrated=False)
    with monkeypatch.context() as patches:
        after_copying(patches, fault)
        result = copy(source, target)
    assert (result.status, len(result.err.splitlines())) == (status, int(status == 2))
    assert read_rows(target) == {}
    assert copy(source, target).status == 0
