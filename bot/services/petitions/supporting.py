"""Add a member's support to a petition, and call the meeting or open or stop the vote once it has enough."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.rules.conduct.meetings import may_stop
from bot.rules.conduct.votes import open_for, put_off, voting_begins
from bot.rules.days.dates import DAY, moment_at
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.rules.terms.building import STOP
from bot.services.agenda.adding_items import put_on_agenda
from bot.services.agenda.unfinished_business import next_after
from bot.services.checks.fields import parse_deadline
from bot.services.checks.permissions import check_role, not_met
from bot.services.decisions.form import zone_of
from bot.services.decisions.form_data import OpenDecision, as_typed
from bot.services.decisions.opening import Opened, Ready, check_opening, open_ready, ready_to_open, take_back
from bot.services.participants.body_roles import roles_in
from bot.services.participants.meeting_roles import days_off
from bot.services.petitions.meeting_requests import weigh_meeting
from bot.services.shared_writes.messages import notify_about_body
from bot.services.shared_writes.refusals import refuse, refuse_in, refuse_unknown
from bot.services.votes.petitions import asking, back, begin_petition, enough, show, told_of, vacant_in
from storage.facts import Act, Body, Decision, DecisionState
from storage.facts.petitions import Petition, Wanted
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AskToStop:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class StopAsked:
    petition: str


def ask_to_stop(tx: Transaction, command: AskToStop) -> StopAsked | Refusal:
    """Start or join a petition to stop an open vote between meetings."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    body = tx.lock_body(decision.body) if decision else None
    if decision is None or body is None:
        return refuse_unknown("no-such-decision")
    terms = tx.terms(decision.terms)
    finding = check_role("petition", roles_in(tx, body, command.act.person), terms)
    if finding is None and STOP not in terms.supports:
        finding = may_stop(terms, ())
    if finding is None and (decision.channel is not Channel.REMOTE or decision.state is not DecisionState.OPEN):
        finding = not_met(terms, "petition-over", "opening")
    if finding is not None:
        return refuse(tx, "petition", finding, decision)
    existing = next((entry for entry in tx.petitions_open(body.id) if entry.decision == decision.id), None)
    petition = existing or begin_petition(tx, body, Wanted.STOP, decision.title, decision=decision.id)
    if not back(tx, body, petition):
        return refuse(tx, "petition", not_met(terms, "joined-already", "opening"), decision)
    weigh_stop(tx, body, petition)
    return StopAsked(petition=petition.id)


def weigh_stop(tx: Transaction, body: Body, petition: Petition) -> None:
    """Show the supporters of a petition to stop a vote and, once there are enough, withdraw the decision."""
    decision = tx.decision(petition.decision or "")
    if decision is None or decision.state is not DecisionState.OPEN:
        return
    terms = tx.terms_on(decision)
    if not may_stop(terms, tuple(asking(tx, petition)), vacant_in(tx, terms, body.id)).met:
        show(tx, body, petition)
        return
    take_back(tx, decision, by="", reason="")
    held_at = _move_to_meeting(tx, body, decision)
    now = tx.now()
    done = replace(petition, enough_at=now, answered_at=now)
    tx.update(Petition, done.id, enough_at=now, answered_at=now)
    tx.log(body.id, "slack:petition:answered", {"petition": done.id}, decision=decision.id)
    show(tx, body, done, **held_at)


def _move_to_meeting(tx: Transaction, body: Body, decision: Decision) -> dict[str, object]:
    """Put a stopped decision on the next meeting's agenda if the terms say so, and return the message data.

    In that data, `at` is the meeting's time, or "" if none has been called. Without such a rule, the data is empty.
    """
    rule = tx.terms(decision.terms).channels[Channel.REMOTE].stopped
    if rule is None or not rule.to_meeting:
        return {}
    next_meeting = next_after(tx, body.id, tx.now())
    if next_meeting is not None:
        put_on_agenda(tx, next_meeting, decision)
    return {"to_meeting": True, "at": "" if next_meeting is None else next_meeting.meeting.held_at.isoformat()}


