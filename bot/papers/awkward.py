"""Sanitises text that people paste in, so that every file format can hold it."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Container
from dataclasses import replace

from bot.papers.paper import Bullets, Heading, Paper, Para, Part, Run, Runs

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
