"""Whoever acts for a member for some time has a part in each decision of that time, also in what was open before."""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.votes import find_barring_seat, may_give_proxy
from bot.rules.facts.record import Channel
from bot.services.alternates.offers import nominations_for, proxies_of
from bot.services.common.looking import LIVE_OFFER_STATES, MEETING_LENGTH
from bot.services.common.messages import notify, refresh_card
from bot.services.interests.suggestions import suggest_to_alternate
from bot.services.people.at_meeting import lasts
from bot.services.people.on_decision import get_seat_holders
from bot.services.people.recusals import Recusals, recusals_on
from storage.facts import Act, DecisionState, LodgedProxy, Mandate, MandateKind, Nomination, OfferState, PersonKind

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction

LIMIT = 200
"""The open decisions of a body that are looked through."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BeginMandates:
    """`body`: its id."""

    act: Act
    body: str


def carry_over(tx: Transaction, decision: Decision, meeting: str | None = None) -> None:
    """Give a decision its nominations and proxies from the mandates that last at its opening.

    To be called once with the opening, and once more with the `meeting` to which it is put, if it is. They last
    until the decision closes, the mandate is ended or, between meetings, its period is over.
    """
    if tx.terms_on(decision).channels[decision.channel].alone:
        return
    tx.lock_mandates(decision.body)
    sitting = {elector.seat: elector.person for elector in tx.electorate(decision.id)}
    lasting = [one for one in tx.mandates(decision.body) if lasts(one, decision.opened_at, meeting)]
    _carry(tx, decision, sitting, lasting, decision.opened_at)


def join_open_votes(tx: Transaction, body: str) -> None:
    """Let those who act for a member now vote on what is open already, unless somebody has voted for the seat.

    On what is put to a meeting those vote who are there. The body's mandates are locked.
    """
    now = tx.now()
    lasting = [one for one in tx.mandates(body) if one.state is OfferState.ACCEPTED and lasts(one, now, None)]
    if not lasting:
        return
    listed = tx.decisions(body=body, state=DecisionState.OPEN, limit=LIMIT)
    for ident in sorted(one.id for one in listed if one.channel is not Channel.MEETING):
        _join(tx, ident, lasting)


def _join(tx: Transaction, ident: str, lasting: list[Mandate]) -> None:
    decision = tx.lock_decision(ident, exclusive=True)
    now = tx.now()
    if decision is None or decision.state is not DecisionState.OPEN or (decision.closes_at or now) <= now:
        return
    sitting = get_seat_holders(tx, decision, tx.electorate(ident))
    carried = _carry(tx, decision, sitting, [one for one in lasting if _wanted(tx, decision, one)], now)
    for one in carried:
        if one.kind is MandateKind.ALTERNATE:
            suggest_to_alternate(tx, decision, one.person, now)
    if carried:
        refresh_card(tx, decision)


def restore_mandates(tx: Transaction, decision: Decision, earlier: Recusals) -> None:
    """Apply again each deputy and proxy that the `earlier` rulings stopped and the present ones allow.

    At a meeting this covers only proxies, because attendance decides who deputises there.
    """
    ruled = recusals_on(tx, decision.id)
    if ruled == earlier or tx.terms_on(decision).channels[decision.channel].alone:
        return
    tabled, now = tx.tabled(decision.id), tx.now()
    meeting = tabled.meeting if tabled else None
    freed = [
        mandate
        for mandate in tx.mandates(decision.body)
        if _is_barred(mandate, earlier) and (tabled is None or mandate.kind is MandateKind.PROXY)
        if ((tabled and lasts(mandate, decision.opened_at, meeting)) or lasts(mandate, now, meeting))
        and _wanted(tx, decision, mandate)
    ]
    if freed:
        holders = get_seat_holders(tx, decision, tx.electorate(decision.id))
        _carry(tx, decision, holders, freed, now, renewable=_list_ended_by_rulings(tx, decision))


def _list_ended_by_rulings(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Return the IDs of the nominations and proxies that a ruling ended. Only the audit log keeps the reason."""
    events = (
        (key, json.loads(event.bytes)["data"])
        for kind, key in (("alternate", "nomination"), ("proxy", "proxy"))
        for event in tx.entries_of(decision.body, f"slack:{kind}:ended")
    )
    return frozenset(data[key] for key, data in events if data.get("why") in ("recused", "holder-recused"))


