"""The request to confirm rules that Quorate can't check, the form for one that is not met, and the answers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.editing.between_meetings import is_agreement_rule
from bot.services.record.unchecked_rules import AGREEMENT, OTHERS, select_part
from bot.text import own, own_lines, strong
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, asking_first, button, primary, section
from bot.views.components.form import question
from bot.views.decisions.interest_notes import render_interest_notes
from bot.views.decisions.layout import MAX_NAME, MAX_TITLE, Heading, Quote, compose, compose_about, join_facts
from bot.views.decisions.tallies import describe_agreement
from storage.facts.stating import Verdict

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable

    from bot.rules.schema.unchecked_slots import UncheckedForm
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.record.unchecked_rules import HeldResult
    from bot.text import Words
    from bot.views.decisions.layout import Part
    from storage.facts.stating import RuleAnswer

MET, NOT_APPLICABLE, NOT_MET = "rule.met", "rule.not-applicable", "rule.not-met"
_ANSWERS = (MET, NOT_APPLICABLE, NOT_MET)
MAX_RULE, MAX_REASON, MAX_OPTION = 1000, 500, 75


def render_rule_request(brief: DecisionBrief, words: Words) -> Message:
    """Show each waiting result with its rules. A button answers for exactly the results that are shown with it."""
    held = brief.unchecked.to_confirm
    lead = Heading(words.say("rules-asked", count=len(held)))
    if len(held) == 1:
        return compose_about(brief, words, lead, *_list_parts(brief, held[0], words))
    parts: list[Part] = []
    for result in held:
        parts += [strong(words.called(own(result.decision.title, MAX_TITLE))), *_list_parts(brief, result, words)]
    everything = primary(button(MET, words.say("button-rules-all-met"), " ".join(row.decision.id for row in held)))
    body = own(brief.body.name, MAX_NAME)
    return Message(
        compose(lead, body).text, compose(lead, body, *parts, actions("rules", _ask_first(everything, words))).blocks
    )


def render_own_rules(brief: DecisionBrief, words: Words) -> list[Block]:
    """Render the rules on this decision that wait for the reader, with their buttons."""
    held = (row for row in brief.unchecked.to_confirm if row.decision.id == brief.decision.id)
    return [block for row in held for block in _render_question(row, words)]


def _list_parts(brief: DecisionBrief, held: HeldResult, words: Words) -> list[Part]:
    decision, outcome = held.decision, held.outcome
    counts = {"for": outcome.votes_for, "against": outcome.votes_against, "abstain": outcome.abstentions}
    figures = words.say("figures-votes", **counts) if outcome.votes_for else ""
    if held.was_agreed:
        figures = describe_agreement(outcome, words)
    return [
        Quote(own_lines(decision.text, MAX_RULE, words.say("cut-here-closed"))),
        join_facts(words.money(decision.amount_pence) if decision.amount_pence else "", figures),
        render_interest_notes(brief.interest_notes, decision.id, words),
        *_render_question(held, words),
    ]


def _render_question(held: HeldResult, words: Words) -> list[Block]:
    """Ask for the reader's own agreement apart from any other rules, so that one answer can't stand for both."""
    parts = [part for part in (AGREEMENT, OTHERS) if select_part(held.rules, part)]
    return [block for part in (parts if len(parts) > 1 else [""]) for block in _render_part(held, part, words)]


def _name_part(decision: str, part: str) -> str:
    return f"{decision}~{part}" if part else decision


def read_part(value: str) -> tuple[str, str]:
    """Split the value of a button or form into what it is about and the part of the request that it answers."""
    about, _, part = value.partition("~")
    return about, part


def _render_part(held: HeldResult, part: str, words: Words) -> list[Block]:
    decision, rules = held.decision, select_part(held.rules, part)
    value, count = _name_part(decision.id, part), len(rules)
    labels = {action: words.say(f"button-{action.replace('.', '-')}", count=count) for action in _ANSWERS}
    if is_agreement := all(is_agreement_rule(rule) for rule in rules):
        labels |= {MET: words.say("button-rules-agree"), NOT_MET: words.say("button-rules-disagree")}
    met, not_applicable, not_met = (
        button(action, label, value, f"{label}: {decision.ref}") for action, label in labels.items()
    )
    return [
        section(words.say("rules-agreement"))
        if is_agreement
        else section(words.say("rules-unchecked", count=count), *(quote_rule(rule, words) for rule in rules)),
        actions(
            f"rules.{value}",
            _ask_first(primary(met), words),
            None if is_agreement else _ask_first(not_applicable, words),
            not_met,
        ),
    ]


def _ask_first(answer: Block, words: Words) -> Block:
    label = answer["text"]["text"]
    return asking_first(answer, label, words.say("rule-met-effect"), label, words.say("close-form"))


def quote_rule(rule: UncheckedForm, words: Words) -> str:
    return words.say("quoted", text=own(rule.words, MAX_RULE).removesuffix(".")) + words.cited(rule.clause)


def render_reason_form(brief: DecisionBrief, rules: tuple[UncheckedForm, ...], words: Words, part: str = "") -> Block:
    rules, about = select_part(rules, part), _name_part(brief.decision.id, part)
    if all(map(is_agreement_rule, rules)):
        reason = form.typed(question("reason", "rule-disagree-reason", words), lines=True, most=MAX_REASON)
        lead = section(strong(words.called(own(brief.decision.title, MAX_TITLE))), words.say("rule-not-met-effect"))
        return form.sheet(NOT_MET, "rule-disagree", [lead, reason], words, about=about)
    choices = [(rule.id, own(rule.words, MAX_OPTION)) for rule in rules]
    which = form.chosen(question("rule", "rule-which", words), choices)
    blocks = [
        section(strong(words.called(own(brief.decision.title, MAX_TITLE))), words.say("rule-not-met-effect")),
        which if len(rules) > 1 else section(quote_rule(rules[0], words)),
        form.typed(question("reason", "rule-reason", words), lines=True, most=MAX_REASON),
    ]
    return form.sheet(NOT_MET, "rule-not-met", blocks, words, about=about)


def describe_answers(
    answers: Iterable[RuleAnswer], terms: Terms, name: Callable[[str], str], words: Words
) -> list[str]:
    """Say who confirmed what. `name` gives a person's name or mention."""
    rules = {rule.id: rule for rule in terms.unchecked}
    sentences = []
    for answer in answers:
        rule = quote_rule(rules[answer.rule], words)
        agreement = "disagreed" if answer.verdict is Verdict.NOT_MET else "agreed"
        verdict = agreement if is_agreement_rule(rules[answer.rule]) else answer.verdict
        sentences.append(words.say(f"rule-answer-{verdict}", who=name(answer.person), rule=rule))
        if answer.verdict is Verdict.NOT_MET and answer.reason:
            sentences.append(words.say("rule-answer-reason", reason=own(answer.reason, MAX_REASON).removesuffix(".")))
    return sentences
