"""The casting vote on an exact tie, as a step of its own after the close; and the chair's word that all was well."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.meetings import may_give_casting_vote
from bot.rules.facts.findings import Refusal, Result, Waiting
from bot.rules.facts.record import Choice
from bot.services.agenda.coming import update_agendas
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import announce, refresh_card, refresh_notification, refresh_result
from bot.services.common.permissions import check_permission, check_timing, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.decisions.signature import ask_signatories
from bot.services.people.presiding import Presider, presider
from bot.services.record.awaited_rulings import ask_to_rule
from bot.services.record.facts import DecisionFacts
from bot.services.record.first_asked import send_request
from bot.services.record.outcomes import outcome_now, overtaken
from bot.services.record.rules_input import load_facts
from storage.facts import Act, Step, StepKind
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from bot.rules.facts.findings import Finding, Outcome
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class GiveCastingVote:
    """`choice`: for or against. A casting vote that is not given leaves the tie as it is."""

    act: Act
    decision: str
    choice: Choice


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class CastingGiven:
    decision: str
    ref: str
    seat: str
    choice: Choice
    result: Result


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfirmResult:
    """`note`: anything that the record should say of how the vote was taken."""

    act: Act
    decision: str
    note: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Confirmed:
    decision: str
    ref: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PresiderQuery:
    """Whether whoever asks is asked for a step that only whoever presides takes: `kind`."""

    act: Act
    decision: str
    kind: StepKind


def not_asked(tx: Transaction, query: PresiderQuery) -> Refusal | None:
    """Why the step is not asked of this person now; None: it is."""
    decision = tx.decision(query.decision)
    if decision is None:
        return refuse_unknown("no-such-decision")
    facts, presiding = load_facts(tx, decision), presider(tx, decision, tx.terms_on(decision))
    why = _no_casting if query.kind is StepKind.CASTING else _no_confirmation
    finding = why(tx, facts, presiding, tx.now())
    return None if finding is None else Refusal(finding=finding)


def ask_presider(tx: Transaction, decision: Decision, terms: Terms, outcome: Outcome) -> None:
    """Owe whoever presides what they are asked at the close: a casting vote, or else whether all was in order."""
    presiding = presider(tx, decision, terms)
    if presiding is None:
        return
    if Waiting.CASTING_VOTE in outcome.waiting_for:
        send_request(tx, "casting-request", decision, [presiding.person])
    elif wants_confirmation(terms, outcome):
        send_request(tx, "confirmation-request", decision, [presiding.person])


def wants_confirmation(terms: Terms, outcome: Outcome | None) -> bool:
    """Whether the terms ask the chair to confirm how this was decided: a vote was held, or agreement sought."""
    return terms.confirmation is not None and outcome is not None and outcome.present is not None


def give_casting_vote(tx: Transaction, command: GiveCastingVote) -> CastingGiven | Refusal:
    """Break an exact tie. What was announced stays on record; the outcome follows from it and from this step."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    facts = load_facts(tx, decision)
    presiding = presider(tx, decision, terms)
    finding = _no_casting(tx, facts, presiding, now)
    if finding is not None or presiding is None:
        return refuse(tx, "casting", finding or not_met(terms, "not-the-casting-voter", "tie", presiding=""), decision)

    step = _step(tx, decision, StepKind.CASTING, presiding, now)
    tx.add_step(replace(step, choice=command.choice))
    data = {"seat": presiding.seat, "choice": command.choice.value}
    tx.log(decision.body, "slack:casting:given", data, decision=decision.id)
    after = load_facts(tx, decision)
    outcome = outcome_now(tx, after)

    announce(tx, "casting-given", decision, {**data, "by": command.act.person})
    refresh_notification(tx, "casting-request", decision, command.act.person, decision.id)
    if wants_confirmation(terms, outcome) and confirmation_of(after) is None:
        send_request(tx, "confirmation-request", decision, [command.act.person])
        tx.redraw(key=f"confirmation-request:{decision.id}:{command.act.person}")
    refresh_card(tx, decision)
    refresh_result(tx, decision)
    ask_signatories(tx, after)
    ask_to_rule(tx, after)
    update_agendas(tx, decision.body)
    result = outcome.result if outcome else Result.TIED
    return CastingGiven(
        decision=decision.id, ref=decision.ref, seat=presiding.seat, choice=command.choice, result=result
    )


