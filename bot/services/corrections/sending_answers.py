"""Follow a member's word on a deputy, or the Chair's on a nomination, through to whatever waited for it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.services.corrections.deputy_answers import list_attended, settle_deputy
from bot.services.corrections.waiting import ask_again
from bot.services.meetings.alternate_confirmations import AnswerSending, SendingAnswered, answer_sending
from bot.services.minutes.confirmed import tell_if_all_confirmed
from bot.services.minutes.corrections import list_as_accepted
from bot.services.minutes.write_up_answers import settle_nominated
from bot.services.people.at_meeting import load_meeting
from bot.services.people.unconfirmed_alternates import latest
from storage.facts import MinutesState

if TYPE_CHECKING:
    from bot.services.minutes.action_drafts import Redrafter
    from storage.facts.around_meetings import Sending
    from storage.transaction import Transaction


def answer_sending_and_release(
    tx: Transaction, command: AnswerSending, redrafter: Redrafter | None = None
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
    reply = latest(tx.sendings(sending.meeting))[sending.seat, sending.person]
    contradicts_record = reply.attends or not reply.sent

    def store_copies(tx: Transaction, ident: str) -> None:
        if redrafter is not None and not (contradicts_record and ident == reply.meeting):
            redrafter.store_copies(tx, ident)  # A corrected draft is stored once, with its correction.

    if sending.stand_in:
        settle_nominated(tx, meeting, sending.stand_in, store_copies, is_confirmed=command.sent)
    else:
        settle_deputy(tx, meeting, reply, attended, store_copies)
        if command.sent:
            ask_again(tx, meeting, store_copies)
    if not contradicts_record:
        tell_if_all_confirmed(tx, sending.meeting)
    elif redrafter is not None:
        _correct_draft(tx, reply, redrafter)
    return result


def _correct_draft(tx: Transaction, reply: Sending, redrafter: Redrafter) -> None:
    """List an answer that contradicts a sent draft as a correction, so that members get the draft they will approve."""
    meeting, author = load_meeting(tx, reply.meeting), tx.person(tx.act.person)
    if meeting is None or meeting.sitting.minutes is not MinutesState.DRAFT:
        return
    kind = "attends" if reply.attends else "not-sent"
    reason = redrafter.describe_answer("not-nominated" if reply.stand_in else kind, author.language if author else "en")
    list_as_accepted(tx, meeting, [(tx.act.person, reason)], redrafter.store_copies)
