"""Work out who has the casting vote on a tied decision or ratification, until when, and why it lapses."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import find_casting_only
from bot.rules.days.dates import after_working_days, day_of, ends
from bot.rules.engine.decide import decide, enumerate_answers
from bot.rules.facts.findings import Finding, Outcome, Waiting
from bot.rules.facts.record import (
    FOURTH_EDITION,
    Capacity,
    CastingEnd,
    CastingReply,
    CastingVote,
    Choice,
    MeetingVote,
    Ruling,
)
from bot.services.checks.permissions import not_met
from bot.services.matters.interests import get_interest_id, list_decision_interests, list_interests
from bot.services.participants.contacts import is_unconfirmed_on
from bot.services.participants.decision_roles import Room
from bot.services.participants.meeting_facts import TOGETHER
from bot.services.participants.meeting_roles import days_off
from bot.services.participants.presiding import Presider, presides_there, rank_officers
from bot.services.participants.seats import as_in_vote, map_officers_for_vote, seated_under
from bot.services.results.facts import DecisionFacts
from bot.services.results.outcomes import ended, list_later_votes, opened_again, outcome_now
from bot.services.results.ratification_votes import MeetingAsked, find_tie_breaker
from bot.services.results.roll import list_ratifiers, map_witnesses
from bot.services.results.rules_input import build_record, load_facts
from storage.facts import Conflict, Decision, DecisionState, Meeting, Ratification, SittingState, Step, StepKind
from storage.transaction import Transaction

WORKING_DAYS = 5
"""How long the casting vote on a vote between meetings stays open, not counting the day on which it is requested."""

CASTING_FIELD = "casting"
RATIFICATION_TIED = "ratification-tied"


def is_waiting_tie(outcome: Outcome | None) -> bool:
    return outcome is not None and Waiting.CASTING_VOTE in outcome.waiting_for


def is_tied_as_recorded(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether a vote is an unbroken tie, or will be if members confirm what their meeting recorded.

    They may answer after the casting vote has lapsed, so it is given on the count as recorded.
    """
    outcome, terms = outcome_now(tx, facts), tx.terms_on(facts.decision)
    if _may_be_unconfirmed_tie(tx, facts.decision, outcome):
        outcome = decide(terms, next(enumerate_answers(terms, build_record(facts))))
    return is_waiting_tie(outcome)


def _may_be_unconfirmed_tie(tx: Transaction, decision: Decision, outcome: Outcome | None) -> bool:
    if outcome is None or outcome.waiting_for != {Waiting.MEMBER}:
        return False
    has_casting_vote = decision.edition > FOURTH_EDITION and tx.terms_on(decision).tie.casting_vote
    return has_casting_vote and not list_later_votes(tx, decision)  # A tie gives way even to an unconfirmed result.


def needs_casting_vote(tx: Transaction, decision: Decision, outcome: Outcome | None) -> bool:
    """Return `is_tied_as_recorded`, without loading the facts if the current outcome settles it."""
    if _may_be_unconfirmed_tie(tx, decision, outcome):
        return is_tied_as_recorded(tx, load_facts(tx, decision))
    return is_waiting_tie(outcome)


def find_casting_voter(tx: Transaction, facts: DecisionFacts) -> Presider | None:
    """Return who has the casting vote on a waiting tie now, or None if no one has.

    It is given once. If it was given and does not count, no one else has it. If it is its holder's only vote, it
    never passes to another member, who had an ordinary vote.
    """
    if facts.casting is not None:
        return None
    candidates = _list_between_meetings(tx, facts) if facts.room is None else _list_in_room(tx, facts, facts.room)
    candidates = [_place_in_vote(facts, candidate) for candidate in candidates]
    terms = tx.terms_on(facts.decision)
    if terms.tie.only_vote:
        only = find_casting_only(terms, facts.room.presiding if facts.room else None)
        candidates = [candidate for candidate in candidates if candidate.seat == only]
    voter = next((candidate for candidate in candidates if not _is_ruled_out(tx, facts, candidate)), None)
    if voter is None or not _can_break_ties(tx, facts, voter) or not _would_count(tx, facts, voter):
        return None
    return voter if facts.room is None or _is_still_present(tx, facts, facts.room, voter) else None


def _place_in_vote(facts: DecisionFacts, officer: Presider) -> Presider:
    """Return an officer who has two roles in the seat that counts in this vote."""
    if facts.holders.get(officer.seat) is not None or (facts.room is not None and officer.seat in facts.room.sent):
        return officer
    own = (seat for seat, person in facts.holders.items() if person == officer.person)
    return Presider(seat=next(own, officer.seat), person=officer.person)


