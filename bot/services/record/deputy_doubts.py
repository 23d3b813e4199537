"""Work out whether a ratification depends on deputies whom their members have yet to confirm. Read-only."""

from __future__ import annotations

from dataclasses import replace
from itertools import product
from typing import TYPE_CHECKING

from bot.rules.conduct.acting import asks_for_authority
from bot.rules.facts.record import Alternate
from bot.rules.terms.counting_seats import map_second_seats
from bot.services.people.unconfirmed_alternates import unsent
from bot.services.record.ratification_votes import drop_void_casting_vote, find_tie_breaker, judged_there
from bot.services.record.roll import assemble_roll

if TYPE_CHECKING:
    from bot.rules.facts.record import MeetingVote
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Decision, Ratification
    from storage.transaction import Transaction

MAX_TRIED = 5
"""With more deputies in doubt than this, the answer waits, rather than trying every combination."""


def list_unconfirmed_seats(tx: Transaction, meeting: MeetingFacts) -> tuple[str, ...]:
    """Return the seats in which a deputy is present whom the member has not confirmed."""
    return tuple(sorted(seat for seat, _ in unsent(tx, meeting.meeting.id).intersection(meeting.there.items())))


def list_awaited_deputies(
    tx: Transaction, decision: Decision, meeting: MeetingFacts, answer: Ratification
) -> tuple[str, ...]:
    """Return the seats of the unconfirmed deputies in an answer, unless it stands whatever their members say.

    `meeting` has the attendance on which the answer was counted.
    """
    if (recorded := answer.vote) is None:
        return ()
    counted = {seat: find_counted_seat(meeting, seat) for seat in list_unconfirmed_seats(tx, meeting)}
    seats = tuple(seat for seat in counted if counted[seat] in recorded.acting)
    if not seats or len(seats) > MAX_TRIED:
        return seats
    replies = [(True, False), (False, False), *([(True, True)] if asks_for_authority(meeting.terms) else [])]
    for combination in product(replies, repeat=len(seats)):
        vote = recorded
        for seat, (sent, attends) in zip(seats, combination, strict=True):
            vote = apply_member_answer(meeting, vote, counted[seat], sent=sent, attends=attends)
        vote = drop_void_casting_vote(tx, decision, vote)
        stands = judged_there(tx, decision, vote, ratified=answer.ratified).met
        if not stands or is_newly_tied(tx, decision, recorded, vote):
            return seats
    return ()


def is_newly_tied(tx: Transaction, decision: Decision, recorded: MeetingVote, vote: MeetingVote) -> bool:
    """Return whether counting a recorded vote again calls for a casting vote that its holder has not been asked for."""
    seat = find_tie_breaker(tx, decision, vote)
    return seat is not None and seat != find_tie_breaker(tx, decision, recorded)


def find_counted_seat(meeting: MeetingFacts, seat: str) -> str:
    """Return the seat in which the deputy in `seat` counts, which can differ if their member has two roles."""
    deputy = meeting.there[seat]
    seats = [offer.seat for offer in assemble_roll(meeting).facts.nominations if offer.person == deputy]
    return seat if seat in seats or not seats else seats[0]


def apply_member_answer(
    meeting: MeetingFacts, vote: MeetingVote, seat: str, *, sent: bool, attends: bool
) -> MeetingVote:
    """Return a vote as it counts once a member has said whether they sent their deputy, and if only to attend."""
    if seat not in vote.acting or (sent and not attends):
        return vote

    def drop(seats: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(other for other in seats if other != seat)

    others = {alternate.seat: alternate for alternate in vote.alternates}
    deputy = others.pop(seat, Alternate(seat=seat))
    vote = replace(vote, against=drop(vote.against), abstained=drop(vote.abstained), not_voting=drop(vote.not_voting))
    if sent:
        not_voting = (*vote.not_voting, seat) if vote.is_counted else vote.not_voting
        return replace(vote, alternates=(*others.values(), replace(deputy, attends=True)), not_voting=not_voting)
    if seat in map_second_seats(meeting.terms, meeting.holders):
        vote = replace(vote, vacant=(*vote.vacant, seat), doubled=(*vote.doubled, seat))
    if deputy.cleared:
        vote = replace(vote, recused=(*vote.recused, seat))
    return replace(vote, present=drop(vote.present), acting=drop(vote.acting), alternates=tuple(others.values()))
