"""Take a meeting through its agenda item by item, and close it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import may_close_meeting
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.coming import prepared, update_agendas
from bot.services.agenda.from_below import answer_below
from bot.services.agenda.invitations import retell_invited
from bot.services.agenda.items import AFTER_A_VOTE, note_outcome
from bot.services.agenda.leftovers import next_agenda
from bot.services.agenda.unfinished import is_unfinished
from bot.services.common.fields import FieldErrors, check_words, clean_text
from bot.services.common.files import Wanted, send_file
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Phase
from bot.services.decisions.casting_vote import review_ties
from bot.services.meetings.attendance import note
from bot.services.meetings.seat_returns import return_seats
from bot.services.people.at_meeting import (
    actors_at,
    announce_at,
    change,
    first_met,
    load_meeting,
    open_at,
    out_of_phase,
    refresh_panel,
    refuse_at,
    tell_at,
    unfit_at,
    unsettled,
)
from bot.services.people.meeting_facts import MeetingFacts
from bot.services.people.meeting_hours import before_its_time
from bot.services.people.meeting_notices import show_as_over
from bot.services.people.on_decision import SECRETARIAT
from bot.services.record.missed_told import tell_missed
from bot.services.record.outcomes import A_WORD, decided_under, ended, led_to, list_motions
from bot.services.record.ratification_meetings import name_next_meeting
from storage.facts import Act, ItemKind, ItemState, PresenceState, SittingState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from storage.facts import AgendaItem
    from storage.transaction import Transaction

NOTE_LIMIT = 1500
OUTCOMES = (ItemState.DONE, ItemState.DEFERRED, ItemState.REFERRED)


@dataclass(frozen=True, slots=True, kw_only=True)
class SettleItem:
    """`outcome`: done, deferred to the next meeting, or referred elsewhere; `note`: for the minutes."""

    act: Act
    item: str
    outcome: ItemState
    note: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemSettled:
    """`following`: the item that is taken next; empty: none is left."""

    item: str
    meeting: str
    title: str
    following: str


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeItem:
    act: Act
    item: str
    reopen: bool = False
    """Go back to the item even if it has been completed, where `can_reopen` allows that."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemTaken:
    item: str
    meeting: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseMeeting:
    """`confirmed`: the financial log is complete, even as "nothing to record"; `log`: what is added to it.

    `taken`: the item that was being taken has been dealt with, though no decision was put under it.
    """

    act: Act
    meeting: str
    confirmed: bool = False
    log: str = ""
    taken: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingClosed:
    meeting: str


def settle_item(tx: Transaction, command: SettleItem) -> ItemSettled | Refusal | FieldErrors:
    """Note what became of an agenda item, for the minutes; the next one is taken.

    Where the terms say what follows from the vote, that became of it, whatever was chosen.
    """
    item = tx.item(command.item)
    house = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "item", house, command.act.person) or not_yet(tx, house)
    if finding is None and item.state not in (ItemState.ACCEPTED, *OUTCOMES):
        finding = not_met(house.terms, "item-settled", "meeting", title=item.title)
    if finding is not None:
        return refuse_at(tx, "item", finding, house)
    note = clean_text(command.note, lines=True)
    if (wrong := check_words(note, name="note", limit=NOTE_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"note": wrong})

    result = led_to(tx, item)
    became = command.outcome if result is None else AFTER_A_VOTE.get(result, command.outcome)
    note_outcome(tx, house, item, ItemState.DONE if item.standing else became, note)
    left = unsettled(tx.items(house.meeting.id))
    following = next((one.id for one in left if one.place > item.place), left[0].id if left else "")
    house = return_seats(tx, change(tx, house, item=following), following)
    update_agendas(tx, house.body.id)

    refresh_panel(tx, house)
    retell_invited(tx, house, item.id)
    return ItemSettled(item=item.id, meeting=house.meeting.id, title=item.title, following=following)


def take_item(tx: Transaction, command: TakeItem) -> ItemTaken | Refusal:
    """Take another item of the agenda next."""
    item = tx.item(command.item)
    house = load_meeting(tx, item.meeting) if item else None
    item = tx.item(command.item)
    if item is None or house is None:
        return refuse_unknown("no-such-meeting-here")
    finding = unfit_at(tx, "item", house, command.act.person) or _still_voting(tx, house)
    is_reopened = command.reopen and _can_go_back(tx, item)
    if finding is None and item.state is not ItemState.ACCEPTED and not is_reopened:
        finding = not_met(house.terms, "item-settled", "meeting", title=item.title)
    if finding is not None:
        return refuse_at(tx, "item", finding, house)

    if is_reopened:
        tx.update_item(item.id, state=ItemState.ACCEPTED, settled_at=None)
    house = return_seats(tx, change(tx, house, item=item.id), item.id)
    tx.log(house.body.id, "slack:agenda:item-taken", {"item": item.id, **({"reopened": True} if is_reopened else {})})
    if is_reopened:
        update_agendas(tx, house.body.id)
        retell_invited(tx, house, item.id)

    refresh_panel(tx, house)
    return ItemTaken(item=item.id, meeting=house.meeting.id)


