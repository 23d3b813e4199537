"""The words for a decision's status. Every screen, message and paper starts from the same headline."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.record.decision_status import (
    FINAL,
    NOT_FINAL,
    SUPERSEDED,
    MayAct,
    State,
    derive_status,
)
from bot.text import body_words
from bot.text.urgent import choose_variant
from bot.views.decisions.layout import Heading

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.record.decision_status import DecisionStatus
    from bot.text import Words

_AWAITED = (State.TIED, State.RULING, State.MEMBER, State.SIGNATURE, State.CONFIRMATION)
_ICONS = {
    **dict.fromkeys(FINAL, "✅"),
    **dict.fromkeys((*NOT_FINAL, *_AWAITED), "⏳"),
    **dict.fromkeys((State.NOT_CARRIED, State.REFERRED, State.TIE_FALLS, State.NO_CONSENSUS), "❌"),
    **dict.fromkeys((State.DECLINED, State.VETOED, State.NOT_RATIFIED, State.RESCINDED), "🛑"),
}
"""Any other state has a warning sign."""
_KEYS = {
    State.OPEN: "paper-vote-open",
    State.WITHDRAWN: "result-withdrawn",
    State.REFERRED: "outcome-is-not-carried",
    State.CASTING_VOTE: "outcome-is-casting-vote.other",
}


def get_headline(brief: DecisionBrief, outcome: Outcome, words: Words) -> Heading:
    """Return the heading of a result. Only here does a casting vote say that it was the Chair's."""
    status = derive_status(brief.decision.current_state, outcome, brief.dispute, brief.conditions)
    text = _name_state(status, words)
    if status.state is State.CASTING_VOTE:
        text = words.say(choose_casting_key("outcome-is-casting-vote", brief), **body_words(brief.terms))
    return Heading(text, _ICONS.get(status.state, "⚠️"))


def name_status(status: DecisionStatus, words: Words) -> str:
    """Name a status in a few words, without a full stop."""
    if status.successor and status.state in SUPERSEDED:
        key = "result-rescinded-by" if status.state is State.RESCINDED else "result-replaced-by"
        return words.say(key, ref=status.successor)
    return _name_state(status, words)


def _name_state(status: DecisionStatus, words: Words) -> str:
    if status.awaits_nomination:
        return words.say("nomination-status")
    if status.state in (State.REFERRED, State.DISPUTE_PROCEDURE) and status.conditions.compromise:
        return words.say("outcome-is-dispute-procedure.replaced", ref=status.conditions.compromise)
    key = _KEYS.get(status.state, f"outcome-is-{status.state}")
    return words.say(choose_variant(key, is_delegated=status.conditions.is_delegated))


def describe_status(status: DecisionStatus, words: Words, *, in_record: bool = False) -> str:
    """Give the headline and `explain_status` as whole sentences."""
    headline = words.say("full-stop", sentence=name_status(status, words))
    return " ".join((headline, *explain_status(status, words, in_record=in_record)))


def label_status(status: DecisionStatus, words: Words) -> str:
    """Describe a status for a cell of a paper's table, without a final full stop."""
    return describe_status(status, words, in_record=True).removesuffix(".")


def explain_status(status: DecisionStatus, words: Words, *, in_record: bool = False) -> list[str]:
    """List the sentences that follow a headline. With `in_record`, as in minutes, none of them is an instruction."""
    sentences = [words.say("full-stop", sentence=words.say("cost-not-stated"))] if status.lacks_cost else []
    if status.successor and status.state is State.DISPUTED:
        sentences.append(words.say("overtaken-by", ref=status.successor))
    if status.state is State.REFERRED and not status.conditions.compromise:
        sentences.append(words.say("standing-referred"))
    if status.is_ratification_disputed:
        sentences.append(words.say("standing-ratification-disputed"))
    if status.conditions.has_waiting_refusal and status.state not in SUPERSEDED:
        sentences.append(words.say("standing-refusal-unconfirmed"))
    elif status.steps and (status.state in NOT_FINAL or status.state is State.TIED):
        sentences.append(words.say("standing-awaits", steps=words.listing(name_steps(status, words))))
    if not in_record:
        sentences.append(describe_hold(status, words))
    return [sentence for sentence in sentences if sentence]


def name_steps(status: DecisionStatus, words: Words) -> list[str]:
    steps = ("veto" if step is Waiting.SIGNATURE and status.is_veto_open else step for step in status.steps)
    return [words.say(f"waits-{step}") for step in steps]


def describe_hold(status: DecisionStatus, words: Words) -> str:
    """Say that no one may spend or act. Empty if they may, or if nothing has passed."""
    keys = {
        MayAct.STOP: "hold-stop",
        MayAct.NOT_YET: "hold-yet",
        MayAct.ONCE_SIGNED: "hold-veto" if status.is_veto_open else "hold-signature",
    }
    is_spending = status.conditions.is_spending or status.state is State.UNAUTHORISED
    return words.say(keys[status.may_act], money="yes" if is_spending else "no") if status.may_act in keys else ""


def choose_casting_key(key: str, brief: DecisionBrief) -> str:
    """Return the key of a sentence about the Chair's casting vote, or of its variant if someone else had that vote."""
    return f"{key}.other" if brief.casting.has_passed else key


def involves_spending(brief: DecisionBrief) -> bool:
    return brief.conditions.is_spending
