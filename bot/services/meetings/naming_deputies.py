"""Record the "Name your deputy" form in one transaction: the deputy, and any open votes that they are to cover."""

from __future__ import annotations

from dataclasses import dataclass

from bot.rules.facts.findings import Refusal
from bot.services.alternates.mandate_spans import NAMED
from bot.services.alternates.mandates import NameAlternate, name_alternate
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
from storage.facts import Act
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


def name_deputy(tx: Transaction, command: NameDeputy) -> AbsenceRecorded | Refusal | FieldErrors:
    """Ask someone to be the member's named deputy. Raises LaterStepRefusedError if one of the votes is refused."""
    body, act, person = tx.body(command.body), command.act, command.person
    if body is None:
        return refuse_unknown("no-such-body")
    if not (command.votes and _is_already_asked(tx, command)):
        naming = NameAlternate(
            act=act, body=body.id, person=person, scope=NAMED, seat=command.seat, authority=command.authority, place=1
        )
        named = name_alternate(tx, naming)
        if isinstance(named, Refusal | FieldErrors):
            return named
        confirm_request(tx, body, named)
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


def _is_already_asked(tx: Transaction, command: NameDeputy) -> bool:
    return any(
        (mandate.given_by, mandate.person) == (command.act.person, command.person)
        for mandate in list_current_cover(tx, command.body, with_requests=True)
        if not mandate.is_for_absence and command.seat in ("", mandate.seat)
    )
