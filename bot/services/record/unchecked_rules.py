"""Results that wait for someone to confirm a rule that Quorate can't check: which rules, who, and asking them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.editing.between_meetings import is_agreement_rule
from bot.services.matters.interests import has_interest
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.seats import seated_under
from bot.services.record.confirmation_requests import MAX_IN_REQUEST, REQUEST
from bot.services.record.confirmers import choose_confirmers
from bot.services.record.disputes import is_disputed
from bot.services.record.first_asked import send_request
from bot.services.record.named_votes import was_agreed_without_count
from bot.services.record.outcomes import ended, list_motions, opened_again

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.rules.schema.unchecked_slots import UncheckedForm
    from storage.facts import Decision
    from storage.transaction import Transaction

AGREEMENT, OTHERS = "agreement", "others"
"""The two parts of a request, which are answered separately."""


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldResult:
    """A result, and the rules on it that one person is asked about."""

    decision: Decision
    outcome: Outcome
    rules: tuple[UncheckedForm, ...]
    was_agreed: bool = False


def select_part(rules: tuple[UncheckedForm, ...], part: str) -> tuple[UncheckedForm, ...]:
    """Return the rules that ask for someone's own agreement, or the others. With no part, return them all."""
    return tuple(rule for rule in rules if not part or is_agreement_rule(rule) == (part == AGREEMENT))


def list_awaited_rules(tx: Transaction, decision: Decision) -> list[UncheckedForm]:
    """Return the rules that a result waits for. Nothing is asked about a disputed or replaced result."""
    terms = tx.terms_on(decision)
    outcome = ended(tx, decision) if terms.unchecked else None
    if outcome is None or not outcome.unchecked_rules or opened_again(tx, decision) or is_disputed(tx, decision):
        return []
    return [rule for rule in terms.unchecked if rule.id in outcome.unchecked_rules]


def map_rule_confirmers(tx: Transaction, decision: Decision) -> dict[str, tuple[UncheckedForm, ...]]:
    """Return the rules that each person can answer now."""
    asked: dict[str, tuple[UncheckedForm, ...]] = {}
    for rule in list_awaited_rules(tx, decision):
        for person in _list_confirmers(tx, decision, rule):
            asked[person] = (*asked.get(person, ()), rule)
    return asked


def _list_confirmers(tx: Transaction, decision: Decision, rule: UncheckedForm) -> tuple[str, ...]:
    """Return the person whom a rule names, or else the Chair, the Vice Chair or the secretary.

    No one answers for their own chair's action, or on a matter in which they have an interest.
    """
    terms = tx.terms_on(decision)
    holders: dict[str, str | None] = dict(seated_under(tx, decision.body, terms))
    places = [rule.confirmed_by] if rule.confirmed_by else list(terms.may_preside)
    for secretary in () if rule.confirmed_by else tx.officers(decision.body, SECRETARIAT):
        places.append(place := f"{SECRETARIAT}:{secretary}")
        holders[place] = secretary
    author = decision.opened_by if terms.channels[decision.channel].alone else ""
    eligible = {
        place: person
        for place in places
        if (person := holders.get(place)) and person != author and not has_interest(tx, decision.matter, person)
    }
    return choose_confirmers(tx, decision.body, places, eligible)


def list_held_results(tx: Transaction, decision: Decision, person: str) -> tuple[HeldResult, ...]:
    """Return what one request shows a person: this result, or all that wait for them at its meeting.

    A confidential motion has a request of its own, because the others can be emailed.
    """
    tabled = tx.tabled(decision.id) if decision.confidential is None else None
    items = tx.items(tabled.meeting) if tabled else ()
    motions = [motion for item in items for motion in list_motions(tx, item) if motion.confidential is None]
    held = [
        HeldResult(decision=motion, outcome=outcome, rules=rules, was_agreed=was_agreed_without_count(tx, motion))
        for motion in motions or [decision]
        if (rules := map_rule_confirmers(tx, motion).get(person)) and (outcome := ended(tx, motion))
    ]
    batches = (held[start : start + MAX_IN_REQUEST] for start in range(0, len(held), MAX_IN_REQUEST))
    return next((tuple(batch) for batch in batches if any(row.decision.id == decision.id for row in batch)), ())


def request_rule_confirmations(tx: Transaction, decision: Decision) -> None:
    """Ask about a result's rules. At a meeting it joins a request that is not yet answered."""
    tabled = tx.tabled(decision.id)
    others = (tx.decision(row.decision) for row in (tx.tabled_at(tabled.meeting) if tabled else ()))
    for motion in filter(None, others if tabled else [decision]):
        for person in map_rule_confirmers(tx, motion):
            for first in list_held_results(tx, motion, person)[:1]:
                send_request(tx, REQUEST, first.decision, [person])
        tx.changed(decision=motion.id)


def forward_rule_requests(tx: Transaction, body: str) -> None:
    """After a change of role, ask those who can now answer."""
    for decision in tx.unsettled(body):
        if decision.outcome is not None and tx.terms_on(decision).unchecked:
            request_rule_confirmations(tx, decision)
