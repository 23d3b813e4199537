"""The result in the channel: how it ended, why, clause by clause, how each seat voted, and what happens next."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result
from bot.text import Words, body_words, holder_of, own, own_lines
from bot.views.components.blocks import (
    Block,
    Message,
    bullets,
    context,
    header,
    message,
    paragraph,
    quote,
    rich,
    spaced,
)
from bot.views.decisions import buttons
from bot.views.decisions.conflicts import declared
from bot.views.decisions.consensus import all_said, to_next_agenda
from bot.views.decisions.funding import left_after
from bot.views.decisions.hindrances import in_dispute, short_ending
from bot.views.decisions.money import money_said
from bot.views.decisions.presence import did_not_answer, not_there, on_word
from bot.views.decisions.tallies import tally
from bot.views.decisions.ties import explain_tie, is_unmet_reason, word_tie_reason
from bot.views.decisions.titles import listed
from bot.views.decisions.wording import following, named

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.rules.facts.findings import Finding, Outcome
    from bot.services.read_models.decision import DecisionBrief, SeatBrief

TEXT, MAX_TITLE_LENGTH = 2900, 90
CHOICES = ("for", "against", "abstain")
SAYS_SO = frozenset({"inquorate", "no-vote-for", "ratification", "signature-declined", "veto", "channel-not-allowed"})
"""Findings whose own sentence says that it failed: "not met" before them would say it twice."""

HEADS = "quorum-heads"


def result(brief: DecisionBrief, words: Words) -> Message:
    """What is posted at the close, and brought up to date by what is signed and ratified since.

    How it ended and what comes next; who voted how, and every rule, is behind the button.
    """
    outcome = brief.outcome
    if outcome is None:
        said = words.say("result-not-yet", decision=named(brief, words))
        return message([said], [rich(paragraph(said))])
    agreed = brief.room is not None and brief.room.agreed
    decided = own_lines(brief.text, TEXT, words.say("cut-here-closed")) if agreed else ""
    lines = [line for line in (*following(brief, outcome, words), tally(brief, outcome, words)) if line]
    first = first_line(brief, outcome, words)
    told = [paragraph(line) for line in spaced([*lines, brief.ref])]
    shown = rich(quote(decided) if decided else None, *told)
    check = [context(words.say("result-check", check=brief.check))] if brief.check else []
    rows = [buttons.explain(brief, words), *to_next_agenda(brief, words)]
    return message([f"{first}.", decided, *lines, brief.ref], [header(first), shown, *check, *rows])


def first_line(brief: DecisionBrief, outcome: Outcome, words: Words) -> str:
    """Carried: Wound-care clinic, £12,500."""
    alone = brief.terms.channels[brief.channel].alone and outcome.result is Result.CARRIED and not in_dispute(brief)
    short = words.say("result-alone") if alone else short_ending(brief, outcome, words)
    facts = {"result": short, "title": own(brief.title, MAX_TITLE_LENGTH)}
    if not brief.amount_pence:
        return words.say("colon", label=facts["result"], said=facts["title"])
    return words.say("result-heading", amount=words.money(brief.amount_pence), **facts)


def parts(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[Block]:
    """What is said wherever a result is explained: why, the votes, who was not counted, what comes next."""
    found = reasons(brief, outcome, words)
    hidden = [words.say("shown-never")] if brief.terms.ballots.shown == "never" and outcome.present is not None else []
    told = (
        ("result-next", list(following(brief, outcome, words))),
        ("result-why", [*filter(None, [tally(brief, outcome, words), on_word(brief, words)]), *found]),
        ("result-money", [money_said(brief, words)]),
        ("result-budgets", [left_after(brief, words)]),
        ("result-votes", choices(brief, words) or hidden),
        ("result-declared", declared(brief, words)),
        ("needed-said", all_said(brief, words)),
        ("result-uncounted", uncounted(brief, outcome, words)),
        ("result-silent", did_not_answer(brief, words)),
        ("result-not-there", not_there(brief, words)),
    )
    return [
        rich(paragraph(words.say(key), bold=True), bullets(listed(lines, words))) for key, lines in told if any(lines)
    ]


def reasons(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """What each rule found, in the order in which the rules were applied; a rule that is not met says so first.

    Where it was not carried, what was not met is the reason, and comes before the rest.
    """
    said: list[str] = []
    found = told_once([part for one in explain_tie(brief.terms, outcome) for part in _by_reason(one, brief)])
    if outcome.result is not Result.CARRIED:
        found.sort(key=lambda finding: not is_unmet_reason(finding))
    for finding in found:
        line = _ruled_out(finding, brief, words) or words.finding(finding, brief.terms, marked=True)
        if finding.code == "consensus" and brief.dispute is not None and brief.dispute.denials:
            line = words.say("as-recorded", said=line)
        unmet = finding.met is False and finding.code not in SAYS_SO
        said.append(word_tie_reason(finding, line, words) or (words.say("not-met", said=line) if unmet else line))
    return said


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
