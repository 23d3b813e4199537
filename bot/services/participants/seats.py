"""Look up who held a body's seats and offices at a given time, allowing for elections, moves and late departures."""

import json
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from itertools import groupby
from zoneinfo import ZoneInfo

from bot.rules.days.dates import DAY, begins, day_of
from bot.rules.facts.record import Channel
from bot.rules.terms.offices import find_office_seat, map_offices
from bot.rules.terms.parts import Terms
from bot.services.participants.meeting_facts import TOGETHER, Elected, date_at_meeting, map_officers
from storage.facts import Appointment, AppointmentState, Decision, Mandate, Meeting, PlaceKind, Presence, PresenceState
from storage.facts.bodies import NEVER_BEGAN, Handover
from storage.facts.departures import Departure
from storage.facts.record_corrections import CorrectionState, DepartureChange
from storage.transaction import Transaction

Holders = Mapping[str, str | None]

_STANDING = (CorrectionState.WAITING, CorrectionState.APPLYING, CorrectionState.APPLIED)

SIGNATORY = "signatory"
BY_TERMS = "terms"
"""The reason recorded when someone leaves a seat because newer terms removed it."""


# Follow members who moved to another seat on taking or giving up an office.
# Votes and meetings record people by the seat that they had then. These functions match such seats with today's.


def list_moves(tx: Transaction, body: str, since: datetime, until: datetime | None = None) -> list[Appointment]:
    """Return the appointments that ended in a move within a period, in the order in which they ended."""
    moves = (post for post in tx.appointments(body) if post.moved_to and post.ended_at)
    within = (post for post in moves if since <= _get_end(post) <= (until or _get_end(post)))
    return sorted(within, key=_get_end)


def _get_end(post: Appointment) -> datetime:
    return post.ended_at or post.entered_at


def find_movers(tx: Transaction, body: str) -> frozenset[str]:
    """Return everyone whose seat has ever changed through a change of office."""
    return frozenset(post.person for post in tx.appointments(body) if post.moved_to or post.began_at)


def undo_moves(moves: list[Appointment], later: Holders, earlier: Holders) -> dict[str, str | None]:
    """Return the `later` members, each in the seat that was theirs or their predecessor's before these moves.

    `earlier` has the people who are known to have been in each seat then. Those who moved and are still members get
    that seat and no other, so no one counts twice.
    """
    if not moves:
        return dict(later)
    seats = {seat: seat for seat in (*later, *earlier)}
    for _, together in groupby(moves, key=_get_end):
        exchange = _build_exchange(together)
        seats = {first: exchange.get(seat, seat) for first, seat in seats.items()}
    movers = {post.person for post in moves}.intersection(later.values(), earlier.values())
    followed = {first: None if later.get(seat) in movers else later.get(seat) for first, seat in seats.items()}
    return followed | {seat: person for seat, person in earlier.items() if person in movers}


def find_first_seats(moves: list[Appointment]) -> dict[str, str]:
    """Return, by seat, where each of these people sat before their first move."""
    first = {post.person: post.place for post in reversed(moves)}
    return {seat: person for person, seat in first.items()}


def _build_exchange(moves: Iterable[Appointment]) -> dict[str, str]:
    """Map old seats to new ones. A seat that was taken without its holder moving maps to the one left empty."""
    origins = {str(post.moved_to): post.place for post in moves}
    exchange = {origin: seat for seat, origin in origins.items()}
    for taken in origins.keys() - exchange.keys():
        emptied = taken
        while emptied in origins:
            emptied = origins[emptied]
        exchange[taken] = emptied
    return exchange


def rekey[T](values: Mapping[str, T], source: Holders, target: Holders, movers: frozenset[str]) -> dict[str, T]:
    """Return values that are keyed by the seats in `source`, with each mover's under their seat in `target`."""
    own = {source[seat]: value for seat, value in values.items() if source.get(seat) in movers}
    others = {seat: value for seat, value in values.items() if movers.isdisjoint((source.get(seat), target.get(seat)))}
    return others | {seat: own[person] for seat, person in target.items() if person in own}


def find_seat(tx: Transaction, body: str, holders: Holders, seat: str, person: str) -> str:
    """Return the seat among `holders` of someone who was recorded in `seat`. It differs only if they have moved."""
    if holders.get(seat) == person:
        return seat
    own = next((other for other, holder in holders.items() if holder == person), None)
    return own if own is not None and person in find_movers(tx, body) else seat


