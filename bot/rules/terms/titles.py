"""Titles in the terms (of seats, attendees, classes, organisations, duties and meetings) and their translations."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import TYPE_CHECKING, Self

from bot.rules.terms.checking_rules import unknown

if TYPE_CHECKING:
    from bot.rules.facts.problems import Problem
    from bot.rules.schema.form import TermsForm
    from bot.rules.terms.parts import Terms

_BEARING = ("organisations", "seats", "attendees", "classes", "duties", "guidance")
"""The sections whose entries have a title."""


class Title(str):
    """A string, such as a title or a proposal's text, that carries its translations.

    It compares, hashes and serialises as the original string.
    """

    __slots__ = ("elsewhere",)
    elsewhere: Mapping[str, str]

    def __new__(cls, title: str, elsewhere: Mapping[str, str] | None = None) -> Self:
        """Create a title. `elsewhere` holds its translations by language, and is restored afterwards on a copy."""
        instance = super().__new__(cls, title)
        instance.elsewhere = elsewhere or {}
        return instance

    def __str__(self) -> str:
        """Return the title itself and not a copy, so that `str()` keeps the translations."""
        return self

    def within(self, language: str) -> str:
        """Return the translation into a language, or the original text if there is none."""
        return self.elsewhere.get(language, str.__str__(self))


def each(text: str, change: Callable[..., str], *more: str) -> str:
    """Apply `change` to the text and, if it is a `Title`, to each translation. `more` holds extra arguments."""
    if not isinstance(text, Title):
        return change(text, *more)
    return Title(change(text, *more), {language: change(name, *more) for language, name in text.elsewhere.items()})


def elsewhere_of(text: str) -> Mapping[str, str]:
    """Return a text's translations by language. A plain string has none."""
    return text.elsewhere if isinstance(text, Title) else {}


def names_of(text: str) -> tuple[str, ...]:
    """Return a text followed by any translations that it carries."""
    return (text, *text.elsewhere.values()) if isinstance(text, Title) else (text,)


def titled(terms: Terms, text: str) -> str:
    """Reattach the terms' translations to a title that was stored as a plain string."""
    return in_all_languages(text, terms.titles)


def with_names(form: TermsForm) -> TermsForm:
    """Return the terms with translations attached to every title."""
    if not form.titles:
        return form
    parts = {
        slot: tuple(
            entry.model_copy(update={"title": in_all_languages(entry.title, form.titles)})
            for entry in getattr(form, slot)
        )
        for slot in _BEARING
    }
    return form.model_copy(update={"title": in_all_languages(form.title, form.titles), **parts})


def title_problems(form: TermsForm) -> Iterator[Problem]:
    """Yield a problem for each translation of a title that does not appear in the terms."""
    known = {form.title, *form.meetings.kinds, *(entry.title for slot in _BEARING for entry in getattr(form, slot))}
    known |= {answer.title for blank in form.blanks for answer in blank.answers}
    known |= {duty.agenda for duty in form.duties}
    known |= {seat.each.title for seat in form.seats if seat.each is not None}
    for language, names in form.titles.items():
        for title in names:
            yield from unknown(("titles", language, title), title, known, "title")


def in_all_languages(text: str, titles: Mapping[str, Mapping[str, str]]) -> str:
    """Return the text as a `Title` with its translations from `titles`, or unchanged if it has none."""
    elsewhere = {language: names[text] for language, names in titles.items() if text in names}
    return Title(text, elsewhere) if elsewhere else text
