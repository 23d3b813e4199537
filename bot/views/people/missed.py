"""What a member hears who has missed as many meetings or votes as a clause of the terms names."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own
from bot.views.components.blocks import Message, note
from bot.views.components.message_data import text_of

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words
    from bot.views.components.message_data import Data


def member_missed(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """How much it was, what follows, and what the member can do."""
    facts = {"body": own(text_of(data, "body_name"), 100), "count": data.get("number", 0)}
    said = words.say(f"missed-{text_of(data, 'what')}", cited=words.cited(text_of(data, "clause")), **facts)
    return note([said, words.say(f"missed-then-{text_of(data, 'then')}")])
