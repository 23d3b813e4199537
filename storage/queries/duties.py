"""Queries for duties marked as done, open actions, risks, sub-groups and the states of a body's meetings."""

from datetime import date, datetime

from sqlalchemy import bindparam, select, text

from storage.facts.base import table_of
from storage.facts.duties import DutyDone
from storage.facts.matters import Marked, SubGroup
from storage.facts.meetings import ActionPoint, Sitting
from storage.facts.outcomes import Meeting
from storage.queries.scope import TransactionScope

_d, _s = table_of(DutyDone).c, table_of(Sitting).c
_SELECT_DONE = (
    DutyDone.select()
    .where(_d.body == bindparam("body"), _d.due_on >= bindparam("since"), _d.undone_at.is_(None))
    .order_by(_d.due_on, _d.number)
)
_SELECT_DONE_KEYS = select(_d.key).where(
    _d.team == bindparam("team"), _d.body == bindparam("body"), text("undone_at IS NULL")
)
_a = table_of(ActionPoint).c
_SELECT_OPEN_ACTIONS = (
    ActionPoint.select()
    .where(_a.body == bindparam("body"), _a.done_at.is_(None), _a.removed_at.is_(None))
    .order_by(_a.due, _a.id)
)
_m, _g = table_of(Marked).c, table_of(SubGroup).c
_SELECT_OPEN_MARKS = Marked.select().where(_m.body == bindparam("body"), _m.closed_at.is_(None)).order_by(_m.at, _m.id)
_SELECT_GROUPS = (
    SubGroup.select().where(_g.body == bindparam("body"), _g.ended_at.is_(None)).order_by(_g.ends_on, _g.id)
)
_earlier = select(table_of(Meeting).c.id).where(
    table_of(Meeting).c.team == _s.team, table_of(Meeting).c.id == _s.meeting, table_of(Meeting).c.earlier.is_not(None)
)
_SELECT_SITTINGS = Sitting.select().where(_s.body == bindparam("body"), ~_earlier.exists())


class DutyQueries(TransactionScope):
    """Transaction methods for completed duties and the records that duties are derived from."""

    def duties_done(self, body: str, since: date) -> tuple[DutyDone, ...]:
        """Return the duties due from `since` on that are marked as done or not needed, by due date."""
        return self._all(DutyDone, _SELECT_DONE, body=body, since=since)

    def duties_said(self, body: str) -> frozenset[str]:
        """Return the keys of all of a body's duties that are marked as done or not needed, however old they are."""
        return frozenset(key for (key,) in self._link.rows(_SELECT_DONE_KEYS, team=self.team, body=body))

    def undo_duty(self, done: str, by: str, at: datetime) -> None:
        """Withdraw the statement that a duty is done or not needed."""
        self._update(DutyDone, done, undone_by=by, undone_at=at)

    def sittings(self, body: str) -> tuple[Sitting, ...]:
        """Return the state of each of a body's meetings that has one, except meetings from before it used Quorate."""
        return self._all(Sitting, _SELECT_SITTINGS, body=body)

    def actions_open(self, body: str) -> tuple[ActionPoint, ...]:
        """Return a body's unfinished actions by due date, with undated actions first."""
        return self._all(ActionPoint, _SELECT_OPEN_ACTIONS, body=body)

    def marks_open(self, body: str) -> tuple[Marked, ...]:
        """Return a body's open risks and matters for attention, oldest first."""
        return self._all(Marked, _SELECT_OPEN_MARKS, body=body)

    def sub_groups(self, body: str) -> tuple[SubGroup, ...]:
        """Return a body's active sub-groups, ordered by end date."""
        return self._all(SubGroup, _SELECT_GROUPS, body=body)
