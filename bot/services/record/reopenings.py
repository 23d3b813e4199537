"""Find when a closed meeting was first reopened. Read-only."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Sitting
    from storage.transaction import Transaction


def find_first_reopening(tx: Transaction, sitting: Sitting | None) -> datetime | None:
    """The sitting keeps only the latest time, so a second reopening would hide what the first one added."""
    if sitting is None or sitting.reopened_at is None:
        return None
    events = tx.entries_of(sitting.body, "slack:meeting:reopened")
    times = (event.at for event in events if json.loads(event.bytes)["data"]["meeting"] == sitting.meeting)
    return min((sitting.reopened_at, *times))
