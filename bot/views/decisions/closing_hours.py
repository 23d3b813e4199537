"""The question of when an urgent vote closes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.decisions.urgent_deadline import OFFERED_HOURS, list_allowed_hours
from bot.views.components import form

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.decisions.proposal import OpeningBrief
    from bot.text import Words
    from bot.views.components.blocks import Block

HOURS = "hours"
"""The field's name. A form asks the question if its values have this key, even with no answer."""
CHOSEN_TIME = "chosen"


def read_hours(answer: str) -> int:
    """Return the number of hours in an answer, or 0 if it gives none."""
    return next((hours for hours in OFFERED_HOURS if answer == str(hours)), 0)


def ask_hours(brief: OpeningBrief, values: Mapping[str, str], words: Words, *, is_refused: bool) -> list[Block]:
    """Offer the lengths that the terms allow. Ask nothing if there are none, or if the chosen one `is_refused`."""
    if HOURS not in values or (is_refused and read_hours(values[HOURS])):
        return []
    allowed = list_allowed_hours(brief, values.get("class", ""))
    if not allowed:
        return []
    choices = [(str(hours), words.say("open-hours.in", count=hours), "") for hours in allowed]
    choices.append((CHOSEN_TIME, words.say("open-hours.chosen"), ""))
    field = form.question(HOURS, "open-hours", words, action="open.hours")
    return [{**form.picked(field, choices, entered=values[HOURS]), "dispatch_action": True}]
