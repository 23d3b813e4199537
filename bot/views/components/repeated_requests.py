"""The note that is left in place of a request once it has been sent again."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.read_models.decision import DecisionBrief
from bot.views.components.blocks import Message, message, section
from storage.facts.acts import REPEATED

if TYPE_CHECKING:
    from bot.text import Words
    from bot.views.components.message_data import Data


def is_repeated(kind: str, brief: object, data: Data) -> bool:
    """Once a proxy vote is cast, its first request comes back, because that is where the vote is changed."""
    is_cast = kind == "proxy-ballot" and isinstance(brief, DecisionBrief) and data.get("proxy") in brief.chosen
    return REPEATED in data and not is_cast


def render_repeated(_brief: object, _data: Data, words: Words) -> Message:
    note = words.say("request-repeated")
    return message([note], [section(note)])
