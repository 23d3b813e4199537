"""Compare what Quorate shows with what the reference model predicts, at one point in a simulation run."""

from collections import Counter

from storage.facts import ItemKind
from tests.model import product
from tests.model.reference import DEPUTY_INSTEAD, NO_PART, PLANNED, SECRETARY, Decision
from tests.support.money_checks import allows_spending, check_books, check_spending


class DisagreementError(AssertionError):
    """Quorate and the model differ. `topic` stays the same while a sequence is shrunk."""

    def __init__(self, topic: str, expected: object, actual: object) -> None:
        super().__init__(f"{topic}: the model says {expected}, and Quorate says {actual}")
        self.topic = topic


def check(topic: str, expected: object, actual: object) -> None:
    if expected != actual:
        raise DisagreementError(topic, expected, actual)


def compare(life) -> None:
    tx = life.database.read()
    for label, decision in life.decisions.items():
        compare_decision(life, tx, label, decision)
    if not life.meeting:
        compare_agenda(life, tx)
    compare_money(life, tx)
    if any(decision.without_authority for decision in life.model.decisions):
        expected = {(life.ids[decision], person) for decision, person in life.model.list_approvals_owed()}
        watched = {life.ids[decision] for decision in life.model.decisions if decision.without_authority}
        actual = {pair for pair in product.read_approvals(tx, life.body) if pair[0] in watched}
        check("approvals owed", sorted(pair[1] for pair in expected), sorted(pair[1] for pair in actual))


def compare_decision(life, tx, label: str, decision: Decision) -> None:
    result = life.model.get_result(decision)
    if result in ("open", "withdrawn"):
        check("state", (label, result), (label, tx.decision(life.ids[decision]).current_state.value))
        return
    outcome = product.read_outcome(tx, life.ids[decision])
    tally = (outcome.votes_for, outcome.votes_against, outcome.abstentions, outcome.needed, outcome.base)
    if result != outcome.result:
        topic = f"result {result} or {outcome.result.value}"
        raise DisagreementError(topic, (label, result, life.model.get_count(decision)), (outcome.result.value, tally))
    count = life.model.get_count(decision)
    if count and count.base is not None:
        size = 3 if result in ("inquorate", "deferred") or not count.base else 5
        expected = (count.in_favour, count.against, count.abstaining, count.needed, count.base)
        check("for, against, abstaining, needed, base", (label, *expected[:size]), (label, *tally[:size]))
    if not life.model.is_superseded(decision):
        waits = sorted(wait.value for wait in outcome.waiting_for)
        check("waits for", (label, sorted(life.model.list_waits(decision))), (label, waits))


def compare_agenda(life, tx) -> None:
    labels = {life.ids[decision]: label for label, decision in life.decisions.items()}
    expected = [
        f"ratify {labels[life.ids[life.model.decisions[subject]]]}" if kind == "ratify" else subject
        for kind, subject in life.model.list_next_agenda()
    ]
    actual = [
        f"ratify {labels[item.decision]}" if item.kind is ItemKind.RATIFICATION else life.clerk.get_name(item)
        for item in product.read_agenda(tx, life.meeting_id)
    ]
    unsure = {decision.matter for decision in life.model.decisions if life.model.get_result(decision) == "undetermined"}
    # No document says whether a decision stays on the agenda while it is being voted on again.
    unsure |= {f"ratify {label}" for label, decision in life.decisions.items() if life.model.is_reopened(decision)}
    # Nor does one say what becomes of an item whose matter is taken up outside a meeting.
    listed = {matter: time for time, matter, _ in reversed(life.model.items)}
    unsure |= {
        decision.matter
        for decision in life.model.decisions
        if not decision.meeting
        and decision.matter in listed
        and (not decision.closed or decision.closed > listed[decision.matter])
    }
    check(
        "agenda",
        sorted(name for name in expected if name not in unsure),
        sorted(name for name in actual if name not in unsure),
    )


