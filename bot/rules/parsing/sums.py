"""Sums of pounds as people write them, in figures and in words, in English and Welsh; never rounded, never guessed."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass
from fractions import Fraction

from bot.rules.parsing.letters import plainly
from bot.rules.parsing.numbers import SCALES, number_in_words

THOUSAND, MILLION = 1_000, 1_000_000
FIGURE = r"(?:\d{1,3}(?:,\d{3})+|\d{1,3}(?: \d{3})+|\d+)(?:\.\d+)?"
POUNDS = r"(?:pounds?|gbp|sterling|quid|punt|bunt|phunt|p?h?unnoedd|bunnoedd|bunnau|punnau|phunnau)"
PENCE = 100
_FRACTIONS = {"1/2": Fraction(1, 2), "1/4": Fraction(1, 4), "3/4": Fraction(3, 4)}
_SMALL = {"½": "1/2", "¼": "1/4", "¾": "3/4"}
_SUM = re.compile(
    rf"(?P<figure>{FIGURE})?(?: ?(?P<part>[13]/[24]))?(?: ?(?P<many>{'|'.join(SCALES)})|(?P<pence>p))?", re.ASCII
)
_WELSH = re.compile(rf"\bo {POUNDS}$")
_UNCLEAR = re.compile(r"\bmil\b")
_IN_POUNDS = re.compile(rf"^(?:£|gbp\b) ?|(?: o)? ?{POUNDS}$")
_MAX_DIGITS, _TOO_MUCH = 24, 10**24
"""Figures of pounds; of a longer number only that it is too large is of any interest."""
_END = " .,;:!?'\""


@dataclass(frozen=True, slots=True)
class Unclear:
    """A sum that means two: a thousand times as much in English as in Welsh. In pence."""

    less: int
    more: int


def sum_typed(text: str) -> int | Unclear | None:
    """What a sum comes to, in pence (below zero where it says so); None where it is none that can be read for sure.

    A point stands before pence, a comma or a blank before three figures. "2 mil" is a thousand in Welsh and a million
    in English: it is `Unclear`, unless its own words are Welsh.
    """
    if _raised(text):
        return None
    said = plainly(_part_written_out(text)).casefold().rstrip(_END).lstrip("'\"")
    if said.startswith("(") and said.endswith(")"):
        said = f"-{said[1:-1]}"
    below = said.startswith("-") or said[1:2] == "-"
    said = re.sub(r"^(£|gbp)? ?[-+] ?", r"\1", said, count=1)
    welsh = _WELSH.search(said) is not None
    whole = said
    while (bare := _IN_POUNDS.sub("", said, count=1).strip()) != said:
        said = bare
    if said != whole and re.search(r"\.\d\d ?p$", said):  # £12.50p
        said = said.rstrip(" p")
    elif said != whole and re.search(r"\d ?p$", said):
        return None
    worth = _worth(said, welsh=welsh)
    if worth is None or isinstance(worth, Unclear):
        return worth
    return -worth if below else worth


def _worth(said: str, *, welsh: bool) -> int | Unclear | None:
    found = _SUM.fullmatch(said)
    if found is None or not (found["figure"] or found["part"]):
        return _in_words(said)
    many, figure = found["many"] or "", re.sub(r"^0+(?=\d)|[, ]", "", found["figure"] or "0")
    if len(figure.partition(".")[0]) > _MAX_DIGITS:
        return _TOO_MUCH
    if (found["part"] and "." in figure) or (not many and len(figure.partition(".")[2]) > 2):  # noqa: PLR2004  pence
        return None
    number = Fraction(figure) + _FRACTIONS.get(found["part"] or "", Fraction(0))
    if found["part"] and found["part"] not in _FRACTIONS:
        return None
    if found["pence"]:
        return _whole(number)
    if _UNCLEAR.fullmatch(many) and not welsh:
        less, more = _whole(number * PENCE * THOUSAND), _whole(number * PENCE * MILLION)
        return None if less is None or more is None else Unclear(less, more)
    return _whole(number * PENCE * SCALES.get(many, 1))


def _in_words(said: str) -> int | Unclear | None:
    counted = number_in_words(said)
    if counted is not None:
        return _whole(counted * PENCE)
    less, more = (number_in_words(_UNCLEAR.sub(meant, said)) for meant in ("thousand", "million"))
    if less is None or more is None:
        return None
    return Unclear(int(less * PENCE), int(more * PENCE))


def _whole(pence: Fraction) -> int | None:
    """As pence; None where a part of a penny would be left over."""
    return int(pence) if pence.denominator == 1 else None


def _raised(text: str) -> bool:
    """Whether a small figure stands above or below the line, as the number of a footnote does."""
    return any(unicodedata.decomposition(c).startswith(("<super>", "<sub>")) for c in text)


def _part_written_out(text: str) -> str:
    """½ as 1/2; and the figures of other scripts and widths as ours."""
    return "".join(f" {_SMALL[c]}" if c in _SMALL else unicodedata.normalize("NFKC", c) for c in text)
