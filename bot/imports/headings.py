"""Identifies a table's columns by their English or Welsh headings."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping

PLACE, PERSON, FIRST, LAST, EMAIL, SINCE, OTHER = "place", "person", "first", "last", "email", "since", "other"

Vocabulary = Mapping[str, frozenset[str]]
"""The words that identify each kind of column. If a heading matches two kinds, the first listed wins."""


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
_FILLERS = _words("of the in on at to and or a e for held date day address dyddiad cyfeiriad y yr r o ar yn i neu")
"""Filler words that may appear in a heading but identify nothing."""
_MAX_HEADING_LENGTH = 60


def folded(text: str) -> str:
    """Fold text for matching, removing case, accents and punctuation: `Rôl / Datblygu’r` is `rol datblygur`."""
    spelt = unicodedata.normalize("NFKD", re.sub("['’‘ʼ`´′＇]", "", text.casefold()))
    letters = "".join(char for char in spelt if not unicodedata.combining(char))
    return " ".join(re.findall(r"[^\W_]+", letters))


def kind_of(cell: str, vocabulary: Vocabulary = ROSTER) -> str:
    """Return the kind of column that a heading names, or "". A bilingual heading is read by its first known part."""
    if len(cell) > _MAX_HEADING_LENGTH:
        return ""
    known = _FILLERS.union(*vocabulary.values())
    for phrase in (re.sub(r"\(.*?\)", " ", cell), *re.split(r"[/|]", cell)):
        words = folded(phrase).split()
        if words and known.issuperset(words):
            return next((kind for kind, telling in vocabulary.items() if telling.intersection(words)), "")
    return ""
