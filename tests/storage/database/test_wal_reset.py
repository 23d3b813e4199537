"""Older versions of SQLite can lose a commit that is made during a checkpoint, so the two must never overlap."""

import sqlite3
import subprocess
import sys
from pathlib import Path

import pytest
from sqlalchemy import event

from storage.database import journal, sqlite_file
from storage.database.connection import PURGE
from tests.support.databases import open_bare_store, sqlite_url
from tests.support.storage.acting import Do, act, found_body, open_decision
from tests.support.waiting import until

_TRY_TO_WRITE = """
import sqlite3, sys
try:
    sqlite3.connect(sys.argv[1], timeout=0, isolation_level=None).execute("BEGIN IMMEDIATE")
    print("can write")
except sqlite3.OperationalError as error:
    print(error.sqlite_errorname)
"""


@pytest.fixture
async def store(tmp_path):
    store = open_bare_store(sqlite_url(tmp_path))
    await store.start()
    store._engine.database.dispose()  # A test can then watch every connection being opened.
    yield store
    await store.stop()


def get_file(store):
    return store._engine.database.url.database


def stat(store, suffix=""):
    return Path(get_file(store) + suffix).stat()


def watch_checkpoints(store):
    """Return a list that gains, as each checkpoint starts, what another process finds when it tries to write."""
    found = []

    def trace(statement):
        if "wal_checkpoint" in statement:
            command = [sys.executable, "-S", "-c", _TRY_TO_WRITE, get_file(store)]
            found.append(subprocess.run(command, capture_output=True, text=True, check=False).stdout.strip())

    for pool in (store._engine.database, store._engine.read_only):
        event.listen(pool, "connect", lambda connection, _: connection.set_trace_callback(trace))
    return found


@pytest.mark.parametrize("limits", [{"CHECKPOINT_AFTER": 2}, {"CHECKPOINT_WHEN_IDLE": 2, "IDLE_SECONDS": 0.01}])
async def test_no_process_can_write_during_a_checkpoint(store, monkeypatch, limits):
    for name, limit in limits.items():
        monkeypatch.setattr(journal, name, limit)
    found = watch_checkpoints(store)
    await store.run(found_body, Do(act=act()))
    await store.run(open_decision, Do(act=act()))
    await until(lambda: found, "a checkpoint")
    await store.ping()
    assert found == ["SQLITE_BUSY"]


async def test_no_process_can_write_during_the_checkpoint_after_an_erasure(store):
    found = watch_checkpoints(store)
    await store.run(found_body, Do(act=act()))
    await store.run(lambda tx, _: tx._link.noted.update({PURGE: True}), Do(act=act()))
    assert set(found) == {"SQLITE_BUSY"}
    assert not store.keeps_erased_text


async def test_there_is_no_checkpoint_while_another_connection_is_writing(store, monkeypatch):
    """SQLite's own modes that take the write lock carry on without it if it is busy."""
    monkeypatch.setattr(sqlite_file, "BUSY_TIMEOUT_MS", 1)
    found = watch_checkpoints(store)
    await store.run(found_body, Do(act=act()))
    other = sqlite3.connect(get_file(store), isolation_level=None)
    other.execute("BEGIN IMMEDIATE")
    store._engine._journal.checkpoint()
    store._engine._journal.purge()
    other.close()
    assert (found, store.keeps_erased_text) == ([], True)


@pytest.mark.parametrize("read_only", [False, True])
def test_no_connection_checkpoints_by_itself(tmp_path, read_only):
    database = sqlite_file.open_database(sqlite_url(tmp_path, migrated=False), read_only=read_only)
    with database.connect() as connection:
        assert connection.exec_driver_sql("PRAGMA wal_autocheckpoint").scalar_one() == 0
    database.dispose()


async def test_closing_checkpoints_only_if_no_other_connection_is_open(store):
    await store.ping()
    before = stat(store).st_mtime_ns
    command = open_bare_store(f"sqlite:///{get_file(store)}")
    await command.start()
    await command.run(found_body, Do(act=act()))
    await command.stop()
    assert stat(store).st_mtime_ns == before
    await store.stop()
    assert stat(store).st_mtime_ns > before


async def test_the_log_is_reused_although_writes_never_pause(store, monkeypatch):
    monkeypatch.setattr(journal, "CHECKPOINT_AFTER", 5)
    for _ in range(50):
        await store.ping()
    assert stat(store, "-wal").st_size < 10 * 4096, "each of the fifty commits wrote one page"
