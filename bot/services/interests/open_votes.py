"""The open votes on which a person can declare an interest, in all their committees."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.services.common.permissions import check_timing
from bot.services.people.confidence import decision_told
from bot.services.people.in_body import bodies_for
from bot.services.people.on_decision import right_to_vote
from bot.services.people.recusals import has_declared
from storage.facts import Act

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenVotesQuery:
    """`vote` is included even if the person has since left its committee."""

    act: Act
    vote: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenVote:
    """An open vote as the person may see it."""

    decision: Decision
    committee: str
    own_ruling: bool
    """Members decide for themselves whether they vote."""
    declared: bool
    """The person has already declared an interest in it."""


def list_open_votes(tx: Transaction, query: OpenVotesQuery) -> tuple[OpenVote, ...]:
    """List the open votes in which the person has a part as a member or deputy, the next to close first."""
    person, now = query.act.person, tx.now()
    decisions = {decision.id: decision for body in bodies_for(tx, person) for decision in tx.unsettled(body.id)}
    if query.vote and (named := tx.decision(query.vote)) is not None:
        decisions[named.id] = named
    open_votes = [decision for decision in decisions.values() if check_can_declare(tx, decision, person) is None]
    open_votes.sort(key=lambda vote: (vote.channel is not Channel.MEETING, vote.closes_at or now, vote.opened_at))
    return tuple(
        OpenVote(
            decision=decision_told(tx, decision, person),
            committee=body.name,
            own_ruling=tx.terms_on(decision).conflicts.members_decide,
            declared=has_declared(tx, decision.id, person),
        )
        for decision in open_votes
        if (body := tx.body(decision.body)) is not None
    )


def check_can_declare(tx: Transaction, decision: Decision, person: str) -> Finding | None:
    """Return why the person cannot declare an interest in this vote, if there is a reason."""
    if (too_late := check_timing("conflict", decision, tx.now())) is not None:
        return too_late
    right = right_to_vote(tx, decision, tx.terms_on(decision), person, None)
    return right if isinstance(right, Finding) else None