def reseat_cover(tx: Transaction, mandates: Iterable[Mandate], holders: Holders) -> list[Mandate]:
    """Return cover with the seats that its people have in one vote or meeting, which may be from before a move."""
    reseated = []
    for mandate in mandates:
        seat = find_seat(tx, mandate.body, holders, mandate.seat, mandate.given_by)
        holder = mandate.holder and find_seat(tx, mandate.body, holders, mandate.holder, mandate.person)
        is_same = (seat, holder) == (mandate.seat, mandate.holder)
        reseated.append(mandate if is_same else replace(mandate, seat=seat, holder=holder))
    return reseated


def list_departures(
    tx: Transaction, body: str, zone: ZoneInfo, holders: Holders, *, start: datetime, entered_from: datetime
) -> tuple[Departure, ...]:
    """Return the late departures, entered since `entered_from`, for something that began at `start` with `holders`.

    A departure is undone by appointing the person again, with no gap or from before the start.
    """
    posts = [post for post in tx.appointments(body) if post.state is not AppointmentState.COMING]
    departures = []
    for post in posts:
        if not (post.member_until and post.ended_by and post.ended_at) or post.moved_to or post.ended_at < entered_from:
            continue
        left_at = begins(date.fromisoformat(post.member_until) + DAY, zone)
        later = [other for other in posts[posts.index(post) + 1 :] if _is_same_place(other, post)]
        returns = (_find_first_moment(other, zone) for other in later if other.person == post.person)
        until = min([post.ended_at, *returns])
        is_undone = until < post.ended_at and until <= max(left_at, start)
        if is_undone or post.ended_at <= left_at:
            continue
        seat = find_seat(tx, body, holders, post.place, post.person) if post.kind is PlaceKind.SEAT else ""
        is_before = left_at <= start and holders.get(seat, post.person) == post.person
        day = day_of(start, zone).isoformat()
        successor = next((other for other in reversed(later) if _has_day(other, day)), None) if is_before else None
        others = (other for other in posts if other.person == post.person and not _is_same_place(other, post))
        departure = Departure(
            person=post.person,
            seat=seat if seat in holders else "",
            left_at=left_at,
            until=post.ended_at if is_before else until,
            entered_by=(post.ended_by, *([successor.entered_by] if successor else [])),
            is_before=is_before,
            successor=successor.person if successor else None,
            has_other_role=any(other.ended_at is None or post.ended_at < other.ended_at for other in others),
        )
        departures.append(departure)
    return tuple(departures)


def _is_same_place(one: Appointment, other: Appointment) -> bool:
    return (one.kind, one.place) == (other.kind, other.place)


def _find_first_moment(post: Appointment, zone: ZoneInfo) -> datetime:
    return begins(date.fromisoformat(post.since), zone) if post.since else post.entered_at


def _has_day(post: Appointment, day: str) -> bool:
    return bool(post.since) and post.since <= day <= (post.member_until or post.until or day)


def find_departure_change(tx: Transaction, meeting: str) -> DepartureChange:
    """Return the departures that were entered after a meeting began, unless their correction was dropped."""
    changes = (row.change for row in reversed(tx.record_corrections(meeting)) if row.state in _STANDING)
    return next((change for change in changes if isinstance(change, DepartureChange)), DepartureChange())


def find_left_out(tx: Transaction, meeting: str, entries: Sequence[Presence]) -> set[str]:
    """Return the IDs of the entries that keep former members and their deputies out while a correction waits.

    No one reported that these people walked out, so nothing may say that they did.
    """
    last = {(entry.seat, entry.person): entry for entry in entries}
    left = {place: entry.id for place, entry in last.items() if entry.state is PresenceState.LEFT}
    lines = find_departure_change(tx, meeting).removed if left else ()
    return {left[place] for line in lines if line.has_left is False and (place := (line.seat, line.person)) in left}


def judged_as_of(meeting: Meeting, at: datetime) -> datetime:
    """Return the time whose terms and members apply to a meeting: `at`, or its start once its day is over."""
    if at <= meeting.held_at:
        return at
    return date_at_meeting(meeting, at) if at <= meeting.held_at + TOGETHER else meeting.held_at


