"""Correct a decision before anyone has voted: withdraw it, and open the corrected version in its place.

Where the terms let a proposal be amended, that can be done later too: its time starts again, and everybody votes again.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.conduct.support import enough_ask, seconders
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.common.fields import FieldErrors
from bot.services.common.messages import announce, list_members, refresh_card, send_confidential_copies
from bot.services.common.permissions import check_permission
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.decisions.opening import open_ready, ready_to_open
from bot.services.decisions.reopening import tell_those_who_acted
from bot.services.decisions.retired_messages import retire
from bot.services.decisions.vote_reminders import OPENED, list_opening_requests
from bot.services.people.on_decision import offices
from bot.services.record.owing_votes import reminder_key
from bot.services.record.rules_input import load_facts
from bot.services.record.withdrawals import check_free_to_end
from storage.facts import Act, DecisionState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.common.roles import Role
    from bot.services.decisions.proposal import OpenDecision
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectDecision:
    """`form`: the decision as it should have been."""

    act: Act
    decision: str
    form: OpenDecision


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MistakeCorrected:
    """`was`: the reference of the one that was withdrawn."""

    decision: str
    ref: str
    was: str


def correct_decision(tx: Transaction, command: CorrectDecision) -> MistakeCorrected | Refusal | FieldErrors:
    """Withdraw an open decision and open it again as corrected, both or neither. The channel gets the new card alone.

    The new one takes its place: also where it decided an earlier matter again.
    """
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms = tx.terms_on(decision)
    facts = load_facts(tx, decision)
    roles = offices(tx, decision, terms, command.act.person)
    finding = check_free_to_end(facts, terms, command.act.person) or _bar(tx, facts, terms, roles)
    if finding is not None:
        return refuse(tx, "mistake", finding, decision)
    form = replace(
        command.form, act=command.act, body=decision.body, after=decision.again_of or "", matter=decision.matter
    )
    found = ready_to_open(tx, form, corrects=decision.id)
    if isinstance(found, Refusal | FieldErrors):
        return found
    wanted = seconders(tx.terms(found.body.terms), form.decision_class, form.channel)
    if wanted is not None and wanted != seconders(terms, decision.decision_class, decision.channel):
        return FieldErrors(errors={"class": enough_ask(terms, wanted, ())})

    amended = _answered(tx, facts)
    before = {} if amended else _asked(tx, decision)
    tx.update_decision(decision.id, state=DecisionState.WITHDRAWN, processed_at=tx.now())
    opened = open_ready(tx, form, found)
    tx.update_decision(decision.id, corrected_as=opened.ref)
    data = {"ref": decision.ref, "corrected_as": opened.ref}
    tx.log(decision.body, "slack:decision:withdrawn", data, decision=decision.id)

    if amended:
        told = {"by": command.act.person, "amended": opened.ref}
        announce(tx, "withdrawn", decision, told)
        tell_those_who_acted(tx, "withdrawn", decision, told)
    refresh_card(tx, decision)
    send_confidential_copies(tx, decision, but=_ask_in_place(tx, before, opened.decision))
    retire(tx, facts)
    return MistakeCorrected(decision=opened.decision, ref=opened.ref, was=decision.ref)


def _asked(tx: Transaction, decision: Decision) -> dict[str, str]:
    """By person: under which key they have the question, or a confidential decision whole."""
    if decision.confidential is not None:
        return {person: f"matter-told:{decision.id}:{person}" for person in list_members(tx, decision.body)}
    asked = list_opening_requests(tx, decision)
    return {one.person: reminder_key(one.kind, decision, one.about, OPENED) for one in asked}


def _ask_in_place(tx: Transaction, before: Mapping[str, str], corrected: str) -> frozenset[str]:
    """Whoever was asked about the first one finds the corrected one in that message; who they are."""
    decision = tx.decision(corrected)
    now = {} if decision is None else _asked(tx, decision)
    return frozenset(one for one, key in now.items() if one in before and tx.put_in_place(key, before[one]))


def may_correct(tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role]) -> bool:
    """Whether somebody in these roles may put a mistake in it right now."""
    return _bar(tx, facts, terms, roles) is None


def _bar(tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role]) -> Finding | None:
    """Why its words stay as they are."""
    decision = facts.decision
    if (finding := check_permission("mistake", roles, decision=decision, terms=terms, now=tx.now())) is not None:
        return finding
    if decision.channel is Channel.MEETING:
        return Finding(code="mistake-at-meeting", met=False, facts={"ref": decision.ref}, reading="state")
    if terms.channels[decision.channel].amended is None and _answered(tx, facts):
        return Finding(code="answers-are-in", met=False, facts={"ref": decision.ref}, reading="state")
    return None


def _answered(tx: Transaction, facts: DecisionFacts) -> bool:
    """Whether anybody has done anything about it that would be lost; what follows from a standing mandate is not."""
    decision = facts.decision
    moved_on = any(step.at > decision.opened_at for step in facts.steps)
    seconded = seconders(tx.terms(decision.terms), decision.decision_class, decision.channel) is not None
    if seconded or moved_on or facts.statements or facts.conflicts or decision.money_class:
        return True
    sent = any(one.mandate is None for one in facts.nominations) or any(one.mandate is None for one in facts.proxies)
    return sent or tx.has_ballot(decision.id)
