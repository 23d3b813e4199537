"""Work out how each seat was filled at past meetings, and who has missed too many meetings or votes."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import date, datetime
from enum import StrEnum
from itertools import takewhile
from typing import NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import may_send
from bot.rules.days.dates import day_of
from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.decision.participation import NO_LAPSES, Lapses, Missed, find_lapses, find_triggered_rules
from bot.rules.decision.quorum import evaluate_quorum
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import EDITION, FOURTH_EDITION, Alternate, Channel, Record
from bot.rules.terms.offices import list_officer_seats, map_second_seats
from bot.rules.terms.parts import Terms, as_for
from bot.services.participants.attendance import find_attenders, has_departures, load_attendance
from bot.services.participants.meeting_facts import list_held
from bot.services.participants.seats import find_minuted_members, find_movers, held_on, rekey, seated_at
from storage.facts import Appointment, AppointmentState, Decision, DecisionState, Meeting, PlaceKind, PresenceState
from storage.facts.stating import CONSENSUS_ANSWERS
from storage.transaction import Transaction

Holders = Mapping[str, str | None]


class Came(StrEnum):
    """How a seat was filled at a meeting that is over."""

    MEMBER = "member"
    ALTERNATE = "alternate"
    APOLOGIES = "apologies"
    NEITHER = "neither"


_CAME_BY_STATE = {
    PresenceState.PRESENT: Came.MEMBER,
    PresenceState.ACTING: Came.ALTERNATE,
    PresenceState.APOLOGIES: Came.APOLOGIES,
}


def came(tx: Transaction, meeting: str) -> dict[str, Came]:
    """Return how each seat was filled. Someone who left early still came. A seat with no entry is left out."""
    history = tx.attendance_history(meeting)
    seats = {seat: _CAME_BY_STATE.get(state, Came.NEITHER) for seat, _, state in history if seat}
    if not has_departures(history):
        return seats  # This is the usual case, and registers read hundreds of meetings.
    attendance = load_attendance(tx, meeting)
    places = {seat for seat, _, state in history if state is PresenceState.ATTENDING}
    stays = [stay for stay in attendance.stays if stay.seat and stay.seat not in places]
    return {
        **dict.fromkeys(seats, Came.NEITHER),
        **{seat: Came.APOLOGIES for seat in attendance.apologies.values() if seat},
        **{stay.seat: Came.ALTERNATE for stay in stays if stay.is_deputy},
        **{stay.seat: Came.MEMBER for stay in stays if not stay.is_deputy},
    }


def came_by_member(tx: Transaction, meeting: Meeting) -> dict[str, Came]:
    """Return `came` under today's seats, so that someone who has taken or given up an office keeps their record.

    No one is absent from the meeting that appoints them, so their seat is then left out.
    """
    filled, movers = came(tx, meeting.id), find_movers(tx, meeting.body)
    body = tx.body(meeting.body) if movers else None
    holders = tx.holders(meeting.body)
    if body is not None:
        best_last = dict(sorted(filled.items(), key=lambda entry: -list(Came).index(entry[1])))
        filled = rekey(best_last, find_members_at(tx, meeting, tx.terms(body.terms)), holders, movers)
    shared = share_between_roles(tx, meeting, filled, holders)
    new_seats = {seat for seat, _ in find_newcomers(tx, meeting)}
    return {seat: how for seat, how in shared.items() if seat not in new_seats or how is not Came.NEITHER}


def mark_members(tx: Transaction, meeting: Meeting) -> dict[tuple[str, str], Came]:
    """Return the attendance of each member in a meeting's minutes, by seat and person. It is the same in each role."""
    filled, attenders = came(tx, meeting.id), find_attenders(tx, meeting.id)
    members = find_minuted_members(tx, meeting)
    for seat, person, state in tx.attendance_history(meeting.id):
        if state is PresenceState.PRESENT and (seat, person) in attenders:
            members[seat] = person  # They may have left the committee before the meeting closed.
    seats = {seat: person for seat, person in members.items() if person}
    marks = {person: Came.MEMBER for seat, person in attenders if seat in members}
    for seat, person in seats.items():
        marks[person] = min(filled.get(seat, Came.NEITHER), marks.get(person, Came.NEITHER), key=list(Came).index)
    newcomers = find_newcomers(tx, meeting)
    return {
        (seat, person): marks[person]
        for seat, person in seats.items()
        if marks[person] is not Came.NEITHER or (seat, person) not in newcomers
    }


