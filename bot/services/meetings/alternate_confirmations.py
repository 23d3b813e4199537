"""Whoever runs a meeting says that a member sent somebody: the member hears of it, and says whether it is so."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal, Waiting
from bot.services.agenda.coming import update_agendas
from bot.services.alternates.at_meetings import only_to_attend, put_out
from bot.services.common.messages import notify, refresh_card, refresh_result
from bot.services.common.permissions import check_role, not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.common.roles import Role
from bot.services.decisions.casting_vote import ask_presider
from bot.services.decisions.closing import find_result_recipients
from bot.services.decisions.ratification import ask_to_record
from bot.services.decisions.reopening import redraw_earlier
from bot.services.decisions.signature import ask_signatories
from bot.services.meetings.attendance import note, noted
from bot.services.meetings.ratification import find_pending_ratifications
from bot.services.people.at_meeting import (
    after_votes,
    announce_at,
    load_meeting,
    open_at,
    refuse_at,
    retell_at,
    tell_at,
)
from bot.services.people.presiding import presiding_over
from bot.services.people.unconfirmed_alternates import latest
from bot.services.record.awaited_rulings import ask_to_rule
from bot.services.record.outcomes import outcome_now
from bot.services.record.rules_input import load_facts
from storage.facts import Act, DecisionState, PresenceState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision
    from storage.facts.around_meetings import Sending
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerSending:
    """`sent`: whether the member sent whoever was noted as acting for them; `attends`: to attend, and not to vote."""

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
    """Say once whether one sent them. If not, they leave the seat, and a vote that they cast there counts for nobody.

    A result that had waited for the answer follows from it; what was announced stays on record.
    """
    sending = tx.sending(command.sending)
    house = load_meeting(tx, sending.meeting) if sending else None
    if sending is None or house is None:
        return refuse_unknown("no-such-offer")
    roles = frozenset({Role.GRANTOR} if sending.member == command.act.person else ())
    finding = check_role("alternate-confirmation", roles, house.terms)
    said = latest(tx.sendings(house.meeting.id))[sending.seat, sending.person]
    if finding is None and said.sent is not None:
        finding = not_met(house.terms, "already-answered", "alternates", state="accepted" if said.sent else "declined")
    if finding is not None:
        return refuse_at(tx, "alternate-confirmation", finding, house)

    at = after_votes(tx, house.meeting.id, tx.now())
    attends = command.sent and command.attends
    answer = replace(sending, id=tx.new_id(), said_by=command.act.person, sent=command.sent, attends=attends, at=at)
    tx.add_sending(answer)
    data = {"meeting": house.meeting.id, "of_seat": answer.seat, "person": answer.person, "sent": answer.sent}
    data |= {"attends": True} if answer.attends else {}
    tx.log(house.body.id, "slack:alternate:confirmation", data)
    if not answer.sent:
        _out(tx, house, answer)
    elif answer.attends:
        only_to_attend(tx, house, answer.seat, answer.person)
    decided = _decided(tx, house)
    heard = {one.ref: _who_heard(tx, one) for one in decided}
    settled = [one.ref for one in decided if _follows(tx, one)]
    update_agendas(tx, house.body.id)
    if answer.sent:
        _ask_again(tx, house)

    retell_at(tx, "alternate-noted", house, answer.member, sending.id, sending=sending.id, settled=settled)
    if settled or answer.attends or not answer.sent:
        announce_at(tx, "alternate-confirmed", house, answer.id, sending=answer.id, settled=settled)
    for person in sorted(frozenset[str]().union(*(heard[ref] for ref in settled)) - {answer.member}):
        tell_at(tx, "alternate-confirmed", house, person, answer.id, sending=answer.id, settled=settled)
    _ask_presider_to_rule(tx, house)
    noted(tx, house)
    return SendingAnswered(meeting=house.meeting.id, seat=answer.seat, person=answer.person, sent=answer.sent is True)


def _out(tx: Transaction, house: MeetingFacts, answer: Sending) -> None:
    """Whoever was not sent is there for the seat no more, and the member as they were; what is open is theirs again."""
    if house.there.get(answer.seat) == answer.person:
        was = tx.presence_of(house.meeting.id, answer.seat, answer.member)
        note(tx, house, answer.seat, answer.member, was.state if was else PresenceState.EXPECTED, answer.at)
    put_out(tx, house, answer.seat, answer.person, "not-sent")


def _ask_presider_to_rule(tx: Transaction, house: MeetingFacts) -> None:
    """Who rules on an interest may be another now: whoever presides, once their member has confirmed them."""
    for decision in open_at(tx, house.meeting.id):
        for conflict in (one for one in tx.conflicts(decision.id) if one.ruling is None):
            person = presiding_over(tx, decision, tx.terms_on(decision), conflict).person
            if person is not None:
                notify(tx, "conflict-ruling", decision, person, conflict.id, data={"conflict": conflict.id})


def _ask_again(tx: Transaction, house: MeetingFacts) -> None:
    """What the meeting could not ratify for want of those whom their members had not confirmed may be recorded now."""
    for decision, meeting in find_pending_ratifications(tx, house.body.id, tx.now()):
        if meeting.id == house.meeting.id:
            ask_to_record(tx, decision, meeting, anew=True)


def _decided(tx: Transaction, house: MeetingFacts) -> list[Decision]:
    """What was decided at the meeting."""
    put = (tx.lock_decision(one.decision, exclusive=True) for one in tx.tabled_at(house.meeting.id))
    return [one for one in put if one is not None and one.state is DecisionState.CLOSED]


def _who_heard(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Who was told in person how it had ended: what they read is drawn anew."""
    if decision.outcome is None:
        return frozenset()
    people = find_result_recipients(tx, load_facts(tx, decision), decision.outcome)
    for person in people:
        tx.redraw(key=f"result-notice:{decision.id}:{person}")
    return frozenset(people)


def _follows(tx: Transaction, decision: Decision) -> bool:
    """Have a result drawn anew; whether it had waited for the answer just given, and waits for none any more."""
    facts = load_facts(tx, decision)
    before, outcome = outcome_now(tx, replace(facts, sendings=facts.sendings[:-1])), outcome_now(tx, facts)
    if before is None or outcome is None:
        return False
    refresh_card(tx, decision)
    refresh_result(tx, decision)
    redraw_earlier(tx, decision)
    ask_signatories(tx, facts)  # one whom the member did not send had no part in it, and may sign
    if Waiting.MEMBER not in before.waiting_for or Waiting.MEMBER in outcome.waiting_for:
        return False
    ask_to_rule(tx, facts)
    ask_presider(tx, decision, tx.terms_on(decision), outcome)
    return True
