"""Extract inline code, code blocks and table cells from the Markdown pages, with their locations."""

import re
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parents[3]
PAGES = (
    ROOT / "README.md",
    ROOT / "CHANGELOG.md",
    ROOT / "CONTRIBUTING.md",
    ROOT / "SECURITY.md",
    *sorted((ROOT / "docs").rglob("*.md")),
    *sorted((ROOT / "tests").glob("*/README.md")),
    ROOT / "tests/storage/released/README.md",
)
_FENCE = re.compile(r"^```(\w*)\n(.*?)^```$", re.DOTALL | re.MULTILINE)


class Place(NamedTuple):
    """A piece of text on a page. It prints as `file:line: text`, so that an editor can jump to it."""

    page: Path
    line: int
    said: str

    def __str__(self) -> str:
        return f"{self.page.relative_to(ROOT)}:{self.line}: {self.said}"


def text_of(page: Path) -> str:
    return page.read_text("utf-8")


def prose(page: Path) -> str:
    """Return a page's text with its code blocks replaced by blank lines, which keeps the line numbers."""
    return _FENCE.sub(lambda match: "\n" * match[0].count("\n"), text_of(page))


def blocks(page: Path, kind: str) -> list[Place]:
    """Return the contents and first line of each code block in one language (`console`, `sh`, `yaml`)."""
    text = text_of(page)
    return [
        Place(page, text[: match.start()].count("\n") + 2, match[2])
        for match in _FENCE.finditer(text)
        if match[1] == kind
    ]


def found(pattern: str, page: Path, text: str | None = None) -> list[Place]:
    """Return the first group of each match of the pattern outside the page's code blocks.

    If `text` is given, search that instead. Its line numbers must match the page's.
    """
    text = prose(page) if text is None else text
    return [Place(page, text[: match.start()].count("\n") + 1, match[1]) for match in re.finditer(pattern, text)]


def quoted(*pages: Path) -> list[Place]:
    """Return the inline code spans on these pages, or on every page by default."""
    return [place for page in pages or PAGES for place in found(r"`([^`\n]+)`", page)]


def lines_of(*kinds: str) -> list[Place]:
    """Return each line of the code blocks in these languages, on every page."""
    return [
        Place(block.page, block.line + number, line)
        for page in PAGES
        for kind in kinds
        for block in blocks(page, kind)
        for number, line in enumerate(block.said.splitlines())
    ]


def cells(page: Path, column: int) -> set[str]:
    """Return the inline code spans in one column (counted from 0) of a page's tables."""
    rows = (line.strip("| ").split(" | ") for line in text_of(page).splitlines() if line.startswith("| "))
    return {code for row in rows if len(row) > column for code in re.findall(r"`([^`]+)`", row[column])}


def no(places: list[Place], mend: str) -> None:
    """Assert that `places` is empty. Otherwise fail with the advice in `mend` and one line for each place."""
    assert not places, "\n".join([mend, *map(str, places)])
