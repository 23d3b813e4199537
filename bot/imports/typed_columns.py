"""Split lines such as "Ann Lee - Director - City Council", whose separator can also be part of a title."""

from __future__ import annotations

import re
from collections.abc import Sequence

from bot.imports.limits import MAX_COLUMNS

_ADDRESS = re.compile(r"<?[^\s@<]+@\S+")
_BRACKETED = re.compile(r"\([^()]*\)")


def split_typed_lines(lines: Sequence[str], by: re.Pattern[str]) -> list[list[str]]:
    """Split at every separator if most lines have several, or else at the first. Final addresses share a column."""
    lines = [line.strip() for line in lines]
    gaps = [_find_gaps(line, by) for line in lines]
    is_table = sum(len(found) > 1 for found in gaps) > sum(len(found) == 1 for found in gaps)
    rows = [_cut(line, found, is_table=is_table) for line, found in zip(lines, gaps, strict=True)]
    addressed = [row for row in rows if 1 < len(row) <= MAX_COLUMNS and _ADDRESS.fullmatch(row[-1])]
    width = max(map(len, addressed), default=0)
    for row in addressed:
        row[-1:-1] = [""] * (width - len(row))
    return rows


def _find_gaps(line: str, by: re.Pattern[str]) -> list[re.Match[str]]:
    """Return the separators that are outside brackets."""
    return list(by.finditer(_BRACKETED.sub(lambda aside: "_" * len(aside[0]), line)))


def _cut(line: str, gaps: list[re.Match[str]], *, is_table: bool) -> list[str]:
    if len(gaps) > 1 and not is_table:
        gaps = [gaps[0], gaps[-1]] if _ADDRESS.fullmatch(line, gaps[-1].end()) else gaps[:1]
    starts = [0, *(gap.end() for gap in gaps)]
    ends = [*(gap.start() for gap in gaps), len(line)]
    return [line[start:end] for start, end in zip(starts, ends, strict=True)]
