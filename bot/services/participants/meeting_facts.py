"""The facts that services need about a meeting: its body, terms, members and officers, and when it takes place.

What happened at a meeting is dated by the meeting, whenever it was entered. It can be written up at any time, and is
held once its attendance has been recorded, by any route.
"""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.decision.participation import NO_LAPSES, Lapses
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import EDITION, FOURTH_EDITION, Channel
from bot.rules.terms.offices import Holders, list_own_seats, map_second_seats
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import not_met
from storage.facts import (
    Act,
    AgendaItem,
    Body,
    Decision,
    Mandate,
    MandateKind,
    Meeting,
    Ratification,
    Sitting,
    SittingState,
)
from storage.transaction import Transaction

LATE_AFTER = timedelta(hours=18)
"""How long after its scheduled time a meeting must have ended."""

EARLY = timedelta(hours=1)
"""How early a meeting can start, for calendars that missed a clock change. No business is taken that early."""
TOGETHER = LATE_AFTER
"""How long after its scheduled time a meeting may be in progress, as it can start late or pass midnight."""
PROMPT = timedelta(hours=2)
"""A meeting that is started in Quorate more than this long after its scheduled time is being written up."""
LONGEST = timedelta(hours=12)
"""The longest that a meeting is taken to have lasted, if no one says when it ended."""


# Say where the presiding officers sit after some elections.
# No one changes seat during a meeting, or before a second person agrees, so a new officer acts from their old seat.


@dataclass(frozen=True, slots=True, kw_only=True)
class Elected:
    """Someone whom a meeting elected, `at` the close of its vote. `office` is the office's own seat."""

    office: str
    person: str
    at: datetime
    is_immediate: bool
    """False if they start on a later day."""
    moves: str = ""
    """The name of the office, if it moves to the winner's seat and no one changes role."""
    is_earlier: bool = False
    """They were chosen before this meeting, so hold the office from its start. `at` only orders such choices."""
    is_agreed: bool = True
    """False if an earlier meeting's election still awaits a second person."""


def map_officers(terms: Terms, members: Mapping[str, str | None], elected: Iterable[Elected]) -> dict[str, str]:
    """Return the seat in which each office's holder sits after these elections, in the order of taking the chair.

    An office is left out if its holder has been elected to another. One that went to a non-member has not passed yet.
    An officer with two roles sits in the one that counts.
    """
    officers = {office: office for office in terms.may_preside}
    for election in elected:
        own = [seat for seat, person in members.items() if person == election.person and seat in terms.seat_by_id]
        if own and election.is_immediate:
            officers = {office: seat for office, seat in officers.items() if seat not in own}
            officers[election.office] = election.office if election.office in own else own[0]
    seconds = map_second_seats(terms, members)
    return {
        office: seconds.get(officers[office], officers[office]) for office in terms.may_preside if office in officers
    }


def map_opening_officers(
    terms: Terms, members: Mapping[str, str | None], elected: Iterable[Elected]
) -> dict[str, str | None]:
    """Return the person who holds each office when a meeting opens, by the office's own seat."""
    officers = map_officers(terms, members, (election for election in elected if election.is_earlier))
    return {office: members.get(seat) for office, seat in officers.items()}


def map_seconds_on(terms: Terms, decision: Decision, holders: Holders) -> dict[str, str]:
    """Return `map_second_seats` for a decision's electorate, under the rules with which it opened."""
    return map_second_seats(terms, holders, decision.edition, alone=decision.channel is Channel.URGENT)


def map_carried_seats(terms: Terms, decision: Decision, holders: Holders) -> dict[str, str]:
    """Return the second seats whose attendance and proxies carry over. In earlier editions none did."""
    return map_seconds_on(terms, decision, holders) if decision.edition > FOURTH_EDITION else {}


