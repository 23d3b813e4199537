"""The model of a text document, from which Word, PDF, HTML, email and Slack versions are written."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal, TypeAlias

if TYPE_CHECKING:
    from datetime import datetime

Look = Literal["", "lead", "decision", "note", "quiet", "signature", "next"]
"""A paragraph's role: an opening summary, a result, quoted text, small print, a signature line or the next meeting."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Run:
    """A stretch of text with uniform formatting.

    `lang` (such as cy-GB) is set if it differs from the paper's. `person` is the Slack ID of the person it names, and
    `link` is the URL it links to.
    """

    words: str
    bold: bool = False
    lang: str = ""
    person: str = ""
    link: str = ""
    anchor: int = 0
    """In a PDF, the run is followed by the page number of the heading that has this anchor."""


Runs: TypeAlias = tuple[Run, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Heading:
    """A heading of `level` 1, 2 or 3. No level is skipped.

    `section` is the name by which a letterhead can place the section.
    """

    level: int
    runs: Runs
    section: str = ""
    marking: str = ""
    """If set, the heading starts a new page, and this replaces the marking at the top of every page from there on."""
    new_page: bool = False
    anchor: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Para:
    runs: Runs
    look: Look = ""
    pages_after: int = 0
    """In a PDF, the number of pages of an uploaded paper that follow this paragraph."""
    keep_with_next: bool = False
    """Stay on the same page as the next part, unless the paragraph is too long for that."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Bullets:
    items: tuple[Runs, ...]
    numbered: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """A table with `about` as its caption.

    `widths` has a percentage for each column, and `figures` has the positions of the numeric columns.
    """

    about: str
    columns: tuple[str, ...]
    widths: tuple[int, ...]
    rows: tuple[tuple[Runs, ...], ...]
    figures: tuple[int, ...] = ()
    is_pasted: bool = False
    """Someone pasted it. It has no caption, its headings may all be empty, and an empty cell keeps its place."""

    @property
    def has_headings(self) -> bool:
        return not self.is_pasted or any(self.columns)


Part: TypeAlias = Heading | Para | Bullets | Table


def find_section(part: Part) -> str | None:
    """Return the name of the section that a part starts, or None. The next meeting is one line, with no heading."""
    if isinstance(part, Heading) and (part.section or part.level == 1):
        return part.section
    return "next" if isinstance(part, Para) and part.look == "next" else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Paper:
    """A whole text document in one language.

    `at` is the time of the events it reports, and is used as the file's timestamp. `body` is the committee's name, and
    `status` says how final the document is. `foot` appears on each page beside `page_of`, which has the placeholders
    {page} and {pages}. `contents` is the heading of the table of contents, which a long paper gets if this is set.
    """

    title: str
    subtitle: str
    body: str
    status: str
    lang: str
    foot: str
    page_of: str
    at: datetime
    parts: tuple[Part, ...]
    contents: str = ""
    marking: str = ""
    """A warning, such as "Confidential", for the top of every page up to the first heading that has its own."""