def terms_on(tx: Transaction, body: str, at: datetime) -> str:
    """Return the SHA-256 of the terms that were in force at a moment."""
    versions = tx.versions(body)
    come = [row for row in versions if max(row.holds_from, row.entered_at) <= at]
    return max(come or versions[:1], key=lambda row: (row.holds_from, row.version)).terms


def held_on(tx: Transaction, body: str, terms: Terms, at: datetime) -> dict[str, str | None]:
    """Map each seat in these terms to its member at a moment, or to None if it was vacant.

    A moment before the body was set up gives its first members.
    """
    zone = ZoneInfo(terms.time_zone)
    at = max(at, tx.versions(body)[0].entered_at)
    begun = [(find_start(post, zone), post) for post in tx.appointments(body) if post.kind is PlaceKind.SEAT]
    held = [
        (since, post.place, post.person)
        for since, post in begun
        if post.state is not AppointmentState.COMING and since <= at and (post.ended_at is None or at < post.ended_at)
    ]
    return dict.fromkeys(seat.id for seat in terms.seats) | {place: person for _, place, person in sorted(held)}


def held_at_meeting(tx: Transaction, meeting: Meeting, terms: Terms, at: datetime) -> dict[str, str | None]:
    """Return `held_on`, with everyone in the seat they had when the meeting began. It may have been reopened."""
    holders = held_on(tx, meeting.body, terms, at)
    moves = list_moves(tx, meeting.body, find_beginning(tx, meeting), at) if find_movers(tx, meeting.body) else []
    return undo_moves(moves, holders, find_first_seats(moves))


def find_beginning(tx: Transaction, meeting: Meeting) -> datetime:
    """Return the moment after which a change of office no longer affects the seats at a meeting."""
    sitting = tx.sitting(meeting.id)
    began_at = sitting.began_at if sitting else None
    return judged_as_of(meeting, began_at or tx.now()) + timedelta(microseconds=1)


def as_at_meeting(tx: Transaction, meeting: Meeting, holders: Holders, known: Holders) -> dict[str, str | None]:
    """Return today's members in the seats that they had at a meeting. `known` has those who are known to have sat."""
    return undo_moves(list_moves(tx, meeting.body, find_beginning(tx, meeting)), holders, known)


def as_in_vote(tx: Transaction, decision: Decision, holders: Holders, known: Holders) -> dict[str, str | None]:
    """Return today's members in the seats that they have in a vote, whatever office they have taken or given up."""
    if all(holders.get(seat) == person for seat, person in known.items() if person):
        return dict(holders)  # This is the usual case, and every ballot asks.
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    meeting = tx.meeting(tabled.meeting) if tabled else None
    if meeting is not None:
        return as_at_meeting(tx, meeting, holders, known)
    return undo_moves(list_moves(tx, decision.body, decision.opened_at), holders, known)


def map_successors(tx: Transaction, decision: Decision, terms: Terms, known: Holders) -> dict[str, str]:
    """Return, by seat, those who joined during a vote between meetings and held the seat when it closed.

    `known` has the members when it opened.
    """
    if decision.channel is not Channel.REMOTE or decision.closed_at is None:
        return {}
    at = decision.closed_at - timedelta(microseconds=1)
    moves = list_moves(tx, decision.body, decision.opened_at, at)
    holders, members = undo_moves(moves, held_on(tx, decision.body, terms, at), known), set(known.values())
    return {seat: person for seat, person in holders.items() if person and known.get(seat) and person not in members}


def list_backdated(tx: Transaction, meeting: Meeting, terms: Terms, until: datetime) -> list[Appointment]:
    """Return the appointments to seats that cover a meeting's day, but were entered between its start and `until`."""
    day = meeting.held_at.astimezone(ZoneInfo(terms.time_zone)).date().isoformat()
    return [
        post
        for post in tx.appointments(meeting.body)
        if post.kind is PlaceKind.SEAT and post.since and post.since <= day <= (post.until or day)
        if post.outgoing is None and post.began_at is None
        if meeting.held_at < post.entered_at <= until and (post.ended_at is None or until < post.ended_at)
    ]