def map_present_seats(seconds: Mapping[str, str], holders: Holders, there: Mapping[str, str]) -> dict[str, str]:
    """Map each occupied seat to the one in which its occupant counts. A deputy is neither moved nor displaced."""
    counted = {}
    for seat, person in there.items():
        first = seconds.get(seat, seat)
        can_move = person == holders.get(seat) and there.get(first, person) == person
        counted[seat] = first if can_move else seat
    return counted


def find_unlisted_seats(terms: Terms, holders: Holders, there: Mapping[str, str]) -> set[str]:
    """Return the seats that an attendance list leaves out, so that each member has one line.

    That line is the seat that counts, unless they are already present in another, as after a new appointment.
    """
    seconds = map_second_seats(terms, holders)
    lines = {first: first for first in seconds.values()}
    in_person = [second for second in seconds if there.get(second) == holders[second]]
    lines |= {seconds[second]: second for second in in_person if seconds[second] not in there}
    return {*seconds, *lines} - set(lines.values())


def carry_proxy(mandate: Mandate, seconds: Mapping[str, str]) -> Mandate:
    """Return a proxy with the seats in which its giver and its holder count."""
    if mandate.kind is not MandateKind.PROXY or not seconds:
        return mandate
    holder = mandate.holder and seconds.get(mandate.holder, mandate.holder)
    return replace(mandate, seat=seconds.get(mandate.seat, mandate.seat), holder=holder)


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingQuery:
    """A request for a meeting as `reader` may see it. None means everyone.

    `channel` is where the request was made. `owed` skips the visibility check, for a queued message to the reader.
    """

    act: Act
    meeting: str
    reader: str | None = None
    channel: str = ""
    owed: bool = False
    with_hands: bool = True
    """Whether to list how each person voted on each motion. Only the minutes show that, and it is slow."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemQuery:
    """A request about an agenda item, or a decision that was put to a meeting. `about` is its ID."""

    act: Act
    about: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingFacts:
    """A meeting's current state, which writers lock first. `there` maps each seat to the person present in it."""

    meeting: Meeting
    body: Body
    terms: Terms
    sitting: Sitting
    holders: Mapping[str, str | None]
    in_post: Mapping[str, str | None]
    """Today's members, who may act. They can differ from `holders` if a meeting is entered days later."""
    there: Mapping[str, str]
    stored: bool
    """Whether its `sitting` has been stored yet."""
    put_there: frozenset[str] = frozenset()
    """The seats of members whom the chair has named to preside."""
    lapses: Lapses = NO_LAPSES
    """The members whom the terms exclude for missing too many meetings or votes, until they attend."""
    named_until: datetime | None = None
    """The deadline for members to name a deputy, or None if the terms set none."""

    begun: frozenset[str] = frozenset()
    """The decision classes for which a smaller quorum is enough, because the meeting has had the full one."""
    item_chairs: Mapping[str, str] = field(default_factory=dict)
    """The seat to which the chair was handed, by agenda item."""
    nominee_answers: tuple[bool | None, ...] = (True, None)
    """The Chair's answers under which a nomination that someone else recorded counts. None is no answer yet."""
    edition: int = EDITION
    """The edition of the counting rules under which its roll is taken."""
    elected: tuple[Elected, ...] = ()
    """The officers whom it has elected so far, and those of earlier meetings who have yet to take office."""

    @property
    def officers(self) -> dict[str, str]:
        """The seat in which each presiding officer sits now, by the office's own seat, starting with the Chair."""
        return map_officers(self.terms, self.holders, self.elected)

    def at_item(self, item: str) -> MeetingFacts:
        """Return the meeting as it would be if this agenda item were being taken."""
        return replace(self, sitting=replace(self.sitting, item=item))

    def seats_of(self, person: str) -> tuple[str, ...]:
        """Return the seats that a person holds at this meeting, starting with the one that counts."""
        return list_own_seats(self.terms, self.holders, person)

    def rights_of(self, person: str) -> tuple[str, ...]:
        """Return the seats that a person holds today, starting with the one that counts."""
        return list_own_seats(self.terms, self.in_post, person)

    @property
    def unlisted_seats(self) -> set[str]:
        """The seats that have no line of attendance, because their member has one under another."""
        return find_unlisted_seats(self.terms, self.holders, self.there)

    def in_time(self, named: Mandate) -> bool:
        """Return whether a deputy was named in time: by the deadline or, if required, before the meeting began."""
        rule, began = self.terms.alternates, self.sitting.began_at
        if self.named_until is not None:
            return named.given_at <= self.named_until
        return rule is None or rule.confirmed_later or began is None or named.given_at < began

    @property
    def chair_seat(self) -> str:
        """The seat in the chair for the item that is being taken."""
        return self.item_chairs.get(self.sitting.item, self.sitting.presiding)

    @property
    def presider(self) -> str | None:
        """The person in the chair for the item that is being taken, or None if they are not present."""
        return self.there.get(self.chair_seat)

    @property
    def stand_in(self) -> str:
        """The seat of the member who takes, or will take, the absent Chair's place. Empty if there is none."""
        named = self.sitting.presiding in self.put_there and self.terms.chair not in self.there
        return self.sitting.presiding if named else ""


