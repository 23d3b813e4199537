"""Find the people whom a list names outside its column of names, and quote a row for the person who checks it."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from bot.imports.list_headings import END, MAYBE_END, STATUS
from bot.imports.people import addresses_in, is_whole_name
from bot.imports.whole_names import find_aside, remove_name

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator, Sequence

    from bot.imports.columns import Columns
    from bot.imports.rows import Row
    from bot.services.imports.known import KnownPeople

    Known = Callable[[str], bool]


_BETWEEN = re.compile(r"\s*(?:[,;/&]|\band\b)\s*(?![^()]*\))")


class Other(NamedTuple):
    """Someone who is named in a row that is not their own, with the role and the words beside their name."""

    row: int
    name: str
    email: str
    title: str
    words: str


def list_others(rows: Sequence[Row], columns: Columns, people: KnownPeople, is_role: Known) -> Iterator[Other]:
    """Yield everyone in the workspace whom the rows name, and anyone else who is written among such people."""
    headings = dict(enumerate(columns.headings))
    alone = {row.number: _find_name_cells(row, people) for row in rows if not any(columns.headings)}
    with_people = set[int]().union(*alone.values()) if columns.person is not None else set()
    for row in rows:
        is_run = len(alone.get(row.number, ())) > 1
        for at, cell in enumerate(row.cells):
            named = [(name, "") for name in people.find_all(cell)]
            if not named and at not in {columns.person, columns.first, columns.last}:
                named = _list_outsiders(cell, is_role, is_among_people=is_run or at in with_people)
            for name, email in named:
                rest = remove_name(cell, name)
                title = find_aside(cell, name) or (rest if len(named) == 1 and is_role(rest) else "")
                words = f"{headings[at]}: {cell}" if headings.get(at) else cell
                yield Other(row.number, name, email, title, words)
        for name in people.find_all(" ".join(row.cells)):  # A forename and a surname can have a cell each.
            yield Other(row.number, name, "", "", " · ".join(filter(None, row.cells)))


def _find_name_cells(row: Row, people: KnownPeople) -> set[int]:
    return {at for at, cell in enumerate(row.cells) if people.called(cell.partition(" (")[0])}


def _list_outsiders(cell: str, is_role: Known, *, is_among_people: bool) -> list[tuple[str, str]]:
    if addressed := [(name, email) for name, email in addresses_in(cell)[0] if is_whole_name(name)]:
        return addressed
    name = cell.partition(" (")[0]
    return [(name, "")] if is_among_people and is_whole_name(name) and not is_role(name) else []


def separate_people(row: Row, columns: Columns) -> list[Row]:
    """Return a row for each person in "Ann Lee (Chair), Bob Ward", so that a role stays with the name beside it."""
    cell = row[columns.person]
    names = _BETWEEN.split(cell)
    if (
        "(" not in cell
        or "@" in "".join(row.cells)
        or not all(is_whole_name(name.partition(" (")[0]) for name in names)
    ):
        return [row]
    cells = list(enumerate(row.cells))
    return [replace(row, cells=tuple(name if at == columns.person else text for at, text in cells)) for name in names]


def clear_others(row: Row, columns: Columns, people: KnownPeople) -> Row:
    """Empty the cell for a row's role if it names another person, whose office is not that of this row's."""
    title = row[columns.place]
    if not columns.name(row) or not (people.find_all(title) or addresses_in(title)[0]):
        return row
    return replace(row, cells=tuple("" if at == columns.place else cell for at, cell in enumerate(row.cells)))


def quote_row(row: Row, columns: Columns, shown: Collection[str]) -> str:
    """Return a row's words apart from those already `shown`. Any status comes first, because the end may be cut."""
    kinds, headings = dict(enumerate(columns.kinds)), dict(enumerate(columns.headings))
    order = sorted(range(len(row.cells)), key=lambda at: kinds.get(at) not in {STATUS, END, MAYBE_END})
    quoted = []
    for at in order:
        cell = row[at]
        if cell in shown or at in {columns.first, columns.last, columns.email, columns.since}:
            continue
        for text in filter(None, shown):
            cell = remove_name(cell, text) if cell.startswith(text) else cell
        if cell:
            quoted.append(f"{headings[at]}: {cell}" if headings.get(at) and at != columns.person else cell)
    return " · ".join(quoted)
