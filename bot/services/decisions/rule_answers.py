"""Say whether a rule that Quorate can't check is met, for a result that waits for that."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import notify
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.decisions.casting_vote import follow_step
from bot.services.record.outcomes import ended
from bot.services.record.unchecked_rules import OTHERS, map_rule_confirmers, request_rule_confirmations, select_part
from storage.facts.stating import RuleAnswer, Verdict
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.rules.schema.unchecked_slots import UncheckedForm
    from storage.facts import Act, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerRules:
    """The answer is for each rule on `decisions` that waits for this person, or only for the one in `rule`."""

    act: Act
    decisions: tuple[str, ...]
    verdict: Verdict
    rule: str = ""
    reason: str = ""
    """Why a rule is not met."""
    part: str = ""
    """`AGREEMENT` or `OTHERS`, if the person was asked both for their agreement and about other rules."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RulesAnswered:
    refs: tuple[str, ...]


def answer_rules(tx: Transaction, command: AnswerRules) -> RulesAnswered | Refusal | FieldErrors:
    """Record the answer on each result that still waits for this person. Refuse if none does."""
    tabled = tx.tabled(command.decisions[0]) if command.decisions else None
    if tabled is not None:
        tx.lock_meeting(tabled.meeting)  # A meeting is locked before its motions.
    decisions = [*filter(None, (tx.lock_decision(name, exclusive=True) for name in dict.fromkeys(command.decisions)))]
    if not decisions:
        return refuse_unknown("no-such-decision")
    asked = [(decision, _list_asked(tx, decision, command)) for decision in decisions]
    if not any(rules for _, rules in asked):
        first = decisions[0]
        code = "not-asked-to-confirm" if map_rule_confirmers(tx, first) else "nothing-to-confirm"
        return refuse(tx, "confirmation", not_met(tx.terms_on(first), code, "membership"), first)
    reason, is_refused = clean_text(command.reason, lines=True), command.verdict is Verdict.NOT_MET
    if (error := check_words(reason, name="reason", limit=REASON_LIMIT, required=is_refused)) is not None:
        return FieldErrors(errors={"reason": error})
    for decision, rules in asked:
        for rule in rules:
            _record_answer(tx, decision, rule, command.verdict, reason)
    answered = [decision for decision, rules in asked if rules]
    for decision in answered:
        follow_step(tx, decision, "")
        request_rule_confirmations(tx, decision)
        is_settled = (outcome := ended(tx, decision)) is not None and not outcome.unchecked_rules
        if is_settled and tabled is None and decision.opened_by != tx.act.person:  # An edited card alerts no one.
            notify(tx, "result-notice", decision, decision.opened_by, f"{decision.id}:rules")
    return RulesAnswered(refs=tuple(decision.ref for decision in answered))


def _list_asked(tx: Transaction, decision: Decision, command: AnswerRules) -> list[UncheckedForm]:
    """That a rule doesn't apply is never an answer to a request for someone's own agreement."""
    rules = select_part(map_rule_confirmers(tx, decision).get(tx.act.person, ()), command.part)
    if command.verdict is Verdict.NOT_APPLICABLE:
        rules = select_part(rules, OTHERS)
    return [rule for rule in rules if command.rule in ("", rule.id)]


def _record_answer(tx: Transaction, decision: Decision, rule: UncheckedForm, verdict: Verdict, reason: str) -> None:
    answer = RuleAnswer(
        team=decision.team,
        id=tx.new_id(),
        decision=decision.id,
        rule=rule.id,
        verdict=verdict,
        amount_pence=decision.amount_pence,
        reason=reason,
        person=tx.act.person,
        at=tx.now(),
    )
    tx.add(answer)
    outcome = ended(tx, decision)
    data = {"rule": rule.id, "verdict": verdict.value, "reason": tx.text(reason) if reason else None}
    result = outcome.result.value if outcome else ""
    tx.log(decision.body, "slack:rule:answered", data | {"result": result}, decision=decision.id)
