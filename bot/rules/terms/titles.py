"""What terms call a seat, a place, a class, an organisation, a duty or a kind of meeting, and its names elsewhere."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import TYPE_CHECKING, Self

from bot.rules.terms.checking_rules import unknown

if TYPE_CHECKING:
    from bot.rules.facts.problems import Problem
    from bot.rules.schema.form import TermsForm
    from bot.rules.terms.parts import Terms

_BEARING = ("organisations", "seats", "attendees", "classes", "duties", "guidance")
"""The slots whose parts have a title."""


class Title(str):
    """A title of the terms, or words of a proposal, that also know their names in other languages.

    It is the title as written, and nothing else, wherever it is compared, hashed or written down.
    """

    __slots__ = ("elsewhere",)
    elsewhere: Mapping[str, str]

    def __new__(cls, title: str, elsewhere: Mapping[str, str] | None = None) -> Self:
        """`elsewhere`: its names by language; a copy is given them afterwards."""
        made = super().__new__(cls, title)
        made.elsewhere = elsewhere or {}
        return made

    def __str__(self) -> str:
        """The title itself, and no copy, so that whoever makes sure that it is a text keeps its names."""
        return self

    def within(self, language: str) -> str:
        """What the title is in a language; as written, where the terms say nothing else."""
        return self.elsewhere.get(language, str.__str__(self))


def each(text: str, change: Callable[..., str], *more: str) -> str:
    """The text after a change; of a title, each of its names after the same change. `more`: what the change takes."""
    if not isinstance(text, Title):
        return change(text, *more)
    return Title(change(text, *more), {language: change(name, *more) for language, name in text.elsewhere.items()})


def elsewhere_of(text: str) -> Mapping[str, str]:
    """What a text is in other languages; nothing of one that knows none."""
    return text.elsewhere if isinstance(text, Title) else {}


def names_of(text: str) -> tuple[str, ...]:
    """A title with its names in every other language; of any other text, that text."""
    return (text, *text.elsewhere.values()) if isinstance(text, Title) else (text,)


def titled(terms: Terms, text: str) -> str:
    """What the terms call something, with its names again after it was written down without them."""
    return in_all_languages(text, terms.titles)


def with_names(form: TermsForm) -> TermsForm:
    """The form, in which each title knows its names in other languages."""
    if not form.titles:
        return form
    parts = {
        slot: tuple(
            one.model_copy(update={"title": in_all_languages(one.title, form.titles)}) for one in getattr(form, slot)
        )
        for slot in _BEARING
    }
    return form.model_copy(update={"title": in_all_languages(form.title, form.titles), **parts})


def title_problems(form: TermsForm) -> Iterator[Problem]:
    """Names for titles that nothing in the terms bears."""
    borne = {form.title, *form.meetings.kinds, *(one.title for slot in _BEARING for one in getattr(form, slot))}
    borne |= {answer.title for blank in form.blanks for answer in blank.answers}
    borne |= {seat.each.title for seat in form.seats if seat.each is not None}
    for language, names in form.titles.items():
        for title in names:
            yield from unknown(("titles", language, title), title, borne, "title")


def in_all_languages(text: str, titles: Mapping[str, Mapping[str, str]]) -> str:
    """A title that knows its names in other languages, where the terms give it any."""
    elsewhere = {language: names[text] for language, names in titles.items() if text in names}
    return Title(text, elsewhere) if elsewhere else text
