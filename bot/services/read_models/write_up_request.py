"""Build the read model of the request to confirm a write-up that has more than motions."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.common.redaction import redact
from bot.services.read_models.meeting import MeetingBrief, OtherEntry, meeting_brief
from bot.services.record.approved_drafts import find_draft_to_approve
from bot.services.record.confirmation_requests import (
    OwnProxy,
    find_shared_motions,
    has_waiting_correction,
    list_partners_present,
    list_requests,
    map_other_entries,
)
from bot.services.record.confirmers import list_entry_givers
from bot.services.record.interest_notes import list_interest_notes, list_ratification_notes
from bot.services.record.proxy_doubts import map_unconfirmed
from bot.services.record.similar_matters import can_read
from bot.services.record.spending_reports import with_cost
from storage.facts.acting import ASSUMED

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingQuery
    from storage.facts.meeting_entries import MeetingEntry
    from storage.transaction import Transaction

MAX_OTHER_ENTRIES = 12
"""The most that fit in a message beside its motions. The rest are requested once these are answered."""


def read_write_up_request(tx: Transaction, query: MeetingQuery) -> MeetingBrief | None:
    """Return the meeting as its reader may see it, with what they are asked to confirm."""
    brief = meeting_brief(tx, query)
    if brief is None or query.reader is None:
        return brief
    entries = map_other_entries(tx, query.meeting).get(query.reader, [])[:MAX_OTHER_ENTRIES]
    motions = find_shared_motions(list_requests(tx, query.meeting).get(query.reader, ()))
    notes = {motion.decision.id: list_interest_notes(tx, motion.decision) for motion in motions}
    for entry in entries:
        decision = tx.decision(entry.about) if entry.is_ratification else None
        if decision is not None and can_read(tx, decision, query.reader):
            notes[entry.id] = list_ratification_notes(tx, decision, entry)
    return replace(
        brief,
        interest_notes=notes,
        entries_to_confirm=tuple(_describe(tx, brief, entry, query.reader) for entry in entries),
        motions_to_confirm=tuple(motions),
    )


def _describe(tx: Transaction, brief: MeetingBrief, entry: MeetingEntry, reader: str) -> OtherEntry:
    if entry.is_ratification and (decision := tx.decision(entry.about)) is not None:
        other = OtherEntry(entry=entry, decision=with_cost(tx, decision))
        if decision.confidential is not None:
            other = OtherEntry(entry=redact(entry), decision=redact(decision))
        other = replace(other, present=list_partners_present(brief.terms, _map_present(tx, entry)))
        other = replace(other, is_being_corrected=has_waiting_correction(tx, entry.meeting, decision.id))
        givers = list_entry_givers(tx, entry)
        own = (proxy for proxy in (entry.vote.proxies if entry.vote else ()) if givers.get(proxy.grantor) == reader)
        if (proxy := next(own, None)) is None:
            is_withdrawn = reader in givers.values()
            return replace(other, own_proxy=OwnProxy(choice=None, is_withdrawn=True)) if is_withdrawn else other
        doubts = {mandate.seat: was for mandate, was in map_unconfirmed(tx, decision, brief.meeting).items()}
        return replace(other, own_proxy=OwnProxy(choice=proxy.instruction, is_assumed=doubts[proxy.grantor] == ASSUMED))
    minutes_of = tx.meeting(entry.about) if entry.is_approval else None
    return OtherEntry(entry=entry, minutes_of=minutes_of, draft=find_draft_to_approve(tx, entry))


def _map_present(tx: Transaction, entry: MeetingEntry) -> dict[str, str]:
    there = tx.present_seats(entry.meeting, until=entry.at)
    return {seat: person for seat, person in there.items() if entry.vote and seat in entry.vote.present}
