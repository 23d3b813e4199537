"""Set aside hands that were recorded by mistake: for someone who was never there, or on the wrong side."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.decision.franchise import build_roll
from bot.rules.facts.record import Choice
from bot.services.common.messages import notify_each_time
from bot.services.common.refusals import refuse_unknown
from bot.services.common.write_ups import find_held_batch
from bot.services.decisions.objections import void_recorded_vote
from bot.services.people.at_meeting import load_meeting, open_at, unfit_at
from bot.services.record.rules_input import build_record, load_facts
from bot.services.record.set_aside_votes import NEVER_THERE, restore_votes
from bot.services.record.unnamed_counts import store_count
from bot.services.votes.show_of_hands import check_recorder
from storage.facts import Act, DecisionState
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import CastBallotFact, Decision, ProxyVote, RecordedVote
    from storage.transaction import Transaction

MISCOUNTED = "miscounted"
"""The reason that is stored with each hand of a count that is entered again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ClearHands:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class HandsCleared:
    decision: str


def set_aside_hands(tx: Transaction, meeting: str, person: str) -> None:
    """Void the hands that others recorded for a person on open motions, including as a proxy, and tell that person."""
    for motion in open_at(tx, meeting):
        decision = tx.lock_decision(motion.id, exclusive=True)
        if decision is None or decision.state is not DecisionState.OPEN:
            continue
        for vote in _list_hands(tx, decision, person):
            _set_aside(tx, decision, vote, NEVER_THERE, is_told=True)


def restore_hands(tx: Transaction, meeting: str, person: str) -> None:
    """Count again the votes on open motions that were set aside while a person was recorded as never there."""
    for motion in open_at(tx, meeting):
        cast: list[CastBallotFact | ProxyVote] = [
            *tx.ballots(motion.id, live_only=False),
            *tx.proxy_votes_ever(motion.id),
        ]
        seats = {vote.seat for vote in cast if vote.cast_by == person and vote.ended == NEVER_THERE}
        decision = tx.lock_decision(motion.id, exclusive=True) if seats else None
        if decision is not None and decision.state is DecisionState.OPEN:
            restore_votes(tx, decision, seats)


def _set_aside(tx: Transaction, decision: Decision, vote: RecordedVote, why: str, *, is_told: bool) -> None:
    if not void_recorded_vote(tx, decision, vote, why):
        return
    data = {"ballot": vote.ballot, "why": why}
    tx.log(decision.body, "slack:hands:set-aside", {**data, "of_seat": vote.seat}, decision=decision.id)
    if is_told:
        notify_each_time(tx, "ballot-void", decision, vote.person, f"{decision.id}:{vote.ballot}", data=data)


def count_hands(tx: Transaction, meeting: MeetingFacts, decision: Decision) -> Counter[Choice] | None:
    """Return the count of an open vote that the actor can enter again, or None.

    Every vote must be a recorded hand, so that no hidden vote is revealed and no one's own vote is changed. A count
    without names is separate from any such votes, and can always be entered again.
    """
    facts = load_facts(tx, decision)
    hands = {vote.ballot for vote in tx.recorded_votes(decision.id) if vote.by_show_of_hands}
    has_only_hands = bool(facts.live_votes) and facts.live_votes.keys() <= hands
    if decision.state is not DecisionState.OPEN or not (has_only_hands or facts.unnamed):
        return None
    if unfit_at(tx, "show-of-hands", meeting, tx.act.person) or check_recorder(tx, meeting, decision):
        return None
    if facts.unnamed is not None:
        return Counter(dict(zip(Choice, facts.unnamed.figures, strict=True)))
    terms = tx.terms_on(decision)
    seats = {vote.seat for vote in tx.recorded_votes(decision.id) if vote.ballot in facts.live_votes}
    voters = seats | {terms.seat(seat).organisation for seat in seats}  # An instructed proxy stays hidden.
    return Counter(choice for voter, choice in build_roll(terms, build_record(facts)).votes.items() if voter in voters)


def clear_hands(tx: Transaction, command: ClearHands) -> HandsCleared | Refusal:
    """Set aside a show of hands whose vote is still open, so that it can be entered again."""
    tabled = tx.tabled(command.decision)
    meeting = load_meeting(tx, tabled.meeting) if tabled else None
    decision = tx.lock_decision(command.decision, exclusive=True)
    if tabled is None or meeting is None or decision is None:
        return refuse_unknown("no-such-decision")
    if count_hands(tx, meeting, decision) is None:
        return refuse_unknown("step-changed")
    if tx.unnamed_count(decision.id) is not None:
        store_count(tx, decision, None)
    else:
        has_receipts = find_held_batch(tx, decision) is None
        for vote in tx.recorded_votes(decision.id):
            _set_aside(tx, decision, vote, MISCOUNTED, is_told=has_receipts and vote.can_be_disputed_by(vote.person))
    tx.update_item(tabled.item, progress="hands")
    return HandsCleared(decision=decision.id)


def has_voted_personally(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a person has a live ballot that is not a hand recorded by someone else."""
    hands = {vote.ballot for vote in _list_hands(tx, decision, person)}
    return any(ballot.cast_by == person and ballot.id not in hands for ballot in tx.ballots(decision.id))


def _list_hands(tx: Transaction, decision: Decision, person: str) -> list[RecordedVote]:
    return [
        vote for vote in tx.recorded_votes(decision.id) if vote.by_show_of_hands and vote.can_be_disputed_by(person)
    ]