def map_departures(tx: Transaction, meeting: Meeting, terms: Terms, until: datetime) -> dict[str, Appointment]:
    """Return, by seat, the appointments that someone ended after a meeting, with a last day before it.

    Only those entered by `until` count. One that was entered after the meeting began counts through a correction.
    """
    day = meeting.held_at.astimezone(ZoneInfo(terms.time_zone)).date().isoformat()
    ended = [
        (post.ended_at, post)
        for post in tx.appointments(meeting.body)
        if post.kind is PlaceKind.SEAT and post.member_until and post.member_until < day
        if post.ended_by and not post.moved_to and post.ended_at and meeting.held_at < post.ended_at <= until
    ]
    if not ended:
        return {}
    sitting, holders = tx.sitting(meeting.id), held_at_meeting(tx, meeting, terms, meeting.held_at)
    began_at = sitting.began_at if sitting else None
    since = {row.person for row in find_departure_change(tx, meeting.id).departures} if began_at else set()
    posts = (post for ended_at, post in ended if began_at is None or ended_at < began_at or post.person in since)
    seats = ((find_seat(tx, meeting.body, holders, post.place, post.person), post) for post in posts)
    return {seat: post for seat, post in seats if holders.get(seat) == post.person}


def seated_at(tx: Transaction, meeting: Meeting, terms: Terms, until: datetime) -> dict[str, str | None]:
    """Map each seat to its member at a meeting, as the record stood at `until`.

    Someone who was elected or co-opted to a vacancy there counts from when that was entered, however much later.
    """
    holders = held_at_meeting(tx, meeting, terms, judged_as_of(meeting, until))
    departures = map_departures(tx, meeting, terms, until)
    holders |= {seat: None for seat, post in departures.items() if holders.get(seat) == post.person}
    for post in tx.appointments(meeting.body) if departures else ():
        leaver = departures.get(post.place) if post.kind is PlaceKind.SEAT else None
        if leaver is not None and post.began_at == leaver.ended_at:  # A backdated change of officer.
            holders[post.place] = post.person
    vacant = {seat for seat, person in holders.items() if person is None}
    posts = list_backdated(tx, meeting, terms, until) if vacant else ()
    return holders | {post.place: post.person for post in posts if post.place in vacant}


def find_minuted_members(tx: Transaction, meeting: Meeting) -> dict[str, str | None]:
    """Map each seat to its member at a meeting, as both the minutes and the attendance register give them."""
    sitting = tx.sitting(meeting.id)
    closed = sitting.closed_at if sitting else None
    at = judged_as_of(meeting, closed or tx.now())
    terms = tx.terms(terms_on(tx, meeting.body, at))
    seated = seated_at(tx, meeting, terms, closed or tx.now())
    if closed is None or (holders := held_at_meeting(tx, meeting, terms, at)) == seated:
        return seated
    # Earlier releases left out a backdated member, and their minutes must not change, so only one who is listed counts.
    listed = {(presence.seat, presence.person) for presence in tx.presences(meeting.id, until=closed)}
    holders |= dict(seated.items() & listed)
    return holders | {seat: seated.get(seat) for seat in map_departures(tx, meeting, terms, closed)}


def sitting_still(tx: Transaction, body: str, seats: Collection[str]) -> dict[str, str | None]:
    """Map each seat to its current member.

    A seat that newer terms removed stays with its last member, unless they have since left the body.
    """
    now = tx.holders(body)
    if now.keys() >= set(seats):
        return now
    zone = ZoneInfo(_load_current_terms(tx, body).time_zone)
    seated = [post for post in tx.appointments(body) if post.kind is PlaceKind.SEAT]
    ended = ((post.ended_at, post.id, post) for post in seated if post.ended_at is not None)
    over = sorted(entry for entry in ended if find_start(entry[-1], zone) <= entry[0])
    last_in, last_of = {post.place: post for *_, post in over}, {post.person: post for *_, post in over}
    remaining = {person for person, post in last_of.items() if post.ended_why == BY_TERMS} | set(now.values())
    dropped = (last_in[seat] for seat in seats if seat not in now and seat in last_in)
    stay = {post.place: post.person for post in dropped if post.ended_why == BY_TERMS and post.person in remaining}
    return dict.fromkeys(seats) | now | stay


