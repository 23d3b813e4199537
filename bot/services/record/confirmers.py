"""Choose who confirms a result that one person entered, and say who can withdraw it. Read-only."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.decision.stages import needs_unanimity
from bot.rules.facts.record import Channel, Choice, Entry
from bot.services.matters.interests import has_interest
from bot.services.people.away import find_away
from bot.services.people.confidence import can_read_decision
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.presiding import presides_there
from bot.services.people.seats import as_at_meeting, seated_under, terms_on
from bot.services.record.disputes import is_disputed
from bot.services.record.facts import ENTRY_STEPS
from bot.services.record.meeting_entries import is_waiting, read_held_answer
from bot.services.record.outcomes import is_unconfirmed, opened_again
from bot.services.record.proxy_doubts import list_awaited_on_answer, list_awaited_on_motion
from bot.services.record.ratification_casting import is_casting_second_hand, list_casting_confirmer
from bot.services.record.recorded_lifts import find_answer_lift, find_motion_lift
from bot.services.record.rules_input import load_facts
from bot.services.record.second_person import (
    has_avoided_rule,
    has_personal_votes,
    list_recorders,
)
from bot.services.record.ties import find_casting_voter, is_awaiting_ruling, is_tie_in_doubt
from bot.services.record.who_counts import map_newcomers
from bot.services.record.witnesses import map_witnesses
from storage.facts import Step, StepKind
from storage.facts.meeting_entries import EntryKind, MeetingEntry

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping
    from datetime import datetime

    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision, Meeting, Ratification, Sitting
    from storage.transaction import Transaction


def list_awaited_givers(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Return, by seat, the absent members who must confirm their proxy vote before anyone confirms a motion."""
    authors = list_authors(facts)
    return {seat: member for seat, member in list_awaited_on_motion(tx, facts).items() if member not in authors}


def list_entry_givers(tx: Transaction, entry: MeetingEntry) -> dict[str, str]:
    """Return, by seat, the absent members who must confirm their proxy vote before anyone confirms a ratification."""
    decision = tx.decision(entry.about) if entry.is_ratification else None
    return list_answer_givers(tx, decision, read_held_answer(entry)) if decision else {}


def list_answer_givers(tx: Transaction, decision: Decision, answer: Ratification) -> dict[str, str]:
    awaited = list_awaited_on_answer(tx, decision, answer)
    return {seat: member for seat, member in awaited.items() if member != answer.recorded_by}


def needs_witness(facts: DecisionFacts) -> bool:
    """Return whether someone who was there must confirm a motion. A step has a seat if it waits only for proxies."""
    steps = (step for step in facts.steps if step.kind in ENTRY_STEPS)
    return any(step.kind is not StepKind.TO_CONFIRM or not step.seat for step in steps)


def list_authors(facts: DecisionFacts) -> tuple[str, ...]:
    """Return who recorded what is to be confirmed."""
    return tuple(dict.fromkeys(step.person for step in facts.steps if step.kind in ENTRY_STEPS))


def list_withdrawers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return the authors who can withdraw an entry. No one can withdraw votes that members cast themselves."""
    if facts.room is None:
        return ()  # A chair's action has its own way of being withdrawn, and a vote has its members' own votes.
    if not has_personal_votes(tx, facts.decision):
        return list_authors(facts)
    is_only_casting = all(step.kind is not StepKind.TO_CONFIRM for step in facts.steps)
    return list_authors(facts) if is_only_casting else ()


def is_answerable(tx: Transaction, decision: Decision) -> bool:
    """Return whether the record of a result can be confirmed or refused now. Unchecked rules come after that."""
    is_entry = is_unconfirmed(tx, decision) and load_facts(tx, decision).entry is Entry.UNCONFIRMED
    return decision.withdrawn_at is None and is_entry and not opened_again(tx, decision)


def list_confirmers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return who is asked to confirm a result: its chair, or else the next officer, or else every member present.

    Someone who is away is still asked, and so are those next in that order. If the result depends on a bar that a
    recorder lifted, only the person who rules is asked.
    """
    if not is_answerable(tx, facts.decision):
        return ()
    if tx.terms_on(facts.decision).channels[facts.decision.channel].alone:
        return _list_action_confirmers(tx, facts)
    if givers := list_awaited_givers(tx, facts):
        return tuple(givers.values())
    lift = find_motion_lift(tx, facts, list_recorders(tx, facts))
    if facts.recorded_casting is not None:
        casters = _list_casting_confirmer(tx, facts, facts.recorded_casting)
        return tuple(person for person in casters if lift is None or person in lift.rulers)
    terms, eligible = tx.terms_on(facts.decision), _map_eligible(tx, facts)
    if lift is not None:
        return tuple(sorted(lift.rulers.intersection(eligible.values())))
    chair = presides_there(tx, facts.decision)
    offices = (seat for seat in terms.may_preside if facts.room is None or seat not in facts.room.sent)
    return choose_confirmers(tx, facts.decision.body, (chair[0] if chair else "", *offices), eligible)


