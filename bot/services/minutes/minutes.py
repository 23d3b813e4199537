"""The minutes of a meeting: drafted from the record, sent to the members, corrected, approved at the next meeting."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.items import names_matters
from bot.services.common.crowds import told_alone
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.quorum import inquorate_there, without_unsent
from bot.services.people.at_meeting import (
    announce_at,
    change,
    load_meeting,
    members,
    refuse_at,
    retell_at,
    tell_at,
    unfit_at,
)
from bot.services.people.items_done import tick
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import before_its_time
from bot.services.people.meeting_notices import list_members_and_deputies
from bot.services.people.on_decision import SECRETARIAT
from storage.facts import Act, ItemKind, MinutesState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.minutes.stored import StoreCopies
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class SendMinutes:
    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesSent:
    meeting: str
    people: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ApproveMinutes:
    """`meeting`: whose minutes they are."""

    act: Act
    meeting: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesApproved:
    meeting: str


def send_minutes(
    tx: Transaction, command: SendMinutes, store_copies: StoreCopies | None = None
) -> MinutesSent | Refusal:
    """Send the draft minutes to every member, or of very many to the channel, to say whether they are accurate."""
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "minutes-sending", house, command.act.person) or approved_already(house)
    if finding is None and house.sitting.minutes is MinutesState.DRAFT:
        finding = not_met(house.terms, "minutes-sent-already", "meeting")
    if finding is not None:
        return refuse_at(tx, "minutes-sending", finding, house)

    house = change(tx, house, minutes=MinutesState.DRAFT, minutes_sent_at=tx.now())
    tx.log(house.body.id, "slack:minutes:sent", {"meeting": house.meeting.id})
    if store_copies is not None:
        store_copies(tx, house.meeting.id)
    people = members(house)

    for person in list_members_and_deputies(tx, house):
        tell_at(tx, "minutes-draft", house, person)
    if not told_alone(people):
        announce_at(tx, "minutes-draft", house)
    _redraw_ready(tx, house)
    return MinutesSent(meeting=house.meeting.id, people=len(people))


def _redraw_ready(tx: Transaction, house: MeetingFacts) -> None:
    """Whoever was asked to send them need not any more: the secretariat, and whoever closed the meeting."""
    for person in {*members(house), *tx.officers(house.body.id, SECRETARIAT)}:
        tx.redraw(key=f"minutes-ready:{house.meeting.id}:{person}")


def approved_already(house: MeetingFacts) -> Finding | None:
    """Why nothing about these minutes changes any more, or None."""
    if house.sitting.minutes is MinutesState.APPROVED:
        return not_met(house.terms, "minutes-not-due", "meeting")
    return None


def approve_minutes(
    tx: Transaction, command: ApproveMinutes, store_copies: StoreCopies | None = None
) -> MinutesApproved | Refusal:
    """Record that the next meeting, with a quorum, approved the minutes; with them goes its agenda item.

    Without `store_copies`, the approved text is stored when Quorate next starts.
    """
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "minutes-approval", house, command.act.person) or approved_already(house)
    at = tx.sitting_now(house.body.id)
    if finding is None and (at is None or house.sitting.minutes is not MinutesState.DRAFT):
        code = "minutes-not-sent" if house.sitting.minutes is MinutesState.NONE else "minutes-next-meeting"
        finding = not_met(house.terms, code, "meeting")
    there = load_meeting(tx, at) if at is not None and finding is None else None
    if there is not None and names_matters(there):
        finding = not_met(house.terms, "minutes-next-meeting", "meeting")
    elif there is not None:
        finding = before_its_time(there, tx.now()) or inquorate_there(without_unsent(tx, there))
    if finding is not None:
        return refuse_at(tx, "minutes-approval", finding, house)

    now = tx.now()
    house = change(tx, house, minutes=MinutesState.APPROVED, minutes_approved_at=now)
    tx.log(house.body.id, "slack:minutes:approved", {"meeting": house.meeting.id, "by_meeting": at})
    if store_copies is not None:
        store_copies(tx, house.meeting.id)

    announce_at(tx, "minutes-approved", house)
    for person in list_members_and_deputies(tx, house):
        retell_at(tx, "minutes-draft", house, person)
    tx.redraw(key=f"minutes-draft:{house.meeting.id}")
    tick(tx, at or "", ItemKind.MINUTES, house.meeting.id, now)
    return MinutesApproved(meeting=house.meeting.id)
