"""Add guests to the channel while the item that they are invited for is taken, and remove them afterwards."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.agenda.invitations import BELONGING
from bot.services.common.outside_copies import select_outside
from bot.services.people.at_meeting import load_meeting, roles_at
from bot.services.people.current_meeting import find_current_meeting
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_messages import tell_at
from storage.facts import Act, PersonKind, SittingState
from storage.facts.around_meetings import Pass, PassState
from storage.message_keys import make_key, name_repeat

if TYPE_CHECKING:
    from datetime import datetime

    from storage.transaction import Transaction

GUEST_IN, GUEST_OUT = "guest-in", "guest-out"
"""Outbox message kinds that add a guest to a channel or remove one, instead of posting a message."""
_INSIDE = frozenset({PassState.ASKED, PassState.ENTERING, PassState.INSIDE, PassState.THERE_BEFORE, PassState.BARRED})
_FAILED = frozenset({PassState.BARRED, PassState.STUCK})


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
