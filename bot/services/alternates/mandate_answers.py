"""Accept, decline or end a mandate to deputise or to hold a proxy."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel
from bot.services.alternates.applied_mandates import LIMIT, join_open_votes
from bot.services.alternates.ending_absences import end_absence_with_cover, mark_cover_ended
from bot.services.alternates.mandate_messages import offer_change, refresh_mandate_messages, tell_mandate
from bot.services.alternates.mandate_spans import is_cut_short, meet, span_of
from bot.services.alternates.mandates import cannot_act, cannot_carry, put_into_effect
from bot.services.alternates.nominations import answer_with_naming
from bot.services.alternates.offers import end_nomination, end_proxy
from bot.services.common.cover import ENDED_ON_REQUEST, has_expired, is_in_force, list_current_cover, list_register
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.roles import Role
from bot.services.people.on_decision import is_meeting_over
from bot.services.people.recusals import recusals_on
from bot.services.people.ruling_requests import forward_body_requests
from storage.facts import Act, DecisionState, Mandate, MandateKind, OfferState
from storage.message_keys import make_key
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import Body, Decision, Nomination
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerMandate:
    act: Act
    mandate: str
    accept: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MandateAnswered:
    mandate: str
    body: str
    kind: MandateKind
    seat: str
    accepted: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class EndMandate:
    act: Act
    mandate: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MandateEnded:
    mandate: str
    body: str
    kind: MandateKind
    seat: str


def found_mandate(tx: Transaction, ident: str) -> tuple[Mandate, Body] | None:
    """Lock the body's mandates, then return the mandate and its body, or None if either is missing."""
    mandate = tx.mandate(ident)
    if mandate is None:
        return None
    tx.lock_mandates(mandate.body)
    mandate, body = tx.mandate(ident) or mandate, tx.body(mandate.body)
    return (mandate, body) if body else None


def answer_mandate(tx: Transaction, command: AnswerMandate) -> MandateAnswered | Refusal:
    """Accept or decline a mandate.

    An accepted one covers every decision in its period, including those already open.
    """
    locked = found_mandate(tx, command.mandate)
    if locked is None:
        return refuse_unknown("no-such-offer")
    mandate, body = locked
    terms = tx.terms(body.terms)
    roles = frozenset({Role.NOMINEE} if mandate.person == command.act.person else ())
    finding = check_role("mandate-answer", roles, terms) or _check_not_expired(tx, terms, mandate)
    if finding is None and mandate.presumed and mandate.state is OfferState.ACCEPTED and not command.accept:
        end(tx, body, mandate, ENDED_ON_REQUEST)
        return MandateAnswered(mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat, accepted=False)
    if finding is None and mandate.state is not OfferState.OFFERED:
        ended = mandate.state is OfferState.ENDED
        code = "offer-ended" if ended else "already-answered"
        finding = not_met(terms, code, _get_rule_name(mandate), state=mandate.state.value)
    if finding is None and command.accept:
        finding = _check_still_valid(tx, body, terms, mandate)
    if finding is not None:
        return refuse_in(tx, "mandate-answer", finding, body=body.id)
    return _record_answer(tx, body, mandate, command)


def _record_answer(tx: Transaction, body: Body, mandate: Mandate, command: AnswerMandate) -> MandateAnswered:
    now = tx.now()
    if command.accept and mandate.kind is MandateKind.PROXY:
        _end_overlapping(tx, body, mandate)
    state = OfferState.ACCEPTED if command.accept else OfferState.DECLINED
    tx.update_mandate(mandate.id, state=state, answered_at=now)
    mandate = replace(mandate, state=state, answered_at=now)
    data = {"mandate": mandate.id, "accepted": command.accept}
    tx.log(body.id, f"slack:{_get_log_subject(mandate)}:answered", data | {"of_seat": mandate.seat})
    tell_mandate(tx, "mandate-answered", body, mandate, mandate.given_by)
    tell_mandate(tx, "mandate-offer", body, mandate, mandate.person, anew=True)
    refresh_mandate_messages(tx, body, mandate)
    if mandate.only_when_away:
        answer_with_naming(tx, mandate, accept=command.accept)
    if command.accept:
        put_into_effect(tx, mandate)
        offer_change(tx, body, mandate)
    return MandateAnswered(
        mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat, accepted=command.accept
    )


def presume_accepted(tx: Transaction, body: Body, mandate: Mandate) -> Mandate:
    """Put a proxy that has votes into effect at once, so that they are not lost if its holder doesn't answer."""
    _end_overlapping(tx, body, mandate)
    changes: dict[str, Any] = {"state": OfferState.ACCEPTED, "answered_at": tx.now(), "presumed": True}
    tx.update_mandate(mandate.id, **changes)
    mandate = replace(mandate, **changes)
    tx.log(body.id, "slack:proxy:presumed", {"mandate": mandate.id, "of_seat": mandate.seat})
    tell_mandate(tx, "mandate-offer", body, mandate, mandate.person, anew=True)
    refresh_mandate_messages(tx, body, mandate)
    return mandate


def end_mandate(tx: Transaction, command: EndMandate) -> MandateEnded | Refusal:
    """End a mandate. The member who gave it, their successor or its holder can do this. A deputy's cast votes stand."""
    locked = found_mandate(tx, command.mandate)
    if locked is None:
        return refuse_unknown("no-such-offer")
    mandate, body = locked
    terms, person = tx.terms(body.terms), command.act.person
    gave = person in (mandate.given_by, tx.holders(body.id).get(mandate.seat))
    has_role = {Role.GRANTOR: gave, Role.NOMINEE: person == mandate.person}
    roles = frozenset(role for role, holds in has_role.items() if holds)
    finding = check_role("mandate-end", roles, terms) or _check_not_expired(tx, terms, mandate)
    if finding is None and mandate.state not in LIVE_OFFER_STATES:
        finding = not_met(terms, "offer-ended", _get_rule_name(mandate), state=mandate.state.value)
    if finding is not None:
        return refuse_in(tx, "mandate-end", finding, body=body.id)
    for cover in list_ending_with(tx, mandate):
        end(tx, body, cover, ENDED_ON_REQUEST)
    if person == mandate.given_by:
        end_absence_with_cover(tx, body, mandate)
    return MandateEnded(mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat)


