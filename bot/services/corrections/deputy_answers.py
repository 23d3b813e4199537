"""Count a meeting's ratifications and approvals of minutes again, once a member has answered about their deputy."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.forecast.ratified import RULING_NEEDED
from bot.services.common.messages import refresh_result
from bot.services.common.write_up_messages import remove_from_sent_receipts
from bot.services.corrections.ratifications import list_questions, log_answer, void_answer
from bot.services.decisions.ratification import hold_answer, needs_confirming, record_answer, release_answer
from bot.services.meetings.quorum import inquorate_there
from bot.services.minutes.minutes import list_deputies_for_quorum, update_draft
from bot.services.minutes.write_up_answers import is_from_correction, release_entry, void_entry
from bot.services.people.at_meeting import put_there
from bot.services.people.unconfirmed_alternates import unsent
from bot.services.record.confirmation_requests import request_confirmations
from bot.services.record.confirmers import can_take_effect
from bot.services.record.deputy_doubts import (
    apply_member_answer,
    find_counted_seat,
    is_newly_tied,
    list_awaited_deputies,
)
from bot.services.record.meeting_entries import is_waiting, list_entries
from bot.services.record.ratification_roll import load_as_held
from bot.services.record.ratification_votes import drop_void_casting_vote, judged_there
from storage.facts.meeting_entries import EntryKind

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.rules.facts.record import MeetingVote
    from bot.services.corrections.ratifications import Question
    from bot.services.minutes.stored import StoreCopies
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision, Ratification
    from storage.facts.around_meetings import Sending
    from storage.facts.meeting_entries import MeetingEntry
    from storage.transaction import Transaction


def list_attended(tx: Transaction, meeting: MeetingFacts, request: Sending) -> list[tuple[Question, MeetingFacts]]:
    """Return the ratifications that an unconfirmed deputy was there for, each with the attendance at the time."""
    attended = []
    for question in list_questions(tx, meeting):
        held = load_as_held(tx, meeting.meeting, question.at)
        awaited = question.waiting.awaited_deputies if question.waiting else ()
        # An entry that a correction made is dated after the close, when its deputies may have left.
        left = {seat: person for seat, person in sorted(unsent(tx, request.meeting)) if seat in awaited}
        deputies = {seat: person for seat, person in held.there.items() if person != held.holders.get(seat)}
        held = replace(held, there={**held.there, **left, **deputies})
        if held.there.get(request.seat) == request.person:
            attended.append((question, held))
    return attended


def settle_deputy(
    tx: Transaction,
    meeting: MeetingFacts,
    reply: Sending,
    attended: Iterable[tuple[Question, MeetingFacts]],
    store_copies: StoreCopies | None,
) -> None:
    """Apply a member's answer. `attended` is what `list_attended` gave before that answer was stored."""
    for question, held in attended:
        _settle_ratification(tx, held, question, reply, store_copies)
    for entry in list_entries(tx, meeting.meeting):
        if entry.is_approval and reply.seat in entry.awaited_deputies and is_waiting(tx, entry):
            _settle_approval(tx, meeting, entry, reply, store_copies)
    request_confirmations(tx, meeting.meeting.id)
    update_draft(tx, meeting.meeting.id, store_copies)


def _settle_approval(
    tx: Transaction, meeting: MeetingFacts, entry: MeetingEntry, reply: Sending, store_copies: StoreCopies | None
) -> None:
    held = load_as_held(tx, meeting.meeting, entry.at)
    answers = (True, None) if entry.nominee else (True,)
    held = replace(
        held,
        sitting=replace(held.sitting, item="", presiding=tx.presided(entry.meeting, entry.at)),
        put_there=put_there(tx, held.terms, entry.meeting, held.holders, entry.at, item="", answers=answers),
    )
    if inquorate_there(held) is None:
        release_entry(tx, meeting, tx.set_awaited_deputies(entry, list_deputies_for_quorum(tx, held)), store_copies)
    else:
        void_entry(tx, meeting, entry, sending=reply.id)


def _settle_ratification(
    tx: Transaction, held: MeetingFacts, question: Question, reply: Sending, store_copies: StoreCopies | None
) -> None:
    decision, earlier, entry = question.decision, question.answer, question.waiting
    if earlier is None or earlier.vote is None:
        return
    tx.lock_decision(decision.id, exclusive=True)
    seat = find_counted_seat(held, reply.seat)
    vote = apply_member_answer(held, earlier.vote, seat, sent=bool(reply.sent), attends=reply.attends)
    if vote == earlier.vote:
        if entry is not None and entry.awaited_deputies:
            entry = tx.set_awaited_deputies(entry, list_awaited_deputies(tx, decision, held, earlier))
            release_entry(tx, held, entry, store_copies)
        return
    vote = drop_void_casting_vote(tx, decision, vote)
    answer = None if is_newly_tied(tx, decision, earlier.vote, vote) else _recount(tx, decision, earlier, vote)
    if entry is not None and answer is not None:
        _replace_entry(tx, decision, held, entry, answer)
    elif entry is not None:
        void_entry(tx, held, entry, sending=reply.id)
    elif answer is not None and answer.ratified == earlier.ratified:  # It did not wait, so only its figures change.
        void_answer(tx, decision, earlier, "sending", reply.id)
        log_answer(tx, decision, answer, "sending", reply.id)
        refresh_result(tx, decision)


def _recount(tx: Transaction, decision: Decision, earlier: Ratification, vote: MeetingVote) -> Ratification | None:
    """Return the answer that a vote now gives, or None if it gives none. Only counted hands can give the opposite."""
    for ratified in (earlier.ratified, not earlier.ratified) if vote.voted else (earlier.ratified,):
        finding = judged_there(tx, decision, vote, ratified=ratified)
        if finding.met or finding.code == RULING_NEEDED:
            return replace(earlier, ratified=ratified, vote=vote, waits=not finding.met)
    return None


def _replace_entry(
    tx: Transaction, decision: Decision, held: MeetingFacts, entry: MeetingEntry, answer: Ratification
) -> None:
    kind = EntryKind.RATIFIED if answer.ratified else EntryKind.NOT_RATIFIED
    is_blocked = is_from_correction(tx, held, entry) or not can_take_effect(tx, replace(entry, kind=kind))
    tx.answer_meeting_entry(entry.id, tx.act.person, is_correct=False)
    tx.log(decision.body, "slack:write-up:refused", {"entry": entry.id}, decision=decision.id)
    if is_blocked or needs_confirming(tx, decision, held, answer):
        hold_answer(tx, decision, held, answer)
    else:
        remove_from_sent_receipts(tx, entry.meeting, decision.id)
        record_answer(tx, decision, held.meeting, replace(answer, at=tx.now()))
    release_answer(tx, held.meeting, entry, is_correct=False)
