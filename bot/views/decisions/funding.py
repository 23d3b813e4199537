"""Describe and ask about a decision's funding: its budget, the remaining balance and project details."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from bot.rules.facts.findings import Result
from bot.services.briefs.decision import DecisionBrief
from bot.services.ledger.budgets import Balance, BudgetBrief, FundingBrief
from bot.services.ledger.spending import Coverage, MoveBrief, SpendingStatus, has_choice
from bot.services.results.status import SUPERSEDED, State
from bot.text import Words, own, own_lines, person
from bot.views.components import form
from bot.views.components.blocks import Block, context
from bot.views.components.form import Field, question
from storage.facts import Budget

NAME, PROJECT = 100, 500
NO_BUDGET = "-"
"""The value that the form submits when no budget pays for the decision."""

BALANCE = "balance."
"""Starts the block ID of a form's line about the only budget on offer."""


def paid_from(funding: FundingBrief | None, pence: int | None, words: Words) -> list[str]:
    """Describe a decision's budget, its balance before this spending, and any project details.

    Spending more than the balance is reported, but not prevented.
    """
    if funding is None:
        return []
    lines = []
    if funding.left is not None:
        facts = {"budget": own(funding.name, NAME), "left": words.money(max(funding.left, 0))}
        over = (pence or 0) - funding.left
        key = "card-budget-over" if over > 0 else "card-budget"
        key = "card-budget-overspent" if funding.left < 0 else key
        lines.append(qualify(words.say(key, over=words.money(max(over, 0)), **facts), funding.coverage, words))
    lines += [describe_move(move, words) for move in funding.moves]
    if funding.project:
        lines.append(words.say("card-project", project=own_lines(funding.project, PROJECT)))
    return lines


def left_after(brief: DecisionBrief, words: Words) -> str:
    """Give the budget's balance just after a carried decision. Return "" if it is not in force or has no budget."""
    funding, outcome = brief.funding, brief.outcome
    if funding is None or funding.after is None or outcome is None or outcome.result is not Result.CARRIED:
        return ""
    if brief.status.state in (State.DECLINED, *SUPERSEDED):
        return ""
    amount, key = words.money(abs(funding.after)), "result-budget-over" if funding.after < 0 else "result-budget"
    balance = words.say(key, budget=own(funding.name, NAME), left=amount, over=amount)
    return qualify(words.say("balance-then", balance=balance), funding.coverage_after, words)


def describe_balance(balance: Balance | None, words: Words) -> str:
    """Say what a decision would leave in its budget today, or how far the budget would be overspent."""
    if balance is None:
        return ""
    amount = words.in_currency(balance.currency).money(abs(balance.left))
    key = "balance-overspent" if balance.left < 0 else "balance-left"
    return qualify(words.say(key, budget=own(balance.name, NAME), left=amount, over=amount), balance.coverage, words)


def left_of(budgets: Iterable[BudgetBrief], words: Words) -> list[str]:
    """Say what is left of each budget, or how far it is overspent."""
    return [_describe_overspent(brief, words) if brief.left < 0 else describe_left(brief, words) for brief in budgets]


def describe_left(brief: BudgetBrief, words: Words) -> str:
    """Give a budget's balance, which can be negative, and say whether it counts confidential spending."""
    return qualify(words.say("budget-left", **facts_of(brief, words)), brief.coverage, words)


def _describe_overspent(brief: BudgetBrief, words: Words) -> str:
    over = words.in_currency(brief.currency).money(-brief.left)
    return qualify(words.say("budget-overspent", budget=own(brief.budget.name, NAME), over=over), brief.coverage, words)


def list_balances(budgets: Sequence[BudgetBrief], words: Words) -> list[str]:
    """Say what is left of each budget, and then how much spending is in none of them."""
    return [*left_of(budgets, words), *_note_unbudgeted(budgets, words)]


def _note_unbudgeted(budgets: Iterable[BudgetBrief], words: Words) -> list[str]:
    """The budgets may be those of several committees, so each currency has its own total."""
    claims = {(brief.currency, claim.decision.id, claim.pence) for brief in budgets for claim in brief.unbudgeted}
    totals: Counter[str] = Counter()
    for currency, _, pence in sorted(claims):
        totals[currency] += pence
    return [line for code, pence in totals.items() for line in describe_unbudgeted(pence, words.in_currency(code))]


def qualify(sentence: str, coverage: Coverage, words: Words) -> str:
    """Add a note to a sentence about a balance, if confidential spending affects that balance."""
    if coverage is Coverage.COMPLETE:
        return sentence
    return words.say("pair", first=sentence, second=words.say(f"balance-{coverage}"))


def describe_unbudgeted(pence: int, words: Words) -> list[str]:
    """Return the note on spending that is in no budget, if there is any."""
    return [words.say("balances-no-budget", amount=words.money(pence))] if pence else []


def describe_disputed(pence: int, words: Words) -> list[str]:
    """Return the note on spending that a total includes although it is disputed, if there is any."""
    return [words.say("log-includes-disputed", amount=words.money(pence))] if pence else []


def describe_coverage(budgets: Iterable[BudgetBrief], words: Words) -> list[str]:
    """Return the notes that go with a table or list of balances."""
    coverages = {brief.coverage for brief in budgets} - {Coverage.COMPLETE}
    return [words.say(f"balances-{coverage}") for coverage in Coverage if coverage in coverages]


