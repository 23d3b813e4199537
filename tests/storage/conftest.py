import pytest
import pytest_asyncio

from tests.support.beside_neighbour import beside_neighbour
from tests.support.databases import open_bare_store, postgres_url, sqlite_url
from tests.support.storage.acting import Do, act, found_body, open_decision
from tests.support.waiting import patient

__all__ = ["beside_neighbour", "patient"]


@pytest.fixture(params=["sqlite", "postgres"])
def url(request, tmp_path):
    return sqlite_url(tmp_path) if request.param == "sqlite" else postgres_url()


@pytest_asyncio.fixture
async def store(url, patient):
    opened = open_bare_store(url)
    await opened.start()
    yield opened
    await opened.stop()


@pytest_asyncio.fixture
async def voting(store):
    """Return a store with the small body and one open vote."""
    await store.run(found_body, Do(act=act()))
    await store.run(open_decision, Do(act=act()))
    return store
