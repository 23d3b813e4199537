"""A vote's result message, and the reasons and votes behind it for screens, documents and the terminal."""

from collections.abc import Sequence
from dataclasses import replace

from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.services.briefs.decision import DecisionBrief, SeatBrief
from bot.services.briefs.explanation import Explanation
from bot.services.results.how_reached import HowReached
from bot.services.results.status import State, has_casting_vote
from bot.text import Words, body_words, clean, holder_of, own, own_lines, plainly
from bot.text.naming import count_titles
from bot.views.components.blocks import (
    Message,
    actions,
)
from bot.views.components.clauses import clauses
from bot.views.components.message_parts import Data, renders
from bot.views.decisions import buttons
from bot.views.decisions.card import history, name_cost_confirmer
from bot.views.decisions.confirming import list_entry_buttons
from bot.views.decisions.consensus import to_next_agenda, to_open_again
from bot.views.decisions.funding import left_after
from bot.views.decisions.interests import declared, declared_line
from bot.views.decisions.layout import Quote, compose_about, get_cost, name_actor, name_actors
from bot.views.decisions.majorities import carries, explain_need
from bot.views.decisions.next_steps import NextSteps
from bot.views.decisions.spending_flags import money_line, money_said
from bot.views.decisions.status import choose_casting_key, describe_status, get_headline, list_completed_steps
from bot.views.decisions.tallies import (
    describe_declined_casting,
    describe_figures,
    describe_set_aside,
    explain_tie,
    find_too_few_votes,
    is_unmet_reason,
    tally,
    word_tie_reason,
)
from bot.views.decisions.turnout import did_not_answer, not_there
from bot.views.decisions.wording import following, headings, kept, kind, name_replaced, quorum_so_far, until, withdrawn
from storage.facts import StepKind

TEXT = 1900
CHOICES = ("for", "against", "abstain")
SAYS_SO = frozenset({"inquorate", "no-vote-for", "ratification", "signature-declined", "veto", "channel-not-allowed"})
"""Findings whose text already says that the rule failed, so they need no "not met" prefix."""

HEADS = "quorum-heads"


@renders("result")
def render_result(brief: DecisionBrief, _data: Data, words: Words) -> Message:
    return result(brief, words)


def result(brief: DecisionBrief, words: Words) -> Message:
    """Render the result for the channel or one person. It is posted once, and updated as each step is completed."""
    outcome = brief.outcome
    if outcome is None:
        return compose_about(brief, words, words.say("result-not-yet"))
    words, headline = words.naming(brief.held), get_headline(brief, outcome, words)
    row = [buttons.how_decided(brief, words)]
    if brief.withheld:
        return compose_about(
            brief, words, headline, kept(brief, words), describe_downtime(brief, words), actions("explain", *row)
        )
    further = (*to_next_agenda(brief, words), *to_open_again(brief, words))
    row += [button for block in further for button in block["elements"]]
    row += list_entry_buttons(brief, words)
    has_no_card = brief.room is not None and brief.room.agreed
    why = explain_need(brief, outcome, words)
    is_lost = outcome.result is Result.LOST  # Otherwise the next steps matter more, so the reason is small print.
    return compose_about(
        brief,
        words,
        headline,
        Quote(own_lines(brief.decision.text, TEXT, words.say("cut-here-closed")) if has_no_card else ""),
        name_replaced(brief, words),
        *list_notes(brief, outcome, words),
        why if is_lost else "",
        describe_downtime(brief, words),
        *NextSteps(brief, outcome, words).list_lines(),
        *([] if brief.status.state is State.DECLINED else list_completed_steps(brief, words)),
        actions("explain", *row),
        facts=[get_cost(brief, words), describe_figures(brief, outcome, words), name_cost_confirmer(brief, words)],
        footer=[why.removesuffix(".")] if why and not is_lost else [],
    )


