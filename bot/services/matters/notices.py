"""Tell which lines of a meeting's notice name its confidential items."""

from collections import Counter
from collections.abc import Collection, Sequence
from datetime import datetime
from itertools import pairwise

from bot.rules.parsing.agendas import AgendaLine, divide_line, list_readings, read_agenda, read_lines
from storage.facts import AgendaItem

CLOSED_MARK = "(Part II)"
"""Ends a line that has an item's public title in place of its own."""


def split_notice(matters: str, items: Sequence[AgendaItem], hidden: Collection[str]) -> tuple[str, str]:
    """Return a notice's business as everyone sees it, and then the lines that name the items with these IDs.

    Each of those gives way to its item's public title, unless it has none or is a part that would repeat it.
    """
    lines = read_lines(matters)
    named = _list_named(lines, items, hidden)
    closed = [item for item in items if item.id in hidden]
    public = []
    for line in lines:
        titles = _list_titles(line) if line in named else set()
        item = next((item for item in closed if titles.intersection(item.titles_in_notice)), None)
        if item is None:
            public.append(str(line))
        elif item.confidential and item.heading not in hidden:
            public.append(f"{line.label} {mark_closed(item)}".lstrip())
    return "\n".join(public), "\n".join(map(str, named))


def mark_closed(item: AgendaItem) -> str:
    """Return what a notice has in place of a confidential item's title."""
    return " ".join((*(item.confidential or "").removesuffix(".").split(), CLOSED_MARK))


def list_readable_rows(matters: str, items: Sequence[AgendaItem], hidden: Collection[str]) -> set[str]:
    """Return the rows of a notice, exactly as they are stored, that don't name the items with these IDs."""
    lines, rows = read_lines(matters), [row for row in matters.split("\n") if row.strip()]
    named = {line.row for line in _list_named(lines, items, hidden)}
    spans = pairwise([*(line.row for line in lines), len(rows)])  # A number may have a row of its own.
    return {row for start, end in spans if start not in named for row in rows[start:end]}


def has_confidential_line(matters: str, item: AgendaItem) -> bool:
    """Return whether an item is confidential and a notice names it. The line stays hidden if the item moves."""
    return item.confidential is not None and bool(_list_named(read_lines(matters), [item], {item.id}))


def is_line_taken(matters: str, items: Sequence[AgendaItem], item: AgendaItem) -> bool:
    """Return whether every line with this item's title belongs to other, confidential business that had it first.

    Such a line is no notice of this item. If it were, anyone could test a guess at it by using it as a title.
    """
    others = [other for other in items if other.confidential is not None and other.matter != item.matter]
    lines = [titles for titles in map(list_readings, read_agenda(matters) if others else ()) if item.title in titles]
    titles = set[str]().union(*lines)
    namesakes = (other for other in others if titles.intersection(other.titles_in_notice))
    earlier = {other.matter for other in namesakes if _date_title(other, titles) < _date_title(item, titles)}
    return 0 < len(lines) <= len(earlier)


def _date_title(item: AgendaItem, titles: Collection[str]) -> datetime:
    """Return a time by which an item had one of these titles."""
    original = item.titles[1] if item.former_titles else item.title
    return item.proposed_at if original in titles else item.renamed_at or item.proposed_at


def _list_named(lines: Sequence[AgendaLine], items: Sequence[AgendaItem], hidden: Collection[str]) -> list[AgendaLine]:
    """If both parts have a line with the same title, such as "Minutes", the item that is not hidden keeps its own."""
    titles = Counter(title for item in items if item.id in hidden for title in set(item.titles_in_notice))
    named = [line for line in lines if titles.keys() & _list_titles(line)]
    for item in items:
        if item.id not in hidden and item.title in titles and (own := _find_own_line(item, named, titles[item.title])):
            named.remove(own)
    return named


def _find_own_line(item: AgendaItem, named: Sequence[AgendaLine], twins: int) -> AgendaLine | None:
    """Return the line of an item whose title `twins` hidden items have too, unless they account for every such line.

    Prefer one that has the item's number, and then one that doesn't come directly after another in `named`.
    """
    if sum(item.title in list_readings(line) for line in named) <= twins:
        return None
    rows = {line.row for line in named}
    same = (line for line in named if line.title == item.title)
    return min(same, key=lambda line: (line.label != item.label, line.row - 1 in rows), default=None)


def _list_titles(line: AgendaLine) -> set[str]:
    """Return every title that a line may have given an item. Where a long one was divided depends on its number."""
    readings = list_readings(line)
    return readings | {piece.title for title in readings for piece in divide_line(AgendaLine("", title))}
