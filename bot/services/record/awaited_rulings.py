"""Find the rulings that a closed decision still waits for, and request them from the people who rule."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Ruling
from bot.rules.forecast.ratified import RULING_NEEDED
from bot.services.common.to_rule import ToRule
from bot.services.people.presiding import list_vote_rulers
from bot.services.people.recusals import list_unanswered
from bot.services.people.ruling_requests import forward_body_requests, send_vote_request
from bot.services.record.facts import find_stopped_seats
from bot.services.record.outcomes import opened_again, outcome_now
from bot.services.record.ratification_meetings import may_be_asked
from bot.services.record.ratification_roll import apply_later_rulings, asked_at
from bot.services.record.ratification_votes import drop_void_casting_vote, judged_there
from bot.services.record.rules_input import find_unruled_seats, load_facts
from bot.services.record.ties import find_casting_voter, is_tied_as_recorded, list_unruled_interests
from storage.facts import DecisionState
from storage.message_keys import RulingStage

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Finding
    from bot.rules.facts.record import MeetingVote
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Conflict, Decision, Meeting, Ratification
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Answered:
    """A meeting's answer on a ratification that had to wait for a ruling, judged by the rulings so far."""

    answer: Ratification
    meeting: Meeting
    vote: MeetingVote
    finding: Finding
    """Whether the answer holds. The code is `ruling-needed` while it still waits."""
    people: Mapping[str, str]
    """The person present in each seat that counts, or else its member."""

    @property
    def waits(self) -> bool:
        """Whether the answer still depends on a ruling."""
        return self.finding.code == RULING_NEEDED


def missing_rulings(facts: DecisionFacts) -> tuple[Conflict, ...]:
    """Return the declared interests on which a ruling could still change whose votes count."""
    barred, possibly = facts.ruled.people, facts.unruled.people
    seats = find_unruled_seats(facts) | {seat for seat, who in facts.alternates.items() if who in possibly - barred}
    people = {ballot.cast_by for ballot in facts.ballots} | {*facts.alternates.values(), *facts.count_voters.values()}
    people |= {who for proxy in facts.proxies_in_force for who in (proxy.lodged_by, proxy.holder_person)}
    return tuple(
        conflict
        for conflict in facts.conflicts
        if conflict.ruling is None
        if conflict.seat in seats
        or (conflict.bars_person and conflict.declared_by in people)
        or find_stopped_seats(facts, [conflict], Ruling.WITHDRAW)
    )


def answered(tx: Transaction, facts: DecisionFacts) -> Answered | None:
    """Return the last meeting's answer on ratification if it had to wait for a ruling, and otherwise None."""
    unsettled = facts.ratification is None or facts.fallen
    answers = tx.meeting_answers(facts.decision.id) if facts.conflicts and unsettled else ()
    meeting = tx.meeting(answers[-1].meeting) if answers and answers[-1].waits else None
    if meeting is None or answers[-1].vote is None:
        return None
    asked = asked_at(tx, facts, meeting, recorded=answers[-1].vote)
    vote = drop_void_casting_vote(tx, facts.decision, apply_later_rulings(answers[-1].vote, asked.vote))
    finding = judged_there(tx, facts.decision, vote, ratified=answers[-1].ratified)
    return Answered(answer=answers[-1], meeting=meeting, vote=vote, finding=finding, people=asked.people)


def unanswered(tx: Transaction, facts: DecisionFacts, now: datetime) -> Meeting | None:
    """Return the meeting that is asked to ratify now, or None if it has answered and only awaits a ruling."""
    meeting = may_be_asked(tx, facts.decision, now)
    answer = answered(tx, facts) if meeting is not None else None
    return None if answer is not None and answer.waits and answer.meeting == meeting else meeting


def awaited(tx: Transaction, facts: DecisionFacts) -> tuple[Conflict, ...]:
    """Return the declared interests whose rulings a closed decision, its casting vote or its ratification waits for."""
    outcome = outcome_now(tx, facts) if any(conflict.ruling is None for conflict in facts.conflicts) else None
    if outcome is None or opened_again(tx, facts.decision):
        return ()
    if Waiting.RULING in outcome.waiting_for:
        return missing_rulings(facts)
    if is_tied_as_recorded(tx, facts) and (voter := find_casting_voter(tx, facts)) is not None:
        return list_unruled_interests(facts, voter)
    answer = answered(tx, facts) if Waiting.RATIFICATION in outcome.waiting_for else None
    if answer is None or not answer.waits:
        return ()
    holders = (proxy.holder for proxy in answer.vote.proxies if proxy.unruled)
    people = {answer.people.get(seat) for seat in (*answer.vote.in_doubt, *holders)}
    return tuple(
        conflict
        for conflict in facts.conflicts
        if conflict.ruling is None and (conflict.seat in answer.vote.unruled or conflict.declared_by in people)
    )


def to_rule(tx: Transaction, facts: DecisionFacts, ident: str) -> ToRule:
    """Return the data for the form that rules on the declared interest with this ID."""
    conflict, terms = next(entry for entry in facts.conflicts if entry.id == ident), tx.terms_on(facts.decision)
    person = tx.person(conflict.declared_by)
    return ToRule(
        conflict=conflict,
        name=person.name if person else "",
        seat=terms.seat(conflict.seat).shown_title,
        channel=facts.decision.channel,
        terms=terms,
        final=facts.decision.state is DecisionState.CLOSED,
    )


def ask_to_rule(tx: Transaction, facts: DecisionFacts) -> frozenset[str]:
    """Queue a request for each ruling that the outcome or ratification waits for, and return who is asked.

    Each is a new message, because updating an old one notifies no one.
    """
    rulers = set()
    answer = answered(tx, facts)
    for conflict in awaited(tx, facts):
        for person in list_vote_rulers(tx, facts.decision, conflict):
            stage = RulingStage.CLOSED if answer is None else RulingStage.RATIFICATION
            send_vote_request(tx, facts.decision, conflict, person, stage)
            rulers.add(person)
    return frozenset(rulers)


def forward_awaited(tx: Transaction, decisions: Iterable[Decision]) -> None:
    """Ask for the rulings that any of these closed decisions wait for, from anyone who can now give them."""
    for decision in decisions:
        if decision.state is DecisionState.CLOSED and list_unanswered(tx, decision.id):
            ask_to_rule(tx, load_facts(tx, decision))


def forward_all_requests(tx: Transaction, body: str) -> None:
    """Forward a committee's requests for rulings, including those on closed votes."""
    forward_body_requests(tx, body)
    forward_awaited(tx, tx.unsettled(body))
