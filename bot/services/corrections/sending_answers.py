"""Follow a member's word on a deputy, or the Chair's on a nomination, through to whatever waited for it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.corrections.deputy_answers import list_attended, settle_deputy
from bot.services.corrections.waiting import ask_again
from bot.services.meetings.alternate_confirmations import AnswerSending, SendingAnswered, answer_sending
from bot.services.minutes.write_up_answers import settle_nominated
from bot.services.people.at_meeting import load_meeting
from bot.services.people.unconfirmed_alternates import latest

if TYPE_CHECKING:
    from bot.services.minutes.stored import StoreCopies
    from storage.transaction import Transaction


def answer_sending_and_release(
    tx: Transaction, command: AnswerSending, store_copies: StoreCopies | None = None
) -> SendingAnswered | Refusal:
    """Like `answer_sending`, but the answer also settles the meeting's ratifications and approvals of minutes.

    A deputy who is confirmed is asked about any corrections that wait for a second person.
    """
    sending = tx.sending(command.sending)
    before = load_meeting(tx, sending.meeting) if sending and not sending.stand_in else None
    attended = list_attended(tx, before, sending) if before and sending else []
    result = answer_sending(tx, command)
    if isinstance(result, Refusal) or sending is None or (meeting := load_meeting(tx, sending.meeting)) is None:
        return result
    if sending.stand_in:
        settle_nominated(tx, meeting, sending.stand_in, store_copies, is_confirmed=command.sent)
        return result
    reply = latest(tx.sendings(sending.meeting))[sending.seat, sending.person]
    settle_deputy(tx, meeting, reply, attended, store_copies)
    if command.sent:
        ask_again(tx, meeting, store_copies)
    return result
