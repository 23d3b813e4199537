"""What a meeting decided, as it stands before or after a correction: each result, and who could vote on it."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Capacity, Entry
from bot.services.record.disputes import dispute_of
from bot.services.record.named_votes import was_agreed_without_count
from bot.services.record.outcomes import opened_again, outcome_now
from bot.services.record.owing_votes import list_outstanding_votes, list_uncast_proxies
from bot.services.record.rules_input import load_facts
from bot.services.votes.show_of_hands import Voter, allows_show_of_hands, group_hands
from storage.facts import DecisionState
from storage.facts.record_corrections import Standing

if TYPE_CHECKING:
    from bot.rules.facts.record import CastingReply, Choice
    from bot.rules.terms.parts import Terms
    from bot.services.record.facts import DecisionFacts
    from bot.services.votes.show_of_hands import Hand
    from storage.facts import Decision, Mandate
    from storage.facts.record_corrections import HowDecided, MissingVote, WordingChange
    from storage.transaction import Transaction


@dataclass(slots=True)
class Edits:
    """What a set of corrections says about one motion or ratification."""

    how: HowDecided | None = None
    votes: dict[str, Choice | None] = field(default_factory=dict)
    answer_votes: dict[int, dict[str, Choice | None]] = field(default_factory=dict)
    """The votes on each answer, by its number, if a ratification was answered more than once."""
    numbers: tuple[int, int, int] | None = None
    wording: WordingChange | None = None
    author: str = ""
    is_slip: bool = False
    proxies: list[Mandate] = field(default_factory=list)
    """The proxies whose votes were lodged or changed after it was decided."""
    casting: CastingReply | None = None
    casting_author: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Recount:
    """What counting one decision again did."""

    is_changed: bool = False
    missing: tuple[MissingVote, ...] = ()
    set_aside: frozenset[str] = frozenset()
    """The people whose own votes no longer count."""
    revoted: frozenset[str] = frozenset()
    givers: frozenset[str] = frozenset()
    """The absent members whose word the new result needs, if it differs from the old."""


def list_closed_motions(tx: Transaction, meeting: str) -> list[Decision]:
    motions = filter(None, (tx.decision(tabled.decision) for tabled in tx.tabled_at(meeting)))
    closed = (motion for motion in motions if motion.state is DecisionState.CLOSED)
    return sorted(closed, key=lambda motion: (motion.opened_at, len(motion.ref), motion.ref))


def find_standing(tx: Transaction, ident: str) -> Standing:
    """Return how a decision stands, leaving aside anything that is only waiting to be confirmed."""
    decision = tx.decision(ident)
    if decision is None or decision.state is not DecisionState.CLOSED:
        return Standing(outcome=None)
    facts = load_facts(tx, decision).as_confirmed
    outcome, dispute = outcome_now(tx, facts), dispute_of(tx, facts)
    if outcome is not None:
        codes = ("casting-vote", "cost-not-stated")
        kept = (finding for finding in outcome.findings if outcome.is_void or finding.code in codes)
        outcome = replace(outcome, findings=tuple(kept), refused={})
    return Standing(
        outcome=outcome,
        pence=decision.amount_pence or None,
        is_agreed=facts.room is None or facts.room.agreed or was_agreed_without_count(tx, decision),
        is_disputed=dispute is not None and dispute.stops_action and not dispute.overtaken,
    )


def can_restore(tx: Transaction, facts: DecisionFacts) -> bool:
    """Return whether a motion's entry was refused or withdrawn, and it has not been put again."""
    return facts.entry is Entry.REFUSED and not opened_again(tx, facts.decision)


def list_own_votes(tx: Transaction, facts: DecisionFacts) -> set[str]:
    """Return the references of the live votes that were not raised hands, and so can't be corrected."""
    hands = {vote.ballot for vote in tx.recorded_votes(facts.decision.id) if vote.by_show_of_hands}
    return facts.live_votes.keys() - hands


def list_voters(terms: Terms, facts: DecisionFacts, keeping: set[str]) -> tuple[list[Voter], DecisionFacts]:
    """Return who could vote on a motion at its close if only these votes had been cast, and the facts as they'd be."""
    if facts.room is None:
        return [], facts
    room = replace(facts.room, agreed=False)
    facts = replace(
        facts,
        room=room,
        ballots=tuple(vote for vote in facts.ballots if vote.id in keeping),
        proxy_votes=tuple(vote for vote in facts.proxy_votes if vote.id in keeping),
        unnamed=None,
        denials=(),
    )
    proxies, voters = {proxy.grantor: proxy for proxy in list_uncast_proxies(facts)}, []
    for seat in list_outstanding_votes(terms, facts):
        if seat in room.there:
            capacity = Capacity.ALTERNATE if seat in room.sent else Capacity.SELF
            voters.append(Voter(seat=seat, person=room.there[seat], capacity=capacity))
        elif seat in proxies:
            voters.append(Voter(seat=seat, person=proxies[seat].holder_person, proxy=proxies[seat].id))
    return voters, facts


def list_hands(
    tx: Transaction, facts: DecisionFacts, *, everyone: tuple[list[Voter], DecisionFacts] | None = None
) -> tuple[Hand, ...]:
    """Return the list for a motion's show of hands, without anyone who voted personally.

    `everyone` is what `list_voters` returns when no vote is kept, if the caller has it already.
    """
    terms = tx.terms_on(facts.decision)
    if not allows_show_of_hands(terms):
        return ()
    own = list_own_votes(tx, facts)
    voters, unvoted = everyone if everyone and not own else list_voters(terms, facts, own)
    return group_hands(terms, unvoted, voters)


def map_choices(facts: DecisionFacts) -> dict[tuple[str, str], Choice]:
    """Return each live vote's choice, by its seat and the person who cast it."""
    return {(vote.seat, vote.cast_by): vote.choice for votes in (facts.proxy_votes, facts.ballots) for vote in votes}