def weigh_vote(tx: Transaction, body: Body, petition: Petition) -> None:
    """Show a proposal's seconders and, once there are enough, open the vote in the proposer's name."""
    support = enough(tx, tx.terms(body.terms), petition)
    if petition.form is None or (support is not None and not support.met):
        show(tx, body, petition)
        return
    form = as_typed(petition.form, replace(tx.act, person=petition.asked_by))
    opened = _try_open(tx, _postpone_deadline(tx, body, form, petition.asked_at))
    now, became = tx.now(), "" if opened is None else opened.decision
    done = replace(petition, enough_at=now, answered_at=now, became=became)
    tx.update(Petition, done.id, enough_at=now, answered_at=now, became=became)
    tx.log(body.id, "slack:petition:answered", {"petition": done.id, "decision": became}, decision=became or None)
    ref = "" if opened is None else opened.ref
    show(tx, body, done, ref=ref)
    if opened is None:
        notify_about_body(
            tx, "petition-due", body, done.asked_by, done.id, data=told_of(tx, body, done, ref=ref), anew=True
        )


def _try_open(tx: Transaction, form: OpenDecision) -> Opened | None:
    """Open a stored form, or return None if changes to the terms, budget or members have made it invalid."""
    if check_opening(tx, form) is not None:
        return None
    ready = ready_to_open(tx, form)
    return open_ready(tx, form, ready) if isinstance(ready, Ready) else None


def _postpone_deadline(tx: Transaction, body: Body, form: OpenDecision, since: datetime) -> OpenDecision:
    """Return the form with its deadline postponed by the days it has waited, and no earlier than the terms allow."""
    terms, now = tx.terms(body.terms), tx.now()
    zone, kind = form.zone or zone_of(tx, terms, form.act.person), terms.classes.get(form.decision_class)
    deadline = parse_deadline(form.date, form.time, zone, form.which)
    if isinstance(deadline, Finding) or kind is None:
        return form
    clock = ZoneInfo(zone)
    typed = deadline.instant.astimezone(clock)
    closes = moment_at(typed.date() + (now - since).days * DAY, typed.time(), clock)
    holidays = days_off(terms, now)
    begins = voting_begins(terms, kind, form.channel, now, holidays)
    closes = put_off(terms, open_for(terms, kind, form.channel), closes, begins, zone=zone, holidays=holidays)
    local = closes.astimezone(clock)
    return replace(form, date=local.date().isoformat(), time=f"{local:%H:%M}", zone=zone)


@dataclass(frozen=True, slots=True, kw_only=True)
class Join:
    act: Act
    petition: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Joined:
    petition: str


_EVALUATORS: Mapping[Wanted, Callable[[Transaction, Body, Petition], None]] = {
    Wanted.MEETING: weigh_meeting,
    Wanted.VOTE: weigh_vote,
    Wanted.STOP: weigh_stop,
}
"""The function that re-evaluates each kind of petition after it gains a supporter."""


def join(tx: Transaction, command: Join) -> Joined | Refusal:
    """Add the acting member's support to a petition, and carry it out if it now has enough."""
    petition = tx.get(Petition, command.petition)
    decision = tx.lock_decision(petition.decision, exclusive=True) if petition and petition.decision else None
    body = tx.lock_body(petition.body) if petition else None
    petition = tx.get(Petition, command.petition)
    if petition is None or body is None:
        return refuse_unknown("no-such-offer")
    terms = tx.terms(body.terms)
    finding = check_role("petition-joining", roles_in(tx, body, command.act.person), terms)
    section = "meeting" if petition.wants is Wanted.MEETING else "opening"
    if finding is None and (petition.answered_at or (decision and decision.state is not DecisionState.OPEN)):
        finding = not_met(terms, "petition-over", section)
    if finding is None and not back(tx, body, petition):
        finding = not_met(terms, "joined-already", section)
    if finding is not None:
        return refuse_in(tx, "petition-joining", finding, body=body.id)
    _EVALUATORS[petition.wants](tx, body, petition)
    return Joined(petition=petition.id)
