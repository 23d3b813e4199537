"""Work out where everyone sits after an appointment or an election, and when it can take effect.

Nothing here writes. `elections` and `appointments` apply the result.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from bot.imports.job_lists import SECRETARY, find_officer
from bot.rules.terms.offices import (
    CHAIR,
    VICE_CHAIR,
    assign_offices,
    has_distinct_roles,
    map_attached_offices,
    map_meanings,
    map_offices,
    may_move_to,
)
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import TermsError, read_terms
from bot.rules.terms.titles import find_role_group, label_seats
from bot.services.participants.body_roles import as_written, list_ordinary_seats
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.seats import outlasts_office
from bot.services.results.status import NO_DECISION, REJECTED, SUPERSEDED, State, read_status
from storage.facts import Appointment, AppointmentState, Body, PlaceKind, SittingState
from storage.facts.bodies import Handover
from storage.transaction import Transaction

STAYS, LEAVES = "stays", "leaves"
"""What can happen to an outgoing officer. They can also be given a vacant role, as `seat:dental`.

If nothing was chosen, they stay if the committee has numbered roles and there is room, and otherwise leave.
"""
UNANSWERED = "unanswered"
"""The form asked what happens to them, and it was left blank."""
ANY_OF = "role:"
"""With the ID of a numbered seat, this means any seat of that role."""

Holders = Mapping[str, str | None]

OFFICE_PLACES = {f"office:{office}": office for office in (CHAIR, VICE_CHAIR)}

_FALLEN = REJECTED | NO_DECISION | SUPERSEDED | {State.WITHDRAWN, State.DECLINED, State.CHAIRS_ACTION_NOT_FINAL}


# Work out where everyone sits after a change of office, and which place a new member takes. Read-only.
# An office is a seat in the terms, so a member who takes one moves there, and the outgoing officer moves to another. If
# that would change whom someone represents, the office moves instead: see `move_office`.


@dataclass(frozen=True, slots=True)
class Election:
    seat: str
    person: str
    outgoing: str = ""

    @classmethod
    def from_appointment(cls, post: Appointment) -> Election:
        return cls(post.place, post.person, post.outgoing or "")


@dataclass(frozen=True, slots=True, kw_only=True)
class Succession:
    """What an election means for the `outgoing` officer, who is "" if the office is vacant or they are re-elected."""

    outgoing: str = ""
    stays_as: str = ""
    """The title of their role afterwards, or "" if they leave the committee."""
    is_stopgap: bool = False
    """They take the new officer's old role, which is not an ordinary one, because no other is free."""
    keeps: str = ""
    """The role that the new officer keeps, if the office moves to it."""
    exchanged: str = ""
    """The office that the new officer gives up, which passes to the outgoing one."""
    carries: str = ""
    """The office that comes with the role, if its title does not say so."""
    moves_secretariat: bool = False
    """The role of Secretary changes hands, and the secretary's powers go with it."""
    gains_office: bool = False
    """The outgoing officer moves to a role that may take the chair."""
    is_reelection: bool = False
    waits: bool = False
    """It takes effect only once its meeting is closed and its result is final."""
    presides: bool | None = None
    """Whether a Chair who was elected at a meeting has taken the chair there. None for any other election."""
    set_aside: tuple[str, ...] = ()
    """The references of that meeting's later motions whose casting vote no longer counts."""


def get_title(terms: Terms, seat: str) -> str:
    return label_seats(terms).get(seat, seat)


def is_election(terms: Terms, holders: Holders, seat: str, person: str, outgoing: str = "") -> bool:
    """Return whether an appointment can move members between seats, rather than just fill or hand over one."""
    ordinary = list_ordinary_seats(terms)
    if seat in ordinary or seat not in terms.seat_by_id:
        return False
    if terms.seat(seat).office is not None or any(holders.get(other) == person for other in ordinary):
        return True
    if holders.get(seat) in (None, person):
        return False
    if ordinary and person in holders.values():
        return True
    return outgoing not in ("", UNANSWERED, LEAVES) and _can_stay_without(terms, seat)


def _can_stay_without(terms: Terms, seat: str) -> bool:
    """Return whether a role's holder could be a member without it, as a Treasurer could and a delegate could not."""
    if ordinary := list_ordinary_seats(terms):
        return terms.seat(seat).votes and any(may_move_to(terms, seat, other) for other in ordinary)
    return not has_distinct_roles(terms)


