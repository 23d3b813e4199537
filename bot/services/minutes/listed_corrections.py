"""Choose the corrections that approved minutes list. The drafts and the audit log have them all."""

from __future__ import annotations

from typing import TYPE_CHECKING

from storage.facts.record_corrections import CorrectionState, InterestChange

if TYPE_CHECKING:
    from collections.abc import Sequence

    from storage.facts import Correction
    from storage.facts.record_corrections import RecordCorrection
    from storage.transaction import Transaction


def find_minor_corrections(tx: Transaction, meeting: str) -> frozenset[str]:
    """Return the IDs of the accepted corrections that needed no second person and changed no interest."""
    corrections = tx.corrections(meeting)
    accepted = {answer.answers for answer in corrections if answer.taken}
    requests = [request for request in corrections if request.id in accepted]
    applied = tx.record_corrections(meeting, CorrectionState.APPLIED) if requests else ()
    listed = {_find_line(change, requests) for change in _list_major(applied)}
    return frozenset(request.id for request in requests if request.id not in listed)


def _list_major(applied: Sequence[RecordCorrection]) -> list[RecordCorrection]:
    """Return the changes to an interest, and those in a set that needed a second person."""
    major: list[RecordCorrection] = []
    unmatched = [row for row in applied if not row.is_slip]
    # Only the last change in a set has its preview, and one person settles the whole set.
    for last, preview in [(row, row.preview) for row in unmatched if row.preview is not None]:
        earlier = unmatched[: unmatched.index(last) + 1]
        together = [row for row in earlier if row.settled_by == last.settled_by and _is_settled_by_then(row, last)]
        unmatched = [row for row in unmatched if row not in together]
        authors = {row.author for row in together}
        needed_others = preview.needs_second_person or preview.lifting or set(preview.set_aside) - authors
        major += (row for row in together if needed_others or isinstance(row.change, InterestChange))
    return major


def _is_settled_by_then(change: RecordCorrection, last: RecordCorrection) -> bool:
    return (change.settled_at or change.at) <= (last.settled_at or last.at)


def _find_line(change: RecordCorrection, requests: Sequence[Correction]) -> str | None:
    """Return the ID of the line that was added to the draft, with this author and reason, when a change was applied."""
    later = (request for request in requests if request.at >= (change.settled_at or change.at))
    return next((row.id for row in later if (row.person, row.words) == (change.author, change.reason)), None)
