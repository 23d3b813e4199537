"""Queries for duties marked as done, open actions, risks, sub-groups and the states of a body's meetings."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any

from sqlalchemy import bindparam, select, text

from storage.database.connection import Prepared
from storage.facts.duties import DutyDone
from storage.facts.matters import Marked, SubGroup
from storage.facts.meetings import ActionPoint, Sitting
from storage.queries.meetings import ACTIONS, SITTINGS
from storage.queries.outcomes import MEETINGS
from storage.queries.row_mapper import RowMapper
from storage.queries.scope import TransactionScope
from storage.tables.duties import DutiesDone
from storage.tables.matters import Marks, SubGroups

DONE = RowMapper(DutyDone, DutiesDone)
_d, _s = DONE.table.c, SITTINGS.table.c
_SELECT_DONE = Prepared(
    DONE.select()
    .where(_d.body == bindparam("body"), _d.due_on >= bindparam("since"), _d.undone_at.is_(None))
    .order_by(_d.due_on, _d.number)
)
_SELECT_DONE_KEYS = Prepared(
    select(_d.key).where(_d.team == bindparam("team"), _d.body == bindparam("body"), text("undone_at IS NULL"))
)
_a = ACTIONS.table.c
_SELECT_OPEN_ACTIONS = Prepared(
    ACTIONS.select()
    .where(_a.body == bindparam("body"), _a.done_at.is_(None), _a.removed_at.is_(None))
    .order_by(_a.due, _a.id)
)
MARKS, GROUPS = RowMapper(Marked, Marks), RowMapper(SubGroup, SubGroups)
_m, _g = MARKS.table.c, GROUPS.table.c
_SELECT_OPEN_MARKS = Prepared(
    MARKS.select().where(_m.body == bindparam("body"), _m.closed_at.is_(None)).order_by(_m.at, _m.id)
)
_SELECT_GROUPS = Prepared(
    GROUPS.select().where(_g.body == bindparam("body"), _g.ended_at.is_(None)).order_by(_g.ends_on, _g.id)
)
_earlier = select(MEETINGS.table.c.id).where(
    MEETINGS.table.c.team == _s.team, MEETINGS.table.c.id == _s.meeting, MEETINGS.table.c.earlier.is_not(None)
)
_SELECT_SITTINGS = Prepared(SITTINGS.select().where(_s.body == bindparam("body"), ~_earlier.exists()))


class DutyQueries(TransactionScope):
    """Transaction methods for completed duties and the records that duties are derived from."""

    def add_duty_done(self, done: DutyDone) -> None:
        self._add(DONE, done)

    def duty_done(self, done: str) -> DutyDone | None:
        return self._find(DONE, done)

    def duties_done(self, body: str, since: date) -> tuple[DutyDone, ...]:
        """Return the duties due from `since` on that are marked as done or not needed, by due date."""
        return self._all(DONE, _SELECT_DONE, body=body, since=since)

    def duties_said(self, body: str) -> frozenset[str]:
        """Return the keys of all of a body's duties that are marked as done or not needed, however old they are."""
        return frozenset(key for (key,) in self._link.rows(_SELECT_DONE_KEYS, team=self.team, body=body))

    def undo_duty(self, done: str, by: str, at: datetime) -> None:
        """Withdraw the statement that a duty is done or not needed."""
        DONE.update(self._link, self.team, done, {"undone_by": by, "undone_at": at})

    def sittings(self, body: str) -> tuple[Sitting, ...]:
        """Return the state of each of a body's meetings that has one, except meetings from before it used Quorate."""
        return self._all(SITTINGS, _SELECT_SITTINGS, body=body)

    def actions_open(self, body: str) -> tuple[ActionPoint, ...]:
        """Return a body's unfinished actions by due date, with undated actions first."""
        return self._all(ACTIONS, _SELECT_OPEN_ACTIONS, body=body)

    def add_mark(self, mark: Marked) -> None:
        self._add(MARKS, mark)

    def mark(self, mark: str) -> Marked | None:
        return self._find(MARKS, mark)

    def marks_open(self, body: str) -> tuple[Marked, ...]:
        """Return a body's open risks and matters for attention, oldest first."""
        return self._all(MARKS, _SELECT_OPEN_MARKS, body=body)

    def update_mark(self, mark: str, **changes: Any) -> None:
        MARKS.update(self._link, self.team, mark, changes)

    def add_sub_group(self, group: SubGroup) -> None:
        self._add(GROUPS, group)

    def sub_group(self, group: str) -> SubGroup | None:
        return self._find(GROUPS, group)

    def sub_groups(self, body: str) -> tuple[SubGroup, ...]:
        """Return a body's active sub-groups, ordered by end date."""
        return self._all(GROUPS, _SELECT_GROUPS, body=body)

    def update_sub_group(self, group: str, **changes: Any) -> None:
        GROUPS.update(self._link, self.team, group, changes)