def seated_under(tx: Transaction, body: str, terms: Terms) -> dict[str, str | None]:
    """Map each seat in these terms, which may be old, to its member today.

    A removed Chair's or Vice-Chair's seat goes to the office's current holder. They can then rule on earlier business,
    even if the seat was renamed.
    """
    holders = sitting_still(tx, body, terms.seat_ids)
    now = _load_current_terms(tx, body)
    offices = ((terms.chair, now.chair), (terms.vice_chair, now.vice_chair))
    moved = {then: holders.get(today) for then, today in offices if then and today and then not in now.seat_by_id}
    return holders | {seat: person for seat, person in moved.items() if person is not None}


def map_current_officers(tx: Transaction, body: str, terms: Terms) -> dict[str, str]:
    """Return today's Chair and Vice-Chair, each by the seat that has their office in these terms, which may be old."""
    holders, today = tx.holders(body), map_offices(_load_current_terms(tx, body))
    officers = {seat: holders.get(today.get(office, "")) for office, seat in map_offices(terms).items()}
    return {seat: person for seat, person in officers.items() if person}


def signing_office(terms: Terms) -> str:
    """Return the name that the terms use for the office of the spending signatories."""
    return terms.signature.office if terms.signature else SIGNATORY


def signing_under(tx: Transaction, body: str, terms: Terms) -> tuple[str, ...]:
    """Return the signatories under these terms or, if no one holds that office now, under the current terms."""
    return tx.officers(body, signing_office(terms)) or tx.officers(body, signing_office(_load_current_terms(tx, body)))


def _load_current_terms(tx: Transaction, body: str) -> Terms:
    known = tx.body(body)
    if known is None:
        raise LookupError(body)
    return tx.terms(known.terms)


def find_start(post: Appointment, zone: ZoneInfo) -> datetime:
    """Return when an appointment began: on its first day if it was entered ahead, or else when it was entered."""
    if post.began_at is not None:
        return post.began_at
    return max(post.entered_at, begins(date.fromisoformat(post.since), zone)) if post.since else post.entered_at


def is_signatory(terms: Terms, place: str) -> bool:
    """Return whether a place, such as `office:signatory`, is the office of the spending signatories."""
    return terms.signature is not None and place == f"{PlaceKind.OFFICE.value}:{signing_office(terms)}"


def signs_for(tx: Transaction, decision: Decision, terms: Terms, person: str) -> bool:
    """Return whether a decision needs a signature and this person is one of its signatories."""
    needed = terms.classes[decision.judged_as].needs_signature and not decision.rescinds
    return needed and person in signing_under(tx, decision.body, terms)


def list_elected(tx: Transaction, terms: Terms, meeting: Meeting) -> tuple[Elected, ...]:
    """Return the elections, agreed or awaiting agreement, that a meeting follows, in the order of their votes.

    They are its own, after those of earlier meetings that had not taken effect when it began. An agreed
    change that was made from no motion counts as one, if it covers the meeting's day.
    """
    zone, posts = ZoneInfo(terms.time_zone), tx.appointments(meeting.body)
    day = day_of(meeting.held_at, zone).isoformat()
    entries: list[tuple[str, str, Appointment | Handover]] = [
        # An appointment that was given no first day has the day on which it was entered.
        (_name_place(post), "" if post.since == str(day_of(post.entered_at, zone)) else post.since, post)
        for post in posts
        if post.ended_why != NEVER_BEGAN
    ]
    entries += [(request.place, request.since, request) for request in tx.handovers(meeting.body)]
    elected = []
    for place, since, entry in entries:
        office, moves = find_office_seat(terms, place), place.partition("office:")[2]
        tabled = tx.tabled(entry.decision) if entry.decision and office in terms.may_preside else None
        if tabled is None:
            continue
        election = Elected(
            office=office, person=entry.person, at=meeting.held_at, is_immediate=since <= day, moves=moves
        )
        if tabled.meeting == meeting.id:
            if (motion := tx.decision(tabled.decision)) is not None and motion.closed_at is not None:
                elected.append(replace(election, at=motion.closed_at))
        elif election.is_immediate and (held := tx.meeting(tabled.meeting)) and held.held_at < meeting.held_at:
            election = replace(election, at=held.held_at, is_earlier=True, is_agreed=isinstance(entry, Appointment))
            if not _is_overtaken(tx, terms, meeting, election, posts):
                elected.append(election)
    elected += _list_late_changes(tx, terms, meeting, posts)
    return tuple(sorted(elected, key=lambda election: (not election.is_earlier, election.at)))


