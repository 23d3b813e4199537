"""A committee's document, as a list of sentences."""

from __future__ import annotations

from pydantic import BaseModel, ConfigDict


class Record(BaseModel):
    """An immutable value that can be stored as JSON."""

    model_config = ConfigDict(frozen=True, extra="forbid")


class Sentence(Record):
    """A sentence, list item, table row or heading, without its clause number."""

    text: str
    clause: str = ""
    """The number of the nearest numbered paragraph or heading, such as "3.2" or "4(b)". At most 20 characters."""
    heading: str = ""
    """The text of the nearest heading above."""
    lead_in: str = ""
    """For a list item, the sentence that introduces the list."""
    is_heading: bool = False
    heading_level: int = 0
    """For a heading, a higher level ranks lower. Zero in a document that was stored without levels."""
    starts_paragraph: bool = False
    marker: str = ""
    """For the first sentence of a paragraph, its bullet or its number as printed. A table row has a bullet."""


class Caveat(Record):
    """Something that the secretary should know about how a file was read, such as a page without text."""

    code: str
    """The message is `document-caveat-CODE`."""
    facts: dict[str, str | int] = {}


class Document(Record):
    """Everything that was read from one file or pasted text."""

    name: str
    sentences: tuple[Sentence, ...]
    pages: int = 0
    """Zero if the format doesn't say."""
    caveats: tuple[Caveat, ...] = ()
