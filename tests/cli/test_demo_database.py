"""The demo's database is created by a second process, and copied for each run."""

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from bot.app import start_store
from bot.demo.database import prepare_empty_database
from bot.services.consequences import open_store
from tests.support.storage.looking import has_current_schema


@pytest.mark.e2e
def test_each_copy_is_up_to_date_and_separate_and_nothing_is_left_behind():
    with prepare_empty_database() as empty, empty.copy() as first:
        file = Path(first.removeprefix("sqlite:///"))
        store = open_store(first)
        assert has_current_schema(store)
        store.dispose()
        with closing(sqlite3.connect(file)) as connection:
            connection.execute("CREATE TABLE first_run (id)")
        with empty.copy() as second, closing(sqlite3.connect(second.removeprefix("sqlite:///"))) as connection:
            assert connection.execute("SELECT 1 FROM sqlite_master WHERE name = 'first_run'").fetchall() == []
    assert not file.parent.exists()
    assert not empty.file.parent.exists()


@pytest.mark.e2e
async def test_the_bot_creates_the_database_itself_if_the_process_is_killed():
    with prepare_empty_database() as empty:
        empty.process.kill()
        empty.file.write_bytes(b"half a database")
        with empty.copy() as url:
            store = open_store(url)
            await start_store(store, url)
            try:
                assert not await store.bodies()
            finally:
                await store.stop()
