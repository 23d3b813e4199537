"""Confirm or refuse a result that someone else recorded, or that waits on a rule which Quorate can't check."""

from dataclasses import dataclass

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.schema.counting import UncheckedForm
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import PERMISSIONS, not_met
from bot.services.decisions.casting_vote import (
    CASTING_EVENTS,
    ConfirmResult,
    EndTie,
    awaits_chair,
    confirm_result,
    end_due_tie,
)
from bot.services.decisions.recorded_attendance import confirm_proxy_vote
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, roles_at
from bot.services.participants.presiding import presider
from bot.services.results.facts import DecisionFacts
from bot.services.results.outcomes import ended, outcome_now, overtaken
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import (
    is_answerable,
    list_authors,
    list_awaited_givers,
    list_confirmers,
    list_withdrawers,
    needs_witness,
)
from bot.services.shared_writes.confirmations import (
    ENTRY_EVENTS,
    OTHERS,
    add_entry_step,
    map_rule_confirmers,
    request_action_confirmation,
    request_rule_confirmations,
    select_part,
)
from bot.services.shared_writes.messages import notify
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from storage.facts import Act, Decision, StepKind
from storage.facts.stating import RuleAnswer, Verdict
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerEntries:
    """`decisions` are the results of one meeting that the person was shown. No other is answered."""

    act: Act
    decisions: tuple[str, ...]
    is_correct: bool


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class EntriesAnswered:
    refs: tuple[str, ...]


def answer_entries(tx: Transaction, command: AnswerEntries) -> EntriesAnswered | Refusal:
    """Record the answer for each of the results that still waits for this person. Refuse if none does."""
    tabled = tx.tabled(command.decisions[0]) if command.decisions else None
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    if meeting is None:
        return _answer_action(tx, command)
    listed = {motion.decision for motion in tx.tabled_at(meeting.meeting.id)}
    motions = (tx.lock_decision(name, exclusive=True) for name in dict.fromkeys(command.decisions) if name in listed)
    entries = [load_facts(tx, motion) for motion in motions if motion is not None]
    findings = [_check_answer(tx, meeting, facts, is_correct=command.is_correct) for facts in entries]
    answerable = [facts for facts, finding in zip(entries, findings, strict=True) if finding is None]
    if not answerable and findings[0] is not None:
        return refuse(tx, "confirmation", findings[0], entries[0].decision)
    settled = [facts for facts in answerable if not (command.is_correct and _confirm_in_part(tx, meeting, facts))]
    for facts in settled:
        _record_entry_answer(tx, facts, is_correct=command.is_correct)
    for facts in settled:
        _follow_answer(tx, facts, is_correct=command.is_correct)
    return EntriesAnswered(refs=tuple(facts.decision.ref for facts in answerable))


def _confirm_in_part(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> bool:
    """Store an absent member's word on their proxy vote. Return whether the result then still waits for someone."""
    if not confirm_proxy_vote(tx, facts.decision, meeting.meeting.id, list_awaited_givers(tx, facts)):
        return False
    return needs_witness(facts) or bool(list_awaited_givers(tx, facts))


def _answer_action(tx: Transaction, command: AnswerEntries) -> EntriesAnswered | Refusal:
    """Confirm or refuse the cost of a chair's action, or the votes that were recorded between meetings."""
    action = tx.lock_decision(command.decisions[0], exclusive=True) if command.decisions else None
    if action is None:
        return refuse_unknown("no-such-decision")
    facts = load_facts(tx, action)
    if tx.act.person not in list_confirmers(tx, facts):
        code = "not-asked-to-confirm" if is_answerable(tx, action) else "nothing-to-confirm"
        return refuse(tx, "confirmation", not_met(tx.terms_on(action), code, "membership"), action)
    settle_entry(tx, facts, is_correct=command.is_correct)
    request_action_confirmation(tx, action)
    return EntriesAnswered(refs=(action.ref,))


def settle_entry(tx: Transaction, facts: DecisionFacts, *, is_correct: bool) -> None:
    """Confirm or refuse a result as a later meeting decided. The caller has checked that, and locked the decision."""
    _record_entry_answer(tx, facts, is_correct=is_correct)
    _follow_answer(tx, facts, is_correct=is_correct)


def _check_answer(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts, *, is_correct: bool) -> Finding | None:
    decision, terms, person = facts.decision, tx.terms_on(facts.decision), tx.act.person
    if not is_answerable(tx, decision):
        return overtaken(tx, decision, "meeting") or not_met(terms, "nothing-to-confirm", "meeting")
    can_record = not roles_at(tx, meeting, person).isdisjoint(PERMISSIONS["item"].roles)
    is_withdrawal = not is_correct and can_record and person in list_withdrawers(tx, facts)
    if is_withdrawal or person in list_confirmers(tx, facts):
        return None
    return not_met(terms, "not-asked-to-confirm", "meeting")


def _record_entry_answer(tx: Transaction, facts: DecisionFacts, *, is_correct: bool) -> None:
    decision, casting = facts.decision, facts.recorded_casting
    if is_correct and casting is not None:
        add_entry_step(tx, decision, StepKind.CASTING, seat=casting.seat, choice=casting.choice)
        data = {"seat": casting.seat, "choice": casting.choice}
        tx.log(decision.body, CASTING_EVENTS[StepKind.CASTING], data, decision=decision.id)
    kind = StepKind.ENTRY_CONFIRMED if is_correct else StepKind.ENTRY_REFUSED
    add_entry_step(tx, decision, kind)
    outcome = outcome_now(tx, load_facts(tx, decision))
    result = outcome.result.value if outcome else ""
    tx.log(decision.body, ENTRY_EVENTS[kind], {"seat": "", "result": result}, decision=decision.id)


def _follow_answer(tx: Transaction, facts: DecisionFacts, *, is_correct: bool) -> None:
    """Tell the authors, and do whatever the result now needs. One tap also gives the confirmation in the terms."""
    decision, terms, person = facts.decision, tx.terms_on(facts.decision), tx.act.person
    chair = presider(tx, decision, terms)
    if is_correct and chair and chair.person == person and awaits_chair(tx, decision, terms, decision.outcome):
        confirm_result(tx, ConfirmResult(act=tx.act, decision=decision.id))
    if not is_correct and facts.recorded_casting is not None:
        end_due_tie(tx, EndTie(act=tx.act, decision=decision.id))
    for author in () if is_correct else list_authors(facts):
        if author != person:
            notify(tx, "entry-refused", decision, author, decision.id, data={"by": person})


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
            _record_rule_answer(tx, decision, rule, command.verdict, reason)
    answered = [decision for decision, rules in asked if rules]
    for decision in answered:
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


def _record_rule_answer(
    tx: Transaction, decision: Decision, rule: UncheckedForm, verdict: Verdict, reason: str
) -> None:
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
