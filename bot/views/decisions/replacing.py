"""The form fields that ask whether a vote or motion replaces another decision."""

from __future__ import annotations

from datetime import date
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
    days = dict(zip(columns["ids"], columns.get("referred_on", ()), strict=False))
    referrals, others = [], []
    for ident, ref, title in zip(columns["ids"], columns["refs"], columns["titles"], strict=True):
        named = own(words.called(title), MAX_OPTION_TITLE)
        if ident in columns["later"]:
            others.append((ident, words.say("replaced-question.later", ref=ref, title=named)))
        elif days.get(ident):
            day = words.past(date.fromisoformat(days[ident]))
            referrals.append((ident, words.say("referral-question.option", ref=ref, date=day, title=named)))
        else:
            others.append((ident, words.say("put-option-replaces", ref=ref, title=named)))
    separate = (DIFFERENT, words.say("replaced-question.none"))
    if not referrals:
        return form.chosen(form.question(name, "replaced-question", words), [separate, *others])
    key = "referral-or-replaced-question" if others else "referral-question"
    return form.chosen(form.question(name, key, words), [*referrals, *others, separate])


def list_later_choices(ref: str, words: Words) -> list[tuple[str, str, str]]:
    """Return the ways in which a motion can be the same matter as a decision that was taken after its meeting."""
    keys = {REPLACES: "same-matter-overtaken", SAME: "same-matter-both"}
    return [(answer, words.say(key, ref=ref), words.say(f"{key}.gloss")) for answer, key in keys.items()]
