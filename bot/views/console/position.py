"""Where one reader is in "Run meeting": on a write-up's agenda, in one of its items, or going item by item.

It is no part of the record, so it is kept in the screen, and in the external ID of any form on top of it.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum


class Mode(StrEnum):
    STEPS = ""
    """Each item leads to the next, as at a live meeting."""
    AGENDA = "agenda"
    ITEM = "item"
    """An item that was opened from the agenda, and leads back to it."""


@dataclass(frozen=True, slots=True)
class Position:
    mode: Mode = Mode.STEPS
    item: str = ""
    """The item that is open or, on a long agenda, any item on the page."""
    how: str = ""
    """How the reader said that the item's motion was decided, while another question comes before it."""

    def encode(self) -> str:
        if self.how:
            return f"{self.mode}:{self.item}:{self.how}"
        return f"{self.mode}:{self.item}" if self.mode else ""

    @classmethod
    def decode(cls, text: str) -> Position:
        mode, _, rest = text.partition(":")
        item, _, how = rest.partition(":")
        return cls(Mode(mode), item, how) if mode in tuple(Mode) else cls()