def _list_late_changes(tx: Transaction, terms: Terms, meeting: Meeting, posts: Iterable[Appointment]) -> list[Elected]:
    """Return the changes of office that cover a meeting's day, made between the fixing of its seats and its close.

    One from that very day may follow an election there, so it applies only from when it was agreed.
    """
    day = day_of(meeting.held_at, ZoneInfo(terms.time_zone)).isoformat()
    changes = [
        post
        for post in posts
        if post.outgoing is not None and not post.decision and post.ended_why != NEVER_BEGAN
        if post.since <= day <= (post.until or day)
    ]
    if not changes:
        return []
    sitting, fixed_at = tx.sitting(meeting.id), find_beginning(tx, meeting)
    began_at, closed_at = (sitting.began_at, sitting.closed_at) if sitting else (None, None)
    changes = [
        post
        for post in changes
        if fixed_at <= post.entered_at and (closed_at is None or post.entered_at < closed_at)
        if post.since < day or (began_at is not None and began_at < post.entered_at)
    ]
    # An appointment also has no motion once the one that it was made from has fallen.
    events = tx.entries_of(meeting.body, "sweep:appointment:questioned") if changes else ()
    fallen = {json.loads(event.bytes)["data"]["appointment"] for event in events}
    return [
        Elected(
            office=office,
            person=post.person,
            at=post.entered_at,
            is_immediate=True,
            moves=_name_place(post).partition("office:")[2],
            is_earlier=post.since < day,
        )
        for post in changes
        if post.id not in fallen and (office := find_office_seat(terms, _name_place(post))) in terms.may_preside
    ]


def _name_place(post: Appointment) -> str:
    return f"{post.kind.value}:{post.place}"


def _is_overtaken(
    tx: Transaction, terms: Terms, meeting: Meeting, election: Elected, posts: Iterable[Appointment]
) -> bool:
    """Return whether the office was filled, or the winner took an office, between an election and a later meeting."""
    zone, began = ZoneInfo(terms.time_zone), find_beginning(tx, meeting)
    for post in posts:
        office = find_office_seat(terms, _name_place(post))
        is_related = office == election.office or (office in terms.may_preside and post.person == election.person)
        if not is_related or post.state is AppointmentState.COMING or post.ended_why == NEVER_BEGAN:
            continue
        start = find_start(post, zone) if post.kind is PlaceKind.SEAT else post.ended_at
        if start is not None and start < began and _find_choosing(tx, post) >= election.at:
            return True
    return False


def _find_choosing(tx: Transaction, post: Appointment) -> datetime:
    """Return when someone was chosen: at the meeting that elected them, or else when their appointment was entered."""
    tabled = tx.tabled(post.decision) if post.decision else None
    meeting = tx.meeting(tabled.meeting) if tabled else None
    return meeting.held_at if meeting else post.entered_at


def map_officers_for_vote(tx: Transaction, motion: Decision, members: Mapping[str, str | None]) -> dict[str, str]:
    """Return `map_officers` for a decision, counting only the elections that came before it."""
    terms, tabled = tx.terms_on(motion), tx.tabled(motion.id)
    meeting = tx.meeting(tabled.meeting) if tabled else None
    elected = list_elected(tx, terms, meeting) if meeting else ()
    before = (row for row in elected if row.is_earlier or not motion.closed_at or row.at < motion.closed_at)
    return map_officers(terms, members, before)


def list_vacated_seats(tx: Transaction, meeting: Meeting) -> frozenset[str]:
    """Return the seats whose holder's last day is before a meeting, and in which no successor will have started."""
    day = day_of(meeting.held_at, ZoneInfo(meeting.zone)).isoformat()
    posts = [post for post in tx.appointments(meeting.body) if post.kind is PlaceKind.SEAT]
    ending = (post for post in posts if post.state is AppointmentState.CURRENT and post.until and post.until < day)
    filled = {post.place for post in posts if post.state is AppointmentState.COMING and post.since <= day}
    return frozenset(post.place for post in ending if not outlasts_office(post, day)) - filled


def outlasts_office(post: Appointment, day: str) -> bool:
    """Return whether someone whose office has run out by `day` is still a member then."""
    return post.member_until is not None and not post.ended_why and day <= (post.member_until or day)
