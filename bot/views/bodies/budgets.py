"""Show a committee's budgets and balances, with the forms that change them or move spending between them."""

from collections.abc import Mapping, Sequence
from datetime import date

from bot.services.checks.fields import REASON_LIMIT
from bot.services.decisions.budgets import BudgetEntered, BudgetsBrief, Movable, SpendingMoved
from bot.services.ledger.budgets import BudgetBrief
from bot.services.ledger.spending import Commitment, MoveBrief
from bot.text import Words, own, person
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    bullets,
    button,
    context,
    header,
    message,
    paragraph,
    rich,
)
from bot.views.components.documents import file_button
from bot.views.components.form import Check, Field, question
from bot.views.components.labels import marked
from bot.views.components.message_parts import renders, text_of
from bot.views.decisions.funding import (
    NO_BUDGET,
    describe_coverage,
    describe_move,
    describe_unbudgeted,
    facts_of,
    qualify,
)
from bot.views.decisions.status import describe_status
from storage.facts import Decision

NAME, SOURCE, AMOUNT = 150, 150, 30
MAX_BODIES, MAX_USED, MAX_MOVES = 6, 10, 3

MAX_NAME, MAX_TITLE = 75, 34


def budgets(briefs: Sequence[BudgetsBrief], words: Words) -> Message:
    """Render each body's budgets with their balances, their latest spending decisions and buttons."""
    lines: list[str] = []
    blocks: list[Block] = []
    for at, brief in enumerate(briefs[:MAX_BODIES]):
        words = words.in_currency(brief.terms.currency)
        title = words.say("budgets-title", body=own(brief.body.name, 100))
        blocks.append(header(title))
        lines.append(title)
        if brief.has_older or not brief.budgets:
            lines.append(words.say("budgets-older" if brief.has_older else "budgets-none"))
            blocks.append(rich(paragraph(lines[-1])))
        for balance in brief.budgets:
            moves = [move for move in brief.moves if balance.budget in (move.was, move.budget)]
            details = [
                *describe_coverage([balance], words),
                _describe_period(balance, words),
                *_list_changes(balance, words),
                *_list_spending(balance, words),
                *_list_moves(moves, words),
            ]
            summed = words.say("budget-sum", **facts_of(balance, words))
            blocks.append(rich(paragraph(summed, bold=True), bullets(details)))
            named = (*balance.used, *(move.decision for move in moves))
            is_public = all(decision.confidential is None for decision in named)
            lines += [summed, *details] if is_public else []
        blocks += [*map(context, describe_unbudgeted(brief.unbudgeted, words)), _render_buttons(brief, at, words)]
    if not briefs:
        lines.append(words.say("budgets-nowhere"))
        blocks.append(rich(paragraph(lines[-1])))
    return message(lines, blocks, rest=words.say("cut-list"))


def _render_buttons(brief: BudgetsBrief, at: int, words: Words) -> Block:
    """Render the button that downloads the financial log and, if permitted, those that add or change a budget."""
    enter = button("budget.enter", words.say("button-budget"), brief.body.id) if brief.may_enter else None
    may_change = brief.may_enter and brief.budgets
    change = button("budget.change", words.say("button-budget-change"), brief.body.id) if may_change else None
    move = button("budget.move", words.say("button-budget-move"), brief.body.id) if may_change else None
    return actions(f"budgets.{at}", enter, change, move, file_button("log", f"={brief.body.id}", words))


def _describe_period(brief: BudgetBrief, words: Words) -> str:
    facts = {"begins": words.plain_day(brief.budget.begins), "ends": words.plain_day(brief.budget.ends)}
    source = own(brief.budget.source, SOURCE)
    amount = words.money(brief.budget.amount_pence)
    line = words.say("budget-period", amount=amount, source=source, who=person(brief.budget.entered_by), **facts)
    return marked(line, brief.budget.earlier, words)


def _list_changes(brief: BudgetBrief, words: Words) -> list[str]:
    return [
        words.say("budget-before", amount=words.money(-change.amount_pence))
        if change.earlier
        else words.say(
            "budget-more" if change.amount_pence > 0 else "budget-less",
            amount=words.money(abs(change.amount_pence)),
            name=own(change.name, NAME),
            source=own(change.source, SOURCE),
            who=person(change.entered_by),
        )
        for change in brief.changes
    ]


def _list_spending(brief: BudgetBrief, words: Words) -> list[str]:
    """List the latest decisions that drew on a budget, newest first, and say how many more there are."""
    newest = brief.used[::-1][:MAX_USED]
    lines = [_describe_spending(brief, used, words) for used in newest]
    hidden = len(brief.used) - len(newest)
    return [*lines, words.say("budget-used-more", count=hidden)] if hidden else lines


def _describe_spending(brief: BudgetBrief, used: Decision, words: Words) -> str:
    facts = {"ref": used.ref, "title": own(used.title, NAME), "amount": words.money(used.amount_pence or 0)}
    if used.id in brief.reduced_to:
        line = words.say("budget-used-reduced", cost=words.money(brief.reduced_to[used.id]), **facts)
    else:
        line = words.say("budget-used", state=str(brief.states.get(used.id, "")), **facts)
    status = brief.statuses.get(used.id)
    if status is None or status.is_final:
        return line
    return words.say("pair", first=words.say("full-stop", sentence=line), second=describe_status(status, words))


