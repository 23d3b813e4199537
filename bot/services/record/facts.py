"""The stored facts of one decision, and the values derived directly from them."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.decision.missed import NO_LAPSES, Lapses
from bot.rules.facts.record import (
    FOURTH_EDITION,
    THIRD_EDITION,
    Capacity,
    CastingEnd,
    Channel,
    Choice,
    Entry,
    Ruling,
    UnnamedCount,
    Weighed,
)
from bot.services.people.recusals import Recusals, find_stopped_deputies, possible_recusals, recusals
from bot.services.people.room import Room
from bot.services.people.unconfirmed_alternates import latest
from storage.facts import OfferState, StepKind
from storage.facts.record_corrections import Hold
from storage.facts.stating import CONSENSUS_ANSWERS, RuleAnswer

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping
    from datetime import datetime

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
    from storage.facts.departures import Departure

CASTING_ENDS = {
    StepKind.CASTING_DECLINED: CastingEnd.DECLINED,
    StepKind.CASTING_LAPSED: CastingEnd.LAPSED,
    StepKind.CASTING_NO_VOTER: CastingEnd.NO_VOTER,
}
"""The steps that end a tie without a casting vote."""
ENTRY_STEPS = frozenset({StepKind.TO_CONFIRM, StepKind.CASTING_RECORDED})
"""The steps that a second person has to confirm."""


def get_entry(steps: Iterable[Step], *, with_casting: bool = True) -> Entry | None:
    """Return whether a result is still to be confirmed, or was refused. Refusing only a casting vote leaves a tie.

    `with_casting` is False if the result does not rest on a casting vote, so a recorded one needs no confirmation.
    """
    kinds = {step.kind for step in steps if with_casting or step.kind is not StepKind.CASTING_RECORDED}
    if StepKind.ENTRY_REFUSED in kinds and StepKind.ENTRY_CONFIRMED not in kinds:  # A correction can confirm it later.
        return Entry.REFUSED if StepKind.TO_CONFIRM in kinds else None
    return None if StepKind.ENTRY_CONFIRMED in kinds or kinds.isdisjoint(ENTRY_STEPS) else Entry.UNCONFIRMED


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionFacts:
    """Everything the database holds on one decision, with derived views such as who has voted and who is recused."""

    decision: Decision
    electorate: tuple[Elector, ...]
    ballots: tuple[CastBallotFact, ...]
    """Live ballots only, without those that were replaced or voided."""
    conflicts: tuple[Conflict, ...]
    nominations: tuple[Nomination, ...]
    proxies: tuple[LodgedProxy, ...]
    signature: Signature | None
    ratification: Ratification | None
    statements: tuple[Statement, ...] = ()
    """Live statements only, without those that were withdrawn."""
    steps: tuple[Step, ...] = ()
    objecting: frozenset[str] | None = None
    """The seats that block agreement at the consensus stage. None if the decision is being voted on."""
    room: Room | None = None
    """Who was present, if the decision was put to a meeting."""
    put_there: frozenset[str] = frozenset()
    """The seats of the members whom the chair named to preside at that meeting."""
    handed_over_by: str = ""
    """The seat of the meeting's chair, if it handed over this item and a nomination was recorded at the meeting."""
    sendings: tuple[Sending, ...] = ()
    """Members' confirmations or denials that they sent an alternate to that meeting."""
    holders: Mapping[str, str | None] = field(default_factory=dict)
    """Each seat's current holder or, once the decision has closed, its holder when the decision opened."""
    doubled: frozenset[str] = frozenset()
    """Seats that do not count, because their holder also has another seat and counts there."""
    officer_seats: tuple[tuple[str, str], ...] = ()
    """Those of them whose office a rule counts, each with that other seat."""
    new_officers: Mapping[str, str] = field(default_factory=dict)
    """The entries in `officer_seats` of people who took office during the vote."""
    departures: tuple[Departure, ...] = ()
    """The late departures that `electorate`, the ballots, the responses and the proxies allow for."""
    is_naming_void: bool = False
    """The Chair who named the stand-in had left, by one of those departures."""
    acted_in_second_seat: frozenset[str] = frozenset()
    """Doubled seats in which an alternate acts. They count only if the member really sent that person."""
    vouched: frozenset[str] = frozenset()
    """Seats whose members were marked present by someone else, at a meeting that held a vote."""
    presence_unsure: frozenset[str] = frozenset()
    """Seats whose members were marked present only by someone else, gave a proxy and did not vote."""
    denials: tuple[Denial, ...] = ()
    """What members have said since the close about whether they were present."""
    proxy_votes: tuple[ProxyVote, ...] = ()
    lapses: Lapses = NO_LAPSES
    """Members whom the terms exclude for missing too many meetings or votes."""
    alone: str | None = None
    """The seat of the person who took an urgent decision."""
    chair_away: bool = False
    """The Vice Chair took it in the Chair's place, which Quorate accepts only while the Chair is away."""
    fallen: bool = False
    """True if the ratification no longer holds, because people who were counted at the meeting dispute it."""
    weighed: Weighed = Weighed.ALL
    discussing: bool = False
    """True during the discussion period, before voting starts."""
    wants_reasons: bool = False
    """True if a vote against counts only with a reason."""
    vote_called: bool = False
    """True if a vote was called on a proposal that the plan had already agreed."""
    needs_no_vote: bool = False
    """True while an open proposal is going to ratification as agreed in the plan, and no vote has been called."""
    unconfirmed: frozenset[str] = frozenset()
    """The deputies who cannot vote until their email address is confirmed. At a motion they are not in `room`."""
    named_at: Mapping[tuple[str, str], datetime] = field(default_factory=dict)
    """When each (seat, deputy) was named, if the terms limit how many act. Otherwise `nominations` gives the order."""
    unnamed: UnnamedCount | None = None
    """The votes on a motion, if they were recorded as numbers without names."""
    count_voters: Mapping[str, str] = field(default_factory=dict)
    """By seat, the people whom that count can include. Each is treated as having voted. A proxy's has its holder."""
    rule_answers: tuple[RuleAnswer, ...] = ()
    """The answers on unchecked rules that still hold."""
    unanswered_rules: frozenset[str] = frozenset()
    """The terms' other unchecked rules, whether or not they apply."""
    assumed_rules: frozenset[str] = frozenset()
    """The rules that `as_confirmed` takes to be met."""
    is_recorded_casting_void: bool = False
    """A correction has removed the tie, or the right to break it, before a recorded casting vote was confirmed."""

    @property
    def consenting(self) -> bool:
        """Whether the decision is at the consensus stage, with no vote being held."""
        return self.objecting is not None

    @property
    def consensus(self) -> dict[str, Statement]:
        """Each seat's answer at the consensus stage."""
        return {statement.seat: statement for statement in self.statements if statement.kind in CONSENSUS_ANSWERS}

    @property
    def responded(self) -> frozenset[str]:
        """The seats that have cast a ballot or, at the consensus stage, given an answer."""
        return frozenset(self.consensus if self.consenting else self.answered)

    @property
    def responders(self) -> dict[str, str]:
        """The person who responded in each of those seats."""
        if self.consenting:
            return {seat: answer.person for seat, answer in self.consensus.items()}
        return {ballot.seat: ballot.cast_by for ballot in self.ballots}

    @property
    def stand_in(self) -> str | None:
        """The member who is named to stand in for the Chair."""
        return None if self.is_naming_void else self.decision.stand_in

    @property
    def stand_in_seat(self) -> str | None:
        """The seat of the Chair's stand-in, unless someone else has responded in it, such as a deputy or successor."""
        seat, person = self.decision.stand_in_seat, self.stand_in
        return seat if seat and person and self.responders.get(seat, person) == person else None

    @property
    def unreasoned(self) -> frozenset[str]:
        """The seats whose vote against lacks the reason that the terms require."""
        against = (ballot for ballot in self.ballots if self.wants_reasons and ballot.choice is Choice.AGAINST)
        return frozenset(ballot.seat for ballot in against if not ballot.reason)

    @property
    def casting(self) -> Step | None:
        """The casting vote, if one has been given."""
        return next((step for step in self.steps if step.kind is StepKind.CASTING), None)

    @property
    def entry(self) -> Entry | None:
        return get_entry(self.steps, with_casting=not self.is_recorded_casting_void)

    @property
    def recorded_casting(self) -> Step | None:
        """The casting vote that someone else recorded, until it is confirmed, refused or void."""
        recorded = (step for step in self.steps if step.kind is StepKind.CASTING_RECORDED)
        return next(recorded, None) if self.entry is Entry.UNCONFIRMED and not self.is_recorded_casting_void else None

    @property
    def without_hold(self) -> DecisionFacts:
        """The facts as they stood before a correction put them in doubt."""
        is_held = self.decision.hold not in (None, Hold.REFUSED)
        return replace(self, decision=replace(self.decision, hold=None)) if is_held else self

    @property
    def as_confirmed(self) -> DecisionFacts:
        """The facts as they will be if what is waiting for confirmation gets it."""
        if (unheld := self.without_hold) is not self:
            return unheld.as_confirmed
        if self.unanswered_rules:
            return replace(self, unanswered_rules=frozenset(), assumed_rules=self.unanswered_rules).as_confirmed
        if self.entry is not Entry.UNCONFIRMED:
            return self
        steps = (step for step in self.steps if step.kind not in ENTRY_STEPS)
        there = self.room.there if self.room else {}
        recorded = filter(None, [self.recorded_casting])
        given = [replace(step, kind=StepKind.CASTING, person=there.get(step.seat, step.person)) for step in recorded]
        return replace(self, steps=(*steps, *given))

    @property
    def casting_ended(self) -> CastingEnd | None:
        """Why the tie ended without a casting vote, if it has. A tie that a correction reveals gets none."""
        ends = (CASTING_ENDS[step.kind] for step in self.steps if step.kind in CASTING_ENDS)
        is_open = not self.decision.is_corrected or self._has_standing_casting or self._has_casting_request
        return next(ends, None if is_open else CastingEnd.CORRECTED)

    @property
    def _has_casting_request(self) -> bool:
        """Whether the casting vote was requested before any correction, and none has been given or recorded."""
        is_answered = any(step.kind in (StepKind.CASTING, StepKind.CASTING_RECORDED) for step in self.steps)
        return self.decision.edition > FOURTH_EDITION and self.decision.casting_until is not None and not is_answered

    @property
    def _has_standing_casting(self) -> bool:
        """Whether a casting vote is still to be confirmed by someone who is still recorded as in the chair."""
        casting = self.recorded_casting
        return casting is not None and self.room is not None and self.room.presiding == casting.seat

    @property
    def not_objecting(self) -> tuple[Statement, ...]:
        """The consensus answers of the seats that do not block agreement."""
        return tuple(answer for answer in self.consensus.values() if answer.seat not in (self.objecting or ()))

    @property
    def ruled(self) -> Recusals:
        """The seats and people barred by rulings on declared interests."""
        return recusals(self.conflicts)

    @property
    def unruled(self) -> Recusals:
        """The seats and people that outstanding rulings could bar."""
        return possible_recusals(self.conflicts)

    @property
    def cleared(self) -> frozenset[str]:
        """The seats of recused members in which an alternate is allowed to act, and does."""
        seats = self.ruled.for_alternates
        return seats & self.acting if seats else seats

    @property
    def recused(self) -> frozenset[str]:
        """Seats barred from the vote."""
        return find_barred_seats(self, self.ruled) - self.cleared

    @property
    def former_voters(self) -> dict[str, str]:
        """By seat, the member who voted and declared an interest, and has left since. Earlier editions ignored this."""
        if not self.conflicts or self.decision.edition <= THIRD_EDITION or self.decision.channel is not Channel.REMOTE:
            return {}
        declarers = {conflict.declared_by for conflict in self.conflicts}
        in_post = {(conflict.seat, conflict.declared_by) for conflict in self.conflicts if conflict.bars_seat}
        voters = self.voted_themselves.items()
        return {seat: person for seat, person in voters if person in declarers and (seat, person) not in in_post}

    @property
    def set_aside(self) -> frozenset[str]:
        """The seats whose ballot was cast by a former member who was ruled out after the close."""
        return frozenset(seat for seat, person in self.former_voters.items() if person in self.ruled.people)

    @property
    def voted_themselves(self) -> dict[str, str]:
        """The member who voted in each seat, leaving out votes by alternates."""
        return {ballot.seat: ballot.cast_by for ballot in self.ballots if ballot.capacity is Capacity.SELF}

    @property
    def alternates(self) -> dict[str, str]:
        """The alternate who acts in each seat.

        An alternate who has voted or answered takes precedence, then one named for this decision, then one named for a
        meeting or period. Standing alternates are left out until they act.
        """
        sent = [
            nomination
            for nomination in self.nominations
            if nomination.state is OfferState.ACCEPTED and not nomination.standing
        ]
        sent.sort(key=lambda nomination: nomination.mandate is not None)
        by_seat = {nomination.seat: nomination.person for nomination in reversed(sent)}
        by_seat |= {
            answer.seat: answer.person for answer in self.consensus.values() if answer.capacity is Capacity.ALTERNATE
        }
        return by_seat | {
            ballot.seat: ballot.cast_by for ballot in self.ballots if ballot.capacity is Capacity.ALTERNATE
        }

    @property
    def acting(self) -> frozenset[str]:
        """The seats in which an alternate acts.

        Between meetings, the alternate was named for this decision or has responded. At a meeting, the alternate is
        present or has voted.
        """
        if self.room is None:
            sent = {
                nomination.seat
                for nomination in self.nominations
                if nomination.state is OfferState.ACCEPTED and nomination.mandate is None
            }
            instructed = {proxy.grantor for proxy in self.proxies_in_force if proxy.is_binding}
            overruled = (answer for answer in self.consensus.values() if answer.seat in instructed)
            answers = (*self.not_objecting, *overruled) if self.consenting else self.ballots
            return frozenset(sent | {answer.seat for answer in answers if answer.capacity is Capacity.ALTERNATE})
        voted = {ballot.seat for ballot in self.ballots if ballot.capacity is Capacity.ALTERNATE}
        return self.room.acting({elector.seat: elector.person for elector in self.electorate}) | voted

    @property
    def answered(self) -> dict[str, CastBallotFact]:
        """Each seat's live ballot."""
        return {ballot.seat: ballot for ballot in self.ballots}

    @property
    def live_votes(self) -> dict[str, Choice]:
        """The choice of each live ballot and each live vote by a free proxy, by its reference."""
        return {ballot.id: ballot.choice for ballot in self.ballots} | {
            vote.id: vote.choice for vote in self.proxy_votes
        }

    @property
    def proxies_in_force(self) -> tuple[LodgedProxy, ...]:
        """Accepted proxies in the order they were lodged. A free proxy has its holder's choice as its instruction."""
        chosen = {vote.proxy: vote.choice for vote in self.proxy_votes}
        accepted = (proxy for proxy in self.proxies if proxy.state is OfferState.ACCEPTED)
        voting = (
            proxy if proxy.instruction else replace(proxy, instruction=chosen.get(proxy.id)) for proxy in accepted
        )
        return tuple(sorted(voting, key=lambda proxy: (proxy.lodged_at, proxy.id)))

    def with_proxy_votes(self, votes: Mapping[str, Choice | None]) -> DecisionFacts:
        """Return the facts as if these seats' proxies had voted in this way. None is no vote."""
        latest = {proxy.grantor: proxy for proxy in self.proxies if proxy.grantor in votes}
        changed = (
            replace(proxy, instruction=votes[seat], state=OfferState.ACCEPTED)
            for seat, proxy in latest.items()
            if votes[seat] is not None
        )
        return replace(self, proxies=(*(proxy for proxy in self.proxies if proxy.grantor not in votes), *changed))


