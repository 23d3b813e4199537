"""Look up what a meeting recorded besides motions: entries for a second person, reopenings and drafts of minutes."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal

from storage.facts import AgendaItem, Decision, Meeting, Ratification, Sitting
from storage.facts.meeting_entries import EntryKind, MeetingEntry
from storage.facts.record_corrections import CorrectionState, ResultChange
from storage.transaction import Transaction

SETTLED = "slack:record:settled"
CORRECTIONS = "corrections"
"""The key of the question about the waiting corrections."""

FILE_QUESTION = "minutes-file-question"
"""The kind of message that asks whether to replace the file or keep it."""


def list_entries(tx: Transaction, meeting: Meeting) -> tuple[MeetingEntry, ...]:
    """Return a meeting's entries, oldest first. Not all meetings have any, which saves a query for the rest."""
    sitting = tx.sitting(meeting.id)
    return tx.all(MeetingEntry, meeting=meeting.id) if sitting is not None and sitting.has_entries else ()


def find_entry(tx: Transaction, meeting: Meeting | None, about: str) -> MeetingEntry | None:
    """Return a meeting's latest entry about a decision, an earlier meeting's minutes or a person."""
    entries = reversed(list_entries(tx, meeting) if meeting else ())
    return next((entry for entry in entries if entry.about == about), None)


def was_reached(tx: Transaction, meeting: Meeting | None, decision: str) -> bool:
    """Return whether an entry shows that a meeting reached a ratification, and no correction has since denied it."""
    if (entry := find_entry(tx, meeting, decision)) is None:
        return False
    return not any(
        isinstance(row.change, ResultChange) and row.change.decision == decision and not row.change.how.is_answer
        for row in tx.record_corrections(entry.meeting, CorrectionState.APPLIED)
        if (row.settled_at or row.at) >= entry.at
    )


def is_waiting(tx: Transaction, entry: MeetingEntry) -> bool:
    """Return whether an entry is unanswered, and no other meeting has dealt with its business since.

    An approval that proved to have had no quorum waits only if a later correction restores the quorum.
    """
    if entry.is_correct is not None:
        return False
    if entry.is_ratification:
        return all(answer.at < entry.at for answer in tx.meeting_answers(entry.about))
    earlier = tx.sitting(entry.about) if entry.is_approval else None
    return earlier is None or (earlier.awaits_approval and not earlier.is_approval_void(entry.meeting))


@dataclass(frozen=True, slots=True, kw_only=True)
class Approval:
    """A meeting's approval of earlier minutes, as it was recorded."""

    is_outside: bool
    is_waiting: bool = False


def find_approval(tx: Transaction, item: AgendaItem) -> Approval | None:
    """Return the approval under an item for earlier minutes, even if it proved to have had no quorum."""
    earlier, sitting, meeting = tx.sitting(item.decision), tx.sitting(item.meeting), tx.meeting(item.meeting)
    if earlier is None or meeting is None:
        return None
    entry = find_entry(tx, meeting, item.decision)
    if entry is not None and entry.is_correct is not False:
        approval = Approval(is_outside=entry.kind is EntryKind.OUTSIDE_MINUTES, is_waiting=is_waiting(tx, entry))
        return approval if entry.is_correct or approval.is_waiting or earlier.is_approval_void(meeting.id) else None
    if approvers := f"{earlier.void_approvals or ''} {earlier.valid_approvals or ''}".split():
        return Approval(is_outside=earlier.is_approval_outside(meeting.id)) if meeting.id in approvers else None
    is_outside = earlier.approved_outside_at == meeting.held_at
    approved, closed = earlier.minutes_approved_at, sitting.closed_at if sitting else None
    was_in_time = approved is not None and (closed is None or approved <= closed)
    return Approval(is_outside=is_outside) if is_outside or was_in_time else None


def find_waiting_answer(tx: Transaction, decision: Decision) -> MeetingEntry | None:
    """Return a meeting's answer on ratification that is still to be confirmed. A refusal comes before any other."""
    if decision.outcome is None or not decision.outcome.waiting_for:
        return None
    held = (meeting for meeting in tx.meetings(decision.body, after=decision.closed_at) if meeting.held_at <= tx.now())
    entries = filter(None, (find_entry(tx, meeting, decision.id) for meeting in held))
    waiting = (entry for entry in entries if is_waiting(tx, entry))
    return min(waiting, key=lambda entry: entry.kind is not EntryKind.NOT_RATIFIED, default=None)


