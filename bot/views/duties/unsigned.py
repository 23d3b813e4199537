"""Tells the person who took chair's action or started an urgent vote that it is not signed yet, and who was asked."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.text import Words
from bot.text.urgent import choose_urgent_key
from bot.views.components.blocks import Message
from bot.views.components.message_data import renders
from bot.views.decisions.vote_blocks import render_notice
from bot.views.duties.naming import waiting_for

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.decision import DecisionBrief


@renders("unsigned")
def unsigned(brief: DecisionBrief, data: Mapping[str, object], words: Words) -> Message | None:
    """Say that an urgent decision is still unsigned and who was asked. It is updated when someone signs."""
    asked = data.get("asked")
    people = [str(person) for person in asked] if isinstance(asked, list | tuple) else []
    key = "unsigned-vote" if brief.was_urgent else choose_urgent_key("unsigned-yet", brief.terms)
    lead, detail = (
        words.say(key),
        words.say("unsigned-asked", who=waiting_for(people, words)) if people else "",
    )
    if brief.signature is not None and brief.signature.signed:
        lead, detail = words.say("unsigned-signed", who=waiting_for([brief.signature.person], words)), ""
    elif Waiting.SIGNATURE not in brief.status.steps:
        lead, detail = words.say("unsigned-over"), ""
    return render_notice(brief, words, [lead, detail])
