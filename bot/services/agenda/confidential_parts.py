"""Pass an item's confidentiality on to its parts, its motions and the business that followed from it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.agenda.items import is_automatic, lies_ahead
from bot.services.agenda.later_business import (
    Business,
    follows_heading,
    list_following_parts,
    list_petitions_about,
    trace_business,
)
from bot.services.agenda.numbering import store_letters
from bot.services.agenda.order import gather_parts, is_listed, place_item
from bot.services.common.decided_alone import get_body
from bot.services.common.messages import refresh_result, send_confidential_copies
from bot.services.common.sent_files import recall_files_about
from bot.services.matters.headings import find_motion_scope, find_scope, list_parts
from bot.services.people.at_meeting import (
    load_meeting,
)
from bot.services.record.minutes_file_questions import report_confidential_item
from bot.services.votes.petitions import hide_petition
from storage.facts import DecisionState, ItemState

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


def inherit_confidentiality(tx: Transaction, item_id: str, heading_id: str | None) -> None:
    """Give an item the confidentiality of its new heading. If that has none, what the item had becomes its own."""
    item = tx.item(item_id)
    heading = tx.item(heading_id) if heading_id else None
    if item is None or not follows_heading(item):
        return
    if heading is None or heading.confidential is None:
        if item.inherits_confidentiality:
            tx.update_item(item.id, inherits_confidentiality=None)
    elif item.confidential is None and (meeting := load_meeting(tx, item.meeting)) is not None:
        mark_everywhere(tx, meeting, item, heading.confidential, is_inherited=item.heading == heading.id)


def find_confidential_heading(tx: Transaction, item: AgendaItem) -> AgendaItem | None:
    here = (heading for heading in find_scope(tx, item).headings if heading.meeting == item.meeting)
    kept = (heading for heading in here if heading.state is not ItemState.NOT_TAKEN)
    return next((heading for heading in kept if heading.confidential is not None), None)


def mark_everywhere(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, reason: str | None, *, is_inherited: bool
) -> None:
    """Mark or open an item, with its parts, its motions and Quorate's copies of it on coming agendas.

    Marking also hides everything else that followed from it. Opening doesn't open that, because it has its own words.
    """
    business = trace_business(tx, [item]) if reason is not None else Business()
    for later in sorted({other.meeting for other in business.items.values()} - {item.meeting}):
        tx.lock_meeting(later)  # Meetings are locked before their decisions.
    for marked in _mark_with_parts(tx, meeting, item, reason, is_inherited=is_inherited):
        _mark_later_items(tx, marked, reason, is_inherited=is_inherited or marked is not item)
    if reason is not None:
        _hide_business(tx, meeting, business, reason)


def _hide_business(tx: Transaction, source: MeetingFacts, business: Business, reason: str) -> None:
    """Mark whatever is still open, and recall the files. Each is read again, because an item takes others with it."""
    for ident in business.items:
        item = tx.item(ident)
        if item and item.confidential is None and (meeting := load_meeting(tx, item.meeting)) is not None:
            _mark_with_parts(tx, meeting, item, reason, is_inherited=False)
    for ident in business.decisions:
        decision = tx.lock_decision(ident, exclusive=True)
        if decision is not None and decision.confidential is None:
            data = {"ref": decision.ref, "reason": tx.text(reason)}
            tx.log(decision.body, "slack:decision:made-confidential", data, decision=decision.id)
            _mark_decision(tx, decision, reason)
    for petition in list_petitions_about(tx, source.body.id, business.decisions.values()):
        hide_petition(tx, source.body, petition, reason)
    recall_files_about(tx, source.body.id, business.items.values(), business.decisions.values())


def _mark_with_parts(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, reason: str | None, *, is_inherited: bool
) -> list[AgendaItem]:
    """Return the marked items as they were. Each part stores the reason too, so no reader looks for a heading."""
    marked = [item, *list_following_parts(tx, item)]
    for other in marked:
        inherits = reason is not None and (is_inherited or other is not item)
        tx.update_item(other.id, confidential=reason, inherits_confidentiality=inherits or None)
    if is_listed(item) and (item.confidential is None) != (reason is None):
        place_item(tx, item)
        gather_parts(tx, item.meeting, {part.id for part in list_parts(tx.items(item.meeting), item.id)})
    store_letters(tx, item.meeting)
    for other in marked:
        _record_change(tx, meeting, other, reason)
    return marked


def _record_change(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, reason: str | None) -> None:
    data = {
        "item": item.id,
        "reason": tx.text(reason) if reason else None,
        "was_confidential": item.confidential is not None,
    }
    tx.log(item.body, "slack:agenda:item-confidential" if reason else "slack:agenda:item-open", data)
    _mark_decisions(tx, item)
    if reason and item.confidential is None:
        report_confidential_item(tx, meeting, item.id)


def _mark_decisions(tx: Transaction, item: AgendaItem) -> None:
    """Give each motion under an item, or that covers it, the confidentiality of all the business that it decides."""
    for tabled in tx.tabled_at(item.meeting):
        is_affected = item.id in (tabled.item, *(tabled.covers or "").split())
        decision = tx.lock_decision(tabled.decision, exclusive=True) if is_affected else None
        if decision is not None:
            _mark_decision(tx, decision, find_motion_scope(tx, tabled).confidential)


def _mark_decision(tx: Transaction, decision: Decision, reason: str | None) -> None:
    tx.update_decision(decision.id, confidential=reason)
    decision = replace(decision, confidential=reason)
    if reason is not None:
        tx.redraw_all_to(get_body(tx, decision).channel, decision.id)
    if decision.state is DecisionState.CLOSED:
        refresh_result(tx, decision)
    send_confidential_copies(tx, decision)


def _mark_later_items(tx: Transaction, item: AgendaItem, reason: str | None, *, is_inherited: bool) -> None:
    """Give the same confidentiality to the items that Quorate has already put on later agendas for this one."""
    for later in tx.matter_items(item.matter):
        follows = is_automatic(later) and lies_ahead(later) and later.proposed_at >= item.proposed_at
        meeting = load_meeting(tx, later.meeting) if follows and later.meeting != item.meeting else None
        if meeting is None or later.confidential != item.confidential or (is_inherited and not follows_heading(later)):
            continue
        if reason is not None or _can_open(tx, later):
            _mark_with_parts(tx, meeting, later, reason, is_inherited=is_inherited)


def _can_open(tx: Transaction, item: AgendaItem) -> bool:
    """An item that ratifies or continues a vote between meetings has its title, so it is opened only after that."""
    about = tx.decision(item.decision) if item.decision and tx.tabled(item.decision) is None else None
    return find_confidential_heading(tx, item) is None and (about is None or about.confidential is None)
