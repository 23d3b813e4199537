"""The separate request for declarations, which each member's copy of the agenda has replaced."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.services.agenda.declarations import silent_seats
from bot.services.common.crowds import told_alone
from bot.services.people.at_meeting import members, tell_at

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.transaction import Transaction

DAY_BEFORE = timedelta(days=1)


def ask_to_declare(tx: Transaction, house: MeetingFacts) -> None:
    """Ask members who have not answered for their declarations, if the meeting is no more than a day away.

    If the agenda is agreed earlier, the reminder on the day before asks them. A very large committee is asked at the
    meeting instead.
    """
    zone = ZoneInfo(house.terms.time_zone)
    if house.meeting.held_at.astimezone(zone).date() - tx.now().astimezone(zone).date() > DAY_BEFORE:
        return
    waiting = {house.holders.get(seat) for seat in silent_seats(tx, house)}
    for person in told_alone(members(house)):
        if person in waiting:
            tell_at(tx, "declare-asked", house, person)
