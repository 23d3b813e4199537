"""What is left of a request once it has been sent again."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.read_models.decision import DecisionBrief
from bot.views.components.blocks import Message, message, section
from bot.views.components.message_data import renders_expired
from storage.facts.acts import REPEATED
from storage.message_kinds import has_trait
from storage.message_traits import Request

if TYPE_CHECKING:
    from bot.text import Words
    from bot.views.components.message_data import Data


def is_repeated(kind: str, brief: object, data: Data) -> bool:
    if kind == "confirmation-request" and isinstance(brief, DecisionBrief):
        return is_asked_elsewhere(brief)
    return REPEATED in data and not has_trait(kind, Request.ALSO_INFORMS)


def is_asked_elsewhere(brief: DecisionBrief) -> bool:
    return brief.reader is not None and brief.decision.id in brief.reader.asked_elsewhere


def remove_repeated_vote(shown: Message, brief: DecisionBrief, data: Data) -> Message:
    """Leave out the buttons that vote or respond, for as long as a later request is waiting for the same answer."""
    if REPEATED not in data or brief.reader is None or not brief.reader.owes:
        return shown
    return Message(shown.text, [block for block in shown.blocks if block.get("block_id") not in ("vote", "consensus")])


@renders_expired("matter-question")
def render_repeated(_brief: object, _data: Data, words: Words) -> Message:
    note = words.say("request-repeated")
    return message([note], [section(note)])
