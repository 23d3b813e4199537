"""Around a meeting: its moved days, its guests and the channel, who declared nothing, views, copies of its minutes."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import bindparam

from storage import tables as t
from storage.database.connection import Prepared
from storage.facts.around_meetings import (
    Chairing,
    Denial,
    InvitationChange,
    InvitationState,
    MinutesCopy,
    Moving,
    NothingDeclared,
    Pass,
    Sending,
    ViewShared,
)
from storage.facts.meetings import Invitation
from storage.queries.meetings import INVITATIONS, MeetingQueries, of_meeting
from storage.queries.outcomes import MEETINGS
from storage.queries.row_mapper import RowMapper

MOVINGS, CHANGES = RowMapper(Moving, t.Movings), RowMapper(InvitationChange, t.InvitationChanges)
PASSES, NIL_RETURNS = RowMapper(Pass, t.Passes), RowMapper(NothingDeclared, t.NilReturns)
VIEWS, COPIES = RowMapper(ViewShared, t.ViewsShared), RowMapper(MinutesCopy, t.MinutesCopies)
SENDINGS, CHAIRINGS = RowMapper(Sending, t.Sendings), RowMapper(Chairing, t.Chairings)
_SENDINGS, _CHAIRINGS = of_meeting(SENDINGS, "number"), of_meeting(CHAIRINGS, "number")
DENIALS = RowMapper(Denial, t.Denials)
_d = DENIALS.table.c
_DENIALS = Prepared(DENIALS.select().where(_d.decision == bindparam("decision")).order_by(_d.number))
_MOVINGS, _CHANGES = of_meeting(MOVINGS, "number"), of_meeting(CHANGES, "number")
_NIL_RETURNS, _VIEWS = of_meeting(NIL_RETURNS, "number"), of_meeting(VIEWS, "number")
_COPIES = of_meeting(COPIES, "number")
_p = PASSES.table.c
_WANTED = Prepared(PASSES.select().where(_p.body == bindparam("body"), _p.wanted.is_(True)).order_by(_p.id))
_OF_GUEST = Prepared(
    PASSES.select().where(_p.meeting == bindparam("meeting"), _p.person == bindparam("person")).order_by(_p.id)
)


class MeetingDetailQueries(MeetingQueries):
    """The part of a transaction that knows what goes on around a meeting besides its agenda."""

    def move_meeting(self, meeting: str, held: datetime) -> None:
        MEETINGS.update(self._link, self.team, meeting, {"held_at": held})

    def add_moving(self, moving: Moving) -> None:
        self._add(MOVINGS, moving)

    def movings(self, meeting: str) -> tuple[Moving, ...]:
        """From which day to which a meeting was moved, the first time first."""
        return self._all(MOVINGS, _MOVINGS, meeting=meeting)

    def add_sending(self, sending: Sending) -> None:
        """Whoever was sent or not may change what was decided or ratified there."""
        self._add(SENDINGS, sending)
        decided = {one.decision for one in self.tabled_at(sending.meeting)}
        for decision in sorted(decided | {one.decision for one in self.answered_by(sending.meeting)}):
            self.unsettle(decision)

    def sending(self, sending: str) -> Sending | None:
        return self._find(SENDINGS, sending)

    def sendings(self, meeting: str) -> tuple[Sending, ...]:
        """What was said of who was sent to a meeting, in the order in which it was."""
        return self._all(SENDINGS, _SENDINGS, meeting=meeting)

    def add_denial(self, denial: Denial) -> None:
        self._add(DENIALS, denial)

    def denials(self, decision: str) -> tuple[Denial, ...]:
        """What those say who were counted on a decision: the latest of each seat at each meeting."""
        return tuple({(one.meeting, one.seat): one for one in self._all(DENIALS, _DENIALS, decision=decision)}.values())

    def add_chairing(self, chairing: Chairing) -> None:
        self._add(CHAIRINGS, chairing)

    def last_noted(self, meeting: str) -> tuple[datetime, ...]:
        """When it was last noted who is there, who was sent and who presides."""
        noted = (self.presences(meeting), self.sendings(meeting), self._all(CHAIRINGS, _CHAIRINGS, meeting=meeting))
        return tuple(max(one.at for one in facts) for facts in noted if facts)

    def chairings(self, meeting: str) -> tuple[Chairing, ...]:
        """Return who was named to chair the whole meeting, and by whom, oldest first."""
        return tuple(entry for entry in self._all(CHAIRINGS, _CHAIRINGS, meeting=meeting) if entry.item is None)

    def item_chairs(self, meeting: str, until: datetime | None = None) -> dict[str, Chairing]:
        """Return the latest hand-over of the chair for each agenda item that has had one, up to `until`."""
        entries = self._all(CHAIRINGS, _CHAIRINGS, meeting=meeting)
        return {entry.item: entry for entry in entries if entry.item and (until is None or entry.at <= until)}

    def presided(self, meeting: str, at: datetime) -> str:
        """Return the seat that chaired the whole meeting at a moment, or an empty string if none was named."""
        return next((entry.seat for entry in reversed(self.chairings(meeting)) if entry.at <= at), "")

    def invitations(self, meeting: str) -> tuple[Invitation, ...]:
        """Who is invited for which item, in the order in which they were; none that was taken back."""
        given = super().invitations(meeting)
        if not given:
            return given
        now = {one.invitation: one.state for one in self._all(CHANGES, _CHANGES, meeting=meeting)}
        return tuple(one for one in given if now.get(one.id) is not InvitationState.TAKEN_BACK)

    def invitation(self, invitation: str) -> Invitation | None:
        return self._find(INVITATIONS, invitation)

    def invitations_ever(self, meeting: str) -> tuple[Invitation, ...]:
        """Who was invited for which item, also where that was taken back."""
        return super().invitations(meeting)

    def add_invitation_change(self, change: InvitationChange) -> None:
        self._add(CHANGES, change)

    def add_pass(self, one: Pass) -> None:
        self._add(PASSES, one)

    def pass_(self, ident: str) -> Pass | None:
        return self._find(PASSES, ident)

    def pass_of(self, meeting: str, person: str) -> Pass | None:
        """A guest's way into the channel for one meeting."""
        return self._one(PASSES, _OF_GUEST, meeting=meeting, person=person)

    def passes_wanted(self, body: str) -> tuple[Pass, ...]:
        """The guests of a body who are, or are to be, in its channel."""
        return self._all(PASSES, _WANTED, body=body)

    def update_pass(self, ident: str, **changes: Any) -> None:
        PASSES.update(self._link, self.team, ident, changes)

    def add_nothing_declared(self, fact: NothingDeclared) -> None:
        self._add(NIL_RETURNS, fact)

    def nothing_declared(self, meeting: str) -> tuple[NothingDeclared, ...]:
        """Which seats have nothing to declare for a meeting."""
        return self._all(NIL_RETURNS, _NIL_RETURNS, meeting=meeting)

    def add_view(self, view: ViewShared) -> None:
        self._add(VIEWS, view)

    def views_shared(self, meeting: str) -> tuple[ViewShared, ...]:
        """What members who will not be there want to be said, as it came."""
        return self._all(VIEWS, _VIEWS, meeting=meeting)

    def add_copy(self, copy: MinutesCopy) -> None:
        self._add(COPIES, copy)

    def copies(self, meeting: str) -> tuple[MinutesCopy, ...]:
        """To whom the minutes were copied, and when."""
        return self._all(COPIES, _COPIES, meeting=meeting)
