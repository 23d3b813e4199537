"""Find the people whom a list names outside its column of names, and quote a row for the person who checks it."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import TYPE_CHECKING, NamedTuple

from bot.imports.list_headings import END, MAYBE_END, STATUS
from bot.imports.people import addresses_in, is_whole_name
from bot.imports.standing import section_standing
from bot.imports.whole_names import find_aside, remove_name

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Iterator, Sequence

    from bot.imports.columns import Columns
    from bot.imports.rows import Row
    from bot.services.imports.known import KnownPeople

    Known = Callable[[str], bool]


_BETWEEN = re.compile(r"\s*(?:[,;/&]|\band\b)\s*(?![^()]*\))")
_MIN_RUN = 3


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
            whole = " · ".join(name for name, _ in named)
            named += [(name, "") for name in people.find_short(cell) if name.split()[-1] not in whole]
            for name, email in named:
                rest = remove_name(cell, name)
                title = find_aside(cell, name) or (rest if len(named) == 1 and is_role(rest) else "")
                words = f"{headings[at]}: {cell}" if headings.get(at) else cell
                yield Other(row.number, name, email, title, words)
        for name in people.find_all(" ".join(row.cells)):  # A forename and a surname can have a cell each.
            yield Other(row.number, name, "", "", " · ".join(filter(None, row.cells)))


def find_runs(rows: Sequence[Row], people: KnownPeople, is_role: Known) -> dict[int, list[Other]]:
    """Return the people in each row that is only a run of names, by row number. Its commas don't mark columns."""
    runs: dict[int, list[Other]] = {}
    unfinished = set()
    for row in rows:
        label, text = _take_label(row, people)
        run = _split_run(row.number, label, text)
        is_known = [bool(people.find_alone(other.name)) for other in run]
        # A member and a deputy can have a role or an organisation beside them, so two names are not always a run.
        is_pair = is_known[:2] == [True, True] and not label
        continues = row.number - 1 in unfinished or bool(runs and label and run)
        has_only_names = all(is_whole_name(other.name) for other in run)
        is_run = sum(is_known) >= _MIN_RUN or (has_only_names and (is_pair or continues))
        if is_run and not is_role(label) and all(_is_one_person(other.name, people, is_role) for other in run):
            runs[row.number] = run
            if not row.cells[-1] or row.cells[-1].endswith(","):
                unfinished.add(row.number)
    return runs


def _take_label(row: Row, people: KnownPeople) -> tuple[str, str]:
    """Return any words that introduce a row's names, such as "Present", and the rest of the row."""
    first, *rest = [cell for cell in row.cells if cell] or [""]
    label, colon, after = first.partition(":")
    name = label.partition(" (")[0]
    is_label = colon or section_standing(label) or not is_whole_name(name)
    if not is_label or people.called(name) or people.find_all(label) or people.find_short(label):
        return "", ", ".join((first, *rest))
    return label, ", ".join((after, *rest))


def _split_run(row: int, label: str, text: str) -> list[Other]:
    text = text.replace(") ", "), ").replace("), (", ") (")  # The comma after a remark is often left out.
    run: list[Other] = []
    for piece in filter(None, (piece.strip(" .") for piece in _BETWEEN.split(text))):
        written, email = next(iter(addresses_in(piece)[0]), (piece, ""))
        name, _, aside = written.partition("(")
        if email and not name and run and not run[-1].email:
            run[-1] = run[-1]._replace(email=email)
        else:
            run.append(Other(row, name.strip(), email, aside.partition(")")[0], label))
    return run


def _is_one_person(text: str, people: KnownPeople, is_role: Known) -> bool:
    return bool(people.find_alone(text)) or not (is_role(text) or len(people.find_all(text)) > 1)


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
    """Empty the cell for a row's role if it names another person, whose office is not that of this row's.

    An address that is alone in that cell is the row's own, and is moved beside its name.
    """
    title = row[columns.place]
    if not columns.name(row) or not (people.find_all(title) or addresses_in(title)[0]):
        return row
    cells = {columns.place: ""}
    if addresses_in(title) == ((("", title),), "") and "@" not in row[columns.person] + row[columns.email]:
        cells[columns.person] = f"{row[columns.person]} <{title}>"
    return replace(row, cells=tuple(cells.get(at, cell) for at, cell in enumerate(row.cells)))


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