def begin_mandates(tx: Transaction, command: BeginMandates) -> bool:
    """The first day of a period has come: whoever acts from it on may vote on what is open."""
    tx.lock_mandates(command.body)
    join_open_votes(tx, command.body)
    return True


def begun_since(tx: Transaction, body: str, since: datetime | None, now: datetime) -> bool:
    """Whether a period in which somebody acts for a member has begun or ended since the last look."""
    begun = (one for one in beginnings(tx, body) if one <= now)
    return any(since is None or since < one for one in begun)


def beginnings(tx: Transaction, body: str) -> tuple[datetime, ...]:
    """Return when each accepted period of cover begins and ends, and when each unanswered request lapses."""
    moments: list[datetime | None] = []
    for mandate in tx.mandates(body):
        if mandate.state is OfferState.ACCEPTED:
            moments += [mandate.begins_at, mandate.ends_at]
        else:
            meeting = tx.meeting(mandate.meeting) if mandate.meeting else None
            moments.append(meeting.held_at + MEETING_LENGTH if meeting else mandate.ends_at)
    return tuple(filter(None, moments))


def _wanted(tx: Transaction, decision: Decision, mandate: Mandate) -> bool:
    """Whether the seat still lacks a vote that this person could cast or carry."""
    seat, person = mandate.seat, mandate.person
    if any(tx.live_ballots_for(decision.id, seat, mandate.given_by)):
        return False
    ruled = recusals_on(tx, decision.id)
    if mandate.kind is MandateKind.ALTERNATE:
        rules = any(one.seat == seat and one.asked == person for one in tx.conflicts(decision.id))
        return not rules and seat not in ruled.barred({seat: person}, acting=True)
    holder = mandate.holder or ""
    if {seat, holder} & ruled.barred({seat: mandate.given_by, holder: person}) or proxies_of(tx, decision, holder):
        return False
    if any(one.mandate is None and one.state is OfferState.ACCEPTED for one in nominations_for(tx, decision, seat)):
        return False
    return all(one.holder != seat or one.state not in LIVE_OFFER_STATES for one in tx.proxies(decision.id))


def _carry(
    tx: Transaction,
    decision: Decision,
    sitting: Mapping[str, str | None],
    lasting: Iterable[Mandate],
    at: datetime,
    *,
    renewable: frozenset[str] = frozenset(),
) -> list[Mandate]:
    """Apply mandates to a decision from the moment `at`, and return those that took effect.

    A mandate is applied once, unless the ID of its earlier nomination or proxy is in `renewable`.
    """
    applied: tuple[Nomination | LodgedProxy, ...] = (*tx.nominations(decision=decision.id), *tx.proxies(decision.id))
    there = {offer.mandate for offer in applied if offer.id not in renewable}
    ruled = recusals_on(tx, decision.id)
    wanted = [
        one
        for one in lasting
        if one.state is OfferState.ACCEPTED and one.id not in there and sitting.get(one.seat) == one.given_by
        if not _is_barred(one, ruled)
    ]
    carried = _alternates(tx, decision, sitting, [m for m in wanted if m.kind is MandateKind.ALTERNATE], at)
    proxies = [m for m in wanted if m.kind is MandateKind.PROXY]
    carried += _proxies(tx, decision, tx.terms_on(decision), proxies, at)
    if carried:
        data = {"mandates": [mandate.id for mandate in carried]}
        tx.log(decision.body, "slack:mandates:carried", data, decision=decision.id)
    return carried


