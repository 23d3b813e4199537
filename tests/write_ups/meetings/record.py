"""Read a meeting's minutes, registers and financial log from the documents that the secretary would download."""

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from bot.documents.model import Book, Bullets, Heading, Paper, Para, Part
from bot.documents.model.kept import said_in

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.documents.model.paper import Runs

HEAD = "Head"
"""The name of the lines above the first heading of the minutes."""
Row = dict[str, Any]
_CLOCK = r"\d+(?:[:.]\d\d)?[ap]m"


@dataclass(frozen=True, kw_only=True)
class Record:
    minutes: dict[str, list[str]]
    """The lines under each heading of Parts I and II, in order."""
    part_one: str
    sheets: dict[str, list[Row]]
    """The rows of each register and of the financial log, by the sheet's key."""
    agendas: list[str]
    """The business on the agenda of each later meeting."""
    by_consensus: set[str]
    """The titles of the items with a motion that is stored as agreed by consensus."""

    def find(self, heading: str) -> str:
        """Return the lines under the only heading that contains these words, or "" if there isn't exactly one."""
        matches = [lines for title, lines in self.minutes.items() if heading in title]
        return "\n".join(matches[0]) if len(matches) == 1 else ""


def read_sections(paper: Paper) -> dict[str, list[str]]:
    """Group the lines by heading. The small print is left out, because it says when the file was made."""
    sections: dict[str, list[str]] = {HEAD: []}
    lines = sections[HEAD]
    for part in paper.parts:
        if isinstance(part, Heading):
            lines = sections.setdefault(_read(part.runs), [])
        elif isinstance(part, Para) and part.look == "next":
            label, _, moment = _read(part.runs).partition(": ")
            lines = sections[label] = [moment]
        else:
            lines += _read_lines(part)
    return sections


def _read(runs: Runs) -> str:
    return said_in(runs).replace("\N{NO-BREAK SPACE}", " ")


def _read_lines(part: Part) -> Iterator[str]:
    if isinstance(part, Para):
        yield from [] if part.look == "quiet" else [_read(part.runs)]
    elif isinstance(part, Bullets):
        yield from map(_read, part.items)
    else:
        yield from (" | ".join(map(_read, row)) for row in part.rows)


def read_sheets(book: Book) -> dict[str, list[Row]]:
    """Leave out the day on which the secretary confirmed the log, which is rightly the day of entry."""
    sheets = {}
    for sheet in book.sheets:
        keys = [column.key for column in sheet.columns]
        rows = (dict(zip(keys, row, strict=True)) for row in sheet.rows)
        sheets[sheet.key] = [row | {"confirmed_on": None} if sheet.key == "meetings" else row for row in rows]
    return sheets


def drop_observed_times(text: str) -> str:
    """Only a meeting that is run live knows the time at which someone left."""
    return re.sub(rf"left at {_CLOCK}, after", "left after", text)


def list_differences(live: Record, late: Record) -> dict[str, tuple[Any, Any]]:
    """Return the live and late versions of each section, sheet and agenda in which they differ."""
    observed = {heading: [drop_observed_times(line) for line in lines] for heading, lines in live.minutes.items()}
    first = {"order": list(live.minutes), **observed, **live.sheets, "agendas": live.agendas}
    second = {"order": list(late.minutes), **late.minutes, **late.sheets, "agendas": late.agendas}
    return {name: (first.get(name), second.get(name)) for name in first | second if first.get(name) != second.get(name)}
