"""Who was consulted on a decision, where the terms, or principles that they name, ask for it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.consulting import to_consult
from bot.rules.facts.record import Channel
from bot.text import own
from bot.views.components import form
from bot.views.components.form import Field

if TYPE_CHECKING:
    from bot.rules.schema.guidance_slots import GuidanceForm
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

TITLE, SAID = 150, 500


def asked(terms: Terms, words: Words, entered: str = "", way: Channel = Channel.MEETING) -> list[Block]:
    """The question in a form that puts a decision; the principles are read with the clauses."""
    wanted = [to_consult(terms, name, way) for name in terms.classes]
    if any(wanted):
        whom = dict.fromkeys(own(one.whom, TITLE) + words.cited(one.clause) for one in wanted if one)
        hint = words.say("consult-hint" if all(wanted) else "consult-hint-some", whom=words.listing(whom))
        field = Field(name="consulted", label=words.say("consult-label"), hint=hint, optional=not all(wanted))
        return [form.typed(field, entered=entered, most=SAID)]
    named = _named(terms)
    if named is None:
        return []
    label = words.say("open-consulted", title=own(named.title, TITLE))
    hint = words.say("open-consulted-hint", cited=words.cited(named.clause))
    return [form.typed(Field(name="consulted", label=label, hint=hint, optional=True), entered=entered, most=SAID)]


def consulted(brief: DecisionBrief, words: Words) -> str:
    """Who it was, and the principles; empty where nobody said."""
    named = _named(brief.terms)
    if not brief.consulted or named is None:
        return who_was(brief.consulted, words)
    facts = {"title": own(named.title, TITLE), "cited": words.cited(named.clause)}
    return words.say("card-consulted", who=own(brief.consulted, SAID), **facts)


def who_was(said: str | None, words: Words) -> str:
    """Who was consulted, in a sentence; empty where nobody said."""
    return words.say("consulted", who=own(said.rstrip(". "), SAID)) if said else ""


def _named(terms: Terms) -> GuidanceForm | None:
    return next((one for one in terms.guidance if one.consulted), None)
