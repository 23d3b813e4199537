"""Everything that is on record of one decision."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.decision.missed import NO_LAPSES, Lapses
from bot.rules.facts.record import Capacity, Choice, Weighed
from bot.services.people.recusals import Recusals, possible_recusals, recusals
from bot.services.people.room import Room
from bot.services.people.unconfirmed_alternates import latest
from storage.facts import OfferState, Said, StepKind

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.facts import (
        CastBallotFact,
        Conflict,
        Decision,
        Elector,
        LodgedProxy,
        Nomination,
        ProxyVote,
        Ratification,
        Signature,
        Statement,
        Step,
    )
    from storage.facts.around_meetings import Denial, Sending

CONSENSUS_ANSWERS = frozenset({Said.AGREE, Said.CONCERN, Said.BLOCK})
"""The answers to the question of agreement."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionFacts:
    """What the database holds of one decision, and what can be read from it at once: who has voted, who is barred."""

    decision: Decision
    electorate: tuple[Elector, ...]
    ballots: tuple[CastBallotFact, ...]
    """Only what stands, no ballot that was replaced or made void."""
    conflicts: tuple[Conflict, ...]
    nominations: tuple[Nomination, ...]
    proxies: tuple[LodgedProxy, ...]
    signature: Signature | None
    ratification: Ratification | None
    statements: tuple[Statement, ...] = ()
    """Only what stands, nothing that was taken back."""
    steps: tuple[Step, ...] = ()
    objecting: frozenset[str] | None = None
    """While agreement is sought, the seats that stand in its way; None once there is a vote."""
    room: Room | None = None
    """Who was there, where it was put to a meeting."""
    put_there: frozenset[str] = frozenset()
    """The seats of members whom the chair had named to preside there."""
    sendings: tuple[Sending, ...] = ()
    """What members said of whom they had sent to that meeting."""
    holders: Mapping[str, str | None] = field(default_factory=dict)
    """By seat: who sits there now; once it has closed, who did when it was opened."""
    doubled: frozenset[str] = frozenset()
    """Seats that do not count, for their holder sits in another as well, and counts there."""
    acted_in_second_seat: frozenset[str] = frozenset()
    """Second seats of a holder in which somebody else acts: they count only if that person was sent."""
    vouched: frozenset[str] = frozenset()
    """Seats of which somebody else noted that their members were there, where a vote was held."""
    presence_unsure: frozenset[str] = frozenset()
    """Seats of which only somebody else says so, whose members gave a proxy and did not vote."""
    denials: tuple[Denial, ...] = ()
    """What members have said since the close of whether they were there."""
    proxy_votes: tuple[ProxyVote, ...] = ()
    lapses: Lapses = NO_LAPSES
    """Members who have missed so much that the terms leave them out."""
    alone: str | None = None
    """The seat in which an urgent decision was taken."""
    fallen: bool = False
    """Its ratification does not stand: some who were counted there say that it was not so."""
    weighed: Weighed = Weighed.ALL
    discussing: bool = False
    """Nobody votes yet."""
    wants_reasons: bool = False
    """A vote against counts only with its reason."""

    @property
    def consenting(self) -> bool:
        """Whether agreement is sought, and no vote is held."""
        return self.objecting is not None

    @property
    def consensus(self) -> dict[str, Statement]:
        """By seat: what was answered to the question of consensus."""
        return {one.seat: one for one in self.statements if one.kind in CONSENSUS_ANSWERS}

    @property
    def responded(self) -> frozenset[str]:
        """The seats that have answered: by a ballot, or while agreement is sought in words."""
        return frozenset(self.consensus if self.consenting else self.answered)

    @property
    def unreasoned(self) -> frozenset[str]:
        """Seats with a vote against that lacks the reason with which alone it counts."""
        against = (one for one in self.ballots if self.wants_reasons and one.choice is Choice.AGAINST)
        return frozenset(one.seat for one in against if not one.reason)

    @property
    def casting(self) -> Step | None:
        """The casting vote, once it is given."""
        return next((step for step in self.steps if step.kind is StepKind.CASTING), None)

    @property
    def not_objecting(self) -> tuple[Statement, ...]:
        """What was answered, while agreement is sought, by those who do not stand in its way."""
        return tuple(one for one in self.consensus.values() if one.seat not in (self.objecting or ()))

    @property
    def ruled(self) -> Recusals:
        """Whom the rulings on declared interests bar."""
        return recusals(self.conflicts)

    @property
    def unruled(self) -> Recusals:
        """Whom the rulings that are missing could bar."""
        return possible_recusals(self.conflicts)

    @property
    def cleared(self) -> frozenset[str]:
        """Seats of members who are barred, in which an alternate acts who may."""
        seats = self.ruled.for_alternates
        return seats & self.acting if seats else seats

    @property
    def recused(self) -> frozenset[str]:
        """Seats barred from the vote."""
        return self.ruled.barred(self.voted_themselves) - self.cleared

    @property
    def voted_themselves(self) -> dict[str, str]:
        """By seat: the member who has voted in it, and no alternate."""
        return {ballot.seat: ballot.cast_by for ballot in self.ballots if ballot.capacity is Capacity.SELF}

    @property
    def alternates(self) -> dict[str, str]:
        """By seat: who acts in it: whoever has voted, else who was sent for this decision or time (none stands by)."""
        sent = [n for n in self.nominations if n.state is OfferState.ACCEPTED and not n.standing]
        sent.sort(key=lambda n: n.mandate is not None)
        by_order = {n.seat: n.person for n in reversed(sent)}
        by_order |= {s.seat: s.person for s in self.consensus.values() if s.capacity is Capacity.ALTERNATE}
        return by_order | {b.seat: b.cast_by for b in self.ballots if b.capacity is Capacity.ALTERNATE}

    @property
    def acting(self) -> frozenset[str]:
        """Seats that an alternate may act in; at a meeting, those in which one is there, or has voted."""
        if self.room is None:
            sent = {n.seat for n in self.nominations if n.state is OfferState.ACCEPTED and n.mandate is None}
            answers = self.not_objecting if self.consenting else self.ballots
            return frozenset(sent | {one.seat for one in answers if one.capacity is Capacity.ALTERNATE})
        voted = {b.seat for b in self.ballots if b.capacity is Capacity.ALTERNATE}
        return self.room.acting({e.seat: e.person for e in self.electorate}) | voted

    @property
    def answered(self) -> dict[str, CastBallotFact]:
        """By seat: the ballot that stands for it."""
        return {b.seat: b for b in self.ballots}

    @property
    def proxies_in_force(self) -> tuple[LodgedProxy, ...]:
        """Accepted proxies in the order in which they were lodged; a free one with what its holder has chosen."""
        chosen = {vote.proxy: vote.choice for vote in self.proxy_votes}
        accepted = (p for p in self.proxies if p.state is OfferState.ACCEPTED)
        voting = (p if p.instruction else replace(p, instruction=chosen.get(p.id)) for p in accepted)
        return tuple(sorted(voting, key=lambda p: (p.lodged_at, p.id)))


def is_casting_vote_disowned(facts: DecisionFacts) -> bool:
    """Whether the casting vote came from somebody whom the member did not send, or not to vote."""
    if facts.casting is None:
        return False
    said = latest(facts.sendings).get((facts.casting.seat, facts.casting.person))
    return said is not None and (said.sent is False or said.attends)
