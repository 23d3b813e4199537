"""Old calls that filled one agenda. Each now brings all of the committee's agendas up to date."""

from __future__ import annotations

from datetime import datetime

from bot.services.agenda.coming import update_agendas
from bot.services.people.meeting_facts import MeetingFacts
from storage.facts import Meeting
from storage.transaction import Transaction

LOOKED_BACK = 12


def take_leftovers(tx: Transaction, house: MeetingFacts, now: datetime, *, first: bool) -> None:
    del now, first
    update_agendas(tx, house.body.id, revived=house.meeting.id)


def carry_over(tx: Transaction, house: MeetingFacts, earlier: Meeting, now: datetime) -> None:
    del earlier, now
    update_agendas(tx, house.body.id, revived=house.meeting.id)


def enter_disputed(tx: Transaction, house: MeetingFacts, now: datetime) -> None:
    del now
    update_agendas(tx, house.body.id, revived=house.meeting.id)
