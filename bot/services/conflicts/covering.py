"""Before ruling on an interest in an item, make the lines that follow it its parts, so that the ruling covers them."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.agenda.agreement import note_edit
from bot.services.agenda.extent import list_down_to, make_parts
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.conflicts.ruling import check_can_rule
from bot.services.conflicts.subjects import load_item
from bot.services.matters.interests import find_entry
from storage.facts import Act, ItemConflict, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ExtendRuling:
    act: Act
    conflict: str
    last: str
    """The ID of the last item to cover."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RulingExtended:
    item: str


def extend_ruling(tx: Transaction, command: ExtendRuling) -> RulingExtended | Refusal:
    """It must come before the ruling, because that tells the member what it covers."""
    entry = find_entry(tx, command.conflict)
    if not isinstance(entry, ItemConflict) or (subject := load_item(tx, entry.item)) is None:
        return refuse_unknown("no-such-offer")
    entry = next(current for current in subject.list_entries() if current.id == entry.id)
    if (finding := check_can_rule(tx, subject, entry)) is not None:
        return subject.refuse("ruling", finding)
    lines = list_down_to(tx, subject.record, command.last)
    if entry.ruling is not None or not lines:
        return subject.refuse("ruling", not_met(subject.terms, "cannot-cover", "meeting"))
    make_parts(tx, subject.record, lines)
    if subject.meeting.sitting.state is SittingState.CALLED:
        note_edit(tx, subject.meeting)
    return RulingExtended(item=entry.item)
