"""Rulings that a closed decision still waits for: which, what whoever gives them is shown, and how they are asked."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import product
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.rules.facts.record import Ruling
from bot.rules.forecast.ratified import RULING_NEEDED
from bot.services.common.messages import notify
from bot.services.common.to_rule import ToRule
from bot.services.people.presiding import presiding_over
from bot.services.record.facts import find_stopped_seats
from bot.services.record.outcomes import opened_again, outcome_now
from bot.services.record.owing_votes import reminder_key
from bot.services.record.ratification_meetings import may_be_asked
from bot.services.record.ratification_roll import apply_later_rulings, asked_at
from bot.services.record.ratification_votes import judged_there
from bot.services.record.rules_input import find_unruled_seats
from storage.facts import DecisionState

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
    """What a meeting answered where that hung on a ruling, judged by the rulings so far."""

    answer: Ratification
    meeting: Meeting
    vote: MeetingVote
    finding: Finding
    """Whether it stands; `ruling-needed` while it still waits."""
    people: Mapping[str, str]
    """Who was there in each seat that counts, or holds it."""

    @property
    def waits(self) -> bool:
        """Whether it still hangs on a ruling."""
        return self.finding.code == RULING_NEEDED


def missing_rulings(facts: DecisionFacts) -> tuple[Conflict, ...]:
    """The declared interests on which a ruling could still change who votes, in that seat or through that person."""
    barred, possibly = facts.ruled.people, facts.unruled.people
    seats = find_unruled_seats(facts) | {seat for seat, who in facts.alternates.items() if who in possibly - barred}
    people = {ballot.cast_by for ballot in facts.ballots} | set(facts.alternates.values())
    people |= {who for one in facts.proxies_in_force for who in (one.lodged_by, one.holder_person)}
    return tuple(
        one
        for one in facts.conflicts
        if one.ruling is None
        if one.seat in seats
        or (one.bars_person and one.declared_by in people)
        or find_stopped_seats(facts, [one], Ruling.WITHDRAW)
    )


def answered(tx: Transaction, facts: DecisionFacts) -> Answered | None:
    """What the last meeting answered that was asked to ratify, where it had to wait for a ruling; None where not."""
    unsettled = facts.ratification is None or facts.fallen
    given = tx.meeting_answers(facts.decision.id) if facts.conflicts and unsettled else ()
    meeting = tx.meeting(given[-1].meeting) if given and given[-1].waits else None
    if meeting is None or given[-1].vote is None:
        return None
    asked = asked_at(tx, facts, meeting)
    vote = apply_later_rulings(given[-1].vote, asked.vote)
    finding = judged_there(tx, facts.decision, vote, ratified=given[-1].ratified)
    return Answered(answer=given[-1], meeting=meeting, vote=vote, finding=finding, people=asked.people)


def unanswered(tx: Transaction, facts: DecisionFacts, now: datetime) -> Meeting | None:
    """The meeting that is asked to ratify now, unless what it answered is kept and waits for a ruling."""
    meeting = may_be_asked(tx, facts.decision, now)
    answer = answered(tx, facts) if meeting is not None else None
    return None if answer is not None and answer.waits and answer.meeting == meeting else meeting


def awaited(tx: Transaction, facts: DecisionFacts) -> tuple[Conflict, ...]:
    """The declared interests for whose ruling a closed decision waits, or its ratification."""
    outcome = outcome_now(tx, facts) if any(one.ruling is None for one in facts.conflicts) else None
    if outcome is None or opened_again(tx, facts.decision):
        return ()
    if Waiting.RULING in outcome.waiting_for:
        return missing_rulings(facts)
    answer = answered(tx, facts) if Waiting.RATIFICATION in outcome.waiting_for else None
    if answer is None or not answer.waits:
        return ()
    holders = (proxy.holder for proxy in answer.vote.proxies if proxy.unruled)
    people = {answer.people.get(seat) for seat in (*answer.vote.in_doubt, *holders)}
    return tuple(
        one
        for one in facts.conflicts
        if one.ruling is None and (one.seat in answer.vote.unruled or one.declared_by in people)
    )


def to_rule(tx: Transaction, facts: DecisionFacts, ident: str) -> ToRule:
    """What whoever rules is shown of the conflict with this id."""
    conflict, terms = next(one for one in facts.conflicts if one.id == ident), tx.terms_on(facts.decision)
    person = tx.person(conflict.declared_by)
    return ToRule(
        conflict=conflict,
        name=person.name if person else "",
        seat=terms.seat(conflict.seat).title,
        channel=facts.decision.channel,
        terms=terms,
        final=facts.decision.state is DecisionState.CLOSED,
    )


def ask_to_rule(tx: Transaction, facts: DecisionFacts) -> frozenset[str]:
    """Where the outcome or a ratification waits for rulings, owe each a message of its own.

    An old one drawn anew rouses nobody. Who is asked.
    """
    terms, asked = tx.terms_on(facts.decision), set()
    answer = answered(tx, facts)
    for conflict in awaited(tx, facts):
        person = presiding_over(tx, facts.decision, terms, conflict).person
        if person is not None:
            about = _at_meeting(conflict.id) if answer is not None else _after_close(conflict.id)
            data = {"conflict": conflict.id}
            notify(tx, "conflict-ruling", facts.decision, person, about, data=data)
            asked.add(person)
    return frozenset(asked)


def redraw_rulings(tx: Transaction, facts: DecisionFacts) -> None:
    """Have drawn anew every question that was sent: whether it is still asked depends on how the vote ended."""
    for conflict in facts.conflicts:
        redraw_ruling(tx, facts.decision, conflict)


def redraw_ruling(tx: Transaction, decision: Decision, conflict: Conflict) -> None:
    """Have the questions on one interest drawn anew: that of its declaration, of the close and of a ratification."""
    terms = tx.terms_on(decision)
    people = {conflict.ruled_by, presiding_over(tx, decision, terms, conflict).person}
    for about, person in product((conflict.id, _after_close(conflict.id), _at_meeting(conflict.id)), people):
        tx.redraw(key=f"conflict-ruling:{about}:{person}")
    for reminder in terms.channels[decision.channel].reminders:
        tx.redraw(key=reminder_key("conflict-ruling", decision, conflict.id, f"{reminder.days_before}d"))


def _after_close(conflict: str) -> str:
    return f"{conflict}:closed"


def _at_meeting(conflict: str) -> str:
    return f"{conflict}:ratification"
