"""Queries for notes that are being typed."""

from sqlalchemy import bindparam, delete

from storage.facts.base import table_of
from storage.facts.note_drafts import NoteDraft
from storage.queries.around_meetings import MeetingDetailQueries

_d = table_of(NoteDraft).c
_SELECT_AT = NoteDraft.select().where(_d.meeting == bindparam("meeting")).order_by(_d.stamp, _d.person, _d.item)
_DELETE = delete(table_of(NoteDraft)).where(
    *(_d[name] == bindparam(name) for name in ("team", "person", "meeting", "item"))
)


class NoteDraftQueries(MeetingDetailQueries):
    """Transaction methods for drafts of notes. Lock the meeting before changing one."""

    def note_drafts_at(self, meeting: str) -> tuple[NoteDraft, ...]:
        """Return everyone's drafts for a meeting, with the last to be typed last."""
        return self._all(NoteDraft, _SELECT_AT, meeting=meeting)

    def put_note_draft(self, draft: NoteDraft) -> None:
        self.delete_note_draft(draft.person, draft.meeting, draft.item)
        self._add(draft)

    def delete_note_draft(self, person: str, meeting: str, item: str) -> None:
        self._link.change(_DELETE, team=self.team, person=person, meeting=meeting, item=item)
