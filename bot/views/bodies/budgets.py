"""A body's budgets: what was given, decided on and left; and the forms in which they are entered and changed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, own, person
from bot.views.components import form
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
from bot.views.components.earlier import marked
from bot.views.components.files import file_button
from bot.views.components.form import Field, question
from bot.views.decisions.funding import describe_coverage, describe_unbudgeted, facts_of, qualify

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.decisions.budgets import BudgetEntered, BudgetsBrief
    from bot.services.record.budgets import BudgetBrief

NAME, SOURCE, AMOUNT = 150, 150, 30
MAX_BODIES, MAX_USED = 6, 10


def budgets(briefs: Sequence[BudgetsBrief], words: Words) -> Message:
    """Each body with its budgets, the newest decisions on each, and buttons for those in charge."""
    lines: list[str] = []
    blocks: list[Block] = []
    for at, brief in enumerate(briefs[:MAX_BODIES]):
        title = words.say("budgets-title", body=own(brief.body.name, 100))
        blocks.append(header(title))
        lines.append(title)
        if not brief.budgets:
            lines.append(words.say("budgets-none"))
            blocks.append(rich(paragraph(lines[-1])))
        for one in brief.budgets:
            told = [*describe_coverage([one], words), _period(one, words), *_changes(one, words), *_used(one, words)]
            summed = words.say("budget-sum", **facts_of(one, words))
            blocks.append(rich(paragraph(summed, bold=True), bullets(told)))
            is_public = all(decision.confidential is None for decision in one.used)
            lines += [summed, *told] if is_public else []
        blocks += [*map(context, describe_unbudgeted(brief.unbudgeted, words)), _buttons(brief, at, words)]
    if not briefs:
        lines.append(words.say("budgets-nowhere"))
        blocks.append(rich(paragraph(lines[-1])))
    return message(lines, blocks, rest=words.say("cut-list"))


def _buttons(brief: BudgetsBrief, at: int, words: Words) -> Block:
    """The log as a file; for those in charge, to enter one and to change one."""
    enter = button("budget.enter", words.say("button-budget"), brief.body.id) if brief.may_enter else None
    may_change = brief.may_enter and brief.budgets
    change = button("budget.change", words.say("button-budget-change"), brief.body.id) if may_change else None
    return actions(f"budgets.{at}", enter, change, file_button("log", f"={brief.body.id}", words))


def _period(one: BudgetBrief, words: Words) -> str:
    facts = {"begins": words.past(one.budget.begins), "ends": words.past(one.budget.ends)}
    source = own(one.budget.source, SOURCE)
    given = words.money(one.budget.amount_pence)
    said = words.say("budget-period", amount=given, source=source, who=person(one.budget.entered_by), **facts)
    return marked(said, one.budget.earlier, words)


def _changes(one: BudgetBrief, words: Words) -> list[str]:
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
        for change in one.changes
    ]


def _used(one: BudgetBrief, words: Words) -> list[str]:
    """The newest decisions first; that there are more is said."""
    newest = one.used[::-1][:MAX_USED]
    keys = dict.fromkeys(one.refused, "budget-used-refused") | dict.fromkeys(one.replaced, "budget-used-replaced")
    said = [
        words.say(
            keys.get(used.id, "budget-used"),
            ref=used.ref,
            title=own(used.title, NAME),
            amount=words.money(used.amount_pence or 0),
        )
        for used in newest
    ]
    more = len(one.used) - len(newest)
    return [*said, words.say("budget-used-more", count=more)] if more else said


def entering(brief: BudgetsBrief, words: Words) -> Block:
    """A new budget."""
    fields = [
        form.typed(question("name", "budget-name", words), most=NAME),
        form.typed(question("source", "budget-source", words), most=SOURCE),
        form.typed(question("amount", "budget-amount", words), most=AMOUNT),
        form.day(Field(name="begins", label=words.say("budget-begins"))),
        form.day(Field(name="ends", label=words.say("budget-ends"))),
    ]
    intro = context(words.say("budget-intro", body=own(brief.body.name, 100)))
    return form.sheet("budget.enter", "budget", [intro, *fields], words, about=brief.body.id)


def changing(brief: BudgetsBrief, words: Words) -> Block:
    """More of a budget, or less."""
    there = [(one.budget.id, words.say("budget-choice", **facts_of(one, words))) for one in brief.budgets]
    only = there[0][0] if len(there) == 1 else ""
    ways = [(way, words.say(f"budget-way-{way}"), "") for way in ("more", "less")]
    fields = [
        form.chosen(Field(name="adds_to", label=words.say("budget-which")), there, entered=only),
        *map(context, describe_coverage(brief.budgets, words)),
        form.picked(Field(name="way", label=words.say("budget-way")), ways, entered="more"),
        form.typed(question("amount", "budget-amount", words), most=AMOUNT),
        form.typed(question("name", "budget-why", words), most=NAME),
        form.typed(question("source", "budget-source", words), most=SOURCE),
    ]
    return form.sheet("budget.change", "budget-change", fields, words, about=brief.body.id)


def entered(answer: BudgetEntered, words: Words) -> str:
    """What was recorded, and what is left now."""
    left = words.money(abs(answer.left_pence))
    said = left if answer.left_pence >= 0 else words.say("budget-below", amount=left)
    return qualify(words.say("budget-entered", budget=own(answer.name, NAME), left=said), answer.coverage, words)
