"""The one account of who attended a meeting, who sent apologies, and which deputies are still to be confirmed.

Minutes, notes, registers and the rules on absence all read it.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.services.participants.seats import find_left_out
from storage.facts import ItemKind, Presence, PresenceState
from storage.facts.around_meetings import Sending
from storage.transaction import Transaction

ARRIVED = frozenset({PresenceState.PRESENT, PresenceState.ACTING, PresenceState.ATTENDING})
NOT_THERE = frozenset({PresenceState.APOLOGIES, PresenceState.EXPECTED})
"""After an arrival, these states correct it: the person was never there."""
SLIP = timedelta(minutes=2)
"""A tick that is removed sooner than this, with no item finished in between, is a slip."""

ABSENT = frozenset({PresenceState.APOLOGIES, PresenceState.LEFT})
ATTENDED = ARRIVED | {PresenceState.LEFT}


def latest(sendings: Iterable[Sending], until: datetime | None = None) -> dict[tuple[str, str], Sending]:
    """Return the latest answer on whether the member sent each unnamed deputy, by (seat, person)."""
    standing = without_withdrawn(sendings)
    return {(entry.seat, entry.person): entry for entry in standing if until is None or entry.at <= until}


def without_withdrawn(sendings: Iterable[Sending]) -> list[Sending]:
    """Leave out each nomination that was withdrawn, as if it had never been recorded."""
    standing: list[Sending] = []
    for entry in sendings:
        if entry.is_withdrawn:
            standing = [other for other in standing if (other.seat, other.person) != (entry.seat, entry.person)]
        else:
            standing.append(entry)
    return standing


def doubted(sendings: Iterable[Sending], until: datetime | None = None) -> tuple[Sending, ...]:
    """Return the entries for deputies whose member has not confirmed, or has denied, sending them."""
    return tuple(entry for entry in latest(sendings, until).values() if not entry.sent)


def disavowed(sendings: Iterable[Sending]) -> tuple[Sending, ...]:
    """Return the entries for deputies whose member denies sending them."""
    return tuple(entry for entry in latest(sendings).values() if entry.sent is False)


def not_sent(sendings: Iterable[Sending]) -> frozenset[tuple[str, str]]:
    """Return (seat, person) for each deputy whose member denies sending them, and who therefore had no part."""
    return frozenset((entry.seat, entry.person) for entry in disavowed(sendings))


def unsent(tx: Transaction, meeting: str) -> frozenset[tuple[str, str]]:
    """Return (seat, person) for each deputy at a meeting whose member has not confirmed sending them."""
    return frozenset((entry.seat, entry.person) for entry in doubted(tx.sendings(meeting)))


def only_attends(tx: Transaction, meeting: str, seat: str, person: str) -> bool:
    """Return whether a seat's member says that they sent this deputy to attend but not to vote."""
    sending = latest(tx.sendings(meeting)).get((seat, person))
    return sending is not None and sending.attends


def map_nominees(
    sendings: Iterable[Sending], until: datetime | None = None, *, answered_by: datetime | None = None
) -> dict[str, bool | None]:
    """Map the seat of each member who was recorded by `until` as the Chair's nominee to the Chair's answer, if any."""
    nominations = [entry for entry in without_withdrawn(sendings) if entry.stand_in]
    recorded = {entry.stand_in for entry in nominations if until is None or entry.at <= until}
    answers = latest(nominations, answered_by).values()
    return {entry.stand_in: entry.sent for entry in answers if entry.stand_in and entry.stand_in in recorded}


# The one account of who attended a meeting. Minutes, notes, registers and the rules on absence all read it.
# The attendance list is only ever added to, so it also holds mistakes: people who were ticked and then unticked. This
# module decides which entries mean that someone was really there.