def _map_all_holders(facts: DecisionFacts) -> dict[str, str | None]:
    """Return the holders with their second seats too, which may have an office."""
    return {**facts.holders, **{row.seat: row.person for row in facts.electorate if row.seat in facts.doubled}}


def has_casting_passed(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether a casting vote that was given, declined or left to lapse belonged to anyone but the Chair."""
    declined = (step for step in facts.steps if step.kind is StepKind.CASTING_DECLINED)
    if (step := facts.casting or facts.recorded_casting or next(declined, None)) is not None:
        seat = step.seat
    elif facts.casting_ended is CastingEnd.LAPSED:
        # A lapse is stored without a name, so it must not be put down to a Chair who was appointed since.
        voter = find_casting_voter(tx, facts)
        seat = voter.seat if voter is not None and voter.person == facts.holders.get(voter.seat) else ""
    else:
        return False
    chair, holders = tx.terms_on(facts.decision).chair or "", _map_all_holders(facts)
    is_chairs = seat == chair or (chair in facts.doubled and holders.get(seat) == holders[chair])
    return not is_chairs or (facts.room is not None and seat in facts.room.sent)


def _list_between_meetings(tx: Transaction, facts: DecisionFacts) -> list[Presider]:
    """List the current holders of the offices that preside. An interest with no ruling yet passes no one over."""
    terms = tx.terms_on(facts.decision)
    holders = seated_under(tx, facts.decision.body, terms)
    if terms.tie.only_vote:  # A member who has become Chair since has had an ordinary vote.
        holders = as_in_vote(tx, facts.decision, holders, facts.holders)
    officers = rank_officers(terms, holders)
    places = (*filter(None, [presides_there(tx, facts.decision)]), *officers)
    return [Presider(seat=seat, person=person) for seat, person in places]


def _list_in_room(tx: Transaction, facts: DecisionFacts, room: Room) -> list[Presider]:
    """List who was in the chair when the vote closed, then the officers present, in case that person is ruled out."""
    in_chair = presides_there(tx, facts.decision)
    if in_chair is None:
        return []
    holders = _map_all_holders(facts) if facts.decision.edition > FOURTH_EDITION else facts.holders
    ranked = map_officers_for_vote(tx, facts.decision, holders).values()
    seats = (seat for seat in ranked if seat in room.there and seat not in room.sent)
    officers = [Presider(seat=seat, person=room.there[seat]) for seat in seats]
    return [Presider(seat=in_chair[0], person=in_chair[1]), *officers]


def _can_break_ties(tx: Transaction, facts: DecisionFacts, voter: Presider) -> bool:
    """Return whether the person has a vote or a presiding office. Standing in as chair gives no one a first vote.

    Where votes belong to organisations, no member has one of their own, so anyone in the chair can break a tie.
    """
    terms = tx.terms_on(facts.decision)
    if terms.ballots.unit == "organisation":
        return True
    seat = terms.seat_by_id.get(voter.seat)
    if seat is None or seat.votes or seat.id in terms.may_preside:
        return True
    return seat.id in map_officers_for_vote(tx, facts.decision, facts.holders).values()


def _is_ruled_out(tx: Transaction, facts: DecisionFacts, candidate: Presider) -> bool:
    """Return whether a ruling on this vote, or one on its matter since, bars the person or the member they act for."""
    is_deputy = facts.room is not None and candidate.seat in facts.room.sent
    if candidate.seat in facts.ruled.barred({candidate.seat: candidate.person}, acting=is_deputy):
        return True
    if is_deputy and is_unconfirmed_on(tx, facts.decision, candidate.person):
        return True
    member = _map_all_holders(facts).get(candidate.seat) if is_deputy else None
    return any(
        interest.declared_by == candidate.person
        or (interest.declared_by == member and interest.ruling is not Ruling.SEND_ALTERNATE)
        for interest in list_decision_interests(tx, facts.decision)
        if interest.recuses
    )


def _would_count(tx: Transaction, facts: DecisionFacts, voter: Presider) -> bool:
    """Return whether the rules would count this person's casting vote, which they may not if a deputy gives it."""
    decision = facts.decision
    trial = Step(
        team=decision.team,
        decision=decision.id,
        kind=StepKind.CASTING,
        seat=voter.seat,
        person=voter.person,
        at=tx.now(),
        choice=Choice.FOR,
    )
    return not is_tied_as_recorded(tx, replace(facts, steps=(*facts.steps, trial)))


def _is_still_present(tx: Transaction, facts: DecisionFacts, room: Room, voter: Presider) -> bool:
    """Return whether the person still has their role and, while the meeting lasts, has not left it."""
    holders = seated_under(tx, facts.decision.body, tx.terms_on(facts.decision))
    holders = as_in_vote(tx, facts.decision, holders, room.there)
    if voter.seat not in room.sent and holders.get(voter.seat) != voter.person:
        return False
    return _is_over(tx, room) or tx.present_seats(room.meeting).get(voter.seat) == voter.person


def _is_over(tx: Transaction, room: Room) -> bool:
    sitting = tx.sitting(room.meeting)
    return sitting is None or sitting.state is not SittingState.SITTING


def has_new_interest(tx: Transaction, facts: DecisionFacts, person: str) -> bool:
    """Return whether the person has declared an interest in the matter since the vote closed, and has no ruling yet."""
    counted = {get_interest_id(conflict) for conflict in facts.conflicts}
    return any(
        interest.declared_by == person and interest.ruling is None and interest.id not in counted
        for interest in list_decision_interests(tx, facts.decision)
        if interest.declared_at >= facts.decision.opened_at
    )


def _list_answerable(facts: DecisionFacts, voter: Presider) -> set[str]:
    """Return the people whose interests can bar a casting vote: its holder and, for a deputy, their member."""
    is_deputy = facts.room is not None and voter.seat in facts.room.sent
    return {voter.person, *filter(None, [_map_all_holders(facts).get(voter.seat)] if is_deputy else [])}


def list_unruled_interests(facts: DecisionFacts, voter: Presider) -> tuple[Conflict, ...]:
    """Return the interests from before the close that could bar a casting vote, and that still have no ruling."""
    people = _list_answerable(facts, voter)
    return tuple(entry for entry in facts.conflicts if entry.declared_by in people and entry.ruling is None)


def is_awaiting_ruling(tx: Transaction, facts: DecisionFacts, voter: Presider) -> bool:
    """Return whether a casting vote must wait for a ruling on an interest, declared before the close or since."""
    is_new = any(has_new_interest(tx, facts, person) for person in _list_answerable(facts, voter))
    return is_new or bool(list_unruled_interests(facts, voter))


def is_tie_in_doubt(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether the tie includes the vote of someone who has since been ruled out, or has declared an interest.

    How they voted is not read, so the answer does not reveal it.
    """
    voters = {ballot.cast_by for ballot in facts.ballots}.union(facts.count_voters.values())
    for proxy in facts.proxies_in_force:
        voters |= {proxy.lodged_by} if proxy.instruction or proxy.grantor in facts.count_voters else set()
    voters |= {vote.cast_by for vote in facts.proxy_votes}
    holders = _map_all_holders(facts)
    senders = {holders.get(ballot.seat) for ballot in facts.ballots if ballot.capacity is Capacity.ALTERNATE}
    senders |= {holders.get(seat) for seat in facts.acting.intersection(facts.count_voters)}
    counted = {get_interest_id(conflict) for conflict in facts.conflicts}
    return any(
        interest.declared_by in voters
        or (interest.declared_by in senders and interest.ruling is not Ruling.SEND_ALTERNATE)
        for interest in list_decision_interests(tx, facts.decision)
        if interest.declared_by not in facts.ruled.people
        if interest.recuses or (interest.ruling is None and interest.id not in counted)
    )


def compute_casting_deadline(tx: Transaction, facts: DecisionFacts, now: datetime) -> datetime:
    """Return when a casting vote that is requested now lapses. At a meeting, closing it brings this forward."""
    meeting = None if facts.room is None else tx.meeting(facts.room.meeting)
    if meeting is None:
        terms = tx.terms_on(facts.decision)
        zone = ZoneInfo(terms.time_zone)
        return ends(after_working_days(day_of(now, zone), WORKING_DAYS, days_off(terms, now)), zone)
    dispersal, closed_at = meeting.held_at + TOGETHER, facts.decision.closed_at or now
    # A meeting can be entered days after it was held. Its ties then get the same time to be entered.
    return dispersal if closed_at < dispersal else closed_at + TOGETHER


def find_casting_deadline(tx: Transaction, facts: DecisionFacts) -> datetime | None:
    """Return when a casting vote that has been requested lapses.

    Between meetings it does not lapse while it waits for a ruling, and that ruling starts its time again.
    """
    deadline = facts.decision.casting_until
    if deadline is None or facts.room is not None or not (interests := list_decision_interests(tx, facts.decision)):
        return deadline
    if (voter := find_casting_voter(tx, facts)) is None:
        return deadline
    if is_awaiting_ruling(tx, facts, voter):
        return None
    officers = [officer.person for officer in _list_between_meetings(tx, facts)]
    people = officers[: officers.index(voter.person) + 1]
    rulings = (interest.ruled_at for interest in interests if interest.declared_by in people)
    return max([deadline, *(compute_casting_deadline(tx, facts, at) for at in rulings if at is not None)])


def find_casting_end(tx: Transaction, facts: DecisionFacts, now: datetime) -> CastingEnd | None:
    """Return why a waiting tie must end now without a casting vote, or None if it keeps waiting.

    A tie from before casting votes lapsed has no deadline. A tie whose matter was put again is left alone.
    """
    if opened_again(tx, facts.decision):
        return None
    deadline = find_casting_deadline(tx, facts)
    if deadline is None and facts.room is not None and facts.decision.edition > FOURTH_EDITION:
        deadline = compute_casting_deadline(tx, facts, now)  # It lapses even if it has not been requested.
    if deadline is not None and (now >= deadline or (facts.room is not None and _is_over(tx, facts.room))):
        return CastingEnd.LAPSED
    return CastingEnd.NO_VOTER if find_casting_voter(tx, facts) is None else None


def check_no_waiting_tie(tx: Transaction, matters: Iterable[str], after: str) -> Finding | None:
    """Return a finding if a tie on these matters must be settled before a new vote, which it could otherwise override.

    `after` is the ID of the decision that the new vote replaces. A vote that puts the tied proposal again is allowed.
    """
    for decision in (decision for matter in matters for decision in tx.matter_decisions(matter)):
        if not needs_casting_vote(tx, decision, ended(tx, decision)) or opened_again(tx, decision):
            continue
        can_be_given = find_casting_end(tx, load_facts(tx, decision), tx.now()) is None
        if can_be_given and not _puts_again(tx, decision, after):
            return not_met(tx.terms_on(decision), "casting-vote-first", "tie", ref=decision.ref)
    return None


def _puts_again(tx: Transaction, tie: Decision, after: str) -> bool:
    """Return whether a new vote follows from the tie."""
    earlier = tx.decision(after) if after else None
    if earlier is None or earlier.body != tie.body or earlier.state is DecisionState.OPEN:
        return False
    while earlier is not None and earlier.id != tie.id:
        earlier = tx.decision(earlier.again_of) if earlier.again_of else None
    return earlier is not None


def find_casting_vote(
    tx: Transaction, decision: Decision, asked: MeetingAsked, vote: MeetingVote
) -> CastingVote | None:
    """Return the casting vote, as yet unused, if these hands are tied and someone present has one."""
    seat = find_tie_breaker(tx, decision, vote)
    return CastingVote(seat=seat, person=asked.people[seat]) if seat and seat in asked.people else None


def ask_how_used(asked: MeetingAsked, casting: CastingVote, recorder: str) -> Finding:
    """Return the finding that makes a form ask about the casting vote."""
    return Finding(
        code=RATIFICATION_TIED,
        clause=asked.terms.tie.clause,
        met=False,
        facts={"name": asked.names.get(casting.person, ""), "own": "yes" if casting.person == recorder else "no"},
    )


def apply_casting_reply(casting: CastingVote, reply: CastingReply) -> CastingVote:
    return replace(casting, choice={CastingReply.FOR: Choice.FOR, CastingReply.AGAINST: Choice.AGAINST}.get(reply))


def get_casting_vote(answer: Ratification | None) -> CastingVote | None:
    return answer.vote.casting if answer is not None and answer.vote is not None else None


def is_casting_second_hand(answer: Ratification) -> bool:
    """Return whether someone other than its holder entered a casting vote for or against."""
    casting = get_casting_vote(answer)
    return casting is not None and casting.choice is not None and casting.person != answer.recorded_by


def list_casting_confirmer(
    tx: Transaction, decision: Decision, meeting: Meeting, answer: Ratification
) -> tuple[str, ...]:
    """Return the holder of a casting vote, if they could still give it.

    An interest that they have declared since stops them. Any other voter's stops a casting vote in favour.
    """
    vote = answer.vote
    if vote is None or vote.casting is None:
        return ()
    casting = vote.casting
    voters = list_ratifiers(tx, meeting, vote, answer.at) if answer.ratified else []
    people = {casting.person, *(voter.person for voter in voters if not voter.through_deputy)}
    for interest in list_interests(tx, decision.matter):
        is_open = interest.recuses or interest.ruling is None
        if is_open and interest.declared_by in people and interest.declared_at >= answer.at:
            return ()
    holders = seated_under(tx, decision.body, tx.terms(vote.terms or decision.terms))
    return tuple(map_witnesses(tx, meeting, {casting.seat: casting.person}, holders, lambda _: True).values())
