"""The frozen wording of exported tables and file names, which programs read.

It never falls back to the screens' catalogue, so rewording a screen can't change a file.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from importlib.resources import files

from bot.text import CatalogueError, Words
from bot.text.catalogue import ENGLISH, Catalogue


@dataclass(frozen=True, slots=True)
class ExportWords(Words):
    """`Words` that come from the wording for exports."""

    def has(self, key: str) -> bool:
        return _load_catalogue(self.language).pattern(key) is not None

    def _format(self, key: str, facts: Mapping[str, object]) -> str:
        text = _load_catalogue(self.language).format(key, facts)
        if text is None:
            raise CatalogueError(f"no message {key!r} in the wording for exports")
        return text


def for_export(words: Words) -> ExportWords:
    """Return the wording for exports in the same language."""
    if isinstance(words, ExportWords):
        return words
    return ExportWords(words.language, words.locale, currency=words.currency)


@lru_cache(maxsize=16)
def _load_catalogue(language: str) -> Catalogue:
    """Load a language's messages. A language without a file gets English."""
    path = files(__name__) / f"{language}.ftl"
    if not path.is_file():
        path = files(__name__) / f"{ENGLISH}.ftl"
    return Catalogue(language, path.read_text("utf-8"))
