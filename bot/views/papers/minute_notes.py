"""Lay out an item's notes, with the lists and tables that were pasted into them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Bullets, Para, Table
from bot.rules.parsing.notes import PastedList, PastedTable, clean_notes, split_notes
from bot.text import clean, linked
from bot.views.papers.runs import find_other_language, runs

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.papers.paper import Part, Runs
    from bot.text import Words

MIN_WIDTH, MAX_WIDTH = 6, 40
"""A column's share of the page follows its longest cell, counted as at least and at most this many characters."""


def lay_out_notes(notes: str, words: Words) -> list[Part]:
    text = clean_notes(words.called(notes))
    lang = find_other_language(text, words)

    def convert(piece: str) -> Runs:
        return runs(linked(clean(piece)), words, lang=lang)

    parts: list[Part] = []
    for block in split_notes(text):
        match block:
            case PastedList():
                parts.append(Bullets(items=tuple(map(convert, block.items)), numbered=block.is_numbered))
            case PastedTable():
                parts.append(_build_table(block, convert))
            case _:
                parts.append(Para(runs=convert(block)))
    return parts


def _build_table(table: PastedTable, convert: Callable[[str], Runs]) -> Table:
    first, *rest = table.rows
    widths = [min(max(MIN_WIDTH, *map(len, column)), MAX_WIDTH) for column in zip(*table.rows, strict=True)]
    return Table(
        about="",
        columns=tuple(clean(cell) if table.has_headings else "" for cell in first),
        widths=tuple(round(100 * width / sum(widths)) for width in widths),
        rows=tuple(tuple(map(convert, row)) for row in (rest if table.has_headings else table.rows)),
        figures=tuple(place for place in table.figures if place),  # Numbers in the first column label their rows.
        is_pasted=True,
    )
