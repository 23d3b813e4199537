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
from storage.facts.petitions import Wanted
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Refusal
    from storage.facts import Body
    from storage.facts.petitions import Petition
    from storage.transaction import Transaction


def weigh_vote(tx: Transaction, body: Body, petition: Petition) -> None:
    """Show who supports it; once they are enough, open it in the name of whoever proposed it."""
    found = enough(tx, tx.terms(body.terms), petition)
    if petition.form is None or (found is not None and not found.met):
        show(tx, body, petition)
        return
    form = as_typed(petition.form, replace(tx.act, person=petition.asked_by))
    opened = _open(tx, _later(tx, body, form, petition.asked_at))
    now, became = tx.now(), "" if opened is None else opened.decision
    done = replace(petition, enough_at=now, answered_at=now, became=became)
    tx.update_petition(done.id, enough_at=now, answered_at=now, became=became)
    tx.log(body.id, "slack:petition:answered", {"petition": done.id, "decision": became}, decision=became or None)
    ref = "" if opened is None else opened.ref
    show(tx, body, done, ref=ref)
    if opened is None:
        notify_about_body(
            tx, "petition-due", body, done.asked_by, done.id, data=told_of(tx, body, done, ref=ref), anew=True
        )


def _open(tx: Transaction, form: OpenDecision) -> Opened | None:
    """None where it cannot be opened as it was written: the terms, the budget or the members may have changed."""
    if check_opening(tx, form) is not None:
        return None
    found = ready_to_open(tx, form)
    return open_ready(tx, form, found) if isinstance(found, Ready) else None


def _later(tx: Transaction, body: Body, form: OpenDecision, since: datetime) -> OpenDecision:
    """The form with its deadline as many days later as it has waited, and no earlier than the terms allow."""
    terms, now = tx.terms(body.terms), tx.now()
    zone, kind = form.zone or zone_of(tx, terms, form.act.person), terms.classes.get(form.decision_class)
    deadline = parse_deadline(form.date, form.time, zone, form.which)
    if isinstance(deadline, Finding) or kind is None:
        return form
    clock = ZoneInfo(zone)
    typed = deadline.instant.astimezone(clock)
    closes = moment_at(typed.date() + (now - since).days * DAY, typed.time(), clock)
    off = days_off(terms, now)
    begins = voting_begins(terms, kind, form.channel, now, off)
    closes = put_off(terms, open_for(terms, kind, form.channel), closes, begins, zone=zone, holidays=off)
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


_WEIGHED: Mapping[Wanted, Callable[[Transaction, Body, Petition], None]] = {
    Wanted.MEETING: weigh_meeting,
    Wanted.VOTE: weigh_vote,
    Wanted.STOP: weigh_stop,
}
"""What is done once one more member asks for it."""


def join(tx: Transaction, command: Join) -> Joined | Refusal:
    """One tap: whoever holds a seat asks for it too."""
    found = tx.petition(command.petition)
    about = tx.lock_decision(found.decision, exclusive=True) if found and found.decision else None
    body = tx.lock_body(found.body) if found else None
    found = tx.petition(command.petition)
    if found is None or body is None:
        return refuse_unknown("no-such-offer")
    terms = tx.terms(body.terms)
    finding = check_role("petition-joining", roles_in(tx, body, command.act.person), terms)
    under = "meeting" if found.wants is Wanted.MEETING else "opening"
    if finding is None and (found.answered_at or (about and about.state is not DecisionState.OPEN)):
        finding = not_met(terms, "petition-over", under)
    if finding is None and not back(tx, body, found):
        finding = not_met(terms, "joined-already", under)
    if finding is not None:
        return refuse_in(tx, "petition-joining", finding, body=body.id)
    _WEIGHED[found.wants](tx, body, found)
    return Joined(petition=found.id)
