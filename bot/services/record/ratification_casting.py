"""The casting vote on a tied ratification: who has it, what was entered for it, and who confirms that. Read-only."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import CastingReply, CastingVote, Choice
from bot.services.matters.interests import list_interests
from bot.services.people.seats import seated_under
from bot.services.record.participants import list_ratifiers
from bot.services.record.ratification_votes import find_tie_breaker
from bot.services.record.witnesses import map_witnesses

if TYPE_CHECKING:
    from bot.rules.facts.record import MeetingVote
    from bot.services.record.ratification_votes import MeetingAsked
    from storage.facts import Decision, Meeting, Ratification
    from storage.transaction import Transaction

CASTING_FIELD = "casting"
RATIFICATION_TIED = "ratification-tied"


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
