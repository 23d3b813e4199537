"""To whoever decided something urgently: nobody has signed it yet, and who was asked."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.text import Words, own
from bot.views.components.blocks import Message, note
from bot.views.duties.naming import CALLED, waiting_for

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.decision import DecisionBrief


def unsigned(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> Message | None:
    """Drawn anew once somebody has signed."""
    decision = words.say("quoted", text=own(brief.title, CALLED))
    if brief.signature is not None and brief.signature.signed:
        return note([words.say("unsigned-signed", decision=decision, who=waiting_for([brief.signature.person], words))])
    if brief.outcome is None or Waiting.SIGNATURE not in brief.outcome.waiting_for:
        return note([words.say("unsigned-over", decision=decision)])
    amount = words.say("duty-sum", amount=words.money(brief.amount_pence)) if brief.amount_pence else ""
    asked = data.get("asked")
    people = [str(one) for one in asked] if isinstance(asked, list | tuple) else []
    said = [words.say("unsigned-yet", decision=decision, sum=amount)]
    return note([*said, words.say("unsigned-asked", who=waiting_for(people, words))] if people else said)