def share_between_roles(
    tx: Transaction, meeting: Meeting, filled: dict[str, Came], holders: Holders
) -> dict[str, Came]:
    """Give a member with several roles the same attendance in each of those that they had on the day."""
    shared, zone = dict(filled), ZoneInfo(meeting.zone)
    for person, count in Counter(filter(None, holders.values())).items():
        if count > 1:
            since, day = seated_since(tx, meeting.body, zone), day_of(meeting.held_at, zone)
            own = [seat for seat, holder in holders.items() if holder == person and since.get(seat, day) <= day]
            if marks := [filled[seat] for seat in own if seat in filled]:
                shared |= dict.fromkeys(own, min(marks, key=list(Came).index))
    return shared


def find_members_at(tx: Transaction, meeting: Meeting, terms: Terms) -> dict[str, str | None]:
    sitting = tx.sitting(meeting.id)
    return seated_at(tx, meeting, terms, (sitting.closed_at if sitting else None) or tx.now())


def sent_enough(tx: Transaction, terms: Terms, meeting: Meeting, seat: str) -> Finding | None:
    """Return a finding if a seat's member has already sent deputies as often as the terms allow that year."""
    if terms.alternates is None or terms.alternates.meetings_a_year is None:
        return None
    zone = ZoneInfo(terms.time_zone)
    day, since = day_of(meeting.held_at, zone), seated_since(tx, meeting.body, zone).get(seat, date.min)
    others = ((past, day_of(past.held_at, zone)) for past in list_held(tx, meeting.body) if past.id != meeting.id)
    sent = [past for past, on in others if on.year == day.year and on >= since]
    finding = may_send(terms, sent=sum(came_by_member(tx, past).get(seat) is Came.ALTERNATE for past in sent))
    return None if finding.met else finding


def seated_since(tx: Transaction, body: str, zone: ZoneInfo) -> dict[str, date]:
    """Return the day on which each seat's current member joined, for the seats with a recorded appointment."""
    seated = (post for post in tx.appointments(body) if post.kind is PlaceKind.SEAT)
    now = (post for post in seated if post.state is AppointmentState.CURRENT)
    return {post.place: get_first_day(post, zone) for post in now}


def find_newcomers(tx: Transaction, meeting: Meeting) -> frozenset[tuple[str, str]]:
    """Return the seat and person of each member who joined on a meeting's day, after it began.

    They were not called to it, so they are not marked as absent.
    """
    day = day_of(meeting.held_at, ZoneInfo(meeting.zone)).isoformat()
    return frozenset(
        (post.place, post.person)
        for post in tx.appointments(meeting.body)
        if post.kind is PlaceKind.SEAT and (post.member_since or post.since) == day
        if post.entered_at > meeting.held_at
    )


def get_first_day(post: Appointment, zone: ZoneInfo) -> date:
    """Return the first day of someone's membership, which a change of office does not interrupt."""
    since = post.member_since or post.since
    return date.fromisoformat(since) if since else day_of(post.entered_at, zone)


CAME = frozenset({PresenceState.PRESENT, PresenceState.ACTING, PresenceState.LEFT})
"""The final states that mean someone attended. A person marked present by mistake ends with apologies."""


def begun_for(
    tx: Transaction,
    terms: Terms,
    meeting: str,
    holders: Holders,
    until: datetime | None = None,
    *,
    edition: int = EDITION,
) -> frozenset[str]:
    """Return the decision classes for which a smaller quorum is enough, as the meeting has had the full one."""
    classes = [
        name for name, kind in terms.classes.items() if terms.quorum_of(kind, Channel.MEETING).to_go_on is not None
    ]
    return frozenset(
        name for name in classes if had_quorum(tx, terms, meeting, holders, of=name, until=until, edition=edition)
    )


