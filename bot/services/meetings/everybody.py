"""Record that no one at a meeting has an interest to declare."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.declarations import declarations_item, silent_seats
from bot.services.agenda.items import note_outcome
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.running import ItemSettled, SettleItem, not_yet, settle_item
from bot.services.people.at_meeting import load_meeting, unfit_at
from bot.services.people.meeting_refusals import refuse_at
from storage.facts import Act, AgendaItem, ItemKind, ItemState
from storage.facts.around_meetings import NothingDeclared
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.common.fields import FieldErrors
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NobodyDeclares:
    """Command to record that everyone present was asked, and has nothing to declare unless already declared."""

    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class NobodyDeclared:
    """`seats` is the number of seats that had not answered before."""

    meeting: str
    seats: int


def nobody_declares(tx: Transaction, command: NobodyDeclares) -> NobodyDeclared | Refusal | FieldErrors:
    """Record nothing to declare for each member present who has not answered, and complete the declarations item.

    A member can still declare an interest later, on the item concerned. If the agenda has declarations after the
    current item, as after an election of officers, they are still taken there.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding: Finding | None = unfit_at(tx, "item", meeting, command.act.person) or not_yet(tx, meeting)
    if finding is not None:
        return refuse_at(tx, "item", finding, meeting)

    silent = [seat for seat in silent_seats(tx, meeting) if seat in meeting.there]
    for seat in silent:
        fact = NothingDeclared(
            team=tx.team, id=tx.new_id(), meeting=meeting.meeting.id, seat=seat, person=meeting.there[seat], at=tx.now()
        )
        tx.add(fact)
    tx.log(meeting.body.id, "slack:meeting:nobody-declares", {"meeting": meeting.meeting.id, "of_seats": silent})
    item = declarations_item(tx, meeting)
    if item is not None and item.id == meeting.sitting.item:
        settled = settle_item(tx, SettleItem(act=command.act, item=item.id, outcome=ItemState.DONE, note=item.note))
        if not isinstance(settled, ItemSettled):
            return settled
    elif item is not None and item.state is ItemState.ACCEPTED and not _is_still_to_come(tx, meeting, item):
        note_outcome(tx, meeting, item, ItemState.DONE, item.note)
    return NobodyDeclared(meeting=meeting.meeting.id, seats=len(silent))


def _is_still_to_come(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> bool:
    current = tx.item(meeting.sitting.item) if meeting.sitting.item else None
    return current is not None and current.kind is ItemKind.MATTER and current.place < item.place