def _check_not_expired(tx: Transaction, terms: Terms, mandate: Mandate) -> Finding | None:
    """Return a finding if cover, or a request for it, can no longer be changed because its time is over."""
    if mandate.state not in LIVE_OFFER_STATES or not has_expired(tx, mandate):
        return None
    if mandate.state is OfferState.OFFERED:
        return not_met(terms, "offer-ended", _get_rule_name(mandate), state="over")
    return not_met(terms, "cover-over", _get_rule_name(mandate))


def list_ending_with(tx: Transaction, mandate: Mandate) -> list[Mandate]:
    """Return a mandate and, if it names a deputy, the cover that they hold only because they were named."""
    cover = list_current_cover(tx, mandate.body) if mandate.only_when_away else []
    return [mandate, *(m for m in cover if m.presumed and (m.seat, m.person) == (mandate.seat, mandate.person))]


def end(
    tx: Transaction, body: Body, mandate: Mandate, why: str, *, leaves_gap: bool = False, keeps_votes: bool = False
) -> None:
    """End a mandate and the nominations and proxies that it gave on open decisions, and notify both people."""
    end_for_later(tx, body, mandate, why, leaves_gap=leaves_gap, keeps_votes=keeps_votes)
    end_on_open_votes(tx, mandate, why, keeps_votes=keeps_votes)


def end_on_open_votes(tx: Transaction, mandate: Mandate, why: str, *, keeps_votes: bool = False) -> None:
    """End what a mandate gave on open decisions. With `keeps_votes`, a proxy that has been cast still counts."""
    listed = tx.decisions(body=mandate.body, state=DecisionState.OPEN, limit=LIMIT)
    for decision_id in sorted(decision.id for decision in listed):
        decision = tx.lock_decision(decision_id, exclusive=True)
        if decision is not None and decision.state is DecisionState.OPEN and not is_meeting_over(tx, decision):
            _end_on_decision(tx, decision, mandate, why, keeps_votes=keeps_votes)
    if why == ENDED_ON_REQUEST and mandate.is_for_absence:
        forward_body_requests(tx, mandate.body)
        if list_register(tx, mandate.body, mandate.seat):  # A ruling may still let the named deputy vote.
            join_open_votes(tx, mandate.body)


def end_for_later(
    tx: Transaction, body: Body, mandate: Mandate, why: str, *, leaves_gap: bool = False, keeps_votes: bool = False
) -> None:
    """End a mandate for future decisions only, and notify both people.

    `leaves_gap` means that its replacement covers only part of its period.
    """
    now = tx.now()
    tx.update_mandate(mandate.id, state=OfferState.ENDED, ended_at=now, why=why)
    ended = replace(mandate, state=OfferState.ENDED, ended_at=now, why=why)
    data = {"mandate": mandate.id, "of_seat": mandate.seat, "why": why}
    tx.log(body.id, f"slack:{_get_log_subject(mandate)}:ended", data)
    recipients = {mandate.person, mandate.given_by, tx.act.person} - {""}
    if mandate.recorded_by and mandate.kind is MandateKind.PROXY and tx.act.person == mandate.person:
        recipients.add(mandate.recorded_by)  # They would otherwise expect its votes to be cast.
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
        )
    refresh_mandate_messages(tx, body, ended)
    tell_mandate(tx, "mandate-offer", body, ended, mandate.person, anew=True)
    was_told = not mandate.presumed or tx.has_message(make_key("mandate-answered", mandate.id, mandate.given_by))
    if mandate.state is OfferState.ACCEPTED and mandate.recorded_by is None and was_told:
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

    An alternate's vote stands, though they can no longer change it.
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
        is_kept = keeps_votes and (proxy.instruction is not None or proxy.id in chosen)
        if proxy.mandate == mandate.id and proxy.state in LIVE_OFFER_STATES and not is_kept:
            end_proxy(tx, decision, proxy, why)


def _check_still_valid(tx: Transaction, body: Body, terms: Terms, mandate: Mandate) -> Finding | None:
    """Return why a mandate that was valid when offered can no longer be accepted, or None."""
    if tx.holders(body.id).get(mandate.seat) != mandate.given_by:
        return not_met(terms, "offer-ended", _get_rule_name(mandate), state="left")
    if mandate.kind is MandateKind.PROXY:
        return cannot_carry(tx, body, mandate.seat, mandate.holder or "", span_of(mandate), but=mandate.id)
    return cannot_act(tx, body, mandate.seat, mandate.person, span_of(mandate), but=mandate.id)


def _end_overlapping(tx: Transaction, body: Body, mandate: Mandate) -> None:
    """End the seat's other proxies that overlap a newly accepted one."""
    for other in tx.mandates(body.id, MandateKind.PROXY):
        if other.id != mandate.id and other.seat == mandate.seat and meet(tx, span_of(other), span_of(mandate)):
            end(tx, body, other, "replaced", leaves_gap=is_cut_short(tx, span_of(other), span_of(mandate)))


def _get_rule_name(mandate: Mandate) -> str:
    return "alternates" if mandate.kind is MandateKind.ALTERNATE else "proxies"


def _get_log_subject(mandate: Mandate) -> str:
    return "alternate" if mandate.kind is MandateKind.ALTERNATE else "proxy"
