"""Leaves out of a meeting's brief what its reader may not see, so that no page, form or message can show it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from bot.services.common.visibility import Shown
from bot.services.read_models.minuted import Minuted
from storage.facts import MinutesState, SittingState

if TYPE_CHECKING:
    from bot.services.people.absent_partners import AbsentPartner
    from bot.services.read_models.around_meeting import Around
    from bot.services.read_models.items import ItemBrief
    from storage.facts import Presence, Sitting


@dataclass(frozen=True, slots=True, kw_only=True)
class Parts:
    """What of a meeting is not for everybody who may know of it."""

    items: tuple[ItemBrief, ...]
    sitting: Sitting
    presences: tuple[Presence, ...]
    around: Around


def as_seen(parts: Parts, person: str, shown: frozenset[Shown]) -> Mapping[str, Any]:
    """What changes in the brief for somebody who may see this much of the meeting."""
    readable = Shown.NOTES if parts.sitting.minutes is MinutesState.NONE else Shown.MINUTES
    minuted = parts.sitting.state is SittingState.CLOSED and readable in shown
    parts = replace(parts, around=_around(parts.around, person, shown | ({Shown.VIEWS} if minuted else set())))
    if Shown.AGENDA not in shown:
        parts = _own_items(parts, person if Shown.ITEM in shown else "")
    # The note of decisions is for everyone on the committee from the close, even before the draft minutes are sent.
    has_record = parts.sitting.state is SittingState.CLOSED and Shown.MINUTES in shown
    if Shown.INTERESTS not in shown:
        items = (item.withhold_natures(lambda _interest: False) for item in parts.items)
        parts = replace(parts, items=tuple(item if has_record else replace(item, declared=()) for item in items))
    if readable not in shown:
        bare = tuple(replace(one, item=replace(one.item, note="")) for one in parts.items)
        parts = replace(parts, items=bare, sitting=replace(parts.sitting, financial_log=None))
    changed = {"items": parts.items, "sitting": parts.sitting, "presences": parts.presences, "around": parts.around}
    unread = {} if readable in shown else {"corrections": ()} if has_record else _UNREAD
    return {**changed, "shown": shown, **unread}


_UNREAD: Mapping[str, Any] = {"actions": (), "corrections": (), "minuted": Minuted()}


def _around(around: Around, person: str, shown: frozenset[Shown]) -> Around:
    """Views go to whoever presides, and stay with whoever shared them; addresses to those in charge."""
    if Shown.VIEWS not in shown:
        away = tuple(_wordless(one, person) for one in around.partners_away)
        own = tuple(one for one in around.views if one.person == person)
        around = replace(around, views=own, partners_away=away)
    if around.copying is not None and Shown.ADDRESSES not in shown:
        bare = tuple(replace(one, email="") for one in around.copying.recipients)
        around = replace(around, copying=replace(around.copying, recipients=bare))
    return around


def _wordless(partner: AbsentPartner, person: str) -> AbsentPartner:
    """That it sent a position, and not what that says."""
    positions = (one if one.person == person else replace(one, words="") for one in partner.positions)
    return replace(partner, positions=tuple(positions))


def _own_items(parts: Parts, person: str) -> Parts:
    """What somebody invited sees: when and where it is, and the items for which they are."""
    invitations = tuple(one for one in parts.around.invitations if one.person == person)
    return Parts(
        items=tuple(one for one in parts.items if person in one.invited),
        sitting=replace(parts.sitting, matters=""),
        presences=tuple(one for one in parts.presences if one.person == person),
        around=replace(parts.around, absent={}, invitations=invitations),
    )