def list_coming_elections(terms: Terms, posts: Iterable[Appointment]) -> list[Appointment]:
    """Return the elections that have yet to take effect, in order. Earlier releases did not mark them as such."""
    has_ordinary = bool(list_ordinary_seats(terms))
    coming = (post for post in posts if post.state is AppointmentState.COMING and post.kind is PlaceKind.SEAT)
    elections = (
        post
        for post in coming
        if post.place in terms.seat_by_id
        if post.outgoing is not None or (has_ordinary and terms.seat(post.place).office is not None)
    )
    return sorted(elections, key=lambda post: post.since)


def find_promised(terms: Terms, posts: Sequence[Appointment]) -> dict[str, str]:
    """Return, by seat, the people who join on a later day."""
    elections = list_coming_elections(terms, posts)
    coming = (post for post in posts if post.state is AppointmentState.COMING and post.kind is PlaceKind.SEAT)
    return {post.place: post.person for post in coming if post not in elections}


def find_free_seat(terms: Terms, holders: Holders, promised: Collection[str] = (), *, after: str) -> str | None:
    """Return the first ordinary seat with a vote that is neither held nor promised, for the holder of `after`."""
    free = (seat for seat in list_ordinary_seats(terms) if not holders.get(seat) and seat not in promised)
    return next((seat for seat in free if terms.seat(seat).votes and may_move_to(terms, after, seat)), None)


def seat_elected(
    terms: Terms, holders: Holders, elections: Sequence[Election], promised: Collection[str] = ()
) -> tuple[dict[str, str | None], list[Election]]:
    """Return the members after these elections, and those that failed for want of a place for the outgoing officer."""
    seats, failed = dict(holders), []
    for election in elections:
        # "Leaves" was said of the person in office, and not of someone whom an earlier election has just put there.
        is_meant = holders.get(election.seat) == seats.get(election.seat)
        outgoing = "" if election.outgoing == LEAVES and not is_meant else election.outgoing
        after = _seat_one(terms, seats, Election(election.seat, election.person, outgoing), promised)
        if after is None:
            failed.append(election)
        else:
            seats = after
    return seats, failed


def _seat_one(
    terms: Terms, holders: Holders, election: Election, promised: Collection[str]
) -> dict[str, str | None] | None:
    officer, ordinary = holders.get(election.seat), list_ordinary_seats(terms)
    if officer == election.person:
        return dict(holders)
    own = [seat.id for seat in terms.seats if holders.get(seat.id) == election.person]
    given_up = [seat for seat in own if _is_given_up(terms, seat, election.seat)]
    seats = {**holders, **dict.fromkeys(given_up), election.seat: election.person}
    if officer is None or officer in seats.values() or election.outgoing == LEAVES:
        return seats
    if election.outgoing not in ("", STAYS):
        chosen = election.outgoing.removeprefix("seat:")
        is_free = chosen in terms.seat_by_id and not seats.get(chosen) and chosen not in promised
        return seats | {chosen: officer} if is_free else None
    if not election.outgoing and not ordinary:
        return seats
    free = find_free_seat(terms, seats, promised, after=election.seat)
    places = (*(seat for seat in given_up if seat in ordinary), free, *given_up, *own)
    place = next((seat for seat in places if seat and may_move_to(terms, election.seat, seat)), None)
    if place is None:
        return None if election.outgoing else seats
    return seats | {place: officer}


def _is_given_up(terms: Terms, old: str, new: str) -> bool:
    """Return whether someone who is elected to the seat `new` leaves their seat `old`."""
    if old in list_ordinary_seats(terms):
        # A Parent Governor whom the quorum needs is still one as Treasurer.
        return may_move_to(terms, new, old) or bool(terms.seat(new).organisations)
    if terms.seat(old).office is None or terms.seat(new).office is None:
        return False  # A Chair who is elected Treasurer is still Chair, and the other way round.
    return not terms.seat(old).organisations and old not in map_attached_offices(terms).values()


