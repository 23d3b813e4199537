"""Decided without a vote of the group: by one person who has the power to, or in the plan already."""

from __future__ import annotations

from bot.rules.conduct.actors import not_met
from bot.rules.decision import stages
from bot.rules.decision.franchise import Roll
from bot.rules.decision.rights import NO_RIGHT, split_alternates
from bot.rules.facts.findings import Fact, Finding, Outcome, Result, Waiting
from bot.rules.facts.record import Record
from bot.rules.terms.parts import DecisionClass, Terms


def decide_by_one_person(terms: Terms, record: Record, kind: DecisionClass) -> Outcome:
    """The outcome where one person decided for the group: it stands if the terms give them the power."""
    said = terms.channels[record.channel]
    if not said.allowed:
        return Outcome(
            result=Result.INQUORATE, findings=(not_met("channel-not-allowed", said, channel=record.channel.value),)
        )
    by = record.decided_by or ""
    office = {seat: office.value for office, seats in terms.offices.items() for seat in seats}.get(by, "")
    why = _no_power(terms, record, office)
    facts: dict[str, Fact] = {"by": by, "office": office, "why": why}
    power = Finding(code="urgent-authority", clause=said.clause, met=not why, facts=facts, reading=said.reading)
    if why:
        return Outcome(result=Result.INQUORATE, findings=(power,))
    result, waiting, later = stages.apply_approvals(terms, record, kind, voted=False)
    if Waiting.SIGNATURE in waiting and terms.signature is not None and terms.signature.alone.first:
        result = Result.UNDETERMINED
    return Outcome(result=result, waiting_for=waiting, findings=(power, *later))


def _no_power(terms: Terms, record: Record, office: str) -> str:
    """Why whoever decided alone had no power to; "" when there was the power."""
    channel = terms.channels[record.channel]
    by = record.decided_by
    if office not in {actor.value for actor in channel.opened_by}:
        return "not-the-office"
    if by in record.vacant:
        return "vacant"
    acting = next((one for one in record.alternates if one.seat == by), None)
    if by in record.recused:
        return "recused"
    if acting is not None and (channel.in_person or acting not in split_alternates(terms, record)[0]):
        return "not-in-person"
    return ""


def is_agreed_in_plan(terms: Terms, record: Record, kind: DecisionClass, who: Roll) -> bool:
    """Whether the plan agreed it, and neither consensus nor a ballot that counts put it to the group anew."""
    if not kind.ratification_only or record.objections is not None or not terms.channels[record.channel].allowed:
        return False
    return all(who.refused.get(ballot.seat) in NO_RIGHT for ballot in record.ballots)


def decide_planned(terms: Terms, record: Record, kind: DecisionClass, who: Roll) -> Outcome:
    """The outcome of what the plan agreed already: all that it needs is ratification."""
    found = Finding(code="planned", clause=kind.clause, facts={"class": kind.id}, reading=kind.reading)
    result, waiting, later = stages.apply_approvals(terms, record, kind, voted=False)
    return Outcome(result=result, waiting_for=waiting, refused=who.refused, findings=(found, *later))
