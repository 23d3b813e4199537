"""Queries for finding a matter that comes back in other words, and for the questions that are asked about it."""

from typing import TYPE_CHECKING

from sqlalchemy import bindparam, func, select

from storage import tables as t
from storage.facts import AgendaItem, Decision
from storage.facts.base import table_of
from storage.facts.decisions import IS_ON_RECORD
from storage.facts.matter_questions import MatterQuestion
from storage.queries.matters import MatterQueries

if TYPE_CHECKING:
    from datetime import datetime


_decisions, _items, _questions = table_of(Decision).c, table_of(AgendaItem).c, table_of(MatterQuestion).c
_meetings = table_of(t.Meetings)
_since = bindparam("since", type_=_decisions.opened_at.type)

_SELECT_RECENT_DECISIONS = Decision.select().where(
    _decisions.body == bindparam("body"),
    func.coalesce(_decisions.closed_at, _decisions.closes_at, _decisions.opened_at) >= _since,
    IS_ON_RECORD,
)
_SELECT_RECENT_ITEMS = (
    AgendaItem.select()
    .join(_meetings, (_meetings.c.team == _items.team) & (_meetings.c.id == _items.meeting))
    .where(_meetings.c.body == bindparam("body"), _meetings.c.held_at >= _since)
)
_is_later_removed = (
    select(_decisions.is_removed)
    .where(_decisions.team == _questions.team, _decisions.id == _questions.later)
    .scalar_subquery()
)
_SELECT_OPEN_QUESTIONS = (
    MatterQuestion.select()
    .where(_questions.body == bindparam("body"), _questions.answered_at.is_(None), _is_later_removed.is_(None))
    .order_by(_questions.typed_at, _questions.id)
)


class MatterQuestionQueries(MatterQueries):
    """Transaction methods for questions about matters."""

    def decisions_since(self, body: str, since: datetime) -> tuple[Decision, ...]:
        """Return a body's decisions that were open at or after a moment, in no particular order."""
        return self._in_languages(self._all(Decision, _SELECT_RECENT_DECISIONS, body=body, since=since))

    def items_since(self, body: str, since: datetime) -> tuple[AgendaItem, ...]:
        """Return the agenda items of a body's meetings at or after a moment, in no particular order."""
        return self._noted(self._all(AgendaItem, _SELECT_RECENT_ITEMS, body=body, since=since))

    def open_matter_questions(self, body: str) -> tuple[MatterQuestion, ...]:
        """Return a body's unanswered questions, oldest first, except those about a motion that was removed."""
        return self._all(MatterQuestion, _SELECT_OPEN_QUESTIONS, body=body)
