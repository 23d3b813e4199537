"""Load a language's Fluent catalogue and format its messages.

A language is not parsed as one Fluent resource, because for English that takes 0.85 s at each start.
"""

import re
import sys
from collections.abc import Iterator, Mapping
from functools import cache, lru_cache
from importlib.resources import files
from typing import TYPE_CHECKING, Any

from fluent.runtime import FluentBundle, FluentResource, resolver
from fluent.syntax.ast import MessageReference, TermReference
from fluent.syntax.visitor import Visitor

from bot.text.welsh import article, aspirate, soften

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms

# Fluent refuses a long value, to guard against a hostile catalogue, and has no option for this. Our catalogues are
# trusted, and their values include lists and typed text, which the views shorten to fit.
resolver.MAX_PART_LENGTH = sys.maxsize

ENGLISH = "en"
_ENTRY = re.compile(r"^(?=(-?[a-zA-Z][\w-]*) *=)", re.MULTILINE)
"""Matches the start of each message or term. Continuation lines are indented, so they do not match."""
_VOWELS = frozenset("aeiouAEIOU")

PREFIX = "delegated-"


class CatalogueError(LookupError):
    """A message is missing from the catalogue or repeated in it, or was not given one of its variables."""


@lru_cache(maxsize=1)
def languages() -> tuple[str, ...]:
    """Return the languages that have a catalogue, English first."""
    names = {entry.name for entry in files(__package__).iterdir() if entry.is_dir() and source(entry.name)}
    return (ENGLISH, *sorted(names - {ENGLISH}))


def source(language: str) -> str:
    """Return the text of all a language's Fluent files, joined in order of name, or "" if it has none."""
    folder = files(__package__) / language
    if not language.isalnum() or not folder.is_dir():
        return ""
    sources = sorted((file for file in folder.iterdir() if file.name.endswith(".ftl")), key=lambda file: file.name)
    return "\n".join(file.read_text(encoding="utf-8") for file in sources)


class Catalogue:
    """The Fluent messages of one language. Each is parsed on first use, as parsing them all is slow.

    In a message, `A(word)` adds the English indefinite article and `CAP(word)` capitalises. `Y(word)` adds the Welsh
    article, `LLAES(word)` applies the aspirate mutation and `MEDDAL(word)` the soft mutation.
    `text` is Fluent source to use instead of the screens'.
    """

    def __init__(self, language: str, text: str | None = None) -> None:
        self.bundle = FluentBundle([_to_locale(language)], functions=_FUNCTIONS, use_isolating=False)
        self._written = _entries(source(language) if text is None else text)
        self._parsed: set[str] = set()

    def pattern(self, key: str) -> Any:
        """Return the Fluent pattern of `key` or `key.attribute`, or None if the language lacks it."""
        name, _, attribute = key.partition(".")
        if name in self._written and name not in self._parsed:
            self._parse(name)
        if not self.bundle.has_message(name):
            return None
        message = self.bundle.get_message(name)
        return message.attributes.get(attribute) if attribute else message.value

    def format(self, key: str, facts: Mapping[str, object]) -> str | None:
        """Format a message, or return None if the language lacks it. Raises CatalogueError if a fact is missing."""
        pattern = self.pattern(key)
        if pattern is None:
            return None
        text, errors = self.bundle.format_pattern(pattern, dict(facts))
        if errors:
            raise CatalogueError(f"{key}: {errors[0]}")
        return str(text)

    def get_source(self, name: str) -> str:
        return self._written.get(name, "")

    def beginning(self, prefix: str) -> Iterator[tuple[str, str]]:
        """Yield the name and source text of each message whose name starts with `prefix`."""
        return ((name, written) for name, written in self._written.items() if name.startswith(prefix))

    def _parse(self, name: str) -> None:
        """Parse a message and those it refers to. It is harmless if two threads do this at once."""
        pending, seen = [name], {name}
        while pending:
            resource = FluentResource(self._written.get(pending.pop(), ""))
            self.bundle.add_resource(resource)
            references = _References()
            references.visit(resource)
            pending.extend(references.found - seen)
            seen |= references.found
        self._parsed.update(seen)


