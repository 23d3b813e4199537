"""Queries for members' absences."""

from collections.abc import Collection

from sqlalchemy import bindparam

from storage.database.batch_reads import among, listed
from storage.facts.absences import Absence, CoverChoice
from storage.facts.base import table_of
from storage.queries.mandates import MandateQueries

_a = table_of(Absence).c
_SELECT_UNENDED = Absence.select().where(_a.body == bindparam("body"), _a.ended_at.is_(None)).order_by(_a.number)
_c = table_of(CoverChoice).c
_SELECT_CHOICES = CoverChoice.select().where(among(_c.subject, "subjects")).order_by(_c.number)


class AbsenceQueries(MandateQueries):
    """Transaction methods for absences. Writers hold the lock of `lock_mandates`."""

    def absences(self, body: str) -> tuple[Absence, ...]:
        """Return a body's absences that were not cut short, including past and future ones, oldest first."""
        return self._all(Absence, _SELECT_UNENDED, body=body)

    def cover_choices(self, subjects: Collection[str]) -> tuple[CoverChoice, ...]:
        """Return the entries about these absences, meetings, votes and interests, oldest first."""
        return self._all(CoverChoice, _SELECT_CHOICES, subjects=listed(subjects)) if subjects else ()
