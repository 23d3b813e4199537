"""The fixture that runs a test beside the second workspace of `tests/support/neighbour.py`, and fails it if that changes."""

from functools import cache, wraps

import pytest

from storage.store import Store
from tests.storage.released import kept
from tests.support import databases
from tests.support.neighbour import NEIGHBOUR, add_neighbour, list_changed_tables, read_neighbour

NEIGHBOUR_RELEASE = "0062"
"""Fixed, so that keeping another release neither changes nor enlarges the database of every test."""
_populated: set[str] = set()
"""Every database that has the neighbour, including those that are built once and copied by later tests."""


@pytest.fixture(autouse=True)
def beside_neighbour(request, tmp_path):
    """Put the neighbour in each migrated database that the test creates, unless it is marked `one_workspace`.

    It asks for `tmp_path` so that the check comes before that folder is deleted.
    """
    if request.node.get_closest_marker("one_workspace"):
        yield
        return
    created: list[str] = []

    def watch(source: str, copy: str) -> None:
        if source in _populated:
            _populated.add(copy)
            created.append(copy)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(databases, "get_template", _get_template)
        patch.setattr(databases, "on_copy", watch)
        patch.setattr(Store, "bodies", _without_neighbour(Store.bodies))
        yield
    for url in created:
        changed = find_changes(url)
        assert not changed, f"another workspace's rows changed in: {', '.join(changed)}"


def find_changes(url: str) -> list[str]:
    """Return the tables in which the neighbour's rows are no longer as they were added."""
    return list_changed_tables(_read_template(databases.kind_of(url)), read_neighbour(url))


def has_neighbour() -> bool:
    """Whether new databases get the neighbour. A cache of databases that other folders use too needs this as a key."""
    return databases.get_template is _get_template


def _without_neighbour(list_everywhere):
    """Wrap a store method that lists across workspaces to omit the neighbour, so that jobs don't act on it."""

    @wraps(list_everywhere)
    async def list_others(store):
        return tuple(fact for fact in await list_everywhere(store) if fact.team != NEIGHBOUR)

    return list_others


@cache
def _get_template(kind: str) -> str:
    url = databases.copy_of(databases.empty_template(kind), databases.run_folder())
    add_neighbour(kept.upgraded(NEIGHBOUR_RELEASE, "sqlite", databases.run_folder()), url)
    _populated.add(url)
    return url


@cache
def _read_template(kind: str) -> dict[str, list]:
    return read_neighbour(_get_template(kind))
