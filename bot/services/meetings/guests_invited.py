"""Invite guests to a whole meeting, even before it has an agenda. They need not be in the Slack workspace."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.invitations import BELONGING, check_may_invite, name_inviter
from bot.services.common.fields import FieldErrors, check_words, clean_text
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.attendance import note, noted
from bot.services.people.at_meeting import load_meeting, roles_at, unfit_at
from bot.services.people.meeting_messages import tell_at
from bot.services.people.meeting_refusals import refuse_at
from bot.services.people.sitting_changes import change
from storage.facts import Act, PersonKind, PresenceState, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction

NAME_LIMIT = 90


@dataclass(frozen=True, slots=True, kw_only=True)
class InviteGuest:
    """`person` is a Slack user. For an outside guest, `name` gives their name and organisation instead."""

    act: Act
    meeting: str
    person: str = ""
    name: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class GuestInvited:
    meeting: str
    person: str


def invite_guest(tx: Transaction, command: InviteGuest) -> GuestInvited | Refusal | FieldErrors:
    """Invite a guest to the whole meeting. An outside guest who is added during it is recorded as attending.

    That gives them no access to anything, so anyone who records attendance can do it.
    """
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    is_attendance = not command.person and unfit_at(tx, "attendance", meeting, command.act.person) is None
    finding = None if is_attendance else check_may_invite(tx, meeting, command.act.person)
    if finding is None and command.person:
        finding = _check_invitee(tx, meeting, command.person)
    if finding is not None:
        return refuse_at(tx, "invitation", finding, meeting)
    name = clean_text(command.name)
    if not command.person and (error := check_words(name, name="name", limit=NAME_LIMIT)) is not None:
        return FieldErrors(errors={"name": error})

    now, who = tx.now(), command.person or name
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=now)
    note(tx, meeting, "", who, PresenceState.EXPECTED, now)
    if command.person:
        tell_at(tx, "invited-to-all", meeting, command.person, by=name_inviter(tx, meeting, command.person))
    elif meeting.sitting.state is SittingState.SITTING:
        note(tx, meeting, "", who, PresenceState.ATTENDING, now)
    noted(tx, meeting)
    return GuestInvited(meeting=meeting.meeting.id, person=who)


def _check_invitee(tx: Transaction, meeting: MeetingFacts, person: str) -> Finding | None:
    """Return why this person cannot be invited to the whole meeting, or None."""
    user = tx.person(person)
    if user is None or user.kind in (PersonKind.BOT, PersonKind.DEACTIVATED):
        return not_met(meeting.terms, "invitee-unknown", "invitation", person=person)
    if not BELONGING.isdisjoint(roles_at(tx, meeting, person)):
        return not_met(meeting.terms, "needs-no-invitation", "invitation", person=person)
    return None
