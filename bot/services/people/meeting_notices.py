"""Work out who gets a meeting's notice, and update the messages that were sent about it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.crowds import told_alone
from bot.services.common.outside_copies import list_outside
from bot.services.people.at_meeting import (
    list_agenda_recipients,
    list_direct_attendees,
    list_meeting_deputies,
    load_meeting,
    members,
)
from bot.services.people.meeting_messages import tell_at
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import ItemState, SittingState
from storage.message_keys import name_agenda, name_scheduled_meeting

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


def noticed(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Return who gets the notice of a meeting: members, their deputies and the secretariat."""
    return tuple(dict.fromkeys((*list_members_and_deputies(tx, house), *tx.officers(house.body.id, SECRETARIAT))))


def list_guests(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the guests who can be messaged: those for the whole meeting, and those for an item still on its agenda."""
    invited = [
        invitation.person
        for invitation in tx.invitations(meeting.meeting.id)
        if (item := tx.item(invitation.item)) is not None and item.state is not ItemState.NOT_TAKEN
    ]
    guests = dict.fromkeys((*invited, *tx.guests(meeting.meeting.id)))
    known = tx.people(guests) if guests else {}
    return tuple(guest for guest in guests if guest in known)


def list_told_of_changes(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return who gets a direct message if a meeting's date or venue changes, or it is cancelled."""
    return tuple(dict.fromkeys((*noticed(tx, meeting), *list_guests(tx, meeting))))


def list_members_and_deputies(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the members and deputies who get direct messages. A very large committee's members use the channel."""
    return tuple(dict.fromkeys((*told_alone(members(meeting)), *list_meeting_deputies(tx, meeting))))


def list_invited(tx: Transaction, meeting: MeetingFacts) -> frozenset[str]:
    """Return everyone who is invited to a meeting, whether they hear of it directly or in the channel."""
    attendees = tx.attendees(meeting.body.id).values()
    return frozenset({*members(meeting), *attendees, *list_told_of_changes(tx, meeting)})


def send_missed_notices(tx: Transaction, body: str, deputy: str) -> None:
    """Send a new deputy the notice and agenda of each meeting that has been called and that they hear about."""
    for meeting in _list_called(tx, body):
        if deputy in list_meeting_deputies(tx, meeting):
            tell_at(tx, "meeting-notice", meeting, deputy)
            send_missed_agenda(tx, meeting, deputy)


def send_notices_to_appointee(tx: Transaction, body: str, person: str) -> None:
    """Send someone who has just been appointed what others in their role were sent about each called meeting."""
    for meeting in _list_called(tx, body):
        is_member, is_emailed = person in members(meeting), person in list_outside(tx, body)
        if is_member or is_emailed or person in tx.officers(body, SECRETARIAT):
            _send_notice(tx, meeting, person)
        if is_emailed or person in (*list_agenda_recipients(tx, meeting), *list_direct_attendees(tx, meeting)):
            send_missed_agenda(tx, meeting, person)


def _send_notice(tx: Transaction, meeting: MeetingFacts, person: str) -> None:
    if moved := tx.movings(meeting.meeting.id):
        tell_at(tx, "meeting-moved", meeting, person, moved[-1].id, moving=moved[-1].id)
    else:
        tell_at(tx, "meeting-notice", meeting, person)


def _list_called(tx: Transaction, body: str) -> Iterator[MeetingFacts]:
    for upcoming in tx.meetings(body, after=tx.now()):
        sitting = tx.sitting(upcoming.id)
        if sitting is None or sitting.state is not SittingState.CALLED:
            continue
        # A meeting from the committee's calendar has no notice, so members first hear of it with its agenda.
        is_announced = sitting.called_by or sitting.papers_sent_at or sitting.agenda_agreed_at
        if is_announced and (meeting := load_meeting(tx, upcoming.id, lock=False)) is not None:
            yield meeting


def send_missed_agenda(tx: Transaction, meeting: MeetingFacts, person: str) -> None:
    if (posted_at := meeting.sitting.papers_sent_at or meeting.sitting.agenda_agreed_at) is not None:
        tell_at(tx, "agenda", meeting, person, name_agenda(meeting.meeting.id, posted_at))


def name_day_before(tx: Transaction, house: MeetingFacts) -> str:
    """Return the subject of the reminder on the day before a meeting. It changes each time the meeting moves."""
    moved = tx.movings(house.meeting.id)
    return name_scheduled_meeting(house.meeting.id, moved[-1].id if moved else None)
