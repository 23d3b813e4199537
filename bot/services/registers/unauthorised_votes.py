"""Find counted votes of deputies and proxy holders that releases before 0.3.0 should have refused."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto

from bot.services.common.cover import ENDED_ON_REQUEST, is_in_force
from storage.facts import Act, CastBallotFact, DecisionState, Mandate, OfferState
from storage.transaction import Transaction


class Fault(Enum):
    COVER_ENDED = auto()
    HOLDER_ABSENT = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class UnauthorisedVotesQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class UnauthorisedVote:
    ref: str
    is_open: bool
    name: str
    fault: Fault


def list_unauthorised_votes(tx: Transaction, query: UnauthorisedVotesQuery) -> tuple[UnauthorisedVote, ...]:
    """List a committee's votes that were cast without authority, oldest decision first."""
    mandates, votes = tx.mandates_ever(query.body), []
    for decision_id in reversed(tx.decision_ids(query.body)):
        faults = dict.fromkeys(_list_former_deputies(tx, decision_id, mandates), Fault.COVER_ENDED)
        faults |= dict.fromkeys(_list_absent_holders(tx, decision_id), Fault.HOLDER_ABSENT)
        decision = tx.decision(decision_id) if faults else None
        if decision is None or decision.state is DecisionState.WITHDRAWN:
            continue
        is_open = decision.state is DecisionState.OPEN
        for person, fault in faults.items():
            name = known.name if (known := tx.person(person)) else person
            votes.append(UnauthorisedVote(ref=decision.ref, is_open=is_open, name=name, fault=fault))
    return tuple(votes)


def _list_former_deputies(tx: Transaction, decision: str, mandates: tuple[Mandate, ...]) -> Iterator[str]:
    ended = {mandate.id: mandate.ended_at for mandate in mandates if mandate.why == ENDED_ON_REQUEST}
    for nomination in tx.nominations(decision=decision) if ended else ():
        ended_at = ended.get(nomination.mandate or "")
        if ended_at is None or nomination.state is not OfferState.ACCEPTED:
            continue
        ballot = tx.live_ballot(decision, nomination.seat)
        if ballot is None or ballot.cast_by != nomination.person or ballot.cast_at <= ended_at:
            continue
        if not any(_covers(mandate, ballot) for mandate in mandates):
            yield nomination.person


def _covers(mandate: Mandate, ballot: CastBallotFact) -> bool:
    if (mandate.seat, mandate.person) != (ballot.seat, ballot.cast_by) or mandate.state is OfferState.DECLINED:
        return False
    at = ballot.cast_at
    return (
        mandate.answered_at is not None
        and mandate.answered_at <= at <= (mandate.ended_at or at)
        and is_in_force(mandate, at)
    )


def _list_absent_holders(tx: Transaction, decision: str) -> Iterator[str]:
    cast_at = {vote.proxy: vote.cast_at for vote in tx.proxy_votes(decision)}
    tabled = tx.tabled(decision) if cast_at else None
    if tabled is None:
        return
    for proxy in tx.proxies(decision):
        if proxy.id in cast_at and proxy.state is OfferState.ACCEPTED:
            present = tx.present_seats(tabled.meeting, until=cast_at[proxy.id])
            if proxy.holder_person not in present.values():
                yield proxy.holder_person
