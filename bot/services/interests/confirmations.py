"""Ask members to confirm their interests and membership each year, and record their answers.

The Chair is told who has not answered. No one is removed for that.
"""

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import Yearly, yearly
from bot.rules.facts.findings import Refusal
from bot.rules.terms.interests import NOTHING, Confirms
from bot.services.checks.permissions import check_role
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.body_roles import members, roles_in
from bot.services.participants.duty_dates import holds_since
from bot.services.shared_writes.messages import notify_about_body
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Confirmation, Round
from storage.queries.inbox import service_result
from storage.transaction import Transaction

ACT_OF = {Confirms.DECLARATIONS: "interest", Confirms.MEMBERSHIP: "membership-confirmation"}
PROMPT = "confirmation-prompt"

HOUR = time(9)
"""The local time at which requests go out, so that no one is asked at night."""
AHEAD = timedelta(days=2)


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
    for chair in list_acting_chairs(tx, body):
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


@dataclass(frozen=True, slots=True, kw_only=True)
class AskYearly:
    act: Act
    body: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AskedYearly:
    """The number of members who were asked, and of overdue rounds that were reported to the Chair."""

    asked: int
    told: int


def yearly_due(tx: Transaction, command: AskYearly) -> bool:
    """Return whether a yearly confirmation request or overdue report is due now. Read-only."""
    body = tx.body(command.body)
    if body is None:
        return False
    now = tx.now()
    return any(
        _find_due_request(tx, body, confirms, now) or _find_overdue_round(tx, body, confirms, now)
        for confirms in Confirms
    )


def next_yearly(tx: Transaction, body: Body, now: datetime) -> datetime | None:
    """Return when the next yearly request (looking two days ahead) or overdue report is due, or None."""
    adopted = tx.adopted_at(body.id)
    terms = tx.terms(body.terms)
    zone = ZoneInfo(terms.time_zone)
    if adopted is None:
        return None
    soon = (now + AHEAD).astimezone(zone).date()
    begun = adopted.astimezone(zone).date()
    held = holds_since(tx, body, begun)
    moments = []
    for confirms in Confirms:
        round_ = tx.latest_round(body.id, confirms)
        if round_ is not None and round_.told_at is None:
            moments.append(_get_send_time(round_.due_on + timedelta(days=1), zone))
        if (request := yearly(terms, confirms, soon, begun, held)) is not None:
            moments.append(_get_send_time(request.asked_on, zone))
    return min((at for at in moments if at > now), default=None)


def ask_yearly(tx: Transaction, command: AskYearly) -> AskedYearly:
    """Ask current members for any yearly confirmations that are due, and tell the Chair who missed the deadline."""
    body = tx.body(command.body)
    if body is None:
        return AskedYearly(asked=0, told=0)

    now = tx.now()
    asked = reported = 0

    for confirms in Confirms:
        if (overdue := _find_overdue_round(tx, body, confirms, now)) is not None:
            reported += _report_overdue(tx, body, overdue, now)
        if (request := _find_due_request(tx, body, confirms, now)) is not None:
            asked += _start_round(tx, body, request, now)
    return AskedYearly(asked=asked, told=reported)


def _find_due_request(tx: Transaction, body: Body, confirms: Confirms, now: datetime) -> Yearly | None:
    adopted = tx.adopted_at(body.id)
    terms = tx.terms(body.terms)
    if adopted is None:
        return None
    zone = ZoneInfo(terms.time_zone)
    begun = adopted.astimezone(zone).date()
    request = yearly(terms, confirms, now.astimezone(zone).date(), begun, holds_since(tx, body, begun))
    if request is None or now < _get_send_time(request.asked_on, zone):
        return None
    before = tx.latest_round(body.id, confirms)
    return request if before is None or before.due_on < request.due_on else None


def _find_overdue_round(tx: Transaction, body: Body, confirms: Confirms, now: datetime) -> Round | None:
    round_ = tx.latest_round(body.id, confirms)
    zone = ZoneInfo(tx.terms(body.terms).time_zone)
    if round_ is None or round_.told_at is not None or now < _get_send_time(round_.due_on + timedelta(days=1), zone):
        return None
    return round_


def _get_send_time(day: date, zone: ZoneInfo) -> datetime:
    return datetime.combine(day, HOUR, tzinfo=zone)


def _start_round(tx: Transaction, body: Body, request: Yearly, now: datetime) -> int:
    round_ = Round(
        team=tx.team,
        id=tx.new_id(),
        body=body.id,
        confirms=request.confirms,
        due_on=request.due_on,
        clause=request.clause,
        asked_at=now,
    )
    people = tuple(members(tx, body))
    if not tx.add_round(round_, people):
        return 0
    data = {"round": round_.id, "confirms": round_.confirms.value, "due_on": round_.due_on.isoformat()}
    tx.log(body.id, "clock:confirmation:asked", {**data, "people": list(people)})
    for person in people:
        notify_about_body(tx, PROMPT, body, person, round_.id, data=prompt_data(tx, body, round_))
    return len(people)


def _report_overdue(tx: Transaction, body: Body, round_: Round, now: datetime) -> int:
    tx.told_of_round(round_.id, now)
    silent = outstanding(tx, body, round_)
    tx.log(body.id, "clock:confirmation:overdue", {"round": round_.id, "people": list(silent)})
    if not silent:
        return 0
    data = {**prompt_data(tx, body, round_), "people": list(silent)}
    for person in list_acting_chairs(tx, body):
        notify_about_body(tx, "confirmations-missing", body, person, round_.id, data=data)
    return 1
