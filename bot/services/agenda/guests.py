"""Invite a guest to an agenda item, and let them into the channel only while it is taken.

Guests may speak, but do not vote.
"""

from dataclasses import dataclass
from datetime import datetime

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.items import too_late
from bot.services.checks.permissions import INVITERS, Role, not_met
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.contacts import select_outside
from bot.services.participants.meeting_facts import MeetingFacts, MeetingQuery, find_current_meeting
from bot.services.participants.meeting_roles import load_meeting, lock_item, roles_at, unfit_at
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import Act, AgendaItem, Invitation, PersonKind, SittingState
from storage.facts.around_meetings import InvitationChange, InvitationState, Pass, PassState
from storage.message_keys import make_key, name_repeat
from storage.queries.inbox import service_result
from storage.transaction import Transaction

BELONGING = frozenset({Role.HOLDER, Role.ALTERNATE, Role.ATTENDEE, Role.SECRETARIAT})
"""The roles that attend a meeting without an invitation."""

GUEST_IN, GUEST_OUT = "guest-in", "guest-out"
"""Outbox message kinds that add a guest to a channel or remove one, instead of posting a message."""
_INSIDE = frozenset({PassState.ASKED, PassState.ENTERING, PassState.INSIDE, PassState.THERE_BEFORE, PassState.BARRED})
_FAILED = frozenset({PassState.BARRED, PassState.STUCK})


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
    item, meeting = lock_item(tx, command.item)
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


@dataclass(frozen=True, slots=True, kw_only=True)
class SettleGuests:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PassQuery:
    act: Act
    ident: str


@dataclass(frozen=True, slots=True, kw_only=True)
class NotePass:
    """The result of adding or removing a guest in Slack. `why` is Slack's error code if it failed."""

    act: Act
    ident: str
    state: PassState
    why: str = ""


def guests_due(tx: Transaction, command: SettleGuests) -> bool:
    """Return whether any guest needs to be added to or removed from the body's channel now. Read-only."""
    due, inside = _load_passes(tx, command.body)
    return due.keys() != inside.keys()


def settle_guests(tx: Transaction, command: SettleGuests) -> None:
    """Queue requests to add the current item's guests to the channel, and to remove those whose item is over."""
    due, inside = _load_passes(tx, command.body)
    now = tx.now()
    for meeting, person in sorted(due.keys() - inside.keys()):
        if (facts := load_meeting(tx, meeting)) is not None:
            _add_guest(tx, facts, person, now)
    for key in sorted(inside.keys() - due.keys()):
        _remove_guest(tx, inside[key], now)


def _load_passes(tx: Transaction, body: str) -> tuple[dict[tuple[str, str], None], dict[tuple[str, str], Pass]]:
    """Return the guests who should be in the channel, and the passes already requested, by meeting and person."""
    inside = {(entry.meeting, entry.person): entry for entry in tx.passes_wanted(body)}
    meeting = find_current_meeting(tx, body)
    facts = load_meeting(tx, meeting, lock=False) if meeting is not None else None
    due = (
        dict.fromkeys((facts.meeting.id, person) for person in _list_due_guests(tx, facts)) if facts is not None else {}
    )
    return due, inside


