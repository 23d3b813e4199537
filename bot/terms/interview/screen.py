"""One step of the interview, already worded, for Slack or a terminal to render."""

from dataclasses import dataclass
from typing import Literal


@dataclass(frozen=True, slots=True)
class Quote:
    """A sentence from the committee's document. The text is untrusted, and can be long."""

    clause: str
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Field:
    """One input. The value of `choices` is the chosen options, separated by commas."""

    name: str
    label: str
    kind: Literal["text", "lines", "choice", "choices"]
    hint: str = ""
    options: tuple[tuple[str, str], ...] = ()
    """Each option's value and label."""
    value: str = ""
    """The earlier answer. It is never a default."""
    is_required: bool = True
    quotes: tuple[Quote, ...] = ()
    """Sentences to show directly above this field."""
    note: str = ""
    """A line to show between the sentences and the field."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """A screen of the interview. All its text is plain, without markup."""

    name: str
    title: str
    """At most 24 characters."""
    lines: tuple[str, ...] = ()
    fields: tuple[Field, ...] = ()
    number: int = 0
    count: int = 0
    """How many steps there are so far. Answers can add or remove some."""