def facts_of(one: BudgetBrief, words: Words) -> dict[str, str]:
    """Return a budget's name and formatted amounts as message arguments. The balance can be negative."""
    words = words.in_currency(one.currency)
    return {
        "budget": own(one.budget.name, NAME),
        "left": _format_balance(one.left, words),
        "sign": "over" if one.left < 0 else "left",
        "over": words.money(max(-one.left, 0)),
        "amount": words.money(one.amount),
        "decided": words.money(one.decided),
    }


def _format_balance(pence: int, words: Words) -> str:
    return words.money(pence) if pence >= 0 else words.say("budget-below", amount=words.money(-pence))


def asked(
    budgets: Sequence[BudgetBrief], words: Words, typed: Mapping[str, str], *, optional: bool, preset: str = ""
) -> list[Block]:
    """Render the field that asks which budget pays. If there is no choice, show the only budget's balance instead."""
    if not _is_asked([brief.budget for brief in budgets], preset):
        lines = enumerate(list_balances(budgets, words))
        return [{**context(line), "block_id": f"{BALANCE}{number}"} for number, line in lines]
    choices = [(brief.budget.id, words.say("budget-choice", **facts_of(brief, words))) for brief in budgets]
    field = Field(name="budget", label=words.say("budget-which"), optional=optional)
    choices.append((NO_BUDGET, words.say("open-budget-none")))
    entered = typed["budget"] if typed.get("budget") in dict(choices) else preset
    choices.sort(key=lambda choice: choice[0] != preset)  # Slack applies a new preset only if the options change.
    return [
        form.chosen(field, choices, entered=entered),
        *map(context, (*describe_coverage(budgets, words), *_note_unbudgeted(budgets, words))),
    ]


def is_budget_preset(view: Mapping[str, Any], chosen: str) -> bool:
    """Return whether an open form's budget is the first on its list, which is where `asked` puts the preset."""
    menus = (block["element"] for block in view.get("blocks", ()) if block.get("block_id") == "budget")
    return any(menu["options"][0]["value"] == chosen for menu in menus)


def ask_budget(budgets: Sequence[Budget], words: Words, preset: str = "") -> list[Block]:
    """Ask a member which budget pays the amount that they name, if there is a choice."""
    if not _is_asked(budgets, preset):
        return []
    choices = [*((budget.id, own(budget.name, NAME)) for budget in budgets), (NO_BUDGET, words.say("open-budget-none"))]
    field = Field(name="budget", label=words.say("budget-which"))
    return [form.chosen(field, choices, entered=preset or budgets[0].id)]


def _is_asked(budgets: Sequence[Budget], preset: str) -> bool:
    return has_choice(budgets, preset) if preset else len(budgets) > 1


def describe_move(move: MoveBrief, words: Words) -> str:
    """Say who moved a decision's spending, between which budgets, when and why."""
    key = (
        "spending-move-line"
        if move.was and move.budget
        else "spending-move-line.in"
        if move.budget
        else "spending-move-line.out"
    )
    was, budget = (own(entry.name, NAME) if entry else "" for entry in (move.was, move.budget))
    who, reason = person(move.moved_by), own(move.reason, PROJECT)
    return words.say(key, who=who, was=was, budget=budget, day=words.past(move.on), reason=reason)


def describe_status(status: SpendingStatus | None, words: Words) -> str:
    """Say that the signatory declined, and how much was already committed. Return "" if neither applies."""
    if status is None:
        return ""
    sentences = [words.say("money-declined")] if status.declined else []
    if status.is_unauthorised:
        sentences.append(words.say("money-unauthorised"))
    if status.replaced_ref:
        sentences.append(words.say("committed-replaced", ref=status.replaced_ref))
    if status.needs_amount and status.committed is None:
        sentences.append(words.say("committed-unknown"))
    elif status.needs_amount:
        sentences.append(words.say("committed-known", amount=words.money(status.committed or 0)))
    return " ".join(sentences)


def list_answers(status: SpendingStatus | None, words: Words) -> list[str]:
    """List the amounts that were recorded as already committed under any version of a proposal, oldest first."""
    answers = status.answers if status else ()
    return [
        words.say(
            "committed-answer" if answer is answers[-1] else "committed-answer.replaced",
            amount=words.money(answer.pence),
            ref=answer.ref,
        )
        for answer in answers
    ]


def add_status(text: str, status: SpendingStatus | None, words: Words) -> str:
    """Follow a result, which has no full stop, with what `describe_status` says."""
    detail = describe_status(status, words)
    return words.say("pair", first=words.say("full-stop", sentence=text), second=detail) if detail else text


def add_amounts(text: str, status: SpendingStatus | None, words: Words) -> str:
    """Follow a decision's status with only what the ledger adds to it, which is the money already spent."""
    return add_status(text, status and replace(status, declined=False, is_unauthorised=False), words)


def project(words: Words, typed: Mapping[str, str]) -> Block:
    """Render the optional field for how a project is evaluated and how its money is governed."""
    field = question("project", "open-project", words, optional=True)
    return form.typed(field, entered=typed.get("project", ""), lines=True, most=PROJECT)
