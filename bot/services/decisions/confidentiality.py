"""Mark a decision confidential after it has started, or lift its confidentiality."""

from dataclasses import dataclass
from datetime import date

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.agenda.confidentiality import KeepConfidential, Kept, keep_confidential, name_later_business
from bot.services.agenda.later_business import hide_decision, keep_from
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import Role, check_role, not_met
from bot.services.participants.confidentiality import can_read_decision
from bot.services.participants.decision_roles import offices
from bot.services.participants.kept_out import KEPT_FROM, NO_CHANGE, KeptOutChange, check_kept_out_change
from bot.services.participants.presiding import presider
from bot.services.participants.seats import seated_under
from bot.services.shared_writes.messages import send_confidential_copies
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from storage.facts import Act, Decision
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class MarkDecision:
    act: Act
    decision: str
    reason: str
    kept_out: KeptOutChange = NO_CHANGE


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionMarked:
    """The other votes, and the days of the meetings with items, that were hidden with it."""

    decision: str
    later_refs: tuple[str, ...] = ()
    later_meetings: tuple[date, ...] = ()


def mark_decision(tx: Transaction, command: MarkDecision) -> DecisionMarked | Kept | Refusal | FieldErrors:
    """Make a decision confidential, at any stage. A motion is as confidential as its item, so that is marked."""
    decision, person = tx.decision(command.decision), command.act.person
    if decision is None:
        return refuse_unknown("no-such-decision")
    reason = clean_text(command.reason, lines=True)
    if (error := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        return FieldErrors(errors={"reason": error})
    if (tabled := tx.tabled(decision.id)) is not None:
        marking = KeepConfidential(act=command.act, item=tabled.item, reason=reason, kept_out=command.kept_out)
        return keep_confidential(tx, marking)
    terms = tx.terms_on(decision)
    roles = offices(tx, decision, terms, person)
    if (chair := presider(tx, decision, terms)) is not None and chair.person == person:
        roles |= {Role.PRESIDING}
    finding = check_may_mark(tx, decision, terms, roles, person)
    if finding is None and not can_read_decision(tx, decision):
        finding = not_met(terms, "item-hidden", "conflicts")
    if finding is not None:
        return refuse(tx, "marking", finding, decision)
    if (error := check_kept_out_change(tx, decision, command.kept_out, reason)) is not None:
        return FieldErrors(errors={KEPT_FROM: error})
    refs, days = name_later_business(tx, decision)
    hide_decision(tx, decision, reason)
    keep_from(tx, decision, command.kept_out.added, command.kept_out.removed)
    return DecisionMarked(decision=decision.id, later_refs=refs, later_meetings=days)


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeKeptOut:
    act: Act
    decision: str
    kept_out: KeptOutChange


def change_kept_out(tx: Transaction, command: ChangeKeptOut) -> DecisionMarked | Refusal | FieldErrors:
    """Change who must not read a decision that is already confidential."""
    decision = tx.decision(command.decision)
    if decision is None or not can_read_decision(tx, decision):
        return refuse_unknown("no-such-decision")
    if (error := check_kept_out_change(tx, decision, command.kept_out, decision.confidential)) is not None:
        return FieldErrors(errors={KEPT_FROM: error})
    keep_from(tx, decision, command.kept_out.added, command.kept_out.removed)
    return DecisionMarked(decision=decision.id)


def check_may_mark(
    tx: Transaction, decision: Decision, terms: Terms, roles: frozenset[Role], person: str
) -> Finding | None:
    """As at a meeting, anyone whose seat may take the chair counts as a Vice Chair. Putting a motion gives no right."""
    if decision.channel is Channel.MEETING:
        roles -= {Role.OPENER}
    other_seats = set(terms.may_preside) - {terms.chair, terms.vice_chair}
    if other_seats and person in map(seated_under(tx, decision.body, terms).get, other_seats):
        roles |= {Role.VICE_CHAIR}
    return check_role("marking", roles, terms)


@dataclass(frozen=True, slots=True, kw_only=True)
class Disclose:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Disclosed:
    decision: str
    ref: str


def disclose(tx: Transaction, command: Disclose) -> Disclosed | Refusal:
    """Make a confidential decision and its papers public. Its opener or the chair may, if they can read it."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms = tx.terms_on(decision)
    roles = offices(tx, decision, terms, command.act.person)
    finding = check_role("disclosure", roles, terms)
    if finding is None and not can_read_decision(tx, decision):
        finding = not_met(terms, "item-hidden", "conflicts")
    if finding is not None:
        return refuse(tx, "disclosure", finding, decision)
    if decision.confidential is not None:
        send_confidential_copies(tx, decision)
        tx.update_decision(decision.id, confidential=None)
        tx.log(decision.body, "slack:decision:disclosed", {"ref": decision.ref}, decision=decision.id)
    return Disclosed(decision=decision.id, ref=decision.ref)
