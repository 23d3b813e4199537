"""To those in charge: a backup stands in the place of a newer record, and nothing goes on until one of them agrees."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import TYPE_CHECKING

from bot.text import HOME_ZONE, own, person
from bot.views.components.blocks import Message, actions, asking_first, button, note
from bot.views.components.message_data import text_of

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.text import Words


def restored(_brief: DecisionBrief | None, data: Mapping[str, object], words: Words) -> Message:
    """What is missing, and one button; then who has accepted it."""
    when = words.deadline(datetime.fromisoformat(text_of(data, "since")), HOME_ZONE)
    facts = {"body": own(text_of(data, "body_name"), 100), "when": when}
    if by := text_of(data, "by"):
        return note([words.say("record-restored-accepted", who=person(by), **facts)])
    accept = asking_first(
        button("record.accept", words.say("button-accept-loss"), text_of(data, "body")),
        words.say("title-accept-loss"),
        words.say("accept-loss-sure", **facts),
        words.say("button-accept-loss"),
        words.say("close-form"),
    )
    return note([words.say("record-restored", **facts), words.say("record-restored-mend")], actions("record", accept))
