"""Load a meeting's details: its changes and forecast beforehand, and what only the minutes show afterwards."""

import json
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime

from bot.rules.conduct.actors import asks_for_authority
from bot.rules.decision.quorum import Quorum
from bot.rules.facts.findings import Outcome, Waiting
from bot.services.agenda.declarations import (
    NOBODY_DECLARES,
    find_open_interests,
    list_nil_seats,
    silent_seats,
    unanswered,
    undeclared,
)
from bot.services.agenda.items import find_item_deadline
from bot.services.agenda.papers import Papers, papers_of
from bot.services.agenda.schedule import is_limited
from bot.services.briefs.items import ItemBrief
from bot.services.corrections.meeting_record import find_chair
from bot.services.ledger.stopped_spending import StoppedSpending
from bot.services.matters.headings import add_related
from bot.services.meetings.apologies import (
    Absent,
    arranged,
    chair_is_covered,
    forecast_quorum,
    list_requests,
    load_absent,
)
from bot.services.meetings.attendance import CAME_LATE
from bot.services.meetings.calling import MissingReport, missing_reports
from bot.services.meetings.quorum import quorum_at
from bot.services.meetings.rescheduling import check_may_change_venue, why_not_move
from bot.services.minutes.actions import find_confidential, list_reported, number_actions, numbered
from bot.services.minutes.copies import Copying, copying_of
from bot.services.minutes.minutes import CheckWords, check_words
from bot.services.participants.attendance import (
    ARRIVED,
    Attendance,
    Stay,
    disavowed,
    doubted,
    latest,
    load_attendance,
    load_attendance_list,
    not_sent,
)
from bot.services.participants.attendance_history import find_newcomers
from bot.services.participants.confidentiality import marks_told
from bot.services.participants.meeting_facts import MeetingFacts, dispersed, list_item_times, list_logged
from bot.services.participants.meeting_roles import (
    AbsentPartner,
    absent_partners,
    find_officer_started_for,
    find_secretaries,
    list_implied_secretaries,
)
from bot.services.participants.proxy_instructions import (
    Lodging,
    is_votable,
    list_live_instructions,
    list_lodgings,
    load_instructions,
    read_choice,
)
from bot.services.results.denials import find_latest_denials
from bot.services.results.meeting_records import DraftUpdate, list_draft_updates
from bot.services.results.outcomes import list_motions, outcome_now
from bot.services.results.roll import list_mandates, take_roll
from bot.services.results.rules_input import load_facts
from storage.facts import (
    ActionPoint,
    AgendaItem,
    Decision,
    Invitation,
    ItemConflict,
    ItemKind,
    ItemState,
    MandateKind,
    Meeting,
    PresenceState,
    SittingState,
)
from storage.facts.around_meetings import Denies, Moving, Sending, ViewShared
from storage.facts.matters import Marked
from storage.facts.record_corrections import CorrectionState, InterestChange
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Hanging:
    """A decision whose outcome depends on whether a member confirms that they sent a deputy."""

    decision: Decision
    if_sent: Outcome
    if_not: Outcome
    if_attends: Outcome | None = None
    """The outcome if the deputy was sent to attend but not to vote. None if the terms do not allow that."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Around:
    """The details of a meeting other than its agenda and attendance.

    `silent` lists the seats that have not said whether they have an interest to declare, and `mine` the reader's seats
    among them.
    """

    moved: tuple[Moving, ...] = ()
    silent: tuple[str, ...] = ()
    undeclared: tuple[str, ...] = ()
    """The silent seats whose members are present while declarations are still to be taken. They block voting."""
    nothing: tuple[str, ...] = ()
    """Seats that have nothing to declare."""
    mine: tuple[str, ...] = ()
    views: tuple[ViewShared, ...] = ()
    invitations: tuple[Invitation, ...] = ()
    absent: Mapping[str, Absent] = field(default_factory=dict)
    """The cover arranged for each member who sent apologies, by seat."""
    own_cover: Absent | None = None
    """The cover that is still arranged for a reader who has said that they will attend."""
    chair_covered: bool = True
    copying: Copying | None = None
    items_by: date | None = None
    """The last day for suggesting agenda items, if the terms set one."""
    may_move: bool = False
    may_change_venue: bool = False
    venue_changes: tuple[Moving, ...] = ()
    sendings: tuple[Sending, ...] = ()
    """Members' answers on whether they sent the deputies who attended without being named in advance."""
    papers: Papers = field(default_factory=Papers)
    reports: tuple[MissingReport, ...] = ()
    """The reports that the terms require before a meeting and that no one has submitted."""
    unanswered: tuple[str, ...] = ()
    """Seats whose members were at a meeting that is over, and never said whether they had anything to declare."""
    partners_away: tuple[AbsentPartner, ...] = ()
    """The partner organisations that no one can commit at this meeting, with their written positions."""
    marks: tuple[Marked, ...] = ()
    """The open risks and matters for attention that the agenda repeats."""
    hanging: tuple[Hanging, ...] = ()
    """The results that depend on the reader confirming that they sent a deputy."""
    check: CheckWords | None = None
    """The verification code of a closed meeting, which changes if its record is altered."""

    @property
    def unconfirmed(self) -> tuple[Sending, ...]:
        """The deputies recorded by the person running the meeting whom the member has not yet confirmed."""
        return tuple(sending for sending in doubted(self.sendings) if sending.sent is None)

    @property
    def disavowed(self) -> tuple[Sending, ...]:
        """The deputies whom the member denies having sent."""
        return disavowed(self.sendings)


