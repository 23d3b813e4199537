"""Close a decision, at its deadline or early. It closes once, and only a correction changes the stored outcome."""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from bot.rules.decision.rights import NOT_THE_LEAD
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.facts.record import THIRD_EDITION, Capacity, Channel
from bot.rules.forecast.certainty import may_close_early
from bot.rules.terms.parts import Terms
from bot.services.decisions.casting_vote import ask_for_casting_vote
from bot.services.decisions.interests import apply_to_decision, reseat_interests
from bot.services.decisions.reminders import tell_missed
from bot.services.participants.contacts import is_crowd
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.results.facts import DecisionFacts, get_body, is_decided_alone, load_proxies
from bot.services.results.outcomes import ended
from bot.services.results.periods import compute_wait_end, find_last_answer, must_stay_open
from bot.services.results.rules_input import build_record, load_facts, serialize_record
from bot.services.results.ties import is_waiting_tie, needs_casting_vote
from bot.services.results.write_ups import find_held_batch
from bot.services.shared_writes.confirmations import hold_vote_if_unchecked
from bot.services.shared_writes.meeting_messages import hold_motion
from bot.services.shared_writes.messages import announce, list_deputies, notify, refresh_card, send_confidential_copies
from bot.services.shared_writes.ruling_requests import ask_to_rule
from bot.services.votes.full_votes import apply_current_counting, call_vote_if_opposed, call_vote_if_unseen
from storage.facts import Act, Decision, DecisionState, Nomination
from storage.queries.inbox import service_result
from storage.transaction import Transaction