def forecast_holders(
    tx: Transaction, body: str, terms: Terms, day: str, requests: Iterable[Handover] = ()
) -> tuple[dict[str, str | None], list[Election]]:
    """Return the members on `day`, with everyone who has been promised a seat, and the elections still to come.

    `requests` are changes that await a second person, and are assumed to be agreed.
    """
    posts = tx.appointments(body)
    holders: dict[str, str | None] = {seat.id: None for seat in terms.seats}
    for post in posts:
        if post.kind is PlaceKind.SEAT and post.state is AppointmentState.CURRENT and post.place in holders:
            holds_over = not post.ended_why and terms.seat(post.place).office is not None
            if day <= (post.until or day) or holds_over or outlasts_office(post, day):
                holders[post.place] = post.person
    elections = [Election.from_appointment(post) for post in list_coming_elections(terms, posts)]
    elections += [
        Election(seat, request.person, request.outgoing)
        for request in requests
        if request.outgoing is not None and (seat := request.place.removeprefix("seat:")) in holders
    ]
    return holders | find_promised(terms, posts), elections


def forecast_succession(
    terms: Terms,
    holders: Holders,
    earlier: Sequence[Election],
    election: Election,
    secretary_seats: Collection[str] = (),
) -> Succession | None:
    """Say what an election does after the `earlier` ones. Return None if the outgoing officer would have no place."""
    before, _ = seat_elected(terms, holders, earlier)
    after, failed = seat_elected(terms, holders, (*earlier, election))
    officer = before.get(election.seat)
    if election in failed:
        return None
    carries = next((office for office, seat in map_attached_offices(terms).items() if seat == election.seat), "")
    if officer is None or officer == election.person:
        return Succession(is_reelection=officer is not None and holders.get(election.seat) == officer, carries=carries)
    seat = next((seat for seat, person in after.items() if person == officer), "")
    ordinary = list_ordinary_seats(terms)
    is_stopgap = bool(ordinary) and seat not in ordinary and before.get(seat) == election.person
    changed = {place for place, person in after.items() if person and person != before.get(place)}
    return Succession(
        outgoing=officer,
        stays_as=get_title(terms, seat),
        is_stopgap=is_stopgap,
        carries=carries,
        moves_secretariat=not changed.isdisjoint(secretary_seats),
        gains_office=seat in changed and seat in terms.may_preside,
    )


def find_next_place(terms: Terms, holders: Holders, elections: Sequence[Election], seat: str) -> str | None:
    """Return a vacant seat of the same role as `seat` that the coming elections do not need."""
    group, (after, _) = find_role_group(terms, seat), seat_elected(terms, holders, elections)
    seats = (seat, *(group.seats if group else ()))
    vacant = [free for free in seats if not holders[free]]
    if unused := [free for free in vacant if not after[free]]:
        return unused[0]
    for free in vacant:
        # An outgoing officer can do without this seat if a later election frees another in the same role.
        instead, _ = seat_elected(terms, holders, elections, promised=(free,))
        is_rest_same = all(instead[other] == after[other] for other in after if other not in seats)
        if is_rest_same and not instead[free] and set(instead.values()) == set(after.values()):
            return free
    return None


# Work out an election that moves an office from one seat to another, while everyone keeps their role. Read-only.
# Such an election is an appointment to `office:chair` or `office:vice-chair`.


def is_office_move(post: Appointment) -> bool:
    return post.kind is PlaceKind.OFFICE and post.outgoing is not None


def list_coming_moves(posts: Iterable[Appointment]) -> list[Appointment]:
    coming = (post for post in posts if post.state is AppointmentState.COMING and is_office_move(post))
    return sorted(coming, key=lambda post: post.since)


def find_own_seat(terms: Terms, holders: Holders, person: str) -> str | None:
    """Return the seat in which a member would hold an office: one that has an office already, or else has a vote."""
    own = (seat for seat in terms.seats if person and holders.get(seat.id) == person)
    seat = min(own, key=lambda seat: (seat.office is None, not seat.votes), default=None)
    return seat.id if seat else None


def choose_office(terms: Terms, holders: Holders, place: str, person: str) -> str:
    """Return the office in place of a seat called "Chair", if taking that seat would cost a member their own role."""
    attached, meanings = map_attached_offices(terms), map_meanings(terms)
    own = [seat.id for seat in terms.seats if holders.get(seat.id) == person]
    for office, seat in map_offices(terms).items():
        is_elected = place == f"seat:{seat}" and office not in attached and own and seat not in own
        if is_elected and (attached or any(meanings[other] != meanings[seat] for other in own)):
            return f"office:{office}"
    return place


def move_office(offices: Mapping[str, str], office: str, seat: str) -> dict[str, str]:
    """Return the offices' seats after an election. An officer who takes the other office exchanges theirs for it."""
    return {name: offices[office] if held == seat else held for name, held in offices.items()} | {office: seat}


