"""Parse numbers and shares, in figures or in English or Welsh words, as exact values."""

import re
from dataclasses import dataclass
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
"""The multiplier for each scale word. The order of the words is their order in a regular expression."""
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
_TENS = ("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety")
_TWENTIES = {"ugain": 20, "deugain": 40, "ddeugain": 40, "trigain": 60, "drigain": 60}
ENGLISH_NUMBERS = {names[0]: number for number, names in enumerate(_ONES, 1)}

_MAX_BOTTOM = 9999
_MAJORITY = re.compile(r"(?:a )?(?:simple )?majority|mwyafrif(?: syml)?|(?:half|50 ?%|1/2|hanner) ?(?:plus|\+|ac) ?1")
_UNANIMITY = re.compile(r"all|unanimous(?:ly)?|unanimity|everyone|everybody|100 ?%|pawb|unfrydol")
_MORE_THAN = re.compile(r"^(?:(?:more than|greater than|over|above|mwy nag?|dros) |> ?)")
_PADDING = re.compile(r"^(?:>=|≥) ?|^a (?=[0-9])|(?<!simple)(?<!^a) majority$| or more$| neu fwy$")
_PERCENTAGE = re.compile(r"([0-9]{1,2}(?:[.,][0-9]{1,4}| [12]/3)?) ?(?:%|per ?cent|y cant)")
_THIRDS = re.compile(r"33(?:\.3+| 1/3)|66(?:\.6*[67]| 2/3)")
_SYMBOLS = str.maketrans({"½": " 1/2", "⅓": " 1/3", "⅔": " 2/3", "¼": " 1/4", "¾": " 3/4", "⅗": " 3/5", "⅘": " 4/5"})
_DENOMINATORS = {"half": 2, "hanner": 2, "third": 3, "traean": 3, "quarter": 4, "fourth": 4, "chwarter": 4}


ENGLISH_NUMBERS |= {name: at * 10 for at, name in enumerate(_TENS, 2)}
"""The numbers below 100 that are one word in English, from the smallest."""
NUMBERS = {name: number for number, names in enumerate(_ONES, 1) for name in names} | _TWENTIES | ENGLISH_NUMBERS
"""The same in English and Welsh."""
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
WORDS = frozenset({*NUMBERS, *_HUNDREDS, *_THOUSANDS})
"""Every word that may be a number by itself."""
_AT_LEAST = re.compile(r"^(?:at least|a minimum of|(?:no|not) (?:less|fewer) than|o leiaf) ")


def normalise_phrase(text: str) -> str:
    """Lower the case, turn number words into digits, and drop "at least" and any final full stop."""
    text = re.sub(r"(?<=[a-zA-Z]) \([0-9/%]+\)", "", text)  # As in "two-thirds (2/3)".
    plain = _AT_LEAST.sub("", " ".join(re.sub(r"(?<=[a-z])-", " ", text.casefold()).split()).rstrip("."))
    return " ".join(str(NUMBERS.get(word, word)) for word in plain.split())


def number_in_words(said: str) -> Fraction | None:
    """Parse a number written in lower-case words. Return None if it is not a number, or is two run together.

    "Mil" means a thousand after a Welsh number (pum mil), and is ambiguous after any other word.
    """
    said = " ".join(said.replace("-", " ").replace(",", " ").split())
    before, mil, _ = f"{said} ".partition("mil ")
    if mil and not (before and WELSH.issuperset(before.split())):
        return None
    for half in (" and a half ", " a hanner "):
        before, separator, after = said.partition(half)
        if separator and after in _THOUSANDS and (whole := _add_up_words(before.split())) is not None:
            return (whole + Fraction(1, 2)) * _THOUSANDS[after]
    first, _, scale = said.rpartition(" ")
    if first in _PARTS and scale in _THOUSANDS:
        return _PARTS[first] * _THOUSANDS[scale]
    if scale == "hanner" and first.endswith(" a") and first[:-2] in _THOUSANDS:
        return Fraction(3, 2) * _THOUSANDS[first[:-2]]
    return _add_up_words(said.split())


def _add_up_words(words: list[str]) -> Fraction | None:
    """Add up number words. Return None unless each scale, such as million or thousand, is smaller than the last."""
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
        added = _append_word(below, word)
        if added is None:
            return None
        below = added
    return Fraction(whole + below) if words and below < last else None


def _append_word(below: int, word: str) -> int | None:
    """Extend a number below a thousand by one more word, or return None if the word cannot follow it."""
    if word in _HUNDREDS:
        return (below or 1) * 100 if below < 10 else None  # noqa: PLR2004
    if word in _TEN_TIMES and 1 <= below % 100 <= 9:  # noqa: PLR2004
        return below - below % 100 + below % 100 * 10
    value = NUMBERS.get(word)
    if value is None or below % (10 if value < 10 else 100):  # noqa: PLR2004
        return None
    return below + value


_DENOMINATORS |= {"fifth": 5, "pumed": 5, "sixth": 6, "seventh": 7, "eighth": 8, "ninth": 9, "tenth": 10}


@dataclass(frozen=True, slots=True)
class Share:
    """A fraction that must be reached, or exceeded if `is_strict`. It isn't reduced, so 40% stays 40/100."""

    top: int
    bottom: int
    is_strict: bool = False

    def needed(self, total: int) -> int:
        """Return the smallest number out of `total` that meets the share."""
        return self.top * total // self.bottom + 1 if self.is_strict else -(-self.top * total // self.bottom)

    @property
    def is_all(self) -> bool:
        return self.top == self.bottom

    @property
    def comparison(self) -> dict[str, str]:
        """The share as it is written in a terms file."""
        return {"more_than" if self.is_strict else "at_least": "all" if self.is_all else f"{self.top}/{self.bottom}"}


MAJORITY, ALL = Share(1, 2, is_strict=True), Share(1, 1)


def parse_exact_share(text: str) -> Share | None:
    """Parse a share such as "a majority", "two thirds", "62.5%" or "more than 1/3". 66% is not two thirds."""
    plain = _PADDING.sub("", normalise_phrase(text.translate(_SYMBOLS)))
    if _MAJORITY.fullmatch(plain):
        return MAJORITY
    if _UNANIMITY.fullmatch(plain):
        return ALL
    plain, is_strict = _MORE_THAN.subn("", plain)
    fraction = _parse_fraction(plain)
    if fraction is None or not 0 < fraction[0] <= fraction[1] - is_strict or fraction[1] > _MAX_BOTTOM:
        return None
    return Share(*fraction, is_strict=bool(is_strict))


def _parse_fraction(plain: str) -> tuple[int, int] | None:
    if match := re.fullmatch(r"([0-9]{1,4})(?: ?/ ?| rh?an o )([0-9]{1,4})(?:rds?|ths?)?", plain):
        return int(match[1]), int(match[2])
    if match := _PERCENTAGE.fullmatch(plain):
        return _parse_percentage(match[1].replace(",", "."))
    match = re.fullmatch(r"(?:a |([0-9]) )?([a-z]+?)s?", plain)
    return (int(match[1] or 1), _DENOMINATORS[match[2]]) if match and match[2] in _DENOMINATORS else None


def _parse_percentage(number: str) -> tuple[int, int]:
    """A document that says 66.7% means two thirds, which six of nine must meet."""
    if _THIRDS.fullmatch(number):
        return 1 + number.startswith("6"), 3
    value = sum(map(Fraction, number.split()), Fraction(0))
    bottom = next((bottom for bottom in (100, 1000) if (value * bottom / 100).denominator == 1), None)
    return (value / 100).as_integer_ratio() if bottom is None else (int(value * bottom / 100), bottom)
