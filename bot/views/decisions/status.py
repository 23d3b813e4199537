"""A closed decision's status: its headline, and whether it can be acted on. Every screen reads it from here."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.text import body_words
from bot.text.urgent import choose_urgent_key
from bot.views.decisions.layout import Heading
from bot.views.decisions.ties import TIES, explain_tie, is_casting_not_given

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words

_ICONS = {
    **dict.fromkeys(("final", "casting-vote", "chairs-action"), "✅"),
    **dict.fromkeys(("not-final", "chairs-action-not-final", "tied", "ruling", "member", "signature"), "⏳"),
    "confirmation": "⏳",
    "unauthorised": "⚠️",
    **dict.fromkeys(("not-confirmed", "count-unusable", "without-notice"), "⚠️"),
    **dict.fromkeys(("not-carried", "tie-falls", "no-consensus"), "❌"),
    **dict.fromkeys(("inquorate", "disputed", "replaced", "deferred", "dispute-procedure", "invalid"), "⚠️"),
    **dict.fromkeys(("declined", "vetoed", "not-ratified", "rescinded"), "🛑"),
}
_BY_RESULT = {
    Result.INQUORATE: "inquorate",
    Result.NO_CONSENSUS: "no-consensus",
    Result.REFERRED: "not-carried",
    Result.DISPUTED: "dispute-procedure",
    Result.DEFERRED: "deferred",
    Result.NOT_RATIFIED: "not-ratified",
    Result.VETOED: "vetoed",
}


def get_headline(brief: DecisionBrief, outcome: Outcome, words: Words) -> Heading:
    status = find_status(brief, outcome)
    key = choose_urgent_key(f"outcome-is-{status}", brief.terms)
    key = choose_casting_key(key, brief) if status == "casting-vote" else key
    return Heading(words.say(key, **body_words(brief.terms)), _ICONS[status])


def find_status(brief: DecisionBrief, outcome: Outcome) -> str:
    """Return one of the keys of `_ICONS`."""
    if brief.dispute is not None and not brief.dispute.stands:
        return "rescinded" if brief.dispute.rescinded else "replaced" if brief.dispute.overtaken else "disputed"
    if outcome.result is Result.CARRIED:
        return _find_carried_status(brief, outcome)
    if outcome.result is Result.UNDETERMINED:
        return _find_undetermined_status(brief, outcome)
    if outcome.result is Result.TIED:
        return "tied" if outcome.waiting_for and brief.casting_by != "" else "tie-falls"
    if any(
        finding.code in {"class-not-here", "urgent-authority"} and finding.met is False for finding in outcome.findings
    ):
        return "invalid"
    return _BY_RESULT.get(outcome.result) or ("tie-falls" if _fell_on_tie(brief, outcome) else "not-carried")


def _find_undetermined_status(brief: DecisionBrief, outcome: Outcome) -> str:
    if is_declined(brief, outcome):
        return "declined"
    if outcome.count_problem is not None:
        return "count-unusable"
    if outcome.lacks_notice:
        return "without-notice"
    waits = (Waiting.MEMBER, Waiting.RULING, Waiting.CONFIRMATION, Waiting.SIGNATURE)
    awaited = (wait.value for wait in waits if wait in outcome.waiting_for)
    return next(awaited, "not-confirmed" if outcome.is_refused_entry else "invalid")


def _find_carried_status(brief: DecisionBrief, outcome: Outcome) -> str:
    if is_declined(brief, outcome):
        return "declined"
    if brief.spending is not None and brief.spending.is_unauthorised:
        return "unauthorised"
    is_pending = bool(outcome.waiting_for or brief.approvals) or is_unconfirmed(brief)
    if brief.terms.channels[brief.channel].alone:
        return "chairs-action-not-final" if is_pending else "chairs-action"
    return "not-final" if is_pending else "casting-vote" if has_casting_vote(outcome) else "final"


def _fell_on_tie(brief: DecisionBrief, outcome: Outcome) -> bool:
    """An equal vote is not the reason if one more vote in favour would still have been too few."""
    if is_casting_not_given(outcome):
        return True
    is_tie = any(finding.code in TIES for finding in explain_tie(brief.terms, outcome))
    is_close = outcome.needed is None or outcome.needed <= outcome.votes_for + 1
    return is_tie and is_close and not has_casting_vote(outcome)


def has_casting_vote(outcome: Outcome) -> bool:
    return any(finding.code == "casting-vote" and finding.met is not None for finding in outcome.findings)


def choose_casting_key(key: str, brief: DecisionBrief) -> str:
    """Return the key of a sentence about the Chair's casting vote, or of its variant if someone else had that vote."""
    return f"{key}.other" if brief.has_casting_passed else key


def is_declined(brief: DecisionBrief, outcome: Outcome) -> bool:
    return Waiting.SIGNATURE in outcome.waiting_for and brief.signature is not None and not brief.signature.signed


def is_unconfirmed(brief: DecisionBrief) -> bool:
    """Return whether the Chair has yet to confirm that the vote was in order, where the rules ask for that."""
    was_voted = brief.announced is not None and brief.announced.present is not None
    is_confirmed = any(step.kind == "confirmed" for step in brief.steps)
    return brief.terms.confirmation is not None and was_voted and not is_confirmed


def involves_spending(brief: DecisionBrief) -> bool:
    return bool(brief.amount_pence) or (brief.terms.classes[brief.decision_class].financial and not brief.rescinds)
