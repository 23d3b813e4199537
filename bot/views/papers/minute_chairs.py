"""Say under an item who chaired it, if a reader of the minutes would otherwise expect someone else."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.papers.minute_names import find_meeting_chair, find_occupant, name_person
from bot.views.papers.minute_order import sort_as_taken
from storage.facts import ItemKind

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words


def describe_item_chair(
    item: ItemBrief, brief: MeetingBrief, words: Words, is_shown: Callable[[ItemBrief], bool] | None
) -> list[str]:
    """A Chair whom the meeting elected is named once. `is_shown` is for a document that leaves out some items."""
    chairs = brief.minuted.item_chairs.get(item.item.id) or (find_occupant(item.chair, brief, item.item.settled_at),)
    if not set(chairs) - {"", find_meeting_chair(brief)}:
        return []
    key = "minute-took-the-chair" if len(chairs) == 1 else "minute-shared-the-chair"
    taken_over = [entry.item.id for entry in _list_taken_over(brief) if is_shown is None or is_shown(entry)]
    if item.item.id in taken_over[1:]:
        return []
    if item.item.id in taken_over:
        key = "minute-took-over"
    return [words.say(key, who=words.listing([name_person(who, brief, words) for who in chairs]))]


def _list_taken_over(brief: MeetingBrief) -> list[ItemBrief]:
    """Return the unbroken run of Part I items with which a newly elected Chair finished the meeting."""
    winners = {(election.person,) for election in brief.elected if election.office == brief.terms.chair}
    if len(winners) != 1:
        return []
    run: list[ItemBrief] = []
    for _, entry in sort_as_taken(brief.agenda, brief):
        chairs = brief.minuted.item_chairs.get(entry.item.id)
        if not chairs or entry.item.kind is ItemKind.DECLARATIONS:
            continue
        if chairs not in winners:
            run = []
        elif entry.confidential is None:
            run.append(entry)
    return run
