"""What can be corrected at a meeting, and what its record says now. The forms offer this, and the checks accept it."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from bot.rules.facts.record import CastingReply
from bot.rules.terms.counting_seats import map_second_seats
from bot.services.agenda.order import is_listed
from bot.services.corrections.agreement import is_consensus
from bot.services.corrections.business import can_restore, list_closed_motions, list_hands, list_own_votes
from bot.services.corrections.ratifications import can_be_answered, list_questions
from bot.services.corrections.timeline import find_made_room, list_entries, list_history, load_timeline
from bot.services.people.confidence import can_read_decision, is_item_hidden
from bot.services.people.departures import find_departure_change
from bot.services.people.secretaries import list_implied_secretaries, map_secretary_lines
from bot.services.people.stays import ARRIVED, find_attenders
from bot.services.record.named_votes import can_name_voters, is_recorded_vote, was_agreed_without_count
from bot.services.record.outcomes import list_motions
from bot.services.record.ratification_casting import get_casting_vote
from bot.services.record.ratification_roll import list_named_deputies
from bot.services.record.rules_input import load_facts
from bot.services.votes.show_of_hands import allows_show_of_hands
from storage.facts import ItemKind, PresenceState
from storage.facts.record_corrections import HowDecided

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.rules.facts.record import Choice
    from bot.services.corrections.ratifications import Question
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.votes.show_of_hands import Hand
    from storage.facts import AgendaItem, Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class Attender:
    """Someone who was, or could have been, at a meeting. `missed` lists the items that they were away for."""

    seat: str
    person: str
    arrives_as: PresenceState
    state: PresenceState
    missed: tuple[str, ...] = ()
    has_left: bool | None = None
    """None unless they attended a meeting that is still open."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Business:
    """A motion or a ratification: how it is recorded, and the `ways` in which it can be said to have been decided."""

    decision: Decision
    how: HowDecided
    ways: tuple[HowDecided, ...]
    hands: tuple[Hand, ...]
    choices: Mapping[str, Choice | None] = field(default_factory=dict)
    """The recorded choice of each seat in `hands`."""
    numbers: tuple[int, int, int] | None = None
    is_motion: bool = False
    has_own_votes: bool = False
    """Members voted personally, so the wording and cost are fixed."""
    is_refused: bool = False
    """Its entry was refused or left undecided, so even the same answers are a change."""
    has_names: bool = False
    """The record says how each person voted, and the ballot was not secret, so it can be a recorded vote."""
    is_recorded: bool = False
    takes_casting_vote: bool = False
    casting: CastingReply | None = None

    @property
    def takes_numbers(self) -> bool:
        return self.is_motion and not self.has_own_votes


def list_attendance(tx: Transaction, meeting: MeetingFacts, *, with_every_deputy: bool = False) -> list[Attender]:
    """List the members of the day, their named deputies, the attendees, the secretaries and anyone else who came.

    A deputy with no role of their own is also listed as in attendance, if their member came. `with_every_deputy` drops
    that condition, for changes that are made together with the member's.
    """
    timeline, holders = load_timeline(tx, meeting), meeting.holders
    seconds, secretaries = _find_second_seats(tx, meeting), map_secretary_lines(tx, meeting)
    implied = list_implied_secretaries(tx, meeting, secretaries)
    seats = (seat.id for seat in meeting.terms.seats if seat.id not in seconds)
    came, deputies = find_attenders(tx, meeting.meeting.id), list_named_deputies(tx, meeting)
    with_role = {*holders.values(), *tx.attendees(meeting.body.id).values()}
    beside = (who for seat, who in deputies if with_every_deputy or (seat, holders.get(seat)) in came)
    people = [
        *((seat, person) for seat in seats if (person := holders.get(seat))),
        *deputies,
        *tx.attendees(meeting.body.id).items(),
        *(("", person) for person in secretaries),
        *(("", person) for person in beside if person not in with_role),
        *((entry.seat, entry.person) for entry in list_history(tx, meeting.meeting.id) if entry.state in ARRIVED),
    ]
    is_open = meeting.sitting.closed_at is None
    former = {(row.seat, row.person) for row in find_departure_change(tx, meeting.meeting.id).departures}
    former.difference_update(holders.items())
    attenders = []
    for seat, person in dict.fromkeys(line for line in people if line not in former):
        in_seat = PresenceState.PRESENT if holders.get(seat) == person else PresenceState.ACTING
        arrives_as = in_seat if seat in holders else PresenceState.ATTENDING
        entries = list_entries(tx, meeting.meeting.id, seat or person)
        arrivals = find_made_room(entries, person) | {
            entry.id for entry in entries if entry.person == person and entry.state in ARRIVED
        }
        attended = {item for item, entry in timeline.map_occupants(entries).items() if entry.id in arrivals}
        own = [entry.state for entry in entries if entry.person == person]
        away = PresenceState.APOLOGIES if own[-1:] == [PresenceState.APOLOGIES] else PresenceState.EXPECTED
        is_here = is_open and any(entry.id in arrivals for entry in entries[-1:])
        if not seat and person in implied:
            attended, is_here = set(timeline.items), is_open
        has_come = bool(attended) or is_here or (seat, person) in came
        missed = tuple(item for item in timeline.items if has_come and item not in attended)
        state = arrives_as if has_come else away
        has_left = not is_here if is_open and has_come else None
        attenders.append(
            Attender(seat=seat, person=person, arrives_as=arrives_as, state=state, missed=missed, has_left=has_left)
        )
    return attenders


