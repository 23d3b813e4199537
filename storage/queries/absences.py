"""Queries for members' absences."""

from __future__ import annotations

from collections.abc import Collection

from sqlalchemy import bindparam

from storage import tables as t
from storage.database.batch_reads import among, listed
from storage.database.connection import Prepared
from storage.facts.absences import Absence, CoverChoice
from storage.queries.mandates import MandateQueries
from storage.queries.row_mapper import RowMapper

ABSENCES = RowMapper(Absence, t.Absences)
_a = ABSENCES.table.c
_SELECT_UNENDED = Prepared(
    ABSENCES.select().where(_a.body == bindparam("body"), _a.ended_at.is_(None)).order_by(_a.number)
)
CHOICES = RowMapper(CoverChoice, t.CoverChoices)
_c = CHOICES.table.c
_SELECT_CHOICES = Prepared(CHOICES.select().where(among(_c.subject, "subjects")).order_by(_c.number))


class AbsenceQueries(MandateQueries):
    """Transaction methods for absences. Writers hold the lock of `lock_mandates`."""

    def add_absence(self, absence: Absence) -> None:
        self._add(ABSENCES, absence)

    def absence(self, absence: str) -> Absence | None:
        return self._find(ABSENCES, absence)

    def absences(self, body: str) -> tuple[Absence, ...]:
        """Return a body's absences that were not cut short, including past and future ones, oldest first."""
        return self._all(ABSENCES, _SELECT_UNENDED, body=body)

    def end_absence(self, absence: str) -> None:
        ABSENCES.update(self._link, self.team, absence, {"ended_at": self.now()})

    def set_absence_meetings(self, absence: str, meetings: str) -> None:
        ABSENCES.update(self._link, self.team, absence, {"meetings": meetings})

    def add_cover_choice(self, choice: CoverChoice) -> None:
        self._add(CHOICES, choice)

    def cover_choices(self, subjects: Collection[str]) -> tuple[CoverChoice, ...]:
        """Return the entries about these absences, meetings, votes and interests, oldest first."""
        return self._all(CHOICES, _SELECT_CHOICES, subjects=listed(subjects)) if subjects else ()