def load_details(tx: Transaction, meeting: MeetingFacts, then: MeetingFacts) -> Around:
    """Return the part of `Around` that does not depend on the reader. Nothing in it is redacted."""
    is_open = meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    attendance = load_attendance_list(tx, meeting.meeting.id, meeting.holders)
    changes = tx.date_and_venue_changes(meeting.meeting.id)
    return Around(
        moved=tuple(move for move in changes if move.is_new_date),
        venue_changes=tuple(move for move in changes if not move.is_new_date),
        silent=silent_seats(tx, meeting) if is_open else (),
        undeclared=undeclared(tx, meeting) if meeting.sitting.state is SittingState.SITTING else (),
        nothing=list_nil_seats(tx, meeting),
        views=tx.all(ViewShared, meeting=meeting.meeting.id),
        invitations=tx.invitations(meeting.meeting.id),
        absent={seat: arranged(tx, meeting, seat) for seat in attendance.apologies if seat in meeting.holders},
        chair_covered=chair_is_covered(tx, meeting) if is_open else True,
        copying=copying_of(tx, meeting) if meeting.sitting.state is SittingState.CLOSED else None,
        sendings=tx.sendings(meeting.meeting.id),
        reports=missing_reports(tx, meeting.body.id, meeting.terms) if is_open else (),
        unanswered=() if is_open else unanswered(tx, then),
        partners_away=absent_partners(tx, meeting),
        items_by=find_item_deadline(meeting) if meeting.sitting.state is SittingState.CALLED else None,
    )


def add_readers_details(tx: Transaction, meeting: MeetingFacts, details: Around, reader: str | None) -> Around:
    is_open = meeting.sitting.state in (SittingState.CALLED, SittingState.SITTING)
    mine = set(meeting.seats_of(reader)) if reader else set()
    coming = mine.intersection(tx.derive_once(_list_expected, meeting.meeting.id, meeting))
    is_own = bool(reader) and tx.act.person == reader
    may_move = is_own and why_not_move(tx, meeting) is None
    is_ahead = meeting.sitting.state is SittingState.CALLED
    return replace(
        details,
        mine=tuple(seat for seat in details.silent if seat in mine and reader in meeting.in_post.values()),
        own_cover=arranged(tx, meeting, min(coming)) if coming else None,
        marks=marks_told(tx, tx.marks_open(meeting.body.id), reader or "") if is_open else (),
        papers=papers_of(tx, meeting, reader),
        check=check_words(tx, meeting, reader),
        hanging=hanging_on(tx, meeting.meeting.id, reader) if reader else (),
        may_move=may_move,
        may_change_venue=may_move or (is_own and is_ahead and check_may_change_venue(tx, meeting) is None),
    )


