"""Convert a document to text, with a line for each heading, paragraph, bullet and table row."""

from __future__ import annotations

from bot.papers import Bullets, Heading, Para


def said(runs):
    """Join runs of text into one string."""
    return "".join(run.words for run in runs)


def lines(paper):
    for part in paper.parts:
        match part:
            case Heading():
                yield f"{'#' * part.level} {said(part.runs)}"
            case Para():
                yield said(part.runs)
            case Bullets():
                yield from (f"- {said(item)}" for item in part.items)
            case _:
                yield from (" | ".join(map(said, row)) for row in part.rows)


def headings(paper, level=1):
    return [said(part.runs) for part in paper.parts if isinstance(part, Heading) and part.level == level]