def compare_money(life, tx, matters=()) -> None:
    """Compare each budget and commitment, what the Chair is asked, and whether spending can start on these matters."""
    model, books = life.model, life.model.books
    left = {name: 100 * (model.sum_granted(name) - books.sum_budget(name)) for name in life.budgets}
    check("balances", left, product.read_balances(tx, life.body))
    if not any(decision.amount and decision.closed for decision in model.decisions):
        return
    decisions = {life.ids[decision]: decision for decision in model.decisions}
    labels = {decision: label for label, decision in life.decisions.items()}
    names = {books.get_commitment(decision): labels[decision] for decision in reversed(model.decisions)}

    def name(decision_id: str) -> str:
        return names[books.get_commitment(decisions[decision_id])]

    lines, logged, used = product.read_financial_log(tx, life.body), Counter(), Counter()
    for line in lines:
        logged[name(line.line.decision.id), line.budget or None] += line.pence
    expected = {(label, commitment.budget): 100 * commitment.counted for commitment, label in names.items()}
    check("commitments", dict(+Counter(expected)), dict(+logged))
    for line in sorted(lines, key=lambda line: decisions[line.line.decision.id].closed or 0):
        used[line.budget] += line.pence
        granted = 100 * model.sum_granted(line.budget, decisions[line.line.decision.id].closed)
        check("left in the log", granted - used[line.budget] if line.budget else None, line.left)
    refused = {life.ids[decision] for decision in model.decisions if decision.amount and decision.ratified is False}
    check("refusals that are not in the log", set(), refused - {line.line.decision.id for line in lines})
    asked = sorted(label for commitment, label in names.items() if commitment.is_amount_asked)
    check("amount asked", asked, sorted(map(name, product.read_amounts_asked(tx, life.body))))
    for label, decision in life.decisions.items():
        if decision.matter in matters and books.is_carried(decision):
            is_allowed = allows_spending(tx, tx.decision(life.ids[decision]))
            check("spending can start", (label, model.can_spend(decision)), (label, is_allowed))


def check_money(life) -> None:
    """Compare every commitment, and check without the model that the books balance and spending is earned."""
    if any(decision.amount and decision.closed for decision in life.model.decisions):
        tx = life.database.read()
        body = tx.body(life.body)
        compare_money(life, tx, {decision.matter for decision in life.model.decisions if decision.amount})
        for problem in (*check_books(tx, body, SECRETARY), *check_spending(tx, body)):
            raise DisagreementError(problem.partition(" (")[0], "they agree", problem)


def count_outcomes(life) -> None:
    """Add each decision's final outcome to the run's coverage counts."""
    life.seen["questions about earlier business"] += life.clerk.questions_answered
    for decision in life.model.decisions:
        result = life.model.get_result(decision)
        life.seen[f"result: {life.committee.name}, {decision.channel}, {result}"] += 1
        count = life.model.get_count(decision)
        features = {
            "decided by one vote": count and count.needed and count.needed - count.in_favour in (0, 1),
            f"casting vote {decision.casting or 'lapsed'}": count and count.result == "tied" and result != "tied",
            "repeat with someone ruled out": life.model.list_decisions(decision.matter)[0] is not decision
            and {NO_PART, DEPUTY_INSTEAD} & {*life.model.get_rulings(decision.matter).values()},
            "replaced by a later decision": life.model.books.is_replaced(decision),
            "agreed in the plan, unopposed": life.model.is_unopposed_plan(decision),
            "agreed in the plan, voted on": decision.kind == PLANNED and decision.is_called,
            "signed": life.model.books.versions[decision].signed,
            "signature declined": life.model.books.versions[decision].signed is False,
            "spending from next year's budget": life.model.books.can_spend(decision)
            and life.model.books.get_commitment(decision).budget == product.BUDGETS[1].name
            and life.database.read().decision(life.ids[decision]).closed_at.date() < product.BUDGETS[1].first,
            "spending in no budget": life.model.books.can_spend(decision)
            and life.model.books.get_commitment(decision).budget is None,
            f"rescission {result}": decision.rescinds,
            f"smaller replacement {result}": decision.replaces
            and 0 < (decision.amount or 0) < (decision.replaces.amount or 0),
            "cost named after an ordinary decision was carried": result == "carried"
            and not decision.amount
            and not decision.rescinds
            and any(later.amount for later in life.model.list_replacements(decision)),
        }
        life.seen.update(f"outcome: {name}" for name, applies in features.items() if applies)
