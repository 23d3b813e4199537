"""Name the member whose lack of authority defers an item on which no one has voted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.common.permissions import not_met
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_messages import tell_at
from bot.services.record.outcomes import list_motions
from bot.services.record.roll import take_roll
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

LACKS_AUTHORITY = "lacks-authority"
"""The name of the form's field."""


def list_nameable(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> tuple[str, ...]:
    """Return the seats in which the person present could say for themselves that they need authority first."""
    terms = meeting.terms
    if terms.deferral is None or item.kind is not ItemKind.MATTER:
        return ()
    if any(motion.outcome for motion in list_motions(tx, item)):
        return ()
    roll = take_roll(tx, meeting, item)
    able = (meeting.there.keys() & terms.voters) - roll.ruled_out - roll.unconfirmed_seats
    return tuple(seat.id for seat in terms.seats if seat.id in able)


def check_named(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, seat: str, *, outcome: ItemState, until: str
) -> dict[str, Finding]:
    """Return the errors, by field, in giving this seat's lack of authority as the reason for an item's outcome."""
    if is_item_hidden(tx, item.id, tx.act.person) or seat not in list_nameable(tx, meeting, item):
        return {LACKS_AUTHORITY: Finding(code="authority-not-nameable", met=False, reading="entry")}
    if outcome is not ItemState.DEFERRED:
        return {LACKS_AUTHORITY: not_met(meeting.terms, "authority-defers", "deferral")}
    return {"until": not_met(meeting.terms, "authority-next-meeting", "deferral")} if until else {}


def record_named(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, seat: str) -> None:
    """Store and log who lacks authority for a deferred item. An empty `seat` names no one."""
    person = meeting.there.get(seat)
    if (seat or None, person) == (item.authority_seat, item.authority_person):
        return
    recorder = tx.act.person if seat else None
    tx.update_item(item.id, authority_seat=seat or None, authority_person=person, authority_recorded_by=recorder)
    tx.log(item.body, "slack:agenda:authority-lacking", {"item": item.id, "of_seat": seat})


def tell_named(tx: Transaction, meeting: MeetingFacts) -> None:
    """Tell those whom someone else named, and a named deputy's member, who has the task of seeking approval.

    This waits for the close, when slips are over and corrections can start.
    """
    for item in tx.items(meeting.meeting.id):
        named, recorder = item.authority_person, item.authority_recorded_by
        readers = {named, meeting.holders.get(item.authority_seat or "")} - {recorder} if named else set()
        for person in sorted(filter(None, readers)):
            tell_at(tx, "authority-recorded", meeting, person, item.id, item=item.id, member=named, by=recorder)
