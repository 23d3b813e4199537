"""Who is to be consulted before a decision is put, or taken alone."""

from __future__ import annotations

from bot.rules.conduct.actors import not_met
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.schema.slots import ConsultForm
from bot.rules.terms.parts import Terms


def to_consult(terms: Terms, decision_class: str, channel: Channel) -> ConsultForm | None:
    """What the class says of it, or else the channel; the channel alone while no class is chosen."""
    kind = terms.classes.get(decision_class)
    return (kind.consult if kind else None) or terms.channels[channel].consult


def unconsulted(terms: Terms, decision_class: str, channel: Channel, consulted: str) -> Finding | None:
    """Why it is not put without a word on who was consulted; None where there is one, or nobody need be."""
    said = to_consult(terms, decision_class, channel)
    return None if said is None or consulted.strip() else not_met("consultation-needed", said, whom=said.whom)
