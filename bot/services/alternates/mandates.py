"""Ask someone to deputise or to hold a proxy for more than one decision."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import asks_for_authority, may_be_free, may_send, named_until
from bot.rules.conduct.actors import outsider
from bot.rules.conduct.votes import find_barring_seat, may_give_proxy, may_nominate_alternate
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Choice
from bot.rules.terms.counting_seats import list_own_seats
from bot.services.alternates.applied_mandates import join_open_votes
from bot.services.alternates.cover_choices import record_choice
from bot.services.alternates.mandate_messages import (
    list_cut_short,
    on_record,
    refresh_mandate_messages,
    retire_replaced_requests,
    tell_mandate,
)
from bot.services.alternates.mandate_spans import Span, meet, read_span, span_of
from bot.services.alternates.standing_in import NameStandIn, StandInNamed, name_stand_in
from bot.services.common.cover import has_expired, lasts, list_current_cover, list_meeting_cover, list_register
from bot.services.common.fields import FieldErrors
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.address_checks import request_address_checks
from bot.services.people.at_meeting import days_off
from bot.services.people.came import sent_enough
from bot.services.people.in_body import may_sit
from bot.services.people.meeting_notices import send_missed_notices
from bot.services.people.on_decision import actor_without_seat
from bot.services.people.ruling_requests import forward_body_requests
from storage.facts import Act, Mandate, MandateKind, OfferState
from storage.facts.absences import CoverAnswer
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NameAlternate:
    """Command to name an alternate. `seat` is needed only if the member holds several.

    `place` is the alternate's rank, where 1 is first and 0 is last. `authority` says whether they may vote, if the
    terms ask.
    """

    act: Act
    body: str
    person: str
    scope: str
    seat: str = ""
    meeting: str = ""
    first: str = ""
    last: str = ""
    place: int = 0
    authority: bool | None = None
    is_with_apologies: bool = False
    """Whether the message about the member's apologies will confirm this cover."""
    takes_over: bool | None = None
    """For the scope NAMED, whether they are to cover the member's present absences once they accept."""
    will_cover: bool = False
    """For the scope NAMED, whether their request should say that accepting starts cover."""


@dataclass(frozen=True, slots=True, kw_only=True)
class GiveStandingProxy:
    """Command to give a proxy for one meeting or a period. If `instruction` is None, the holder chooses how to vote."""

    act: Act
    body: str
    holder_person: str
    scope: str
    instruction: Choice | None
    seat: str = ""
    meeting: str = ""
    first: str = ""
    last: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MandateGiven:
    mandate: str
    body: str
    kind: MandateKind
    seat: str
    person: str


def name_alternate(tx: Transaction, command: NameAlternate) -> MandateGiven | StandInNamed | Refusal | FieldErrors:
    """Ask someone to deputise for a meeting, a period or until further notice. It takes effect once they accept.

    With the scope NAMED it only names them, and cover that is asked of them later needs no acceptance.

    A member cannot occupy a second seat, so if the Chair names another member for a meeting, that member chairs it
    instead.
    """
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    tx.lock_mandates(body.id)
    now, terms = tx.now(), tx.terms(body.terms)
    seat = seat_in(tx, body, terms, command.act.person, command.seat)
    if isinstance(seat, Finding):
        return refuse_in(tx, "alternate-naming", seat, body=body.id)
    span = read_span(tx, body, command, now, standing=True)
    if isinstance(span, FieldErrors):
        return span
    if terms.stand_in is not None and seat == terms.chair and _is_another_member(tx, body, command):
        if span.meeting is None:
            alone = Finding(code="stand-in-for-a-meeting", met=False, reading="entry")
            return FieldErrors(errors={"scope": alone})
        return name_stand_in(tx, NameStandIn(act=command.act, meeting=span.meeting, person=command.person))
    if (problem := check_deputy(tx, body, seat, command, span)) is not None:
        return problem
    if (span.meeting or span.begins_at) and (cover := find_deputy_cover(tx, command, span)) is not None:
        return MandateGiven(mandate=cover.id, body=body.id, kind=cover.kind, seat=cover.seat, person=cover.person)
    if span.meeting is not None:
        record_choice(tx, body.id, command.act.person, span.meeting, CoverAnswer.AWAY)
    return _add_deputy(tx, body, seat, command, span)


