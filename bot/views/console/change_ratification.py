"""The way from an open meeting's screens to the form that changes its answer on a ratification."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Block, row_button
from bot.views.meetings.items import listed_title
from storage.facts import ItemKind

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words


def offer_ratification_change(items: Iterable[ItemBrief], brief: MeetingBrief, words: Words) -> list[Block]:
    """Return a button for the last of these items that has such an answer. Its form can choose another."""
    answered = [entry for entry in items if _is_answered(entry)]
    if not answered:
        return []
    value = f"{brief.meeting.id} result {answered[-1].item.decision}"
    return [row_button("correct.entry", "change-ratification", value, listed_title(answered[-1], brief, words), words)]


def _is_answered(entry: ItemBrief) -> bool:
    if entry.item.kind is not ItemKind.RATIFICATION or entry.is_withheld:
        return False
    answer = entry.unconfirmed_entry or entry.answer
    return answer is not None and answer.meeting == entry.item.meeting