@dataclass(frozen=True, slots=True, kw_only=True)
class Stay:
    """An unbroken period that someone spent at a meeting, in one role."""

    seat: str
    """A member's seat or a place in attendance. It is empty for a guest."""
    person: str
    is_deputy: bool = False
    since: datetime | None = None
    """None if no arrival was recorded."""
    until: datetime | None = None
    """None if they stayed to the end."""
    handed_over: bool = False
    """It ended because a deputy took the member's place, or the member took it back."""

    is_corrected: bool = False
    """Its times only place it among the items, and are not printed."""

    def covers(self, moment: datetime) -> bool:
        return (self.since is None or self.since <= moment) and (self.until is None or moment <= self.until)

    def includes(self, other: Stay) -> bool:
        """Return whether another stay is part of this one."""
        is_same = (self.seat, self.person) == (other.seat, other.person)
        has_start = other.since is not None and self.covers(other.since)
        return is_same and has_start and (self.until is None if other.until is None else self.covers(other.until))


@dataclass(frozen=True, slots=True, kw_only=True)
class Attendance:
    """Who was at a meeting, and who sent apologies and did not come."""

    stays: tuple[Stay, ...]
    apologies: Mapping[str, str]
    """The seat or place of each person."""
    lending: tuple[Stay, ...] = ()
    """Each unbroken period at the meeting in which a member made room for a deputy, once or more, under a ruling."""

    def join_swaps(self, stays: Iterable[Stay]) -> list[Stay]:
        """Return the periods for which these people were at the meeting. Making room for a deputy is not leaving."""
        return list(dict.fromkeys(next((row for row in self.lending if row.includes(stay)), stay) for stay in stays))

    def find_broken_seats(self) -> set[str]:
        """Return the seats that someone left or handed over, other than to a deputy and back under a ruling."""
        ended = (stay for stay in self.join_swaps(self.stays) if stay.until is not None)
        return {stay.seat for stay in ended if not self.is_beside_member(stay)}

    def is_beside_member(self, stay: Stay) -> bool:
        """Return whether a deputy had the seat only because its member, who had not left, made room under a ruling."""
        own = (other for other in self.stays if other.seat == stay.seat and not other.is_deputy)
        return stay.is_deputy and any(other.handed_over and other.until == stay.since for other in own)


@dataclass(frozen=True, slots=True, kw_only=True)
class Business:
    """The moments at which a meeting finished an item, decided something, put a motion or took a vote."""

    items: tuple[datetime, ...] = ()
    decisions: tuple[datetime, ...] = ()
    motions: tuple[datetime, ...] = ()
    votes: tuple[tuple[str, datetime], ...] = ()
    """The voter and the time of each vote that counts."""
    opening: tuple[datetime, ...] = ()
    """When the welcome and the declarations were finished."""


def load_attendance(tx: Transaction, meeting: str) -> Attendance:
    """Return the attendance up to the meeting's close, without any deputy whom the member says they did not send."""
    sitting, strangers = tx.sitting(meeting), not_sent(tx.sendings(meeting))
    closed = sitting.closed_at if sitting else None
    entries = [
        entry
        for entry in tx.comings(meeting)
        if (closed is None or entry.at <= closed) and (entry.seat, entry.person) not in strangers
    ]
    left_out = find_left_out(tx, meeting, entries)
    entries = [entry for entry in entries if entry.id not in left_out]
    has_endings = has_departures((entry.seat, entry.person, entry.state) for entry in entries)
    business = _load_business(tx, meeting, with_votes=_has_correction(entries)) if has_endings else Business()
    return build_attendance(entries, business)


def find_attenders(tx: Transaction, meeting: str) -> set[tuple[str, str]]:
    """Return (seat, person) for everyone who attended any part of a meeting."""
    history = tx.attendance_history(meeting)
    if has_departures(history):
        return {(stay.seat, stay.person) for stay in load_attendance(tx, meeting).stays}
    return {(seat, person) for seat, person, state in history if state in ARRIVED}


def map_members_at(tx: Transaction, meeting: str, moment: datetime) -> dict[str, str]:
    """Return the person who was in each seat or place at a moment, leaving out any that a deputy had."""
    entries = tx.presences(meeting, until=moment)
    return {entry.seat: entry.person for entry in entries if entry.state is PresenceState.PRESENT}


def map_deputies_at(tx: Transaction, meeting: str, seats: Collection[str], moment: datetime) -> dict[str, str]:
    """Return the deputy who was counted in each of these seats at a moment, even if they have given it back since."""
    strangers = not_sent(tx.sendings(meeting)) if seats else ()
    deputies: dict[str, str] = {}
    for entry in tx.comings(meeting) if seats else ():
        is_deputy = entry.state is PresenceState.ACTING and (entry.seat, entry.person) not in strangers
        # Attendance that is reported with an answer can be stored just after it.
        if is_deputy and entry.seat in seats and (entry.at <= moment or entry.seat not in deputies):
            deputies[entry.seat] = entry.person
    return deputies


