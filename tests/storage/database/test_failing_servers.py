"""A PostgreSQL server that only reads, one that vanishes without a word, and a pooler that forgets our settings."""

import asyncio
import time
from urllib.parse import urlsplit

import psycopg
import pytest
import pytest_asyncio

from storage import migrations
from storage.database import server_connection
from storage.database.failures import NotStoredError
from tests.storage.database.helpers.postgres import KILL_OTHERS
from tests.storage.database.proxy import DatabaseProxy
from tests.support.databases import open_bare_store, postgres_url
from tests.support.storage.acting import BallotIn, Cast, Do, act, cast, found_body, open_decision
from tests.support.storage.raw import count, execute

pytestmark = pytest.mark.postgres

VOTERS = 12
SOON_SECONDS = 12.0
"""A healthy server is taken within five seconds; the rest is for a busy machine."""


@pytest.fixture
def url():
    return postgres_url()


@pytest_asyncio.fixture
async def between(url):
    async with DatabaseProxy(url) as line:
        yield line


async def _voting(url):
    store = open_bare_store(url)
    await store.start()
    await store.run(found_body, Do(act=act()))
    await store.run(open_decision, Do(act=act()))
    return store


async def _vote(store, turn=""):
    """All of them at once; the answers, or what went wrong."""
    votes = [store.run(cast, Cast(act=act(f"U{n}", f"r{n}{turn}"), seat=f"m{n}")) for n in range(VOTERS)]
    return await asyncio.gather(*votes, return_exceptions=True)


def _read_only(url, *, on):
    """What a demoted server says to whoever connects, or is still connected."""
    name = urlsplit(url).path[1:]
    elsewhere = url.replace(f"/{name}", "/postgres")
    execute(elsewhere, f'ALTER DATABASE "{name}" SET default_transaction_read_only = {"on" if on else "off"}')


async def test_after_a_failover_no_connection_is_kept_that_only_reads(url):
    """The pool's connections were made while the address still led to the demoted server."""
    store = await _voting(url)
    await _vote(store)
    _read_only(url, on=True)
    execute(url, KILL_OTHERS)
    failed = await _vote(store, "while it only reads")
    assert all(isinstance(one, NotStoredError) for one in failed)
    with pytest.raises(NotStoredError):
        await store.ping()
    _read_only(url, on=False)
    assert all(isinstance(one, BallotIn) for one in await _vote(store, "after"))
    await store.ping()
    assert count(url, "ballots") == 2 * VOTERS
    await store.stop()


async def test_a_connection_that_turned_read_only_is_left(url):
    """The server was demoted and closed nothing."""
    store = await _voting(url)

    def turn(tx, _):
        tx._link.driver.execute("SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY")

    await asyncio.gather(*(store.run(turn, Do(act=act())) for _ in range(VOTERS)))
    assert all(isinstance(one, BallotIn) for one in await _vote(store))
    await store.stop()


async def test_a_server_that_vanished_without_a_word_is_left_for_a_healthy_one(url, between):
    """Six connections stand to a host that is gone; nothing closes them. New ones reach its successor."""
    store = await _voting(between.url)
    await _vote(store)
    between.silence()
    began = time.monotonic()
    answers = await _vote(store, "after")
    assert time.monotonic() - began < SOON_SECONDS
    assert all(isinstance(one, BallotIn) for one in answers)
    assert count(url, "ballots") == 2 * VOTERS
    await store.stop()


async def test_a_pooler_that_ignores_start_parameters_changes_no_setting(url):
    async with DatabaseProxy(url, forgets_options=True) as line:
        store = await _voting(line.url)
        seen = []
        for name in ("synchronous_commit", "lock_timeout", "idle_in_transaction_session_timeout", "jit"):
            show = f"SHOW {name}"
            await store.run(
                lambda tx, do: seen.append(tx._link.driver.execute(do.what).fetchone()[0]), Do(act=act(), what=show)
            )
        assert seen == ["on", "2s", "15s", "off"]
        await store.stop()


async def test_whoever_migrates_waits_for_another_however_long_the_server_is_silent(url, monkeypatch):
    monkeypatch.setattr(server_connection, "SILENT_SECONDS", 0.3)
    store = open_bare_store(url)
    with psycopg.connect(url) as another:
        another.execute(f"SELECT pg_advisory_xact_lock({migrations._ONE_AT_A_TIME})")
        migrating = asyncio.create_task(asyncio.to_thread(store.migrate))
        await asyncio.sleep(1.5)
        assert not migrating.done()
    await migrating
    store.dispose()
