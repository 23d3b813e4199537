"""The read model of who deputises for whom in a body, and of the reader's own mandates."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.terms.offices import list_own_seats
from bot.rules.terms.parts import Terms
from bot.services.alternates.chairs_deputy import can_propose_deputy
from bot.services.alternates.mandates import People, seat_in
from bot.services.checks.permissions import Role, check_role, check_timing, not_met
from bot.services.checks.visibility import Shown
from bot.services.participants.body_roles import bodies_of, roles_in
from bot.services.participants.cover import (
    find_uncovered_absence,
    is_in_force,
    list_current_cover,
    list_planned_absences,
)
from bot.services.participants.meeting_facts import find_current_meeting
from bot.services.participants.proxy_instructions import has_lodged_votes
from bot.services.participants.viewers import LIVE_OFFER_STATES, can_see_in_body
from storage.facts import Act, Body, LodgedProxy, Mandate, MandateKind, Nomination, OfferState
from storage.facts.absences import Absence
from storage.transaction import Transaction

STRANGERS = frozenset({"not-entitled", "no-seat", "not-a-voting-member"})
"""The refusal codes that a person without a seat gets when trying to vote."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActingQuery:
    """Ask for the mandates of `body`, of the body with `key` or in `channel`, or of the user's first body."""

    act: Act
    channel: str = ""
    body: str = ""
    key: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MandateLine:
    """A current mandate. `held_at` is its meeting's time, and `returning` means the member can ask for the seat back.

    `own` means that the reader gave it and may see its instruction. A later holder of the seat may not.
    """

    mandate: Mandate
    held_at: datetime | None
    returning: bool = False
    own: bool = False
    is_away_now: bool = False
    """It covers an absence that has begun."""
    has_votes: bool = False
    """It is a proxy for a meeting, and its member's lodged votes go with it if they end it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteCoverLine:
    """A deputy or proxy for the single open vote `ref`. The member can cancel it until it `is_cast`."""

    id: str
    kind: MandateKind
    ref: str
    member: str
    person: str
    state: OfferState
    is_cast: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Carrier:
    """A member who could hold a proxy."""

    person: str
    name: str
    seat: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ActingBrief:
    """A body's mandates, as one reader sees them. `named` lists every seat's accepted alternates.

    `given` and `held` are the reader's own mandates, whether or not they have been answered.
    """

    body: Body
    terms: Terms
    sitting: tuple[tuple[str, str | None], ...]
    """(seat, person) in the order of the terms."""
    named: tuple[MandateLine, ...]
    given: tuple[MandateLine, ...]
    held: tuple[MandateLine, ...]
    seats: tuple[str, ...]
    """The reader's seats, starting with the one that counts."""
    carriers: tuple[Carrier, ...]
    barred: Finding | None = None
    """Why the reader cannot name an alternate or give a proxy, if they have no seat."""
    members: People = ()
    """The other members, any of whom could take the chair for one meeting."""
    names: Mapping[str, str] = field(default_factory=dict)
    """The names of the people in the cover that is listed, by ID."""
    for_votes: tuple[VoteCoverLine, ...] = ()
    """The reader's own cover for single votes."""
    held_for_votes: tuple[VoteCoverLine, ...] = ()
    """The cover for single votes that the reader has accepted from others."""
    can_record: bool = False
    """The reader may record another member's absence."""
    can_propose_deputy: bool = False
    """The reader may ask the members to name a deputy for the absent Chair."""
    endable: tuple[MandateLine | VoteCoverLine, ...] = ()
    """Other members' cover, if the reader is an officer."""
    committees: tuple[tuple[str, str], ...] = ()
    """The ID and name of each other committee in which the reader has a role."""
    absences: tuple[Absence, ...] = ()
    """The reader's present absences that no one covers, at most one for each body."""
    planned_absences: tuple[Absence, ...] = ()
    """The reader's absences that have not begun, and that no one covers."""


def acting_in(tx: Transaction, query: ActingQuery) -> ActingBrief | None:
    """Return who deputises for whom in a body, or None if there is no such body.

    The reader sees only the proxies that concern them.
    """
    body = _find_body(tx, query)
    if body is None:
        return None
    terms, person = tx.terms(body.terms), query.act.person
    holders, barred = tx.holders(body.id), _check_has_seat(tx, body, terms, person)
    sitting = tuple((seat.id, holders.get(seat.id)) for seat in terms.seats)
    mandates = list_current_cover(tx, body.id, with_requests=True)
    own_seats = {seat for seat, holder in sitting if holder == person}
    given = [m for m in mandates if person == m.given_by or m.seat in own_seats]
    held = [m for m in mandates if m.person == person]
    concerned = tx.people([who for m in (*given, *held) for who in (m.person, m.given_by)])
    others = tx.people([holder for _, holder in sitting if holder not in {None, person}])
    return ActingBrief(
        body=body,
        terms=terms,
        sitting=sitting,
        named=tuple(
            _build_line(tx, m) for m in mandates if m.kind is MandateKind.ALTERNATE and m.state is OfferState.ACCEPTED
        ),
        given=tuple(replace(_build_line(tx, m, back=m.seat in own_seats), own=m.given_by == person) for m in given),
        held=tuple(_build_line(tx, m) for m in held),
        seats=list_own_seats(terms, holders, person),
        carriers=_list_proxy_holders(tx, terms, sitting, person),
        barred=barred,
        members=tuple((who, user.name) for who, user in others.items()),
        names={who: user.name for who, user in concerned.items()},
    )