def was_real_stay(tx: Transaction, arrival: Presence, ending: Presence) -> bool:
    """Return whether two consecutive entries for a seat record an attendance, and not a tick that was put right."""
    return _was_there(arrival, ending, _load_business(tx, arrival.meeting, with_votes=False))


def list_doubtful_stays(tx: Transaction, meeting: str) -> list[Stay]:
    """List the stays that ended before any business, and that may be either a departure or a corrected tick.

    Each is left out of the attendance unless the departure is recorded a second time.
    """
    entries: dict[tuple[str, str], list[Presence]] = {}
    for entry in tx.comings(meeting):
        entries.setdefault((entry.seat, entry.person), []).append(entry)
    business = _load_business(tx, meeting, with_votes=False)
    return [
        _make_stay(arrival, ending)
        for arrival, ending in (own[-2:] for own in entries.values() if len(own) > 1)
        if arrival.state in ARRIVED and ending.state is PresenceState.LEFT and not _was_there(arrival, ending, business)
        if ending.at - arrival.at >= SLIP or any(arrival.at < moment <= ending.at for moment in business.opening)
    ]


def has_departures(entries: Iterable[tuple[str, str, PresenceState]]) -> bool:
    """Return whether anyone left or was replaced. If not, the latest entry for each seat tells the whole story."""
    there: dict[str, str] = {}
    for seat, person, state in entries:
        current = there.get(seat or person)
        if state is PresenceState.LEFT or (current is not None and (current != person or state not in ARRIVED)):
            return True
        if state in ARRIVED:
            there[seat or person] = person
    return False


def build_attendance(entries: Iterable[Presence], business: Business) -> Attendance:
    """Work out the stays from the entries on the attendance list, which must be in the order they were made."""
    entries = list(entries)
    confirmed = _find_confirmed_departures(entries)
    stays: list[Stay] = []
    early: list[Stay] = []
    there: dict[str, Presence] = {}
    latest: dict[str, Presence] = {}
    ever_arrived: set[str] = set()
    deputies: set[str] = set()
    members: dict[str, str] = {}
    for entry in entries:
        place = entry.seat or entry.person
        if entry.state is PresenceState.ACTING:
            deputies.add(entry.person)
        elif entry.person not in deputies:
            members[place] = entry.person
        arrival, latest[entry.person] = there.get(place), entry
        if arrival is not None and (entry.state not in ARRIVED or entry.person != arrival.person):
            del there[place]
            if entry.id in confirmed or _was_there(arrival, entry, business):
                stays.append(_make_stay(arrival, entry))
            elif _left_in_first_item(arrival, entry, business):
                early.append(_make_stay(arrival, entry))
        elif entry.state is PresenceState.LEFT and place not in ever_arrived:
            stays.append(Stay(seat=entry.seat, person=entry.person, until=entry.at))
            ever_arrived.add(place)
        elif entry.state in NOT_THERE:  # This corrects a departure, and the arrival before it.
            own = (entry.seat, entry.person)
            stays = [stay for stay in stays if (stay.seat, stay.person) != own or _was_counted(stay, business)]
            early = [stay for stay in early if (stay.seat, stay.person) != own]
        if entry.state in ARRIVED:
            there.setdefault(place, entry)
            ever_arrived.add(place)
    stays = _add_early_stays([*stays, *map(_make_stay, there.values())], early)
    came = {stay.person for stay in stays}
    excused = (entry for entry in latest.values() if entry.state is PresenceState.APOLOGIES)
    # Someone who sent apologies, and was replaced before the meeting, was no longer expected.
    missing = {*members.values(), *deputies} - came
    apologies = {entry.person: entry.seat for entry in excused if entry.person in missing}
    return Attendance(stays=tuple(stays), apologies=apologies, lending=tuple(_list_lending(entries)))


