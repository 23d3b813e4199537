"""The model of a text document, from which Word, PDF, HTML, email and Slack versions are written."""

import re
import unicodedata
from collections.abc import Callable, Container, Iterator
from dataclasses import dataclass, fields, is_dataclass, replace
from datetime import datetime
from itertools import accumulate
from typing import Any, Literal, cast

Look = Literal["", "lead", "decision", "note", "quiet", "signature", "next"]
"""A paragraph's role: an opening summary, a result, quoted text, small print, a signature line or the next meeting."""

LINE_ENDS = re.compile("\r\n|[\r\x0b\x0c\x85\u2028\u2029]")
UNSEEN = re.compile(
    "[\x00-\x08\x0e-\x1f\x7f-\x9f"  # control characters, except tab and line feed
    "\u202a-\u202e\u2066-\u206f"  # bidirectional controls, which can make £100 read as £001
    "\ud800-\udfff\ufdd0-\ufdef\ufeff\ufff9-\ufffc\ufffe\uffff]"  # surrogates and other non-characters
)
FLAG = re.compile("([\U0001f1e6-\U0001f1ff]{2})|\U0001f3f4([\U000e0061-\U000e007a]+)\U000e007f")
FOLLOWED = re.compile(r"(?:https?://|mailto:)[!-~]{1,2000}|[a-z0-9/-]+\.(?:html|docx|pdf)")
"""The link targets that are allowed: web and email addresses, and relative paths to published files."""
MISSING = "[…]"
MAX_LEVEL = 3

EMPTY_CELL, BETWEEN_CELLS = "–", " | "

type _Search = Callable[[str], Iterator[re.Match[str]]]
"""Finds matches in a text. It may first replace characters that are only layout, but keeps every position."""
_CODES = frozenset({"lang", "look", "section", "page_of"})
"""The fields that instruct a writer. Every other string is treated as text for the reader."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Run:
    """A stretch of text with uniform formatting.

    `lang` (such as cy-GB) is set if it differs from the paper's. `person` is the Slack ID of the person it names, and
    `link` is the URL it links to.
    """

    words: str
    bold: bool = False
    lang: str = ""
    person: str = ""
    link: str = ""
    anchor: int = 0
    """In a PDF, the run is followed by the page number of the heading that has this anchor."""


type Runs = tuple[Run, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Heading:
    """A heading of `level` 1, 2 or 3. No level is skipped.

    `section` is the name by which a letterhead can place the section.
    """

    level: int
    runs: Runs
    section: str = ""
    marking: str = ""
    """If set, the heading starts a new page, and this replaces the marking at the top of every page from there on."""
    new_page: bool = False
    anchor: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Para:
    runs: Runs
    look: Look = ""
    pages_after: int = 0
    """In a PDF, the number of pages of an uploaded paper that follow this paragraph."""
    keep_with_next: bool = False
    """Stay on the same page as the next part, unless the paragraph is too long for that."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Bullets:
    items: tuple[Runs, ...]
    numbered: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """A table with `about` as its caption.

    `widths` has a percentage for each column, and `figures` has the positions of the numeric columns.
    """

    about: str
    columns: tuple[str, ...]
    widths: tuple[int, ...]
    rows: tuple[tuple[Runs, ...], ...]
    figures: tuple[int, ...] = ()
    is_pasted: bool = False
    """Someone pasted it. It has no caption, its headings may all be empty, and an empty cell keeps its place."""

    @property
    def has_headings(self) -> bool:
        return not self.is_pasted or any(self.columns)


type Part = Heading | Para | Bullets | Table


def find_section(part: Part) -> str | None:
    """Return the name of the section that a part starts, or None. The next meeting is one line, with no heading."""
    if isinstance(part, Heading) and (part.section or part.level == 1):
        return part.section
    return "next" if isinstance(part, Para) and part.look == "next" else None


@dataclass(frozen=True, slots=True, kw_only=True)
class Paper:
    """A whole text document in one language.

    `at` is the time of the events it reports, and is used as the file's timestamp. `body` is the committee's name, and
    `status` says how final the document is. `foot` appears on each page beside `page_of`, which has the placeholders
    {page} and {pages}. `contents` is the heading of the table of contents, which a long paper gets if this is set.
    """

    title: str
    subtitle: str
    body: str
    status: str
    lang: str
    foot: str
    page_of: str
    at: datetime
    parts: tuple[Part, ...]
    contents: str = ""
    marking: str = ""
    """A warning, such as "Confidential", for the top of every page up to the first heading that has its own."""


