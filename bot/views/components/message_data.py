"""What a parcel of the outbox carries for whoever draws it."""

from __future__ import annotations

from collections.abc import Mapping

Data = Mapping[str, object]


def text_of(data: Data, name: str) -> str:
    """A word from a parcel's data; empty where it is not there."""
    found = data.get(name)
    return found if isinstance(found, str) else ""
