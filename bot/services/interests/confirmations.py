"""Record members' yearly confirmations of their interests and membership. No one is removed for not answering."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.rules.terms.interests import NOTHING, Confirms
from bot.services.common.messages import notify_about_body
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.people.in_body import members, roles_in, those_presiding
from storage.facts import Act, Confirmation, Round
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Body
    from storage.transaction import Transaction

ACT_OF = {Confirms.DECLARATIONS: "interest", Confirms.MEMBERSHIP: "membership-confirmation"}
PROMPT = "confirmation-prompt"


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfirmYearly:
    """`confirmed` is False if the member is stepping down. Declarations are corrected, so are always confirmed."""

    act: Act
    body: str
    confirms: Confirms
    confirmed: bool = True


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class YearlyConfirmed:
    """`nothing` means that "nothing to declare" was also recorded, because the member had no declarations."""

    confirmation: str
    body: str
    confirms: Confirms
    confirmed: bool
    nothing: bool = False


def confirm_yearly(tx: Transaction, command: ConfirmYearly) -> YearlyConfirmed | Refusal:
    """Record a member's yearly answer. Another answer may follow; the latest counts, and the chair sees it."""
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    now = tx.now()
    person = command.act.person
    act = ACT_OF[command.confirms]
    finding = check_role(act, roles_in(tx, body, person), tx.terms(body.terms))
    if finding is not None:
        return refuse_in(tx, act, finding, body=body.id)

    nothing = command.confirms is Confirms.DECLARATIONS and not tx.interests(body.id, person)
    if nothing:
        declare_interest(tx, DeclareInterest(act=command.act, body=body.id, kind=NOTHING))
    round_ = tx.latest_round(body.id, command.confirms)
    confirmation = Confirmation(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        person=person,
        confirms=command.confirms,
        confirmed=command.confirmed or command.confirms is Confirms.DECLARATIONS,
        at=now,
        round=round_.id if round_ else None,
    )
    tx.add(confirmation)
    data = {"confirmation": confirmation.id, "confirms": command.confirms.value, "confirmed": confirmation.confirmed}
    tx.log(body.id, "slack:confirmation:given", {**data, "round": confirmation.round})

    _notify_answer(tx, body, confirmation, round_)
    return YearlyConfirmed(
        confirmation=confirmation.id,
        body=body.id,
        confirms=command.confirms,
        confirmed=confirmation.confirmed,
        nothing=nothing,
    )


def _notify_answer(tx: Transaction, body: Body, confirmation: Confirmation, round_: Round | None) -> None:
    """Update the member's prompt with their answer, and tell the Chair if they are stepping down."""
    person = confirmation.person
    if round_ is not None and person in tx.asked(round_.id):
        data = {**prompt_data(tx, body, round_), "confirmed": confirmation.confirmed}
        notify_about_body(tx, PROMPT, body, person, round_.id, data=data, anew=True)
    if confirmation.confirmed:
        return
    for chair in those_presiding(tx, body):
        notify_about_body(tx, "member-stops", body, chair, confirmation.id, data={"body": body.name, "person": person})


def prompt_data(tx: Transaction, body: Body, asked: Round) -> dict[str, object]:
    """Return the data for a confirmation prompt: the body, the type of confirmation, its deadline and its clause."""
    return {
        "body": body.name,
        "body_id": body.id,
        "confirms": asked.confirms.value,
        "due_on": asked.due_on.isoformat(),
        "clause": asked.clause,
        "words": dict(tx.terms(body.terms).words),
    }


def outstanding(tx: Transaction, body: Body, asked: Round) -> tuple[str, ...]:
    """Return the current members who were asked in this round and have not answered, in seat order."""
    recipients = set(tx.asked(asked.id))
    answered = {confirmation.person for confirmation in tx.confirmations(body.id, asked.id)}
    return tuple(person for person in members(tx, body) if person in recipients and person not in answered)


def owed_by(tx: Transaction, body: Body, person: str) -> tuple[Round, ...]:
    """Return the confirmation rounds in a body that the person was asked in and has not answered."""
    rounds = (tx.latest_round(body.id, confirms) for confirms in Confirms)
    return tuple(round_ for round_ in rounds if round_ is not None and person in outstanding(tx, body, round_))


def latest_answers(tx: Transaction, body: Body) -> dict[tuple[str, Confirms], tuple[bool, datetime]]:
    """Return the latest answer and its time, keyed by person and type of confirmation."""
    return {(answer.person, answer.confirms): (answer.confirmed, answer.at) for answer in tx.confirmations(body.id)}
