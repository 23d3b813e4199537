"""Handing in a ballot: a tap becomes a vote, or the clause that stands in the way is named."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.conduct.votes import may_cast
from bot.rules.decision.rights import needs_reason
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Choice
from bot.services.alternates.offers import end_proxies_by
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.messages import notify, refresh_card, refresh_receipt
from bot.services.common.permissions import check_timing, not_met
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.people.missed import vote_lost
from bot.services.people.on_decision import Right, right_to_vote, without_authority
from bot.services.people.recusals import recusals_on
from bot.services.people.room import not_in_the_room
from bot.services.record.consensus_sought import at_consensus
from bot.services.record.discussion import still_discussed
from storage.facts import Act, CastBallotFact
from storage.queries.inbox import answerable

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Decision
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CastBallot:
    """`seat`: for somebody who holds several. A free proxy's holder votes by `CastForProxy`.

    `asked_at`: the conversation and time stamp of the private message on which they tapped; the receipt stands there.
    """

    act: Act
    decision: str
    choice: Choice
    seat: str | None = None
    asked_at: tuple[str, str] = ("", "")
    reason: str = ""
    """Why it is against, where such a vote counts only with its reason."""


@answerable
@dataclass(frozen=True, slots=True, kw_only=True)
class BallotCast:
    """The voter's own receipt. `ballot` is the reference to quote; `closes_at` an ISO instant."""

    decision: str
    ref: str
    title: str
    seat: str
    choice: Choice
    capacity: Capacity
    ballot: str
    replaced: Choice | None
    closes_at: str
    stands: bool = True
    """False: a later tap of the same voter had arrived before this one; it stands, and this one is on record."""


def cast_ballot(tx: Transaction, command: CastBallot) -> BallotCast | Refusal | FieldErrors:
    """Hand in a ballot for the voter's seat. A changed mind is a new ballot; the earlier one stays on record.

    FieldErrors: it needs a reason, which nobody gave, so nothing was handed in.
    """
    decision = tx.lock_decision(command.decision)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now, terms, person = tx.now(), tx.terms_on(decision), command.act.person
    right = right_to_vote(tx, decision, terms, person, command.seat)
    if isinstance(right, Finding):
        return refuse(tx, "ballot", right, decision)
    before, elsewhere = tx.ballots_met(decision.id, right.seat, person)
    own = before is not None and before.cast_by == person
    bar = check_timing("ballot", decision, now) or still_discussed(tx, terms, decision)
    bar = bar or _bar(tx, decision, terms, right, person, voted=own)
    in_the_way = elsewhere if before is None or own else before
    if bar is None and in_the_way is not None:
        bar = _taken(terms, right, in_the_way)
    if bar is not None:
        return refuse(tx, "ballot", bar, decision)
    reason = validate_reason(terms, command.choice, command.reason)
    if isinstance(reason, FieldErrors):
        return reason

    ballot = tx.add_ballot(
        CastBallotFact(
            team=command.act.team,
            id=tx.new_ballot_ref(),
            decision=decision.id,
            seat=right.seat,
            cast_by=person,
            capacity=right.capacity,
            choice=command.choice,
            cast_at=now,
            action_ts=command.act.action_ts,
            reason=reason,
        )
    )

    tx.answer_in_place(f"receipt:{decision.id}:{ballot.id}:{person}", decision.id, command.asked_at)
    return _tell(tx, decision, ballot, before)


def validate_reason(terms: Terms, choice: Choice, typed: str) -> str | FieldErrors | None:
    """Why a vote is against, where it counts only with that; None where nobody need say."""
    if choice is not Choice.AGAINST or not needs_reason(terms, "against"):
        return None
    reason = clean_text(typed, lines=True)
    wrong = check_words(reason, name="reason", limit=REASON_LIMIT)
    return reason if wrong is None else FieldErrors(errors={"reason": wrong})


def _bar(
    tx: Transaction, decision: Decision, terms: Terms, right: Right, person: str, *, voted: bool
) -> Finding | None:
    """Why somebody has no vote for this seat now, or None. `voted`: they have, and may have changed their mind."""
    if (away := not_in_the_room(tx, decision, terms, right.seat, person)) is not None:
        return away
    if at_consensus(tx, terms, decision):
        return not_met(terms, "vote-comes-later", "consensus", ref=decision.ref)
    if (powerless := without_authority(tx, decision, terms, right, person)) is not None:
        return powerless
    if (lost := vote_lost(tx, decision, terms, right.seat)) is not None:
        return lost
    acting = right.capacity is Capacity.ALTERNATE
    recused = recusals_on(tx, decision.id).barred({right.seat: person}, acting=acting)
    finding = may_cast(terms, by=right.seat, channel=decision.channel, recused=recused, acting=acting, voted=voted)
    return None if finding.met else finding


def _taken(terms: Terms, right: Right, other: CastBallotFact) -> Finding:
    """That somebody else has voted for the seat already, or this person in another, held or acted in before."""
    if other.seat != right.seat:
        return not_met(terms, "one-person-one-vote", "membership", seat=other.seat)
    by_holder = other.capacity is Capacity.SELF
    if right.capacity is Capacity.SELF and by_holder:
        return not_met(terms, "predecessor-has-voted", "membership", seat=right.seat)
    if by_holder:
        return not_met(terms, "principal-has-voted", "alternates", seat=right.seat)
    code = "alternate-has-voted" if right.capacity is Capacity.SELF else "other-alternate-has-voted"
    return not_met(terms, code, "alternates", seat=right.seat, person=other.cast_by)


def _tell(tx: Transaction, decision: Decision, ballot: CastBallotFact, before: CastBallotFact | None) -> BallotCast:
    """Log a ballot that was stored, and owe the voter a receipt and everybody the refreshed card."""
    replaced = before.choice if before is not None and ballot.live else None
    facts = {"ballot": ballot.id, "seat": ballot.seat, "capacity": ballot.capacity.value, "choice": ballot.choice.value}
    logged = {**facts, "choice": tx.text(ballot.choice.value), "stands": ballot.live}
    logged |= {"reason": tx.text(ballot.reason)} if ballot.reason else {}
    tx.log(decision.body, "slack:ballot:cast", logged, decision=decision.id)
    if ballot.capacity is Capacity.SELF and ballot.seat not in tx.elector_seats(decision.id, ballot.cast_by):
        end_proxies_by(tx, decision, ballot.cast_by, "voted-elsewhere")

    refresh_card(tx, decision)
    said = {**facts, "replaced": replaced.value if replaced else None, "stands": ballot.live}
    notify(tx, "receipt", decision, ballot.cast_by, f"{decision.id}:{ballot.id}", data=said)
    if before is None:
        tx.redraw(decision=decision.id, to=ballot.cast_by)
    elif ballot.live:
        refresh_receipt(tx, before)
    return BallotCast(
        decision=decision.id,
        ref=decision.ref,
        title=decision.title,
        seat=ballot.seat,
        choice=ballot.choice,
        capacity=ballot.capacity,
        ballot=ballot.id,
        replaced=replaced,
        closes_at=decision.closes_at.isoformat() if decision.closes_at else "",
        stands=ballot.live,
    )
