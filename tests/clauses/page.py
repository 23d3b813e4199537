"""Generate docs/terms/clauses.md from the docstrings of the clause tests."""

import re
from pathlib import Path

from bot.terms.reading import read_terms_data
from tests.clauses.years import CHAPTERS, rows

PAGE = Path(__file__).parents[2] / "docs/terms/clauses.md"
HEAD = """# The supplied terms, clause by clause

This page lists what Quorate does for each clause of its three sets of terms for health committees. The four general
[models](models.md) have their own page. Every row has a test in `tests/clauses`, from which the page is generated.
"""


def written() -> str:
    """Return the page as Markdown."""
    return "".join([HEAD, *(_render_section(body) for body in CHAPTERS)])


def _render_section(body: str) -> str:
    sorted_rows = sorted(rows(body), key=lambda row: _build_sort_key(row.clause))
    lines = [f"| {row.clause} | {row.does} |\n" for row in sorted_rows]
    return f"\n## {read_terms_data(body)['title']}\n\n| Clause | What happens |\n|---|---|\n{''.join(lines)}"


def _build_sort_key(clause: str) -> list[tuple[int, int | str]]:
    """Return a sort key that puts 3.2.10 after 3.2.9, and unnumbered clauses last."""
    return [(0, int(part)) if part.isdigit() else (1, part) for part in re.findall(r"\d+|[^\d.]+", clause)]
