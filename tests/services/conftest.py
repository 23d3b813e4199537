import pytest

from bot.services.duties import tasks
from tests.support.beside_neighbour import beside_neighbour
from tests.support.services.duties.names import SETTLED_BY
from tests.support.services.logged import hold_to_the_log
from tests.support.services.settled import settled
from tests.support.tiers import SERVICE_DATABASES
from tests.support.waiting import patient

__all__ = ["beside_neighbour", "patient"]


@pytest.fixture(autouse=True)
def held_to_the_log(monkeypatch):
    """Fail if a service changes what the sweep depends on without writing to the body's audit log."""
    problems = hold_to_the_log(monkeypatch)
    yield problems
    assert problems == []


@pytest.fixture(autouse=True)
def held_to_the_list_of_duties(monkeypatch):
    """Fail on a duty that is missing from `SETTLED_BY`, which the view tests use to check every duty's wording."""
    missing, in_order = set(), tasks._in_order

    def watched(context, ways):
        duties = in_order(context, ways)
        missing.update((duty.name, duty.act) for duty in duties if duty.act not in SETTLED_BY.get(duty.name, ()))
        return duties

    monkeypatch.setattr(tasks, "_in_order", watched)
    yield
    assert missing == set()


@pytest.fixture
async def world(tmp_path):
    """Yield a world on SQLite with a cluster that has adopted its terms."""
    async with settled("sqlite", tmp_path) as cluster:
        yield cluster


@pytest.fixture(params=SERVICE_DATABASES)
async def either(request, tmp_path):
    """Yield the same world as `world`, on each database in turn."""
    async with settled(request.param, tmp_path) as cluster:
        yield cluster
