"""Ask and report who was consulted on a decision, if the terms or their named principles require it."""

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
    """Render the "who was consulted" field of a proposal form, if the terms or their principles need it."""
    rules = [to_consult(terms, name, way) for name in terms.classes]
    if any(rules):
        whom = dict.fromkeys(own(rule.whom, TITLE) + words.cited(rule.clause) for rule in rules if rule)
        hint = words.say("consult-hint" if all(rules) else "consult-hint-some", whom=words.listing(whom))
        field = Field(name="consulted", label=words.say("consult-label"), hint=hint, optional=not all(rules))
        return [form.typed(field, entered=entered, most=SAID)]
    guidance = _find_guidance(terms)
    if guidance is None:
        return []
    label = words.say("open-consulted", title=own(guidance.title, TITLE))
    hint = words.say("open-consulted-hint", cited=words.cited(guidance.clause))
    return [form.typed(Field(name="consulted", label=label, hint=hint, optional=True), entered=entered, most=SAID)]


def consulted(brief: DecisionBrief, words: Words) -> str:
    """Say who was consulted and under which principles. Return "" if no one was named."""
    guidance = _find_guidance(brief.terms)
    if not brief.decision.consulted or guidance is None:
        return who_was(brief.decision.consulted, words)
    facts = {"title": own(guidance.title, TITLE), "cited": words.cited(guidance.clause)}
    return words.say("card-consulted", who=own(brief.decision.consulted, SAID), **facts)


def who_was(said: str | None, words: Words) -> str:
    """Return a sentence saying who was consulted, or "" if `said` is empty."""
    return words.say("consulted", who=own(said.rstrip(". "), SAID)) if said else ""


def _find_guidance(terms: Terms) -> GuidanceForm | None:
    return next((guidance for guidance in terms.guidance if guidance.consulted), None)
