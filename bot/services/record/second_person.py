"""The rule for when one person's word is not enough for a result. It only reads, and never looks at the clock.

Votes that members cast themselves need no confirmation. What one person entered for others does, if it carries spending
that no signatory will see, binds partners who must be unanimous, was entered by someone with an interest, or belongs to
a meeting that was not called in Quorate or was reopened. So does a result that depends on their change to who counts.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.decision.money import is_rule_avoided
from bot.rules.decision.stages import needs_unanimity
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import OPEN_QUESTIONS, Result
from bot.rules.facts.record import Channel, Choice
from bot.services.common.write_ups import has_card
from bot.services.matters.interests import has_interest
from bot.services.matters.shared_interests import has_stake
from bot.services.people.seats import map_departures
from bot.services.record.ratification_casting import is_casting_second_hand
from bot.services.record.ratification_votes import judged_there
from bot.services.record.recorded_lifts import find_answer_lift, find_motion_lift
from bot.services.record.rules_input import build_record
from bot.services.record.who_counts import list_changes, list_departure_changes, map_newcomers
from storage.facts import StepKind

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from bot.rules.facts.findings import Outcome
    from bot.rules.terms.parts import Terms
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, Ratification
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubt:
    """Why a result needs a second person, as the audit log gives it, and whose word it rests on."""

    why: str
    author: str


def find_motion_doubt(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> Doubt | None:
    """Return why a motion that the actor is closing needs a second person, or None if it does not."""
    doubt = _find_entry_doubt(tx, meeting, facts)
    if doubt is None and facts.conflicts and (lift := find_motion_lift(tx, facts, list_recorders(tx, facts))):
        return Doubt(why="bar-lifted", author=lift.recorder)
    return doubt


def _find_entry_doubt(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> Doubt | None:
    motion, terms, changes = facts.decision, tx.terms_on(facts.decision), list_changes(tx, facts)
    if not (changes or _has_possible_doubt(tx, meeting, facts)) or (outcome := _count(terms, facts)).is_void:
        return None
    for change in changes:
        if change.without is None or _differs(terms, outcome, [change.without]):
            return Doubt(why=change.why, author=change.author)
    if outcome.result is Result.INQUORATE:
        return None
    if _may_carry(outcome) and has_avoided_rule(tx, motion) and not _had_card(tx, facts):
        return Doubt(why="cost", author=motion.cost_confirmed_by or tx.act.person)
    authors = list_recorders(tx, facts) or (tx.act.person,)
    author = next((person for person in authors if has_stake(tx, motion, person)), "")
    why = "interest" if author else find_meeting_doubt(meeting)
    if not why and _may_carry(outcome):
        # If the terms want the Chair's word on each result anyway, one tap gives it for the whole meeting.
        is_for_chair = terms.confirmation is not None and meeting.presider not in authors
        why = _find_stake(terms, motion, motion.channel) or ("terms" if is_for_chair else "")
    return Doubt(why=why, author=author or authors[-1]) if why and _rests_on_entries(tx, facts, outcome) else None


def _has_possible_doubt(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> bool:
    """Return whether any result could need a second person, so that most motions need not be counted twice."""
    motion, terms = facts.decision, tx.terms_on(facts.decision)
    if motion.cost_confirmed_by or terms.confirmation is not None or find_meeting_doubt(meeting):
        return True
    authors = list_recorders(tx, facts) or (tx.act.person,)
    is_interested = any(has_stake(tx, motion, person) for person in authors)
    return is_interested or bool(_find_stake(terms, motion, motion.channel))


def find_vote_doubt(tx: Transaction, facts: DecisionFacts) -> Doubt | None:
    """Return why a vote between meetings that is closing needs a second person, or None if it does not."""
    vote, terms = facts.decision, tx.terms_on(facts.decision)
    for change in list_departure_changes(tx, facts):
        if change.without is None or _differs(terms, _count(terms, facts), [change.without]):
            return Doubt(why=change.why, author=change.author)
    why = _find_stake(terms, vote, vote.channel)
    recorders = list_recorders(tx, facts) if why else ()
    if not recorders or not _may_carry(outcome := _count(terms, facts)):
        return None
    return Doubt(why=why, author=recorders[-1]) if _rests_on_entries(tx, facts, outcome) else None


def is_answer_unchecked(tx: Transaction, meeting: MeetingFacts, answer: Ratification | None = None) -> bool:
    """Return whether a meeting's answer on a ratification needs a second person. It is always entered for others."""
    decision = tx.decision(answer.decision) if answer else None
    if find_meeting_doubt(meeting) or answer is None or decision is None:
        return bool(find_meeting_doubt(meeting))
    if is_casting_second_hand(answer):
        return True
    if has_interest(tx, decision.matter, answer.recorded_by) or find_answer_lift(tx, decision, answer):
        return True
    if answer.ratified and _find_stake(tx.terms_on(decision), decision, Channel.MEETING):
        return True
    seats, vote = list_newcomer_seats(tx, meeting), answer.vote
    leavers = map_leavers(tx, meeting)
    if vote is None or (seats.isdisjoint(vote.present) and not leavers):
        return False

    def drop(listed: Iterable[str]) -> tuple[str, ...]:
        return tuple(seat for seat in listed if seat not in seats)

    without = replace(vote, present=drop(vote.present), against=drop(vote.against), abstained=drop(vote.abstained))
    without = replace(without, not_voting=drop(vote.not_voting), vacant=(*drop(vote.vacant), *sorted(seats)))
    restored = replace(without, vacant=tuple(seat for seat in without.vacant if seat not in leavers))
    return not all(judged_there(tx, decision, other, ratified=answer.ratified).met for other in (without, restored))