def had_quorum(
    tx: Transaction,
    terms: Terms,
    meeting: str,
    holders: Holders,
    *,
    of: str,
    until: datetime | None = None,
    edition: int = EDITION,
) -> bool:
    """Return whether the meeting was quorate at any moment up to `until`, for the decision class `of`."""
    seconds = map_second_seats(terms, holders, edition) if edition > FOURTH_EDITION else {}
    officer_seats = list_officer_seats(terms, seconds)
    terms = as_for(terms, of)
    needs = terms.quorum_of(terms.decision_class(of), Channel.MEETING)
    came = {entry.seat for entry in tx.presences(meeting, until=until) if entry.state in CAME and entry.seat in holders}
    there: dict[str, PresenceState] = {}
    people: dict[str, str] = {}
    for entry in tx.comings(meeting):
        if entry.seat not in came or (until is not None and entry.at > until):
            continue
        there[entry.seat], people[entry.seat] = entry.state, entry.person
        sent = [seat for seat, state in there.items() if state is PresenceState.ACTING]
        deputies = {people[seat] for seat in sent}
        members = (seat for seat, state in there.items() if state is PresenceState.PRESENT)
        present = frozenset(seconds.get(seat, seat) for seat in members if people[seat] not in deputies)
        doubled = _find_doubled(seconds, present, sent)
        record = Record(
            decision_class=of,
            channel=Channel.MEETING,
            vacant=doubled.union(seat for seat, person in holders.items() if person is None),
            doubled=doubled,
            officer_seats=officer_seats,
            present=present,
            alternates=tuple(Alternate(seat=seat) for seat in sent if seat not in doubled),
        )
        if evaluate_quorum(build_sets(terms, build_roll(terms, record)), needs, record.edition).met:
            return True
    return False


def _find_doubled(seconds: Mapping[str, str], present: frozenset[str], sent: list[str]) -> frozenset[str]:
    """Return the second seats that do not count. One does if its deputy is the only person there for its member."""
    taken = present.union(sent)
    counted = {seconds[seat]: seat for seat in sorted(sent, reverse=True) if seconds.get(seat, seat) not in taken}
    return frozenset(seconds).difference(counted.values())


_AWAY, _THERE = frozenset({Came.APOLOGIES, Came.NEITHER}), frozenset({Came.MEMBER, Came.ALTERNATE})


def lapsed_by(tx: Transaction, body: str, terms: Terms, until: datetime) -> Lapses:
    """Return the members whom the terms exclude at `until`, for the meetings or votes they had missed by then."""
    return find_lapses(terms, missed_by(tx, body, terms, until)) if terms.meetings.missed else NO_LAPSES


def lapsed_on(tx: Transaction, decision: Decision, terms: Terms) -> Lapses:
    """Return the members excluded from a decision for absence: as at its opening, or as announced at its close."""
    if not terms.meetings.missed:
        return NO_LAPSES
    if decision.outcome is None:
        return lapsed_by(tx, decision.body, terms, decision.opened_at)
    lapsed = [(row.clause, row.facts["seats"]) for row in decision.outcome.findings if row.code == "lapsed"]
    return Lapses(voteless={seat: clause for clause, seats in lapsed if isinstance(seats, tuple) for seat in seats})


def vote_lost(tx: Transaction, decision: Decision, terms: Terms, seat: str) -> Finding | None:
    """Return a finding if a member has lost their vote between meetings through absence, and otherwise None."""
    if decision.channel is Channel.MEETING or seat not in lapsed_on(tx, decision, terms).voteless:
        return None
    missed = missed_by(tx, decision.body, terms, decision.opened_at)[seat]
    rule = next(limit for limit in find_triggered_rules(terms, missed) if limit.then == "no-vote")
    facts = {"number": rule.number, "what": "votes" if rule.votes else "meetings"}
    return Finding(code="vote-lost", clause=rule.clause, met=False, facts=facts, reading=rule.reading)


def missed_by(tx: Transaction, body: str, terms: Terms, until: datetime) -> dict[str, Missed]:
    """Count each seat's consecutive missed meetings and votes at `until`, up to one past the terms' limit."""
    since, zone = seated_since(tx, body, ZoneInfo(terms.time_zone)), ZoneInfo(terms.time_zone)
    rules = terms.meetings.missed
    most = max((rule.number for rule in rules if not rule.votes), default=0)
    over = {row.meeting: row.closed_at for row in tx.sittings(body) if row.closed_at and row.closed_at <= until}
    past = [meeting for meeting in list_held(tx, body) if meeting.id in over]
    met = [(day_of(meeting.held_at, zone), who) for meeting, who in _list_attendance(tx, terms, past, most)]
    votes = _list_recent_votes(tx, body, max((rule.number for rule in rules if rule.votes), default=0), until)
    came_since = _find_last_attended(tx, [(over[meeting.id], meeting) for meeting in past], votes)
    counts = {}
    for seat in terms.seat_by_id:
        first, back = since.get(seat, date.min), came_since.get(seat)
        mine = [how.get(seat) for day, how in met if day >= first and (seat in how or not terms.meetings.missed_kinds)]
        owed = [vote for vote in votes if day_of(vote.opened, zone) >= first and (back is None or vote.closed > back)]
        counts[seat] = Missed(
            meetings=_count_consecutive(how in _AWAY for how in mine),
            without_word=_count_consecutive(how is Came.NEITHER for how in mine),
            votes=_count_consecutive(seat not in vote.heard for vote in owed if seat in vote.asked),
        )
    if movers := find_movers(tx, body):  # The counts are by today's seats, and the caller has those at `until`.
        unmissed = dict.fromkeys(counts, Missed(meetings=0, without_word=0, votes=0))
        return unmissed | rekey(counts, tx.holders(body), held_on(tx, body, terms, until), movers)
    return counts


