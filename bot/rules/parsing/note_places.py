"""Find the places in an item's notes at which the secretary asked for a result or an action to be minuted."""

import re
from enum import Enum

_MARKER = re.compile(r"\[ ?(?:(result|canlyniad)|action|gweithredu) ?\]\.?", re.IGNORECASE)


class Place(Enum):
    RESULT = "result"
    ACTION = "action"


def split_at_places(notes: str) -> list[str | Place]:
    """Return the passages of the notes, with a `Place` for each "[result]" or "[action]" between them."""
    pieces: list[str | Place] = []
    start = 0
    for marker in _MARKER.finditer(notes):
        pieces += [notes[start : marker.start()], Place.RESULT if marker[1] else Place.ACTION]
        start = marker.end()
    return [piece for piece in (*pieces, notes[start:]) if isinstance(piece, Place) or piece.strip()]


def remove_places(notes: str) -> str:
    """Return the notes with a line break in place of each marker."""
    return _MARKER.sub("\n", notes)
