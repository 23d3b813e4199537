"""Queries for draft bodies, versions of terms, appointments, external contacts and parent bodies."""

from datetime import datetime
from typing import Any

from sqlalchemy import bindparam, delete, or_

from storage import tables as t
from storage.database.connection import Sql
from storage.facts import Body, Person
from storage.facts.base import table_of
from storage.facts.between import ParentNamed, SentUp
from storage.facts.bodies import (
    NEVER_BEGAN,
    AdoptedInterview,
    Appointment,
    AppointmentState,
    Contact,
    Draft,
    DraftState,
    Handover,
    HandoverState,
    Version,
)
from storage.queries.people import PeopleQueries

_d, _a, _c = table_of(Draft).c, table_of(Appointment).c, table_of(Contact).c
_seats, _attendances = table_of(t.Seats), table_of(t.Attendances)

_is_active = or_(_d.state == DraftState.OPEN, _d.state == DraftState.SUBMITTED)
_SELECT_ACTIVE_DRAFTS = Draft.select().where(_is_active).order_by(_d.started_at, _d.id)
_LOCK_DRAFT = Draft.select().where(_d.id == bindparam("by")).with_for_update()
_LOCK_BODY = Body.select().where(table_of(Body).c.id == bindparam("by")).with_for_update()
_SELECT_APPOINTMENTS = (
    Appointment.select().where(_a.body == bindparam("body"), _a.ended_why != NEVER_BEGAN).order_by(_a.number)
)
_SELECT_CONTACTS = (
    Contact.select().where(_c.body == bindparam("body"), _c.ended_at.is_(None)).order_by(_c.entered_at, _c.id)
)

_i = table_of(AdoptedInterview).c
_SELECT_INTERVIEW = (
    AdoptedInterview.select()
    .where(_i.body == bindparam("body"), _i.version <= bindparam("version"))
    .order_by(_i.version.desc())
    .limit(1)
)

_p, _s = table_of(ParentNamed).c, table_of(SentUp).c
_SELECT_PARENTS = ParentNamed.select().where(_p.body == bindparam("body")).order_by(_p.number)
_SELECT_RECEIVED = SentUp.select().where(_s.parent == bindparam("body")).order_by(_s.at, _s.id)

_h = table_of(Handover).c
_SELECT_PENDING_HANDOVERS = (
    Handover.select().where(_h.body == bindparam("body"), _h.state == HandoverState.ASKED).order_by(_h.asked_at, _h.id)
)

_SELECT_AGREED_HANDOVERS = Handover.select().where(_h.body == bindparam("body"), _h.state == HandoverState.AGREED)

_SELECT_PEOPLE = Person.select().order_by(table_of(Person).c.name, table_of(Person).c.id)


def _prepare_delete(table: Any, place: str) -> Sql:
    c = table.c
    conditions = (c.team == bindparam("team"), c.body == bindparam("body"), c[place] == bindparam("place"))
    return delete(table).where(*conditions)


_REMOVE_SEAT, _REMOVE_ATTENDEE = _prepare_delete(_seats, "seat"), _prepare_delete(_attendances, "attendee")


class BodyQueries(PeopleQueries):
    """Transaction methods for setting up and changing bodies."""

    def lock_draft(self, draft: str) -> Draft | None:
        """Return a draft, locking it against concurrent changes until this transaction commits."""
        if not (self._writing and self._link.locks_rows):
            return self.get(Draft, draft)
        return self._one(Draft, _LOCK_DRAFT, by=draft)

    def lock_body(self, body: str) -> Body | None:
        """Return a body, locking it so that no one else changes its people or terms until this transaction commits."""
        if not (self._writing and self._link.locks_rows):
            return self.body(body)
        return self._one(Body, _LOCK_BODY, by=body)

    def drafts(self) -> tuple[Draft, ...]:
        """Return the drafts that are open or await a second person, oldest first."""
        return self._all(Draft, _SELECT_ACTIVE_DRAFTS)

    def versions(self, body: str) -> tuple[Version, ...]:
        """Return every version of a body's terms, oldest first."""
        return self.all(Version, body=body)

    def latest_interview(self, body: str, version: int) -> AdoptedInterview | None:
        """Return the interview for this version of a body's terms, or else for the nearest earlier one."""
        return next(iter(self._all(AdoptedInterview, _SELECT_INTERVIEW, body=body, version=version)), None)

    def appointments(self, body: str) -> tuple[Appointment, ...]:
        """Return a body's past, current and future appointments in order of entry, but no cancelled one."""
        return self._all(Appointment, _SELECT_APPOINTMENTS, body=body)

    def begin_appointment(self, appointment: str) -> None:
        """Mark an appointment as current, once its first day has arrived."""
        self._update(Appointment, appointment, state=AppointmentState.CURRENT)

    def limit_appointment(self, appointment: str, until: str, why: str, by: str) -> None:
        """Set an appointment's last day, as an ISO date. The appointment ends after that day."""
        self._update(Appointment, appointment, until=until, ended_why=why, ended_by=by)

    def end_appointment(self, appointment: str, *, by: str, at: datetime, why: str) -> None:
        ended = {"state": AppointmentState.ENDED, "ended_by": by, "ended_at": at, "ended_why": why}
        self._update(Appointment, appointment, **ended)

    def remove_seat(self, body: str, seat: str) -> None:
        """Delete a seat that the terms no longer have. Its past holders remain in the appointments."""
        self._link.change(_REMOVE_SEAT, team=self.team, body=body, place=seat)

    def leave_attendance(self, body: str, attendee: str) -> None:
        """Remove the person who holds an attendee's place in a body."""
        self._link.change(_REMOVE_ATTENDEE, team=self.team, body=body, place=attendee)

    def handovers(self, body: str) -> tuple[Handover, ...]:
        """Return a body's handovers that await a second person, oldest first."""
        return self._all(Handover, _SELECT_PENDING_HANDOVERS, body=body)

    def agreed_handovers(self, body: str) -> tuple[Handover, ...]:
        return self._all(Handover, _SELECT_AGREED_HANDOVERS, body=body)

    def contacts(self, body: str, office: str = "") -> tuple[Contact, ...]:
        """Return a body's current external office holders, optionally for one office only."""
        return tuple(
            contact for contact in self._all(Contact, _SELECT_CONTACTS, body=body) if office in ("", contact.office)
        )

    def everybody(self) -> tuple[Person, ...]:
        """Return every known person in the workspace, sorted by name."""
        return self._all(Person, _SELECT_PEOPLE)

    def parent_named(self, body: str) -> ParentNamed | None:
        """Return the latest record of a body's parent, or None if no parent has been named."""
        named = self._all(ParentNamed, _SELECT_PARENTS, body=body)
        return named[-1] if named else None

    def sent_here(self, body: str) -> tuple[SentUp, ...]:
        """Return the papers that other bodies sent to this body, oldest first."""
        return self._all(SentUp, _SELECT_RECEIVED, body=body)
