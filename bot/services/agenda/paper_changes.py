"""What follows when an item gains or loses a paper: the agenda has changed, and someone is asked to tell members."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import from_meeting
from bot.rules.days.local_times import day_of
from bot.services.agenda.agreement import note_edit, setters
from bot.services.agenda.items import lies_ahead
from bot.services.agenda.order import is_listed
from bot.services.agenda.paper_dates import count_missing, date_links
from bot.services.people.at_meeting import PAPERS_CHANGED, days_off, name_papers_offer, unfit_at
from bot.services.people.confidence import is_item_hidden
from bot.services.people.meeting_hours import dispersed
from bot.services.people.meeting_messages import tell_at
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import SittingState

if TYPE_CHECKING:
    from bot.rules.calendar.duties import Due
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem
    from storage.transaction import Transaction


def find_papers_deadline(meeting: MeetingFacts) -> Due | None:
    """Return when a meeting's papers must be sent, if the terms say."""
    terms, held_at = meeting.terms, meeting.meeting.held_at
    day = day_of(held_at, ZoneInfo(terms.time_zone))
    dues = from_meeting(terms, day, days_off(terms, held_at), kind=meeting.meeting.kind)
    return next((due for due in dues if due.name == "papers"), None)


def replace_links(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, papers: str) -> None:
    """Store an item's links, and date the new ones."""
    tx.update_item(item.id, papers=papers, link_dates=date_links(papers, [item], tx.now()))
    note_paper_change(tx, meeting, item, withdrawn=count_missing(item.papers, papers))


def note_paper_change(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, *, withdrawn: int = 0) -> None:
    """Correct the messages that show an item's papers. If members already had the agenda, an update is due."""
    sitting, now = meeting.sitting, tx.now()
    is_ahead = sitting.state in (SittingState.CALLED, SittingState.SITTING) and lies_ahead(item)
    is_ahead = is_ahead and dispersed(meeting.terms, meeting.meeting, now) is None
    if not (is_ahead and is_listed(item) and sitting.agenda_agreed_at):
        return
    if withdrawn:
        times = [*(item.papers_withdrawn or "").split(), *[now.isoformat()] * withdrawn]
        tx.update_item(item.id, papers_withdrawn=" ".join(times))
    note_edit(tx, meeting)
    # Until papers that have a deadline are sent, sending them is a task of its own.
    if sitting.papers_sent_at or find_papers_deadline(meeting) is None:
        for person in _choose_senders(tx, meeting, item):
            tell_at(tx, PAPERS_CHANGED, meeting, person, name_papers_offer(meeting))


def _choose_senders(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> list[str]:
    """Return who is offered the update: the user if they can send it, then the secretary, then the agenda's setters."""
    for people in ((tx.act.person,), tx.officers(meeting.body.id, SECRETARIAT), setters(tx, meeting)):
        editors = (person for person in people if person and unfit_at(tx, "agenda-edit", meeting, person) is None)
        if senders := [person for person in editors if not is_item_hidden(tx, item.id, person)]:
            return senders
    return []
