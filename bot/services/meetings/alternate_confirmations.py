"""Let a member confirm or deny that they sent the alternate who was recorded for them at a meeting."""

from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding, Refusal, Waiting
from bot.services.alternates.at_meetings import only_to_attend, put_out
from bot.services.checks.permissions import Role, check_role, not_met
from bot.services.decisions.closing import find_result_recipients
from bot.services.decisions.ratification import ask_for_outcome
from bot.services.decisions.reopening import redraw_earlier
from bot.services.meetings.attendance import note, noted
from bot.services.meetings.ratification import find_pending_ratifications
from bot.services.participants.attendance import latest, without_withdrawn
from bot.services.participants.contacts import list_outside, select_outside
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import after_votes, load_meeting
from bot.services.results.outcomes import outcome_now
from bot.services.results.rules_input import load_facts
from bot.services.results.status import DecisionStatus, read_status
from bot.services.shared_writes.meeting_messages import announce_at, retell_at, tell_at
from bot.services.shared_writes.messages import refresh_result, update_result
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import Act, Decision, DecisionState, PresenceState
from storage.facts.around_meetings import Sending
from storage.queries.inbox import service_result
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerSending:
    """A member's answer. `sent` confirms that they sent the alternate; `attends` means to attend but not to vote."""

    act: Act
    sending: str
    sent: bool
    attends: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class SendingAnswered:
    meeting: str
    seat: str
    person: str
    sent: bool


def answer_sending(tx: Transaction, command: AnswerSending) -> SendingAnswered | Refusal:
    """Record a member's only answer on whether they sent an alternate, and settle results that awaited it.

    If they did not, the alternate leaves the seat and their vote does not count. Announcements stay on record.
    A member whom the Chair did not nominate keeps their own seat, but does not count as the Chair's deputy.
    """
    sending = tx.sending(command.sending)
    meeting = load_meeting(tx, sending.meeting) if sending else None
    if sending is None or meeting is None:
        return refuse_unknown("no-such-offer")
    roles = frozenset({Role.GRANTOR} if sending.member == command.act.person else ())
    finding = check_role("alternate-confirmation", roles, meeting.terms) or _check_unanswered(tx, meeting, sending)
    if finding is not None:
        return refuse_at(tx, "alternate-confirmation", finding, meeting)

    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting.meeting.id)))
    before = {motion.id: read_status(tx, motion) for motion in motions}
    at = after_votes(tx, meeting.meeting.id, tx.now())
    attends = command.sent and command.attends and not sending.stand_in
    answer = replace(sending, id=tx.new_id(), said_by=command.act.person, sent=command.sent, attends=attends, at=at)
    tx.add_sending(answer)
    data = {"meeting": meeting.meeting.id, "of_seat": answer.seat, "person": answer.person, "sent": answer.sent}
    data |= {"attends": True} if answer.attends else {}
    tx.log(meeting.body.id, "slack:alternate:confirmation", data)
    if not answer.sent and not answer.stand_in:
        _remove_alternate(tx, meeting, answer)
    elif answer.attends:
        only_to_attend(tx, meeting, answer.seat, answer.person)
    decided = _lock_closed_votes(tx, meeting)
    recipients = {decision.ref: _list_told_of_result(tx, decision) for decision in decided}
    settled = [decision.ref for decision in decided if _settle_result(tx, decision, before[decision.id])]
    if answer.sent and answer.stand_in:
        _prompt_ratifications(tx, meeting)

    retell_at(tx, "alternate-noted", meeting, answer.member, sending.id, sending=sending.id, settled=settled)
    if settled or answer.attends or not answer.sent:
        announce_at(tx, "alternate-confirmed", meeting, answer.id, sending=answer.id, settled=settled)
    for person in sorted(frozenset[str]().union(*(recipients[ref] for ref in settled)) - {answer.member}):
        tell_at(tx, "alternate-confirmed", meeting, person, answer.id, sending=answer.id, settled=settled)
    noted(tx, meeting)
    return SendingAnswered(meeting=meeting.meeting.id, seat=answer.seat, person=answer.person, sent=answer.sent is True)


def _check_unanswered(tx: Transaction, meeting: MeetingFacts, sending: Sending) -> Finding | None:
    standing = without_withdrawn(tx.sendings(meeting.meeting.id))
    if all(entry.id != sending.id for entry in standing):
        return not_met(meeting.terms, "offer-ended", "alternates")
    sent = latest(standing)[sending.seat, sending.person].sent
    state = "accepted" if sent else "declined"
    return None if sent is None else not_met(meeting.terms, "already-answered", "alternates", state=state)


def _remove_alternate(tx: Transaction, meeting: MeetingFacts, answer: Sending) -> None:
    """Remove an alternate who was not sent, and restore the member's attendance and their place in open votes."""
    if meeting.there.get(answer.seat) == answer.person:
        was = tx.presence_of(meeting.meeting.id, answer.seat, answer.member)
        note(tx, meeting, answer.seat, answer.member, was.state if was else PresenceState.EXPECTED, answer.at)
    put_out(tx, meeting, answer.seat, answer.person, "not-sent")


def _prompt_ratifications(tx: Transaction, facts: MeetingFacts) -> None:
    """Prompt again for ratifications that the meeting could not record while a nomination was unconfirmed."""
    for decision, meeting in find_pending_ratifications(tx, facts.body.id, tx.now()):
        if meeting.id == facts.meeting.id:
            ask_for_outcome(tx, decision, meeting, f"{meeting.id}:confirmed")


def _lock_closed_votes(tx: Transaction, meeting: MeetingFacts) -> list[Decision]:
    """Lock and return the closed votes of the meeting."""
    decisions = (tx.lock_decision(tabled.decision, exclusive=True) for tabled in tx.tabled_at(meeting.meeting.id))
    return [decision for decision in decisions if decision is not None and decision.state is DecisionState.CLOSED]


def _list_told_of_result(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Return who has a direct message that gives a result, except those who are emailed when it changes."""
    if decision.outcome is None:
        return frozenset()
    told = find_result_recipients(tx, load_facts(tx, decision), decision.outcome)
    emailed = select_outside(tx, (message.to for message in tx.status_messages(decision.id, "result-notice")))
    return frozenset(told).difference(emailed, list_outside(tx, decision.body))


def _settle_result(tx: Transaction, decision: Decision, was: DecisionStatus) -> bool:
    """Refresh a result's messages, and return whether the latest answer was the last one that it waited for."""
    facts = load_facts(tx, decision)
    before, outcome = outcome_now(tx, replace(facts, sendings=facts.sendings[:-1])), outcome_now(tx, facts)
    if before is None or outcome is None:
        return False
    if Waiting.MEMBER in before.waiting_for - outcome.waiting_for:
        update_result(tx, decision)  # The announcement of the answer gives it.
        redraw_earlier(tx, decision)
    elif read_status(tx, decision) != was:
        refresh_result(tx, decision)
        redraw_earlier(tx, decision)
    else:
        tx.changed(decision=decision.id)
    return Waiting.MEMBER in before.waiting_for - outcome.waiting_for