def was_entered_late(meeting: Meeting, motion: Decision) -> bool:
    return motion.opened_at > meeting.held_at + LATE_AFTER


def not_its_time(terms: Terms, meeting: Meeting, now: datetime) -> Finding | None:
    """Return a finding if it is too early to start a meeting, and otherwise None."""
    if now < meeting.held_at - EARLY:
        facts = {"begins_at": (meeting.held_at - EARLY).isoformat()}
        return not_met(terms, "meeting-not-yet", "meeting", held_at=meeting.held_at.isoformat(), **facts)
    return None


def before_its_time(house: MeetingFacts, now: datetime) -> Finding | None:
    """Return a finding if a meeting's scheduled time has not come, so that no business can be taken yet.

    A meeting that started at or after its time passes this check, even if the clock has since gone back.
    """
    held = house.meeting.held_at
    if max(now, house.sitting.began_at or now) >= held:
        return None
    return not_met(house.terms, "before-its-time", "meeting", held_at=held.isoformat())


def was_observed(meeting: Meeting, sitting: Sitting, entered_at: datetime) -> bool:
    """Return whether something was entered while the meeting was run live, so that this is also when it happened."""
    is_prompt = sitting.began_at is not None and sitting.began_at <= meeting.held_at + PROMPT
    return is_prompt and entered_at < meeting.held_at + LONGEST


def is_agenda_past(meeting: Meeting, sitting: Sitting, now: datetime) -> bool:
    """Return whether an agenda only records what a past meeting took, so that no one has to agree to it."""
    is_unstarted = sitting.state is SittingState.CALLED and now > meeting.held_at + PROMPT
    return is_unstarted or sitting.outside_notice is not None


def has_day_passed(terms: Terms, meeting: Meeting, now: datetime) -> bool:
    zone = ZoneInfo(terms.time_zone)
    return meeting.held_at.astimezone(zone).date() < now.astimezone(zone).date()


def dispersed(terms: Terms, meeting: Meeting, now: datetime) -> Finding | None:
    """Return a finding if a meeting must have ended, so that no one can mark themselves present or vote in it."""
    if now <= meeting.held_at + TOGETHER:
        return None
    return not_met(terms, "meeting-dispersed", "meeting", held_at=meeting.held_at.isoformat())


def is_past(meeting: Meeting, now: datetime) -> bool:
    """Return whether a meeting was on an earlier day, and can't still be running past midnight."""
    zone = ZoneInfo(meeting.zone)
    return day_of(meeting.held_at, zone) < day_of(now, zone) and now > meeting.held_at + TOGETHER


def is_in_progress(meeting: Meeting, sitting: Sitting, now: datetime) -> bool:
    return sitting.state is SittingState.SITTING and not is_past(meeting, now)


