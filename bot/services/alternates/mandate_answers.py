"""Accept, decline or end a mandate, or limit a standing deputy to the times when their member is away."""

from dataclasses import dataclass, replace
from typing import Any

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.parts import Terms
from bot.services.alternates.applied_mandates import join_open_votes
from bot.services.alternates.cover import hand_over_cover, record_ending
from bot.services.alternates.lodged_votes import withdraw_with_proxy
from bot.services.alternates.mandate_periods import is_same_time, span_of
from bot.services.alternates.mandates import (
    cannot_act,
    cannot_carry,
    end,
    end_on_open_votes,
    list_ending_with,
    put_into_effect,
)
from bot.services.alternates.messages import offer_change, on_record, refresh_mandate_messages, tell_mandate
from bot.services.alternates.vote_cover import answer_with_naming
from bot.services.checks.permissions import Role, check_role, not_met
from bot.services.participants.cover import ENDED_ON_REQUEST, RENEWED, WITHDRAWN, has_expired, is_current, list_register
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Mandate, MandateKind, OfferState
from storage.queries.inbox import service_result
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
        _replace_holder(tx, body, mandate)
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
    _replace_holder(tx, body, mandate)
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


def _replace_holder(tx: Transaction, body: Body, mandate: Mandate) -> None:
    """End the seat's other proxies for exactly the same time as a newly accepted one. Any that only overlap it stay."""
    for other in tx.mandates(body.id, MandateKind.PROXY):
        if other.id != mandate.id and other.seat == mandate.seat and is_same_time(tx, span_of(other), span_of(mandate)):
            end(tx, body, other, RENEWED if other.person == mandate.person else "replaced")


def _get_rule_name(mandate: Mandate) -> str:
    return "alternates" if mandate.kind is MandateKind.ALTERNATE else "proxies"


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerStanding:
    act: Act
    mandate: str
    only_when_away: bool


def answer_standing(tx: Transaction, command: AnswerStanding) -> MandateAnswered | Refusal:
    locked = found_mandate(tx, command.mandate)
    if locked is None or locked[0].given_by != command.act.person or not locked[0].is_standing:
        return refuse_unknown("no-such-offer")
    mandate, body = locked
    if not is_current(tx, mandate):
        finding = not_met(tx.terms(body.terms), "offer-ended", "alternates", state=mandate.state.value)
        return refuse_in(tx, "alternate-naming", finding, body=body.id)
    if command.only_when_away:
        _change_to_named(tx, body, mandate)
    answer = "changed" if command.only_when_away else "kept"
    tell_mandate(tx, "standing-question", body, mandate, mandate.given_by, anew=True, answer=answer)
    return MandateAnswered(
        mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat, accepted=command.only_when_away
    )


def _change_to_named(tx: Transaction, body: Body, standing: Mandate) -> None:
    """Replace the mandate, so that past votes keep their authority. The deputy keeps the day they were named."""
    tx.update_mandate(standing.id, state=OfferState.ENDED, ended_at=tx.now(), why=ENDED_ON_REQUEST)
    data = {"mandate": standing.id, "of_seat": standing.seat, "why": ENDED_ON_REQUEST}
    tx.log(body.id, "slack:alternate:ended", data)
    end_on_open_votes(tx, standing, ENDED_ON_REQUEST)
    ended = replace(standing, state=OfferState.ENDED)
    refresh_mandate_messages(tx, body, ended)
    tell_mandate(tx, "mandate-offer", body, ended, ended.person, anew=True)
    if not list_register(tx, body.id, standing.seat, standing.person):
        named = replace(standing, id=tx.new_id(), only_when_away=True, change_offered=False, return_asked_at=None)
        tx.add_mandate(named)
        tx.log(body.id, "slack:alternate:named", on_record(tx, named))
        tell_mandate(tx, "mandate-offer", body, named, named.person)
    join_open_votes(tx, body.id)
