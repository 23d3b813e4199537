"""Make an agenda item and its decisions confidential to members, with a reason, or make them open again."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.agenda.agreement import note_edit
from bot.services.agenda.items import is_automatic, lies_ahead
from bot.services.agenda.order import is_listed, place_item
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import get_body, refresh_result, send_confidential_copies
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase, Role
from bot.services.people.at_meeting import (
    load_meeting,
    out_of_phase,
    refuse_at,
    roles_at,
)
from bot.services.people.confidence import is_item_hidden
from bot.services.record.minutes_file import report_confidential_item
from storage.facts import Act, DecisionState, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepConfidential:
    """`reason` says why the item is confidential. An empty reason makes it open to everyone again."""

    act: Act
    item: str
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Kept:
    """`confidential` is the item's new status."""

    item: str
    meeting: str
    title: str
    confidential: bool


def keep_confidential(tx: Transaction, command: KeepConfidential) -> Kept | Refusal | FieldErrors:
    """Make an item confidential or open, and update the messages in the channel.

    Those who run the meeting can do this, and so can the item's proposer until they leave.
    """
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    roles = roles_at(tx, meeting, command.act.person)
    if roles and item.proposed_by == command.act.person:
        roles |= {Role.OPENER}
    finding = check_role("confidence", roles, meeting.terms) or out_of_phase(meeting, Phase.WHENEVER)
    if finding is None and is_item_hidden(tx, item.id, command.act.person):
        finding = not_met(meeting.terms, "item-hidden", "meeting")
    if finding is not None:
        return refuse_at(tx, "confidence", finding, meeting)
    reason = clean_text(command.reason, lines=True)
    if (error := check_words(reason, name="reason", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"reason": error})

    set_confidentiality(tx, meeting, item, reason)
    return Kept(item=item.id, meeting=meeting.meeting.id, title=item.title, confidential=bool(reason))


def set_confidentiality(tx: Transaction, house: MeetingFacts, item: AgendaItem, reason: str) -> None:
    """Make an item and its decisions confidential, or open if `reason` is empty. The caller checks permission."""
    _mark_item(tx, item, reason or None)
    data = {
        "item": item.id,
        "reason": tx.text(reason) if reason else None,
        "was_confidential": item.confidential is not None,
    }
    tx.log(house.body.id, "slack:agenda:item-confidential" if reason else "slack:agenda:item-open", data)
    _mark_decisions(tx, item, reason or None)
    _mark_later_items(tx, item, reason or None)
    if reason and item.confidential is None:
        report_confidential_item(tx, house, item.id)

    if house.sitting.state is SittingState.CALLED:
        note_edit(tx, house)


def _mark_item(tx: Transaction, item: AgendaItem, reason: str | None) -> None:
    tx.update_item(item.id, confidential=reason)
    if is_listed(item) and (item.confidential is None) != (reason is None):
        place_item(tx, item)


def _mark_decisions(tx: Transaction, item: AgendaItem, reason: str | None) -> None:
    """Give the motions under an item the same confidentiality as the item."""
    for tabled in tx.tabled_at(item.meeting):
        decision = tx.lock_decision(tabled.decision, exclusive=True) if tabled.item == item.id else None
        if decision is None:
            continue
        tx.update_decision(decision.id, confidential=reason)
        decision = replace(decision, confidential=reason)
        if reason is not None:
            tx.redraw_all_to(get_body(tx, decision).channel, decision.id)
        if decision.state is DecisionState.CLOSED:
            refresh_result(tx, decision)
        send_confidential_copies(tx, decision)


def _mark_later_items(tx: Transaction, item: AgendaItem, reason: str | None) -> None:
    """Give the same confidentiality to the items that Quorate has already put on later agendas for this one."""
    for later in tx.matter_items(item.matter):
        follows = is_automatic(later) and lies_ahead(later) and later.proposed_at >= item.proposed_at
        meeting = load_meeting(tx, later.meeting) if follows and later.meeting != item.meeting else None
        if meeting is not None and later.confidential == item.confidential:
            _mark_item(tx, later, reason)
