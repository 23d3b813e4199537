import pytest
import pytest_asyncio

from tests.support.databases import open_bare_store, postgres_url
from tests.support.storage.acting import Do, act, found_body, open_decision

KILL_OTHERS = (
    "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
    " WHERE datname = current_database() AND pid <> pg_backend_pid()"
)


@pytest.fixture
def url():
    return postgres_url()


@pytest_asyncio.fixture
async def voting(url):
    store = open_bare_store(url)
    await store.start()
    await store.run(found_body, Do(act=act()))
    await store.run(open_decision, Do(act=act()))
    yield store
    await store.stop()
