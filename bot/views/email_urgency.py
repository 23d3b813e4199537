"""Says how soon an email about a confidential decision needs attention, without saying what it asks."""

from datetime import datetime

from bot.rules.facts.findings import Waiting
from bot.services.briefs.decision import DecisionBrief
from bot.text import Words
from bot.views.components.message_parts import Data, text_of
from bot.views.decisions.next_steps import compute_signature_due
from storage.message_kinds import has_trait
from storage.message_traits import Spending


def describe_urgency(kind: str, brief: DecisionBrief, data: Data, words: Words) -> str:
    """Return the lead for a warning to stop or a request to sign, or "" for any other message."""
    is_withdrawal = kind == "urgent-decided" and brief.withdrawal is not None and brief.withdrawal.had_effect
    if is_withdrawal or (has_trait(kind, Spending.CHANGES_RESULT) and not brief.status.allows_action):
        return words.say("email-asks.urgent")
    if kind != "signature-request" or brief.outcome is None or Waiting.SIGNATURE not in brief.outcome.waiting_for:
        return ""
    if brief.periods.veto_until is not None:
        return words.say("email-asks.by", when=words.deadline(brief.periods.veto_until, brief.decision.zone))
    if brief.terms.channels[brief.decision.channel].alone or brief.was_urgent:
        return words.say("email-asks.urgent")
    asked_at = text_of(data, "asked_at")
    due = compute_signature_due(brief, datetime.fromisoformat(asked_at) if asked_at else None)
    return words.say("email-asks.by", when=words.due(due, brief.decision.zone))
