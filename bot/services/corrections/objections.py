"""Members' objections to a meeting's record, as requests for corrections."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Choice
from bot.services.corrections.business import map_choices
from bot.services.corrections.options import list_attendance
from bot.services.corrections.timeline import list_history
from bot.services.decisions.meeting_denials import find_departure, list_business
from bot.services.people.confidence import can_read_decision
from bot.services.people.stays import NOT_THERE
from bot.services.record.disputes import dispute_of
from bot.services.record.outcomes import outcome_now
from bot.services.record.presence_denials import denials
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState, PresenceState
from storage.facts.around_meetings import Claim, Denies
from storage.facts.record_corrections import AttendanceChange, SeatVote, VotesChange

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from bot.rules.facts.record import UnnamedCount
    from bot.services.people.meeting_facts import MeetingFacts
    from bot.services.record.facts import DecisionFacts
    from storage.facts.around_meetings import Denial
    from storage.facts.record_corrections import Change
    from storage.transaction import Transaction

ABSENT, PRESENT, DISAGREED, PROXY = "absent", "present", "disagreed", "proxy"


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
    for decision in filter(None, map(tx.decision, list_business(tx, meeting.meeting.id))):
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