def _list_expected(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    return tuple(load_attendance_list(tx, meeting.meeting.id, meeting.holders).find_people(PresenceState.EXPECTED))


def hanging_on(tx: Transaction, meeting: str, member: str | None) -> tuple[Hanging, ...]:
    """Return a meeting's decisions that depend on this member confirming that they sent a deputy."""
    unconfirmed = [
        sending
        for sending in latest(tx.sendings(meeting)).values()
        if sending.sent is None and sending.member == member
    ]
    motions = [tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)] if unconfirmed else []
    waiting = [
        motion
        for motion in motions
        if motion is not None and motion.outcome and Waiting.MEMBER in motion.outcome.waiting_for
    ]
    pending = (_compare_outcomes(tx, decision, sending) for decision in waiting for sending in unconfirmed)
    return tuple(entry for entry in pending if entry is not None)


def _compare_outcomes(tx: Transaction, decision: Decision, sending: Sending) -> Hanging | None:
    facts = load_facts(tx, decision)
    answers = (replace(sending, sent=True), replace(sending, sent=False), replace(sending, sent=True, attends=True))
    sent, not_sent, attends = (
        outcome_now(tx, replace(facts, sendings=(*facts.sendings, answer))) for answer in answers
    )
    third = attends if asks_for_authority(tx.terms_on(decision)) and not sending.stand_in else None
    if sent is None or not_sent is None or {sent.result} == {outcome.result for outcome in (not_sent, third or sent)}:
        return None
    return Hanging(decision=decision, if_sent=sent, if_not=not_sent, if_attends=third)


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingForecast:
    quorum: Quorum | None
    """The quorum if everyone else attends, with the deputies who have accepted. None if met with no one away."""
    proxy_items: frozenset[str]
    """The IDs of the items to which a proxy vote would apply."""


def forecast_meeting(tx: Transaction, meeting: MeetingFacts, items: Sequence[ItemBrief]) -> MeetingForecast | None:
    """Return the forecast, or None once the meeting has started, been cancelled or must have ended."""
    if not _is_ahead(tx, meeting):
        return None
    absent = load_absent(tx, meeting)
    quorum = forecast_quorum(tx, meeting, absent)
    return MeetingForecast(
        quorum=quorum if absent or quorum.met is False else None,
        proxy_items=frozenset(_list_proxy_items(tx, meeting, items)),
    )


def find_shortfall(
    tx: Transaction, meeting: MeetingFacts, absent: Mapping[str, Absent], reader: str | None
) -> Quorum | None:
    """Return the forecast for a reader who has sent apologies, unless it is met or requested cover would meet it."""
    if not reader or absent.keys().isdisjoint(meeting.seats_of(reader)) or not _is_ahead(tx, meeting):
        return None
    absent = load_absent(tx, meeting)
    if forecast_quorum(tx, meeting, absent, list_requests(absent)).met is not False:
        return None
    return forecast_quorum(tx, meeting, absent)


def _is_ahead(tx: Transaction, meeting: MeetingFacts) -> bool:
    return meeting.sitting.state is SittingState.CALLED and not dispersed(meeting.terms, meeting.meeting, tx.now())


def _list_proxy_items(tx: Transaction, meeting: MeetingFacts, items: Sequence[ItemBrief]) -> Iterator[str]:
    if meeting.terms.proxies is None:
        return
    for instructions in list_live_instructions(tx, meeting.meeting):
        for entry in items:
            row = instructions.find_row(entry.item.id)
            answer = row.answer if row else instructions.rest
            if is_votable(entry.item) and read_choice(answer) and instructions.mandate.seat not in entry.recused:
                yield entry.item.id


