"""Find the kinds of contractor that a text mentions, by the words that the terms list for each."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import TYPE_CHECKING

from bot.rules.parsing.mutations import changed_names
from bot.rules.terms.interests import list_search_texts

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from bot.rules.schema.people_slots import ContractorForm

_MIN_MUTATED_LENGTH = 5
"""A shorter word would mutate into an unrelated one, as "GPs" does into "PS"."""


def find_mentioned(contractors: tuple[ContractorForm, ...], texts: Iterable[str]) -> frozenset[str]:
    """Return the roles of the contractors that the texts mention."""
    return _search(contractors, texts, with_names=False)


def find_registered(contractors: tuple[ContractorForm, ...], organisation: str, nature: str) -> frozenset[str]:
    """Return the roles of the contractors whose business an entry in the register of interests names."""
    return _search(contractors, [organisation], with_names=True) | find_mentioned(contractors, [nature])


def _search(contractors: tuple[ContractorForm, ...], texts: Iterable[str], *, with_names: bool) -> frozenset[str]:
    if not contractors:
        return frozenset()
    pattern, roles = _compile(contractors, with_names=with_names)
    phrases = (phrase for text in list_search_texts(texts) for phrase in pattern.findall(text.casefold()))
    return frozenset(role for phrase in phrases for role in roles[phrase])


@lru_cache(maxsize=32)
def _compile(
    contractors: tuple[ContractorForm, ...], *, with_names: bool
) -> tuple[re.Pattern[str], dict[str, set[str]]]:
    """Try the longest phrase first, so that "dental practices" is not also read as "practices"."""
    roles: dict[str, set[str]] = {}
    for contractor in contractors:
        for phrase in _list_forms(contractor.phrases + contractor.names if with_names else contractor.phrases):
            roles.setdefault(phrase, set()).add(contractor.role)
    alternatives = "|".join(map(re.escape, sorted(roles, key=len, reverse=True))) or "(?!)"
    return re.compile(rf"\b(?:{alternatives})\b"), roles


def _list_forms(phrases: Iterable[str]) -> Iterator[str]:
    for phrase in filter(None, map(str.casefold, list_search_texts(phrases))):
        yield phrase
        if len(phrase.split()[0]) >= _MIN_MUTATED_LENGTH:
            yield from changed_names(phrase)
