"""A cluster that has adopted its terms. It is set up once, and its database is copied for each test."""

from contextlib import asynccontextmanager
from itertools import count
from typing import TYPE_CHECKING, NamedTuple
from unittest.mock import patch

from storage.proof import phrases
from storage.queries.scope import TransactionScope
from tests.support.beside_neighbour import has_neighbour
from tests.support.databases import copy_of, new_database, run_folder
from tests.support.services.world import World
from tests.support.storage.acting import BODY

if TYPE_CHECKING:
    from collections.abc import AsyncIterator
    from datetime import datetime
    from pathlib import Path


class _Snapshot(NamedTuple):
    """A world's state after set-up: its database, clock, body and next request number."""

    url: str
    now: datetime
    body: str
    request: int


_snapshots: dict[tuple[str, bool, int], _Snapshot] = {}


@asynccontextmanager
async def settled(kind: str, tmp_path: Path) -> AsyncIterator[World]:
    """Yield a new world on a `kind` of database, with its people and its body but no decisions."""
    key = kind, has_neighbour(), phrases.ROUNDS
    if key not in _snapshots:
        _snapshots[key] = await _create_snapshot(kind)
    snapshot = _snapshots[key]
    world = await World.start(copy_of(snapshot.url, tmp_path))
    world.now, world.body, world.requests = snapshot.now, snapshot.body, count(snapshot.request)
    yield world
    await world.store.stop()


async def _create_snapshot(kind: str) -> _Snapshot:
    url = new_database(kind, run_folder())
    world = await World.start(url)
    await world.people()
    if has_neighbour():
        await _adopt_with_neighbours_id(world)
    else:
        await world.adopt()
    await world.store.stop()
    return _Snapshot(url, world.now, world.body, next(world.requests))


async def _adopt_with_neighbours_id(world: World) -> None:
    """Give the body the same ID as the neighbour's, so that a query by body alone finds both."""
    unused, new_id = [BODY], TransactionScope.new_id
    with patch.object(TransactionScope, "new_id", lambda tx: unused.pop() if unused else new_id(tx)):
        await world.adopt()
    assert world.body == BODY