class _References(Visitor):
    """Collects the names of the messages and terms that a message refers to."""

    def __init__(self) -> None:
        self.found: set[str] = set()

    def visit_MessageReference(self, node: MessageReference) -> None:  # noqa: N802  the name that the visitor looks for
        self.found.add(node.id.name)

    def visit_TermReference(self, node: TermReference) -> None:  # noqa: N802
        self.found.add(f"-{node.id.name}")
        self.generic_visit(node)


def _entries(text: str) -> dict[str, str]:
    """Split Fluent source into each message's text, by name. Raises CatalogueError if a name is repeated."""
    matches = list(_ENTRY.finditer(text))
    ends = [match.start() for match in matches[1:]] + [len(text)]
    entries: dict[str, str] = {}
    for match, end in zip(matches, ends, strict=False):
        if match[1] in entries:
            raise CatalogueError(
                f"The message {match[1]!r} is defined twice. If one release was unpacked over another, "
                "put Quorate's source in an empty folder and install it from there."
            )
        entries[match[1]] = text[match.start() : end]
    return entries


@lru_cache(maxsize=16)
def catalogue(language: str) -> Catalogue:
    """Return a language's cached catalogue, which is empty if the language has no files."""
    return Catalogue(language)


def sentence(language: str, key: str, facts: Mapping[str, object]) -> str:
    """Format the message `key` (or `key.attribute`) with `facts`, falling back to English.

    Raises CatalogueError if English lacks it too, or if a fact is missing.
    """
    return _format_with_fallback(language, key, facts) if facts else _format_constant(language, key)


@lru_cache(maxsize=2048)
def _format_constant(language: str, key: str) -> str:
    """Format a message that has no variables. The result never changes, so it is cached."""
    return _format_with_fallback(language, key, {})


def _format_with_fallback(language: str, key: str, facts: Mapping[str, object]) -> str:
    for candidate in dict.fromkeys((language, ENGLISH)):
        text = catalogue(candidate).format(key, facts)
        if text is not None:
            return text
    raise CatalogueError(f"no sentence {key!r} in the catalogue")


@lru_cache(maxsize=4096)
def names_currency(key: str) -> bool:
    """Return whether a message, or any of its attributes, uses the variable `$currency`."""
    return "$currency" in catalogue(ENGLISH).get_source(key.partition(".")[0])


def has(language: str, key: str) -> bool:
    """Return whether this message exists in the language or in English."""
    return any(catalogue(candidate).pattern(key) is not None for candidate in dict.fromkeys((language, ENGLISH)))


def _to_locale(language: str) -> str:
    return "en-GB" if language == ENGLISH else language


def _add_article(word: object) -> str:
    text = str(word)
    return f"{'an' if text[:1] in _VOWELS else 'a'} {text}"


def _capitalise(word: object) -> str:
    text = str(word)
    return text[:1].upper() + text[1:]


_FUNCTIONS: dict[str, Any] = {"A": _add_article, "CAP": _capitalise, "Y": article, "LLAES": aspirate, "MEDDAL": soften}


def choose_urgent_key(key: str, terms: Terms | None) -> str:
    """Return the key of a message's variant for terms that let the secretary decide, or else `key` itself."""
    return choose_variant(key, is_delegated=terms is not None and terms.is_urgent_delegated)


def choose_variant(key: str, *, is_delegated: bool) -> str:
    """Make the same choice for a view that has `Terms.is_urgent_delegated` but not the terms."""
    return PREFIX + key if is_delegated and PREFIX + key in _list_variants() else key


@cache
def _list_variants() -> frozenset[str]:
    return frozenset(name for name, _ in catalogue(ENGLISH).beginning(PREFIX))
