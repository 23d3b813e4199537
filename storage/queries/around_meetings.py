"""Queries for meetings' changes of date, deputies, chairs, guests, nil returns, views and copies of minutes."""

from datetime import datetime

from sqlalchemy import bindparam, select

from storage.facts.around_meetings import (
    Chairing,
    Denial,
    InvitationChange,
    InvitationState,
    Moving,
    Pass,
    Sending,
)
from storage.facts.base import table_of
from storage.facts.meetings import Invitation
from storage.facts.outcomes import Meeting
from storage.queries.meetings import MeetingQueries, of_meeting

_SELECT_SENDINGS, _SELECT_CHAIRINGS = of_meeting(Sending, "number"), of_meeting(Chairing, "number")
_s, _m = table_of(Sending).c, table_of(Meeting).c
_of_body = select(_m.id).where(_m.team == bindparam("team"), _m.body == bindparam("body"))
_SELECT_BODY_SENDINGS = Sending.select().where(_s.meeting.in_(_of_body)).order_by(_s.number)
_d = table_of(Denial).c
_SELECT_DENIALS = Denial.select().where(_d.decision == bindparam("decision")).order_by(_d.number)
_SELECT_MOVINGS, _SELECT_CHANGES = of_meeting(Moving, "number"), of_meeting(InvitationChange, "number")
_SELECT_MEETING_DENIALS = of_meeting(Denial, "number")
_p = table_of(Pass).c
_SELECT_WANTED_PASSES = Pass.select().where(_p.body == bindparam("body"), _p.wanted.is_(True)).order_by(_p.id)
_SELECT_GUEST_PASS = (
    Pass.select().where(_p.meeting == bindparam("meeting"), _p.person == bindparam("person")).order_by(_p.id)
)


def _drop_settled(rows: tuple[Denial, ...]) -> tuple[Denial, ...]:
    ends = {(row.decision, row.meeting, row.seat): index for index, row in enumerate(rows) if row.settled_by}
    if not ends:
        return rows
    return tuple(row for index, row in enumerate(rows) if index > ends.get((row.decision, row.meeting, row.seat), -1))


class MeetingDetailQueries(MeetingQueries):
    """Transaction methods for a meeting's supporting records."""

    def movings(self, meeting: str) -> tuple[Moving, ...]:
        """Return a meeting's changes of date, oldest first."""
        return tuple(move for move in self.date_and_venue_changes(meeting) if move.is_new_date)

    def date_and_venue_changes(self, meeting: str) -> tuple[Moving, ...]:
        """Return a meeting's changes of date or venue, oldest first."""
        return self._all(Moving, _SELECT_MOVINGS, meeting=meeting)

    def add_sending(self, sending: Sending) -> None:
        """Store whether a deputy was sent, and mark what the meeting decided or ratified for rechecking."""
        self._add(sending)
        decided = {entry.decision for entry in self.tabled_at(sending.meeting)}
        for decision in sorted(decided | {entry.decision for entry in self.answered_by(sending.meeting)}):
            self.unsettle(decision)

    def sending(self, sending: str) -> Sending | None:
        return self._find(Sending, sending)

    def sendings(self, meeting: str) -> tuple[Sending, ...]:
        """Return the statements about which deputies were sent to a meeting, oldest first."""
        return self._all(Sending, _SELECT_SENDINGS, meeting=meeting)

    def sendings_in(self, body: str) -> tuple[Sending, ...]:
        """Return the sendings of all of a body's meetings, oldest first."""
        return self._all(Sending, _SELECT_BODY_SENDINGS, body=body)

    def denials(self, decision: str) -> tuple[Denial, ...]:
        """Return members' objections to how they were counted on a decision: the latest per seat and meeting."""
        rows = _drop_settled(self._all(Denial, _SELECT_DENIALS, decision=decision))
        return tuple({(row.meeting, row.seat): row for row in rows}.values())

    def ended_denials(self, decision: str) -> tuple[Denial, ...]:
        """Return the rows that ended objections to a decision, unless the seat has objected again since."""
        latest = {(row.meeting, row.seat): row for row in self._all(Denial, _SELECT_DENIALS, decision=decision)}
        return tuple(row for row in latest.values() if row.settled_by)

    def denials_at(self, meeting: str) -> tuple[Denial, ...]:
        """Return every objection to how someone was counted at a meeting, oldest first, until it is settled."""
        return _drop_settled(self._all(Denial, _SELECT_MEETING_DENIALS, meeting=meeting))

    def settled_denials(self, meeting: str) -> tuple[Denial, ...]:
        """Return the rows that ended objections about a meeting."""
        return tuple(row for row in self._all(Denial, _SELECT_MEETING_DENIALS, meeting=meeting) if row.settled_by)

    def last_noted(self, meeting: str) -> tuple[datetime, ...]:
        """Return the times of a meeting's latest attendance, deputy and chairing records, where it has any."""
        noted = (
            self.presences(meeting),
            self.sendings(meeting),
            self._all(Chairing, _SELECT_CHAIRINGS, meeting=meeting),
        )
        return tuple(max(fact.at for fact in facts) for facts in noted if facts)

    def chairings(self, meeting: str) -> tuple[Chairing, ...]:
        """Return who was named to chair the whole meeting, and by whom, oldest first.

        A correction is dated at the meeting's start, and so replaces every earlier entry with a later time.
        """
        entries: list[Chairing] = []
        for entry in self._all(Chairing, _SELECT_CHAIRINGS, meeting=meeting):
            if entry.item is None:
                entries = [*(earlier for earlier in entries if earlier.at <= entry.at), entry]
        return tuple(entries)

    def item_chairs(self, meeting: str, until: datetime | None = None) -> dict[str, Chairing]:
        """Return the latest hand-over of the chair for each agenda item that has had one, up to `until`."""
        entries = self._all(Chairing, _SELECT_CHAIRINGS, meeting=meeting)
        return {entry.item: entry for entry in entries if entry.item and (until is None or entry.at <= until)}

    def presided(self, meeting: str, at: datetime) -> str:
        """Return the seat that chaired the whole meeting at a moment, or an empty string if none was named."""
        return next((entry.seat for entry in reversed(self.chairings(meeting)) if entry.at <= at), "")

    def invitations(self, meeting: str) -> tuple[Invitation, ...]:
        """Return a meeting's invitations, oldest first, leaving out those that are withdrawn."""
        invitations = super().invitations(meeting)
        if not invitations:
            return invitations
        states = {
            change.invitation: change.state for change in self._all(InvitationChange, _SELECT_CHANGES, meeting=meeting)
        }
        return tuple(
            invitation for invitation in invitations if states.get(invitation.id) is not InvitationState.TAKEN_BACK
        )

    def invitations_ever(self, meeting: str) -> tuple[Invitation, ...]:
        """Return all of a meeting's invitations, including those that are withdrawn."""
        return super().invitations(meeting)

    def pass_of(self, meeting: str, person: str) -> Pass | None:
        """Return the record of a guest's channel access for a meeting."""
        return self._one(Pass, _SELECT_GUEST_PASS, meeting=meeting, person=person)

    def passes_wanted(self, body: str) -> tuple[Pass, ...]:
        """Return the passes of the guests who should be in a body's channel now."""
        return self._all(Pass, _SELECT_WANTED_PASSES, body=body)
