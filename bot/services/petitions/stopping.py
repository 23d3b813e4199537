"""Let enough members stop an open vote and, if the terms say so, move its matter to the next meeting."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.support import may_stop
from bot.rules.facts.record import Channel
from bot.rules.terms.supporting import STOP
from bot.services.agenda.after_votes import put_on_agenda
from bot.services.agenda.leftovers import next_after
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.decisions.opening import take_back
from bot.services.people.in_body import roles_in
from bot.services.votes.petitions import asking, back, begin_petition, show, vacant_in
from storage.facts import Act, DecisionState
from storage.facts.petitions import Petition, Wanted
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from storage.facts import Body, Decision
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
