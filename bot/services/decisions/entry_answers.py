"""Confirm a result that someone else recorded, refuse it, or withdraw your own."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.common.messages import notify
from bot.services.common.permissions import PERMISSIONS, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.decisions.casting_vote import (
    CASTING_EVENTS,
    ConfirmResult,
    EndTie,
    awaits_chair,
    confirm_result,
    end_due_tie,
    follow_step,
)
from bot.services.decisions.meeting_denials import confirm_proxy_vote
from bot.services.decisions.reopening import redraw_earlier
from bot.services.people.at_meeting import load_meeting, roles_at
from bot.services.people.presiding import presider
from bot.services.record.confirmation_requests import request_action_confirmation, request_confirmations
from bot.services.record.confirmers import (
    is_answerable,
    list_authors,
    list_awaited_givers,
    list_confirmers,
    list_withdrawers,
    needs_witness,
)
from bot.services.record.entries import ENTRY_EVENTS, add_entry_step
from bot.services.record.outcomes import outcome_now, overtaken
from bot.services.record.rules_input import load_facts
from storage.facts import Act, StepKind
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Finding
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.facts import DecisionFacts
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
        _record_answer(tx, facts, is_correct=command.is_correct)
    for facts in settled:
        _follow_answer(tx, facts, is_correct=command.is_correct)
    request_confirmations(tx, meeting.meeting.id)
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
    _record_answer(tx, facts, is_correct=is_correct)
    _follow_answer(tx, facts, is_correct=is_correct)
    if facts.room is not None:
        request_confirmations(tx, facts.room.meeting)


def _check_answer(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts, *, is_correct: bool) -> Finding | None:
    decision, terms, person = facts.decision, tx.terms_on(facts.decision), tx.act.person
    if not is_answerable(tx, decision):
        return overtaken(tx, decision, "meeting") or not_met(terms, "nothing-to-confirm", "meeting")
    can_record = not roles_at(tx, meeting, person).isdisjoint(PERMISSIONS["item"].roles)
    is_withdrawal = not is_correct and can_record and person in list_withdrawers(tx, facts)
    if is_withdrawal or person in list_confirmers(tx, facts):
        return None
    return not_met(terms, "not-asked-to-confirm", "meeting")


def _record_answer(tx: Transaction, facts: DecisionFacts, *, is_correct: bool) -> None:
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
    follow_step(tx, decision, "")
    redraw_earlier(tx, decision)
    for author in () if is_correct else list_authors(facts):
        if author != person:
            notify(tx, "entry-refused", decision, author, decision.id, data={"by": person})
