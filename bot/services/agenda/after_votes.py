"""Put an inquorate vote between meetings on the next agenda, unless it is already on one."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.agenda.agreement import ask_setters
from bot.services.agenda.coming import prepared
from bot.services.agenda.item_interests import is_item_pending
from bot.services.agenda.items import enter_item, is_late_from
from bot.services.agenda.leftovers import next_after
from bot.services.common.permissions import check_permission
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.people.in_body import roles_in
from bot.services.record.outcomes import overtaken
from storage.facts import Act, ItemKind, ItemState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import AgendaItem, Decision, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class BringToMeeting:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Brought:
    """`held_at` is the meeting's time in ISO format, or "" if no suitable meeting is planned and nothing was done.

    `before` means that it was already on the agenda. `waits` means that those who set the agenda must agree to it.
    """

    decision: str
    held_at: str = ""
    zone: str = ""
    before: bool = False
    waits: bool = False


def bring_to_meeting(tx: Transaction, command: BringToMeeting) -> Brought | Refusal:
    """Put an undecided proposal, with its text and papers, on the agenda of the next planned meeting."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    body = tx.body(decision.body) if decision else None
    if decision is None or body is None:
        return refuse_unknown("no-such-decision")
    terms, now = tx.terms_on(decision), tx.now()
    finding = check_permission(
        "agenda-after-vote", roles_in(tx, body, command.act.person), decision=decision, terms=terms, now=now
    )
    if (finding := finding or overtaken(tx, decision, "meeting")) is not None:
        return refuse(tx, "agenda-after-vote", finding, decision)
    if (existing := _find_existing_item(tx, decision)) is not None:
        return _build_result(decision, *existing, before=True)
    meeting = next_after(tx, body.id, now)
    if meeting is None:
        return Brought(decision=decision.id)
    return _build_result(decision, meeting.meeting, put_on_agenda(tx, meeting, decision))


def _find_existing_item(tx: Transaction, decision: Decision) -> tuple[Meeting, AgendaItem] | None:
    """Return the latest meeting that has still to take the decision, with its item."""
    for meeting in reversed(tx.meetings(decision.body, after=decision.closed_at)):
        for item in tx.items(meeting.id):
            if item.decision == decision.id and item.kind is ItemKind.MATTER and is_item_pending(tx, item):
                return meeting, item
    return None


def put_on_agenda(tx: Transaction, house: MeetingFacts, decision: Decision) -> AgendaItem:
    """Add an agenda item for a decision, with its text and papers, and return the item."""
    now = tx.now()
    house = prepared(tx, house, now)
    item = enter_item(
        tx,
        house,
        now,
        title=decision.stored_title,
        words=decision.text,
        papers=decision.papers or "",
        late=is_late_from(tx, house, tx.act.person),
        decision=decision.id,
    )
    data = {"item": item.id, "late": item.late, "title": tx.text(item.title)}
    tx.log(house.body.id, "slack:agenda:item-added", data, decision=decision.id)
    if item.late:
        ask_setters(tx, house, item.id)
    return item


def _build_result(decision: Decision, meeting: Meeting, item: AgendaItem, *, before: bool = False) -> Brought:
    return Brought(
        decision=decision.id,
        held_at=meeting.held_at.isoformat(),
        zone=meeting.zone,
        before=before,
        waits=item.state is ItemState.PROPOSED,
    )
