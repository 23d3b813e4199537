"""The read model of who deputises for whom in a body, and of the reader's own mandates."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.alternates.candidates import People, candidates
from bot.services.alternates.mandate_spans import MeetingLine, meetings_ahead
from bot.services.alternates.mandates import seat_in
from bot.services.common.cover import list_current_cover
from bot.services.common.looking import can_see_in_body
from bot.services.common.permissions import not_met
from bot.services.common.visibility import Shown
from storage.facts import Act, MandateKind, OfferState

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Mandate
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
    """The reader's seats."""
    carriers: tuple[Carrier, ...]
    meetings: tuple[MeetingLine, ...]
    barred: Finding | None = None
    """Why the reader cannot name an alternate or give a proxy, if they have no seat."""
    people: People = ()
    """The people who could deputise for the reader."""
    members: People = ()
    """The other members, any of whom could take the chair for one meeting."""
    names: Mapping[str, str] = field(default_factory=dict)
    """The names of the people in the reader's own mandates, by ID."""


def acting_in(tx: Transaction, query: ActingQuery) -> ActingBrief | None:
    """Return who deputises for whom in a body, or None if there is no such body.

    The reader sees only the proxies that concern them.
    """
    body = _find_body(tx, query)
    if body is None:
        return None
    terms, person, now = tx.terms(body.terms), query.act.person, tx.now()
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
        seats=tuple(seat for seat, holder in sitting if holder == person),
        carriers=_list_proxy_holders(tx, terms, sitting, person),
        meetings=meetings_ahead(tx, body, terms, now),
        barred=barred,
        people=() if barred is not None or not own_seats else candidates(tx, body.id, min(own_seats)),
        members=tuple((who, user.name) for who, user in others.items()),
        names={who: user.name for who, user in concerned.items()},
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
    return channel_body or next((body for body in tx.bodies() if body.id in own), None)


def _build_line(tx: Transaction, mandate: Mandate, *, back: bool = False) -> MandateLine:
    covered_meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
    meeting = tx.sitting_now(mandate.body) if back and mandate.kind is MandateKind.ALTERNATE else None
    present = tx.present_seats(meeting) if meeting else {}
    return MandateLine(
        mandate=mandate,
        held_at=covered_meeting.held_at if covered_meeting else None,
        returning=present.get(mandate.seat) == mandate.person,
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
            by_person[holder] = Carrier(person=holder, name=name, seat=terms.seat(seat).title)
    return tuple(by_person.values())
