"""Word a tie and its casting vote. Stored findings never change, so the wording also covers old decisions."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.record.decision_status import is_equal_vote, is_within_one_vote
from bot.services.record.status_facts import loses_ties

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from bot.text import Words

CASTING_ANSWERS = ("for", "against", "decline")
TIES = frozenset({"tie", "tie-of-some"})
VOTE_RULES = frozenset(
    {"majority", "share", "unanimity", "votes", "votes-of-some", "votes-weighed", "votes-in-each", "floor", "ceiling"}
)
_SHORT_OF_A_TIE_BREAK = "short_of_tie_break"


def confirm_casting(answer: str, decision: str, words: Words) -> tuple[str, str]:
    """Return the title and text of the dialogue that confirms one of `CASTING_ANSWERS`."""
    if answer == "decline":
        return words.say("casting-decline-title"), words.say("casting-decline-sure", decision=decision)
    choice = words.say(f"choice-{answer}")
    return words.say("casting-title"), words.say("casting-sure", choice=choice, decision=decision)


def is_casting_not_given(outcome: Outcome) -> bool:
    return any(finding.code == "casting-not-given" for finding in outcome.findings)


def describe_declined_casting(finding: Finding, who: str, words: Words) -> str:
    """Word a "casting-not-given" finding with the name of the person who declined. A lapse is stored without one."""
    return words.say("full-stop", sentence=words.say("casting-declined-by", who=who) + words.cited(finding.clause))


def explain_tie(terms: Terms, outcome: Outcome, *, with_any_equal_vote: bool = False) -> tuple[Finding, ...]:
    """Return an outcome's findings as they are to be read, for `word_tie_reason`.

    A tie that the terms make lost gets a finding, if it was within one vote of being carried or `with_any_equal_vote`
    is set. Where the tie is what settles the result, or is waiting to, the rules that the ordinary votes fell short of
    are marked. A casting vote gets the totals that include it.
    """
    findings = list(outcome.findings)
    position = next((index for index, finding in enumerate(findings) if finding.code in TIES), None)
    if position is None:
        is_relevant = with_any_equal_vote or is_within_one_vote(outcome)
        return (*findings, *(_find_lost_tie(terms, outcome) if is_relevant else ()))
    tie = findings[position]
    for index in reversed(range(position)):
        finding = findings[index]
        if finding.code not in VOTE_RULES:
            break
        if finding.met is False:
            findings[index] = replace(finding, facts={**finding.facts, _SHORT_OF_A_TIE_BREAK: True})
    return tuple(_add_totals(finding, tie) if finding.code == "casting-vote" else finding for finding in findings)


def _find_lost_tie(terms: Terms, outcome: Outcome) -> tuple[Finding, ...]:
    """Return a finding for an equal vote under terms that have no way to break a tie, unless a veto lost it."""
    votes, section = outcome.votes_for, terms.tie
    if not (is_equal_vote(outcome) and loses_ties(terms)):
        return ()
    return (Finding(code="tie", clause=section.clause, facts={"for": votes, "against": votes}),)


def _add_totals(casting: Finding, tie: Finding) -> Finding:
    if casting.met is None or tie.code != "tie":
        return casting
    votes = int(str(tie.facts["for"]))
    totals = {"for": votes + casting.met, "against": votes + (not casting.met)}
    return replace(casting, facts={**casting.facts, **totals})


def word_tie_reason(finding: Finding, line: str, words: Words) -> str:
    """Return the line for a finding of `explain_tie` that must not be labelled as unmet, or "" for any other."""
    if finding.facts.get(_SHORT_OF_A_TIE_BREAK):
        return words.say("before-tie-break", said=line)
    if finding.code != "casting-vote":
        return ""
    if "for" not in finding.facts:
        return line
    totals = words.say("casting-totals", **{side: finding.facts[side] for side in ("for", "against")})
    return words.say("pair", first=line, second=totals)


def is_unmet_reason(finding: Finding) -> bool:
    """Return whether a finding is a rule that failed. Those around a tie are read in their own order."""
    return finding.met is False and finding.code != "casting-vote" and not finding.facts.get(_SHORT_OF_A_TIE_BREAK)
