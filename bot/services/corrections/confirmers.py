"""Choose the second person who confirms corrections, from the record as it stood before them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.corrections.lifted_bars import map_rulers
from bot.services.matters.interests import has_interest
from bot.services.people.confidence import can_read_decision
from bot.services.record.confirmers import choose_meeting_confirmers
from storage.facts.record_corrections import CorrectionState, InterestChange

if TYPE_CHECKING:
    from collections.abc import Sequence

    from storage.facts import Appointment, Decision, Meeting
    from storage.facts.bodies import Handover
    from storage.facts.record_corrections import Preview, RecordCorrection
    from storage.transaction import Transaction


def list_confirmers(
    tx: Transaction, meeting: Meeting, corrections: Sequence[RecordCorrection], preview: Preview
) -> tuple[str, ...]:
    """Return who is asked. It is never an author, an objector, a candidate or someone with an interest in it."""
    sitting = tx.sitting(meeting.id)
    if not preview.needs_second_person or sitting is None:
        return ()
    authors = {correction.author for correction in corrections}
    decisions = list(filter(None, (tx.decision(effect.decision) for effect in preview.effects)))
    concerned = {row.change.person for row in corrections if isinstance(row.change, InterestChange)}
    concerned |= {vote.person for decision in decisions for vote in tx.recorded_votes(decision.id) if vote.disowned}
    elections = {decision.id for decision in decisions}
    chosen: tuple[Appointment | Handover, ...] = (*tx.appointments(meeting.body), *tx.handovers(meeting.body))
    concerned |= {change.person for change in chosen if change.decision in elections}

    def is_free(person: str) -> bool:
        return person not in concerned and not any(
            has_interest(tx, decision.matter, person) or not can_read_decision(tx, decision, person)
            for decision in decisions
        )

    return choose_meeting_confirmers(tx, meeting, sitting, authors, is_free)


def find_waiting(tx: Transaction, decision: Decision) -> tuple[RecordCorrection, ...]:
    """Return the waiting corrections that would change a decision, at the meeting that took or was to ratify it."""
    tabled = tx.tabled(decision.id)
    meetings = [item.meeting for item in tx.matter_items(decision.matter) if item.decision == decision.id]
    meetings += [*(answer.meeting for answer in tx.meeting_answers(decision.id)), *([tabled.meeting] if tabled else [])]
    for meeting in dict.fromkeys(meetings):
        waiting = tx.record_corrections(meeting, CorrectionState.WAITING)
        preview = waiting[-1].preview if waiting else None
        if preview is not None and decision.id in list_held(preview):
            return waiting
    return ()


def list_held(preview: Preview) -> list[str]:
    """Return the decisions that wait with a set. A secret vote always does, or the wait would reveal its effect."""
    return [
        effect.decision
        for effect in preview.effects
        if effect.changes_result or effect.is_secret or effect.is_in_doubt or effect.earlier_text is not None
    ]


def list_awaited(tx: Transaction, decision: Decision) -> tuple[str, ...]:
    """Return whose word is still needed, if this is the first decision that a set holds. They then have one task."""
    waiting = find_waiting(tx, decision)
    meeting, preview = (tx.meeting(waiting[-1].meeting), waiting[-1].preview) if waiting else (None, None)
    if meeting is None or preview is None or list_held(preview)[0] != decision.id:
        return ()
    return list_unanswered(tx, meeting, waiting, preview)


def list_unanswered(
    tx: Transaction, meeting: Meeting, waiting: Sequence[RecordCorrection], preview: Preview
) -> tuple[str, ...]:
    """Return whose word a waiting set still needs."""
    agreed = set(waiting[-1].agreed_by.split())
    groups = (list_confirmers(tx, meeting, waiting, preview), *map_rulers(tx, waiting, preview).values())
    needed = [person for group in groups if agreed.isdisjoint(group) for person in group]
    done = agreed | {correction.author for correction in waiting}
    return tuple(dict.fromkeys((*needed, *(person for person in preview.set_aside if person not in done))))
