"""Who acts for whom in a body, for how long, and what one has given or been given oneself; writes nothing."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.services.alternates.candidates import People, candidates
from bot.services.alternates.mandate_spans import MeetingLine, meetings_ahead
from bot.services.alternates.mandates import seat_in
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
"""What a vote on one decision is refused with, to somebody without a seat."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ActingQuery:
    """Who acts for whom in `body`, in that with the `key` or in `channel`, or in the first of one's own bodies."""

    act: Act
    channel: str = ""
    body: str = ""
    key: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MandateLine:
    """One mandate that lasts. `held_at`: when its meeting is; `returning`: the member may ask to sit again now.

    `own`: whoever asks gave it, and may be told how it votes; whoever has the seat since may not.
    """

    mandate: Mandate
    held_at: datetime | None
    returning: bool = False
    own: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Carrier:
    """A member who could carry a proxy."""

    person: str
    name: str
    seat: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ActingBrief:
    """`named`: accepted alternates of all seats; `given` and `held`: those of whoever asks, answered or not."""

    body: Body
    terms: Terms
    sitting: tuple[tuple[str, str | None], ...]
    """(seat, person) in the order of the terms."""
    named: tuple[MandateLine, ...]
    given: tuple[MandateLine, ...]
    held: tuple[MandateLine, ...]
    seats: tuple[str, ...]
    """In which whoever asks sits."""
    carriers: tuple[Carrier, ...]
    meetings: tuple[MeetingLine, ...]
    barred: Finding | None = None
    """Why whoever asks has no seat to name anybody for, or to give a proxy of."""
    people: People = ()
    """Who could act in the seat of whoever asks."""
    members: People = ()
    """The other members, one of whom could take the chair for it at one meeting."""
    names: Mapping[str, str] = field(default_factory=dict)
    """Of those whom the mandates of whoever asks are about."""


def acting_in(tx: Transaction, query: ActingQuery) -> ActingBrief | None:
    """Who acts for whom, as whoever asks may see it: proxies only to those whom they concern. None: no such body."""
    body = _asked(tx, query)
    if body is None:
        return None
    terms, person, now = tx.terms(body.terms), query.act.person, tx.now()
    holders, barred = tx.holders(body.id), _barred(tx, body, terms, person)
    sitting = tuple((seat.id, holders.get(seat.id)) for seat in terms.seats)
    mandates = [mandate for mandate in tx.mandates(body.id) if mandate.ends_at is None or now < mandate.ends_at]
    mine = {seat for seat, holder in sitting if holder == person}
    given = [m for m in mandates if person == m.given_by or m.seat in mine]
    held = [m for m in mandates if m.person == person]
    concerned = tx.people([who for m in (*given, *held) for who in (m.person, m.given_by)])
    others = tx.people([holder for _, holder in sitting if holder not in {None, person}])
    return ActingBrief(
        body=body,
        terms=terms,
        sitting=sitting,
        named=tuple(
            _line(tx, m) for m in mandates if m.kind is MandateKind.ALTERNATE and m.state is OfferState.ACCEPTED
        ),
        given=tuple(replace(_line(tx, m, back=m.seat in mine), own=m.given_by == person) for m in given),
        held=tuple(_line(tx, m) for m in held),
        seats=tuple(seat for seat, holder in sitting if holder == person),
        carriers=_carriers(tx, terms, sitting, person),
        meetings=meetings_ahead(tx, body, terms, now),
        barred=barred,
        people=() if barred is not None or not mine else candidates(tx, body.id, min(mine)),
        members=tuple((who, known.name) for who, known in others.items()),
        names={who: known.name for who, known in concerned.items()},
    )


def _barred(tx: Transaction, body: Body, terms: Terms, person: str) -> Finding | None:
    seat = seat_in(tx, body, terms, person)
    if isinstance(seat, Finding) and seat.code in STRANGERS:
        return not_met(terms, "nobody-to-stand-in-for", "membership")
    return seat if isinstance(seat, Finding) else None


def _asked(tx: Transaction, query: ActingQuery) -> Body | None:
    person = query.act.person
    named = tx.body(query.body) if query.body else tx.body_by_key(query.key) if query.key else None
    if named is not None or query.body:
        return named if named and can_see_in_body(tx, Shown.PEOPLE, named.id, person, query.channel) else None
    here = tx.body_in_channel(query.channel) if query.channel else None
    own = {body for body, _ in tx.seats_of(person)} | {mandate.body for mandate in tx.mandates_of(person)}
    return here or next((body for body in tx.bodies() if body.id in own), None)


def _line(tx: Transaction, mandate: Mandate, *, back: bool = False) -> MandateLine:
    held = tx.meeting(mandate.meeting) if mandate.meeting else None
    meeting = tx.sitting_now(mandate.body) if back and mandate.kind is MandateKind.ALTERNATE else None
    there = tx.present_seats(meeting) if meeting else {}
    return MandateLine(
        mandate=mandate,
        held_at=held.held_at if held else None,
        returning=there.get(mandate.seat) == mandate.person,
    )


def _carriers(
    tx: Transaction, terms: Terms, sitting: tuple[tuple[str, str | None], ...], person: str
) -> tuple[Carrier, ...]:
    """Every other member in a voting seat, once, by the name that Slack knows."""
    voting = [(seat, holder) for seat, holder in sitting if holder not in {None, person} and terms.seat(seat).votes]
    known = tx.people([holder for _, holder in voting if holder is not None])
    found: dict[str, Carrier] = {}
    for seat, holder in voting:
        if holder is not None and holder not in found:
            name = known[holder].name if holder in known else holder
            found[holder] = Carrier(person=holder, name=name, seat=terms.seat(seat).title)
    return tuple(found.values())
