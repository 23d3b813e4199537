"""A paper: the words of a document in their order. Word, PDF, a web page, an e-mail and Slack are written from it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal, TypeAlias

if TYPE_CHECKING:
    from datetime import datetime

Look = Literal["", "lead", "decision", "note", "quiet", "signature"]
"""What a paragraph is, which a writer may show: the first to read, a result, what somebody wrote, small print, a line
to sign on."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Run:
    """A few words that are alike. `lang`: where they are in another language than the paper's (cy-GB).

    `person`: whom they name, in Slack's id; `link`: where they lead to, an address that can be followed.
    """

    words: str
    bold: bool = False
    lang: str = ""
    person: str = ""
    link: str = ""


Runs: TypeAlias = tuple[Run, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Heading:
    """`level`: 1 or 2, and never a 2 without a 1 before it. `section`: its name where a body's own file asks for it."""

    level: int
    runs: Runs
    section: str = ""
    marking: str = ""
    """If set, the heading starts a new page, and this replaces the marking at the top of every page from there on."""
    new_page: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Para:
    runs: Runs
    look: Look = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Bullets:
    items: tuple[Runs, ...]
    numbered: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """`about`: what it holds, as its caption. `widths`: in hundredths, one a column. `figures`: columns of numbers."""

    about: str
    columns: tuple[str, ...]
    widths: tuple[int, ...]
    rows: tuple[tuple[Runs, ...], ...]
    figures: tuple[int, ...] = ()


Part: TypeAlias = Heading | Para | Bullets | Table


@dataclass(frozen=True, slots=True, kw_only=True)
class Paper:
    """A whole document in one language. `at`: the time of what it tells, and so the file's own.

    `body`: whose it is; `title`: what it is; `subtitle`: of what; `status`: how final it is, in words.
    `foot`: stands on each page, beside `page_of`, which has the places {page} and {pages}.
    `contents`: what a list of contents is called. Long papers have one, if it has a name.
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