def _is_barred(mandate: Mandate, ruled: Recusals) -> bool:
    """Whether a ruling stops this deputy or proxy. A proxy with an instruction does not depend on its holder."""
    if mandate.kind is MandateKind.ALTERNATE:
        return mandate.seat in ruled.barred({mandate.seat: mandate.person}, acting=True)
    chooses = mandate.instruction is None and mandate.person in ruled.people
    return chooses or mandate.seat in ruled.barred({mandate.seat: mandate.given_by})


def _alternates(
    tx: Transaction, decision: Decision, sitting: Mapping[str, str | None], lasting: list[Mandate], at: datetime
) -> list[Mandate]:
    """In the order in which they are asked; nobody in two seats, nor twice in one."""
    asked = {n.person for n in tx.nominations(decision=decision.id) if n.state in LIVE_OFFER_STATES}
    taken: dict[str, str] = {}
    carried = []
    for mandate in sorted(lasting, key=lambda one: one.rank):
        known = tx.person(mandate.person)
        if known is None or known.kind is not PersonKind.MEMBER or mandate.person in asked:
            continue
        own_seats = (seat for seat, holder in sitting.items() if holder == mandate.person)
        if find_barring_seat(tx.terms_on(decision), own_seats, mandate.seat) is not None:
            continue
        if taken.setdefault(mandate.person, mandate.seat) != mandate.seat:
            continue
        nomination = Nomination(
            team=decision.team,
            id=tx.new_id(),
            body=decision.body,
            decision=decision.id,
            seat=mandate.seat,
            person=mandate.person,
            nominated_by=mandate.given_by,
            nominated_at=at,
            state=OfferState.ACCEPTED,
            answered_at=mandate.answered_at,
            mandate=mandate.id,
            authority=mandate.authority,
            standing=mandate.meeting is None and mandate.ends_at is None,
        )
        tx.add_nomination(nomination)
        if is_asked_to_vote(decision, nomination):
            data = {"nomination": nomination.id, "accepted": True}
            notify(tx, "alternate-answered", decision, nomination.person, nomination.id, data=data)
        carried.append(mandate)
    return carried


def is_asked_to_vote(decision: Decision, nomination: Nomination) -> bool:
    """Return whether a deputy gets the vote with its buttons when their nomination is applied to a decision.

    A standing deputy is asked at a meeting only once they are marked as present.
    """
    return nomination.authority is not False and not (nomination.standing and decision.channel is Channel.MEETING)


def _proxies(tx: Transaction, decision: Decision, terms: Terms, lasting: list[Mandate], at: datetime) -> list[Mandate]:
    """One a seat, and to each holder as many as the terms allow, in the order in which they were given."""
    carried: list[Mandate] = []
    for mandate in sorted(lasting, key=lambda one: (one.given_at, one.id)):
        holder, given = mandate.holder or "", [one for one in tx.proxies(decision.id) if one.state in LIVE_OFFER_STATES]
        has = sum(proxy.holder == holder for proxy in given)
        in_order = may_give_proxy(terms, by=mandate.seat, holder=holder, holder_has=has)
        gave = any(proxy.grantor == mandate.seat for proxy in given)
        if not in_order.met or gave or holder not in tx.elector_seats(decision.id, mandate.person):
            continue
        proxy = LodgedProxy(
            team=decision.team,
            id=tx.new_id(),
            decision=decision.id,
            grantor=mandate.seat,
            holder=holder,
            holder_person=mandate.person,
            instruction=mandate.instruction,
            lodged_by=mandate.given_by,
            lodged_at=at,
            state=OfferState.ACCEPTED,
            answered_at=mandate.answered_at,
            mandate=mandate.id,
        )
        tx.add_proxy(proxy)
        if proxy.instruction is None:
            notify(tx, "proxy-ballot", decision, proxy.holder_person, proxy.id, data={"proxy": proxy.id})
        carried.append(mandate)
    return carried
