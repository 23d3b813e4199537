"""Find the member for whom a deputy voted, and decide whether their own vote can replace it."""

from __future__ import annotations

from bot.rules.facts.record import Capacity, Channel
from bot.rules.terms.parts import Terms
from bot.services.common.cover import is_absence_recorded
from bot.services.people.binding_votes import has_binding_vote
from bot.services.record.rules_input import load_facts
from bot.services.record.voteless import find_instructed_seats
from storage.facts import CastBallotFact, Decision, Statement
from storage.transaction import Transaction

MEMBER_RESTORED = "member-restored"
"""A deputy's vote gave way to the member's earlier one."""


def get_voter(vote: CastBallotFact | Statement) -> str:
    return vote.person if isinstance(vote, Statement) else vote.cast_by


def find_member_covered(tx: Transaction, decision: Decision, vote: CastBallotFact | Statement) -> str | None:
    """Return the member on whose behalf a deputy voted or responded. It is never that member's successor."""
    if vote.capacity is not Capacity.ALTERNATE:
        return None
    if decision.channel is Channel.MEETING:  # There, whoever took the attendance may have entered the deputy.
        return next((elector.person for elector in tx.electorate(decision.id) if elector.seat == vote.seat), None)
    own = [n for n in tx.nominations(decision=decision.id) if (n.seat, n.person) == (vote.seat, get_voter(vote))]
    return own[-1].nominated_by if own else None


def can_replace_deputy_vote(
    tx: Transaction, decision: Decision, terms: Terms, vote: CastBallotFact | Statement, member: str
) -> bool:
    """Return whether a member's own vote would replace this one. At a meeting, a deputy's vote stands.

    If the terms forbid changing a vote, it can be replaced only if an officer, and not the member, started the cover.
    """
    if decision.channel is Channel.MEETING or find_member_covered(tx, decision, vote) != member:
        return False
    if isinstance(vote, Statement) or terms.ballots.may_change or is_only_response(tx, decision, vote):
        return True
    return is_absence_recorded(tx, decision.body, vote.seat, vote.cast_at)


def is_only_response(tx: Transaction, decision: Decision, vote: CastBallotFact | Statement) -> bool:
    """Return whether a deputy's vote counts only towards the quorum, because their member's instructed vote counts."""
    if vote.capacity is not Capacity.ALTERNATE or not has_binding_vote(tx, decision, vote.seat):
        return False
    return vote.seat in find_instructed_seats(tx.terms_on(decision), load_facts(tx, decision))
