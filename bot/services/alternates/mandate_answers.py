"""Accept, decline or end a mandate to deputise or to hold a proxy."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Refusal
from bot.services.alternates.cover_answers import hand_over_cover, record_ending
from bot.services.alternates.ending_mandates import end, list_ending_with
from bot.services.alternates.lodged_votes import withdraw_with_proxy
from bot.services.alternates.mandate_messages import offer_change, refresh_mandate_messages, tell_mandate
from bot.services.alternates.mandate_spans import is_cut_short, meet, span_of
from bot.services.alternates.mandates import cannot_act, cannot_carry, put_into_effect
from bot.services.alternates.vote_deputies import answer_with_naming
from bot.services.common.cover import ENDED_ON_REQUEST, RENEWED, WITHDRAWN, has_expired
from bot.services.common.looking import LIVE_OFFER_STATES
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.roles import Role
from storage.facts import Act, Mandate, MandateKind, OfferState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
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
    was_ahead: bool = False
    """The member cancelled an absence that had not begun."""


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
        record_ending(tx, mandate, is_refusal=False)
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
    tx.log(body.id, f"slack:{mandate.kind.value}:answered", data | {"of_seat": mandate.seat})
    if command.accept or not mandate.by_members:
        tell_mandate(tx, "mandate-answered", body, mandate, mandate.given_by)
    if mandate.by_members and mandate.recorded_by:
        tell_mandate(tx, "proposed-deputy-answered", body, mandate, mandate.recorded_by)
    tell_mandate(tx, "mandate-offer", body, mandate, mandate.person, anew=True)
    refresh_mandate_messages(tx, body, mandate)
    if mandate.only_when_away:
        answer_with_naming(tx, mandate, accept=command.accept)
    if command.accept:
        put_into_effect(tx, mandate)
        offer_change(tx, body, mandate)
    else:
        record_ending(tx, mandate, is_refusal=False)
    if command.accept and mandate.takes_over:
        hand_over_cover(tx, body, mandate)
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
    """End a mandate. The member who gave it, their successor or its holder can do this.

    A deputy's cast votes stand, and the member is still away. If the member ends cover, no one else is called for it.
    Lodged votes go only if the member ends their proxy for that meeting.
    """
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
    why = WITHDRAWN if person == mandate.given_by and withdraw_with_proxy(tx, mandate) else ENDED_ON_REQUEST
    for cover in list_ending_with(tx, mandate):
        subjects = record_ending(tx, cover, is_refusal=gave and not mandate.only_when_away)
        end(tx, body, cover, why, is_still_away=gave and bool(subjects and cover.begins_at))
    return MandateEnded(mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat)


def _check_not_expired(tx: Transaction, terms: Terms, mandate: Mandate) -> Finding | None:
    """Return a finding if cover, or a request for it, can no longer be changed because its time is over."""
    if mandate.state not in LIVE_OFFER_STATES or not has_expired(tx, mandate):
        return None
    if mandate.state is OfferState.OFFERED:
        return not_met(terms, "offer-ended", _get_rule_name(mandate), state="over")
    return not_met(terms, "cover-over", _get_rule_name(mandate))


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
            why = RENEWED if other.person == mandate.person else "replaced"
            end(tx, body, other, why, leaves_gap=is_cut_short(tx, span_of(other), span_of(mandate)))


def _get_rule_name(mandate: Mandate) -> str:
    return "alternates" if mandate.kind is MandateKind.ALTERNATE else "proxies"
