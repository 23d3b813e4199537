"""Place a meeting's items among its other entries, which are ordered by when they were made."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from datetime import datetime

    from storage.facts import AgendaItem, Decision


def list_item_times(item: AgendaItem, motions: Sequence[Decision], began: datetime) -> Iterator[tuple[datetime, bool]]:
    """Yield each moment at which the meeting was on an item, and whether a vote was then open.

    An item with a motion goes by its votes, because it may not be marked as finished until the meeting closes.
    """
    for motion in motions:
        yield motion.opened_at, True
        if motion.closed_at is not None:
            yield motion.closed_at, False
    finished = (item.first_settled_at, None if motions else item.settled_at)
    first = next((at for at in finished if at is not None and at >= began), None)
    if first is not None and all(first < motion.opened_at for motion in motions):
        yield first, False
