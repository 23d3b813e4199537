"""A proposal in two languages: the fields that ask for the second, and each reader's own."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, TypeVar

from bot.rules.terms.titles import elsewhere_of
from bot.services.read_models.decision import DecisionBrief
from bot.text import tongues
from bot.views.components import form
from bot.views.components.form import question

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.decisions.proposal import OpeningBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

B = TypeVar("B")
TITLE, TEXT = 150, 2900
BOTH = "both"


def asked(body: OpeningBrief, words: Words, typed: Mapping[str, str]) -> list[tuple[str, Block]]:
    """Title and text in the language in which the form is not, where the channel reads both; both can be left empty."""
    if body.body.language != BOTH:
        return []
    known = [one.language for one in tongues(BOTH)]
    others = [one for one in known if one != words.language]
    other = next((one for one in known if f"title_{one}" in typed or f"text_{one}" in typed), others[0])
    fields = (("title", TITLE, False), ("text", TEXT, True))
    return [
        (
            name,
            form.typed(
                question(name, f"open-{what}-{other}", words, optional=True),
                entered=typed.get(name, ""),
                lines=lines,
                most=most,
            ),
        )
        for what, most, lines in fields
        for name in [f"{what}_{other}"]
    ]


def entered(about: DecisionBrief) -> dict[str, str]:
    """What was written in the other language, to fill in a form again."""
    there = {"title": elsewhere_of(about.title), "text": elsewhere_of(about.text)}
    return {f"{name}_{language}": said for name, by in there.items() for language, said in by.items()}


def read_in(about: B, words: Words) -> B:
    """A decision in its reader's language, as far as somebody wrote it in that; anything else as it is."""
    if not isinstance(about, DecisionBrief) or not (elsewhere_of(about.title) or elsewhere_of(about.text)):
        return about
    return replace(about, title=words.called(about.title), text=words.called(about.text))
