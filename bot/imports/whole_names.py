"""Find people's whole names among the other words of a cell, as in "Ann Lee (Vice Chair)"."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Callable

_PHRASE = re.compile(r"(?:(?!\s-\s)[^,;:/|&()\[\]–—])+")
_AND = re.compile(r"\s(?:and|a|ac)\s|^-\s")
_ON_BEHALF = frozenset({"for", "of", "to", "by", "was", "from", "replaces", "replacing", "dros", "gan"})
_NAME_LENGTHS = (4, 3, 2)
_MIN_TITLE_WORDS = 2
"""One more word beside a name is more likely to be part of a longer name than a job title."""
_MAX_LENGTH = 300
PUNCTUATION = " ,;:/|&-–—"


def find_names(cell: str, is_person: Callable[[str], bool]) -> list[str]:
    """Return the names as they are written. Each has two or more words, so that no job is taken for a person."""
    phrases = (part for phrase in _PHRASE.findall(cell[:_MAX_LENGTH]) for part in _AND.split(phrase))
    names = (_find_in_phrase(phrase.split(), is_person) for phrase in phrases)
    return list(dict.fromkeys(filter(None, names)))


def _find_in_phrase(words: list[str], is_person: Callable[[str], bool]) -> str:
    if len(words) > 1 and is_person(" ".join(words)):
        return " ".join(words)
    for length in (length for length in _NAME_LENGTHS if len(words) >= length + _MIN_TITLE_WORDS):
        if is_person(name := " ".join(words[:length])):
            return name
        if words[-length - 1].casefold() not in _ON_BEHALF and is_person(name := " ".join(words[-length:])):
            return name
    return ""


def find_aside(text: str, name: str) -> str:
    """Return what is in brackets straight after a name, or ""."""
    after = text.partition(name)[2].lstrip()
    return after[1:].partition(")")[0] if after.startswith("(") else ""


def remove_name(cell: str, name: str) -> str:
    """Return what else a cell says, without the punctuation that set the name apart."""
    before, _, after = (part.strip(PUNCTUATION) for part in cell.partition(name))
    rest = f"{before} {after}".replace("( )", "") if before.endswith("(") else ", ".join(filter(None, (before, after)))
    return re.sub(r"^\(([^()]*)\)$", r"\1", rest.strip())