def read_held_answer(entry: MeetingEntry) -> Ratification:
    """Return the answer on ratification that an entry holds."""
    return Ratification(
        team=entry.team,
        decision=entry.about,
        meeting=entry.meeting,
        ratified=entry.kind is EntryKind.RATIFIED,
        recorded_by=entry.recorded_by,
        note=entry.note,
        at=entry.at,
        vote=entry.vote,
    )


def has_waiting_refusal(tx: Transaction, decision: Decision) -> bool:
    """Return whether a meeting is said to have refused to ratify a decision, which already stops any spending."""
    entry = find_waiting_answer(tx, decision)
    return entry is not None and entry.kind is EntryKind.NOT_RATIFIED


def find_first_reopening(tx: Transaction, sitting: Sitting | None) -> datetime | None:
    """The sitting keeps only the latest time, so a second reopening would hide what the first one added."""
    if sitting is None or sitting.reopened_at is None:
        return None
    events = tx.entries_of(sitting.body, "slack:meeting:reopened")
    times = (event.at for event in events if json.loads(event.bytes)["data"]["meeting"] == sitting.meeting)
    return min((sitting.reopened_at, *times))


@dataclass(frozen=True, slots=True, kw_only=True)
class Settlement:
    """One answer, which `votes` of the `voters` supported. `ref` is set if the question was about a decision."""

    subject: Literal["corrections", "objection", "decision"]
    ref: str
    is_accepted: bool
    votes: int
    voters: int


def list_settlements(tx: Transaction, body: str, meeting: str, *, by_meeting: str) -> tuple[Settlement, ...]:
    """Return the answers that `by_meeting` gave about the record of `meeting`, in the order it gave them."""
    settlements = []
    for event in tx.entries_of(body, SETTLED):
        data = json.loads(event.bytes)["data"]
        if (data["meeting"], data["by_meeting"]) == (meeting, by_meeting):
            decision = tx.decision(data["question"])
            settlements.append(
                Settlement(
                    subject="decision"
                    if decision
                    else "corrections"
                    if data["question"] == CORRECTIONS
                    else "objection",
                    ref=decision.ref if decision else "",
                    is_accepted=data["accepted"],
                    votes=data["votes"],
                    voters=data["voters"],
                )
            )
    return tuple(settlements)


# A secretary's own file of minutes, which takes the place of Quorate's text.
# The bytes are an upload. The event that stores a meeting's minutes names it and gives its hash, so no table says which
# file is current.


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesFile:
    """`items` and `decisions` were open when `by` confirmed what the file leaves out, so it may describe them."""

    upload: str
    form: str
    sha256: str
    by: str
    items: tuple[str, ...]
    decisions: tuple[str, ...]
    interests: tuple[str, ...] = ()
    """For a public copy, the interests whose details it may give."""
    is_note_changed: bool = False
    """Quorate's note has changed since the file was uploaded or kept."""


def parse_file(data: Mapping[str, Any] | None) -> MinutesFile | None:
    if data is None:
        return None
    lists: dict[str, Any] = {name: tuple(data[name]) for name in ("items", "decisions", "interests")}
    return MinutesFile(**{**data, **lists})


def find_stored_data(tx: Transaction, body: str, meeting: str) -> Mapping[str, Any] | None:
    """Return the data of the latest event that stored a meeting's minutes."""
    events = (event.bytes for event in reversed(tx.stored_minutes_events(body)) if meeting.encode() in event.bytes)
    versions = (json.loads(event)["data"] for event in events)
    return next((data for data in versions if data["meeting"] == meeting), None)


def has_minutes_file(tx: Transaction, body: str, meeting: str) -> bool:
    """Return whether a meeting's minutes are the secretary's own file."""
    return bool(meeting) and parse_file((find_stored_data(tx, body, meeting) or {}).get("file")) is not None


# The drafts of minutes that no correction accounts for, such as the one that follows a confirmation.
# A draft's number is one more than these and the accepted corrections together.


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftUpdate:
    made: str
    """When it was made (ISO)."""
    corrections: int
    """How many corrections had been accepted by then."""

    @property
    def at(self) -> datetime:
        return datetime.fromisoformat(self.made)


def parse_updates(data: Mapping[str, Any]) -> tuple[DraftUpdate, ...]:
    """Read them from the event that stored a meeting's minutes."""
    return tuple(DraftUpdate(**update) for update in data.get("updates", ()))


def list_draft_updates(tx: Transaction, sitting: Sitting) -> tuple[DraftUpdate, ...]:
    data = find_stored_data(tx, sitting.body, sitting.meeting) if sitting.minutes_sent_at else None
    return parse_updates(data or {})
