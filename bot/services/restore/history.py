"""Compare the audit logs of a restored backup and of the database that it replaces."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.services.record.restored import BACKUP_RESTORED

if TYPE_CHECKING:
    from datetime import datetime

    from storage.snapshot import Row, Snapshot


@dataclass(frozen=True, slots=True, kw_only=True)
class History:
    """What happened in one log after the backup."""

    since: datetime
    """The time of the last event that the backup has."""
    events: tuple[dict[str, Any], ...] = ()
    """The events that only the replaced database has, apart from an upgrade's. The backup is upgraded too."""
    is_complete: bool = False
    """Whether those events are known to be all that was lost."""


def compare_log(head: Row, restored: Snapshot, replaced: Snapshot | None) -> History:
    """Return the history of the log whose row in the restored `heads` table is `head`."""
    team, origin, since = head["team"], head["origin"], head["lost_since"] or head["at"]
    if replaced is None:
        return History(since=since)
    shared = _count_shared_events(head, restored, replaced)
    later = (json.loads(bytes(row["bytes"])) for row in replaced.events_from(team, origin, shared))
    events = tuple(event for event in later if event["via"]["kind"] != "upgrade")
    # A database that lacks part of the backup is itself an older copy. Later events belong to an earlier restore.
    is_older = any(row["at"] <= since for row in restored.events_from(team, origin, shared))
    # A database that was itself restored does not show what was lost then.
    had_gap = any(event["type"] == BACKUP_RESTORED for event in events)
    return History(since=since, events=events, is_complete=not (is_older or had_gap))


def _count_shared_events(head: Row, restored: Snapshot, replaced: Snapshot) -> int:
    log = {"team": head["team"], "origin": head["origin"]}
    if replaced.rows("events", "leaf", **log, seq=head["size"] - 1) == [{"leaf": head["leaf"]}]:
        return int(head["size"])
    pairs = zip(restored.rows("events", "leaf", **log), replaced.rows("events", "leaf", **log), strict=False)
    return sum(ours == theirs for ours, theirs in pairs)
