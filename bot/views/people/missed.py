"""The notice to a member who has missed the number of meetings or votes that the terms specify."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own, strong
from bot.views.components.blocks import Message, message, section
from bot.views.components.message_data import renders, text_of

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.message_data import Data


@renders("member-missed")
def member_missed(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell a member how much they have missed, and what follows from that."""
    lead = words.say(f"missed-{text_of(data, 'what')}", count=data.get("number", 0))
    effect = words.say(f"missed-then-{text_of(data, 'then')}", cited=words.cited(text_of(data, "clause")))
    committee = own(text_of(data, "body_name"), 100)
    return message([lead, effect, committee], [section(strong(lead), effect)], footer=committee)