def read_cover_list(tx: Transaction, query: ActingQuery) -> ActingBrief | None:
    """Add to `acting_in` the cover for single votes, and what the reader may do as an officer."""
    if (brief := acting_in(tx, query)) is None:
        return None
    person, roles = query.act.person, list_officer_roles(tx, brief.body, query.act.person)
    for_votes = list(_list_vote_cover(tx, brief.body))
    can_end = check_role("cover-ending", roles, brief.terms) is None
    mandates = [m for m in list_current_cover(tx, brief.body.id) if can_end and person not in (m.given_by, m.person)]
    deputies = [line for line in for_votes if can_end and line.kind is MandateKind.ALTERNATE and line.member != person]
    own = [line for line in for_votes if line.member == person and not line.is_cast]
    people = tx.people([*(m.person for m in mandates), *(line.person for line in (*own, *deputies))])
    return replace(
        brief,
        for_votes=tuple(own),
        held_for_votes=tuple(line for line in for_votes if (line.person, line.state) == (person, OfferState.ACCEPTED)),
        can_record=check_role("absence-recording", roles, brief.terms) is None,
        can_propose_deputy=can_propose_deputy(tx, brief.body),
        endable=(*(_build_line(tx, replace(m, instruction=None)) for m in mandates), *deputies),
        names={**brief.names, **dict(brief.members), **{who: user.name for who, user in people.items()}},
        committees=tuple((body.id, body.name) for body in bodies_of(tx, person) if body.id != brief.body.id),
        absences=tuple(filter(None, [find_uncovered_absence(tx, brief.body.id, person)])) if brief.seats else (),
        planned_absences=tuple(list_planned_absences(tx, brief.body.id, person)) if brief.seats else (),
    )


def list_officer_roles(tx: Transaction, body: Body, person: str) -> frozenset[Role]:
    """Return a person's roles in a body, counting either of two alternate Chairs as the Chair."""
    terms, holders = tx.terms(body.terms), tx.holders(body.id)
    is_chair = any(holders.get(seat) == person for seat in terms.may_preside if seat != terms.vice_chair)
    return roles_in(tx, body, person) | ({Role.CHAIR} if is_chair else set())


def _list_vote_cover(tx: Transaction, body: Body) -> Iterator[VoteCoverLine]:
    for vote in (vote for vote in tx.unsettled(body.id) if check_timing("ballot", vote, tx.now()) is None):
        offers: list[tuple[Nomination | LodgedProxy, MandateKind, str, str, str]] = [
            (p, MandateKind.PROXY, p.grantor, p.lodged_by, p.holder_person) for p in tx.proxies(vote.id)
        ]
        if vote.channel is not Channel.MEETING:  # At a meeting, attendance decides who deputises.
            offers += [
                (n, MandateKind.ALTERNATE, n.seat, n.nominated_by, n.person) for n in tx.nominations(decision=vote.id)
            ]
        for offer, kind, seat, member, person in offers:
            if offer.mandate is None and person and offer.state in LIVE_OFFER_STATES:
                yield VoteCoverLine(
                    id=offer.id,
                    kind=kind,
                    ref=vote.ref,
                    member=member,
                    person=person,
                    state=offer.state,
                    is_cast=tx.live_ballot(vote.id, seat) is not None,
                )


def _check_has_seat(tx: Transaction, body: Body, terms: Terms, person: str) -> Finding | None:
    seat = seat_in(tx, body, terms, person)
    if isinstance(seat, Finding) and seat.code in STRANGERS:
        return not_met(terms, "nobody-to-stand-in-for", "membership")
    return seat if isinstance(seat, Finding) else None


def _find_body(tx: Transaction, query: ActingQuery) -> Body | None:
    person = query.act.person
    named = tx.body(query.body) if query.body else tx.body_by_key(query.key) if query.key else None
    if named is not None or query.body:
        return named if named and can_see_in_body(tx, Shown.PEOPLE, named.id, person, query.channel) else None
    channel_body = tx.body_in_channel(query.channel) if query.channel else None
    own = {body for body, _ in tx.seats_of(person)} | {mandate.body for mandate in tx.mandates_of(person)}
    own = own or {body for body, _ in tx.offices_of(person)}
    return channel_body or next((body for body in tx.bodies() if body.id in own), None)


def _build_line(tx: Transaction, mandate: Mandate, *, back: bool = False) -> MandateLine:
    covered_meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
    meeting = find_current_meeting(tx, mandate.body) if back and mandate.kind is MandateKind.ALTERNATE else None
    present = tx.present_seats(meeting) if meeting else {}
    return MandateLine(
        mandate=mandate,
        held_at=covered_meeting.held_at if covered_meeting else None,
        is_away_now=mandate.state is OfferState.ACCEPTED and bool(mandate.begins_at) and is_in_force(mandate, tx.now()),
        returning=present.get(mandate.seat) == mandate.person,
        has_votes=mandate.meeting is not None and has_lodged_votes(tx, mandate),
    )


def _list_proxy_holders(
    tx: Transaction, terms: Terms, sitting: tuple[tuple[str, str | None], ...], person: str
) -> tuple[Carrier, ...]:
    """Return the other voting members, once each, with their Slack names."""
    voting = [(seat, holder) for seat, holder in sitting if holder not in {None, person} and terms.seat(seat).votes]
    users = tx.people([holder for _, holder in voting if holder is not None])
    by_person: dict[str, Carrier] = {}
    for seat, holder in voting:
        if holder is not None and holder not in by_person:
            name = users[holder].name if holder in users else holder
            by_person[holder] = Carrier(person=holder, name=name, seat=terms.seat(seat).shown_title)
    return tuple(by_person.values())
