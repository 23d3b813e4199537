"""Bilingual proposals: the fields for the second language, and choosing the reader's version."""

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
    """Return (name, block) pairs for the optional translated title and text, if the channel is bilingual."""
    if body.body.language != BOTH:
        return []
    known = [code.language for code in tongues(BOTH)]
    candidates = [code for code in known if code != words.language]
    language = next((code for code in known if f"title_{code}" in typed or f"text_{code}" in typed), candidates[0])
    fields = (("title", TITLE, False), ("text", TEXT, True))
    return [
        (
            name,
            form.typed(
                question(name, f"open-{part}-{language}", words, optional=True),
                entered=typed.get(name, ""),
                lines=lines,
                most=most,
            ),
        )
        for part, most, lines in fields
        for name in [f"{part}_{language}"]
    ]


def entered(about: DecisionBrief) -> dict[str, str]:
    """Return a decision's translated title and text as form values, to prefill a form."""
    translations = {"title": elsewhere_of(about.decision.title), "text": elsewhere_of(about.decision.text)}
    return {
        f"{name}_{language}": text for name, versions in translations.items() for language, text in versions.items()
    }


def read_in(about: B, words: Words) -> B:
    """Return a decision brief in the reader's language, if it was translated. Return anything else unchanged."""
    if not isinstance(about, DecisionBrief):
        return about
    title, text = about.decision.title, about.decision.text
    if not (elsewhere_of(title) or elsewhere_of(text)):
        return about
    return replace(about, decision=replace(about.decision, title=words.called(title), text=words.called(text)))