def build_terms(tx: Transaction, body: Body, terms: Terms, offices: Mapping[str, str]) -> tuple[Any, Any] | None:
    """Return these terms and their blanks with the offices in other seats, or None if that breaks one of their rules.

    It starts from the terms as they were before any election, so that "the Chair" in a rule goes on meaning that.
    """
    now, seats = map_offices(terms), terms.seat_ids
    if not seats.issuperset(offices.values()):
        return None
    versions = (tx.terms(version.terms) for version in tx.versions(body.id))
    alike = (old for old in versions if old.seat_ids == seats and assign_offices(old, now) == as_written(terms))
    data, fill = assign_offices(next(alike, terms), offices)
    try:
        read_terms(data, fill)
    except TermsError:
        return None
    apart = ((entry["office"], entry["apart_from"]) for entry in data["offices"] if entry.get("apart_from"))
    homes = {office: set(terms.seat(seat).organisations) for office, seat in offices.items()}
    is_together = any(homes.get(one, set()) & homes.get(other, set()) for one, other in apart)
    return None if is_together else (data, fill)


def forecast_move(
    tx: Transaction, body: Body, office: str, person: str, *, outgoing: str, requests: Iterable[Handover] = ()
) -> Succession | None:
    """Say what an election does after those that are agreed, and `requests`. Return None if it can't be done."""
    terms, holders = tx.terms(body.terms), tx.holders(body.id)
    before, own = map_offices(terms), find_own_seat(terms, holders, person)
    earlier = [(post.place, post.person) for post in list_coming_moves(tx.appointments(body.id))]
    earlier += [(OFFICE_PLACES[asked.place], asked.person) for asked in requests if asked.place in OFFICE_PLACES]
    for name, elected in earlier:
        if name in before and (seat := find_own_seat(terms, holders, elected)):
            before = move_office(before, name, seat)
    if own is None or office not in before:
        return None
    officer = holders.get(before[office]) or ""
    if officer == person:
        return Succession(is_reelection=before[office] == map_offices(terms)[office])
    after = move_office(before, office, own)
    if (written := build_terms(tx, body, terms, after)) is None:
        return None
    labels, stays = label_seats(read_terms(*written)), bool(officer) and outgoing != LEAVES
    exchanged = next((name for name, seat in after.items() if seat == before[office]), "") if stays else ""
    return Succession(
        outgoing=officer,
        stays_as=labels[before[office]] if stays else "",
        keeps=labels[own],
        exchanged=exchanged,
        is_stopgap=bool(exchanged),
    )


def list_secretary_seats(terms: Terms) -> list[str]:
    """Return the single roles that have the same name as the office of secretary."""
    return [seat.id for seat in terms.seats if not seat.kind and find_officer(seat.shown_title) == SECRETARY]


def map_secretary_seats(tx: Transaction, body: str, terms: Terms) -> dict[str, str]:
    """Return those roles with their holders, if the holder has been given the secretary's powers."""
    seats = list_secretary_seats(terms)
    if not seats:
        return {}
    secretaries = tx.officers(body, SECRETARIAT)
    return {seat: who for seat, who in tx.holders(body).items() if who and seat in seats and who in secretaries}


def has_fallen(tx: Transaction, decision: str | None, *, is_in_office: bool = False) -> bool:
    """Return whether the motion behind an appointment was not carried after all, or has been replaced.

    Someone who is in office stays there when a later motion replaces theirs, until its own appointment is made.
    """
    motion = tx.decision(decision) if decision else None
    status = read_status(tx, motion) if motion else None
    return status is not None and status.state in _FALLEN and not (is_in_office and status.state is State.REPLACED)


def list_requests_beside(tx: Transaction, body: str, decision: str | None) -> list[Handover]:
    """Return the unanswered requests to agree an election at the meeting that took this decision."""
    tabled = tx.tabled(decision) if decision else None
    motions = {other.decision for other in tx.tabled_at(tabled.meeting)} if tabled else set()
    return [request for request in tx.handovers(body) if request.decision in motions] if motions else []


def is_awaited(tx: Transaction, decision: str | None) -> bool:
    """Return whether the motion behind an appointment is not final, or its meeting has yet to be closed."""
    motion = tx.decision(decision) if decision else None
    if motion is None:
        return False
    tabled = tx.tabled(motion.id)
    sitting = tx.sitting(tabled.meeting) if tabled else None
    return (sitting is not None and sitting.state is SittingState.SITTING) or not read_status(tx, motion).is_final