def _list_lending(entries: Sequence[Presence]) -> Iterator[Stay]:
    """Yield each member's whole stay, from arrival to departure, if their seat passed straight to a deputy in it.

    The deputy's departure does not end that stay, unless the seat was left empty for the rest of the meeting.
    """
    arrivals: dict[str, Presence] = {}
    lent: set[str] = set()
    last = {entry.seat: entry for entry in entries}
    for entry in entries:
        arrival = arrivals.get(entry.seat)
        has_deputy_left = arrival is not None and entry.state is PresenceState.LEFT and entry.person != arrival.person
        if has_deputy_left and entry is not last[entry.seat]:
            continue
        if arrival is not None and entry.state is PresenceState.ACTING:
            lent.add(arrival.id)
        elif arrival is not None and (entry.person, entry.state) != (arrival.person, PresenceState.PRESENT):
            del arrivals[entry.seat]
            if arrival.id in lent:
                has_left = (entry.person, entry.state) == (arrival.person, PresenceState.LEFT)
                yield replace(_make_stay(arrival, entry), handed_over=not has_left)
        if entry.state is PresenceState.PRESENT:
            arrivals.setdefault(entry.seat, entry)
    yield from (_make_stay(arrival) for arrival in arrivals.values() if arrival.id in lent)


def _find_confirmed_departures(entries: Iterable[Presence]) -> set[str]:
    """Return the IDs of the departures that were recorded a second time, to say that they corrected no slip."""
    latest: dict[tuple[str, str], Presence] = {}
    confirmed: set[str] = set()
    for entry in entries:
        before = latest.get((entry.seat, entry.person))
        if before is not None and before.state is entry.state is PresenceState.LEFT:
            confirmed.add(before.id)
        latest[entry.seat, entry.person] = entry
    return confirmed


def _was_there(arrival: Presence, ending: Presence, business: Business) -> bool:
    """Return whether a person really attended, rather than being marked present by mistake and then corrected."""
    if arrival.correction or _was_counted(_make_stay(arrival, ending), business):
        return True
    if ending.state in NOT_THERE:
        return False
    if arrival.person in (arrival.recorded_by, ending.recorded_by):
        return True
    # A seat passes straight to a deputy only under a ruling on its member's interest, which corrects no tick.
    if arrival.state is PresenceState.PRESENT and ending.state is PresenceState.ACTING:
        return True
    # Nor does a member's arrival correct the tick of a deputy who was there for all the opening items.
    is_handed_back = arrival.state is PresenceState.ACTING and ending.state is PresenceState.PRESENT
    if is_handed_back and business.opening and all(arrival.at <= moment < ending.at for moment in business.opening):
        return True
    return any(arrival.at < moment <= ending.at for moment in (*business.items, *business.motions))


def _left_in_first_item(arrival: Presence, ending: Presence, business: Business) -> bool:
    """Return whether someone was listed from the start, and left once the meeting had moved on to its business."""
    first = min((*business.items, *business.motions), default=ending.at)
    opened = max((moment for moment in business.opening if moment <= first), default=arrival.at)
    return ending.state is PresenceState.LEFT and arrival.at <= min(opened, first) and opened < ending.at


def _add_early_stays(stays: list[Stay], early: list[Stay]) -> list[Stay]:
    """Add the early stay of anyone who came back. For anyone else, it is taken to be a tick that was corrected."""
    for stay in reversed(early):
        places = [(other.seat, other.person) for other in stays]
        if (own := (stay.seat, stay.person)) in places:
            stays.insert(places.index(own), stay)
    return stays


def _was_counted(stay: Stay, business: Business) -> bool:
    """Return whether someone voted or was listed when a decision was made. If so, the minutes must list them too."""
    if any(voter == stay.person and stay.covers(moment) for voter, moment in business.votes):
        return True
    return any(stay.covers(moment) and moment != stay.since for moment in business.decisions)


def _make_stay(arrival: Presence, ending: Presence | None = None) -> Stay:
    return Stay(
        seat=arrival.seat,
        person=arrival.person,
        is_deputy=arrival.state is PresenceState.ACTING,
        since=arrival.at,
        until=ending.at if ending else None,
        handed_over=ending is not None and ending.state in ARRIVED,
        is_corrected=arrival.correction is not None,
    )


