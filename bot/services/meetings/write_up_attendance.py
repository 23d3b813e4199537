"""Ask who was there for an item that a write-up enters out of turn, and store the answer as arrivals and departures."""

import hashlib
import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, NamedTuple

from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.items import is_other_business
from bot.services.agenda.order import is_listed
from bot.services.alternates.at_meetings import follow_rulings, map_departed_members, map_displaced_members
from bot.services.checks.permissions import not_met
from bot.services.meetings.attendance import Noted, noted
from bot.services.participants.attendance import ARRIVED, not_sent
from bot.services.participants.meeting_facts import MeetingFacts, list_item_times, was_observed
from bot.services.participants.meeting_roles import JUST_AFTER, load_meeting, open_at, unfit_at
from bot.services.results.outcomes import list_motions
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.shared_writes.sittings import store_presence
from storage.facts import Act, AgendaItem, ItemKind, ItemState, PresenceState, SittingState, StandingItem
from storage.transaction import Transaction

CHOSEN = "slack:meeting:list-chosen"
STARTING = timedelta(seconds=5)
"""Starting a meeting adds the deputies and guests who were typed in within this time, after everyone else."""


class Attender(NamedTuple):
    seat: str
    person: str
    state: PresenceState


class Source(StrEnum):
    """When a meeting had a list of people."""

    ITEM = "item"
    START = "start"
    AFTER_ITEM = "after"
    NOW = "now"


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierList:
    """The people who were in the room at some point. `item` is the ID of the item that `source` refers to, if any."""

    source: Source
    item: str = ""
    people: frozenset[Attender]

    @property
    def key(self) -> str:
        return hashlib.sha256(repr(sorted(self.people)).encode()).hexdigest()[:16]


@dataclass(frozen=True, slots=True, kw_only=True)
class ChooseList:
    """The people on the `EarlierList` with this key were there for the item."""

    act: Act
    item: str
    key: str


class _Moment(NamedTuple):
    at: datetime
    place: int
    item: str


class _Choice(NamedTuple):
    """An answer, when `entries` moments had been entered. The list that it replaced is the one at `replaced`."""

    item: str
    entries: int
    replaced: datetime
    at: datetime


def offer_lists(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> tuple[EarlierList, ...]:
    """Return each different list of people that may have been there for an item, or none if that is known."""
    is_write_up = not was_observed(meeting.meeting, meeting.sitting, tx.now())
    is_open = meeting.sitting.state is SittingState.SITTING and item.state is ItemState.ACCEPTED
    if not (is_write_up and is_open and _is_business(item)) or open_at(tx, meeting.meeting.id):
        return ()
    moments, choices = _list_moments(tx, meeting), _list_choices(tx, meeting)
    if not _is_out_of_turn(item, _map_turns(tx.items(item.meeting)), moments, choices):
        return ()
    lists: dict[frozenset[Attender], EarlierList] = {}
    for earlier in _list_history(tx, meeting, moments, choices):
        lists.setdefault(earlier.people, earlier)
    return tuple(lists.values()) if len(lists) > 1 else ()


def check_list_is_known(tx: Transaction, meeting: MeetingFacts, item: AgendaItem | None) -> Finding | None:
    """Return a finding if a write-up must say who was there for an item before anything is decided under it."""
    if item is None or not offer_lists(tx, meeting, item):
        return None
    return not_met(meeting.terms, "item-attendance-unknown", "meeting")


def choose_list(tx: Transaction, command: ChooseList) -> Noted | Refusal:
    """Change the attendance list as the secretary could have done by hand."""
    item = tx.item(command.item)
    meeting = load_meeting(tx, item.meeting) if item else None
    if item is None or meeting is None:
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "attendance", meeting, command.act.person)) is not None:
        return refuse_at(tx, "attendance", finding, meeting)
    chosen = next((earlier for earlier in offer_lists(tx, meeting, item) if earlier.key == command.key), None)
    if chosen is None:
        return refuse_unknown("step-changed")
    opened = _find_opening(tx, meeting, item) if chosen.source is Source.NOW else None
    replaced = opened or tx.now() - JUST_AFTER
    _change_list(tx, meeting, chosen.people)
    _log_choice(tx, meeting, item, replaced)
    follow_rulings(tx, meeting.body.id)
    return noted(tx, meeting)