RECOUNTED, STRUCK_OUT = "slack:decision:recounted", "slack:decision:struck-out"
"""The log entries that follow a close if the meeting's record is corrected."""
JUST_AFTER = timedelta(microseconds=1)
"""Only ballots cast strictly before the close count, so an early close is timed this long after the last one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseDecision:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseEarly:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Closed:
    """A summary of the announced result. The full outcome is stored with the decision."""

    decision: str
    ref: str
    result: Result
    waiting_for: tuple[Waiting, ...]
    quorate: bool | None
    votes_for: int
    votes_against: int
    abstentions: int
    closed_at: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class NotDue:
    """Nothing was closed: the decision is missing, already closed, withdrawn, or not yet due."""

    decision: str
    state: str
    closes_at: str


def lock_to_close(tx: Transaction, decision_id: str) -> Decision | None:
    """Lock a decision, after the meetings whose agendas its result may join. Everything locks meetings first."""
    if (decision := tx.decision(decision_id)) is None:
        return None
    for meeting, _ in tx.unfinished_meetings(decision.body):
        tx.lock_meeting(meeting.id)
    return tx.lock_decision(decision_id, exclusive=True)


def close_decision(tx: Transaction, command: CloseDecision) -> Closed | NotDue:
    """Close a decision whose deadline has passed. It closes as of the deadline, however late this runs."""
    decision = lock_to_close(tx, command.decision)
    if decision is None:
        return NotDue(decision=command.decision, state="missing", closes_at="")
    now = tx.now()
    closes_at = decision.closes_at
    if decision.state is not DecisionState.OPEN or closes_at is None or now < closes_at:
        return NotDue(
            decision=decision.id, state=decision.state.value, closes_at=closes_at.isoformat() if closes_at else ""
        )
    if (deadline := call_vote_if_opposed(tx, decision) or call_vote_if_unseen(tx, decision)) is not None:
        return NotDue(decision=decision.id, state=decision.state.value, closes_at=deadline.isoformat())
    return close_and_announce(tx, apply_current_counting(tx, decision), now)


def may_close_now(tx: Transaction, command: CloseEarly) -> bool:
    """Return whether the terms currently allow an open decision to close before its deadline. Read-only."""
    decision = tx.decision(command.decision)
    return decision is not None and _find_early_close(tx, decision, tx.now()) is not None


def close_early(tx: Transaction, command: CloseEarly) -> Closed | NotDue:
    """Close a decision before its deadline, if the terms allow: everyone has answered, or the result cannot change."""
    decision = lock_to_close(tx, command.decision)
    if decision is None:
        return NotDue(decision=command.decision, state="missing", closes_at="")
    now = tx.now()
    early_close = _find_early_close(tx, decision, now)
    if early_close is None:
        closes_at = decision.closes_at
        return NotDue(
            decision=decision.id, state=decision.state.value, closes_at=closes_at.isoformat() if closes_at else ""
        )
    closed_at, finding = early_close
    return close_and_announce(tx, decision, now, early=closed_at, why=finding)


def _find_early_close(tx: Transaction, decision: Decision, now: datetime) -> tuple[datetime, Finding] | None:
    """Return the time at which an open decision may close early, and the finding that allows it, or None."""
    terms = tx.terms_on(decision)
    if decision.state is not DecisionState.OPEN or terms.channels[decision.channel].early_close is None:
        return None
    if decision.closes_at is not None and now >= decision.closes_at:
        return None
    if decision.has_changed_papers:
        return None  # Those who had voted have until the deadline to reconsider.
    facts = load_facts(tx, decision)
    if facts.needs_no_vote:
        return None  # Members have until the deadline to call a vote.
    closed_at = max(now, find_last_answer(facts) + JUST_AFTER)
    finding = check_early_close(terms, facts, closed_at)
    return (closed_at, finding) if finding.met and not must_stay_open(tx, facts, closed_at) else None


def check_early_close(terms: Terms, facts: DecisionFacts, at: datetime) -> Finding:
    """Check whether the terms allow an early close at `at`. The finding depends on the votes, so never show it.

    If a member said that the decision commits money and then retracted, others keep the remaining time to say so.
    """
    if (wait_end := compute_wait_end(terms, facts)) is not None and at < wait_end:
        return Finding(code="early-close", met=False, facts={"why": "too-soon"})
    pending = [conflict.seat for conflict in facts.conflicts if conflict.ruling is None and conflict.declared_at <= at]
    record = build_record(facts, at_close=True)
    if facts.decision.money_class is not None:
        record = replace(record, opened_as=facts.decision.decision_class)
    return may_close_early(terms, record, at, pending=pending)


def close_and_announce(
    tx: Transaction, decision: Decision, now: datetime, *, early: datetime | None = None, why: Finding | None = None
) -> Closed:
    """Decide an open decision as of its deadline, store and log the outcome, and queue every resulting message.

    The caller must hold the decision's lock and have checked that it is due. For an early close, `early` is the closing
    time and `why` is the finding that allows it.
    """
    closed_at = early or decision.closes_at or now
    terms = tx.terms_on(decision)
    if decision.edition <= THIRD_EDITION:  # it was open during the upgrade, so it may lack its matter's earlier rulings
        apply_to_decision(tx, decision)
    if decision.channel is Channel.REMOTE:  # A predecessor's proxy may have ended since the successor declared.
        reseat_interests(tx, decision)
    if decision.channel is not Channel.MEETING:
        hold_vote_if_unchecked(tx, decision, closed_at)
    store_binding(tx, decision)
    facts = load_facts(tx, replace(decision, closed_at=closed_at))
    for nomination in facts.nominations if facts.room is not None else ():
        if nomination.person in facts.unconfirmed:
            tx.update(Nomination, nomination.id, left_out=True)
    record = build_record(facts, at_close=True)
    outcome = decide(terms, record, at=closed_at)
    if facts.new_officers:
        tx.update_decision(decision.id, new_officers=facts.new_officers)
    tx.update_decision(decision.id, state=DecisionState.CLOSED, closed_at=closed_at, processed_at=now, outcome=outcome)
    reason = {} if why is None else {"early": why.facts["why"], "clause": why.clause}
    log_entry = {**describe_result(facts, outcome), "record": tx.text(serialize_record(record)), **reason}
    tx.log(decision.body, "clock:decision:closed", log_entry, decision=decision.id)
    tx.checkpoint(decision.body, closes=decision.id)
    _announce_result(tx, decision, facts, outcome, closed_at)
    if not outcome.waiting_for.isdisjoint({Waiting.CASTING_VOTE, Waiting.MEMBER}):
        # A tie ends at once if no one can give the casting vote, and the caller needs that result.
        closed = tx.decision(decision.id) or decision
        if needs_casting_vote(tx, closed, outcome) and ask_for_casting_vote(tx, closed) and is_waiting_tie(outcome):
            outcome = ended(tx, tx.decision(decision.id) or closed) or outcome
    return Closed(
        decision=decision.id,
        ref=decision.ref,
        result=outcome.result,
        waiting_for=tuple(sorted(outcome.waiting_for)),
        quorate=outcome.quorate,
        votes_for=outcome.votes_for,
        votes_against=outcome.votes_against,
        abstentions=outcome.abstentions,
        closed_at=closed_at.isoformat(),
    )


def _announce_result(
    tx: Transaction, decision: Decision, facts: DecisionFacts, outcome: Outcome, closed_at: datetime
) -> None:
    """Queue the result for the channel, and for each person who is told directly."""
    alone = is_decided_alone(tx, decision)
    if hold_motion(tx, decision, is_agreed=facts.room is not None and facts.room.agreed) is None and not alone:
        announce(tx, "result", decision)
    refresh_card(tx, decision)
    send_confidential_copies(tx, decision)
    facts = replace(
        facts, decision=replace(facts.decision, state=DecisionState.CLOSED, new_officers=facts.new_officers)
    )
    asked_to_rule = ask_to_rule(tx, facts)  # That request gives the result, so they need no notice of it.
    for person in sorted(set() if alone else find_result_recipients(tx, facts, outcome) - asked_to_rule):
        notify(tx, "result-notice", decision, person, decision.id)
    if decision.channel is Channel.REMOTE:
        tell_missed(tx, get_body(tx, decision), closed_at, after=decision.id, votes=True)


def describe_result(facts: DecisionFacts, outcome: Outcome) -> dict[str, object]:
    """Return the audit log entry for a close: the result, its counts and the live ballots."""
    return {
        "ref": facts.decision.ref,
        "result": outcome.result.value,
        "waiting_for": sorted(outcome.waiting_for),
        "for": outcome.votes_for,
        "against": outcome.votes_against,
        "abstain": outcome.abstentions,
        "present": outcome.present,
        "quorum": outcome.quorum,
        "needed": outcome.needed,
        "base": outcome.base,
        "ballots": sorted(ballot.id for ballot in facts.ballots),
        "closed_at": facts.decision.closed_at.isoformat() if facts.decision.closed_at else None,
    }


def find_result_recipients(tx: Transaction, facts: DecisionFacts, outcome: Outcome) -> set[str]:
    """Return the people who get the result by direct message.

    They are the opener, the secretariat, alternates who voted, and anyone whose ballot or proxy was not counted.
    Between meetings, deputies get it too, and so do all voters unless there are so many that the channel must do. At a
    meeting, voters hear it in the room. The caller leaves out anyone asked for a ruling, because that request includes
    the result.

    For a motion in a batch, the summary and receipts tell the opener, the secretariat and alternates. The person
    entering it only gets a result that is not yet decided, unless it just waits for a second person.
    """
    uncounted = {ballot.cast_by for ballot in facts.ballots if ballot.seat in outcome.refused}
    uncounted -= _find_hands_with_lead(tx, facts, outcome) if uncounted else set()
    uncounted |= {proxy.lodged_by for proxy in facts.proxies_in_force if proxy.grantor in outcome.refused}
    if find_held_batch(tx, facts.decision) is not None:
        is_open = outcome.result is Result.UNDETERMINED and outcome.waiting_for != {Waiting.CONFIRMATION}
        is_undecided = is_open or is_waiting_tie(outcome)
        return uncounted | ({facts.decision.opened_by, tx.act.person} if is_undecided else set())
    people = {facts.decision.opened_by, *tx.officers(facts.decision.body, SECRETARIAT)}
    if facts.decision.channel is Channel.REMOTE:
        terms = tx.terms_on(facts.decision)
        voters = {person for seat, person in facts.holders.items() if person and terms.seat(seat).votes}
        people |= set() if is_crowd(voters) else voters
        people.update(list_deputies(tx, facts.decision))
    people.update(facts.count_voters[seat] for seat in facts.acting.intersection(facts.count_voters))
    return people | uncounted | {ballot.cast_by for ballot in facts.ballots if ballot.capacity is Capacity.ALTERNATE}


def _find_hands_with_lead(tx: Transaction, facts: DecisionFacts, outcome: Outcome) -> set[str]:
    """Return those whose hand was left out only because their organisation's lead raised theirs on the same side."""
    terms = tx.terms_on(facts.decision)
    shown = {vote.ballot for vote in tx.recorded_votes(facts.decision.id) if vote.by_show_of_hands}
    hands = {ballot.seat: ballot for ballot in facts.ballots if ballot.id in shown}
    people = set()
    for seat, hand in hands.items():
        lead = hands.get(terms.leads.get(terms.seat(seat).organisation or "", ""))
        if outcome.refused.get(seat) == NOT_THE_LEAD and lead is not None and lead.choice is hand.choice:
            people.add(hand.cast_by)
    return people


def store_binding(tx: Transaction, decision: Decision) -> None:
    """Store the proxies of a closing decision as they are counted, so that a recount reads them in the same way."""
    for stored, counted in zip(tx.proxies(decision.id), load_proxies(tx, decision), strict=True):
        if stored != counted:
            tx.bind_proxy(counted)