def _has_correction(entries: Iterable[Presence]) -> bool:
    """Return whether anyone who was marked present was later said never to have been there."""
    arrived: set[str] = set()
    for entry in entries:
        if entry.state in ARRIVED:
            arrived.add(entry.seat or entry.person)
        elif entry.state in NOT_THERE and (entry.seat or entry.person) in arrived:
            return True
    return False


def _load_business(tx: Transaction, meeting: str, *, with_votes: bool) -> Business:
    """Load the times of a meeting's items and decisions, and optionally its votes, which take two queries a motion.

    The welcome and the declarations are kept apart, because the attendance list is corrected while they are taken.
    """
    finished = [
        (item.settled_at, item.kind is ItemKind.DECLARATIONS or item.standing == "welcome")
        for item in tx.items(meeting)
        if item.settled_at
    ]
    motions = list(filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting))))
    decided = [motion.closed_at for motion in motions if motion.closed_at]
    voted = motions if with_votes else ()
    votes = (vote for motion in voted for cast in (tx.ballots(motion.id), tx.proxy_votes(motion.id)) for vote in cast)
    return Business(
        items=tuple(at for at, is_opening in finished if not is_opening),
        opening=tuple(at for at, is_opening in finished if is_opening),
        decisions=(*decided, *(answer.at for answer in tx.answered_by(meeting))),
        motions=tuple(motion.opened_at for motion in motions),
        votes=tuple((vote.cast_by, vote.cast_at) for vote in votes),
    )


# Read a meeting's attendance list as it stands: who has replied, who has sent apologies and who is there.
# `stays` says who attended a meeting that is over, and `Transaction.present_seats` who was in each seat at a moment.


@dataclass(frozen=True, slots=True)
class AttendanceList:
    """The latest entry for each seat, and for each person who has no seat."""

    entries: tuple[Presence, ...] = ()

    def get_entry(self, seat: str) -> Presence | None:
        return next((entry for entry in self.entries if entry.seat == seat), None)

    def find_people(self, *states: PresenceState) -> dict[str, str]:
        """Return the people in any of these states, by seat. Someone with no seat is their own key."""
        return {entry.seat or entry.person: entry.person for entry in self.entries if entry.state in states}

    @property
    def apologies(self) -> dict[str, str]:
        return self.find_people(PresenceState.APOLOGIES)

    @property
    def absent(self) -> dict[str, str]:
        """Those who have sent apologies or have left."""
        return self.find_people(*ABSENT)

    @property
    def present(self) -> dict[str, str]:
        """The members, deputies, attendees and guests who are there."""
        return self.find_people(*ARRIVED)

    @property
    def listed(self) -> dict[str, str]:
        return self.find_people(*PresenceState)

    @property
    def self_recorded(self) -> set[str]:
        return {entry.person for entry in self.entries if entry.recorded_by == entry.person}

    def list_times_recorded_by(self, person: str) -> list[datetime]:
        return [entry.at for entry in self.entries if entry.recorded_by == person]


def load_attendance_list(
    tx: Transaction, meeting: str, members: Mapping[str, str | None] | None = None
) -> AttendanceList:
    """Load the list. Pass the meeting's `members`, by seat, to ask about seats rather than people.

    A reply is personal, so that of someone who has since left the seat is dropped, and their successor is asked afresh.
    """
    history = tx.comings(meeting)
    attended = {(entry.seat, entry.person) for entry in history if entry.state in ATTENDED}
    latest = {
        entry.seat or entry.person: entry
        for entry in history
        if (entry.seat, entry.person) in attended or (members or {}).get(entry.seat, entry.person) == entry.person
    }
    left_out = find_left_out(tx, meeting, history)
    return AttendanceList(tuple(entry for entry in latest.values() if entry.id not in left_out))


def list_apologies_ever(tx: Transaction, meeting: str) -> list[str]:
    """Return the seat of every apology for a meeting, including any withdrawn. Pressing twice counts once."""
    seats = []
    previous: dict[str, PresenceState] = {}
    for seat, person, state in tx.attendance_history(meeting):
        if seat and state is PresenceState.APOLOGIES and previous.get(person) is not state:
            seats.append(seat)
        previous[person] = state
    return seats
