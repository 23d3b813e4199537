"""What the decision log can be searched by."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

SUBJECT_WEIGHT = 100
"""More than the number of parts that a search can have."""


class LogOutcome(StrEnum):
    """A decision can have two of these, such as carried and not yet final."""

    OPEN = "open"
    CARRIED = "carried"
    NOT_FINAL = "not-final"
    NOT_CARRIED = "not-carried"
    NOT_RATIFIED = "not-ratified"
    REPLACED = "replaced"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True, kw_only=True)
class Meanings:
    """Everything that one part of a search could mean. `spellings` are in lower case, without accents."""

    spellings: tuple[str, ...]
    amount_pence: int | None = None
    month: int | None = None
    year: int | None = None
    outcome: LogOutcome | None = None
    day: int | None = None
    """The day of the month. With it, `month` and any `year` are parts of one date, and not separate meanings."""

    @property
    def weight(self) -> int:
        """How much a match counts when nothing matches in full. An outcome, month or year only breaks a tie."""
        return 1 if self.day is None and (self.outcome or self.month or self.year) else SUBJECT_WEIGHT
