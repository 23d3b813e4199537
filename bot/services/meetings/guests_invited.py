"""Guests for a whole meeting, also before anything is on its agenda, and guests who are not in this Slack."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.invitations import BELONGING
from bot.services.common.fields import FieldErrors, check_words, clean_text
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.attendance import note, noted
from bot.services.people.at_meeting import change, load_meeting, refuse_at, roles_at, tell_at, unfit_at
from storage.facts import Act, PersonKind, PresenceState, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction

NAME_LIMIT = 90


@dataclass(frozen=True, slots=True, kw_only=True)
class InviteGuest:
    """`person`: somebody in this Slack; else `name`: what they are called, and where they are from."""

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
    """Expect somebody at the whole meeting. Whoever is not in this Slack and is named during it has come."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "invitation", house, command.act.person)
    if finding is None and command.person:
        finding = _cannot(tx, house, command.person)
    if finding is not None:
        return refuse_at(tx, "invitation", finding, house)
    name = clean_text(command.name)
    if not command.person and (wrong := check_words(name, name="name", limit=NAME_LIMIT)) is not None:
        return FieldErrors(errors={"name": wrong})

    now, who = tx.now(), command.person or name
    if not house.stored:
        house = change(tx, house, called_at=now)
    note(tx, house, "", who, PresenceState.EXPECTED, now)
    if command.person:
        tell_at(tx, "invited-to-all", house, command.person, by=command.act.person)
    elif house.sitting.state is SittingState.SITTING:
        note(tx, house, "", who, PresenceState.ATTENDING, now)
    noted(tx, house)
    return GuestInvited(meeting=house.meeting.id, person=who)


def _cannot(tx: Transaction, house: MeetingFacts, person: str) -> Finding | None:
    """Why this person cannot be invited to the whole meeting, or None."""
    known = tx.person(person)
    if known is None or known.kind in (PersonKind.BOT, PersonKind.DEACTIVATED):
        return not_met(house.terms, "invitee-unknown", "invitation", person=person)
    if not BELONGING.isdisjoint(roles_at(tx, house, person)):
        return not_met(house.terms, "needs-no-invitation", "invitation", person=person)
    return None
