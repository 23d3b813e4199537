"""Record the "Name your deputy" form in one transaction: the deputy, and any open votes that they are to cover."""

from __future__ import annotations

from dataclasses import dataclass

from bot.rules.facts.findings import Refusal
from bot.services.alternates.cover_answers import hand_over_cover, list_coming_absences
from bot.services.alternates.cover_facts import load_cover_facts
from bot.services.alternates.mandate_messages import tell_mandate
from bot.services.alternates.mandate_spans import NAMED
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.alternates.settling_cover import settle_cover
from bot.services.common.cover import list_current_cover
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_unknown
from bot.services.meetings.absences import (
    DEPUTY,
    VOTE,
    AbsenceRecorded,
    LaterStepRefusedError,
    ReportAbsence,
    confirm_request,
    report_absence,
)
from storage.facts import Act, Body, Mandate, OfferState
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class NameDeputy:
    """`votes` holds the IDs of the open votes that the deputy is also to cover."""

    act: Act
    body: str
    person: str
    seat: str = ""
    authority: bool | None = None
    votes: tuple[str, ...] = ()
    takes_over: bool | None = None
    """Whether they are to cover the present absences for which the member has another deputy, or chose no one."""


def name_deputy(tx: Transaction, command: NameDeputy) -> AbsenceRecorded | Refusal | FieldErrors:
    """Ask someone to be the member's named deputy. Raises LaterStepRefusedError if one of the votes is refused."""
    body, act, person = tx.body(command.body), command.act, command.person
    if body is None:
        return refuse_unknown("no-such-body")
    tx.lock_mandates(body.id)
    earlier = _find_naming(tx, command) if command.votes or command.takes_over else None
    if earlier is None:
        absences = list_coming_absences(tx, load_cover_facts(tx, body, act.person))
        naming = NameAlternate(
            act=act,
            body=body.id,
            person=person,
            scope=NAMED,
            seat=command.seat,
            authority=command.authority,
            place=1,
            takes_over=command.takes_over,
            will_cover=any(away.is_waiting or (command.takes_over and away.needs_asking) for away in absences),
        )
        named = name_alternate(tx, naming)
        if isinstance(named, Refusal | FieldErrors):
            return named
        confirm_request(tx, body, named)
    elif command.takes_over:
        _take_over(tx, body, earlier)
    name = deputy.name if (deputy := tx.person(person)) else ""
    outcome = AbsenceRecorded(zone=tx.terms(body.terms).time_zone, asked=person, asked_name=name, has_message=True)
    for vote in sorted(command.votes):
        absence = ReportAbsence(
            act=act, body=body.id, target=f"{VOTE}:{vote}", cover=DEPUTY, person=person, authority=command.authority
        )
        result = report_absence(tx, absence)
        if not isinstance(result, AbsenceRecorded):
            raise LaterStepRefusedError(result)
        outcome = result
    return outcome


def _find_naming(tx: Transaction, command: NameDeputy) -> Mandate | None:
    """Return the member's earlier request to the same person to be their deputy."""
    for mandate in list_current_cover(tx, command.body, with_requests=True):
        is_same = (mandate.given_by, mandate.person) == (command.act.person, command.person)
        if is_same and not mandate.is_for_absence and command.seat in ("", mandate.seat):
            return mandate
    return None


def _take_over(tx: Transaction, body: Body, named: Mandate) -> None:
    """Give the member's present absences to a deputy who was named before, or do so once they accept."""
    if named.state is OfferState.ACCEPTED:
        hand_over_cover(tx, body, named)
        settle_cover(tx, body.id)  # The caller reports absences from votes against this cover.
        return
    tx.update_mandate(named.id, takes_over=True)
    tx.log(body.id, "slack:alternate:changed", {"mandate": named.id, "of_seat": named.seat, "takes_over": True})
    tell_mandate(tx, "mandate-offer", body, named, named.person, anew=True, will_cover=True)
