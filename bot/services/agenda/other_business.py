"""Take a matter that is raised under "Any other business".

Each one gets an ordinary item, so that it has its own interests, confidentiality and attempts, and can be deferred.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import sets_agenda
from bot.rules.terms.counting_seats import map_second_seats
from bot.services.agenda.agreement import proposed
from bot.services.agenda.items import find_item_deadline
from bot.services.agenda.leftovers import has_title
from bot.services.agenda.order import place_item
from bot.services.people.at_meeting import unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.sitting_changes import change
from storage.facts import ItemState, StandingItem

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def can_raise(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Return whether the person can record that the meeting agreed to take a new matter as other business."""
    current = tx.item(meeting.sitting.item) if meeting.sitting.item else None
    if current is None or current.standing != StandingItem.OTHER_BUSINESS or meeting.presider is None:
        return False
    return unfit_at(tx, "tabling", meeting, person) is None and not _needs_absent_setter(meeting)


def _needs_absent_setter(meeting: MeetingFacts) -> bool:
    """Return whether the terms have a deadline for items, and someone who must agree to waive it is absent.

    The person in the chair answers for the Chair, unless their own agreement is needed as well.
    """
    if find_item_deadline(meeting) is None:
        return False
    seconds, chair = map_second_seats(meeting.terms, meeting.holders), meeting.terms.chair or ""
    required = {seconds.get(seat, seat) for seat in sets_agenda(meeting.terms) if meeting.holders.get(seat)}
    absent = required - {seconds.get(seat, seat) for seat in meeting.there}
    return bool(absent if meeting.chair_seat in required else absent - {seconds.get(chair, chair)})


def find_waiting_item(tx: Transaction, meeting: MeetingFacts, title: str) -> AgendaItem | None:
    """Return the late item with this title that awaits agreement, if the acting user may read it."""
    namesakes = (item for item in proposed(tx, meeting) if has_title(item, title))
    return next((item for item in namesakes if not is_item_hidden(tx, item.id, tx.act.person)), None)


def take_raised_item(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> MeetingFacts:
    """Accept a late item on the word of the acting user, and make it the current one."""
    tx.update_item(item.id, state=ItemState.ACCEPTED)
    place_item(tx, item)
    tx.log(meeting.body.id, "slack:agenda:item-taken", {"item": item.id, "allowed_by_seat": meeting.chair_seat})
    return change(tx, meeting, item=item.id)