def find_current_meeting(tx: Transaction, body: str) -> str | None:
    """Return the ID of the meeting in progress. Unlike `tx.sitting_now`, this is never an unfinished write-up."""
    ident = tx.sitting_now(body)
    meeting = tx.meeting(ident) if ident else None
    return None if meeting is None or is_past(meeting, tx.now()) else ident


# Date what happened at a meeting by the meeting, whenever it was entered.
# Stored times are times of entry. The audit log, the order of events and any period for a response use those.
# Documents, registers and budgets use these functions.


def date_at_meeting(meeting: Meeting | None, entered_at: datetime) -> datetime:
    """Return the time of entry or, if that is not on the day of the meeting, the meeting's start."""
    if meeting is None:
        return entered_at
    zone = ZoneInfo(meeting.zone)
    return entered_at if day_of(entered_at, zone) == day_of(meeting.held_at, zone) else meeting.held_at


def date_decision(tx: Transaction, decision: Decision, entered_at: datetime | None = None) -> datetime:
    """Return when a decision was taken or, if it has not closed, opened. `entered_at` dates another step of it."""
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tx.meeting(tabled.meeting) if tabled else None
    return date_at_meeting(meeting, entered_at or decision.closed_at or decision.opened_at)


def read_dates(tx: Transaction, decisions: Iterable[Decision]) -> None:
    """Batch the reads that `date_decision` needs for these decisions."""
    motions = [decision.id for decision in decisions if decision.channel is Channel.MEETING]
    tx.together("decisions", motions)
    tx.together("meetings", [tabled.meeting for tabled in map(tx.tabled, motions) if tabled is not None])


def date_ratification(tx: Transaction, answer: Ratification) -> datetime:
    return date_at_meeting(tx.meeting(answer.meeting), answer.at)


def list_item_times(item: AgendaItem, motions: Sequence[Decision], began: datetime) -> Iterator[tuple[datetime, bool]]:
    """Yield each moment at which the meeting was on an item, and whether a vote was then open.

    An item with a motion goes by its votes, because it may not be marked as finished until the meeting closes.
    """
    for motion in motions:
        yield motion.opened_at, True
        if motion.closed_at is not None:
            yield motion.closed_at, False
    finished = (item.first_settled_at, None if motions else item.settled_at)
    first = next((at for at in finished if at is not None and at >= began), None)
    if first is not None and all(first < motion.opened_at for motion in motions):
        yield first, False


def is_held(tx: Transaction, meeting: Meeting, sitting: Sitting | None) -> bool:
    """Return whether a meeting was started in Quorate, or its attendance was given with a ratification's outcome."""
    if sitting is None or sitting.state is SittingState.STOOD_DOWN:
        return False
    if sitting.state is not SittingState.CALLED:
        return True
    return meeting.held_at <= tx.now() and bool(tx.present_seats(meeting.id))


def list_held(tx: Transaction, body: str) -> tuple[Meeting, ...]:
    """Return the meetings that a body has held, earliest first."""
    sittings = {sitting.meeting: sitting for sitting in tx.sittings(body)}
    return tuple(meeting for meeting in tx.meetings(body) if is_held(tx, meeting, sittings.get(meeting.id)))


def list_logged(tx: Transaction, house: MeetingFacts, kind: str) -> list[Mapping[str, Any]]:
    """Return the data of the events of one type that were logged about a meeting since it began."""
    meeting = house.meeting
    events = tx.entries_since(meeting.body, kind, min(meeting.held_at, house.sitting.began_at or meeting.held_at))
    logged = (*(json.loads(event.bytes)["data"] for event in events), *tx.pending_data(meeting.body, (kind,)))
    return [data for data in logged if data["meeting"] == meeting.id]


def list_agenda_posts(sitting: Sitting) -> list[str]:
    """Return when the agenda was posted. Before revision 0070, only its agreement and its papers were recorded."""
    recorded = (at.isoformat() for at in (sitting.agenda_agreed_at, sitting.papers_sent_at) if at)
    return list(dict.fromkeys((*(sitting.agenda_posts or "").split(), *recorded)))
