"""What the decision log can be searched by."""

from dataclasses import dataclass
from enum import StrEnum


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
    def is_subject(self) -> bool:
        """Whether it could pick out a decision by itself. An outcome, month or year is shared by too many."""
        return self.day is not None or not (self.outcome or self.month or self.year)
