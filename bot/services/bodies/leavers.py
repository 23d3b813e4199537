"""End the deputies and proxies that someone gave or held, when they leave a role or their Slack account is closed."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime

from bot.rules.facts.record import Channel
from bot.services.alternates.applied_mandates import LIMIT, call_named_deputies
from bot.services.alternates.cover_answers import record_ending
from bot.services.alternates.cover_choices import record_choice
from bot.services.alternates.mandate_messages import refresh_mandate_messages, tell_mandate
from bot.services.alternates.offers import end_choices_of, end_nomination, end_proxy
from bot.services.alternates.vote_stand_ins import end_leavers_stand_in
from bot.services.common.cover import HOLDER_LEFT, MEMBER_LEFT, is_current, list_meeting_cover
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.messages import notify
from bot.services.people.held_meetings import list_held
from bot.services.people.moves import find_seat
from storage.facts import (
    Appointment,
    AppointmentState,
    Body,
    Decision,
    DecisionState,
    Mandate,
    MandateKind,
    OfferState,
    PlaceKind,
    SittingState,
)
from storage.facts.absences import CoverAnswer
from storage.message_keys import make_key
from storage.transaction import Transaction


def end_leavers_cover(tx: Transaction, post: Appointment, left_at: datetime | None = None) -> None:
    """End the cover that goes with a role. Call this while the person still has its seat.

    Someone who keeps another role in the body goes on deputising. `left_at` is given if the role ended before now.
    """
    others = (other for other in tx.appointments(post.body) if other.person == post.person and other.id != post.id)
    is_staying = any(other.state is AppointmentState.CURRENT for other in others)
    seats = {post.place} if post.kind is PlaceKind.SEAT else set()
    if left_at is not None:
        _end_missed_cover(tx, post, seats, left_at, as_deputy=not is_staying)
    _end_cover(tx, post.body, post.person, seats, as_deputy=not is_staying)


def end_closed_accounts_cover(tx: Transaction, person: str) -> None:
    """End all the cover that someone gave or held, in every body."""
    own = tx.seats_of(person)
    bodies = {body for body, _ in own} | {mandate.body for mandate in tx.mandates_of(person)}
    for body in sorted(bodies | {nomination.body for nomination in tx.open_nominations_of(person)}):
        _end_cover(tx, body, person, {seat for held_in, seat in own if held_in == body}, as_deputy=True)


def end_earlier_cover(tx: Transaction, post: Appointment) -> None:
    """Stop a reappointment from reviving cover that a release before 0.3.0 left in place."""
    _end_mandates(tx, post.body, post.person, {post.place}, as_deputy=False)


def _end_cover(tx: Transaction, body: str, person: str, seats: set[str], *, as_deputy: bool) -> None:
    tx.lock_mandates(body)
    _end_mandates(tx, body, person, seats, as_deputy=as_deputy)
    for decision in lock_open_votes(tx, body):
        voters = {elector.seat: elector.person for elector in tx.electorate(decision.id)}
        own = {find_seat(tx, body, voters, seat, person) for seat in seats}
        _end_proxies(tx, decision, person, own)
        _end_nominations(tx, decision, person, own, as_deputy=as_deputy)
        end_leavers_stand_in(tx, decision, own)
        call_named_deputies(tx, decision)


def _end_mandates(tx: Transaction, body_id: str, person: str, seats: set[str], *, as_deputy: bool) -> None:
    for mandate in tx.mandates_of(person):
        body = tx.body(body_id) if mandate.body == body_id else None
        if body is None or not is_current(tx, replace(mandate, state=OfferState.ACCEPTED)):
            continue
        if why := _find_reason(mandate, person, seats, as_deputy=as_deputy):
            _end_mandate(tx, body, mandate, why, tx.now())


def _end_missed_cover(
    tx: Transaction, post: Appointment, seats: set[str], left_at: datetime, *, as_deputy: bool
) -> None:
    """End the cover for meetings that were held after someone left, and have yet to be written up."""
    recorded = {meeting.id for meeting in list_held(tx, post.body)}
    missed = [
        meeting
        for meeting, state in tx.unfinished_meetings(post.body)
        if state is SittingState.CALLED and meeting.id not in recorded and left_at <= meeting.held_at < tx.now()
    ]
    if not missed or (body := tx.body(post.body)) is None:
        return
    tx.lock_mandates(body.id)
    for meeting in missed:
        for mandate in list_meeting_cover(tx, meeting):
            if why := _find_reason(mandate, post.person, seats, as_deputy=as_deputy):
                # Cover for a period may have been used on a vote since, and that vote stands.
                at = max(left_at, mandate.answered_at or left_at) if mandate.meeting else tx.now()
                _end_mandate(tx, body, mandate, why, at)


def _find_reason(mandate: Mandate, person: str, seats: set[str], *, as_deputy: bool) -> str:
    """Return why cover ends when a person leaves these seats, or "" if it continues."""
    if mandate.given_by == person and mandate.seat in seats:
        return MEMBER_LEFT
    goes_with_role = mandate.holder in seats if mandate.kind is MandateKind.PROXY else as_deputy
    return HOLDER_LEFT if mandate.person == person and goes_with_role else ""


def _end_mandate(tx: Transaction, body: Body, mandate: Mandate, why: str, at: datetime) -> None:
    """End cover and tell the other person."""
    is_accepted = mandate.state is OfferState.ACCEPTED
    tx.update_mandate(mandate.id, state=OfferState.ENDED, ended_at=at, why=why)
    tx.log(body.id, f"slack:{mandate.kind.value}:ended", {"mandate": mandate.id, "of_seat": mandate.seat, "why": why})
    ended = replace(mandate, state=OfferState.ENDED, ended_at=at, why=why)
    if is_accepted or why == HOLDER_LEFT:  # Otherwise the request itself says that it has ended.
        other = mandate.person if why == MEMBER_LEFT else mandate.given_by
        tell_mandate(tx, "mandate-ended", body, ended, other, why=why, was=mandate.state.value)
    if why == HOLDER_LEFT:
        record_ending(tx, mandate, is_refusal=False)
    refresh_mandate_messages(tx, body, ended)
    for kind, person in (("mandate-offer", mandate.person), ("mandate-answered", mandate.given_by)):
        if tx.parcel(make_key(kind, mandate.id, person)) is not None:
            tell_mandate(tx, kind, body, ended, person, anew=True)


def lock_open_votes(tx: Transaction, body: str) -> Iterator[Decision]:
    """Yield the open votes between meetings. At a meeting, attendance decides who votes."""
    listed = tx.decisions(body, DecisionState.OPEN, limit=LIMIT)
    for ident in sorted(vote.id for vote in listed if vote.channel is not Channel.MEETING):
        decision = tx.lock_decision(ident, exclusive=True)
        if decision is not None and decision.state is DecisionState.OPEN:
            yield decision


def _end_proxies(tx: Transaction, decision: Decision, person: str, seats: set[str]) -> None:
    """End the proxies that still need something from their holder. An instruction or a cast vote stands."""
    if seats:
        end_choices_of(tx, decision, person, HOLDER_LEFT)
    cast = {vote.proxy for vote in tx.proxy_votes(decision.id)}
    for proxy in tx.proxies(decision.id):
        is_uncast = proxy.state in LIVE_OFFER_STATES and proxy.instruction is None and proxy.id not in cast
        if is_uncast and proxy.lodged_by == person and proxy.grantor in seats:
            end_proxy(tx, decision, proxy, MEMBER_LEFT)


def _end_nominations(tx: Transaction, decision: Decision, person: str, seats: set[str], *, as_deputy: bool) -> None:
    """End the deputies on one vote. A vote that is cast stands, and a member who loses their deputy is asked again."""
    for nomination in tx.nominations(decision=decision.id):
        is_given = nomination.nominated_by == person and nomination.seat in seats
        if nomination.state not in LIVE_OFFER_STATES or not (is_given or (as_deputy and nomination.person == person)):
            continue
        end_nomination(tx, decision, nomination, MEMBER_LEFT if is_given else HOLDER_LEFT)
        if not is_given and tx.live_ballot(decision.id, nomination.seat) is None:
            data = {"nomination": nomination.id, "why": HOLDER_LEFT, "seat": nomination.seat}
            notify(tx, "alternate-ended", decision, nomination.nominated_by, nomination.id, data=data)
            record_choice(tx, decision.body, nomination.nominated_by, decision.id, CoverAnswer.DECLINED, deputy=person)
