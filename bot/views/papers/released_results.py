"""Results in the words that releases have fixed, for exports and the first layout of minutes. Never reword them.

Screens and new papers use `bot.views.decisions.status`.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.views.decisions.hindrances import way_out

if TYPE_CHECKING:
    from bot.rules.facts.findings import Outcome
    from bot.services.read_models.items import ItemBrief
    from bot.services.record.disputes import Dispute
    from bot.text import Words
    from storage.facts import Ratification

PUT_OFF = frozenset({Result.DEFERRED, Result.REFERRED, Result.NO_CONSENSUS})
UNDECIDED = frozenset({Result.INQUORATE, Result.UNDETERMINED, Result.DISPUTED})
_STOPPED = {Result.NOT_RATIFIED: "refused", Result.VETOED: "vetoed"}


def ended_as(outcome: Outcome, dispute: Dispute | None, words: Words) -> str:
    """Describe an outcome and what it still awaits, or say that it is disputed if `dispute` is open."""
    return words.result(outcome) if dispute is None or dispute.stands else _describe_disputed(outcome, dispute, words)


def in_few_words(outcome: Outcome, dispute: Dispute | None, words: Words) -> str:
    """Return an outcome in a few words for a table cell, or say that it is disputed."""
    if dispute is not None and dispute.rescinded:
        return words.say("result-rescinded")
    return words.heading(outcome) if dispute is None or dispute.stands else _describe_disputed(outcome, dispute, words)


def _describe_disputed(outcome: Outcome, dispute: Dispute, words: Words) -> str:
    if dispute.rescinded:
        return words.say("result-rescinded-by", ref=dispute.again)
    if Waiting.CONFIRMATION in outcome.waiting_for and not dispute.overtaken:
        return words.say("result-in-dispute-unconfirmed")
    how = "result-overtaken" if dispute.overtaken else "result-in-dispute"
    return words.say(how, result=_name_announced(outcome, words))


def _name_announced(outcome: Outcome, words: Words) -> str:
    return words.heading(outcome) if outcome.result is Result.UNDETERMINED else words.say(f"result-{outcome.result}")


def describe_way_out(dispute: Dispute | None, words: Words) -> str:
    if dispute is not None and dispute.again and not (dispute.stands or dispute.rescinded):
        return words.say("dispute-again", ref=dispute.again)
    return way_out(dispute and replace(dispute, meeting=""), words)


def choose_motion_label(outcome: Outcome, dispute: Dispute | None) -> str:
    """Return the end of the key of the line under which the summary lists a motion."""
    result, waits = outcome.result, outcome.waiting_for
    if label := _choose_dispute_label(dispute):
        return label
    if Waiting.CONFIRMATION in waits:
        return "unconfirmed"
    if result is Result.CARRIED:
        return "waiting" if waits else "carried"
    if result in PUT_OFF:
        return "deferred"
    return _STOPPED.get(result, "undecided" if result in UNDECIDED or waits else "lost")


def choose_ratification_label(item: ItemBrief, answer: Ratification) -> str:
    if item.dispute is not None and item.dispute.fallen == answer.meeting:
        return "disputed"
    if not answer.ratified:
        return "refused"
    return _choose_dispute_label(item.dispute) or ("unsigned" if item.awaits_signature else "ratified")


def _choose_dispute_label(dispute: Dispute | None) -> str:
    if dispute is None or dispute.stands:
        return ""
    return "rescinded" if dispute.rescinded else "reopened" if dispute.overtaken else "disputed"
