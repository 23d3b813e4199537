"""Awkward words: what people paste into a note, and no file may choke on."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Container
from dataclasses import replace

from bot.papers.paper import Bullets, Heading, Paper, Para, Part, Run, Runs

LINE_ENDS = re.compile("\r\n|[\r\x0b\x0c\x85\u2028\u2029]")
UNSEEN = re.compile(
    "[\x00-\x08\x0e-\x1f\x7f-\x9f"  # control characters, but for tab and line feed
    "\u202a-\u202e\u2066-\u206f"  # turn writing round, so that £100 reads £001
    "\ud800-\udfff\ufdd0-\ufdef\ufeff\ufff9-\ufffc\ufffe\uffff]"  # no characters at all
)
FLAG = re.compile("([\U0001f1e6-\U0001f1ff]{2})|\U0001f3f4([\U000e0061-\U000e007a]+)\U000e007f")
FOLLOWED = re.compile(r"(?:https?://|mailto:)[!-~]{1,2000}|[a-z0-9/-]+\.(?:html|docx|pdf)")
"""Addresses on the web, and pages beside one that is published."""
MISSING = "[…]"


def legible(words: str) -> str:
    """Without control characters and the like; each line ends in the same way."""
    if words.isascii() and words.isprintable():
        return words
    return UNSEEN.sub("", LINE_ENDS.sub("\n", words))


def spelt(words: str, known: Container[int]) -> str:
    """Replace the characters that are not in `known`: a symbol by its name, and a run of letters by one mark."""
    if words.isascii():
        return words
    words = FLAG.sub(_flag, unicodedata.normalize("NFC", words))
    shown = "".join(one if one in "\n\t" or ord(one) in known else _named(one, known) for one in words)
    return re.sub(f"{re.escape(MISSING)}(?: ?{re.escape(MISSING)})+", MISSING, shown)


def mended(paper: Paper, say: Callable[[str], str] = legible) -> Paper:
    """The same paper, each of its words passed through `say`. No heading is empty, and none skips a level."""

    def line(words: str) -> str:
        return line_of(say)(words).strip()

    title = next((said for one in (paper.title, paper.subtitle, paper.body) if (said := line(one))), "–")
    return replace(
        paper, title=title, subtitle=line(paper.subtitle), body=line(paper.body), status=line(paper.status),
        foot=line(paper.foot), page_of=line(paper.page_of), contents=line(paper.contents),
        marking=line(paper.marking), parts=_parts(paper.parts, say, line),
    )  # fmt: skip


def _parts(parts: tuple[Part, ...], say: Callable[[str], str], line: Callable[[str], str]) -> tuple[Part, ...]:
    mended: list[Part] = []
    deepest = 1
    for part in parts:
        match part:
            case Heading():
                said = _runs(part.runs, line_of(say))
                if "".join(run.words for run in said).strip():
                    mended.append(replace(part, runs=said, level=min(part.level, deepest), marking=line(part.marking)))
                    deepest = 2
            case Para():
                mended.append(replace(part, runs=_runs(part.runs, say)))
            case Bullets():
                mended.append(replace(part, items=tuple(_runs(one, say) for one in part.items)))
            case _:
                rows = tuple(tuple(_runs(cell, say) for cell in row) for row in part.rows)
                columns = tuple(map(line, part.columns))
                mended.append(replace(part, about=line(part.about), columns=columns, rows=rows))
    return tuple(mended)


def line_of(say: Callable[[str], str]) -> Callable[[str], str]:
    """As `say` says it, on one line. Spaces at the ends stay: a run's neighbour may need them."""
    return lambda words: re.sub(r"[\n\t]+", " ", say(words))


def _runs(runs: Runs, say: Callable[[str], str]) -> Runs:
    return tuple(_run(one, say) for one in runs if one.words)


def _run(run: Run, say: Callable[[str], str]) -> Run:
    words, link = say(run.words), run.link if FOLLOWED.fullmatch(run.link) else ""
    return run if (words, link) == (run.words, run.link) else replace(run, words=words, link=link)


def _flag(found: re.Match[str]) -> str:
    """(flag GB), and (flag GB-WLS) for the Welsh one."""
    if found[1]:
        return f"(flag {''.join(chr(ord(one) - 0x1F1E6 + ord('A')) for one in found[1])})"
    letters = "".join(chr(ord(one) - 0xE0000) for one in found[2]).upper()
    return f"(flag {letters[:2]}-{letters[2:]})"


def _named(one: str, known: Container[int]) -> str:
    if unicodedata.category(one) in {"Cf", "Cc", "Cs"} or "VARIATION SELECTOR" in (name := unicodedata.name(one, "")):
        return ""
    if name.startswith("EMOJI MODIFIER"):
        return ""
    plain = unicodedata.normalize("NFKC", one)
    if plain != one and all(ord(letter) in known for letter in plain):
        return plain
    return MISSING if unicodedata.category(one)[0] in "LM" else f"({name.lower() or f'U+{ord(one):04X}'})"