def legible(words: str) -> str:
    """Remove control and invisible characters, and normalise line endings."""
    if words.isascii() and words.isprintable():
        return words
    return UNSEEN.sub("", LINE_ENDS.sub("\n", words))


def spelt(words: str, known: Container[int]) -> str:
    """Replace the characters that are not in `known`: a symbol by its name, and a run of letters by one mark."""
    if words.isascii():
        return words
    words = FLAG.sub(_describe_flag, unicodedata.normalize("NFC", words))
    shown = "".join(
        char if char in "\n\t" or ord(char) in known else _substitute_character(char, known) for char in words
    )
    return re.sub(f"{re.escape(MISSING)}(?: ?{re.escape(MISSING)})+", MISSING, shown)


def mended(paper: Paper, say: Callable[[str], str] = legible) -> Paper:
    """Return a copy of the paper with all its text passed through `say`.

    Empty headings are dropped, and no heading skips a level.
    """

    def line(words: str) -> str:
        return line_of(say)(words).strip()

    title = next((text for candidate in (paper.title, paper.subtitle, paper.body) if (text := line(candidate))), "–")
    return replace(
        paper, title=title, subtitle=line(paper.subtitle), body=line(paper.body), status=line(paper.status),
        foot=line(paper.foot), page_of=line(paper.page_of), contents=line(paper.contents),
        marking=line(paper.marking), parts=_clean_parts(paper.parts, say, line),
    )  # fmt: skip


def _clean_parts(parts: tuple[Part, ...], say: Callable[[str], str], line: Callable[[str], str]) -> tuple[Part, ...]:
    cleaned: list[Part] = []
    deepest = 1
    for part in parts:
        match part:
            case Heading():
                runs = _clean_runs(part.runs, line_of(say))
                if "".join(run.words for run in runs).strip():
                    level = min(part.level, deepest)
                    cleaned.append(replace(part, runs=runs, level=level, marking=line(part.marking)))
                    deepest = min(level + 1, MAX_LEVEL)
            case Para():
                cleaned.append(replace(part, runs=_clean_runs(part.runs, say)))
            case Bullets():
                cleaned.append(replace(part, items=tuple(_clean_runs(item, say) for item in part.items)))
            case _:
                rows = tuple(tuple(_clean_runs(cell, say) for cell in row) for row in part.rows)
                columns = tuple(map(line, part.columns))
                cleaned.append(replace(part, about=line(part.about), columns=columns, rows=rows))
    return tuple(cleaned)


def line_of(say: Callable[[str], str]) -> Callable[[str], str]:
    """Wrap `say` so that its result is on one line. Outer spaces are kept, as they may separate adjacent runs."""
    return lambda words: re.sub(r"[\n\t]+", " ", say(words))


def _clean_runs(runs: Runs, say: Callable[[str], str]) -> Runs:
    return tuple(_clean_run(run, say) for run in runs if run.words)


def _clean_run(run: Run, say: Callable[[str], str]) -> Run:
    words, link = say(run.words), run.link if FOLLOWED.fullmatch(run.link) else ""
    return run if (words, link) == (run.words, run.link) else replace(run, words=words, link=link)


def _describe_flag(match: re.Match[str]) -> str:
    """Describe a flag emoji in text, such as "(flag GB)" or "(flag GB-WLS)"."""
    if match[1]:
        return f"(flag {''.join(chr(ord(char) - 0x1F1E6 + ord('A')) for char in match[1])})"
    letters = "".join(chr(ord(char) - 0xE0000) for char in match[2]).upper()
    return f"(flag {letters[:2]}-{letters[2:]})"


def _substitute_character(char: str, known: Container[int]) -> str:
    """Return a substitute for a character that the font lacks: a plainer form, its name, a mark or nothing."""
    if unicodedata.category(char) in {"Cf", "Cc", "Cs"} or "VARIATION SELECTOR" in (name := unicodedata.name(char, "")):
        return ""
    if name.startswith("EMOJI MODIFIER"):
        return ""
    plain = unicodedata.normalize("NFKC", char)
    if plain != char and all(ord(letter) in known for letter in plain):
        return plain
    return MISSING if unicodedata.category(char)[0] in "LM" else f"({name.lower() or f'U+{ord(char):04X}'})"


