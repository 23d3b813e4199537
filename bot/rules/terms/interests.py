"""The kinds of interest that members declare, and whether a text names a declared organisation or a contractor."""

import re
import unicodedata
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from enum import StrEnum
from functools import lru_cache

from bot.rules.parsing.text import changed_names, named_in
from bot.rules.schema.membership import ContractorForm

KINDS = ("financial", "professional", "personal", "indirect")
UNSTATED = "unstated"
"""The kind of an interest that was recorded at a meeting where no one gave its type."""
NOTHING = "nothing"
NOT_DESCRIBED = "\u2014"
"""The nature of an interest that a member declared aloud without describing it. An empty nature means withheld."""
_LEGAL_FORMS = frozenset({"ltd", "limited", "plc", "llp", "cic", "inc", "cyf", "cyfyngedig", "ccc"})
_MIN_NAME_LENGTH = 3
"""The shortest name that is searched for. A shorter one would match almost anything."""
_POSSESSIVE = re.compile(r"['\u2019]s\b")
_SEPARATOR = re.compile(r"[;\n/|]")
_NO_ORGANISATION = frozenset(
    {
        "none",
        "nobody",
        "nothing",
        "not applicable",
        "n a",
        "nil",
        "dim",
        "dim byd",
        "neb",
        "amherthnasol",
        "various",
        "other",
    }
)
"""The answers that people give when they have no organisation to name."""
_BRACKETED = re.compile(r"\(([^()]*)\)")

_MIN_MUTATED_LENGTH = 5
"""A shorter word would mutate into an unrelated one, as "GPs" does into "PS"."""


class Confirms(StrEnum):
    """The subject of a yearly confirmation: a member's declarations, or their continued membership."""

    DECLARATIONS = "declarations"
    MEMBERSHIP = "membership"


def late_by(began: date | None, declared: date, within: int | None) -> int | None:
    """Return the days from an interest's start or change to its declaration if they exceed `within`, or None."""
    if began is None or within is None:
        return None
    days = (declared - began).days
    return days if days > within else None


def concerns(organisation: str, said: Iterable[str], organisations: Mapping[str, str]) -> bool:
    """Return whether any text in `said` names the organisation, in full or by a short name given in brackets.

    `organisations` maps the IDs in the terms to their titles, and either one matches. Case, accents, punctuation and
    the legal form (Ltd, CIC) are ignored. Only whole words match.
    """
    texts = list_search_texts(said)
    return any(named_in(name, text) for name in list_search_names(organisation, organisations) for text in texts)


def list_search_texts(said: Iterable[str]) -> list[str]:
    """Return the texts to search, without accents or punctuation, and both with and without possessives."""
    return [_normalise_text(text) for words in said for text in _list_spellings(words)]


def list_search_names(organisation: str, organisations: Mapping[str, str]) -> set[str]:
    """Return the names to look for. There are none if the field is empty, too short or says something like "n/a"."""
    names = {
        name
        for listed in _split_organisations(organisation)
        for written in _list_spellings(listed)
        for name in _list_aliases(written, organisations)
    }
    return {name for name in names - _NO_ORGANISATION if len(name) >= _MIN_NAME_LENGTH}


def _split_organisations(organisation: str) -> set[str]:
    """Split a field into the organisations that it lists. Keep the whole too, as one name can contain a comma.

    A single word listed with a longer name is taken to be a place (Acme Care, Cardiff), and is left out.
    """
    apart = [part for part in _SEPARATOR.split(organisation) if part.strip()]
    names = {organisation, *apart}
    for part in apart:
        listed = [name.strip() for name in _BRACKETED.sub(" ", part).split(",") if name.strip()]
        long = {name for name in listed if " " in _normalise_name(name)}
        names |= long or set(listed)
    return names


def _list_spellings(text: str) -> tuple[str, str]:
    """Return the text as written and without possessives, so that "St John's" matches St Johns and St John."""
    return text, _POSSESSIVE.sub("", text)


def _list_aliases(organisation: str, organisations: Mapping[str, str]) -> set[str]:
    whole = _normalise_name(_BRACKETED.sub(" ", organisation))
    names = {whole, *(_normalise_name(short) for short in _BRACKETED.findall(organisation))}
    for ident, title in organisations.items():
        known = {_normalise_name(ident), _normalise_name(title)}
        if names & known:
            names |= known
    return names


def _normalise_name(name: str) -> str:
    """Normalise a name, and remove a leading "the" and a trailing legal form."""
    words = _normalise_text(name).casefold().split()
    if len(words) > 1 and words[0] == "the":
        words = words[1:]
    while len(words) > 1 and words[-1] in _LEGAL_FORMS:
        words = words[:-1]
    return " ".join(words)


def _normalise_text(text: str) -> str:
    """Reduce text to unaccented letters and digits, with single spaces between words."""
    decomposed = unicodedata.normalize("NFKD", text.replace("&", " and "))
    unaccented = "".join(c for c in decomposed if not unicodedata.combining(c) and c not in "'\u2019")
    return " ".join("".join(c if c.isalnum() else " " for c in unaccented).split())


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
