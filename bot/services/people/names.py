"""People's names as they are compared: without titles, accents and capitals, for nobody types them all alike."""

from __future__ import annotations

import difflib
import re
import unicodedata
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterable

TITLES = frozenset(
    {
        *("dr", "mr", "mrs", "miss", "ms", "mx", "prof", "professor", "cllr", "councillor", "sir", "dame", "lord"),
        *("lady", "rev", "revd", "canon", "cyng", "cynghorydd", "athro", "parch", "parchedig"),
    }
)
MAX_NEAR = 3


def plain_name(name: str) -> str:
    """`Dr Siân O’Neill-Rees` -> `sian oneill rees`; a name that is nothing but a title stays."""
    spelt = unicodedata.normalize("NFKD", re.sub("['’‘ʼ`´′＇]", "", name.casefold()))
    letters = (one for one in spelt if not unicodedata.combining(one))
    words = re.findall(r"\w+", "".join(letters))
    while len(words) > 1 and words[0] in TITLES:
        del words[0]
    return " ".join(words)


def near_names(name: str, known: Iterable[str]) -> tuple[str, ...]:
    """Those of the known names that were perhaps meant: spelt nearly so, or with the same surname."""
    by_plain = {plain_name(one): one for one in known}
    typed = plain_name(name)
    alike = difflib.get_close_matches(typed, by_plain, n=MAX_NEAR, cutoff=0.75)
    family = [one for one in by_plain if typed and one.rpartition(" ")[2] == typed.rpartition(" ")[2]]
    return tuple(by_plain[one] for one in dict.fromkeys((*alike, *family)))[:MAX_NEAR]
