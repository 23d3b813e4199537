"""Convert a document to text, with a line for each heading, paragraph, bullet and table row."""

import re
from itertools import takewhile

from bot.documents.model import Bullets, Heading, Para

_AFTER_A_LIST = re.compile(r"$|#|(In attendance|Apologies|Absent|Proxies|Vacant):|The meeting |There w")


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


def find_list(minutes, label):
    """Return one of the lists of attendance as a single line, even if each person has their own, or else ""."""
    first, *rest = "".join(minutes.partition(f"\n{label}")[1:]).lstrip().splitlines() or [""]
    if first.strip() != label:
        return first
    return first + ", ".join(takewhile(lambda line: not _AFTER_A_LIST.match(line), rest))


def headings(paper, level=1):
    return [said(part.runs) for part in paper.parts if isinstance(part, Heading) and part.level == level]
