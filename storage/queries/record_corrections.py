"""Queries for corrections to a meeting's record."""

from datetime import datetime

from sqlalchemy import bindparam, delete, select

from storage.facts.base import table_of
from storage.facts.record_corrections import CorrectionState, RecordCorrection
from storage.queries.meetings import of_meeting
from storage.queries.scope import TransactionScope

_c = table_of(RecordCorrection).c
_SELECT_OF_MEETING = of_meeting(RecordCorrection, "number")
_SELECT_WAITING_MEETINGS = (
    select(_c.meeting)
    .where(_c.team == bindparam("by_team"), _c.body == bindparam("by_body"), _c.state == CorrectionState.WAITING)
    .distinct()
    .order_by(_c.meeting)
)
_SELECT_APPLIED_SINCE = (
    RecordCorrection.select()
    .where(_c.body == bindparam("body"), _c.state == CorrectionState.APPLIED, _c.settled_at > bindparam("since"))
    .order_by(_c.number)
)
_DELETE_DRAFT = delete(table_of(RecordCorrection)).where(
    _c.team == bindparam("by_team"), _c.id == bindparam("by_id"), _c.state == CorrectionState.DRAFT
)


class RecordCorrectionQueries(TransactionScope):
    def record_corrections(self, meeting: str, state: CorrectionState | None = None) -> tuple[RecordCorrection, ...]:
        """Return a meeting's corrections, oldest first."""
        corrections = self._all(RecordCorrection, _SELECT_OF_MEETING, meeting=meeting)
        return tuple(correction for correction in corrections if state in (None, correction.state))

    def corrections_applied_since(self, body: str, since: datetime) -> tuple[RecordCorrection, ...]:
        """Return the corrections to any of a body's meetings that were applied after a moment, oldest first."""
        return self._all(RecordCorrection, _SELECT_APPLIED_SINCE, body=body, since=since)

    def meetings_with_waiting_corrections(self, body: str) -> list[str]:
        return [meeting for (meeting,) in self._link.rows(_SELECT_WAITING_MEETINGS, by_team=self.team, by_body=body)]

    def delete_draft_correction(self, correction: str) -> None:
        self._link.change(_DELETE_DRAFT, by_team=self.team, by_id=correction)
