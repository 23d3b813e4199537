"""A blank in the terms, with its value."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date

from bot.rules.schema.gaps import is_gap

FillValue = str | int | date


@dataclass(frozen=True, slots=True, kw_only=True)
class Blank:
    """A blank in the terms. `proposed` is the number derived from the terms, for the body to confirm."""

    name: str
    clause: str
    question: str
    kind: str
    proposed: int | None = None
    value: FillValue | None = None
    optional: bool = False
    """Whether it may stay empty. An empty choice uses its first answer."""
    answers: Mapping[str, str] = field(default_factory=dict)
    """The titles of a choice's answers, by name."""
    no_preset: bool = False
    """A new committee must choose for itself. Until then, the first answer applies."""

    @property
    def open(self) -> bool:
        """Whether the blank still needs a value. A placeholder such as "xx" does not count as one."""
        if self.optional and self.value is None:
            return False
        return self.value is None or (self.kind == "text" and is_gap(str(self.value)))

    @property
    def is_answered(self) -> bool:
        """Whether there is an answer to show. A choice always has one."""
        return not self.open and (self.value is not None or self.kind == "choice")
