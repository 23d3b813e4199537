"""End a mandate and what it gave on open votes, and tell both people."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Channel
from bot.services.alternates.applied_mandates import LIMIT, join_open_votes
from bot.services.alternates.ending_absences import mark_cover_ended
from bot.services.alternates.mandate_messages import refresh_mandate_messages, tell_mandate
from bot.services.alternates.offers import end_nomination, end_proxy
from bot.services.common.cover import (
    ENDED_ON_REQUEST,
    NOT_NEEDED,
    RENEWED,
    WITHDRAWN,
    is_in_force,
    list_current_cover,
    list_register,
)
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.people.on_decision import is_meeting_over
from bot.services.people.recusals import recusals_on
from bot.services.people.ruling_requests import forward_body_requests
from storage.facts import DecisionState, Mandate, MandateKind, OfferState
from storage.message_keys import make_key

if TYPE_CHECKING:
    from storage.facts import Body, Decision, Nomination
    from storage.transaction import Transaction


def list_ending_with(tx: Transaction, mandate: Mandate) -> list[Mandate]:
    """Return a mandate and, if it names a deputy, the cover that they hold only because they were named."""
    cover = list_current_cover(tx, mandate.body) if mandate.only_when_away else []
    return [mandate, *(m for m in cover if m.presumed and (m.seat, m.person) == (mandate.seat, mandate.person))]


def end(
    tx: Transaction,
    body: Body,
    mandate: Mandate,
    why: str,
    *,
    leaves_gap: bool = False,
    keeps_votes: bool = False,
    is_still_away: bool = False,
) -> None:
    """End a mandate and the nominations and proxies that it gave on open decisions, and notify both people."""
    end_for_later(tx, body, mandate, why, leaves_gap=leaves_gap, keeps_votes=keeps_votes, is_still_away=is_still_away)
    end_on_open_votes(tx, mandate, why, keeps_votes=keeps_votes)


def end_on_open_votes(tx: Transaction, mandate: Mandate, why: str, *, keeps_votes: bool = False) -> None:
    """End what a mandate gave on open decisions. With `keeps_votes`, a free proxy that was cast still counts."""
    listed = tx.decisions(body=mandate.body, state=DecisionState.OPEN, limit=LIMIT)
    for decision_id in sorted(decision.id for decision in listed):
        decision = tx.lock_decision(decision_id, exclusive=True)
        if decision is not None and decision.state is DecisionState.OPEN and not is_meeting_over(tx, decision):
            _end_on_decision(tx, decision, mandate, why, keeps_votes=keeps_votes)
    if why in (ENDED_ON_REQUEST, WITHDRAWN, NOT_NEEDED) and mandate.is_for_absence:
        forward_body_requests(tx, mandate.body)
        if list_register(tx, mandate.body, mandate.seat):  # A ruling may still let the named deputy vote.
            join_open_votes(tx, mandate.body)


def end_for_later(
    tx: Transaction,
    body: Body,
    mandate: Mandate,
    why: str,
    *,
    leaves_gap: bool = False,
    keeps_votes: bool = False,
    is_still_away: bool = False,
) -> None:
    """End a mandate for future decisions only, and notify both people.

    `leaves_gap` means that its replacement covers only part of its period. `is_still_away` tells a member who ended
    it that their absence continues.
    """
    now = tx.now()
    tx.update_mandate(mandate.id, state=OfferState.ENDED, ended_at=now, why=why)
    ended = replace(mandate, state=OfferState.ENDED, ended_at=now, why=why)
    data = {"mandate": mandate.id, "of_seat": mandate.seat, "why": why}
    tx.log(body.id, f"slack:{mandate.kind.value}:ended", data)
    recipients = {mandate.person, mandate.given_by, tx.act.person} - {""}
    if why == "replaced":  # The new holder ended it by accepting, and needs no news of that.
        recipients = {mandate.person, mandate.given_by} - {""}
    if why == NOT_NEEDED:  # The member's own messages are updated, or say who covers instead.
        recipients = {mandate.person}
    if why == RENEWED and not leaves_gap:  # The same person still holds it.
        recipients = set()
    if mandate.state is OfferState.OFFERED:  # The request itself, and the member's copy, will say that it has ended.
        has_copy = tx.posted_at(make_key("cover-requested", mandate.id, tx.act.person)) is not None
        recipients -= {mandate.person, tx.act.person if has_copy else ""}
    for person in sorted(recipients):
        tell_mandate(
            tx,
            "mandate-ended",
            body,
            ended,
            person,
            why=why,
            was=mandate.state.value,
            leaves_gap=leaves_gap,
            by=tx.act.person,
            keeps_votes=keeps_votes,
            is_still_away=is_still_away,
        )
    refresh_mandate_messages(tx, body, ended)
    tell_mandate(tx, "mandate-offer", body, ended, mandate.person, anew=True)
    was_told = not mandate.presumed or tx.has_message(make_key("mandate-answered", mandate.id, mandate.given_by))
    if mandate.state is OfferState.ACCEPTED and was_told:
        tell_mandate(tx, "mandate-answered", body, ended, mandate.given_by, anew=True)
    if mandate.recorded_by and mandate.kind is MandateKind.ALTERNATE:
        mark_cover_ended(tx, body, mandate)
    if mandate.change_offered:
        tell_mandate(tx, "standing-question", body, ended, mandate.given_by, anew=True)


def is_ended_with(tx: Transaction, decision: Decision, nomination: Nomination, mandate: Mandate) -> bool:
    """Return whether ending a mandate also ends cover that its deputy was given for one vote between meetings.

    It does if the deputy is removed. It does if a present absence ends too, unless a ruling gave them the vote.
    """
    is_same = (nomination.seat, nomination.person, nomination.state) == (mandate.seat, mandate.person, mandate.state)
    if not is_same or nomination.mandate is not None or decision.channel is Channel.MEETING:
        return False
    if mandate.only_when_away:
        return True
    is_away = mandate.state is OfferState.ACCEPTED and mandate.is_for_absence and is_in_force(mandate, tx.now())
    return is_away and nomination.seat not in recusals_on(tx, decision.id).for_alternates


def _end_on_decision(tx: Transaction, decision: Decision, mandate: Mandate, why: str, *, keeps_votes: bool) -> None:
    """End a mandate's effect on one open decision.

    An alternate's vote stands, though they can no longer change it. So does an instructed vote.
    """
    for nomination in tx.nominations(decision=decision.id):
        is_single = why == ENDED_ON_REQUEST and is_ended_with(tx, decision, nomination, mandate)
        if not (is_single or nomination.mandate == mandate.id) or nomination.state not in LIVE_OFFER_STATES:
            continue
        live = tx.live_ballot(decision.id, nomination.seat)
        if live is None or live.cast_by != nomination.person:
            end_nomination(tx, decision, nomination, why)
        elif is_single:
            tx.attach_nomination(nomination.id, mandate.id)
    chosen = {vote.proxy for vote in tx.proxy_votes(decision.id)}
    for proxy in tx.proxies(decision.id):
        is_kept = proxy.instruction is not None or (keeps_votes and proxy.id in chosen)
        if proxy.mandate == mandate.id and proxy.state in LIVE_OFFER_STATES and not is_kept:
            end_proxy(tx, decision, proxy, why)
