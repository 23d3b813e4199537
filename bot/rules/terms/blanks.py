"""A blank of the terms, and what fills it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date

from bot.rules.schema.gaps import is_gap

FillValue = str | int | date


@dataclass(frozen=True, slots=True, kw_only=True)
class Blank:
    """A blank of the terms. `proposed`: the number that follows from the terms, for the body to confirm."""

    name: str
    clause: str
    question: str
    kind: str
    proposed: int | None = None
    value: FillValue | None = None
    optional: bool = False
    """It may stay empty; a choice has its first answer until then."""
    answers: Mapping[str, str] = field(default_factory=dict)
    """What there is to choose from, by name."""

    @property
    def open(self) -> bool:
        """Whether nobody has filled it yet; an "xx" in it fills nothing."""
        if self.optional and self.value is None:
            return False
        return self.value is None or (self.kind == "text" and is_gap(str(self.value)))
