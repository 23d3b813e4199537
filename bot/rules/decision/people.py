"""Findings about participation: who was recused, absent, represented or not counted."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from bot.rules.decision import rights
from bot.rules.decision.franchise import Roll
from bot.rules.facts.findings import Fact, Finding
from bot.rules.facts.record import Record
from bot.rules.schema.basics import ALL, Said
from bot.rules.terms.parts import Terms

_MANY_RECUSED_DIVISOR = 3
"""Recusals are pointed out when they exceed one in this many of the members in post."""


def explain_participation(terms: Terms, record: Record, roll: Roll) -> tuple[Finding, ...]:
    """Return the findings about participation, in the order in which they affect the counts."""
    return tuple(_generate_findings(terms, record, roll))


def _generate_findings(terms: Terms, record: Record, roll: Roll) -> Iterator[Finding]:
    yield from explain_recusals(terms, roll)
    if empty := record.vacant - record.doubled - record.lapsed.keys():
        yield Finding(code="vacancies", facts={"seats": tuple(sorted(empty))}, reading=_get_vacancy_reading(terms))
    if record.doubled:
        yield _cite("doubled", terms.membership, seats=tuple(sorted(record.doubled)))
    for rule in {
        candidate.clause: candidate for candidate in terms.meetings.missed if candidate.then != "taken-up"
    }.values():
        if lapsed := tuple(sorted(seat for seat, clause in record.lapsed.items() if clause == rule.clause)):
            yield _cite("lapsed", rule, seats=lapsed)
    if roll.acting:
        yield _cite("alternates-acting", terms.alternates, seats=tuple(sorted(roll.acting)))
    if roll.proxied:
        yield _cite("proxies-counted", terms.proxies, seats=tuple(sorted(roll.proxied)), count=len(roll.proxied))
    if roll.replaced:
        yield _cite("proxies-replaced", terms.proxies, seats=tuple(sorted(roll.replaced)))
    for refusal in sorted(set(roll.refused.values())):
        if refusal != rights.RECUSED:
            seats = tuple(sorted(seat for seat, reason in roll.refused.items() if reason == refusal))
            yield _cite("not-counted", find_section_for_reason(terms, refusal), why=refusal, seats=seats)
    yield from _explain_absent_organisations(terms, record, roll)


def find_section_for_reason(terms: Terms, why: str) -> Said | None:
    """Return the section of the terms to cite for a ballot that was not counted for this reason."""
    return {
        rights.NOT_ENTITLED: terms.attendance,
        rights.NO_SEAT: terms.membership,
        rights.RECUSED: terms.conflicts,
        rights.NOT_NOTIFIED: terms.alternates,
        rights.ALTERNATE_ACTING: terms.alternates,
        rights.ATTENDING: terms.proxies,
        rights.PROXY_OVER_LIMIT: terms.proxies,
        rights.ORGANISATION_SPLIT: terms.ballots,
        rights.NOT_THE_LEAD: terms.ballots,
        rights.ALTERNATE_OVER_LIMIT: terms.alternates,
        rights.CASTING_ONLY: terms.tie,
        rights.WITHOUT_REASON: terms.ballots,
    }.get(why)


def explain_recusals(terms: Terms, roll: Roll) -> Iterator[Finding]:
    """Yield who was recused, and a further finding if they are more than a third of the members in post."""
    recused = tuple(sorted(roll.recused))
    if not recused:
        return
    yield _cite("recusals", terms.conflicts, seats=recused, count=len(recused))
    if len(recused) * _MANY_RECUSED_DIVISOR > len(roll.in_post):
        yield _cite("many-recused", terms.conflicts, recused=len(recused), in_post=len(roll.in_post))


def check_recusal_limit(terms: Terms, roll: Roll) -> Finding | None:
    """Return a failed finding if more members are recused than the terms allow for any decision, or else None."""
    share = terms.conflicts.at_most
    if share is None:
        return None
    limit = Fraction(1 if share == ALL else share) * len(roll.in_post)
    if len(roll.recused) <= limit:
        return None
    numbers: dict[str, Fact] = {"recused": len(roll.recused), "in_post": len(roll.in_post), "most": limit.__floor__()}
    section = terms.conflicts
    return Finding(code="too-many-recused", clause=section.clause, met=False, facts=numbers, reading=section.reading)


def _explain_absent_organisations(terms: Terms, record: Record, roll: Roll) -> Iterator[Finding]:
    """Yield each organisation's written position, and note those with no voter present, which are not bound."""
    if terms.absence is None:
        return
    represented = {terms.seat_by_id[seat].organisation for seat in roll.present & terms.voters}
    for name in terms.organisations:
        position = record.positions.get(name)
        if position is not None:
            yield _cite("position-noted", terms.absence, organisation=name, position=position.value)
        if name not in represented:
            yield _cite(
                "organisation-absent", terms.absence, organisation=name, position=position.value if position else ""
            )


def _get_vacancy_reading(terms: Terms) -> str:
    rule = terms.quorum_to_meet or terms.quorum_to_decide
    return "" if rule is None else rule.reading


def _cite(code: str, section: Said | None, **facts: Fact) -> Finding:
    clause, reading = ("", "") if section is None else (section.clause, section.reading)
    return Finding(code=code, clause=clause, facts=facts, reading=reading)