def find_chairs(
    tx: Transaction, meeting: MeetingFacts, stays: Sequence[Stay]
) -> tuple[str, dict[str, tuple[str, ...]]]:
    """Return who chaired most of the meeting, and who chaired each item. Both are empty if one person chaired it all.

    A hand-over for one item does not make anyone the meeting's chair. If two chaired as many items, the first is.
    """
    seats = {meeting.sitting.presiding, *(entry.seat for entry in tx.chairings(meeting.meeting.id))}
    if not meeting.item_chairs and len({stay.person for stay in stays if stay.seat and stay.seat in seats}) <= 1:
        return "", {}
    by_item = {item.id: _list_item_chairs(tx, meeting, item) for item in tx.items(meeting.meeting.id)}
    counts = Counter(person for item, people in by_item.items() if item not in meeting.item_chairs for person in people)
    return max(counts, key=counts.__getitem__, default=""), {item: people for item, people in by_item.items() if people}


def _list_item_chairs(tx: Transaction, meeting: MeetingFacts, item: AgendaItem) -> tuple[str, ...]:
    """List who was in the chair when each of an item's votes closed or, if it had none, when it was finished."""
    motions = list_motions(tx, item)
    if not motions and item.state is ItemState.NOT_TAKEN:
        return ()
    times = list_item_times(item, motions, meeting.sitting.began_at or meeting.meeting.held_at)
    moments = [at for at, is_vote_open in times if not is_vote_open]
    if (hand_over := tx.item_chairs(item.meeting).get(item.id)) is not None:
        moments.append(max([hand_over.at, *moments]))
    return tuple(dict.fromkeys(filter(None, (find_chair(tx, item.meeting, item.id, at) for at in sorted(moments)))))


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
    is_next_limited: bool = False
    """The next meeting can't take unfinished business, which goes to a later one."""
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
    is_none_declared: bool = False
    """Whoever ran the meeting answered that there were no interests, or no others."""
    open_interests: frozenset[str] = frozenset()
    """The IDs of the interests that were recorded as declared in open session."""
    late_arrivals: Mapping[tuple[str, datetime], str] = field(default_factory=dict)
    """By person and time, each arrival that was entered as one, with the ID of the item that was open."""
    budget_count: int = 0
    """How many budgets the committee had entered by the close."""
    stopped: tuple[StoppedSpending, ...] = ()
    """The stopped spending that the financial log reports, whether or not the agenda has it."""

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
    late_arrivals = _map_late_arrivals(tx, house)
    moved |= {stay.seat for stay in stays if (stay.person, stay.since) in late_arrivals}
    moved -= _find_seats_at_every_item(tx, house, stays) if house.sitting.taken_order else set()
    chair, item_chairs = find_chairs(tx, house, stays)
    following = next(iter(tx.meetings(house.body.id, after=house.meeting.held_at)), None)
    next_sitting = tx.sitting(following.id) if following else None
    return replace(
        attended,
        chair=chair,
        is_none_declared=bool(list_logged(tx, house, NOBODY_DECLARES)),
        open_interests=find_open_interests(tx, house),
        late_arrivals=late_arrivals,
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
        next_venue=next_sitting.place if next_sitting else "",
        is_next_limited=following is not None and is_limited(house.terms, following, next_sitting),
        replaces_draft=house.sitting.reopened_at is not None and _was_sent_before_reopening(tx, house.meeting),
    )


def _map_late_arrivals(tx: Transaction, house: MeetingFacts) -> dict[tuple[str, datetime], str]:
    items = {entry: data["item"] for data in list_logged(tx, house, CAME_LATE) for entry in data["entries"]}
    entries = tx.comings(house.meeting.id) if items else ()
    return {(entry.person, entry.at): items[entry.id] for entry in entries if entry.id in items}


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
