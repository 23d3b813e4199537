"""Find the role that a shortened or reworded title probably means. The result only ever presets a question."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from bot.imports.headings import folded
from bot.imports.list_headings import DEPUTY_WORDS, word_set
from bot.imports.role_words import MAX_LENGTH, find_officer

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.services.imports.rosters import Place

_JOINING = word_set("of the and for in or a ac y yr")
_GENERAL = word_set("lead leads rep representative member arweinydd cynrychiolydd aelod")
"""Words that suit any role, and so only break a tie."""
_JUNIOR = re.compile(rf"vice|assistant|associate|to|is|{DEPUTY_WORDS}")
"""A title with one of these words is a different job from one without it."""
_ASIDE = re.compile(r"\([^()]*\)")
_AND = re.compile(r"[/;&+]|\b(?:and|a|ac)\b")
_MIN_STEM = 4
_MAX_ENDING = 2


class RoleTitles:
    """An index of the words in each role's names."""

    def __init__(self, names: Iterable[tuple[str, Place]]) -> None:
        self._words: dict[Place, set[str]] = {}
        for name, place in names:
            self._words.setdefault(place, set()).update(_list_words(name))
        self._junior = {place for place, known in self._words.items() if _is_junior(known)}

    def find_closest(self, title: str, beside: str = "") -> Place | None:
        """Return the one role that has most of a title's words. What is `beside` it in its row can break a tie."""
        words = _find_key_words(title)
        is_junior = _is_junior(_list_words(_drop_offices(title)))
        counts = {place: self._count(words, place) for place in self._words if (place in self._junior) is is_junior}
        most = max(counts.values(), default=0)
        if 2 * most <= len(words):
            return None
        others = {*_list_words(title), *_list_words(beside)}
        tied = {place: self._count(others, place) for place, count in counts.items() if count == most}
        best, *rest = sorted(tied, key=tied.__getitem__, reverse=True)
        return None if rest and tied[rest[0]] == tied[best] else best

    def find_two(self, title: str) -> tuple[Place, ...]:
        """Return both roles in a title such as "Cluster Lead and GP Lead", or none."""
        title = title[:MAX_LENGTH].replace("(", "/")
        for joint in _AND.finditer(title):
            first = self.find_closest(title[: joint.start()])
            second = first and self.find_closest(title[joint.end() :])
            if first and second and first != second and not self._is_one_role(title):
                return first, second
        return ()

    def _is_one_role(self, title: str) -> bool:
        words = _find_key_words(title)
        return any(self._count(words, place) == len(words) for place in self._words)

    def _count(self, words: set[str], place: Place) -> int:
        return sum(any(_is_same_word(word, known) for known in self._words[place]) for word in words)


def _list_words(text: str) -> list[str]:
    return [word for word in folded(text)[:MAX_LENGTH].split() if word not in _JOINING and not word.isdecimal()]


def _drop_offices(title: str) -> str:
    """Remove an aside such as "(Vice Chair)", which says nothing about the job beside it."""
    return _ASIDE.sub(lambda aside: " " if find_officer(aside[0]) else aside[0], title[:MAX_LENGTH])


def _find_key_words(title: str) -> set[str]:
    return set(_list_words(_ASIDE.sub(" ", title[:MAX_LENGTH]))) - _GENERAL


def _is_junior(words: Iterable[str]) -> bool:
    return any(map(_JUNIOR.fullmatch, words))


def _is_same_word(first: str, second: str) -> bool:
    """Ignore endings, as in "dentist" and "dental"."""
    stem = max(_MIN_STEM, min(len(first), len(second)) - _MAX_ENDING)
    return first[:stem] == second[:stem]
