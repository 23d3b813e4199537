"""The check step before a chair's action: show what it would do, and take it once that is confirmed."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Waiting
from bot.rules.parsing.currencies import STERLING
from bot.services.common.currency import get_currency
from bot.services.common.refusals import refuse_unknown
from bot.services.decisions.opening import Opened, Ready, open_decision, ready_to_open
from bot.services.decisions.papers import with_files_stored
from bot.services.decisions.proposal import as_kept, as_typed
from bot.services.decisions.signature import signatories
from bot.services.record.balances import Balance
from bot.services.record.disputes import waits_for
from bot.services.record.outcomes import ended
from bot.services.record.overspending import OverspendingQuery, read_overspending
from bot.services.record.rules_input import load_facts
from bot.services.record.second_person import has_avoided_rule
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.common.fields import FieldErrors
    from bot.services.decisions.chairs_action import ActionHeld
    from bot.services.decisions.proposal import OpenDecision
    from bot.services.votes.seconding import ToBeSeconded
    from storage.facts import Act
    from storage.transaction import Transaction

    Taken = Opened | ToBeSeconded | ActionHeld | Refusal | FieldErrors

_REASON_TO_COME = "-"


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ActionChecked:
    """A valid form, and what submitting it would do. Nothing is decided or sent yet.

    A form is too long for Slack to carry between screens, so the next step reads it from this stored result.
    """

    request: str
    person: str
    form: dict[str, Any]
    title: str
    amount_pence: int | None
    is_held: bool
    """Someone else must first confirm that it is a different matter, or second it."""
    needs_signature: bool
    signatories: tuple[str, ...]
    """Their names."""
    withdraws: str
    """The reference of the chair's action that it corrects, or ""."""
    needs_cost_confirmed: bool = False
    needs_rule_confirmed: bool = False
    currency: str = STERLING
    overspending: Balance | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeAction:
    """`checked` is the `request` of an `ActionChecked`. `reason` says what was wrong with the action it corrects."""

    act: Act
    checked: str
    reason: str = ""


def check_action(tx: Transaction, command: OpenDecision) -> ActionChecked | Taken:
    """Validate the form for a chair's action, and rehearse it. If the terms make it a short vote, start that vote."""
    command = replace(command, withdrawal_reason=_REASON_TO_COME)
    ready = ready_to_open(tx, command)
    if not isinstance(ready, Ready):
        return ready
    if ready.draft.closes_at is not None:
        return open_decision(tx, command)
    needs_signature, needs_cost_confirmed, names = False, False, tuple[str, ...]()
    needs_rule_confirmed, command = False, with_files_stored(tx, command)
    overspending = None
    with tx.rehearse() as trial:
        result = open_decision(trial, command)
        trial.settle_consequences()  # Asking the signatories starts any veto period.
        if isinstance(result, Opened) and (decision := trial.decision(result.decision)) is not None:
            facts, needs_cost_confirmed = load_facts(trial, decision).as_confirmed, has_avoided_rule(trial, decision)
            needs_signature = Waiting.SIGNATURE in waits_for(trial, facts) and decision.veto_until is None
            needs_rule_confirmed = bool((outcome := ended(trial, decision)) and outcome.unchecked_rules)
            people = trial.people(signatories(trial, trial.terms_on(decision), facts))
            names = tuple(person.name for person in people.values())
            overspending = read_overspending(trial, OverspendingQuery(act=command.act, decision=decision.id))
    earlier = ready.withdraws
    return ActionChecked(
        request=command.act.request,
        person=command.act.person,
        form=as_kept(replace(command, withdraws=earlier.id if earlier else "")),
        title=ready.draft.title,
        amount_pence=ready.draft.amount_pence,
        currency=get_currency(tx, command.body),
        is_held=not isinstance(result, Opened),
        needs_signature=needs_signature,
        signatories=names,
        withdraws=earlier.ref if earlier else "",
        needs_cost_confirmed=needs_cost_confirmed,
        needs_rule_confirmed=needs_rule_confirmed,
        overspending=overspending,
    )


def take_action(tx: Transaction, command: TakeAction) -> Taken:
    """Take the chair's action that this person has checked. Every check is made again."""
    checked = tx.find_result(command.checked)
    if not isinstance(checked, ActionChecked) or checked.person != command.act.person:
        return refuse_unknown("no-such-decision")
    form = as_typed(checked.form, command.act)
    return open_decision(tx, replace(form, can_ask=checked.form["can_ask"], withdrawal_reason=command.reason))
