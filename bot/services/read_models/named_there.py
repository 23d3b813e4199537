"""Everybody who may be named where a meeting is shown, so that their names are known there."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.read_models.around_meeting import Around
    from bot.services.read_models.items import ItemBrief
    from storage.facts import ActionPoint, Correction, Presence


def named_there(
    house: MeetingFacts, presences: Iterable[Presence], items: Iterable[ItemBrief], beside: Around
) -> Iterator[str]:
    """In the seats, in the room, and on the agenda."""
    yield from (one for one in (*house.holders.values(), house.sitting.called_by) if one)
    yield from [*(one.person for one in presences), *(one.person for one in beside.sendings)]
    yield from [*(one.person for one in beside.marks if one.person), *(one.person for one in beside.views)]
    yield from (who for one in items for who in (*one.invited, one.item.proposed_by, one.item.left_off_by) if who)
    yield from (one.declared_by for item in items for one in item.declared)


def named_after(corrections: Iterable[Correction], actions: Iterable[ActionPoint]) -> Iterator[str]:
    """Who asked for a correction or answered one, and who is to do something."""
    yield from (one.person for one in corrections)
    yield from (one.owner for one in actions)
