"""Load the details that only minutes show: late arrivals, departures, numbered actions and the next meeting."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.services.matters.headings import add_related
from bot.services.meetings.quorum import quorum_at
from bot.services.minutes.action_numbers import find_confidential, number_actions, numbered
from bot.services.minutes.arising import list_reported
from bot.services.people.came import find_newcomers
from bot.services.people.chairs_deputy import find_officer_started_for
from bot.services.people.item_times import list_item_times
from bot.services.people.proxy_instructions import Lodging, list_lodgings, load_instructions
from bot.services.people.secretaries import find_secretaries, list_implied_secretaries
from bot.services.people.stays import ARRIVED, Attendance, Stay, load_attendance
from bot.services.people.unconfirmed_alternates import doubted, not_sent
from bot.services.read_models.chairs import find_chairs
from bot.services.record.draft_updates import DraftUpdate, list_draft_updates
from bot.services.record.outcomes import list_motions
from bot.services.record.presence_denials import find_latest_denials
from bot.services.record.roll import list_mandates, take_roll
from storage.facts import ItemConflict, ItemKind, ItemState, MandateKind, PresenceState
from storage.facts.around_meetings import Denies
from storage.facts.record_corrections import CorrectionState, InterestChange

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence
    from datetime import datetime

    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import ActionPoint, Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Minuted:
    """The details that only a meeting's minutes show.

    `came` has the number of the item at which each latecomer arrived, and `left` the item after which someone left.
    Both are keyed by seat, or by user ID for a person without one.
    """

    came: Mapping[str, int] = field(default_factory=dict)
    left: Mapping[str, int] = field(default_factory=dict)
    numbers: Mapping[str, str] = field(default_factory=dict)
    """Each action's number, by its ID. For example, 27/4 is the fourth action of 2027."""
    earlier: tuple[ActionPoint, ...] = ()
    """Actions of earlier meetings that this one closed, or that were still open at its close."""
    next: Meeting | None = None
    next_venue: str = ""
    replaces_draft: bool = False
    """A draft had been sent before the meeting was reopened."""
    attendance: Attendance | None = None
    secretaries: frozenset[str] = frozenset()
    """The committee's secretaries at the time."""
    newcomers: frozenset[tuple[str, str]] = frozenset()
    """The seat and person of each member who was appointed at the meeting."""
    taken_by: str = ""
    """Who took the minutes: a secretary who was there, or else the person who kept the attendance list."""
    proxies: Mapping[str, str] = field(default_factory=dict)
    """Who held a proxy, by the seat of each member who was away for any of the meeting."""
    lodgings: tuple[Lodging, ...] = ()
    """The proxy votes that an officer lodged for those members."""
    action_numbers: Mapping[str, str] = field(default_factory=dict)
    """Like `numbers`, which the first layout uses, but confidential actions have a series of their own: 27/C1."""
    confidential_actions: frozenset[str] = frozenset()
    redrafted_at: tuple[datetime, ...] = ()
    """When each correction was accepted. Everyone may know this, even if they may not read the corrections."""
    updates: tuple[DraftUpdate, ...] = ()
    was_always_quorate: bool = False
    """The members who neither came late nor left were a quorum by themselves."""
    denying: Mapping[str, datetime] = field(default_factory=dict)
    """The people who are listed as attending but say that they were absent, and when they said so."""
    is_quorum_disputed: bool = False
    """The meeting is counted as quorate, but would not be without them."""
    chair: str = ""
    """Who chaired most of the meeting. It is empty if the chair never changed hands."""
    item_chairs: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """Who chaired each item that was taken, by its ID, if the chair changed hands."""
    nominees: frozenset[str] = frozenset()
    """The seats of the members whom the Chair nominated to chair, or is recorded as having nominated."""
    what_happened: Mapping[tuple[str, str, str], str] = field(default_factory=dict)
    """By matter, member and ruling, the item under which it was entered as what happened, and not given as a ruling."""
    interests_to_confirm: frozenset[tuple[str, str]] = frozenset()
    """Each item and member whose interest in it is the subject of a waiting correction."""
    started_for: Mapping[str, str] = field(default_factory=dict)
    """The absent officer whose deputy started a vote, by the ID of the item that brought it to the meeting."""
    needs_unconfirmed_deputy: bool = False
    """The meeting would not be quorate without the deputies whom their members have yet to confirm."""

    @property
    def people(self) -> set[str]:
        stays, apologies = (self.attendance.stays, self.attendance.apologies) if self.attendance else ((), ())
        officers = (self.taken_by, *self.started_for.values(), *(lodging.by for lodging in self.lodgings))
        return {*(stay.person for stay in stays), *apologies, *officers, *self.proxies.values()} - {""}


