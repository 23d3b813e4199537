"""Give a rescission the rule of the decision that it rescinds."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.decision.money import find_current_class
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.parsing.currencies import STERLING
from bot.services.common.fields import parse_amount
from bot.services.decisions.cost_rule import choose_class
from bot.services.record.outcomes import find_rescinded
from bot.services.record.rescissions import find_last_attempt, find_rescindable
from bot.services.record.spending_reports import with_cost

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.decisions.proposal import OpenDecision
    from storage.facts import Decision
    from storage.transaction import Transaction


def check_rescinding(tx: Transaction, form: OpenDecision) -> Finding | None:
    """Return why a form cannot rescind the decision that it names, or None if it can or does not try to."""
    if not form.rescinds:
        return None
    if form.channel is Channel.URGENT:
        return Finding(code="rescinding-alone", met=False, reading="state")
    original = find_rescindable(tx, tx.decision(form.after))
    if original is None or original.body != form.body:
        return Finding(code="nothing-to-rescind", met=False, reading="state")
    return None


def follow_last_attempt(tx: Transaction, after: str) -> str:
    """Return the ID of the decision that a rescission puts again, given the one that its form names."""
    original = find_rescindable(tx, tx.decision(after))
    return after if original is None else find_last_attempt(tx, original).id


def with_original_class(tx: Transaction, terms: Terms, form: OpenDecision) -> OpenDecision:
    """Return a rescission's form with the type that the original's type and cost need under these terms."""
    original = find_rescindable(tx, tx.decision(form.after))
    if original is None:
        return form
    kind = find_current_class(terms, tx.terms_on(original).decision_class(original.decision_class))
    return replace(form, decision_class=choose_class(terms, kind.id, None, original.amount_pence))


def check_no_cost(form: OpenDecision, currency: str = STERLING) -> Finding | None:
    """Return a finding if a rescission has a cost, which suggests that a replacement was meant."""
    has_cost = bool(form.amount.strip()) and parse_amount(form.amount.strip(), currency) != 0
    return Finding(code="rescinding-has-cost", met=False, reading="entry") if has_cost else None


def with_original_report(tx: Transaction, decision: Decision) -> Decision:
    """Put a new rescission under the spending rule too, if a member's report put the original under it."""
    original = find_rescinded(tx, decision)
    if original is None or not original.said_money:
        return decision
    kind = find_current_class(tx.terms(decision.terms), tx.terms_on(original).decision_class(original.judged_as))
    reported = original.reported_pence if original.amount_pence else with_cost(tx, original).amount_pence
    return replace(decision, money_class=kind.id, reported_pence=reported or None)