def list_rows_as_lines(table: Table) -> list[Runs]:
    """Return a pasted table's headings and rows as lines, for formats that have no columns."""
    headings = [tuple((Run(words=name, bold=True),) for name in table.columns)] if table.has_headings else []
    return [tuple(_join_cells(row)) for row in (*headings, *table.rows)]


def _join_cells(row: tuple[Runs, ...]) -> Iterator[Run]:
    for place, cell in enumerate(row):
        if place:
            yield Run(words=BETWEEN_CELLS)
        yield from cell if any(run.words for run in cell) else (Run(words=EMPTY_CELL),)


def map_runs(paper: Paper, change: Callable[[Runs], Runs]) -> Paper:
    """Apply `change` to each paragraph, heading and cell. A plain string, such as the title, is passed as one run."""
    return _map(paper, change)


def _map[T](node: T, change: Callable[[Runs], Runs]) -> T:
    result: Any = node
    if isinstance(node, str):
        result = "".join(run.words for run in change((Run(words=node),)))
    elif isinstance(node, tuple):
        is_runs = bool(node) and isinstance(node[0], Run)
        result = change(node) if is_runs else tuple(_map(child, change) for child in node)
    elif is_dataclass(node) and not isinstance(node, type):
        names = (field.name for field in fields(node) if field.name not in _CODES)
        result = replace(node, **{name: _map(getattr(node, name), change) for name in names})
    return cast("T", result)


def list_runs(paper: Paper) -> list[Run]:
    collected: list[Run] = []

    def collect(runs: Runs) -> Runs:
        collected.extend(runs)
        return runs

    map_runs(paper, collect)
    return collected


def substitute(runs: Runs, pattern: re.Pattern[str], replacement: Callable[[re.Match[str]], str]) -> Runs:
    """Replace each match, even one that spans several runs. A run that is cut loses its link and its person."""
    matches = list(pattern.finditer("".join(run.words for run in runs)))
    return tuple(_substitute(runs, matches, replacement)) if matches else runs


def substitute_across(paper: Paper, search: _Search, replacement: Callable[[re.Match[str]], str]) -> Paper:
    """Replace what `substitute` misses in pasted notes: words that run over cells or list items, or follow a marker."""
    passages: list[list[Part]] = []
    for part in paper.parts:
        before = passages[-1][-1] if passages else None
        if (_is_laid_out(part) and isinstance(before, Para)) or (
            _is_laid_out(before) and (_is_laid_out(part) or isinstance(part, Para))
        ):
            passages[-1].append(part)
        else:
            passages.append([part])
    parts = (part for passage in passages for part in _substitute_in_passage(tuple(passage), search, replacement))
    return replace(paper, parts=tuple(parts))


def _is_laid_out(part: Part | None) -> bool:
    return isinstance(part, Bullets) or (isinstance(part, Table) and part.is_pasted)


def _substitute_in_passage(
    passage: tuple[Part, ...], search: _Search, replacement: Callable[[re.Match[str]], str]
) -> tuple[Part, ...]:
    if not (_is_laid_out(passage[0]) or isinstance(passage[0], Para)):
        return passage
    texts: list[str] = []

    def collect(runs: Runs) -> Runs:
        texts.append("".join(run.words for run in runs))
        return runs

    _map(passage, collect)
    whole, starts = "\n".join(texts), list(accumulate((len(text) + 1 for text in texts), initial=0))
    breaks = starts if any(map(_is_laid_out, passage)) else []
    matches = [
        match
        for match in search(whole)
        if match[0] != whole[match.start() : match.end()] or any(match.start() <= at < match.end() for at in breaks)
    ]
    offsets = iter(starts)
    return _map(passage, lambda runs: tuple(_substitute(runs, matches, replacement, next(offsets))))


def _substitute(
    runs: Runs, matches: list[re.Match[str]], replacement: Callable[[re.Match[str]], str], offset: int = 0
) -> Iterator[Run]:
    """`offset` is the position of these runs in the text that was searched."""
    end = offset
    for run in runs:
        start, end = end, end + len(run.words)
        overlapping = [match for match in matches if match.start() < end and match.end() > start]
        if not overlapping:
            yield run
            continue
        words, position = "", start
        for match in overlapping:
            if match.start() >= start:
                words += run.words[position - start : match.start() - start] + replacement(match)
            position = min(match.end(), end)
        if words := words + run.words[position - start :]:
            yield replace(run, words=words, link="", person="")
