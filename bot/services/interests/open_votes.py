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
from storage.facts import Act

if TYPE_CHECKING:
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenVotesQuery:
    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenVote:
    """An open vote as the person may see it."""

    id: str
    ref: str
    title: str
    committee: str
    at_meeting: bool
    own_ruling: bool
    """Members decide for themselves whether they vote."""
    declared: bool
    """The person has already declared an interest in it."""


def list_open_votes(tx: Transaction, query: OpenVotesQuery) -> tuple[OpenVote, ...]:
    """List the open votes in which the person has a part as a member or deputy, committee by committee."""
    person = query.act.person
    return tuple(
        OpenVote(
            id=decision.id,
            ref=decision.ref,
            title=decision_told(tx, decision, person).title,
            committee=body.name,
            at_meeting=decision.channel is Channel.MEETING,
            own_ruling=tx.terms_on(decision).conflicts.members_decide,
            declared=any(conflict.declared_by == person for conflict in tx.conflicts(decision.id)),
        )
        for body in bodies_for(tx, person)
        for decision in tx.unsettled(body.id)
        if _can_declare(tx, decision, person)
    )


def _can_declare(tx: Transaction, decision: Decision, person: str) -> bool:
    if check_timing("conflict", decision, tx.now()) is not None:
        return False
    return not isinstance(right_to_vote(tx, decision, tx.terms_on(decision), person, None), Finding)
