"""Say who took part in a decision or a ratification, however it was reached. Nothing here says how anyone voted."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Capacity
from bot.services.people.recusals import list_withdrawn_on
from bot.services.people.stays import map_deputies_at
from bot.services.record.ratification_roll import load_as_held
from bot.services.record.voteless import find_instructed_seats

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from bot.rules.facts.record import MeetingVote
    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Meeting
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True)
class Participant:
    """A person, and the seat in which they took part. Both the giver and the holder of a proxy do so in the giver's."""

    seat: str
    person: str
    through_deputy: bool = False
    """They are the seat's member, and a deputy acted for them."""


def list_participants(tx: Transaction, terms: Terms, facts: DecisionFacts, outcome: Outcome) -> list[Participant]:
    """Return who took part in a closed decision, except those whom a ruling kept out of the count."""
    facts = _drop_cleared_after_count(tx, facts)
    barred, ruled_out = facts.recused | facts.set_aside, facts.ruled.people
    acted = [
        participant
        for participant in _list_actors(terms, facts, outcome)
        if participant.seat not in barred
        if participant.person not in ruled_out or participant.seat not in outcome.refused
    ]
    deputised = {participant.seat for participant in acted if _is_deputy(facts, participant)}
    members = ((seat, facts.holders.get(seat)) for seat in sorted(deputised))
    return [*acted, *(Participant(seat, member, through_deputy=True) for seat, member in members if member)]


def _drop_cleared_after_count(tx: Transaction, facts: DecisionFacts) -> DecisionFacts:
    """Removing an interest does not put its member's hand in an earlier count, unless the numbers need it."""
    stored = tx.unnamed_count(facts.decision.id) if facts.unnamed else None
    if stored is None or stored.count is None:
        return facts
    cleared = {entry.seat for entry in list_withdrawn_on(tx, facts.decision.id)}
    uncounted = cleared.difference(stored.seats.split(","))
    voters = {seat: person for seat, person in facts.count_voters.items() if seat not in uncounted}
    return replace(facts, count_voters=voters) if stored.count.total <= len(voters) else facts


def _list_actors(terms: Terms, facts: DecisionFacts, outcome: Outcome) -> Iterator[Participant]:
    for ballot in facts.ballots:
        yield Participant(ballot.seat, ballot.cast_by)
    for answer in facts.consensus.values() if facts.consenting else ():
        yield Participant(answer.seat, answer.person)
    for seat, person in facts.count_voters.items():
        yield Participant(seat, person)
    if facts.room is not None and facts.room.agreed:
        for seat, person in facts.room.there.items():
            if seat in terms.voters and person not in facts.ruled.people:
                yield Participant(seat, person)
    yield from _list_proxy_voters(facts, find_instructed_seats(terms, facts))
    if facts.casting is not None:
        yield Participant(facts.casting.seat, facts.casting.person)
    if facts.alone or any(finding.code == "planned" for finding in outcome.findings):
        yield Participant(facts.alone or "", facts.decision.opened_by)


def _list_proxy_voters(facts: DecisionFacts, instructed: frozenset[str]) -> Iterator[Participant]:
    is_agreed = facts.room is not None and facts.room.agreed
    for proxy in facts.proxies_in_force:
        is_used = proxy.instruction is not None or is_agreed or proxy.grantor in facts.count_voters
        if is_used and (proxy.grantor in instructed or proxy.grantor not in facts.responded):
            yield Participant(proxy.grantor, proxy.lodged_by)
            if proxy.holder_person and proxy.holder_person not in facts.ruled.people:
                yield Participant(proxy.grantor, proxy.holder_person)


def _is_deputy(facts: DecisionFacts, participant: Participant) -> bool:
    if (ballot := facts.answered.get(participant.seat)) is not None:
        return ballot.capacity is Capacity.ALTERNATE
    return participant.seat in facts.acting and participant.person != facts.holders.get(participant.seat)


def list_ratifiers(tx: Transaction, meeting: Meeting, vote: MeetingVote, at: datetime) -> list[Participant]:
    """Return who took part in the answer on ratification that was entered at this time."""
    held = load_as_held(tx, meeting, at)
    deputies = map_deputies_at(tx, meeting.id, vote.acting, at)
    participants = []
    for seat in vote.counted:
        if seat not in held.terms.voters or seat in vote.not_voting:
            continue
        if member := held.holders.get(seat):
            participants.append(Participant(seat, member, through_deputy=seat in vote.acting))
        if seat in deputies:
            participants.append(Participant(seat, deputies[seat]))
    if vote.casting is not None and vote.casting.choice is not None:
        participants.append(Participant(vote.casting.seat, vote.casting.person))
    for proxy in vote.proxies:
        is_used = proxy.instruction is not None and not proxy.recused
        is_absent = proxy.grantor not in vote.present or (proxy.binding and proxy.grantor in vote.acting)
        if is_used and is_absent and proxy.grantor not in vote.barred:
            people = (held.holders.get(proxy.grantor), held.holders.get(proxy.holder))
            participants += [Participant(proxy.grantor, person) for person in people if person]
    return participants