def keep_list(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> None:
    """Answer the question for an item whose people are known to be those who are listed now."""
    if offer_lists(tx, meeting, item):
        _log_choice(tx, meeting, item, tx.now())


def has_gone_back(tx: Transaction, meeting: MeetingFacts) -> bool:
    """Return whether a write-up has had to say who was there for an item, so that the order of its items matters."""
    return bool(_list_choices(tx, meeting))


def restore_list(tx: Transaction, meeting: MeetingFacts) -> MeetingFacts:
    """As a write-up closes, put back the list that an answer replaced after the last item that the meeting took.

    Any arrival or departure that was entered since the last item or answer is kept.
    """
    choices = _list_choices(tx, meeting)
    moments = _list_moments(tx, meeting) if choices else []
    if not moments:
        return meeting
    last = max(moments, key=lambda moment: (moment.place, moment.at)) if meeting.sitting.taken_order else moments[-1]
    replaced = next((choice.replaced for choice in choices if choice.replaced >= last.at), None)
    if replaced is None:
        return meeting
    before = _by_place(_read_list(tx, meeting, max(moments[-1].at, choices[-1].at)))
    current, final = _by_place(_read_list(tx, meeting, None)), _by_place(_read_list(tx, meeting, replaced))
    final = {place: row for place, row in final.items() if place in current or place not in before}
    final |= {place: row for place, row in current.items() if row != before.get(place)}
    _change_list(tx, meeting, frozenset(final.values()))
    return replace(meeting, there=tx.present_seats(meeting.meeting.id))


def _is_business(item: AgendaItem) -> bool:
    """The welcome and the declarations are finished by other steps, so their times say nothing about the order."""
    return is_listed(item) and item.kind is not ItemKind.DECLARATIONS and item.standing != StandingItem.WELCOME


def _map_turns(items: Sequence[AgendaItem]) -> dict[str, int]:
    """Map each item to its place. What was raised under "Any other business" was taken no later than that."""
    closing = next((item.place for item in items if item.standing == StandingItem.OTHER_BUSINESS), None)
    return {
        item.id: min(item.place, closing) if closing is not None and is_other_business(item) else item.place
        for item in items
    }


def _is_out_of_turn(
    item: AgendaItem, turns: Mapping[str, int], moments: Sequence[_Moment], choices: Sequence[_Choice]
) -> bool:
    """Return whether the list as it stands may belong to another part of the meeting than this item."""
    if choices and choices[-1].entries >= len(moments):  # Nothing has been entered since the last answer.
        return choices[-1].item != item.id
    if not moments or moments[-1].item == item.id:
        return False
    return min(turns[item.id], turns[moments[-1].item]) < max(turns[moment.item] for moment in moments)


def _list_moments(tx: Transaction, meeting: MeetingFacts) -> list[_Moment]:
    began = meeting.sitting.began_at or meeting.meeting.held_at
    return sorted(
        _Moment(at, item.place, item.id)
        for item in filter(_is_business, tx.items(meeting.meeting.id))
        for at, _ in list_item_times(item, list_motions(tx, item), began)
    )


def _list_history(
    tx: Transaction, meeting: MeetingFacts, moments: Sequence[_Moment], choices: Sequence[_Choice]
) -> Iterator[EarlierList]:
    """Yield every list that the meeting has had. Without those that answers replaced, a departure could be lost."""
    for moment in sorted(moments, key=lambda moment: (moment.place, moment.at)):
        yield EarlierList(source=Source.ITEM, item=moment.item, people=_read_list(tx, meeting, moment.at))
    opening = _read_opening_list(tx, meeting)
    if sum(row.seat in meeting.holders for row in opening) > 1:  # Otherwise attendance had not yet been taken.
        yield EarlierList(source=Source.START, people=opening)
    for choice in choices:
        if before := [moment.item for moment in moments if moment.at <= choice.replaced]:
            people = _read_list(tx, meeting, choice.replaced)
            yield EarlierList(source=Source.AFTER_ITEM, item=before[-1], people=people)
    yield EarlierList(source=Source.NOW, people=_read_list(tx, meeting, None))


def _read_opening_list(tx: Transaction, meeting: MeetingFacts) -> frozenset[Attender]:
    """Return those whom the form that started the meeting ticked, all at one time, and those who were typed into it."""
    began = meeting.sitting.began_at or meeting.meeting.held_at
    rows = (row for row in tx.comings(meeting.meeting.id) if began <= row.at <= began + STARTING)
    ticks = (row.at for row in rows if row.state is PresenceState.PRESENT and row.person != row.recorded_by)
    ticked = _read_list(tx, meeting, next(ticks, began))
    typed = (row for row in _read_list(tx, meeting, began + STARTING) if row.state is not PresenceState.PRESENT)
    return frozenset((_by_place(frozenset(typed)) | _by_place(ticked)).values())


def _read_list(tx: Transaction, meeting: MeetingFacts, at: datetime | None) -> frozenset[Attender]:
    """Return who was in the room at a moment, or now. No one has a seat that a ruling gave them for one item.

    A deputy whom the member did not send is left out, and a member who has since changed seats has the new one.
    """
    ident = meeting.meeting.id
    then, strangers = replace(meeting, there=tx.present_seats(ident, until=at)), not_sent(tx.sendings(ident))
    displaced = map_displaced_members(tx, then, at)
    lent = {*displaced, *map_departed_members(tx, then, at)}
    people = {Attender(seat, member, PresenceState.PRESENT) for seat, member in displaced.items()}
    for row in tx.presences(ident, at):
        if row.state not in ARRIVED or row.seat in lent or (row.seat, row.person) in strangers:
            continue
        has_moved = row.state is PresenceState.PRESENT and meeting.holders.get(row.seat, row.person) != row.person
        seats = meeting.seats_of(row.person)[:1] if has_moved else (row.seat,)
        people.update(Attender(seat, row.person, row.state) for seat in seats)
    return frozenset(people)


def _by_place(people: frozenset[Attender]) -> dict[str, Attender]:
    return {row.seat or row.person: row for row in sorted(people)}


def _change_list(tx: Transaction, meeting: MeetingFacts, people: frozenset[Attender]) -> None:
    current, wanted, now = _by_place(_read_list(tx, meeting, None)), _by_place(people), tx.now()
    for place in sorted(current.keys() | wanted.keys()):
        old, new = current.get(place), wanted.get(place)
        if old == new:
            continue
        is_handed_back = new is not None and new.state is PresenceState.PRESENT
        if old is not None and not is_handed_back:
            store_presence(tx, meeting, old.seat, old.person, PresenceState.LEFT, now=now)
        if new is not None:
            store_presence(tx, meeting, new.seat, new.person, new.state, now=now)


def _find_opening(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> datetime | None:
    """Return when an item was opened, if nothing was entered since. Any later change to the list was made for it."""
    entered = max((moment.at for moment in _list_moments(tx, meeting)), default=meeting.meeting.held_at)
    events = tx.entries_since(meeting.body.id, "slack:agenda:item-taken", entered)
    return events[-1].at if events and json.loads(events[-1].bytes)["data"]["item"] == item.id else None


def _log_choice(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, replaced: datetime) -> None:
    times = {"replaced": replaced.isoformat(), "chosen": tx.now().isoformat()}
    data = {"meeting": meeting.meeting.id, "item": item.id, "entries": len(_list_moments(tx, meeting)), **times}
    tx.log(meeting.body.id, CHOSEN, data)


def _list_choices(tx: Transaction, meeting: MeetingFacts) -> list[_Choice]:
    body = meeting.body.id
    stored = (json.loads(event.bytes)["data"] for event in tx.entries_since(body, CHOSEN, meeting.meeting.held_at))
    events = (*stored, *tx.pending_data(body, (CHOSEN,)))
    return [_read_choice(data) for data in events if data["meeting"] == meeting.meeting.id]


def _read_choice(data: Mapping[str, Any]) -> _Choice:
    replaced, chosen = datetime.fromisoformat(data["replaced"]), datetime.fromisoformat(data["chosen"])
    return _Choice(data["item"], data["entries"], replaced, chosen)
