"""Queue the messages about a meeting, for its channel or for individual people."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from bot.services.common.agenda_posts import list_agenda_posts
from bot.services.common.copying_outside import copy_outside
from bot.services.people.at_meeting import list_agenda_recipients, list_direct_attendees, list_meeting_deputies
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.sitting_changes import change
from storage.message_keys import make_key, name_agenda

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.transaction import Transaction


def refresh_panel(tx: Transaction, house: MeetingFacts) -> None:
    """Post the meeting's panel in the channel, or update it without waiting behind redraws."""
    key = make_key("meeting-panel", house.meeting.id)
    _queue_message(tx, "meeting-panel", house, house.body.channel, key, share=True)


def limit_to_own_messages(tx: Transaction, meeting: MeetingFacts, member: str) -> None:
    """Say that a member's reply about a meeting shows only to them, the channel and the secretariat."""
    tx.limit_redraws(member, meeting.body.channel, *tx.officers(meeting.body.id, SECRETARIAT))


def post_agenda(
    tx: Transaction,
    house: MeetingFacts,
    at: datetime,
    *,
    is_update: bool = False,
    with_papers: bool = False,
    agreed_by: tuple[str, ...] = (),
) -> bool:
    """Post the agenda in the channel, and send it to each member, deputy and standing attendee.

    A very large committee's members get a copy only if an item is confidential. Returns whether members got one.
    For those in `agreed_by`, the copy replaces their request to agree it.
    """
    about = name_agenda(house.meeting.id, at)
    posts = " ".join(dict.fromkeys((*list_agenda_posts(house.sitting), at.isoformat())))
    change(tx, house, agenda_posts=posts, agenda_edited_at=None)
    data = {"update": True} if is_update else {"with_papers": True} if with_papers else {}
    announce_at(tx, "agenda", house, about, **data)
    told = list_agenda_recipients(tx, house)
    for person in dict.fromkeys((*told, *list_meeting_deputies(tx, house), *list_direct_attendees(tx, house))):
        own = {"has_agreed": True} if person in agreed_by else {}
        tell_at(tx, "agenda", house, person, about, **data, **own)
    return bool(told)


def announce_at(tx: Transaction, kind: str, house: MeetingFacts, about: str = "", **data: object) -> None:
    """Queue a message about a meeting for the body's channel."""
    _queue_message(tx, kind, house, house.body.channel, make_key(kind, about or house.meeting.id), data=data)
    copy_outside(tx, kind, house.body.id, about or house.meeting.id, {"meeting": house.meeting.id, **data})


def tell_at(tx: Transaction, kind: str, house: MeetingFacts, person: str, about: str = "", **data: object) -> None:
    """Queue a direct message about a meeting for one person."""
    about = about or house.meeting.id
    _queue_message(tx, kind, house, person, make_key(kind, about, person), data=data)


def retell_at(tx: Transaction, kind: str, house: MeetingFacts, person: str, about: str = "", **data: object) -> None:
    """Queue an update of a person's message about a meeting, after its request has been answered."""
    about = about or house.meeting.id
    _queue_message(tx, kind, house, person, make_key(kind, about, person), data=data, share=True)


def _queue_message(
    tx: Transaction,
    kind: str,
    meeting: MeetingFacts,
    to: str,
    key: str,
    *,
    data: Mapping[str, object] | None = None,
    share: bool = False,
) -> None:
    payload = {"meeting": meeting.meeting.id, **(data or {})}
    tx.post(kind, body=meeting.body.id, to=to, key=key, data=payload, share=share)
