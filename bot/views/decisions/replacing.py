"""The form fields that ask whether a vote or motion replaces another decision."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.matter_links import DIFFERENT, REPLACES, SAME
from bot.text import own
from bot.views.components import form

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.text import Words
    from bot.views.components.blocks import Block

MAX_OPTION_TITLE = 40


def ask_what_is_replaced(name: str, finding: Finding, words: Words) -> Block:
    """Nothing is preset, because one wrong answer cancels a decision and the other counts its cost twice."""
    columns = {key: column for key, column in finding.facts.items() if isinstance(column, tuple)}
    choices = [(DIFFERENT, words.say("replaced-question.none"))]
    for ident, ref, title in zip(columns["ids"], columns["refs"], columns["titles"], strict=True):
        key = "replaced-question.later" if ident in columns["later"] else "put-option-replaces"
        choices.append((ident, words.say(key, ref=ref, title=own(words.called(title), MAX_OPTION_TITLE))))
    return form.chosen(form.question(name, "replaced-question", words), choices)


def list_later_choices(ref: str, words: Words) -> list[tuple[str, str, str]]:
    """Return the ways in which a motion can be the same matter as a decision that was taken after its meeting."""
    keys = {REPLACES: "same-matter-overtaken", SAME: "same-matter-both"}
    return [(answer, words.say(key, ref=ref), words.say(f"{key}.gloss")) for answer, key in keys.items()]
