"""Numbers in words, in English and Welsh: two thousand five hundred, half a million, dau gant, pum mil."""

from __future__ import annotations

from fractions import Fraction

SCALES = {
    "k": 10**3,
    "thousand": 10**3,
    "grand": 10**3,
    "mil": 10**3,
    "fil": 10**3,
    "million": 10**6,
    "miliwn": 10**6,
    "filiwn": 10**6,
    "m": 10**6,
    "billion": 10**9,
    "biliwn": 10**9,
    "bn": 10**9,
}
"""What a figure is taken times; the longer of two words that begin alike stands where a search meets it first."""
_ONES = (
    ("one", "un"),
    ("two", "dau", "ddau", "dwy", "ddwy"),
    ("three", "tri", "dri", "thri", "tair", "dair", "thair"),
    ("four", "pedwar", "bedwar", "phedwar", "pedair", "bedair", "phedair"),
    ("five", "pump", "bump", "phump", "pum", "bum", "phum"),
    ("six", "chwech", "chwe"),
    ("seven", "saith"),
    ("eight", "wyth"),
    ("nine", "naw"),
    ("ten", "deg", "ddeg", "deng", "ddeng"),
    ("eleven",),
    ("twelve", "deuddeg", "ddeuddeg"),
    ("thirteen",),
    ("fourteen",),
    ("fifteen", "pymtheg", "bymtheg"),
    ("sixteen",),
    ("seventeen",),
    ("eighteen", "deunaw", "ddeunaw"),
    ("nineteen",),
)
_TIES = ("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety")
_TWENTIES = {"ugain": 20, "deugain": 40, "ddeugain": 40, "trigain": 60, "drigain": 60}
_VALUES = {name: number for number, names in enumerate(_ONES, 1) for name in names} | _TWENTIES
_VALUES |= {name: at * 10 for at, name in enumerate(_TIES, 2)}
_HUNDREDS = frozenset({"hundred", "cant", "gant", "chant", "can", "gan", "chan"})
_TEN_TIMES = frozenset({"deg", "ddeg"})
_THOUSANDS = {name: value for name, value in SCALES.items() if len(name) > 2}  # noqa: PLR2004  words, and no letters
_PARTS = {
    "half a": Fraction(1, 2),
    "a quarter of a": Fraction(1, 4),
    "quarter of a": Fraction(1, 4),
    "quarter a": Fraction(1, 4),
    "three quarters of a": Fraction(3, 4),
    "hanner": Fraction(1, 2),
    "chwarter": Fraction(1, 4),
    "tri chwarter": Fraction(3, 4),
}
_AND = frozenset({"and", "a", "ac"})
WELSH = frozenset({*_TWENTIES, *(name for names in _ONES for name in names[1:])}) | (_HUNDREDS - {"hundred"})
WORDS = frozenset({*_VALUES, *_HUNDREDS, *_THOUSANDS})
"""Every word that may be a number by itself."""


def number_in_words(said: str) -> Fraction | None:
    """What small letters with single blanks count up to; None where they are no number, or run two into one.

    "Mil" is a thousand after a Welsh number (pum mil), and means nothing for sure after any other word.
    """
    said = " ".join(said.replace("-", " ").replace(",", " ").split())
    before, mil, _ = f"{said} ".partition("mil ")
    if mil and not (before and WELSH.issuperset(before.split())):
        return None
    for half in (" and a half ", " a hanner "):
        before, found, after = said.partition(half)
        if found and after in _THOUSANDS and (whole := _counted(before.split())) is not None:
            return (whole + Fraction(1, 2)) * _THOUSANDS[after]
    first, _, scale = said.rpartition(" ")
    if first in _PARTS and scale in _THOUSANDS:
        return _PARTS[first] * _THOUSANDS[scale]
    if scale == "hanner" and first.endswith(" a") and first[:-2] in _THOUSANDS:
        return Fraction(3, 2) * _THOUSANDS[first[:-2]]
    return _counted(said.split())


def _counted(words: list[str]) -> Fraction | None:
    """The sum of its thousands and what is below them; each part is smaller than the one before."""
    if len(words) > 1 and words[0] in {"a", "an"}:
        words = ["one", *words[1:]]
    whole, below, last = 0, 0, 10**12
    for at, word in enumerate(words):
        if word in _AND and 0 < at < len(words) - 1:
            continue
        if word in _THOUSANDS:
            if _THOUSANDS[word] >= last:
                return None
            whole, below, last = whole + (below or 1) * _THOUSANDS[word], 0, _THOUSANDS[word]
            continue
        added = _with(below, word)
        if added is None:
            return None
        below = added
    return Fraction(whole + below) if words and below < last else None


def _with(below: int, word: str) -> int | None:
    """A number below a thousand with one more word; None where that does not go on from it."""
    if word in _HUNDREDS:
        return (below or 1) * 100 if below < 10 else None  # noqa: PLR2004
    if word in _TEN_TIMES and 1 <= below % 100 <= 9:  # noqa: PLR2004
        return below - below % 100 + below % 100 * 10
    value = _VALUES.get(word)
    if value is None or below % (10 if value < 10 else 100):  # noqa: PLR2004
        return None
    return below + value
