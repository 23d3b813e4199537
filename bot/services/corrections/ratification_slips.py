"""Say when an answer on a ratification is still its recorder's own slip, and follow a change to one."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.write_up_messages import remove_from_batch
from bot.services.common.write_ups import RECEIPT
from bot.services.corrections.ratifications import list_questions
from bot.services.decisions import committed
from bot.services.decisions.ratification import announce_answer, send_stop_notices
from bot.services.record.confirmation_requests import WRITE_UP_REQUEST
from bot.services.record.meeting_entries import list_entries
from bot.services.record.ratification_roll import cast_free_proxies
from bot.services.record.ratification_votes import judged_there, needs_secret_vote
from bot.services.record.restored import was_restored_since
from storage.message_keys import get_subject

if TYPE_CHECKING:
    from bot.services.corrections.ratifications import Question
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.transaction import Transaction


def _find_question(tx: Transaction, meeting: MeetingFacts, decision: str) -> Question | None:
    return next((row for row in list_questions(tx, meeting) if row.decision.id == decision), None)


def is_own_answer(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> bool:
    """Return whether the actor entered an answer that no one has acted on. A refusal tells everyone at once."""
    tx.lock_decision(decision.id, exclusive=True)
    question = _find_question(tx, meeting, decision.id)
    answer = question.answer if question else None
    if question is None or answer is None or not answer.ratified or answer.recorded_by != tx.act.person:
        return False
    if question.others:  # Changing it could also remove or revive an answer that people have been told of.
        return False
    if tx.denials(decision.id) or tx.opened_again(decision.id) or was_restored_since(tx, decision.body, question.at):
        return False
    signature = tx.signature(decision.id)
    if signature is not None and signature.at > question.at:
        return False
    entries = (entry for entry in list_entries(tx, meeting.meeting) if entry.about == decision.id)
    if any(entry.answered_by not in (None, tx.act.person) for entry in entries):
        return False
    since = (message for message in tx.lock_messages(decision=decision.id) if message.ready_at >= question.at)
    return not any(message.kind in (committed.REQUEST, "not-ratified", "result-corrected") for message in since)


def list_lodged_on_answer(tx: Transaction, meeting: MeetingFacts, decision: str) -> set[str]:
    """Return the seats of the absent members whose own instructions were counted on a ratification."""
    question = _find_question(tx, meeting, decision)
    vote = question.entered.vote if question and question.entered else None
    if vote is None:
        return set()
    in_person = set(vote.present) - set(vote.acting)
    return {proxy.grantor for proxy in vote.proxies if proxy.binding and proxy.instruction} - in_person


def is_consensus_barred(tx: Transaction, meeting: MeetingFacts, decision: str) -> bool:
    """Return whether this is a ratification that could not have been entered as agreed in the first place."""
    question = _find_question(tx, meeting, decision)
    if question is None:
        return False
    asked = question.asked
    if needs_secret_vote(asked):
        return True
    return not judged_there(tx, question.decision, cast_free_proxies(asked.vote, {}), ratified=True).met


def follow_answer_slip(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> None:
    """Replace the held messages about the mistaken answer with those that the new one needs."""
    held, question = meeting.meeting, _find_question(tx, meeting, decision.id)
    withdrawn = {row.id for row in list_entries(tx, held) if row.is_correct is False}
    requests = tx.held_messages(held.id, WRITE_UP_REQUEST)
    tx.discard_held_messages([request.key for request in requests if get_subject(request.key) in withdrawn])
    if question is None or question.answer is None:
        remove_from_batch(tx, held.id, decision.id)
        return
    remove_from_batch(tx, held.id, decision.id, kinds=(RECEIPT,))
    if question.waiting is None:
        announce_answer(tx, decision, held, question.answer)
    elif not question.answer.ratified:
        send_stop_notices(tx, decision, held, question.waiting.id, is_unconfirmed=True)