def _no_casting(tx: Transaction, facts: DecisionFacts, presiding: Presider | None, now: datetime) -> Finding | None:
    """Why there is nothing to break, or not by this person: nobody hears of another who is asked where none is."""
    decision = facts.decision
    terms = tx.terms_on(decision)
    if (early := check_timing("casting", decision, now)) is not None:
        return early
    if facts.casting is not None:
        given = facts.casting.choice
        return not_met(terms, "casting-given", "tie", choice=given.value if given else "")
    outcome = outcome_now(tx, facts)
    tied = outcome is not None and Waiting.CASTING_VOTE in outcome.waiting_for
    if tied and (gone := overtaken(tx, decision, "tie")) is not None:
        return gone
    seat = presiding.seat if presiding else None
    finding = may_give_casting_vote(terms, by=seat, tied=tied, presiding=seat, recused=facts.recused)
    if finding.code == "no-tie":
        result = outcome.result.value if outcome else ""
        return not_met(terms, "no-tie-to-break", "tie", ref=decision.ref, result=result)
    return _unfit(tx, "casting", facts, presiding, now) if finding.met else finding


def confirm_result(tx: Transaction, command: ConfirmResult) -> Confirmed | Refusal | FieldErrors:
    """Record that whoever presides answers for how the vote was taken; it changes no result."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now = tx.now()
    terms = tx.terms_on(decision)
    facts = load_facts(tx, decision)
    presiding = presider(tx, decision, terms)
    finding = _no_confirmation(tx, facts, presiding, now)
    if finding is not None or presiding is None:
        otherwise = not_met(terms, "not-the-confirmer", "confirmation", presiding="")
        return refuse(tx, "confirmation", finding or otherwise, decision)
    note = clean_text(command.note, lines=True)
    if (wrong := check_words(note, name="note", limit=REASON_LIMIT, required=False)) is not None:
        return FieldErrors(errors={"note": wrong})

    step = _step(tx, decision, StepKind.CONFIRMED, presiding, now)
    tx.add_step(replace(step, words=note))
    data = {"seat": presiding.seat, "note": tx.text(note) if note else None}
    tx.log(decision.body, "slack:result:confirmed", data, decision=decision.id)

    refresh_notification(tx, "confirmation-request", decision, command.act.person, decision.id)
    refresh_card(tx, decision)
    refresh_result(tx, decision)
    return Confirmed(decision=decision.id, ref=decision.ref)


def confirmation_of(facts: DecisionFacts) -> Step | None:
    """The chair's word that the vote was properly taken, once it is given."""
    return next((step for step in facts.steps if step.kind is StepKind.CONFIRMED), None)


def _no_confirmation(
    tx: Transaction, facts: DecisionFacts, presiding: Presider | None, now: datetime
) -> Finding | None:
    if (early := check_timing("confirmation", facts.decision, now)) is not None:
        return early
    terms, done = tx.terms_on(facts.decision), confirmation_of(facts)
    if done is not None:
        return not_met(terms, "already-confirmed", "confirmation", person=done.person)
    if not wants_confirmation(terms, facts.decision.outcome):
        return not_met(terms, "no-confirmation-wanted", "confirmation", ref=facts.decision.ref)
    return _unfit(tx, "confirmation", facts, presiding, now)


def _unfit(
    tx: Transaction, act: str, facts: DecisionFacts, presiding: Presider | None, now: datetime
) -> Finding | None:
    """Whether somebody else presides, or it is not the time for it."""
    decision = facts.decision
    is_presiding = presiding is not None and presiding.person == tx.act.person
    roles = frozenset({Role.PRESIDING} if is_presiding else ())
    asked = presiding.person if presiding else ""
    return check_permission(act, roles, decision=decision, terms=tx.terms_on(decision), now=now, presiding=asked)


def _step(tx: Transaction, decision: Decision, kind: StepKind, presiding: Presider, now: datetime) -> Step:
    return Step(
        team=decision.team,
        decision=decision.id,
        kind=kind,
        seat=presiding.seat,
        person=tx.act.person,
        at=now,
    )