def minuted(tx: Transaction, house: MeetingFacts) -> Minuted:
    """Load the details for the minutes of a closed meeting. The result is empty if the meeting is not closed."""
    closed = house.sitting.closed_at
    if closed is None:
        return Minuted()
    came, left = _find_arrivals(tx, house)
    known = tx.actions(house.body.id)
    attended = record_attendance(tx, house)
    stays = attended.attendance.stays if attended.attendance else ()
    sendings = tx.sendings(house.meeting.id)
    unconfirmed = {row.person for row in doubted(sendings) if row.sent is None and not row.stand_in}
    late, _ = _find_arrivals(tx, house, without=not_sent(sendings))
    moved = {*late, *(attended.attendance.find_broken_seats() if attended.attendance else ())}
    moved -= _find_seats_at_every_item(tx, house, stays) if house.sitting.taken_order else set()
    chair, item_chairs = find_chairs(tx, house, stays)
    following = next(iter(tx.meetings(house.body.id, after=house.meeting.held_at)), None)
    return replace(
        attended,
        chair=chair,
        what_happened=_map_what_happened(tx, house.meeting),
        interests_to_confirm=_find_interests_to_confirm(tx, house.meeting),
        item_chairs=item_chairs,
        started_for=_map_started_for(tx, house.meeting),
        needs_unconfirmed_deputy=bool(unconfirmed) and _depends_on(tx, house, unconfirmed),
        was_always_quorate=_is_quorate_without(tx, house, moved),
        action_numbers=number_actions(tx, house.body.id, house.terms.time_zone),
        confidential_actions=find_confidential(tx, known),
        redrafted_at=tuple(entry.at for entry in tx.corrections(house.meeting.id) if entry.answers and entry.taken),
        updates=list_draft_updates(tx, house.sitting),
        came=came,
        left=left,
        numbers=numbered(known, house.terms.time_zone),
        earlier=list_reported(tx, known, house.meeting, closed),
        next=following,
        next_venue=sitting.place if following and (sitting := tx.sitting(following.id)) else "",
        replaces_draft=house.sitting.reopened_at is not None and _was_sent_before_reopening(tx, house.meeting),
    )


def _map_started_for(tx: Transaction, meeting: Meeting) -> dict[str, str]:
    items = (item for item in tx.items(meeting.id) if item.kind in (ItemKind.RATIFICATION, ItemKind.NOTING))
    votes = ((item.id, tx.decision(item.decision)) for item in items)
    return {item: officer for item, vote in votes if vote and (officer := find_officer_started_for(tx, vote))}


def _find_interests_to_confirm(tx: Transaction, meeting: Meeting) -> frozenset[tuple[str, str]]:
    waiting = tx.record_corrections(meeting.id, CorrectionState.WAITING)
    changes = (row.change for row in waiting if isinstance(row.change, InterestChange))
    return frozenset((item, row.person) for row in changes for item in add_related(tx.items(meeting.id), [row.item]))