def can_reopen(item: AgendaItem, outcomes: Iterable[Outcome | None]) -> bool:
    """Return whether a meeting can go back to an item, given the outcomes of its motions.

    It can't if the item has moved on to another meeting or procedure, or if a result is still to be settled.
    """
    if item.state is not ItemState.DONE or item.kind not in (ItemKind.MATTER, ItemKind.STANDING):
        return False
    results = filter(None, outcomes)
    return all(result.result not in AFTER_A_VOTE and result.waiting_for.isdisjoint(A_WORD) for result in results)


def _can_go_back(tx: Transaction, item: AgendaItem) -> bool:
    outcomes = (ended(tx, motion) for motion in list_motions(tx, item))
    return can_reopen(item, outcomes) and not is_unfinished(tx, item, is_over=False)


def not_yet(tx: Transaction, house: MeetingFacts) -> Finding | None:
    """Why nothing can be finished now: the hour has not come, or a vote is open."""
    return before_its_time(house, tx.now()) or _still_voting(tx, house)


def _still_voting(tx: Transaction, house: MeetingFacts) -> Finding | None:
    running = open_at(tx, house.meeting.id)
    return not_met(house.terms, "vote-still-open", "meeting", ref=running[0].ref) if running else None


def close_meeting(tx: Transaction, command: CloseMeeting) -> MeetingClosed | Refusal | FieldErrors:
    """Close a meeting once no vote is open and the financial log is confirmed, where the terms ask for one.

    The minutes are drafted from the record, and what was not settled goes on the agenda of the next meeting.
    """
    house = load_meeting(tx, command.meeting)
    if house is None:
        return refuse_unknown("no-such-meeting-here")
    findings = [
        may_close_meeting(house.terms, by=actor, financial_log=command.confirmed)
        for actor in actors_at(tx, house, command.act.person)
    ]
    finding: Finding | None = first_met(findings)
    if house.presider == command.act.person and finding is not None and finding.code == "may-not-close":
        chair = next(iter(house.terms.may_preside), None)
        finding = may_close_meeting(house.terms, by=chair, financial_log=command.confirmed)
    if finding is not None and finding.met:
        finding = out_of_phase(house, Phase.DURING) or not_yet(tx, house)
    if finding is not None:
        return refuse_at(tx, "meeting-closing", finding, house)
    log = clean_text(command.log, lines=True)
    if (wrong := check_words(log, name="note", limit=NOTE_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"log": wrong})

    now = tx.now()
    _finish(tx, house, taken=command.taken)
    _note_absent(tx, house, now)
    house = change(
        tx, house, state=SittingState.CLOSED, closed_at=now, financial_log=log if command.confirmed else None, item=""
    )
    tx.log(house.body.id, "slack:meeting:closed", {"meeting": house.meeting.id, "log": tx.text(log) if log else None})
    review_ties(tx, house.meeting.id)
    tx.checkpoint(house.body.id)
    _put_off(tx, house, now)
    answer_below(tx, house.body)

    refresh_panel(tx, house)
    show_as_over(tx, house)
    for item in {one.item for one in tx.invitations(house.meeting.id)}:
        retell_invited(tx, house, item)
    tell_missed(tx, house.body, now, after=house.meeting.id, votes=False)
    _say_what_came_of_it(tx, house, command.act.person)
    return MeetingClosed(meeting=house.meeting.id)


def _say_what_came_of_it(tx: Transaction, house: MeetingFacts, closer: str) -> None:
    """In short to the channel; to those who see to the minutes that they are drafted, and the secretariat has files."""
    announce_at(tx, "meeting-over", house)
    secretariat = tx.officers(house.body.id, SECRETARIAT)
    for person in dict.fromkeys((closer, *secretariat)):
        tell_at(tx, "minutes-ready", house, person)
    minutes = Wanted(document="minutes", about=house.meeting.id, forms=("word", "pdf"))
    for person in secretariat:
        send_file(tx, house.body.id, person, minutes, once=house.meeting.id)


def _finish(tx: Transaction, house: MeetingFacts, *, taken: bool) -> None:
    """What was decided, or is said to have been dealt with, is done: only what was not taken is for the next agenda."""
    for item in unsettled(tx.items(house.meeting.id)):
        if decided_under(tx, item) or ((taken or item.standing) and item.id == house.sitting.item):
            note_outcome(tx, house, item, ItemState.DONE, item.note)


def _note_absent(tx: Transaction, house: MeetingFacts, now: datetime) -> None:
    """Keep who was expected and did not come: who sits in the seats later is another matter."""
    known = {name for one in tx.presences(house.meeting.id) for name in (one.seat, one.person)}
    for seat in house.terms.seats:
        person = house.holders.get(seat.id)
        if person is not None and known.isdisjoint((seat.id, person)):
            note(tx, house, seat.id, person, PresenceState.EXPECTED, now)


def _put_off(tx: Transaction, house: MeetingFacts, now: datetime) -> None:
    """Put on the next agenda what was not settled; where no meeting is called yet, the next one takes it."""
    if (following := next_agenda(tx, house)) is not None:
        prepared(tx, following, now)
    update_agendas(tx, house.body.id)
    name_next_meeting(tx, house.body.id)
