"""Store the minutes that an earlier release sent or approved without storing them."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from bot.services.read_models.storing_minutes import (
    StoreEarlierMinutes,
    UnstoredQuery,
    list_unstored,
    store_earlier_minutes,
)
from bot.upgrades.pending import complete
from bot.views.papers.minutes_renderer import MinutesRenderer
from storage.database.failures import FrozenError, NotStoredError

if TYPE_CHECKING:
    from bot.upgrades.pending import PendingUpgrade
    from storage.store import Store


async def store_minutes(store: Store, pending: PendingUpgrade) -> None:
    """Store each of a committee's meetings in its own transaction, so that a fault in one holds up no other."""
    service = partial(store_earlier_minutes, renderer=MinutesRenderer())
    faults = []
    for meeting in await store.read(list_unstored, UnstoredQuery(act=pending.act, body=pending.subject)):
        try:
            await store.run(service, StoreEarlierMinutes(act=pending.act, meeting=meeting))
        except (FrozenError, NotStoredError):
            raise
        except Exception as error:  # noqa: BLE001  it is raised after the other meetings
            error.add_note(f"meeting {meeting}")
            faults.append(error)
    if faults:
        raise faults[0]
    await complete(lambda _tx, _body: None, store, pending)