def check_deputy(
    tx: Transaction, body: Body, seat: str, command: NameAlternate, span: Span
) -> Refusal | FieldErrors | None:
    """Return why a member can't have this deputy. Cover for which a named deputy was called gives way to it."""
    if asks_for_authority(tx.terms(body.terms)) and command.authority is None:
        return FieldErrors(errors={"authority": Finding(code="authority-missing", met=False, reading="entry")})
    called = {m.id for m in list_current_cover(tx, body.id) if m.called_for and m.given_by == command.act.person}
    finding = cannot_act(tx, body, seat, command.person, span, ignoring=called)
    return None if finding is None else refuse_in(tx, "alternate-naming", finding, body=body.id)


def find_deputy_cover(tx: Transaction, command: NameAlternate, span: Span) -> Mandate | None:
    """Return the same deputy's cover, or the member's earlier request to them, if it includes the whole span."""
    wanted = (command.act.person, command.person, command.authority)
    for mandate in list_current_cover(tx, command.body, MandateKind.ALTERNATE, with_requests=True):
        is_same = (mandate.given_by, mandate.person, mandate.authority) == wanted
        if is_same and command.seat in ("", mandate.seat) and _is_span_covered(tx, mandate, span):
            return mandate
    return None


def _is_span_covered(tx: Transaction, mandate: Mandate, span: Span) -> bool:
    if span.meeting is not None:
        meeting = tx.meeting(span.meeting)
        return meeting is not None and lasts(mandate, meeting.held_at, meeting.id)
    lasts_to_end = mandate.ends_at is None or (span.ends_at is not None and span.ends_at <= mandate.ends_at)
    return lasts_to_end and lasts(mandate, span.begins_at or tx.now(), None)


def _add_deputy(tx: Transaction, body: Body, seat: str, command: NameAlternate, span: Span) -> MandateGiven:
    now, terms = tx.now(), tx.terms(body.terms)
    mandate = Mandate(
        team=body.team,
        id=tx.new_id(),
        body=body.id,
        kind=MandateKind.ALTERNATE,
        seat=seat,
        person=command.person,
        given_by=command.act.person,
        given_at=now,
        authority=command.authority if asks_for_authority(terms) else None,
        rank=_allocate_rank(tx, body, seat, command.place),
        meeting=span.meeting,
        begins_at=span.begins_at,
        ends_at=span.ends_at,
        only_when_away=span.only_when_away,
        takes_over=command.takes_over if span.only_when_away else None,
    )
    if mandate.is_for_absence and list_register(tx, body.id, seat, mandate.person):
        return start_cover(tx, body, mandate, is_with_apologies=command.is_with_apologies)
    return offer_mandate(tx, body, mandate, "slack:alternate:named", will_cover=command.will_cover)


def start_cover(tx: Transaction, body: Body, mandate: Mandate, *, is_with_apologies: bool = False) -> MandateGiven:
    """Store cover by a named deputy, which needs no second acceptance."""
    mandate = replace(mandate, state=OfferState.ACCEPTED, answered_at=tx.now(), presumed=True)
    given = offer_mandate(tx, body, mandate, "slack:alternate:named")
    if not is_with_apologies:
        tell_mandate(tx, "mandate-answered", body, mandate, mandate.given_by)
    put_into_effect(tx, mandate)
    return given


def put_into_effect(tx: Transaction, mandate: Mandate) -> None:
    """Pass open votes, rulings and notices to someone whose cover has just been accepted."""
    join_open_votes(tx, mandate.body)
    forward_body_requests(tx, mandate.body)
    send_missed_notices(tx, mandate.body, mandate.person)


