"""Load the open actions, earlier minutes and reports that accompany an agenda."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.common.visibility import Shown
from bot.services.read_models.minuted import list_open_actions
from bot.services.read_models.report import report
from bot.services.read_models.withheld import actions_shown
from bot.services.registers.asked import Asked
from storage.facts import ItemKind, MinutesState, SittingState, StandingItem
from storage.facts.between import Asks

if TYPE_CHECKING:
    from collections.abc import Callable

    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.services.read_models.report import ReportBrief
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Enclosure:
    """A document that the pack contains for one item."""

    item: str
    document: MeetingBrief | ReportBrief
    """The meeting whose minutes are enclosed, or a sub-committee's report."""


def add_open_actions(tx: Transaction, brief: MeetingBrief, person: str) -> MeetingBrief:
    """Add the open actions from earlier meetings that `person` may read. The minutes of a closed meeting have them."""
    if Shown.MINUTES not in brief.shown or brief.sitting.state is SittingState.CLOSED:
        return brief
    minuted = list_open_actions(tx, brief.meeting, brief.terms.time_zone)
    actions = actions_shown(tx, minuted.earlier, person)
    owners = {ident: owner.name for ident, owner in tx.people({action.owner for action in actions}).items()}
    return replace(brief, minuted=replace(minuted, earlier=actions), names={**brief.names, **owners})


def list_enclosures(
    tx: Transaction, brief: MeetingBrief, read_minutes: Callable[[str], MeetingBrief | None]
) -> tuple[Enclosure, ...]:
    """Return the documents for the items that the reader may read.

    `read_minutes` returns a meeting as the reader's download of its Part I shows it, or None if they can't have that.
    """
    is_insider = brief.reader is None or brief.reader.belongs or brief.reader.may_run
    enclosures = []
    for _, entry in brief.agenda:
        if entry.is_withheld:
            continue
        if (meeting := _find_minuted_meeting(tx, brief, entry)) and (minutes := read_minutes(meeting)):
            enclosures.append(Enclosure(item=entry.item.id, document=minutes))
        elif is_insider and (received := _read_report(tx, entry)):
            enclosures.append(Enclosure(item=entry.item.id, document=received))
    return tuple(enclosures)


def _find_minuted_meeting(tx: Transaction, brief: MeetingBrief, entry: ItemBrief) -> str:
    """Return the meeting whose minutes go with an item. A pack is for circulation, so an unsent draft stays out."""
    meeting = entry.item.decision if entry.item.kind is ItemKind.MINUTES else ""
    holders = (other.item for _, other in brief.agenda)
    first = next(
        (item for item in holders if item.kind is ItemKind.MINUTES or item.standing == entry.item.standing), None
    )
    # Matters arising can be an item of its own, after the one that has the minutes.
    if entry.item.standing == StandingItem.MATTERS_ARISING and (not entry.item.title or entry.item == first):
        earlier = (
            previous.id for previous in tx.meetings_at_hand(brief.body.id) if previous.held_at < brief.meeting.held_at
        )
        closed = [
            previous for previous in earlier if (held := tx.sitting(previous)) and held.state is SittingState.CLOSED
        ]
        meeting = closed[-1] if closed else ""
    sitting = tx.sitting(meeting) if meeting else None
    return meeting if sitting is not None and sitting.minutes is not MinutesState.NONE else ""


def _read_report(tx: Transaction, entry: ItemBrief) -> ReportBrief | None:
    sent = entry.report
    sender = tx.body(sent.body) if sent is not None and sent.asks is not Asks.REVIEW else None
    if sent is None or sender is None:
        return None
    return report(tx, Asked(body=sender, terms=tx.terms(sender.terms), now=tx.now()), sent.id)
