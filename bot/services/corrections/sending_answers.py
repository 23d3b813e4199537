"""Follow a member's word on a deputy, or the Chair's on a nomination, through to whatever waited for it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.corrections.waiting import ask_again
from bot.services.meetings.alternate_confirmations import AnswerSending, SendingAnswered, answer_sending
from bot.services.minutes.write_up_answers import settle_nominated
from bot.services.people.at_meeting import load_meeting

if TYPE_CHECKING:
    from bot.services.minutes.stored import StoreCopies
    from storage.transaction import Transaction


def answer_sending_and_release(
    tx: Transaction, command: AnswerSending, store_copies: StoreCopies | None = None
) -> SendingAnswered | Refusal:
    """Like `answer_sending`, but the Chair's answer on a nomination also releases or voids what waited for it.

    A deputy who is confirmed is asked about any corrections that wait for a second person.
    """
    result, sending = answer_sending(tx, command), tx.sending(command.sending)
    if isinstance(result, Refusal) or sending is None or (meeting := load_meeting(tx, sending.meeting)) is None:
        return result
    if sending.stand_in:
        settle_nominated(tx, meeting, sending.stand_in, store_copies, is_confirmed=command.sent)
    elif command.sent:
        ask_again(tx, meeting, store_copies)
    return result