def _is_another_member(tx: Transaction, body: Body, command: NameAlternate) -> bool:
    return command.person != command.act.person and command.person in tx.holders(body.id).values()


def give_standing_proxy(tx: Transaction, command: GiveStandingProxy) -> MandateGiven | Refusal | FieldErrors:
    """Ask a member to hold a proxy for a meeting or a period. Once accepted, it ends any that it overlaps."""
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    tx.lock_mandates(body.id)
    now, terms = tx.now(), tx.terms(body.terms)
    seat = seat_in(tx, body, terms, command.act.person, command.seat)
    if isinstance(seat, Finding):
        return refuse_in(tx, "proxy-for-a-time", seat, body=body.id)
    span = read_span(tx, body, command, now, standing=False)
    if isinstance(span, FieldErrors):
        return span
    holder = _find_holder_seat(tx, body, seat, command, span)
    if isinstance(holder, Finding):
        return refuse_in(tx, "proxy-for-a-time", holder, body=body.id)
    mandate = Mandate(
        team=body.team,
        id=tx.new_id(),
        body=body.id,
        kind=MandateKind.PROXY,
        seat=seat,
        person=command.holder_person,
        given_by=command.act.person,
        given_at=now,
        holder=holder,
        instruction=command.instruction,
        meeting=span.meeting,
        begins_at=span.begins_at,
        ends_at=span.ends_at,
    )
    return offer_mandate(tx, body, mandate, "slack:proxy:given")


def offer_mandate(
    tx: Transaction, body: Body, mandate: Mandate, event: str, *, will_cover: bool = False
) -> MandateGiven:
    tx.add_mandate(mandate)
    tx.log(body.id, event, on_record(tx, mandate))
    details = {"will_cover": True} if will_cover else {}
    tell_mandate(tx, "mandate-offer", body, mandate, mandate.person, anew=False, **details)
    refresh_mandate_messages(tx, body, mandate)
    retire_replaced_requests(tx, mandate)
    if list_cut_short(tx, mandate):  # Whichever form they used, the member is warned and can cancel.
        tell_mandate(tx, "cover-requested", body, mandate, mandate.given_by)
    request_address_checks(tx, body.id)
    return MandateGiven(mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat, person=mandate.person)


def seat_in(tx: Transaction, body: Body, terms: Terms, person: str, meant: str = "") -> str | Finding:
    """Return the seat in which the person counts today, or a finding if they have none.

    If `meant` is given, it must be one of their seats.
    """
    own_seats = list_own_seats(terms, tx.holders(body.id), person)
    if meant:
        return meant if meant in own_seats else not_met(terms, "not-your-seat", "membership", seat=meant)
    if own_seats:
        return own_seats[0]
    acts = next((m for m in list_current_cover(tx, body.id, MandateKind.ALTERNATE) if m.person == person), None)
    if acts is not None:
        return may_nominate_alternate(terms, by=acts.seat, person=person, acting=True)
    return outsider(terms, actor_without_seat(tx, body.id, person)) or not_met(
        terms, "not-a-voting-member", "membership"
    )


def cannot_act(
    tx: Transaction, body: Body, seat: str, person: str, span: Span, *, but: str = "", ignoring: Collection[str] = ()
) -> Finding | None:
    """Return why the person cannot be the seat's alternate during `span`, or None.

    `but` is the request that they are accepting. The mandates in `ignoring` are no obstacle either.
    """
    terms = tx.terms(body.terms)
    if not may_sit(tx.person(person)):
        return not_met(terms, "not-in-workspace", "alternates", person=person)
    own_seats = (name for name, holder in sorted(tx.holders(body.id).items()) if holder == person)
    barring_seat = find_barring_seat(terms, own_seats, seat)
    current = list_current_cover(tx, body.id, MandateKind.ALTERNATE, with_requests=True)
    alike = [m for m in current if m.person == person and m.id not in (but, *ignoring)]
    if span.only_when_away and any(m.seat == seat and not m.is_for_absence for m in alike):
        return not_met(terms, "already-your-deputy", "alternates", person=person)
    named = [m for m in alike if meet(tx, span_of(m), span)]
    others = (*(m.seat for m in named if m.seat != seat), *_list_covered_in_votes(tx, body, seat, person, span))
    finding = may_nominate_alternate(terms, by=seat, person=person, holds_seat=barring_seat, acts_for=others)
    if not finding.met:
        return finding
    if named:
        return not_met(terms, "already-named", "alternates", person=person)
    meeting = tx.meeting(span.meeting) if span.meeting is not None else None
    if meeting is None:
        return None
    until = None if but else named_until(terms, meeting.held_at, days_off(terms, meeting.held_at))
    named_at = min((m.given_at for m in list_register(tx, body.id, seat, person)), default=tx.now())
    finding = may_send(terms, named=named_at, until=until)
    return sent_enough(tx, terms, meeting, seat) if finding.met else finding