def _list_action_confirmers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return who confirms the cost of a chair's action: another officer, or else a secretary, or else any member."""
    action, terms = facts.decision, tx.terms_on(facts.decision)
    holders = seated_under(tx, action.body, terms)
    people = {seat: holders.get(seat) for seat in (*terms.may_preside, *sorted(terms.voters))}
    secretaries = {f"{SECRETARIAT}:{person}": person for person in tx.officers(action.body, SECRETARIAT)}
    eligible = {
        place: person
        for place, person in (people | secretaries).items()
        if person and person not in list_authors(facts) and not has_interest(tx, action.matter, person)
    }
    return choose_confirmers(tx, action.body, (*terms.may_preside, *secretaries), eligible)


def list_entry_confirmers(tx: Transaction, entry: MeetingEntry) -> tuple[str, ...]:
    """Return who is asked to confirm a ratification, an approval of minutes or an appointment, as for a motion."""
    meeting, sitting = tx.meeting(entry.meeting), tx.sitting(entry.meeting)
    decision = tx.decision(entry.about) if entry.is_ratification else None
    if meeting is None or sitting is None or entry.awaits_member or not can_take_effect(tx, entry):
        return ()
    if entry.is_approval and (chair := _find_signing_chair(tx, meeting, entry)):
        return (chair,)
    if givers := list_entry_givers(tx, entry):
        return tuple(givers.values())
    answer = read_held_answer(entry)
    lift = find_answer_lift(tx, decision, answer) if decision else None
    if decision is not None and is_casting_second_hand(answer):
        casters = list_casting_confirmer(tx, decision, meeting, answer)
        return tuple(person for person in casters if lift is None or person in lift.rulers)
    return choose_meeting_confirmers(
        tx,
        meeting,
        sitting,
        {entry.recorded_by},
        lambda person: not (decision and has_interest(tx, decision.matter, person)),
        at=entry.at,
        among=lift.rulers if lift else None,
    )


def can_take_effect(tx: Transaction, entry: MeetingEntry) -> bool:
    """Return whether an entry is waiting, and no new vote or dispute stands in its way."""
    decision = tx.decision(entry.about) if entry.is_ratification else None
    if not is_waiting(tx, entry):
        return False
    if decision is None:
        return True
    return not (opened_again(tx, decision) or (entry.kind is EntryKind.RATIFIED and is_disputed(tx, decision)))


def _find_signing_chair(tx: Transaction, meeting: Meeting, entry: MeetingEntry) -> str:
    """Return the Chair whose signing of minutes someone else recorded, or "" if they can't confirm it."""
    chair = tx.present_seats(meeting.id, until=entry.at).get(tx.presided(meeting.id, entry.at), "")
    terms = tx.terms(terms_on(tx, meeting.body, meeting.held_at))
    unable = {entry.recorded_by, *map_newcomers(tx, meeting, terms)}
    return chair if chair in tx.holders(meeting.body).values() and chair not in unable else ""


def choose_meeting_confirmers(
    tx: Transaction,
    meeting: Meeting,
    sitting: Sitting,
    authors: set[str],
    is_free: Callable[[str], bool],
    *,
    at: datetime | None = None,
    among: frozenset[str] | None = None,
) -> tuple[str, ...]:
    """Choose among the members and deputies present `at` a moment, or at the close, who have no stake in an entry."""
    terms = tx.terms(terms_on(tx, meeting.body, meeting.held_at))
    there, holders = tx.present_seats(meeting.id, until=at), seated_under(tx, meeting.body, terms)
    excluded = {*authors, *map_newcomers(tx, meeting, terms)}
    excluded |= {denial.person for denial in tx.denials_at(meeting.id)}
    own_seats = [seat for seat, person in (*holders.items(), *there.items()) if person in authors]
    own_partners = _find_partners(terms, own_seats) if are_partners_unanimous(terms) else set()
    witnesses = map_witnesses(tx, meeting, there, holders, lambda person: person not in excluded and is_free(person))
    members = as_at_meeting(tx, meeting, holders, there)
    offices = (seat for seat in terms.may_preside if there.get(seat) == members.get(seat))
    eligible = _without_partners(terms, witnesses, own_partners)
    if among is not None:
        return tuple(sorted(among.intersection(eligible.values())))
    return choose_confirmers(tx, meeting.body, (sitting.presiding, *offices), eligible)


