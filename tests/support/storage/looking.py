"""Look at a store as a whole, as no screen does."""

from storage import migrations
from storage.queries import everywhere
from tests.support.beside_neighbour import has_neighbour
from tests.support.neighbour import NEIGHBOUR


async def list_open_decisions(store):
    """Return the open decisions of every workspace but the neighbour, ordered by deadline."""
    decisions = await store._decisions(everywhere.OPEN)
    return tuple(decision for decision in decisions if not (has_neighbour() and decision.team == NEIGHBOUR))


def has_current_schema(store) -> bool:
    return migrations.schema_is_current(store._engine.database)
