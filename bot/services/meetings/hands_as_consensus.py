"""Record a motion as agreed by consensus, when everyone raised a hand for it but a vote would need more."""

from __future__ import annotations

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.forecast.unanimous import find_consensus_question
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse
from bot.services.decisions.form import has_doubtful_cost
from bot.services.meetings.closing_checks import money_taken_back
from bot.services.meetings.ending_votes import close_now
from bot.services.meetings.hand_over import check_chair_is_free
from bot.services.meetings.tabling import check_may_put
from bot.services.people.meeting_refusals import refuse_at
from bot.services.record.roll import take_roll
from bot.services.record.rules_input import load_facts
from bot.services.votes.show_of_hands import (
    CONSENSUS_FIELD,
    CheckedHands,
    ConsensusReply,
    HandsRecorded,
    build_trial_record,
)
from storage.facts import AgendaItem, Step, StepKind
from storage.transaction import Transaction


def resolve_consensus(
    tx: Transaction, hands: CheckedHands, reply: ConsensusReply
) -> HandsRecorded | Refusal | FieldErrors | None:
    """Ask whether the hands were a consensus, or record that they were. Return None if they are a vote."""
    meeting, decision = hands.meeting, hands.decision
    tabled = tx.tabled(decision.id)
    item = tx.item(tabled.item) if tabled else None
    if item is None:
        return None
    question = _find_question(tx, hands, item)
    if reply is ConsensusReply.UNANSWERED:
        return FieldErrors(errors={CONSENSUS_FIELD: question}) if question else None
    if question is None:
        return refuse(tx, "show-of-hands", Finding(code="hands-changed", met=False, reading="state"), decision)
    if (finding := check_chair_is_free(take_roll(tx, meeting, item))) is not None:
        return refuse_at(tx, "vote-closing", finding, meeting)
    person, now = tx.act.person, tx.now()
    seat = next((seat for seat, present in meeting.there.items() if present == person), "")
    tx.add(Step(team=decision.team, decision=decision.id, kind=StepKind.AGREED, seat=seat, person=person, at=now))
    tx.log(decision.body, "slack:hands:agreed", {"meeting": item.meeting, "item": item.id}, decision=decision.id)
    closed = close_now(tx, meeting, decision, item, now)
    return HandsRecorded(decision=decision.id, ref=decision.ref, votes=0, not_voting=(), result=closed.result.value)


def _find_question(tx: Transaction, hands: CheckedHands, item: AgendaItem) -> Finding | None:
    """Ask only if no vote has been cast yet, and the recorder could have put this motion as a consensus."""
    decision, facts = hands.decision, load_facts(tx, hands.decision)
    if facts.ballots or facts.proxy_votes or hands.meeting.presider is None:
        return None
    question = find_consensus_question(tx.terms(decision.terms), build_trial_record(facts, hands.votes))
    if question is None or money_taken_back(tx, decision) or has_doubtful_cost(tx, hands.meeting.body, decision, item):
        return None
    return None if check_may_put(tx, hands.meeting, decision, tx.act.person) else question
