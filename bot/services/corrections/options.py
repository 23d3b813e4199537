"""List what can be corrected at a meeting, what its record says now, and what members have objected to.

The forms offer this, and the checks accept it. A correction to a heading extends to its parts.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import CastingReply, Choice, UnnamedCount
from bot.rules.terms.offices import map_second_seats
from bot.services.agenda.order import is_listed
from bot.services.corrections.meeting_record import (
    can_restore,
    find_made_room,
    is_consensus,
    list_attendance_entries,
    list_closed_motions,
    list_hands,
    list_history,
    list_own_votes,
    load_timeline,
    map_choices,
)
from bot.services.corrections.ratifications import Question, can_be_answered, list_questions
from bot.services.decisions.recorded_attendance import find_departure, list_business_ids
from bot.services.matters.headings import list_parts
from bot.services.participants.attendance import ARRIVED, NOT_THERE, find_attenders
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import list_implied_secretaries, map_secretary_lines
from bot.services.participants.seats import find_departure_change
from bot.services.results.denials import denials
from bot.services.results.disputes import dispute_of
from bot.services.results.facts import DecisionFacts
from bot.services.results.how_reached import can_name_voters, is_recorded_vote, was_agreed_without_count
from bot.services.results.outcomes import list_motions, outcome_now
from bot.services.results.roll import list_named_deputies
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import get_casting_vote
from bot.services.votes.show_of_hands import Hand, allows_show_of_hands
from storage.facts import AgendaItem, Decision, DecisionState, ItemKind, PresenceState
from storage.facts.around_meetings import Claim, Denial, Denies
from storage.facts.record_corrections import AttendanceChange, ChairChange, Change, HowDecided, SeatVote, VotesChange
from storage.transaction import Transaction

ABSENT, PRESENT, DISAGREED, PROXY = "absent", "present", "disagreed", "proxy"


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
        entries = list_attendance_entries(tx, meeting.meeting.id, seat or person)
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


def include_parts(tx: Transaction, meeting: MeetingFacts, change: Change) -> Change:
    """Return the change with the parts of each heading that it names, so that its preview lists them."""
    if isinstance(change, ChairChange) and change.items:
        return replace(change, items=_add_parts(tx, meeting, change.items))
    if isinstance(change, AttendanceChange) and change.missed:
        listed = {(row.seat, row.person): row.missed for row in list_attendance(tx, meeting)}
        preset = listed.get((change.seat, change.person), ())
        return replace(change, missed=_add_parts(tx, meeting, change.missed, preset))
    return change


def _add_parts(
    tx: Transaction, meeting: MeetingFacts, chosen: tuple[str, ...], preset: tuple[str, ...] = ()
) -> tuple[str, ...]:
    """A heading that the form had preset, or whose parts were chosen one by one, adds nothing."""
    items = tx.items(meeting.meeting.id)
    added: set[str] = set()
    for heading in set(chosen).difference(preset):
        parts = {part.id for part in list_parts(items, heading)}
        if parts.isdisjoint(chosen):
            added |= parts
    return (*chosen, *(item for item in load_timeline(tx, meeting).items if item in added))


@dataclass(frozen=True, slots=True, kw_only=True)
class Objection:
    """What one person says was true. `decision` is empty if it is about their attendance.

    `claim` is one of the four names above, a `Claim`, or empty if they did not say.
    """

    person: str
    seat: str
    decision: str
    claim: str
    change: Change | None = None
    """The correction that it asks for, if the objection alone says what that is."""
    votes: tuple[SeatVote, ...] = ()
    """How someone who was left out says that they voted, which follows the change to their attendance."""
    is_decisive: bool = False
    """A result is disputed because of it."""
    words: str = ""
    result: Result | None = None
    """The result of the count that they say is wrong."""

    @property
    def key(self) -> str:
        return f"{self.decision}:{self.seat}"


def list_objections(tx: Transaction, meeting: MeetingFacts, reader: str | None) -> list[Objection]:
    """List the objections that stand, apart from those about decisions that a `reader` may not read."""
    objections: dict[str, Objection] = {}
    for decision in filter(None, map(tx.decision, list_business_ids(tx, meeting.meeting.id))):
        if not tx.denials(decision.id) and not any(vote.disowned for vote in tx.recorded_votes(decision.id)):
            continue
        facts = load_facts(tx, decision)
        dispute = dispute_of(tx, facts)
        is_decisive = dispute is not None and dispute.stops_action and not dispute.again
        for objection in _list_own(tx, meeting, facts) if dispute is not None else ():
            is_readable = reader is None or can_read_decision(tx, decision, reader)
            if is_readable or not objection.decision:
                earlier = objections.get(objection.key, objection)
                words = earlier.words or (_find_words(tx, decision.id, objection.person) if is_readable else "")
                votes = (*(() if earlier is objection else earlier.votes), *(objection.votes if is_readable else ()))
                objections[objection.key] = replace(
                    min(earlier, objection, key=_count_missed),
                    is_decisive=earlier.is_decisive or is_decisive,
                    words=words,
                    votes=votes,
                )
    return list(objections.values())


def _count_missed(objection: Objection) -> int:
    return len(objection.change.missed) if isinstance(objection.change, AttendanceChange) else 0


def list_overridden(tx: Transaction, meeting: MeetingFacts, earlier: Sequence[Objection]) -> list[Objection]:
    """Return the `earlier` objections to votes that have gone, although the record does not say what they claimed."""
    left = {objection.key for objection in list_objections(tx, meeting, None)} if earlier else set()
    return [row for row in earlier if row.decision and row.key not in left and not _is_upheld(tx, row, earlier)]


def _is_upheld(tx: Transaction, objection: Objection, everyone: Sequence[Objection]) -> bool:
    decision = tx.decision(objection.decision)
    facts = load_facts(tx, decision) if decision and decision.state is DecisionState.CLOSED else None
    if facts is None or facts.room is None or objection.person not in facts.room.there.values():
        return True
    if objection.claim == Claim.COUNT:  # Other numbers with the same result may not be what they saw.
        return facts.decision.outcome is not None and facts.decision.outcome.result is not objection.result
    if objection.seat in facts.recused:
        return True
    if facts.unnamed is not None:
        claims = [row.claim for row in everyone if row.decision == objection.decision]
        return _has_room(facts.unnamed, len(facts.count_voters), claims) and _is_their_way(tx, facts, objection.claim)
    choice = Choice.FOR if facts.room.agreed else map_choices(facts).get((objection.seat, objection.person))
    if objection.claim in ("", DISAGREED):
        return choice is not Choice.FOR if objection.claim else not facts.room.agreed
    return (choice or "none") == objection.claim


def _has_room(count: UnnamedCount, voters: int, claims: Sequence[str]) -> bool:
    """Return whether all these claims could be true of a count without names."""
    against, abstained = claims.count(Claim.AGAINST), claims.count(Claim.ABSTAIN)
    return (
        claims.count(Claim.FOR) <= count.votes_for
        and against <= count.votes_against
        and abstained <= count.abstentions
        and claims.count(Claim.NONE) <= max(0, voters - count.total)
        and against + abstained + claims.count(DISAGREED) <= count.votes_against + count.abstentions
    )


def _is_their_way(tx: Transaction, facts: DecisionFacts, claim: str) -> bool:
    """Return whether a motion now passes for someone who was for it, or fails for someone who was not."""
    outcome = outcome_now(tx, facts.as_confirmed)
    if outcome is None or claim in ("", PROXY):
        return False
    if claim == Claim.FOR:
        return outcome.result is Result.CARRIED or Waiting.SIGNATURE in outcome.waiting_for
    return outcome.result is not Result.CARRIED and not outcome.waiting_for


def _find_words(tx: Transaction, decision: str, person: str) -> str:
    denied = (denial.words for denial in tx.denials(decision) if denial.person == person)
    objected = (vote.objection for vote in tx.recorded_votes(decision) if vote.person == person)
    return next(filter(None, (*denied, *objected)), "")


def _list_own(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts) -> Iterator[Objection]:
    decision = facts.decision.id
    own = [denial for denial in denials(tx, decision) if denial.meeting == meeting.meeting.id]
    yield from (_describe_denial(tx, meeting, facts, denial) for denial in own)
    absent = {denial.person for denial in own if denial.said is Denies.ABSENT}
    for vote in tx.recorded_votes(decision) if facts.room is not None else ():
        if vote.disowned and vote.by_show_of_hands and vote.ballot in facts.live_votes and vote.person not in absent:
            choice = Choice(vote.claim) if vote.claim and vote.claim in set(Choice) else None
            change = VotesChange(votes=(SeatVote(decision=decision, seat=vote.seat, choice=choice),))
            objection = Objection(person=vote.person, seat=vote.seat, decision=decision, claim=vote.claim or "")
            yield replace(objection, change=change) if vote.claim else objection


def _describe_denial(tx: Transaction, meeting: MeetingFacts, facts: DecisionFacts, denial: Denial) -> Objection:
    objection = Objection(person=denial.person, seat=denial.seat, decision="", claim=ABSENT)
    if denial.of_proxy:
        return replace(objection, decision=denial.decision, claim=PROXY)
    if denial.claim == Claim.COUNT:
        outcome = facts.decision.outcome
        result = outcome.result if outcome else None
        return replace(objection, decision=denial.decision, claim=Claim.COUNT, result=result)
    own = (row for row in list_attendance(tx, meeting) if (row.seat, row.person) == (denial.seat, denial.person))
    listed = next(own, None)
    attendance = AttendanceChange(seat=denial.seat, person=denial.person, state=PresenceState.EXPECTED)
    if denial.said is Denies.ABSENT:
        replies = [entry.state for entry in list_history(tx, denial.meeting) if entry.person == denial.person]
        last = next((state for state in reversed(replies) if state in NOT_THERE), PresenceState.EXPECTED)
        return replace(objection, change=replace(attendance, state=last))
    vote = facts.ratification.vote if facts.ratification else None
    counted = facts.room.there.keys() if facts.room is not None else vote.present if vote else ()
    on_vote = _describe_vote(facts, denial, replace(objection, decision=denial.decision))
    if listed is None or denial.seat in counted:
        return on_vote
    votes = on_vote.change.votes if denial.claim and isinstance(on_vote.change, VotesChange) else ()
    change = replace(attendance, state=listed.arrives_as, missed=_list_still_missed(tx, facts, denial, listed.missed))
    return replace(objection, claim=PRESENT, change=change, votes=votes)


def _list_still_missed(tx: Transaction, facts: DecisionFacts, denial: Denial, missed: Sequence[str]) -> tuple[str, ...]:
    """Someone who is recorded as arriving after a motion says nothing about the items before it."""
    item = facts.room.item if facts.room is not None else ""
    is_late = item in missed and not find_departure(tx, denial)
    return tuple(missed[: missed.index(item)]) if is_late else ()


def _describe_vote(facts: DecisionFacts, denial: Denial, objection: Objection) -> Objection:
    """A correction follows only from a named vote, since an objection does not say how the others voted."""
    if denial.claim in (Claim.OTHER, Claim.PRESENT):
        return replace(objection, claim="")
    if facts.room is not None and facts.room.meeting == denial.meeting:
        is_named, claim = not facts.room.agreed and facts.unnamed is None, denial.claim or Claim.AGAINST
    else:
        vote = facts.ratification.vote if facts.ratification else None
        is_named, claim = vote is not None and vote.is_counted and bool(denial.claim), denial.claim or DISAGREED
    if not is_named:
        return replace(objection, claim=denial.claim or DISAGREED)
    claimed = SeatVote(
        decision=denial.decision, seat=denial.seat, choice=None if claim == Claim.NONE else Choice(claim)
    )
    return replace(objection, claim=claim, change=VotesChange(votes=(claimed,)))
