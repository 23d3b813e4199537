"""Members' objections to a meeting's record, as requests for corrections."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Choice
from bot.services.corrections.business import map_choices
from bot.services.corrections.options import list_attendance
from bot.services.corrections.timeline import list_history
from bot.services.decisions.meeting_denials import list_business
from bot.services.people.confidence import decision_told
from bot.services.people.stays import NOT_THERE
from bot.services.record.disputes import dispute_of
from bot.services.record.presence_denials import denials
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState, PresenceState
from storage.facts.around_meetings import Claim, Denies
from storage.facts.record_corrections import AttendanceChange, SeatVote, VotesChange

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from bot.rules.facts.findings import Result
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
            is_readable = reader is None or decision_told(tx, decision, reader) is decision
            if is_readable or not objection.decision:
                earlier = objections.get(objection.key, objection)
                words = earlier.words or (_find_words(tx, decision.id, objection.person) if is_readable else "")
                objections[objection.key] = replace(
                    earlier, is_decisive=earlier.is_decisive or is_decisive, words=words
                )
    return list(objections.values())


def list_overridden(tx: Transaction, meeting: MeetingFacts, earlier: Sequence[Objection]) -> list[Objection]:
    """Return the `earlier` objections to votes that have gone, although the record does not say what they claimed."""
    left = {objection.key for objection in list_objections(tx, meeting, None)} if earlier else set()
    return [row for row in earlier if row.decision and row.key not in left and not _is_upheld(tx, row)]


def _is_upheld(tx: Transaction, objection: Objection) -> bool:
    decision = tx.decision(objection.decision)
    facts = load_facts(tx, decision) if decision and decision.state is DecisionState.CLOSED else None
    if facts is None or facts.room is None or objection.person not in facts.room.there.values():
        return True
    if objection.claim == Claim.COUNT:  # Other numbers with the same result may not be what they saw.
        return facts.decision.outcome is not None and facts.decision.outcome.result is not objection.result
    if objection.seat in facts.recused or facts.unnamed is not None:
        return objection.seat in facts.recused
    choice = Choice.FOR if facts.room.agreed else map_choices(facts).get((objection.seat, objection.person))
    if objection.claim in ("", DISAGREED):
        return choice is not Choice.FOR if objection.claim else not facts.room.agreed
    return (choice or "none") == objection.claim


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
    if listed is not None and denial.seat not in counted:
        return replace(objection, claim=PRESENT, change=replace(attendance, state=listed.arrives_as))
    return _describe_vote(facts, denial, replace(objection, decision=denial.decision))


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
