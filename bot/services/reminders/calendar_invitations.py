"""Keep emailed calendar invitations in step with who is invited to each meeting.

There are many ways to stop being invited, and some come only with time. So the periodic check compares who is invited
with what the outbox says that each person was sent.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.common.cover import list_deputies_ever
from bot.services.common.outside_copies import select_outside
from bot.services.people.at_meeting import load_meeting
from bot.services.people.meeting_messages import tell_at
from bot.services.people.meeting_notices import list_invited
from bot.services.reminders.calendar_entries import build_meeting_entry
from storage.facts import Act, SittingState
from storage.message_kinds import has_trait, list_kinds
from storage.message_traits import Mail

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.reminders.calendar_entries import Entry
    from storage.facts import Body, Meeting, OutboxMessage
    from storage.queries.feeds import MessageSummary
    from storage.transaction import Transaction

UNINVITED, STOOD_DOWN, APPOINTED = "no-longer-invited", "meeting-stood-down", "appointed"
EMAILED = "email:"
"""Starts the `sent_channel` of a message that was emailed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class UpdateInvitations:
    act: Act
    body: str


def build_invitation(tx: Transaction, body: Body, message: OutboxMessage) -> Entry | None:
    """Return the calendar entry that goes with an email, if any."""
    meeting = tx.meeting(str(message.data["meeting"])) if has_trait(message.kind, Mail.INVITES) else None
    if message.kind == APPOINTED and message.data.get("meeting"):  # A new member is told of the next meeting.
        meeting = next(iter(tx.meetings(message.body, after=tx.now())), None)
    if meeting is None:
        return None
    entry = build_meeting_entry(tx, body, meeting)
    history = _select_about(tx, meeting, tx.summarise_messages(body.id, [message.to], list_kinds(Mail.INVITES)))
    position = next((index for index, other in enumerate(history) if other.key == message.key), len(history))
    if has_trait(message.kind, Mail.INVITES_ONCE) and _has_invitation(tx, message.to, entry, history[:position]):
        return None
    # A calendar ignores a sequence that is no higher than its own, so each cancellation and each return adds one.
    sequence = entry.sequence + 2 * _count_cancellations(history[:position])
    if message.kind == UNINVITED:
        return replace(entry, cancelled=True, place="", sequence=sequence + 1)
    return replace(entry, sequence=sequence)


def _has_invitation(tx: Transaction, person: str, entry: Entry, history: Sequence[MessageSummary]) -> bool:
    """Return whether the entry as it stands has been emailed to the person's present address, and not cancelled."""
    address = tx.address_of(person)
    if address is None or not history or history[-1].kind == UNINVITED:
        return False
    since = max(entry.modified, address.entered_at)
    last = next((message for message in reversed(history) if not message.is_waiting), None)
    sent_at = tx.posted_at(last.key) if last is not None and last.kind != UNINVITED else None
    return sent_at is not None and sent_at >= since


def has_outdated_invitations(tx: Transaction, body: str) -> bool:
    """Return whether `update_invitations` would send anything. Read-only."""
    return any(_plan_updates(tx, body))


def update_invitations(tx: Transaction, command: UpdateInvitations) -> None:
    """Cancel the invitation of each person who is no longer invited, and send a new one if they are invited again."""
    for kind, meeting, person, cancellations in list(_plan_updates(tx, command.body)):
        tell_at(tx, kind, meeting, person, f"{meeting.meeting.id}:{cancellations}")


def _plan_updates(tx: Transaction, body: str) -> Iterator[tuple[str, MeetingFacts, str, int]]:
    """Yield each message that is due: its kind, meeting and reader, and how many cancellations they have had."""
    addressed = {address.person for address in tx.addresses()}
    meetings = tx.meetings_ever(body, tx.now()) if addressed else ()
    people = select_outside(tx, addressed & _list_ever_invited(tx, body, meetings)) if meetings else []
    messages = tx.summarise_messages(body, people, {*list_kinds(Mail.INVITES), APPOINTED}) if people else []
    for upcoming in meetings:
        sent = _select_about(tx, upcoming, messages)
        if not sent or (meeting := load_meeting(tx, upcoming.id, lock=False)) is None:
            continue
        invited, histories = list_invited(tx, meeting), dict[str, list["MessageSummary"]]()
        for message in sent:
            histories.setdefault(message.to, []).append(message)
        is_called = bool(meeting.sitting.called_by) and meeting.sitting.state is SittingState.CALLED
        for person, history in histories.items():
            if person not in invited and history[-1].kind not in (UNINVITED, STOOD_DOWN):
                yield UNINVITED, meeting, person, _count_cancellations(history)
            elif person in invited and history[-1].kind == UNINVITED and is_called:
                yield "meeting-notice", meeting, person, _count_cancellations(history)


def _list_ever_invited(tx: Transaction, body: str, meetings: Sequence[Meeting]) -> set[str]:
    """Return everyone who may have been invited, so that other committees' messages are never read."""
    people = {*(appointment.person for appointment in tx.appointments(body)), *list_deputies_ever(tx, body)}
    for meeting in meetings:
        people |= {*tx.guests(meeting.id), *(invitation.person for invitation in tx.invitations_ever(meeting.id))}
    return people


def _select_about(tx: Transaction, meeting: Meeting, messages: Sequence[MessageSummary]) -> list[MessageSummary]:
    """Return the messages about a meeting that were emailed or still will be.

    A cancellation counts even if it failed, so that it is not queued for ever. An appointment names the meeting's date.
    """
    dates = (meeting.held_at, *(move.was for move in tx.movings(meeting.id))) if messages else ()
    names = {meeting.id, *(date.isoformat() for date in dates)}
    return [
        message
        for message in messages
        if message.data.get("meeting") in names
        if message.kind == UNINVITED or message.is_waiting or message.sent_channel.startswith(EMAILED)
    ]


def _count_cancellations(history: Sequence[MessageSummary]) -> int:
    return sum(message.kind == UNINVITED for message in history)
