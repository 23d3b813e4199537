"""A page over the conversation that says one thing: a receipt, a refusal, that nothing is there."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words
from bot.views.components.blocks import Block, paragraph, rich, spaced
from bot.views.components.form import modal

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms


def page(words: Words, name: str, lines: list[str]) -> Block:
    """A page of paragraphs."""
    shown = rich(*(paragraph(line) for line in spaced([line for line in lines if line])))
    return modal(f"page.{name}", words.say(f"title-{name}", alternate=""), [shown], close=words.say("close-page"))


def receipt(text: str, words: Words) -> Block:
    """What was recorded."""
    return page(words, "receipt", [text])


def refusal(finding: Finding, terms: Terms | None, words: Words) -> Block:
    """Which clause stands in the way, that nothing was recorded, and what can be done instead."""
    return page(words, "refusal", [words.reason(finding, terms, marked=True)])


def not_found(words: Words) -> Block:
    """The decision is not in this workspace."""
    return page(words, "not-found", [words.say("page-not-found")])


def nothing_to_open(words: Words) -> Block:
    """The reader belongs to no body in which a decision could be opened."""
    return page(words, "nothing-to-open", [words.say("page-nothing-to-open")])