def _find_second_seats(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Return the seats whose member counts in another, under the rules with which the meeting's motions opened."""
    if not map_second_seats(meeting.terms, meeting.holders):
        return set()
    edition = min((motion.edition for motion in list_closed_motions(tx, meeting.meeting.id)), default=meeting.edition)
    return set(map_second_seats(meeting.terms, meeting.holders, edition))


def list_business(tx: Transaction, meeting: MeetingFacts, reader: str) -> list[Business]:
    """List the motions and ratifications that a person may read."""
    questions = [
        row for row in list_questions(tx, meeting) if row.entered or can_be_answered(tx, load_facts(tx, row.decision))
    ]
    return [
        *(_describe_question(row) for row in questions if can_read_decision(tx, row.decision, reader)),
        *(
            _describe_motion(tx, motion)
            for motion in list_closed_motions(tx, meeting.meeting.id)
            if can_read_decision(tx, motion, reader)
        ),
    ]


def _describe_question(question: Question) -> Business:
    how = question.how
    choices = question.choices if how is HowDecided.COUNTED else {}
    casting = get_casting_vote(question.entered)
    return Business(
        decision=question.decision,
        how=how,
        ways=tuple(way for way in HowDecided if question.item or way is not HowDecided.DEFERRED),
        hands=question.hands,
        choices=choices,
        is_refused=question.undecided is not None or question.has_refused_entry,
        takes_casting_vote=question.asked.terms.tie.casting_vote,
        casting=CastingReply(casting.choice or CastingReply.NOT_USED) if casting else None,
    )


def _describe_motion(tx: Transaction, motion: Decision) -> Business:
    facts, terms = load_facts(tx, motion), tx.terms_on(motion)
    own = list_own_votes(tx, facts)
    has_own_votes = bool(own)
    hands = list_hands(tx, facts)
    ways = {
        HowDecided.AGREED: (terms.consensus is not None or allows_show_of_hands(terms)) and not has_own_votes,
        HowDecided.COUNTED: bool(hands),
        HowDecided.NOT_PUT: not has_own_votes,
    }
    votes = (vote for cast in (facts.proxy_votes, facts.ballots) for vote in cast if vote.id not in own)
    return Business(
        decision=motion,
        how=HowDecided.AGREED if is_consensus(facts) or was_agreed_without_count(tx, motion) else HowDecided.COUNTED,
        ways=tuple(way for way, is_possible in ways.items() if is_possible),
        hands=hands,
        choices={vote.seat: vote.choice for vote in votes},
        numbers=facts.unnamed.figures if facts.unnamed else None,
        is_motion=True,
        has_own_votes=has_own_votes,
        is_refused=can_restore(tx, facts),
        has_names=can_name_voters(tx, motion),
        is_recorded=is_recorded_vote(tx, motion),
    )


def list_open_items(tx: Transaction, meeting: MeetingFacts, reader: str) -> list[AgendaItem]:
    """List the items whose outcome no motion fixes, and that a person may read."""
    return [
        item
        for item in tx.items(meeting.meeting.id)
        if item.kind is ItemKind.MATTER and is_listed(item) and not is_item_hidden(tx, item.id, reader)
        if not any(motion.outcome for motion in list_motions(tx, item))
    ]