def _list_moves(moves: Sequence[MoveBrief], words: Words) -> list[str]:
    """List the latest moves into or out of a budget, newest first, and say how many more there are."""
    lines = [
        words.say(
            "spending-move-about",
            title=own(move.decision.title, NAME),
            ref=move.decision.ref,
            move=describe_move(move, words),
        )
        for move in moves[::-1][:MAX_MOVES]
    ]
    return [*lines, words.say("spending-move-more", count=len(moves) - MAX_MOVES)] if len(moves) > MAX_MOVES else lines


def entering(brief: BudgetsBrief, words: Words) -> Block:
    """Render the form that adds a new budget."""
    words = words.in_currency(brief.terms.currency)
    fields = [
        form.typed(question("name", "budget-name", words), most=NAME),
        form.typed(question("source", "budget-source", words), most=SOURCE),
        form.typed(question("amount", "budget-amount", words), most=AMOUNT),
        form.day(Field(name="begins", label=words.say("budget-begins"))),
        form.day(Field(name="ends", label=words.say("budget-ends"))),
    ]
    intro = context(words.say("budget-intro", body=own(brief.body.name, 100)))
    return form.sheet("budget.enter", "budget", [intro, *fields], words, about=brief.body.id)


def describe_check(budget: BudgetEntered, period: Sequence[date], words: Words) -> Check:
    """Describe a new budget. Its dates are written in full, because the likeliest slip is the year."""
    words = words.in_currency(budget.currency)
    first, last = map(words.plain_day, period)
    summary = words.say("check-budget", amount=words.money(budget.left_pence), begins=first, ends=last)
    return Check("budget", (own(budget.name, NAME), summary, words.say("check-budget.final")))


def changing(brief: BudgetsBrief, words: Words) -> Block:
    """Render the form that increases or reduces a budget."""
    words = words.in_currency(brief.terms.currency)
    choices = [(balance.budget.id, words.say("budget-choice", **facts_of(balance, words))) for balance in brief.budgets]
    only = choices[0][0] if len(choices) == 1 else ""
    ways = [(way, words.say(f"budget-way-{way}"), "") for way in ("more", "less")]
    fields = [
        form.chosen(Field(name="adds_to", label=words.say("budget-which")), choices, entered=only),
        *map(context, describe_coverage(brief.budgets, words)),
        form.picked(Field(name="way", label=words.say("budget-way")), ways, entered="more"),
        form.typed(question("amount", "budget-amount", words), most=AMOUNT),
        form.typed(question("name", "budget-why", words), most=NAME),
        form.typed(question("source", "budget-source", words), most=SOURCE),
    ]
    return form.sheet("budget.change", "budget-change", fields, words, about=brief.body.id)


def entered(answer: BudgetEntered, words: Words) -> str:
    """Return the confirmation that a budget entry was recorded, with the new balance."""
    words = words.in_currency(answer.currency)
    amount = words.money(abs(answer.left_pence))
    key = "budget-entered-over" if answer.left_pence < 0 else "budget-entered"
    return qualify(words.say(key, budget=own(answer.name, NAME), left=amount, over=amount), answer.coverage, words)


@renders("balances-changed")
def render_changed_balances(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    """Tell the secretary which decisions count differently since an upgrade, and why."""
    lead = words.say("balances-changed", body=own(text_of(data, "body_name"), 100))
    changes = data.get("changes")
    lines = [
        words.say(
            "balance-changed",
            cause=cause,
            ref=words.say("balance-changed-in", ref=ref, budget=own(budget, NAME)) if budget else ref,
        )
        for ref, budget, cause in (changes if isinstance(changes, list) else ())
    ]
    return message([lead], [rich(paragraph(line)) for line in (lead, *lines)], rest=words.say("cut-list"))


def render_form(movable: Movable, words: Words) -> Block:
    """Render the form. Spending that is in no budget is listed first, because it is the likeliest to be moved."""
    words = words.in_currency(movable.currency)
    if not movable.commitments:
        return pages.page(words, "budget-move", [words.say("spending-move-nothing")])
    commitments = sorted(movable.commitments, key=lambda commitment: bool(commitment.budget))
    choices = [(commitment.decision.id, _label(commitment, words)) for commitment in commitments]
    budgets = [(budget.id, own(budget.name, MAX_NAME)) for budget in movable.budgets]
    only = choices[0][0] if len(choices) == 1 else ""
    fields = [
        form.chosen(question("decision", "spending-move-which", words), choices, entered=only),
        form.chosen(
            Field(name="budget", label=words.say("spending-move-to")),
            [*budgets, (NO_BUDGET, words.say("spending-move-none"))],
        ),
        form.typed(question("reason", "spending-move-reason", words), lines=True, most=REASON_LIMIT),
    ]
    return form.sheet("budget.move", "budget-move", fields, words, about=movable.body.id)


def _label(commitment: Commitment, words: Words) -> str:
    decision = commitment.decision
    facts = {"title": own(decision.title, MAX_TITLE), "amount": words.money(commitment.pence), "ref": decision.ref}
    return words.say("spending-move-choice" if commitment.budget else "spending-move-choice.unbudgeted", **facts)


def confirm(moved: SpendingMoved, words: Words) -> str:
    return words.say(
        "spending-move-done" if moved.name else "spending-move-done.none",
        ref=moved.ref,
        budget=own(moved.name, MAX_NAME),
    )