def _map_what_happened(tx: Transaction, meeting: Meeting) -> dict[tuple[str, str, str], str]:
    """Only the audit log says how a ruling was entered. What was entered at this meeting comes first."""
    if not (tx.item_conflicts(meeting.id) or tx.record_corrections(meeting.id, CorrectionState.APPLIED)):
        return {}
    kinds = ("slack:item-conflict:ruled", "slack:item-conflict:corrected")
    events = sorted((event for kind in kinds for event in tx.entries_of(meeting.body, kind)), key=lambda row: row.seq)
    here: dict[tuple[str, str, str], str] = {}
    elsewhere: dict[tuple[str, str, str], str] = {}
    # A new draft is stored by the transaction that applies a correction, before that reaches the log.
    for data in (*(json.loads(event.bytes)["data"] for event in events), *tx.pending_data(meeting.body, kinds)):
        entry = tx.get(ItemConflict, data["conflict"]) if "conflict" in data else None
        if (item := tx.item(data.get("item", ""))) is not None and data["ruling"]:
            key = (item.matter, entry.declared_by if entry else data.get("person", ""), data["ruling"])
            is_recorded = "by" in data or "correction" in data
            (here if item.meeting == meeting.id else elsewhere)[key] = item.id if is_recorded else ""
    return elsewhere | here


def _was_sent_before_reopening(tx: Transaction, meeting: Meeting) -> bool:
    def list_positions(kind: str) -> list[int]:
        events = tx.entries_of(meeting.body, kind)
        return [event.seq for event in events if json.loads(event.bytes)["data"]["meeting"] == meeting.id]

    reopened = max(list_positions("slack:meeting:reopened"), default=0)
    return any(sent < reopened for sent in list_positions("slack:minutes:sent"))


def _find_seats_at_every_item(tx: Transaction, meeting: MeetingFacts, stays: Sequence[Stay]) -> set[str]:
    """Return the seats whose last occupant missed nothing, although entering items out of turn broke their stay."""
    began = meeting.sitting.began_at or meeting.meeting.held_at
    items = tx.items(meeting.meeting.id)
    times = [at for item in items for at, _ in list_item_times(item, list_motions(tx, item), began)]
    stayed = {(stay.seat, stay.person) for stay in stays if stay.until is None}
    own = {key: [stay for stay in stays if (stay.seat, stay.person) == key] for key in stayed}
    return {seat for (seat, _), rows in own.items() if all(any(row.covers(at) for row in rows) for at in times)}


def _is_quorate_without(tx: Transaction, meeting: MeetingFacts, seats: set[str]) -> bool:
    """Return whether the meeting was quorate without these seats, and without proxies, which they may hold."""
    record = take_roll(tx, meeting).to_record()
    deputies = tuple(deputy for deputy in record.alternates if deputy.seat not in seats)
    record = replace(record, present=record.present - seats, alternates=deputies, proxies=())
    return quorum_at(meeting.terms, meeting, record=record).met is True


def _depends_on(tx: Transaction, meeting: MeetingFacts, people: Collection[str]) -> bool:
    """Return whether the meeting was quorate only because these people were counted."""
    without = replace(meeting, there={seat: who for seat, who in meeting.there.items() if who not in people})
    met = [quorum_at(meeting.terms, facts, record=take_roll(tx, facts).to_record()).met for facts in (meeting, without)]
    return met[0] is True and met[1] is not True


def list_open_actions(tx: Transaction, meeting: Meeting, zone: str) -> Minuted:
    """Return the fields about the other meetings' actions that are still open, for the agenda of this one."""
    known = tx.actions(meeting.body)
    return Minuted(
        earlier=tuple(action for action in known if action.meeting != meeting.id and action.done_at is None),
        action_numbers=number_actions(tx, meeting.body, zone),
        confidential_actions=find_confidential(tx, known),
    )


