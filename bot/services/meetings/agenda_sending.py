"""Send an agenda or an update to it. Whatever needs agreement goes to those who set the agenda first."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.agenda.agenda import AgreeAgenda, agenda_waits_for, agree_agenda, check_may_agree
from bot.services.agenda.agreement import (
    anything_on,
    find_last_change,
    get_change_time,
    has_late_request,
    has_unagreed_changes,
    setters,
)
from bot.services.agenda.coming import prepared
from bot.services.common.permissions import not_met
from bot.services.meetings.agenda_editing import EDIT, load_editable
from bot.services.people.at_meeting import load_meeting
from bot.services.people.chairs_deputy import list_agreeing_seats
from bot.services.people.meeting_hours import is_agenda_past
from bot.services.people.meeting_messages import post_agenda, tell_at
from bot.services.people.meeting_refusals import refuse_at
from storage.facts import Act, Agreement
from storage.message_keys import make_key, name_agenda
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts, MeetingQuery
    from storage.transaction import Transaction


class Sent(StrEnum):
    AGENDA = "agenda"
    UPDATE = "update"
    FOR_AGREEMENT = "for-agreement"


@dataclass(frozen=True, slots=True, kw_only=True)
class SendAgenda:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaSent:
    meeting: str
    sent: Sent


def send_agenda(tx: Transaction, command: SendAgenda) -> AgendaSent | Refusal:
    """Send the agenda as it stands. If the sender is one of those who set it, this is their agreement."""
    meeting = load_editable(tx, command.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    if is_agenda_past(meeting.meeting, meeting.sitting, tx.now()):
        return refuse_at(tx, EDIT, not_met(meeting.terms, "agenda-past", "meeting"), meeting)
    meeting = prepared(tx, meeting, tx.now())
    if not anything_on(tx, meeting):
        return refuse_at(tx, EDIT, not_met(meeting.terms, "agenda-still-empty", "meeting"), meeting)
    missing, is_update = agenda_waits_for(tx, meeting), meeting.sitting.agenda_agreed_at is not None
    if is_update and not missing and not has_unagreed_changes(tx, meeting):
        return _send_update(tx, meeting)

    if not _can_agree(tx, meeting, missing, command.act.person):
        _ask_for_agreement(tx, meeting, missing)
        return AgendaSent(meeting=command.meeting, sent=Sent.FOR_AGREEMENT)
    agreed = agree_agenda(tx, AgreeAgenda(act=command.act, meeting=command.meeting))
    if isinstance(agreed, Refusal):
        return agreed
    sent = Sent.UPDATE if is_update else Sent.AGENDA
    return AgendaSent(meeting=command.meeting, sent=Sent.FOR_AGREEMENT if agreed.missing else sent)


def _can_agree(tx: Transaction, meeting: MeetingFacts, missing: tuple[str, ...], person: str) -> bool:
    is_awaited = not missing or not set(missing).isdisjoint(list_agreeing_seats(tx, meeting, person))
    return is_awaited and check_may_agree(tx, meeting, person) is None


def is_with_others(tx: Transaction, query: MeetingQuery) -> bool:
    """Return whether the agenda as it stands has been sent for agreement, and the reader has nothing to add to that."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None or _can_agree(tx, meeting, agenda_waits_for(tx, meeting), query.act.person):
        return False
    if any(_is_already_asked(tx, meeting, person) for person in setters(tx, meeting)):
        return True
    changed_at = find_last_change(tx, meeting)
    moments = {
        *map(get_change_time, tx.items(query.meeting)),
        *(agreement.at for agreement in tx.all(Agreement, meeting=query.meeting)),
    }
    return any(
        tx.posted_at(make_key("agenda-asked", name_agenda(query.meeting, moment), person)) is not None
        for moment in moments
        if changed_at is None or moment >= changed_at
        for person in setters(tx, meeting)
    )


def _is_already_asked(tx: Transaction, meeting: MeetingFacts, person: str) -> bool:
    """Until an agenda is first agreed, a request about a late item does not say that the rest is ready."""
    return meeting.sitting.agenda_agreed_at is not None and has_late_request(tx, meeting, person)


def _send_update(tx: Transaction, meeting: MeetingFacts) -> AgendaSent | Refusal:
    if meeting.sitting.agenda_edited_at is None:
        return refuse_at(tx, EDIT, not_met(meeting.terms, "agenda-unchanged", "meeting"), meeting)
    post_agenda(tx, meeting, tx.now(), is_update=True)
    tx.log(meeting.body.id, "slack:agenda:update-sent", {"meeting": meeting.meeting.id})
    return AgendaSent(meeting=meeting.meeting.id, sent=Sent.UPDATE)


def _ask_for_agreement(tx: Transaction, meeting: MeetingFacts, missing: tuple[str, ...]) -> None:
    """Ask each person whose agreement is needed. They are asked again only if an item has been added or renamed."""
    changed_at = max(map(get_change_time, tx.items(meeting.meeting.id)))
    for person in setters(tx, meeting):
        is_awaited = not missing or not set(missing).isdisjoint(list_agreeing_seats(tx, meeting, person))
        if is_awaited and not _is_already_asked(tx, meeting, person):
            tell_at(tx, "agenda-asked", meeting, person, name_agenda(meeting.meeting.id, changed_at))
    tx.log(meeting.body.id, "slack:agenda:agreement-asked", {"meeting": meeting.meeting.id})
