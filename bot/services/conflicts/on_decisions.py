"""Declare an interest in a decision, and rule on it: take part, speak without voting, or withdraw."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import get_body, notify, refresh_notification
from bot.services.common.permissions import check_permission, check_timing, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.common.roles import Role
from bot.services.conflicts.abstention_told import called, tell_abstention
from bot.services.conflicts.own_rulings import rule_for_oneself
from bot.services.conflicts.standing_rulings import check_reason
from bot.services.decisions.matter_interests import apply_interests, ask_for_ruling, record_ruling
from bot.services.decisions.ruling_effects import carry_out_ruling, rule_after_close, too_late_to_rule
from bot.services.decisions.successors import can_bar_seat
from bot.services.people.on_decision import right_to_vote
from bot.services.people.presiding import list_vote_rulers, presiding_over
from storage.facts import Act, Conflict, DecisionState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Decision
    from storage.transaction import Transaction

KINDS = ("financial", "professional", "personal", "indirect")


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclareConflict:
    """A declaration of interest. `kind` is one of `KINDS`, and `nature` describes it in the member's own words.

    `votes` says whether they will still vote, if the terms leave that choice to them.
    """

    act: Act
    decision: str
    kind: str
    nature: str
    votes: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictDeclared:
    """The stored declaration.

    `asked` is the person asked to rule, in the role `asked_as`, or None if no one can. `ruling` is set if the member
    decided for themselves.
    """

    conflict: str
    decision: str
    ref: str
    seat: str
    asked: str | None
    asked_as: str
    ruling: Ruling | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RuleOnConflict:
    """`reason` is needed to change a ruling that has applied on an earlier occasion."""

    act: Act
    conflict: str
    ruling: Ruling
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictRuled:
    """`voided` is the number of ballots that the ruling voided."""

    conflict: str
    decision: str
    ref: str
    seat: str
    ruling: Ruling
    voided: int


def declare_conflict(tx: Transaction, command: DeclareConflict) -> ConflictDeclared | Refusal | FieldErrors:
    """Record an interest in a decision and ask the chair to rule on it. It bars nothing until the ruling.

    If the terms let members decide for themselves, their choice is applied at once instead.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now, terms = tx.now(), tx.terms_on(decision)
    right = right_to_vote(tx, decision, terms, command.act.person, None)
    if isinstance(right, Finding):
        return refuse(tx, "conflict", right, decision)
    if (late := check_timing("conflict", decision, now)) is not None:
        return refuse(tx, "conflict", late, decision)
    nature = clean_text(command.nature, lines=True)
    if (errors := _validate_declaration(command.kind, nature)) is not None:
        return errors
    conflict = Conflict(
        team=command.act.team,
        id=tx.new_id(),
        decision=decision.id,
        seat=right.seat,
        declared_by=command.act.person,
        kind=command.kind,
        nature=nature,
        declared_at=now,
        bars_seat=can_bar_seat(tx, decision, right.seat, command.act.person),
    )
    if not terms.conflicts.members_decide:
        return enter_conflict(tx, decision, conflict)
    ruling = Ruling.TAKE_PART if command.votes else Ruling.WITHDRAW
    rule_for_oneself(tx, decision, conflict, ruling)
    return ConflictDeclared(
        conflict=conflict.id,
        decision=decision.id,
        ref=decision.ref,
        seat=conflict.seat,
        asked=conflict.declared_by,
        asked_as="member",
        ruling=ruling,
    )


def _validate_declaration(kind: str, nature: str) -> FieldErrors | None:
    errors = {}
    if kind not in KINDS:
        errors["kind"] = Finding(code="kind-unknown", met=False, facts={"kinds": KINDS}, reading="entry")
    if (problem := check_words(nature, name="nature", limit=REASON_LIMIT)) is not None:
        errors["nature"] = problem
    return FieldErrors(errors=errors) if errors else None


def enter_conflict(tx: Transaction, decision: Decision, conflict: Conflict) -> ConflictDeclared:
    """Store an interest in a decision's matter, and ask the person who presides to rule on it."""
    presiding = ask_for_ruling(tx, decision, conflict)
    apply_interests(tx, decision.matter)
    return ConflictDeclared(
        conflict=conflict.id,
        decision=decision.id,
        ref=decision.ref,
        seat=conflict.seat,
        asked=presiding.person,
        asked_as=presiding.as_what,
    )


def rule_on_conflict(tx: Transaction, command: RuleOnConflict) -> ConflictRuled | Refusal:
    """Rule on a declared conflict. A ruling that bars the vote voids the member's ballot and tells them so.

    The ruling can be changed until the close. `take-part` does not restore a ballot, but lets the member vote again.
    After the close, only a ruling that the result is waiting for is allowed.
    """
    conflict = tx.conflict(command.conflict)
    decision = tx.lock_decision(conflict.decision, exclusive=True) if conflict else None
    if conflict is None or decision is None:
        return refuse_unknown("no-such-offer")
    now = tx.now()
    finding = not_his_to_rule(tx, decision, conflict, now)
    terms = tx.terms_on(decision)
    finding = finding or check_reason(
        tx, terms, decision.matter, conflict, ruling=command.ruling, reason=command.reason
    )
    if finding is not None:
        return refuse(tx, "ruling", finding, decision)

    voided: tuple[str, ...] = ()
    if decision.state is DecisionState.CLOSED:
        rule_after_close(tx, decision, conflict, command.ruling, now)
    else:
        cast = {ballot.id for ballot in tx.ballots(decision.id) if ballot.cast_by == conflict.declared_by}
        member = conflict.declared_by
        voided = carry_out_ruling(tx, decision, conflict, command.ruling, by=command.act.person, at=now, told=member)
        data = {"conflict": conflict.id, "ruling": command.ruling.value, "voided": list(voided)}
        data["ballot"] = next(iter(cast.intersection(voided)), "")
        about = f"{conflict.id}:{now.isoformat()}"
        notify(tx, "conflict-ruled", decision, conflict.declared_by, about, data={**data, "seat": conflict.seat})
        if conflict.raised_by is None:
            refresh_notification(
                tx, "conflict-ruling", decision, command.act.person, conflict.id, data={"conflict": conflict.id}
            )
        elif not command.ruling.recuses:
            tell_abstention(tx, get_body(tx, decision), terms, conflict, called(decision), over=True)
    record_ruling(tx, decision, conflict, command.ruling, command.reason)
    return ConflictRuled(
        conflict=conflict.id,
        decision=decision.id,
        ref=decision.ref,
        seat=conflict.seat,
        ruling=command.ruling,
        voided=len(voided),
    )


def not_his_to_rule(tx: Transaction, decision: Decision, conflict: Conflict, now: datetime) -> Finding | None:
    """Return why the actor may not rule on a conflict (it is their own, they do not preside, or it is too late)."""
    terms = tx.terms_on(decision)
    person = tx.act.person
    if person == conflict.declared_by or conflict.seat in tx.elector_seats(decision.id, person):
        return not_met(terms, "ruling-own-conflict", "conflicts", seat=conflict.seat)
    presiding = presiding_over(tx, decision, terms, conflict)
    roles = frozenset({Role.PRESIDING}) if person in list_vote_rulers(tx, decision, conflict) else frozenset()
    facts = {"presiding": presiding.person or "", "as_what": presiding.as_what}
    finding = check_permission("ruling", roles, decision=decision, terms=terms, now=now, **facts)
    return finding or too_late_to_rule(tx, decision, conflict, now)