def describe_downtime(brief: DecisionBrief, words: Words) -> str:
    """Say that no one could vote for much of the time, or return "" if they could."""
    minutes = brief.periods.downtime_minutes
    if not minutes:
        return ""
    hours = minutes // 60
    units = (("new-period-calendar", hours // 24), ("length-hours", hours))
    key, count = next(((key, count) for key, count in units if count > 1), ("length-minutes", minutes))
    note = "result-downtime-slack" if brief.periods.is_downtime_in_slack else "result-downtime"
    return words.say(note, period=words.say(key, count=count))


def list_notes(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """Give the reason for a result that the headline and figures do not account for."""
    if has_casting_vote(outcome) and Waiting.CONFIRMATION in outcome.waiting_for:
        return [words.say("result-casting-recorded")]
    if has_casting_vote(outcome) and brief.status.state is not State.CASTING_VOTE:
        return [words.say(choose_casting_key("result-on-casting-vote", brief), **body_words(brief.terms))]
    is_short = outcome.present is not None and outcome.quorum is not None and outcome.present < outcome.quorum
    is_short = is_short or find_too_few_votes(outcome) is not None
    has_enough = outcome.needed is not None and outcome.votes_for >= outcome.needed
    if (outcome.result is Result.INQUORATE and not is_short) or (outcome.result is Result.LOST and has_enough):
        unmet = (finding for finding in list_reasons(brief, outcome) if is_unmet_reason(finding))
        return [_word_finding(finding, brief, words, marked=False) for finding in unmet][:1]
    return []


def reasons(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """Return a line for each finding behind an outcome."""
    return [describe_reason(finding, brief, words) for finding in list_reasons(brief, outcome)]


def list_reasons(brief: DecisionBrief, outcome: Outcome) -> list[Finding]:
    """List the findings in the order they were applied. If it was not carried, those that failed come first."""
    findings = told_once(
        [
            part
            for finding in explain_tie(brief.terms, outcome)
            for part in _split_by_reason(brief.reached.explain(finding), brief)
        ]
    )
    if brief.compromise:
        findings = [finding for finding in findings if finding.code not in {"failed-again", "may-escalate"}]
    if (
        brief.decision.hold is not None
    ):  # The rules treat a correction like an unconfirmed entry. The status says which it is.
        findings = [finding for finding in findings if finding.code != "entry-unconfirmed"]
    if outcome.result is not Result.CARRIED:
        findings.sort(key=lambda finding: not is_unmet_reason(finding))
    return findings


def describe_reason(finding: Finding, brief: DecisionBrief, words: Words) -> str:
    line = _word_finding(finding, brief, words, marked=True)
    if finding.code == "consensus" and brief.dispute is not None and brief.dispute.denials:
        line = words.say("as-recorded", said=line)
    is_unmet = finding.met is False and finding.code not in SAYS_SO
    return word_tie_reason(finding, line, words) or (words.say("not-met", said=line) if is_unmet else line)


def _word_finding(finding: Finding, brief: DecisionBrief, words: Words, *, marked: bool) -> str:
    declined = next((step for step in brief.steps if step.kind is StepKind.CASTING_DECLINED), None)
    if finding.code == "casting-not-given" and declined is not None and declined.person in brief.names:
        who = own(name_actor(declined.seat, declined.person, brief, words))
        return describe_declined_casting(finding, who, words)
    if brief.reached.was_agreed and finding.met and "for" in finding.facts:
        return words.say("uncounted-enough", cited=words.cited(finding.clause))
    named = name_actors(finding, brief, words)
    return _describe_recusal(finding, brief, words) or named.finding(finding, brief.terms, marked=marked)


def _split_by_reason(finding: Finding, brief: DecisionBrief) -> list[Finding]:
    """Split a "not counted" finding to separate the votes cast by someone the member denies sending.

    A ruling that a casting vote waits for is left out of those that would not change the result.
    """
    if finding.code == "ruling-missing" and (held := brief.casting.held_by):
        others = tuple(seat for seat in _get_seats(finding) if seat not in held)
        return [replace(finding, facts={**finding.facts, "seats": others})] if others else []
    strangers = tuple(
        voter.seat for voter in brief.seats if voter.not_counted == "not-sent" and voter.seat in _get_seats(finding)
    )
    if finding.code != "not-counted" or not strangers:
        return [finding]
    remaining = tuple(seat for seat in _get_seats(finding) if seat not in strangers)
    parts = ((strangers, "not-sent"), (remaining, finding.facts["why"]))
    return [replace(finding, facts={**finding.facts, "seats": seats, "why": why}) for seats, why in parts if seats]


def _describe_recusal(finding: Finding, brief: DecisionBrief, words: Words) -> str:
    """Explain that the quorum failed because a required officer was recused with no substitute, or return ""."""
    out = {
        seat.seat: holder_of(brief.terms, seat.seat, words)
        for seat in brief.seats
        if seat.recused and not seat.awaits_alternate
    }
    offices = _get_seats(finding)
    if finding.code != "quorum-office" or finding.met is not False or not offices or not out.keys() >= set(offices):
        return ""
    seats = words.listing((out[seat] for seat in offices), of_choices=True)
    key = "in-person-barred" if finding.facts.get("in_person") else "result-office-out"
    return words.say(key, seats=seats, cited=words.cited(finding.clause), **body_words(brief.terms))


def told_once(findings: Sequence[Finding]) -> list[Finding]:
    """Remove redundant findings, and merge consecutive identical ones into one that cites both clauses.

    A finding for a fixed number is redundant if one for a share has the same clause and counts.
    """
    findings = _drop_lower_quorums(findings)
    share_keys = {_get_count_key(finding) for finding in findings if finding.facts.get("share")}
    unique: list[Finding] = []
    for finding in findings:
        if not finding.facts.get("share") and _get_count_key(finding) in share_keys:
            continue
        if unique and _is_duplicate(unique[-1], finding):
            finding = replace(finding, clause=f"{unique.pop().clause}, {finding.clause}")  # noqa: PLW2901  # merges the two
        unique.append(finding)
    return unique


def _drop_lower_quorums(findings: Sequence[Finding]) -> list[Finding]:
    """Keep only the highest headcount requirement, because a lower one has no bearing on the decision.

    Findings from the quorum fallback onwards apply a separate rule, so they are all kept.
    """
    fallback = next(
        (index for index, finding in enumerate(findings) if finding.code == "quorum-fallback"), len(findings)
    )
    heads = [int(str(finding.facts["needed"])) for finding in findings[:fallback] if finding.code == HEADS]
    return [
        finding
        for index, finding in enumerate(findings)
        if index >= fallback or finding.code != HEADS or finding.facts["needed"] == max(heads)
    ]


def _is_duplicate(first: Finding, second: Finding) -> bool:
    """Return whether two findings are the same except that they cite different clauses."""
    same = (first.code, first.met, first.facts) == (second.code, second.met, second.facts)
    return same and bool(first.clause and second.clause) and first.clause != second.clause


def _get_count_key(finding: Finding) -> tuple[object, ...]:
    facts = finding.facts
    return (finding.code, finding.clause, facts.get("present"), facts.get("for"), facts.get("needed"))


def choices(brief: DecisionBrief, words: Words) -> list[str]:
    """List each counted vote with who cast it, in the order For, Against, Abstain."""
    lines: list[str] = []
    for choice in CHOICES:
        lines += [_describe_vote(seat, words, brief) for seat in brief.seats if seat.voted == choice]
    return lines


def readings(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """List the interpretations of ambiguous wording in the terms on which the outcome depends."""
    used = dict.fromkeys(finding.reading for finding in outcome.findings)
    known = [brief.terms.readings[name] for name in used if name in brief.terms.readings]
    return [words.say("reading-words", said=reading.words, cited=words.cited(reading.clause)) for reading in known]


def uncounted(brief: DecisionBrief, outcome: Outcome, words: Words) -> list[str]:
    """List the seats with no counted vote and why, except recusals that the reasons already mention."""
    own_words = body_words(brief.terms)
    mentioned = {seat for finding in outcome.findings if finding.code == "recusals" for seat in _get_seats(finding)}
    why = {**outcome.refused, **{voter.seat: voter.not_counted for voter in brief.seats if voter.not_counted}}
    lines = [
        words.say(
            "result-uncounted-line",
            seat=holder_of(brief.terms, seat, words),
            why=uncounted_why(reason, words, own_words),
        )
        for seat, reason in why.items()
        if reason != "recused" or seat not in mentioned
    ]
    listed_seats = {seat for seat, reason in why.items() if reason != "recused" or seat not in mentioned}
    set_aside = {seat: reason for seat, reason in brief.reached.set_aside.items() if seat not in listed_seats}
    unlisted = HowReached(set_aside=set_aside)
    lines += describe_set_aside(unlisted, lambda seat: holder_of(brief.terms, seat, words), words)
    rest = [seat for seat in brief.seats if seat.seat not in outcome.refused and seat.seat not in set_aside]
    lines += [
        words.say("result-recused", seat=holder_of(brief.terms, seat.seat, words))
        for seat in rest
        if seat.recused and seat.seat not in mentioned
    ]
    empty = [seat for seat in rest if seat.person is None and not seat.recused]
    for key, is_doubled in (("result-vacant", False), ("result-doubled", True)):
        titles = count_titles((seat.title for seat in empty if seat.doubled is is_doubled), words)
        lines += [words.say(key, seat=title) for title in titles]
    return lines


def _get_seats(finding: Finding) -> tuple[str, ...]:
    seats = finding.facts.get("seats")
    return seats if isinstance(seats, tuple) else ()


def uncounted_why(reason: str, words: Words, own_words: dict[str, str]) -> str:
    """Describe a reason code from `Outcome.refused`."""
    key = f"uncounted-{reason}"
    return words.say(key if words.has(key) else "uncounted-other", **own_words)


def _describe_vote(seat: SeatBrief, words: Words, brief: DecisionBrief) -> str:
    """Describe a seat's vote and who cast it. Use names, because mentions would notify everyone."""
    choice = words.say(f"choice-{seat.voted}")
    key = f"result-line-{seat.via}" if seat.via in ("alternate", "proxy") else "result-line"
    who = own(brief.names.get(seat.cast_by, ""), 80)
    is_ambiguous = bool(brief.terms.seat(seat.seat).kind) and (key != "result-line" or not who)
    role = holder_of(brief.terms, seat.seat, words) if is_ambiguous else seat.title
    line = words.say(f"{key}-by" if who else key, seat=role, choice=choice, who=who, **body_words(brief.terms))
    line = words.say("vote-on-web", said=line) if seat.on_web else line
    line = words.say("pair", first=line, second=words.say("result-line-since")) if seat.since else line
    return words.say("result-line-reason", said=line, reason=own(seat.reason, 500)) if seat.reason else line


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
