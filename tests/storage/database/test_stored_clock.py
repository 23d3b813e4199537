"""SQLite stores the time with each commit, so that no process records an earlier one."""

from datetime import timedelta

import pytest

from tests.support.databases import open_bare_store, sqlite_url
from tests.support.storage.acting import FAR, Do, act, found_body

MOMENT = timedelta(milliseconds=1)


@pytest.fixture
async def start(tmp_path):
    """Return a function that starts another store on the same file, with its host's clock stopped at a time."""
    url, stores = sqlite_url(tmp_path), []

    async def start_store(now):
        stores.append(open_bare_store(url))
        stop_clock(stores[-1], now)
        await stores[-1].start()
        return stores[-1]

    yield start_store
    for store in stores:
        await store.stop()


def stop_clock(store, now):
    store._engine.host = lambda: now


async def read_write_time(store):
    times = []
    await store.run(lambda tx, _: times.append(tx.now()), Do(act=act()))
    return times[0]


async def test_a_running_process_takes_up_the_time_of_anothers_write(start):
    behind, ahead = await start(FAR - timedelta(hours=1)), await start(FAR)
    assert await read_write_time(behind) == FAR - timedelta(hours=1)
    assert await read_write_time(ahead) == FAR
    stop_clock(ahead, FAR + MOMENT)
    await ahead.run(found_body, Do(act=act()))
    assert await read_write_time(behind) == FAR + MOMENT


@pytest.mark.parametrize(("later_ms", "stored_ms"), [(999, 0), (1000, 1000), (1001, 1001)])
async def test_a_claim_that_finds_nothing_stores_the_time_only_once_a_second(start, later_ms, stored_ms):
    store = await start(FAR)
    assert await store.claim(1, None, 30) == []
    stop_clock(store, FAR + later_ms * MOMENT)
    assert await store.claim(1, None, 30) == []
    assert await read_write_time(await start(FAR - timedelta(hours=1))) == FAR + stored_ms * MOMENT