def _list_attendance(
    tx: Transaction, terms: Terms, past: list[Meeting], most: int
) -> Iterator[tuple[Meeting, dict[str, Came]]]:
    """Yield the last meetings with any attendance, latest first, with how each seat was filled.

    For a type of meeting that doesn't count towards absence, only the seats that attended are included.
    """
    kinds, left = terms.meetings.missed_kinds, most + 1 if most else 0
    for meeting in reversed(past):
        if not left:
            return
        who, counts = came_by_member(tx, meeting), not kinds or meeting.kind in kinds
        left -= counts
        if not _THERE.isdisjoint(who.values()):
            yield meeting, {seat: how for seat, how in who.items() if counts or how in _THERE}


def _count_consecutive(missed: Iterable[bool]) -> int:
    """Count the leading True values, which are the consecutive misses when the latest comes first."""
    return len(list(takewhile(bool, missed)))


class _Vote(NamedTuple):
    """A vote between meetings. `heard` has the seats that did not miss it, and `asked` those that had a vote."""

    opened: datetime
    closed: datetime
    heard: frozenset[str]
    asked: frozenset[str]


def _list_recent_votes(tx: Transaction, body: str, most: int, until: datetime) -> list[_Vote]:
    """Return the last `most + 1` votes between meetings that closed by `until`, latest first."""
    closed = tx.decisions(body, DecisionState.CLOSED) if most else ()
    past = [(vote, vote.closed_at) for vote in closed if vote.channel is Channel.REMOTE and vote.closed_at]
    last = [(vote, at) for vote, at in past if at <= until][: most + 1]
    return [
        _Vote(
            vote.opened_at,
            at,
            _reseat(tx, vote, _find_responders(tx, vote)),
            _reseat(tx, vote, tx.terms_on(vote).voters),
        )
        for vote, at in last
    ]


def _reseat(tx: Transaction, vote: Decision, seats: frozenset[str]) -> frozenset[str]:
    """Return today's seats for these seats in a vote."""
    if not (movers := find_movers(tx, vote.body)):
        return seats
    voters = {elector.seat: elector.person for elector in tx.electorate(vote.id)}
    return frozenset(rekey(dict.fromkeys(seats), voters, tx.holders(vote.body), movers))


def _find_responders(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Return the seats that did not miss a vote: they responded, gave a proxy, declared an interest or were vacant."""
    seats = {row.seat for row in tx.ballots(decision.id)}
    seats |= {row.seat for row in tx.statements(decision.id) if row.kind in CONSENSUS_ANSWERS}
    seats |= {row.grantor for row in tx.proxies(decision.id)} | {row.seat for row in tx.conflicts(decision.id)}
    electorate = tx.electorate(decision.id)
    people = {row.person for row in electorate if row.seat in seats}  # One response does for both of someone's roles.
    return frozenset(seats | {row.seat for row in electorate if row.person is None or row.person in people})


def _find_last_attended(
    tx: Transaction, over: list[tuple[datetime, Meeting]], votes: list[_Vote]
) -> dict[str, datetime]:
    """Return when the last meeting that each seat attended closed, for meetings since the oldest of these votes."""
    since = [(at, meeting) for at, meeting in over if votes and at >= votes[-1].closed]
    since.sort(key=lambda entry: (entry[0], entry[1].id))
    return {seat: at for at, meeting in since for seat, how in came_by_member(tx, meeting).items() if how in _THERE}
