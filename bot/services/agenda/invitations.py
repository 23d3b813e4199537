"""Invite a guest to one agenda item, or withdraw the invitation. Guests may speak but do not vote."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.items import too_late
from bot.services.common.permissions import INVITERS, not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Role
from bot.services.people.at_meeting import load_meeting, roles_at, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_messages import tell_at
from bot.services.people.meeting_refusals import refuse_at
from storage.facts import Act, Invitation, PersonKind
from storage.facts.around_meetings import InvitationChange, InvitationState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingQuery
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

BELONGING = frozenset({Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE, Role.SECRETARIAT})
"""The roles that attend a meeting without an invitation."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Invite:
    """`access` means that the guest is added to the body's channel while the item is taken."""

    act: Act
    item: str
    person: str
    access: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Invited:
    invitation: str
    item: str
    meeting: str
    person: str


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeBack:
    act: Act
    invitation: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class TakenBack:
    invitation: str
    item: str
    meeting: str
    person: str


def invite(tx: Transaction, command: Invite) -> Invited | Refusal:
    """Invite a guest to an agenda item that has not been taken yet, and notify them."""
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    finding = check_may_invite(tx, meeting, command.act.person, item.id)
    finding = finding or _check_invitee(tx, meeting, item, command.person)
    if finding is not None:
        return refuse_at(tx, "invitation", finding, meeting)

    inviter = name_inviter(tx, meeting, command.person)
    invitation_id = enter_invitation(tx, meeting, item, command.person, inviter, access=command.access)
    return Invited(invitation=invitation_id, item=item.id, meeting=meeting.meeting.id, person=command.person)


def check_may_invite(tx: Transaction, meeting: MeetingFacts, person: str, item: str = "") -> Finding | None:
    """Return why the person can neither invite a guest nor record that the Chair did, or None."""
    finding, inviter = unfit_at(tx, "invitation", meeting, person), _find_inviter(tx, meeting, person)
    if finding is not None or inviter == person:
        return finding
    if not inviter or (item and is_item_hidden(tx, item, person)):
        return not_met(meeting.terms, "not-inviting", "invitation")
    return None


def _find_inviter(tx: Transaction, meeting: MeetingFacts, person: str) -> str:
    """Return the person if they can invite in their own right, or else whoever chairs the meeting, if anyone."""
    if not roles_at(tx, meeting, person).isdisjoint(INVITERS):
        return person
    return next(filter(None, (meeting.presider, *map(meeting.holders.get, meeting.terms.may_preside))), "")


def name_inviter(tx: Transaction, meeting: MeetingFacts, guest: str) -> str:
    """Return whose invitation the acting user is entering. If it is the Chair's, log that and tell the Chair."""
    inviter = _find_inviter(tx, meeting, tx.act.person)
    if inviter != tx.act.person:
        data = {"meeting": meeting.meeting.id, "person": guest, "by": inviter}
        tx.log(meeting.body.id, "slack:meeting:invitation-recorded", data)
        tell_at(tx, "invitation-recorded", meeting, inviter, tx.new_id(), guest=guest, by=tx.act.person)
    return inviter


def enter_invitation(
    tx: Transaction, house: MeetingFacts, item: AgendaItem, person: str, by: str, *, access: bool | None
) -> str:
    """Store an invitation, or renew one that was withdrawn, and notify the guest. Return its ID."""
    before = [
        earlier
        for earlier in tx.invitations_ever(house.meeting.id)
        if (earlier.item, earlier.person) == (item.id, person)
    ]
    about = item.id
    if before:
        invitation_id = before[0].id
        about = f"{item.id}:{_record_change(tx, before[0], InvitationState.RENEWED)}"
    else:
        invitation_id = tx.new_id()
        invitation = Invitation(
            team=tx.team,
            id=invitation_id,
            meeting=house.meeting.id,
            item=item.id,
            person=person,
            invited_by=by,
            at=tx.now(),
            access=access,
        )
        tx.add(invitation)
    data = {"meeting": house.meeting.id, "item": item.id, "person": person, "access": bool(access)}
    tx.log(house.body.id, "slack:meeting:invited", data)
    tell_at(tx, "invited", house, person, about, item=item.id, by=by)
    return invitation_id


def take_back(tx: Transaction, command: TakeBack) -> TakenBack | Refusal:
    """Withdraw an invitation and notify the guest, who loses any access to the channel."""
    invitation = tx.get(Invitation, command.invitation)
    meeting = load_meeting(tx, invitation.meeting) if invitation else None
    item = tx.item(invitation.item) if invitation else None
    if invitation is None or meeting is None or item is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "invitation-end", meeting, command.act.person)
    if finding is None and all(current.id != invitation.id for current in tx.invitations(meeting.meeting.id)):
        finding = not_met(meeting.terms, "not-invited-now", "invitation", person=invitation.person)
    if finding is None:
        finding = too_late(meeting, item)
    if finding is not None:
        return refuse_at(tx, "invitation-end", finding, meeting)

    change = _record_change(tx, invitation, InvitationState.TAKEN_BACK)
    data = {"meeting": meeting.meeting.id, "item": item.id, "person": invitation.person}
    tx.log(meeting.body.id, "slack:meeting:invitation-taken-back", data)

    tell_at(tx, "invitation-ended", meeting, invitation.person, change, item=item.id, by=command.act.person)
    return TakenBack(invitation=invitation.id, item=item.id, meeting=meeting.meeting.id, person=invitation.person)


def carry_invitations(tx: Transaction, earlier: AgendaItem, house: MeetingFacts, item: AgendaItem) -> None:
    """Invite an earlier item's guests to the item that continues it at another meeting, and notify them."""
    invited = {invitation.person for invitation in tx.invitations(item.meeting) if invitation.item == item.id}
    for original in tx.invitations(earlier.meeting):
        if original.item == earlier.id and original.person not in invited:
            enter_invitation(tx, house, item, original.person, original.invited_by, access=original.access)


def _record_change(tx: Transaction, invitation: Invitation, state: InvitationState) -> str:
    change = InvitationChange(
        team=tx.team,
        id=tx.new_id(),
        meeting=invitation.meeting,
        invitation=invitation.id,
        state=state,
        person=tx.act.person,
        at=tx.now(),
    )
    tx.add(change)
    return change.id


def why_not_invite(tx: Transaction, query: MeetingQuery) -> Finding | None:
    """Return why the user cannot invite anyone to this meeting now, or None."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here").finding
    return check_may_invite(tx, meeting, query.act.person)


def _check_invitee(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, person: str) -> Finding | None:
    """Return why this person cannot be invited to this item, or None."""
    user = tx.person(person)
    if user is None or user.kind in (PersonKind.BOT, PersonKind.DEACTIVATED):
        return not_met(meeting.terms, "invitee-unknown", "invitation", person=person)
    invited = any(
        invitation.item == item.id and invitation.person == person for invitation in tx.invitations(meeting.meeting.id)
    )
    if invited or not BELONGING.isdisjoint(roles_at(tx, meeting, person)):
        return not_met(meeting.terms, "needs-no-invitation", "invitation", person=person)
    return too_late(meeting, item)
