"""Render documents as plain text for readable diffs. `python -m tests.services.registers` saves the text."""

import re
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from bot.documents.model import Book, Bullets, Heading, Para
from bot.services.bodies.parents import NameParent, name_parent
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.support.services.meeting_world import LEAD, gathered
from tests.support.services.registers.a_year import autumn, tree

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.documents.model import Paper, Sheet
    from bot.documents.model.paper import Part, Runs

TREES = Path(__file__).parent / "trees"
HASH = re.compile(r"\b[0-9a-f]{64}\b|(?:(?<=at entry )|(?<=cofnodiad ))\d+\. [\w ]+: [a-z]+(?:-[a-z]+){3}")
"""Matches the text that differs in each run: hashes and verification codes."""


async def nothing(_world) -> dict[str, str]:
    """Leave the body as it was when it adopted its terms."""
    return {}


async def one_meeting(world) -> dict[str, str]:
    """Hold and close one meeting that decides nothing."""
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    return {"meeting": meeting}


PLAYS = {"nothing": nothing, "one-meeting": one_meeting, "autumn": autumn}


async def played(world, name: str) -> dict[str, str]:
    """Give the body a parent board, run the named scenario and return the IDs that it created."""
    outside = {"parent": "outside", "name": "The Board", "email": "board@example.org"}
    await world.do(name_parent, NameParent, LEAD, body=world.body, **outside)
    return await PLAYS[name](world)


async def written(world, made: dict[str, str], language: str) -> str:
    """Return the body's log, registers, report and decision notices as one text."""
    documents = [await tree(world, name, language=language) for name in ("log", "registers", "report")]
    decisions = [made[name] for name in ("clinic", "agreed") if name in made]
    documents += [await tree(world, "notice", language=language, about=decision) for decision in decisions]
    return HASH.sub("…", "\n\n".join("\n".join(lines(document)) for document in documents)) + "\n"


def lines(document: Paper | Book) -> Iterator[str]:
    yield f"=== {document.title} [{document.lang}]"
    if isinstance(document, Book):
        for sheet in document.sheets:
            yield from _format_sheet(sheet)
        return
    yield f"{document.subtitle} | {document.status}"
    for part in document.parts:
        yield from _format_part(part)


def _format_sheet(sheet: Sheet) -> Iterator[str]:
    yield from (
        "",
        f"--- {sheet.name}: {sheet.title}",
        sheet.said,
        " | ".join(column.heading for column in sheet.columns),
    )
    for row in sheet.rows:
        yield " | ".join(_format_cell(value, column.kind) for value, column in zip(row, sheet.columns, strict=True))
    if sheet.chart is not None:
        yield f"({sheet.chart.title}) {sheet.chart.about}"


def _format_cell(value: object, kind: str) -> str:
    if isinstance(value, date):
        return value.isoformat()
    return "" if value is None else f"{value / 100:.2f}" if kind == "money" and isinstance(value, int) else str(value)


def _format_part(part: Part) -> Iterator[str]:
    if isinstance(part, Heading):
        yield from ("", f"{'#' * part.level} {_join_runs(part.runs)}")
    elif isinstance(part, Para):
        yield _join_runs(part.runs)
    elif isinstance(part, Bullets):
        yield from (f"- {_join_runs(item)}" for item in part.items)
    else:
        yield from (f"({part.about})", " | ".join(part.columns))
        yield from (" | ".join(map(_join_runs, row)) for row in part.rows)


def _join_runs(runs: Runs) -> str:
    """Join runs of text, marking any in another language as `[language: text]`."""
    return "".join(f"[{run.lang}: {run.words}]" if run.lang else run.words for run in runs)
