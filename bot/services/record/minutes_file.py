"""A secretary's own file of minutes, which takes the place of Quorate's text.

The bytes are an upload. The event that stores a meeting's minutes names it and gives its hash, so no table says which
file is current.
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.transaction import Transaction

FILE_QUESTION = "minutes-file-question"
"""The kind of message that asks whether to replace the file or keep it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesFile:
    """`items` and `decisions` were open when `by` confirmed what the file leaves out, so it may describe them."""

    upload: str
    form: str
    sha256: str
    by: str
    items: tuple[str, ...]
    decisions: tuple[str, ...]
    interests: tuple[str, ...] = ()
    """For a public copy, the interests whose details it may give."""
    is_note_changed: bool = False
    """Quorate's note has changed since the file was uploaded or kept."""


def parse_file(data: Mapping[str, Any] | None) -> MinutesFile | None:
    if data is None:
        return None
    lists: dict[str, Any] = {name: tuple(data[name]) for name in ("items", "decisions", "interests")}
    return MinutesFile(**{**data, **lists})


def find_stored_data(tx: Transaction, body: str, meeting: str) -> Mapping[str, Any] | None:
    """Return the data of the latest event that stored a meeting's minutes."""
    events = (event.bytes for event in reversed(tx.stored_minutes_events(body)) if meeting.encode() in event.bytes)
    versions = (json.loads(event)["data"] for event in events)
    return next((data for data in versions if data["meeting"] == meeting), None)
