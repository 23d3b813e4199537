"""Documents as plain text, so that a person can read what changed: `python -m tests.services.registers` writes them."""

from __future__ import annotations

import re
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from bot.papers import Book, Bullets, Heading, Para
from bot.services.bodies.parent_naming import NameParent, name_parent
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.services.meeting_world import LEAD, gathered
from tests.services.registers.a_year import autumn, tree

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.papers import Paper, Sheet
    from bot.papers.paper import Part, Runs

TREES = Path(__file__).parent / "trees"
HASH = re.compile(r"\b[0-9a-f]{64}\b|(?:(?<=at entry )|(?<=cofnodiad ))\d+\. [\w ]+: [a-z]+(?:-[a-z]+){3}")
"""What is another in each record: its hashes, and the words that stand for one."""


async def nothing(_world) -> dict[str, str]:
    """A body that has adopted its terms, and no more."""
    return {}


async def one_meeting(world) -> dict[str, str]:
    """Its first meeting is over, and decided nothing."""
    meeting = await gathered(world)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    return {"meeting": meeting}


PLAYS = {"nothing": nothing, "one-meeting": one_meeting, "autumn": autumn}


async def played(world, name: str) -> dict[str, str]:
    """What there is to write of, under a board to which the body reports."""
    outside = {"parent": "outside", "name": "The Board", "email": "board@example.org"}
    await world.do(name_parent, NameParent, LEAD, body=world.body, **outside)
    return await PLAYS[name](world)


async def written(world, made: dict[str, str], language: str) -> str:
    """Every document of a body, one below the other."""
    found = [await tree(world, name, language=language) for name in ("log", "registers", "report")]
    put = [made[one] for one in ("clinic", "agreed") if one in made]
    found += [await tree(world, "notice", language=language, about=one) for one in put]
    return HASH.sub("…", "\n\n".join("\n".join(lines(one)) for one in found)) + "\n"


def lines(document: Paper | Book) -> Iterator[str]:
    yield f"=== {document.title} [{document.lang}]"
    if isinstance(document, Book):
        for sheet in document.sheets:
            yield from _sheet(sheet)
        return
    yield f"{document.subtitle} | {document.status}"
    for part in document.parts:
        yield from _part(part)


def _sheet(sheet: Sheet) -> Iterator[str]:
    yield from ("", f"--- {sheet.name}: {sheet.title}", sheet.said, " | ".join(one.heading for one in sheet.columns))
    for row in sheet.rows:
        yield " | ".join(_cell(value, column.kind) for value, column in zip(row, sheet.columns, strict=True))
    if sheet.chart is not None:
        yield f"({sheet.chart.title}) {sheet.chart.about}"


def _cell(value: object, kind: str) -> str:
    if isinstance(value, date):
        return value.isoformat()
    return "" if value is None else f"{value / 100:.2f}" if kind == "money" and isinstance(value, int) else str(value)


def _part(part: Part) -> Iterator[str]:
    if isinstance(part, Heading):
        yield from ("", f"{'#' * part.level} {_said(part.runs)}")
    elif isinstance(part, Para):
        yield _said(part.runs)
    elif isinstance(part, Bullets):
        yield from (f"- {_said(one)}" for one in part.items)
    else:
        yield from (f"({part.about})", " | ".join(part.columns))
        yield from (" | ".join(map(_said, row)) for row in part.rows)


def _said(runs: Runs) -> str:
    """Words in another language than the document's stand in brackets with it."""
    return "".join(f"[{one.lang}: {one.words}]" if one.lang else one.words for one in runs)
