"""Check a proposal that rescinds or replaces a decision.

A rescission takes the rule of the decision that it rescinds. A replacement for spending must have a cost too.
"""

from dataclasses import replace

from bot.rules.decision.money import find_current_class
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.parsing.money import STERLING
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import parse_amount
from bot.services.decisions.costs import choose_class
from bot.services.decisions.form_data import OpenDecision
from bot.services.results.disputes import find_last_attempt, find_rescindable, is_in_force
from bot.services.results.outcomes import can_replace, find_rescinded, list_versions
from bot.services.results.status import with_cost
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


def check_spending_kept(
    tx: Transaction, terms: Terms, decision_class: str, channel: Channel, earlier: Decision | None
) -> Finding | None:
    """Return why this class cannot be used to put `earlier` again: it would take a sum out of the budget.

    `terms` must be as they apply at the new cost, which makes special business a type of spending.
    """
    chosen = terms.classes.get(decision_class)
    if earlier is None or chosen is None or chosen.financial:
        return None
    if not any(kind.financial for kind in terms.classes.values()):
        return None
    return ask_whole_cost(tx, channel, earlier)


def ask_whole_cost(tx: Transaction, channel: Channel, earlier: Decision | None) -> Finding | None:
    """Return the error for a form without a cost, if it would replace spending in force."""
    for version in reversed(list_versions(tx, earlier)) if earlier else ():
        if can_replace(channel, version) and with_cost(tx, version).amount_pence and is_in_force(tx, version):
            return Finding(code="class-replaces-spending", met=False, facts={"ref": version.ref}, reading="entry")
    return None
