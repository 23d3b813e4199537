"""Turn YAML text into terms, and terms into the bytes that are stored."""

from collections.abc import Mapping

from bot.rules.terms.parts import Terms
from bot.terms.reading import terms_of
from bot.terms.strict_yaml import read_yaml


def parse_terms(text: str, fill: Mapping[str, object] | None = None, name: str = "terms") -> Terms:
    """Parse terms from YAML text, and fill in their blanks. `name` labels the text in error messages."""
    return terms_of(read_yaml(text, name), fill)


def canonical(terms: Terms) -> bytes:
    """Return the terms and their blanks' values as deterministic bytes, which `from_canonical` reads back."""
    return terms.source_bytes