def _list_covered_in_votes(tx: Transaction, body: Body, seat: str, person: str, span: Span) -> Iterator[str]:
    """Yield the other seats that a person covers on open votes in which, during `span`, `seat` would need them too."""
    member = tx.holders(body.id).get(seat) or ""
    for nomination in tx.open_nominations_of(person) if span.meeting is None and not span.only_when_away else ():
        is_other = nomination.body == body.id and nomination.seat != seat and nomination.mandate is None
        vote = tx.decision(nomination.decision) if is_other and nomination.decision else None
        if vote is None or vote.closes_at is None or any(tx.live_ballots_for(vote.id, seat, member)):
            continue
        if span.begins_at is None or span.begins_at < vote.closes_at:
            yield nomination.seat


def _find_holder_seat(tx: Transaction, body: Body, seat: str, command: GiveStandingProxy, span: Span) -> str | Finding:
    """Return the seat of the member who is to hold the proxy, or the reason why the proxy is not allowed."""
    terms = tx.terms(body.terms)
    if command.instruction is None and not (free := may_be_free(terms, by=seat)).met:
        return free
    holder = seat_in(tx, body, terms, command.holder_person)
    if isinstance(holder, Finding):
        return not_met(terms, "holder-has-no-seat", "proxies", person=command.holder_person)
    return cannot_carry(tx, body, seat, holder, span) or holder


def cannot_carry(tx: Transaction, body: Body, seat: str, holder: str, span: Span, *, but: str = "") -> Finding | None:
    """Return why `holder` cannot hold the proxy for `seat` during `span`, or None. `but` is a mandate to ignore."""
    terms = tx.terms(body.terms)
    current = list_current_cover(tx, body.id, MandateKind.PROXY, with_requests=True)
    overlapping = [m for m in current if m.id != but and meet(tx, span_of(m), span)]
    if span.meeting is not None and (meeting := tx.meeting(span.meeting)) is not None:  # It may be written up later.
        past = list_meeting_cover(tx, meeting, MandateKind.PROXY)
        overlapping += [m for m in past if m.id != but and m not in overlapping and has_expired(tx, m)]
    if any(m.seat == holder for m in overlapping):
        return not_met(terms, "proxy-chain", "proxies", seat=holder)
    carried = [m for m in overlapping if m.state is OfferState.ACCEPTED and m.seat != seat]
    held_count = sum(m.holder == holder for m in carried)
    finding = may_give_proxy(terms, by=seat, holder=holder, holder_has=held_count)
    return None if finding.met else finding


def _allocate_rank(tx: Transaction, body: Body, seat: str, place: int) -> int:
    """Return the rank for a seat's new alternate, moving later ones down to make room. A `place` of 0 means last."""
    mandates = [m for m in tx.mandates(body.id, MandateKind.ALTERNATE) if m.seat == seat]
    last = max((m.rank for m in mandates), default=0) + 1
    if not 1 <= place < last:
        return last
    for mandate in mandates:
        if mandate.rank >= place:
            tx.update_mandate(mandate.id, rank=mandate.rank + 1)
    return place