def find_meeting_doubt(meeting: MeetingFacts) -> str:
    """Return why everything that is now entered for a meeting needs a second person, or ""."""
    if meeting.sitting.outside_notice is not None:
        return "uncalled"
    return "" if meeting.sitting.reopened_at is None else "reopened"


def list_newcomer_seats(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the seats of those present whose appointments were backdated to the meeting."""
    newcomers = map_newcomers(tx, meeting.meeting, meeting.terms)
    return {seat for seat, person in meeting.there.items() if person in newcomers}


def map_leavers(tx: Transaction, meeting: MeetingFacts) -> dict[str, str]:
    """Return, by seat, those whose departures were backdated to before the meeting."""
    return {seat: post.person for seat, post in map_departures(tx, meeting.meeting, meeting.terms, tx.now()).items()}


def list_recorders(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return who recorded the votes that count for other people, their number, or that everyone agreed."""
    people = list(_map_recorded(tx, facts).values())
    if facts.unnamed is not None and (count := tx.unnamed_count(facts.decision.id)) is not None:
        people.append(count.recorded_by)
    if facts.room is not None and facts.room.agreed and not facts.decision.is_corrected:
        steps = (step.person for step in facts.steps if step.kind is StepKind.AGREED)
        people.append(next(steps, facts.decision.opened_by))
    return tuple(dict.fromkeys(people))


def has_avoided_rule(tx: Transaction, decision: Decision) -> bool:
    """Return whether an answer about a decision's cost avoids a signature, a higher majority or a second person."""
    if decision.cost_confirmed_by is None:
        return False
    terms, channel = tx.terms_on(decision), decision.channel
    if is_rule_avoided(terms, decision.judged_as, channel, decision.named_pence):
        return True
    as_named = replace(decision, amount_pence=decision.named_pence or 1)  # Any sum will do if it can't be read.
    stakes = [_find_stake(terms, version, channel) for version in (decision, as_named)]
    return channel is Channel.MEETING and stakes[0] != stakes[1] == "spending"


def has_personal_votes(tx: Transaction, motion: Decision) -> bool:
    recorded = {vote.ballot for vote in tx.recorded_votes(motion.id)}
    return any(ballot.id not in recorded for ballot in tx.ballots(motion.id))


def _find_stake(terms: Terms, decision: Decision, channel: Channel) -> str:
    """Return whether carrying a decision commits "spending" that no signatory will see, binds "partners", or ""."""
    kind = terms.decision_class(decision.judged_as)
    is_signed_for = kind.needs_signature and terms.signature is not None
    if (kind.financial or decision.amount_pence) and not (is_signed_for or decision.rescinds or decision.lacks_cost):
        return "spending"
    has_partners = len({terms.seat(seat).organisation for seat in terms.voters} - {None, ""}) > 1
    return "partners" if has_partners and needs_unanimity(kind.vote_in(channel).condition) else ""


def _had_card(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether members were shown a motion's cost on a card, from which they could report spending."""
    return not (facts.room and facts.room.agreed) and has_card(tx, facts.decision)


def _map_recorded(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Return who recorded each vote that counts and is not their own, by its reference."""
    live, recorded = facts.live_votes, tx.recorded_votes(facts.decision.id)
    for_others = (vote for vote in recorded if vote.recorded_by != vote.person)
    return {vote.ballot: vote.recorded_by for vote in for_others if vote.ballot in live}


def _rests_on_entries(tx: Transaction, facts: DecisionFacts, outcome: Outcome) -> bool:
    """Return whether the result could be different if what was entered for others were untrue."""
    if facts.unnamed is not None or (facts.room is not None and facts.room.agreed):
        return True
    recorded = _map_recorded(tx, facts)
    if not recorded:  # It can still be only the closer's word that no one else wished to vote.
        voters = {*(ballot.cast_by for ballot in facts.ballots), *(said.person for said in facts.consensus.values())}
        return voters <= {tx.act.person}
    others = (_with_choice(facts, recorded, choice) for choice in (None, Choice.AGAINST, Choice.FOR))
    return _is_open(outcome) or _differs(tx.terms_on(facts.decision), outcome, others)


def _with_choice(facts: DecisionFacts, votes: Collection[str], choice: Choice | None) -> DecisionFacts:
    """Return the facts as if these votes had all been `choice`, or had not been cast."""
    ballots = [ballot for ballot in facts.ballots if ballot.id not in votes]
    proxy_votes = [vote for vote in facts.proxy_votes if vote.id not in votes]
    if choice is not None:
        ballots += [replace(ballot, choice=choice, reason="-") for ballot in facts.ballots if ballot.id in votes]
        proxy_votes += [replace(vote, choice=choice) for vote in facts.proxy_votes if vote.id in votes]
    return replace(facts, ballots=tuple(ballots), proxy_votes=tuple(proxy_votes))


def _count(terms: Terms, facts: DecisionFacts) -> Outcome:
    return decide(terms, build_record(facts, at_close=True), at=facts.decision.closed_at)


def _differs(terms: Terms, outcome: Outcome, others: Iterable[DecisionFacts]) -> bool:
    """A result that awaits someone's answer could depend on anything."""
    is_unknown = outcome.result is Result.UNDETERMINED
    return is_unknown or any(_count(terms, facts).result is not outcome.result for facts in others)


def _is_open(outcome: Outcome) -> bool:
    return not outcome.waiting_for.isdisjoint(OPEN_QUESTIONS)


def _may_carry(outcome: Outcome) -> bool:
    return outcome.result is Result.CARRIED or _is_open(outcome)
