"""One's own page: what one is and has in each body, and what waits."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.rules.terms.interests import NOTHING
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.duties.lists import duties_at_home
from bot.services.people.in_body import acting_in, bodies_for, bodies_of, members
from bot.services.read_models.decision import RegisterLine
from bot.services.read_models.register import LIMIT, may_open_in, register_lines
from storage.facts import Act, DecisionState, InterestEnd, MandateKind, OfferState

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.rules.facts.record import Choice
    from bot.rules.terms.parts import Terms
    from bot.services.duties.duty import Duty
    from bot.services.duties.lists import DutyLine
    from storage.facts import Body, Person
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeBrief:
    """A reader's own page: what is to be done, the decisions of the reader's bodies; `opens_in`: where to open one."""

    person: Person | None
    open: tuple[RegisterLine, ...]
    recent: tuple[RegisterLine, ...]
    bodies: tuple[Body, ...]
    """In which the reader is a member, officer or attendee, or a deputy for more than one decision."""
    places: tuple[HomePlace, ...] = ()
    duties: tuple[DutyLine, ...] = ()
    opens_in: str = ""

    @property
    def waits(self) -> tuple[Duty, ...]:
        """What somebody waits for already; the other duties have a day of their own, which is near or past."""
        return tuple(line.owed for line in self.duties if line.owed.since is not None)


HOME_LIMIT = 10


@dataclass(frozen=True, slots=True, kw_only=True)
class HomeQuery:
    act: Act


ACCEPTED = OfferState.ACCEPTED


@dataclass(frozen=True, slots=True, kw_only=True)
class Instructed:
    """How the reader's own proxy votes on an open decision; told to nobody else."""

    ref: str
    proxy: str
    choice: Choice | None
    """None: as its holder chooses."""
    accepted: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class HomePlace:
    """One body as its member sees it. Seats are ids of the terms, people ids of the workspace."""

    body: Body
    terms: Terms
    seats: tuple[str, ...]
    attends_as: str
    """The place in attendance; "": none."""
    offices: tuple[str, ...]
    alternates: tuple[str, ...]
    """Who acts for the reader now."""
    acting_for: tuple[str, ...]
    proxies_given: tuple[str, ...]
    """Who carries the reader's proxies now."""
    proxies_held: tuple[str, ...]
    """The seats whose proxies the reader carries now."""
    declared: int | None
    """Standing interests; 0: nothing to declare; None: not asked, or not answered yet."""
    next_meeting: datetime | None
    instructed: tuple[Instructed, ...] = ()


def places_of(tx: Transaction, person: str, now: datetime) -> tuple[HomePlace, ...]:
    """Every body to which somebody belongs, with what they are and have in it; by the body's key."""
    return tuple(_place(tx, body, person, now) for body in bodies_for(tx, person))


def _place(tx: Transaction, body: Body, person: str, now: datetime) -> HomePlace:
    seats = members(tx, body).get(person, ())
    acting = acting_in(tx, body)
    running = [one for one in tx.unsettled(body.id) if one.state is DecisionState.OPEN]
    lodged = [(decision.ref, proxy) for decision in running for proxy in tx.proxies(decision.id)]
    proxies = (*_for_a_time(tx, body, now), *((p.grantor, p.holder_person) for _, p in lodged if p.state is ACCEPTED))
    return HomePlace(
        body=body,
        terms=tx.terms(body.terms),
        seats=seats,
        attends_as=next((place for place, who in tx.attendees(body.id).items() if who == person), ""),
        offices=tuple(office for one, office in tx.offices_of(person) if one == body.id),
        alternates=tuple(who for who, places in acting.items() if set(places) & set(seats)),
        acting_for=acting.get(person, ()),
        proxies_given=tuple(dict.fromkeys(holder for seat, holder in proxies if seat in seats)),
        proxies_held=tuple(dict.fromkeys(seat for seat, holder in proxies if holder == person)),
        declared=_declared(tx, body, person),
        next_meeting=next((meeting.held_at for meeting in tx.meetings(body.id, after=now)), None),
        instructed=tuple(
            Instructed(ref=ref, proxy=one.id, choice=one.instruction, accepted=one.state is ACCEPTED)
            for ref, one in lodged
            if one.lodged_by == person and one.state in LIVE_OFFER_STATES
        ),
    )


def _for_a_time(tx: Transaction, body: Body, now: datetime) -> Iterator[tuple[str, str]]:
    """(seat, holder) of every accepted proxy for some time."""
    for mandate in tx.mandates(body.id, MandateKind.PROXY):
        if mandate.state is OfferState.ACCEPTED and (mandate.ends_at is None or mandate.ends_at > now):
            yield mandate.seat, mandate.person


def _declared(tx: Transaction, body: Body, person: str) -> int | None:
    standing = [one for one in tx.interests(body.id) if one.person == person and one.ended is InterestEnd.STANDS]
    return sum(one.kind != NOTHING for one in standing) if standing else None


def home_of(tx: Transaction, query: HomeQuery) -> HomeBrief:
    """What waits for whoever asks, and the decisions of that person's bodies."""
    person, now = query.act.person, tx.now()
    duties = duties_at_home(tx, person, now)
    bodies = bodies_of(tx, person)
    return HomeBrief(
        person=tx.person(person),
        places=places_of(tx, person, now),
        duties=duties,
        open=register_lines(tx, bodies, DecisionState.OPEN, LIMIT),
        recent=register_lines(tx, bodies, DecisionState.CLOSED, HOME_LIMIT),
        bodies=bodies,
        opens_in=next((one.id for one in bodies if may_open_in(tx, one, person, Channel.REMOTE).met), ""),
    )
