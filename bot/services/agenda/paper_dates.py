"""When each of an item's links was added, and when papers were withdrawn. Uploads have their own dates."""

from __future__ import annotations

import re
from datetime import datetime
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterable

    from storage.facts import AgendaItem

UNDATED = "-"
_ADDRESS = re.compile(r"https?://\S+$")


def list_links(item: AgendaItem) -> list[tuple[str, datetime | None]]:
    """Return each line of an item's papers, and when it was added if that is known."""
    lines, dates = _split(item.papers), (item.link_dates or "").split()
    if len(dates) != len(lines):  # Earlier releases stored no dates, and an erasure can join two lines.
        return [(line, None) for line in lines]
    return [
        (line, None if at == UNDATED else datetime.fromisoformat(at)) for line, at in zip(lines, dates, strict=True)
    ]


def date_links(papers: str, earlier: Iterable[AgendaItem], now: datetime | None) -> str | None:
    """Return the `link_dates` for `papers`. A link from an `earlier` item keeps its date, and others get `now`."""
    known = {_identify(line): at for item in earlier for line, at in list_links(item)}
    dates = [known.get(_identify(line), now) for line in _split(papers)]
    return " ".join(at.isoformat() if at else UNDATED for at in dates) if any(dates) else None


def count_missing(papers: str, others: str) -> int:
    """Return how many of the links in `papers` are not in `others`."""
    return len(set(map(_identify, _split(papers))) - set(map(_identify, _split(others))))


def list_withdrawals(item: AgendaItem) -> list[datetime]:
    return [datetime.fromisoformat(at) for at in (item.papers_withdrawn or "").split()]


def _split(papers: str) -> list[str]:
    return list(filter(None, map(str.strip, papers.split("\n"))))


def _identify(line: str) -> str:
    """Return a link's address, so that giving it another title doesn't make it another paper."""
    return match[0] if (match := _ADDRESS.search(line)) else line
