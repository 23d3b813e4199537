import asyncio

import pytest
from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext

from storage.facts.base import METADATA
from storage.migrations import migrate, schema_is_current
from storage.queries.audit import verify_chain
from tests.storage.helpers.migrations import LATER, empty, later, load_first, revisions
from tests.support.databases import open_bare_store
from tests.support.storage.acting import BODY, DECISION, Cast, Do, act, cast, found_body, open_decision
from tests.support.storage.looking import has_current_schema
from tests.support.storage.raw import REFUSED, execute
from tests.support.tiers import in_long_tier

__all__ = ["empty"]

pytestmark = pytest.mark.e2e
FAILS = LATER + "    raise RuntimeError('half way')\n"


async def fill(url):
    """Acts as they were done when the data were written."""
    store = open_bare_store(url)
    await store.start()
    await store.run(found_body, Do(act=act()))
    await store.run(open_decision, Do(act=act()))
    for n in range(5):
        await store.run(cast, Cast(act=act(f"U{n}", f"r{n}"), seat=f"m{n}"))
    await store.stop()


def said(url):
    tables = {"events": "seq", "ballots": "id", "outbox": "key", "inbox": "request", "electors": "seat", "bodies": "id"}
    return {name: execute(url, f"SELECT * FROM {name} ORDER BY {by}") for name, by in tables.items()}  # noqa: S608 - ours


def test_the_revisions_make_the_tables_that_the_program_declares(empty):
    store = open_bare_store(empty)
    assert not has_current_schema(store)
    store.migrate()
    assert has_current_schema(store)
    with store._engine.database.connect() as connection:
        context = MigrationContext.configure(connection, opts={"compare_type": True, "compare_server_default": True})
        assert compare_metadata(context, METADATA) == []
    store.dispose()


@pytest.mark.parametrize("stops", [*in_long_tier([revisions()]), []], ids=["one at a time", "all at once"])
async def test_the_first_revisions_data_go_through_every_other_to_the_newest(empty, stops):
    store = open_bare_store(empty)
    database = store._engine.database
    migrate(database, revisions()[0])
    load_first(database)
    before = said(empty)
    assert all(before.values())
    for revision in [*stops, "head"]:
        migrate(database, revision)
        assert {name: len(rows) for name, rows in said(empty).items()} == {n: len(rows) for n, rows in before.items()}
    assert schema_is_current(database)
    await store.start()
    log = await store.read(lambda tx, _: (tx.origin(BODY), *tx.audit_head(BODY), tuple(tx.audit(BODY))), Do(act=act()))
    origin, size, leaf, events = log
    assert verify_chain(events, origin=origin, size=size, leaf=leaf) == []
    assert size == 6
    await store.run(cast, Cast(act=act("U9"), seat="m9"))
    await store.stop()


async def test_a_later_revision_runs_on_a_database_that_is_in_use(empty, tmp_path):
    store = open_bare_store(empty)
    store.migrate()
    await fill(empty)
    before = said(empty)
    migrate(store._engine.database, settings=later(tmp_path))
    assert said(empty) == before
    assert execute(empty, "SELECT id, colour FROM decisions") == [(DECISION, "red")]
    assert not has_current_schema(store)
    with pytest.raises(REFUSED):
        execute(empty, "DELETE FROM ballots")
    store.dispose()


async def test_a_revision_that_fails_leaves_everything_as_it_was(empty, tmp_path):
    store = open_bare_store(empty)
    store.migrate()
    await fill(empty)
    before = said(empty)
    with pytest.raises(RuntimeError, match="half way"):
        migrate(store._engine.database, settings=later(tmp_path, FAILS))
    assert has_current_schema(store)
    assert said(empty) == before
    await store.start()
    await store.run(cast, Cast(act=act("U9"), seat="m9"))
    await store.stop()


async def test_programs_that_migrate_at_once_do_it_once(empty):
    stores = [open_bare_store(empty) for _ in range(5)]
    await asyncio.gather(*[asyncio.to_thread(store.migrate) for store in stores])
    assert all(has_current_schema(store) for store in stores)
    assert len(execute(empty, "SELECT uuid FROM instance")) == 1
    for store in stores:
        store.dispose()


def test_migrating_again_changes_nothing(empty):
    store = open_bare_store(empty)
    store.migrate()
    name = execute(empty, "SELECT uuid FROM instance")
    store.migrate()
    assert execute(empty, "SELECT uuid FROM instance") == name
    store.dispose()
