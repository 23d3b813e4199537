"""Who is told of a meeting that is called, and what becomes of what they were sent."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.crowds import told_alone
from bot.services.people.at_meeting import members, redraw_agenda, refresh_notice, retell_at
from bot.services.people.on_decision import SECRETARIAT

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction


ASKING = ("meeting-notice", "declare-asked", "invited-to-all")
"""Kinds of messages, one a meeting, that ask whether somebody comes or has anything to declare."""


def noticed(tx: Transaction, house: MeetingFacts) -> tuple[str, ...]:
    """Who gets the notice of a meeting: its members, and the secretariat, which owes its agenda and its minutes.

    Very many members read it in the channel.
    """
    return tuple(dict.fromkeys((*told_alone(members(house)), *tx.officers(house.body.id, SECRETARIAT))))


def day_before(tx: Transaction, house: MeetingFacts) -> str:
    """Under which key, before each person's, the message of the day before is owed: another one after each move."""
    moved = tx.movings(house.meeting.id)
    return ":".join(["meeting-tomorrow", house.meeting.id, *(one.id for one in moved[-1:])])


def take_back_notice(tx: Transaction, house: MeetingFacts) -> None:
    """The notice that was given is to be drawn anew, without its buttons."""
    refresh_notice(tx, house)
    for person in noticed(tx, house):
        retell_at(tx, "meeting-notice", house, person)


def show_as_over(tx: Transaction, house: MeetingFacts) -> None:
    """What was sent before the meeting is to be drawn anew, without what nobody can do any more."""
    invited = [
        f"meeting-notice:{house.meeting.id}",
        f"declare-asked:{house.meeting.id}",
        day_before(tx, house),
        *(f"meeting-moved:{one.id}" for one in tx.movings(house.meeting.id)),
    ]
    for key in invited:
        tx.redraw(key=key)
        for person in noticed(tx, house):
            tx.redraw(key=f"{key}:{person}")
    redraw_agenda(tx, house)


def redraw_invited(tx: Transaction, house: MeetingFacts, person: str) -> None:
    """What asks somebody about a meeting is to be drawn anew: they have said whether they come, or have declared."""
    asked = [*(f"{kind}:{house.meeting.id}" for kind in ASKING), day_before(tx, house)]
    asked += [f"meeting-moved:{one.id}" for one in tx.movings(house.meeting.id)]
    if (agreed := house.sitting.agenda_agreed_at) is not None:
        asked.append(f"agenda:{house.meeting.id}:{agreed.isoformat()}")
    for key in asked:
        tx.redraw(key=f"{key}:{person}")
