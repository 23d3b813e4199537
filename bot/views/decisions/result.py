"""A vote's result message, and the reasons and votes behind it as lines for screens and documents."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.text import Words, body_words, holder_of, own, own_lines
from bot.views.components.blocks import (
    Message,
    actions,
)
from bot.views.decisions import buttons
from bot.views.decisions.consensus import to_next_agenda, to_open_again
from bot.views.decisions.details import kept
from bot.views.decisions.layout import Quote, compose_about, get_cost
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.status import find_status, get_headline, has_casting_vote, is_declined
from bot.views.decisions.tallies import describe_figures
from bot.views.decisions.ties import explain_tie, is_unmet_reason, word_tie_reason
from bot.views.decisions.timeline import list_completed_steps

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.rules.facts.findings import Finding, Outcome
    from bot.services.read_models.decision import DecisionBrief, SeatBrief

TEXT = 1900
CHOICES = ("for", "against", "abstain")
SAYS_SO = frozenset({"inquorate", "no-vote-for", "ratification", "signature-declined", "veto", "channel-not-allowed"})
"""Findings whose own sentence says that it failed: "not met" before them would say it twice."""

HEADS = "quorum-heads"


def result(brief: DecisionBrief, words: Words) -> Message:
    """Render the result for the channel or one person. It is posted once, and updated as each step is completed."""
    outcome = brief.outcome
    if outcome is None:
        return compose_about(brief, words, words.say("result-not-yet"))
    words, headline = words.naming(brief.held), get_headline(brief, outcome, words)
    row = [buttons.how_decided(brief, words)]
    if brief.withheld:
        return compose_about(brief, words, headline, kept(brief, words), actions("explain", *row))
    further = (*to_next_agenda(brief, words), *to_open_again(brief, words))
    row += [button for block in further for button in block["elements"]]
    has_no_card = brief.room is not None and brief.room.agreed
    return compose_about(
        brief,
        words,
        headline,
        Quote(own_lines(brief.text, TEXT, words.say("cut-here-closed")) if has_no_card else ""),
        *list_notes(brief, outcome, words),
        *NextSteps(brief, outcome, words).list_lines(),
        *([] if is_declined(brief, outcome) else list_completed_steps(brief, words)),
        actions("explain", *row),
        facts=[get_cost(brief, words), describe_figures(brief, outcome, words)],
    )


def list_notes(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """Give the reason for a result that the headline and figures do not account for."""
    if has_casting_vote(outcome) and find_status(brief, outcome) != "casting-vote":
        return [words.say("result-on-casting-vote", **body_words(brief.terms))]
    is_short = outcome.present is not None and outcome.quorum is not None and outcome.present < outcome.quorum
    has_enough = outcome.needed is not None and outcome.votes_for >= outcome.needed
    if (outcome.result is Result.INQUORATE and not is_short) or (outcome.result is Result.LOST and has_enough):
        unmet = (finding for finding in list_reasons(brief, outcome) if is_unmet_reason(finding))
        return [_ruled_out(finding, brief, words) or words.finding(finding, brief.terms) for finding in unmet][:1]
    return []


def reasons(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """Word what each rule found."""
    return [describe_reason(finding, brief, words) for finding in list_reasons(brief, outcome)]


def list_reasons(brief: DecisionBrief, outcome: Outcome) -> list[Finding]:
    """List the findings in the order they were applied. If it was not carried, those that failed come first."""
    findings = told_once([part for finding in explain_tie(brief.terms, outcome) for part in _by_reason(finding, brief)])
    if outcome.result is not Result.CARRIED:
        findings.sort(key=lambda finding: not is_unmet_reason(finding))
    return findings


def describe_reason(finding: Finding, brief: DecisionBrief, words: Words) -> str:
    line = _ruled_out(finding, brief, words) or words.finding(finding, brief.terms, marked=True)
    if finding.code == "consensus" and brief.dispute is not None and brief.dispute.denials:
        line = words.say("as-recorded", said=line)
    is_unmet = finding.met is False and finding.code not in SAYS_SO
    return word_tie_reason(finding, line, words) or (words.say("not-met", said=line) if is_unmet else line)


def _by_reason(finding: Finding, brief: DecisionBrief) -> list[Finding]:
    """Votes that were not counted, apart where it was the member who said that they had not sent whoever cast them."""
    strangers = tuple(one.seat for one in brief.seats if one.not_counted == "not-sent" and one.seat in _seats(finding))
    if finding.code != "not-counted" or not strangers:
        return [finding]
    others = tuple(seat for seat in _seats(finding) if seat not in strangers)
    parts = ((strangers, "not-sent"), (others, finding.facts["why"]))
    return [replace(finding, facts={**finding.facts, "seats": seats, "why": why}) for seats, why in parts if seats]


def _ruled_out(finding: Finding, brief: DecisionBrief, words: Words) -> str:
    """That the holder of an office without which there is no quorum could not take part, and nobody else for them."""
    out = {
        seat.seat: holder_of(brief.terms, seat.seat, words)
        for seat in brief.seats
        if seat.recused and not seat.awaits_alternate
    }
    offices = _seats(finding)
    if finding.code != "quorum-office" or finding.met is not False or not offices or not out.keys() >= set(offices):
        return ""
    seats = words.listing((out[seat] for seat in offices), of_choices=True)
    return words.say("result-office-out", seats=seats, cited=words.cited(finding.clause), **body_words(brief.terms))


def told_once(findings: Sequence[Finding]) -> list[Finding]:
    """The findings without a bare number of the terms that only confirms a share: the same heads, the same line.

    What two clauses say alike, one after the other, is one line with both clauses.
    """
    findings = _without_the_lesser(findings)
    sums = {_heads(one) for one in findings if one.facts.get("share")}
    told: list[Finding] = []
    for one in findings:
        if not one.facts.get("share") and _heads(one) in sums:
            continue
        if told and _alike(told[-1], one):
            one = replace(one, clause=f"{told.pop().clause}, {one.clause}")  # noqa: PLW2901 - the two become one
        told.append(one)
    return told


def _without_the_lesser(findings: Sequence[Finding]) -> list[Finding]:
    """Where more heads are needed to decide than to meet, the number to meet says nothing of the decision.

    What the terms accept instead of a quorum is another matter, and comes after it.
    """
    instead = next((at for at, one in enumerate(findings) if one.code == "quorum-fallback"), len(findings))
    heads = [int(str(one.facts["needed"])) for one in findings[:instead] if one.code == HEADS]
    return [
        one
        for at, one in enumerate(findings)
        if at >= instead or one.code != HEADS or one.facts["needed"] == max(heads)
    ]


def _alike(one: Finding, other: Finding) -> bool:
    """Whether two clauses say the same."""
    same = (one.code, one.met, one.facts) == (other.code, other.met, other.facts)
    return same and bool(one.clause and other.clause) and one.clause != other.clause


def _heads(finding: Finding) -> tuple[object, ...]:
    facts = finding.facts
    return (finding.code, finding.clause, facts.get("present"), facts.get("for"), facts.get("needed"))


def choices(brief: DecisionBrief, words: Words) -> list[str]:
    """Each counted vote by who cast it: those for, those against, those who abstained."""
    said: list[str] = []
    for choice in CHOICES:
        said += [_line(seat, words, brief) for seat in brief.seats if seat.voted == choice]
    return said


def readings(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """How doubtful words of the terms were read, where the result rests on it."""
    used = dict.fromkeys(finding.reading for finding in outcome.findings)
    known = [brief.terms.readings[name] for name in used if name in brief.terms.readings]
    return [words.say("reading-words", said=one.words, cited=words.cited(one.clause)) for one in known]


def uncounted(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """Whose vote was not counted, or who had none, and why; not again those whose conflict is among the reasons."""
    own_words = body_words(brief.terms)
    told = {seat for one in outcome.findings if one.code == "recusals" for seat in _seats(one)}
    why = {**outcome.refused, **{one.seat: one.not_counted for one in brief.seats if one.not_counted}}
    said = [
        words.say(
            "result-uncounted-line",
            seat=holder_of(brief.terms, seat, words),
            why=uncounted_why(reason, words, own_words),
        )
        for seat, reason in why.items()
        if reason != "recused" or seat not in told
    ]
    rest = [seat for seat in brief.seats if seat.seat not in outcome.refused]
    said += [
        words.say("result-recused", seat=holder_of(brief.terms, seat.seat, words))
        for seat in rest
        if seat.recused and seat.seat not in told
    ]
    nobody = [seat for seat in rest if seat.person is None and not seat.recused]
    said += [words.say("result-doubled" if seat.doubled else "result-vacant", seat=seat.title) for seat in nobody]
    return said


def _seats(finding: Finding) -> tuple[str, ...]:
    seats = finding.facts.get("seats")
    return seats if isinstance(seats, tuple) else ()


def uncounted_why(reason: str, words: Words, own_words: dict[str, str]) -> str:
    """A code of `Outcome.refused` in words."""
    key = f"uncounted-{reason}"
    return words.say(key if words.has(key) else "uncounted-other", **own_words)


def _line(seat: SeatBrief, words: Words, brief: DecisionBrief) -> str:
    """The seat, who chose for it (by name: a mention would call everybody at once), and what."""
    choice = words.say(f"choice-{seat.voted}")
    key = f"result-line-{seat.via}" if seat.via in ("alternate", "proxy") else "result-line"
    who = own(brief.names.get(seat.cast_by, ""), 80)
    said = words.say(f"{key}-by" if who else key, seat=seat.title, choice=choice, who=who, **body_words(brief.terms))
    said = words.say("pair", first=said, second=words.say("result-line-since")) if seat.since else said
    return words.say("result-line-reason", said=said, reason=own(seat.reason, 500)) if seat.reason else said
