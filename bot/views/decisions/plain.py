"""Render the explanation of a decision as plain text, for the terminal and for files."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.text import Words, clean, plainly
from bot.views.components.clauses import clauses
from bot.views.decisions.card import history
from bot.views.decisions.conflicts import declared, declared_line
from bot.views.decisions.funding import left_after
from bot.views.decisions.money import money_line, money_said
from bot.views.decisions.presence import did_not_answer, not_there
from bot.views.decisions.result import choices, readings, reasons, uncounted
from bot.views.decisions.rule import carries
from bot.views.decisions.status import describe_status
from bot.views.decisions.tallies import tally
from bot.views.decisions.wording import following, headings, kind, quorum_so_far, until, withdrawn

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.explanation import Explanation


def explanation_lines(explanation: Explanation, words: Words) -> list[str]:
    """Return plain lines giving the proposal, its result and reasons, and whether a replay agrees."""
    words = words.in_currency(explanation.brief.terms.currency)
    brief = explanation.brief
    lines = [headings(brief, words), f"{kind(brief, words)}.", "", *_indent(brief.decision.text), ""]
    lines += _describe_open(brief, words) if explanation.outcome is None else _describe_closed(explanation, words)
    return [plainly(line, names=brief.names) for line in lines]


def _describe_open(brief: DecisionBrief, words: Words) -> list[str]:
    if brief.decision.current_state == "withdrawn":
        return [withdrawn(brief, words)]
    deadline = (
        words.moment(brief.decision.closes_at, brief.decision.zone) if brief.decision.closes_at else until(brief, words)
    )
    return [
        f"{words.say('card-carries-label')} {carries(brief, words)}",
        quorum_so_far(brief, words),
        *filter(None, [money_line(brief, words), declared_line(brief, words)]),
        words.say("card-call-vote-by" if brief.needs_no_vote else "told-appointed-vote", moment=deadline),
    ]


def _describe_closed(explanation: Explanation, words: Words) -> list[str]:
    brief, outcome = explanation.brief, explanation.outcome
    if outcome is None:
        return []
    status = replace(brief, outcome=outcome).status
    output = [describe_status(status, words, in_record=True), *history(brief, words), ""]
    sections = (
        ("result-why", [*filter(None, [tally(brief, outcome, words)]), *reasons(brief, outcome, words)]),
        ("rule-spending", [*filter(None, [money_said(brief, words)])]),
        ("column-budget", [*filter(None, [left_after(brief, words)])]),
        ("decided-votes", choices(brief, words)),
        ("result-declared", declared(brief, words)),
        ("result-uncounted", uncounted(brief, outcome, words)),
        ("column-silent", did_not_answer(brief, words)),
        ("attendance-absent", not_there(brief, words)),
        ("result-next", list(following(brief, outcome, words))),
        ("explained-clauses", clauses(brief, outcome, words)),
        ("explained-readings", readings(brief, outcome, words)),
    )
    for key, lines in sections:
        if lines:
            output += [words.say(key), *(f"  - {line}" for line in lines), ""]
    agrees = "replay-agrees" if explanation.announced_equals_replay else "replay-differs"
    return [*output, words.say(agrees)]


def _indent(text: str) -> list[str]:
    return [f"  {line}" for line in clean(text).split("\n")]
