"""Duties said done, what a body keeps coming back to, and how its meetings stand."""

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
_STANDING = Prepared(
    DONE.select()
    .where(_d.body == bindparam("body"), _d.due_on >= bindparam("since"), _d.undone_at.is_(None))
    .order_by(_d.due_on, _d.number)
)
_SAID = Prepared(
    select(_d.key).where(_d.team == bindparam("team"), _d.body == bindparam("body"), text("undone_at IS NULL"))
)
_a = ACTIONS.table.c
_OPEN_ACTIONS = Prepared(
    ACTIONS.select().where(_a.body == bindparam("body"), _a.done_at.is_(None)).order_by(_a.due, _a.id)
)
MARKS, GROUPS = RowMapper(Marked, Marks), RowMapper(SubGroup, SubGroups)
_m, _g = MARKS.table.c, GROUPS.table.c
_OPEN_MARKS = Prepared(
    MARKS.select().where(_m.body == bindparam("body"), _m.closed_at.is_(None)).order_by(_m.at, _m.id)
)
_GROUPS = Prepared(
    GROUPS.select().where(_g.body == bindparam("body"), _g.ended_at.is_(None)).order_by(_g.ends_on, _g.id)
)
_earlier = select(MEETINGS.table.c.id).where(
    MEETINGS.table.c.team == _s.team, MEETINGS.table.c.id == _s.meeting, MEETINGS.table.c.earlier.is_not(None)
)
_SITTINGS = Prepared(SITTINGS.select().where(_s.body == bindparam("body"), ~_earlier.exists()))


class DutyQueries(TransactionScope):
    """The part of a transaction that knows what was said of duties."""

    def add_duty_done(self, done: DutyDone) -> None:
        self._add(DONE, done)

    def duty_done(self, done: str) -> DutyDone | None:
        return self._find(DONE, done)

    def duties_done(self, body: str, since: date) -> tuple[DutyDone, ...]:
        """What was said of duties due from a day on, and stands; in the order of their days."""
        return self._all(DONE, _STANDING, body=body, since=since)

    def duties_said(self, body: str) -> frozenset[str]:
        """The keys of all duties that somebody said are done, and that stands, however long ago they were due."""
        return frozenset(key for (key,) in self._link.rows(_SAID, team=self.team, body=body))

    def undo_duty(self, done: str, by: str, at: datetime) -> None:
        """Take back what was said."""
        DONE.update(self._link, self.team, done, {"undone_by": by, "undone_at": at})

    def sittings(self, body: str) -> tuple[Sitting, ...]:
        """How each meeting of a body stands of which anything is known; none from before it had Quorate."""
        return self._all(SITTINGS, _SITTINGS, body=body)

    def actions_open(self, body: str) -> tuple[ActionPoint, ...]:
        """The actions of a body that are not done, by their days; those without one first."""
        return self._all(ACTIONS, _OPEN_ACTIONS, body=body)

    def add_mark(self, mark: Marked) -> None:
        self._add(MARKS, mark)

    def mark(self, mark: str) -> Marked | None:
        return self._find(MARKS, mark)

    def marks_open(self, body: str) -> tuple[Marked, ...]:
        """Risks and matters for attention that nobody closed, the oldest first."""
        return self._all(MARKS, _OPEN_MARKS, body=body)

    def update_mark(self, mark: str, **changes: Any) -> None:
        MARKS.update(self._link, self.team, mark, changes)

    def add_sub_group(self, group: SubGroup) -> None:
        self._add(GROUPS, group)

    def sub_group(self, group: str) -> SubGroup | None:
        return self._find(GROUPS, group)

    def sub_groups(self, body: str) -> tuple[SubGroup, ...]:
        """Those that go on, by their last days."""
        return self._all(GROUPS, _GROUPS, body=body)

    def update_sub_group(self, group: str, **changes: Any) -> None:
        GROUPS.update(self._link, self.team, group, changes)

    # Names from earlier releases.
    def actions_due(self, body: str) -> tuple[ActionPoint, ...]:
        return tuple(action for action in self.actions_open(body) if action.due)