def are_partners_unanimous(terms: Terms) -> bool:
    return any(needs_unanimity(kind.vote_in(Channel.MEETING).condition) for kind in terms.classes.values())


def choose_confirmers(
    tx: Transaction, body: str, officers: Iterable[str], eligible: Mapping[str, str]
) -> tuple[str, ...]:
    ranked, away = [eligible[seat] for seat in officers if seat in eligible], find_away(tx, body)
    available = next((person for person in ranked if person not in away), None)
    return tuple(dict.fromkeys((*ranked[:1], *([available] if available else eligible.values()))))


def _list_casting_confirmer(tx: Transaction, facts: DecisionFacts, casting: Step) -> tuple[str, ...]:
    """Return the person for whom a casting vote was recorded, if they could still give it themselves."""
    tie = replace(facts, steps=tuple(step for step in facts.steps if step.kind not in ENTRY_STEPS))
    voter = find_casting_voter(tx, tie)
    if voter is None or voter.seat != casting.seat or voter.person in list_authors(facts):
        return ()
    is_in_doubt = casting.choice is Choice.FOR and is_tie_in_doubt(tx, tie)
    return () if is_in_doubt or is_awaiting_ruling(tx, tie, voter) else (voter.person,)


def _map_eligible(tx: Transaction, facts: DecisionFacts) -> dict[str, str]:
    """Return, by seat, the members in post who have no stake in the entry. For a motion, they or a deputy sat."""
    decision, terms = facts.decision, tx.terms_on(facts.decision)
    holders, authors = seated_under(tx, decision.body, terms), (*list_authors(facts), *list_recorders(tx, facts))
    meeting = tx.meeting(facts.room.meeting) if facts.room else None
    objectors = {vote.person for vote in tx.recorded_votes(decision.id) if vote.disowned}
    excluded = {*authors, *objectors, *(denial.person for denial in tx.denials(decision.id))}
    excluded.update(who for row in facts.departures for who in (*row.entered_by, row.successor) if who)
    if decision.cost_confirmed_by and has_avoided_rule(tx, decision):
        excluded.add(decision.cost_confirmed_by)

    def is_free(person: str) -> bool:
        return person not in excluded and not has_interest(tx, decision.matter, person)

    if facts.room is None or meeting is None:
        people = {seat: person for seat, person in holders.items() if person and is_free(person)}
    else:
        newcomers = map_newcomers(tx, meeting, terms)
        excluded |= {*newcomers, *(newcomers[who] for who in facts.room.there.values() if who in newcomers)}
        deputies = {who for seat, who in facts.room.there.items() if seat in facts.room.sent}
        excluded |= {who for who in deputies if not can_read_decision(tx, decision, who)}
        people = map_witnesses(tx, meeting, facts.room.there, holders, is_free)
    return _without_partners(terms, people, _find_own_partners(terms, facts, authors))


def _without_partners(terms: Terms, people: Mapping[str, str], partners: set[str]) -> dict[str, str]:
    return {seat: person for seat, person in people.items() if partners.isdisjoint(terms.seat(seat).organisations)}


def _find_own_partners(terms: Terms, facts: DecisionFacts, authors: tuple[str, ...]) -> set[str]:
    """Return the organisations for which the authors vote, if partners must be unanimous."""
    rule = terms.decision_class(facts.decision.judged_as).vote_in(facts.decision.channel)
    if not needs_unanimity(rule.condition):
        return set()
    there = facts.room.there if facts.room else {}
    seats = {seat for seat, person in (*facts.holders.items(), *there.items()) if person in authors}
    return _find_partners(terms, seats)


def _find_partners(terms: Terms, seats: Iterable[str]) -> set[str]:
    return {name for seat in seats if seat in terms.voters and (name := terms.seat(seat).organisation)}
