"""Add a member's support to a petition, and carry the petition out once it has enough."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.conduct.periods import open_for, put_off, voting_begins
from bot.rules.days.dates import DAY
from bot.rules.days.local_times import moment_at
from bot.rules.facts.findings import Finding
from bot.services.common.fields import parse_deadline
from bot.services.common.messages import notify_about_body
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.decisions.form import zone_of
from bot.services.decisions.opening import Opened, Ready, check_opening, open_ready, ready_to_open
from bot.services.decisions.proposal import OpenDecision, as_typed
from bot.services.people.at_meeting import days_off
from bot.services.people.in_body import roles_in
from bot.services.petitions.meeting_requests import weigh_meeting
from bot.services.petitions.stopping import weigh_stop
from bot.services.votes.petitions import back, enough, show, told_of
from storage.facts import Act, DecisionState
from storage.facts.petitions import Petition, Wanted
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Refusal
    from storage.facts import Body
    from storage.transaction import Transaction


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
