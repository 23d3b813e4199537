"""Which column is which: by its heading, in the words that people use for it, in English and in Welsh."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Mapping, Sequence

from bot.imports.rows import Row

PLACE, PERSON, FIRST, LAST, EMAIL, SINCE, OTHER = "place", "person", "first", "last", "email", "since", "other"

Vocabulary = Mapping[str, frozenset[str]]
"""By kind of column, the words that tell it; of a heading with words of two kinds, the kind that stands first."""


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


ROSTER: Vocabulary = {
    OTHER: _words(
        "deputy deputies deputising alternate alternates substitute dirprwy dirprwyon until end ends ended expires"
        " ending expiry hyd tan diwedd organisation organization organisations employer practice company sefydliad"
        " cluster cyflogwr practis cwmni clwstwr phone telephone mobile tel ffon symudol notes note comments comment"
        " remarks nodiadau nodyn sylwadau no number nr rhif attendance apologies pronouns rhagenwau vote voting status"
    ),
    EMAIL: _words("email emails mail ebost bost"),
    SINCE: _words(
        "since from start started starts starting began begins appointed appointment elected joined ers dechrau"
        " dechreuodd penodwyd penodi etholwyd ymunodd"
    ),
    FIRST: _words("first forename forenames given christian cyntaf"),
    LAST: _words("surname last family cyfenw"),
    PLACE: _words(
        "place places role roles post position seat seats office capacity job title representing representation"
        " rol rolau swydd swyddi sedd seddi lle safle swyddogaeth teitl cynrychioli"
    ),
    PERSON: _words(
        "name names member members person people holder postholder who representative nominee full"
        " enw enwau aelod aelodau person pobl deiliad pwy cynrychiolydd llawn"
    ),
}
_BETWEEN = _words("of the in on at to and or a e for held date day address dyddiad cyfeiriad y yr r o ar yn i neu")
"""Words that stand in a heading and tell nothing of it."""
_PLAIN_PLACE = _words("place seat role post sedd swydd rol lle")
_MAX_HEADING_LENGTH = 60
_LOOKED_THROUGH = 15
"""Rows within which a heading is looked for; a title and a few notes may stand above it."""


def folded(text: str) -> str:
    """`Rôl / Datblygu’r` -> `rol datblygur`: without capitals, accents, apostrophes and marks."""
    spelt = unicodedata.normalize("NFKD", re.sub("['’‘ʼ`´′＇]", "", text.casefold()))
    letters = "".join(one for one in spelt if not unicodedata.combining(one))
    return " ".join(re.findall(r"[^\W_]+", letters))


def kind_of(cell: str, vocabulary: Vocabulary = ROSTER) -> str:
    """What a column with this heading holds; "" for what is no heading. One in two languages is read by its first."""
    if len(cell) > _MAX_HEADING_LENGTH:
        return ""
    known = _BETWEEN.union(*vocabulary.values())
    for phrase in (re.sub(r"\(.*?\)", " ", cell), *re.split(r"[/|]", cell)):
        words = folded(phrase).split()
        if words and known.issuperset(words):
            return next((kind for kind, telling in vocabulary.items() if telling.intersection(words)), "")
    return ""


def heading_of(
    rows: Sequence[Row], known: Callable[[str], bool], vocabulary: Vocabulary = ROSTER
) -> tuple[int, tuple[str, ...]]:
    """(how many rows end with the heading, the kind of each column); (0, ()) where there is none.

    `known`: whether a cell is something that the rows themselves may say, as a place called “Member”.
    """
    for at, row in enumerate(rows[:_LOOKED_THROUGH]):
        kinds = tuple(kind_of(cell, vocabulary) for cell in row.cells)
        told = [(cell, kind) for cell, kind in zip(row.cells, kinds, strict=True) if cell]
        if any(known(cell) for cell, _ in told):
            return 0, ()
        several = len({kind for _, kind in told if kind}) > 1
        if several or (len(told) > 1 and folded(told[0][0]) in _PLAIN_PLACE):
            return at + 1, kinds
    return 0, ()
