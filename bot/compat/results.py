"""Old calls into the views of a result."""

from __future__ import annotations

from dataclasses import replace

from bot.rules.facts.findings import Outcome
from bot.services.read_models.decision import DecisionBrief
from bot.text import Words, own
from bot.views.components.blocks import Block, Message
from bot.views.decisions.layout import Quote, compose, get_cost
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.status import get_headline, label_status
from bot.views.decisions.titles import by_names
from bot.views.votes.decided import render_proposal, render_sections

MAX_TITLE_LENGTH = 90
SAID_ALREADY = frozenset({"inquorate", "recusals", "quorum-office"})


def first_line(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Return the headline, title and cost on one line."""
    line = words.say("colon", label=get_headline(brief, outcome, words).text, said=own(brief.title, MAX_TITLE_LENGTH))
    return ", ".join(filter(None, (line, get_cost(brief, words))))


def parts(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[Block]:
    return render_sections(brief, outcome, words)


def to_agree(brief: DecisionBrief, words: Words) -> str:
    """Say whose organisations have yet to agree."""
    if brief.outcome is None:
        return ""
    return NextSteps(brief, brief.outcome, words, in_document=True).describe_approvals()


def whole_text(brief: DecisionBrief, words: Words) -> list[Block]:
    return render_proposal(brief, words)


def veto_open(brief: DecisionBrief, words: Words) -> str:
    """Say who can still veto the decision, and until when."""
    until = brief.periods.veto_until
    if until is None or not brief.signatories:
        return ""
    who = by_names(brief, brief.signatories, words, of_choices=True)
    return words.say("step-veto", who=who, moment=words.deadline(until, brief.zone))


def quoting(before: str, text: str, after: str, *rows: Block) -> Message:
    return compose(before, "", Quote(text), after, *rows)


def ending(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Describe a decision's result and what it still awaits."""
    return label_status(replace(brief, outcome=outcome).status, words)


def short_ending(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Return a decision's result as a short heading."""
    return get_headline(brief, outcome, words).text