def find_barred_seats(facts: DecisionFacts, rulings: Recusals) -> frozenset[str]:
    """Return the seats that these rulings bar. One on a former member needs another on the successor to do so."""
    former = facts.former_voters
    barred = rulings.barred({seat: voter for seat, voter in facts.voted_themselves.items() if seat not in former})
    if not former:
        return barred
    people = rulings.people | facts.ruled.people
    deputies = {(nomination.seat, nomination.person) for nomination in facts.nominations}
    return barred | {
        conflict.seat
        for conflict in facts.conflicts
        if former.get(conflict.seat) in people - {conflict.declared_by}
        and conflict.declared_by in people
        and (conflict.seat, conflict.declared_by) not in deputies
    }


def find_stopped_seats(
    facts: DecisionFacts, conflicts: Iterable[Conflict], assumed: Ruling | None = None
) -> frozenset[str]:
    """Return the seats whose deputy is stopped by these interests of a former member. Earlier editions ignored them.

    Membership does not change during a meeting, so this concerns only votes between meetings.
    """
    if facts.decision.edition <= THIRD_EDITION or facts.decision.channel is not Channel.REMOTE:
        return frozenset()
    stopped = find_stopped_deputies(conflicts, facts.nominations, assumed=assumed)
    return frozenset(seat for seat, person in stopped if facts.alternates.get(seat) == person)


def is_casting_vote_disowned(facts: DecisionFacts) -> bool:
    """Return whether the casting vote came from an alternate whom the member did not send, or sent only to attend.

    It is also disowned if a correction says that they were not there, or that someone else was in the chair.
    """
    if facts.casting is None:
        return False
    if facts.decision.correction is not None and (room := facts.room) is not None:
        is_other_chair = room.presiding != facts.casting.seat and room.presiding not in facts.recused
        if is_other_chair or room.there.get(facts.casting.seat) != facts.casting.person:
            return True
    sending = latest(facts.sendings).get((facts.casting.seat, facts.casting.person))
    return sending is not None and (sending.sent is False or sending.attends)