def _list_due_guests(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the guests who are invited to the current item with channel access. They must not see earlier items."""
    if meeting.sitting.state is not SittingState.SITTING:
        return ()
    taken = {item.id for item in tx.items(meeting.meeting.id) if item.state.value == "accepted"} & {
        meeting.sitting.item
    }
    invited = [
        invitation.person
        for invitation in tx.invitations(meeting.meeting.id)
        if invitation.access and invitation.item in taken
    ]
    by_email = {person.id for person in tx.people(invited).values() if person.kind is PersonKind.OUTSIDE}
    in_slack = (person for person in dict.fromkeys(invited) if person not in by_email)
    return tuple(person for person in in_slack if BELONGING.isdisjoint(roles_at(tx, meeting, person)))


def _add_guest(tx: Transaction, meeting: MeetingFacts, person: str, now: datetime) -> None:
    before = tx.pass_of(meeting.meeting.id, person)
    if before is None:
        guest_pass = Pass(
            team=tx.team,
            id=tx.new_id(),
            body=meeting.body.id,
            meeting=meeting.meeting.id,
            person=person,
            channel=meeting.body.channel,
            wanted=True,
            state=PassState.ASKED,
            why="",
            turn=1,
            changed_at=now,
        )
        tx.add(guest_pass)
        _queue_request(tx, GUEST_IN, guest_pass.id, 1, guest_pass)
        return
    turn = before.turn + 1
    state = before.state if before.state in _INSIDE - {PassState.BARRED} else PassState.ASKED
    tx.update(Pass, before.id, wanted=True, state=state, why="", turn=turn, changed_at=now)
    _queue_request(tx, GUEST_IN, before.id, turn, before)


def _remove_guest(tx: Transaction, guest_pass: Pass, now: datetime) -> None:
    """Remove a guest whom Quorate added to the channel. Anyone who was already in it, or now belongs, stays."""
    turn = guest_pass.turn + 1
    meeting = load_meeting(tx, guest_pass.meeting, lock=False)
    stays = meeting is not None and not BELONGING.isdisjoint(roles_at(tx, meeting, guest_pass.person))
    if guest_pass.state in (PassState.ASKED, PassState.BARRED):
        tx.update(Pass, guest_pass.id, wanted=False, state=PassState.OUTSIDE, turn=turn, changed_at=now)
    elif stays or guest_pass.state is PassState.THERE_BEFORE:
        tx.update(Pass, guest_pass.id, wanted=False, state=PassState.THERE_BEFORE, turn=turn, changed_at=now)
    else:
        tx.update(Pass, guest_pass.id, wanted=False, turn=turn, changed_at=now)
        _queue_request(tx, GUEST_OUT, guest_pass.id, turn, guest_pass)


def _queue_request(tx: Transaction, kind: str, pass_id: str, turn: int, guest_pass: Pass) -> None:
    key = make_key(kind, name_repeat(pass_id, turn))
    tx.post(
        kind,
        body=guest_pass.body,
        to=guest_pass.channel,
        key=key,
        data={"pass": pass_id, "turn": turn, "meeting": guest_pass.meeting},
    )


def pass_now(tx: Transaction, query: PassQuery) -> Pass | None:
    """Return the current state of a guest's channel pass, or None if they have since left Slack."""
    guest_pass = tx.get(Pass, query.ident)
    return None if guest_pass is None or select_outside(tx, [guest_pass.person]) else guest_pass


def note_pass(tx: Transaction, command: NotePass) -> Pass | None:
    """Record whether Slack added or removed a guest. If it failed, ask the inviter and the chair to do it by hand."""
    guest_pass = tx.get(Pass, command.ident)
    if guest_pass is None:
        return None

    tx.update(Pass, guest_pass.id, state=command.state, why=command.why, changed_at=tx.now())
    data = {
        "meeting": guest_pass.meeting,
        "person": guest_pass.person,
        "state": command.state.value,
        "why": command.why,
    }
    tx.log(guest_pass.body, "slack:guest:noted", data)
    meeting = load_meeting(tx, guest_pass.meeting)

    if command.state in _FAILED and meeting is not None:
        inviter = next(
            (i.invited_by for i in tx.invitations_ever(guest_pass.meeting) if i.person == guest_pass.person), ""
        )
        doing = "in" if command.state is PassState.BARRED else "out"
        details = {"guest": guest_pass.person, "channel": guest_pass.channel, "doing": doing, "why": command.why}
        for person in dict.fromkeys(filter(None, (inviter, meeting.presider))):
            tell_at(tx, "guest-by-hand", meeting, person, f"{guest_pass.id}:{guest_pass.turn}:{doing}", **details)
    return tx.get(Pass, guest_pass.id)