def record_attendance(tx: Transaction, meeting: MeetingFacts) -> Minuted:
    """Return the fields about attendance, which a meeting has before it closes too."""
    attendance, secretaries = load_attendance(tx, meeting.meeting.id), find_secretaries(tx, meeting)
    began, closed = meeting.sitting.began_at, meeting.sitting.closed_at
    entries = tx.comings(meeting.meeting.id)
    during = [entry for entry in entries if began and began <= entry.at <= (closed or entry.at)]
    recorders = [entry.recorded_by for entry in during if entry.recorded_by not in ("", entry.person)]
    came = [stay.person for stay in attendance.stays]
    unlisted = list_implied_secretaries(tx, meeting, secretaries)
    stays = (*attendance.stays, *(Stay(seat="", person=who) for who in unlisted))
    omitted = {*unlisted, *_find_former_members(tx, meeting, attendance.apologies)}
    apologies = {who: seat for who, seat in attendance.apologies.items() if who not in omitted}
    present = [*came, *unlisted]
    # Ticking the list from the chair is not taking the minutes, if the committee has a secretary to do that.
    chairs = {stay.person for stay in stays if stay.seat == meeting.sitting.presiding} if secretaries else set()
    keepers = (who for who in recorders if who not in chairs)
    candidates = [*(who for who in (*recorders, *came) if who in secretaries), *keepers]
    stayed = {stay.seat for stay in stays if stay.until is None}
    absent = {
        denial.person: denial.at
        for denial in find_latest_denials(tx, meeting.meeting.id)
        if denial.said is Denies.ABSENT
    }
    denying = {stay.person: absent[stay.person] for stay in stays if stay.person in absent}
    proxies = [mandate for mandate in list_mandates(tx, meeting) if mandate.kind is MandateKind.PROXY]
    proxies = [proxy for proxy in proxies if proxy.seat not in stayed]
    proxies = [proxy for proxy in proxies if not load_instructions(tx, proxy, meeting.meeting.id).is_removed]
    return Minuted(
        denying=denying,
        nominees=meeting.put_there,
        is_quorum_disputed=bool(denying) and _depends_on(tx, meeting, denying.keys()),
        attendance=replace(attendance, stays=stays, apologies=apologies),
        secretaries=secretaries,
        newcomers=find_newcomers(tx, meeting.meeting),
        taken_by=next((who for who in candidates if who in present), ""),
        proxies={mandate.seat: mandate.person for mandate in proxies if mandate.person in present},
        lodgings=list_lodgings(tx, proxies, meeting.meeting.id),
    )


def _find_former_members(tx: Transaction, meeting: MeetingFacts, apologies: Mapping[str, str]) -> set[str]:
    """Return those who sent apologies as members, and then left before the meeting."""
    members = set(meeting.holders.values())
    others = {(seat, who) for who, seat in apologies.items() if seat in meeting.holders and who not in members}
    posts = tx.appointments(meeting.body.id) if others else ()
    return {post.person for post in posts if post.ended_at and (post.place, post.person) in others}


def _find_arrivals(
    tx: Transaction, meeting: MeetingFacts, without: Collection[tuple[str, str]] = ()
) -> tuple[dict[str, int], dict[str, int]]:
    """Return the item number at which each latecomer arrived, and the one after which each leaver left."""
    began, closed = meeting.sitting.began_at, meeting.sitting.closed_at
    items = [item.settled_at for item in tx.items(meeting.meeting.id) if item.state is not ItemState.PROPOSED]
    first: dict[str, datetime] = {}
    gone: dict[str, datetime] = {}
    for entry in tx.comings(meeting.meeting.id):
        who = entry.seat or entry.person
        if (closed is not None and entry.at > closed) or (entry.seat, entry.person) in without:
            continue
        gone.pop(who, None)
        if entry.state in ARRIVED:
            first.setdefault(who, entry.at)
        elif entry.state is PresenceState.LEFT:
            gone[who] = entry.at
    done = {who: _find_last_done(items, began, at) for who, at in first.items()}
    came = {who: number + 1 for who, number in done.items() if number}
    return came, {who: _find_last_done(items, began, at) for who, at in gone.items()}


def _find_last_done(items: list[datetime | None], began: datetime | None, at: datetime) -> int:
    """Return the number of the last item that the meeting had dealt with by `at`, or 0 if there was none."""
    since = (number for number, done in enumerate(items, 1) if done and done <= at and (not began or done >= began))
    return max(since, default=0)
