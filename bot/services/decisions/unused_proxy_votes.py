"""Tell members which of their proxy votes a meeting did not use."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.forecast.ratified import count_proxy_votes
from bot.services.common.write_up_messages import queue_receipts
from bot.services.common.write_ups import RECEIPT, Batch, list_held_batches
from bot.services.decisions.presence_counted import list_absent_proxies
from bot.services.matters.headings import find_scope
from bot.services.people.proxy_instructions import find_motion_vote, map_instructions
from bot.services.record.meeting_entries import is_waiting, list_entries, read_held_answer
from bot.services.record.ratification_votes import find_ratification_item
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.people.proxy_instructions import Instructions
    from storage.facts import Meeting
    from storage.transaction import Transaction

UNUSED = "unused:"
"""Followed by an item's ID, this is a receipt's entry for a proxy vote that was not used."""


def tell_unused(tx: Transaction, meeting: Meeting) -> None:
    """Put each unused vote on its member's receipt, once. Call this at the close, before the receipts are released."""
    lodged = map_instructions(tx, meeting.id)
    if not lodged:
        return
    held = list_held_batches(tx, meeting.body, meeting.id)
    batch = held[-1] if held else Batch(meeting=meeting.id, body=meeting.body, due_at=tx.now(), name=tx.new_id())
    receipts = tx.summarise_messages(meeting.body, lodged, [RECEIPT])
    told = {(receipt.to, entry) for receipt in receipts for entry in str(receipt.data.get("entries", "")).split()}
    for member, instructions in lodged.items():
        unused = (f"{UNUSED}{item}" for item in list_unused(tx, meeting, instructions))
        if entries := [entry for entry in unused if (member, entry) not in told]:
            queue_receipts(tx, replace(batch, due_at=tx.now(), entries=(*batch.entries, *entries)), [member])


def list_unused(tx: Transaction, meeting: Meeting, instructions: Instructions) -> list[str]:
    """Return the items whose vote was neither counted nor set aside. A receipt has its own words for those."""
    used = {*_list_used_on_motions(tx, meeting, instructions), *_list_used_on_ratifications(tx, meeting, instructions)}
    return [item for item in instructions.voted_items if item not in used]


def _list_used_on_motions(tx: Transaction, meeting: Meeting, instructions: Instructions) -> Iterator[str]:
    for tabled in tx.tabled_at(meeting.id):
        own = [row for row in tx.proxies(tabled.decision) if row.lodged_by == instructions.mandate.given_by]
        motion = tx.decision(tabled.decision) if own and own[-1].instruction else None
        if motion is None or motion.state is not DecisionState.CLOSED:
            continue
        if any(proxy.id == own[-1].id for proxy in list_absent_proxies(load_facts(tx, motion))):
            yield from find_motion_vote(tx, own[-1]).items


def _list_used_on_ratifications(tx: Transaction, meeting: Meeting, instructions: Instructions) -> Iterator[str]:
    waiting = (entry for entry in list_entries(tx, meeting) if entry.is_ratification and is_waiting(tx, entry))
    for answer in (*tx.answered_by(meeting.id), *map(read_held_answer, waiting)):
        decision = tx.decision(answer.decision)
        if decision is None or answer.vote is None or not (answer.ratified or answer.vote.voted):
            continue
        item = find_ratification_item(tx, decision, meeting)
        counted = count_proxy_votes(tx.terms(answer.vote.terms or decision.terms), answer.vote)
        if item is not None and instructions.mandate.seat in counted:
            yield from instructions.find_vote(find_scope(tx, item)).items
