"""Replace a channel's messages about a decision that became confidential after they were posted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.read_models.decision import DecisionBrief
from bot.views.components.blocks import Message, note
from storage.message_kinds import has_trait
from storage.message_traits import Privacy

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.text import Words


def render_withheld(kind: str, about: object, languages: Sequence[Words]) -> Message | None:
    """Render the placeholder for a message that is already in a channel, or return None if it can stay."""
    if (
        has_trait(kind, Privacy.SAFE_IN_CHANNEL)
        or not isinstance(about, DecisionBrief)
        or about.decision.confidential is None
    ):
        return None
    return note([words.say("card-now-confidential") for words in languages])
