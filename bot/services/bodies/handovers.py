"""Chair, vice-chair, signatory and secretariat change hands by two people, neither of whom is replaced by it."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.bodies.appointments import (
    Appoint,
    Appointed,
    AppointmentEnded,
    EndAppointment,
    appoint,
    end_appointment,
    wrong_in,
)
from bot.services.bodies.holders import Place, current
from bot.services.common.fields import FieldErrors
from bot.services.common.messages import describe_body, notify_about_body
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.places import in_charge
from bot.services.people.seats import signing_office
from bot.services.record.signatories import naming_body
from storage.facts import Act, PlaceKind
from storage.facts.bodies import Handover, HandoverState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Body
    from storage.transaction import Transaction

Entry = Appoint | EndAppointment


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class HandoverAsked:
    """`asked`: of whom one must agree; `leaving`: who loses the place."""

    handover: str
    place: str
    person: str
    asked: tuple[str, ...]
    leaving: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerHandover:
    act: Act
    handover: str
    agree: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class HandoverAnswered:
    handover: str
    agreed: bool


def change_places(
    tx: Transaction, command: Entry
) -> Appointed | AppointmentEnded | HandoverAsked | FieldErrors | Refusal:
    """Give or end a place, at once or, for one with power over others, once a second person agrees.

    Whoever gives up a place of their own needs nobody's word, nor does a body in which nobody else is left.
    """
    wrong = wrong_in(tx, command)
    body = tx.body(command.body)
    if wrong is not None or body is None:
        return refuse_unknown("no-such-body") if wrong is None else wrong
    terms = tx.terms(body.terms)
    leaving = _leaving(tx, body, command)
    asked = _seconders(tx, body, terms, command, leaving)
    resigns = isinstance(command, EndAppointment) and leaving == (command.act.person,)
    if command.place not in with_power(terms) or resigns or not asked:
        return appoint(tx, command) if isinstance(command, Appoint) else end_appointment(tx, command)
    made = Handover(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        leaves=isinstance(command, EndAppointment),
        place=command.place,
        person=command.person,
        since=command.since,
        until=getattr(command, "until", ""),
        agreed=command.agreed,
        asked_by=command.act.person,
        asked_at=tx.now(),
    )
    tx.add_handover(made)
    on_record = {"handover": made.id, "place": made.place, "person": made.person, "asked": list(asked)}
    tx.log(body.id, "slack:handover:asked", {**on_record, "agreed": tx.text(made.agreed)})
    for one in asked:
        _ask(tx, body, one, _about(body, terms, made, leaving))
    return HandoverAsked(handover=made.id, place=made.place, person=made.person, asked=asked, leaving=leaving)


def with_power(terms: Terms) -> frozenset[str]:
    """The places whose holders decide alone, preside, sign, or keep the record."""
    offices = (SECRETARIAT, signing_office(terms))
    return frozenset({*(f"seat:{seat}" for seat in terms.may_preside), *(f"office:{name}" for name in offices)})


def seconders(tx: Transaction, one: Handover) -> tuple[str, ...]:
    """Who can agree to it now."""
    body = tx.body(one.body)
    if body is None:
        return ()
    command = _command(one, Act(team=one.team, person=one.asked_by, request=""))
    return _seconders(tx, body, tx.terms(body.terms), command, _leaving(tx, body, command))


def answer_handover(tx: Transaction, command: AnswerHandover) -> HandoverAnswered | Refusal:
    """The second person agrees, and it is done; or not. Whoever asked can take it back."""
    one = tx.handover(command.handover)
    body = tx.lock_body(one.body) if one is not None else None
    one = tx.handover(command.handover)
    if one is None or body is None:
        return refuse_unknown("no-such-offer")
    terms, person, asked = tx.terms(body.terms), command.act.person, seconders(tx, one)
    if one.state is not HandoverState.ASKED:
        return refuse_in(tx, "handover", Finding(code="already-answered", met=False, reading="state"), body=body.id)
    if person not in (asked if command.agree else {*asked, one.asked_by}):
        finding = not_met(terms, "not-the-seconder", "membership", people=asked)
        return refuse_in(tx, "handover", finding, body=body.id)

    entry = _command(one, command.act)
    leaving = _leaving(tx, body, entry)
    if command.agree:
        result = appoint(tx, entry) if isinstance(entry, Appoint) else end_appointment(tx, entry)
        if isinstance(result, FieldErrors):
            return refuse_in(tx, "handover", next(iter(result.errors.values())), body=body.id)
        if isinstance(result, Refusal):
            return result
    state = HandoverState.AGREED if command.agree else HandoverState.DECLINED
    tx.answer_handover(one.id, state, person, tx.now())
    tx.log(body.id, "slack:handover:answered", {"handover": one.id, "agreed": command.agree})
    answered = replace(one, state=state, answered_by=person)
    for to in {*asked, person} - {one.asked_by}:
        _ask(tx, body, to, _about(body, terms, answered, leaving))
    if person != one.asked_by:
        data = _about(body, terms, answered, leaving)
        notify_about_body(tx, "handover-answered", body, one.asked_by, one.id, data=data)
    return HandoverAnswered(handover=one.id, agreed=command.agree)


def _ask(tx: Transaction, body: Body, person: str, data: dict[str, object]) -> None:
    """Owe somebody the question, or draw it anew once it was answered."""
    notify_about_body(tx, "handover-asked", body, person, str(data["handover"]), data=data, anew=True)


def _about(body: Body, terms: Terms, one: Handover, leaving: tuple[str, ...]) -> dict[str, object]:
    kind, _, place = one.place.partition(":")
    return {
        **describe_body(body, terms),
        "handover": one.id,
        "by": one.asked_by,
        "leaves": one.leaves,
        "person": one.person,
        "leaving": list(leaving),
        "place": place,
        "title": next((seat.title for seat in terms.seats if kind == PlaceKind.SEAT and seat.id == place), ""),
        "since": one.since,
        "agreed": one.agreed,
        "state": one.state.value,
        "answered_by": one.answered_by or "",
    }


def _command(one: Handover, act: Act) -> Entry:
    """What is entered once it is agreed, in the name of whoever asked for it."""
    about = {"body": one.body, "place": one.place, "person": one.person, "agreed": one.agreed, "since": one.since}
    if one.leaves:
        return EndAppointment(act=act, asked_by=one.asked_by, **about)
    return Appoint(act=act, asked_by=one.asked_by, until=one.until, **about)


def _leaving(tx: Transaction, body: Body, command: Entry) -> tuple[str, ...]:
    """Who loses the place by it."""
    kind, _, name = command.place.partition(":")
    if kind not in {one.value for one in PlaceKind}:
        return ()
    held = current(tx, Place(body=body.id, kind=PlaceKind(kind), name=name))
    if isinstance(command, EndAppointment):
        return tuple(one.person for one in held if command.person in ("", one.person))
    return () if kind == PlaceKind.OFFICE else tuple(one.person for one in held)


def _seconders(tx: Transaction, body: Body, terms: Terms, command: Entry, leaving: tuple[str, ...]) -> tuple[str, ...]:
    """Of whom one must agree: those in charge, for a signatory of the body that names them; else any member."""
    home = naming_body(tx, body, terms) if command.place == f"office:{signing_office(terms)}" else body
    apart = {command.act.person, command.person, *leaving}
    ruled = tx.terms(home.terms)
    chairs, secretariat = in_charge(tx, home.id, ruled)
    members = {person for person in tx.holders(home.id).values() if person}
    return tuple(sorted((chairs | secretariat) - apart or members - apart))
