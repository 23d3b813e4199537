"""Let a returning member take their seat back from an alternate between votes, with the chair's permission."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.alternates.mandate_messages import tell_mandate
from bot.services.alternates.mandates import seat_in
from bot.services.common.messages import retire_request
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.common.roles import Role
from bot.services.people.at_meeting import after_votes
from bot.services.people.current_meeting import find_current_meeting
from bot.services.people.presiding import in_the_chair, rank_officers
from storage.facts import Act, DecisionState, Mandate, MandateKind, OfferState, Presence, PresenceState
from storage.message_keys import make_key
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AskToReturn:
    """`mandate` is that of the alternate who is in the member's seat at the meeting in progress."""

    act: Act
    mandate: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnAsked:
    """`asked` is the person in the chair, who has been asked for permission."""

    mandate: str
    body: str
    seat: str
    asked: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerReturn:
    act: Act
    mandate: str
    agree: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ReturnAnswered:
    mandate: str
    body: str
    seat: str
    agreed: bool


def ask_to_return(tx: Transaction, command: AskToReturn) -> ReturnAsked | Refusal:
    """Ask the chair for permission to take a seat back. The alternate keeps it until the chair agrees."""
    locked = _lock_mandate(tx, command.mandate)
    if locked is None:
        return refuse_unknown("no-such-offer")
    mandate, body, meeting = locked
    terms = tx.terms(body.terms)
    seat = seat_in(tx, body, terms, command.act.person, mandate.seat)
    finding = seat if isinstance(seat, Finding) else _check_alternate_seated(tx, terms, mandate, meeting)
    if finding is not None:
        return refuse_in(tx, "return", finding, body=body.id)

    now = tx.now()
    tx.update_mandate(mandate.id, return_asked_at=now)
    data = {"mandate": mandate.id, "of_seat": mandate.seat, "meeting": meeting}
    chair = presiding_at(tx, body, terms, meeting, but=command.act.person)
    tx.log(body.id, "slack:return:asked", {**data, "asked": chair})
    if chair:
        retire_request(tx, "return-asked", mandate.id, chair)
        tell_mandate(tx, "return-asked", body, mandate, chair, anew=True, back=command.act.person, answer="")
    tx.retire_message(make_key("return-noted", mandate.id, command.act.person))
    tell_mandate(tx, "return-noted", body, mandate, command.act.person, anew=True, back=command.act.person, by=chair)
    return ReturnAsked(mandate=mandate.id, body=body.id, seat=mandate.seat, asked=chair)


def answer_return(tx: Transaction, command: AnswerReturn) -> ReturnAnswered | Refusal:
    """Allow or refuse a member's return. If allowed, they replace the alternate, and votes already cast stand."""
    locked = _lock_mandate(tx, command.mandate)
    if locked is None:
        return refuse_unknown("no-such-offer")
    mandate, body, meeting = locked
    terms, member = tx.terms(body.terms), tx.holders(body.id).get(mandate.seat) or mandate.given_by
    chair = presiding_at(tx, body, terms, meeting, but=member)
    roles = frozenset({Role.PRESIDING} if chair == command.act.person else ())
    finding = check_role("return-answer", roles, terms) or _check_can_answer(
        tx, terms, mandate, meeting, agree=command.agree
    )
    if finding is not None:
        return refuse_in(tx, "return-answer", finding, body=body.id)

    now = tx.now()
    agreed_by = command.act.person if command.agree else None
    tx.update_mandate(mandate.id, return_asked_at=None, return_agreed_by=agreed_by)

    if command.agree:
        tx.add(
            Presence(
                team=body.team,
                id=tx.new_id(),
                meeting=meeting,
                seat=mandate.seat,
                person=member,
                state=PresenceState.PRESENT,
                recorded_by=command.act.person,
                at=after_votes(tx, meeting, now),
            )
        )
    data = {"mandate": mandate.id, "of_seat": mandate.seat, "meeting": meeting, "agreed": command.agree}
    tx.log(body.id, "slack:return:answered", data)
    answer = "yes" if command.agree else "no"
    for person in dict.fromkeys((member, *([mandate.person] if command.agree else []))):
        details = {"back": member, "answer": answer, "by": command.act.person}
        tx.retire_message(make_key("return-answered", mandate.id, person))
        tell_mandate(tx, "return-answered", body, mandate, person, anew=True, **details)
    tell_mandate(tx, "return-asked", body, mandate, command.act.person, anew=True, back=member, answer=answer)
    return ReturnAnswered(mandate=mandate.id, body=body.id, seat=mandate.seat, agreed=command.agree)


def presiding_at(tx: Transaction, body: Body, terms: Terms, meeting: str, *, but: str) -> str:
    """Return the person in the chair, or the next officer if that is `but`. Return "" if there is no one."""
    present = tx.present_seats(meeting).items()
    officers = sorted(rank_officers(terms, tx.holders(body.id), present), key=lambda place: place not in present)
    candidates = [person for _, person in (*filter(None, [in_the_chair(tx, meeting)]), *officers)]
    return next((person for person in (*candidates, *tx.officers(body.id, "secretariat")) if person != but), "")


def _lock_mandate(tx: Transaction, mandate_id: str) -> tuple[Mandate, Body, str] | None:
    """Lock and return an alternate's mandate, its body, and the ID of the meeting in progress ("" if none)."""
    mandate = tx.mandate(mandate_id)
    if mandate is None or mandate.kind is not MandateKind.ALTERNATE:
        return None
    meeting = find_current_meeting(tx, mandate.body) or ""
    if meeting:
        tx.lock_meeting(meeting)
    tx.lock_mandates(mandate.body)
    mandate, body = tx.mandate(mandate_id) or mandate, tx.body(mandate.body)
    return (mandate, body, meeting) if body else None


def _check_alternate_seated(tx: Transaction, terms: Terms, mandate: Mandate, meeting: str) -> Finding | None:
    if mandate.state is not OfferState.ACCEPTED:
        return not_met(terms, "offer-ended", "alternates", state=mandate.state.value)
    if not meeting:
        return not_met(terms, "no-meeting-now", "alternates")
    if tx.present_seats(meeting).get(mandate.seat) != mandate.person:
        return not_met(terms, "nobody-in-your-seat", "alternates", seat=mandate.seat)
    return None


def _check_can_answer(tx: Transaction, terms: Terms, mandate: Mandate, meeting: str, *, agree: bool) -> Finding | None:
    """Return why a request to return cannot be answered now: there is none, or agreeing would interrupt a vote."""
    if mandate.return_asked_at is None:
        return not_met(terms, "already-answered", "alternates", state=mandate.state.value)
    if (finding := _check_alternate_seated(tx, terms, mandate, meeting)) is not None or not agree:
        return finding
    motions = (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting))
    voting = next((d for d in motions if d is not None and d.state is DecisionState.OPEN), None)
    return not_met(terms, "item-still-open", "alternates", ref=voting.ref) if voting else None
