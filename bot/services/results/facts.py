"""The stored facts of one decision, and the values derived directly from them.

These include which votes count after a late departure, and the order in which deputies take a limited number of places.
A proxy is binding if the member chose the vote, and no cover overrides it.
"""

import json
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from bot.rules.decision.participation import NO_LAPSES, Lapses
from bot.rules.decision.rights import needs_reason
from bot.rules.decision.stages import is_consensus_first
from bot.rules.facts.findings import Finding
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
from bot.rules.terms.parts import Terms
from bot.services.participants.attendance import latest
from bot.services.participants.cover import lasts
from bot.services.participants.decision_roles import Room
from bot.services.participants.meeting_facts import date_decision
from bot.services.participants.recusals import Recusals, find_stopped_deputies, possible_recusals, recusals
from bot.services.participants.viewers import LIVE_OFFER_STATES
from storage.facts import (
    Body,
    CastBallotFact,
    Conflict,
    Decision,
    DecisionState,
    Elector,
    LodgedProxy,
    Mandate,
    MandateKind,
    MoneyWord,
    Nomination,
    OfferState,
    ProxyVote,
    Ratification,
    Signature,
    Statement,
    Step,
    StepKind,
)
from storage.facts.around_meetings import Denial, Sending
from storage.facts.departures import Departure
from storage.facts.record_corrections import Hold
from storage.facts.stating import CONSENSUS_ANSWERS, RuleAnswer
from storage.queries.ballots import parse_action_ts
from storage.transaction import Transaction

CASTING_ENDS = {
    StepKind.CASTING_DECLINED: CastingEnd.DECLINED,
    StepKind.CASTING_LAPSED: CastingEnd.LAPSED,
    StepKind.CASTING_NO_VOTER: CastingEnd.NO_VOTER,
}
"""The steps that end a tie without a casting vote."""
ENTRY_STEPS = frozenset({StepKind.TO_CONFIRM, StepKind.CASTING_RECORDED})
"""The steps that a second person has to confirm."""

DEPARTED = "departed"
"""The reason stored with a ballot that a departure has set aside."""

STAND_IN_CHANGED = "slack:stand-in:changed"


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


@dataclass(frozen=True, slots=True, kw_only=True)
class DepartedVotes:
    """The effect of some departures on one decision."""

    departures: tuple[Departure, ...]
    nominations: tuple[Nomination, ...]
    moves: Mapping[tuple[str, str], str]
    """By (seat, person), the seat in which someone with two roles now counts instead."""

    def has_left(self, seat: str, person: str, capacity: Capacity, at: datetime) -> bool:
        """Return whether a voter, or the member for whom they deputised, had left by a moment."""
        departures = [row for row in self.departures if row.covers(at)]
        if capacity is Capacity.SELF:
            own = self.moves.get((seat, person), seat)
            return any((row.seat, row.person) == (own, person) for row in departures)
        senders = {row.nominated_by for row in self.nominations if (row.seat, row.person) == (seat, person)}
        return any(
            not row.has_other_role
            if row.person == person
            else row.seat == seat and row.successor != person and (not senders or row.person in senders)
            for row in departures
        )

    def choose_ballots(self, cast: Sequence[CastBallotFact]) -> tuple[CastBallotFact, ...]:
        """Return, from every ballot that was cast, those that count, each in the seat in which it does."""
        by_seat: defaultdict[str, list[CastBallotFact]] = defaultdict(list)
        changed = set()
        for ballot in cast:
            seat = self.moves.get((ballot.seat, ballot.cast_by), ballot.seat)
            has_left = self.has_left(ballot.seat, ballot.cast_by, ballot.capacity, ballot.cast_at)
            if has_left or ballot.ended == DEPARTED or seat != ballot.seat:
                changed.add(seat)
            by_seat[seat] += [] if has_left else [replace(ballot, seat=seat)]
        chosen = [ballot for seat in by_seat.keys() - changed for ballot in by_seat[seat] if ballot.live]
        for last in (_find_last(by_seat[seat]) for seat in sorted(changed) if by_seat[seat]):
            if last.ended in ("", DEPARTED, "superseded") and all(other.cast_by != last.cast_by for other in chosen):
                chosen.append(last)
        order = {ballot.id: index for index, ballot in enumerate(cast)}
        return tuple(sorted(chosen, key=lambda ballot: order[ballot.id]))

    def choose_statements(self, statements: Iterable[Statement]) -> tuple[Statement, ...]:
        return tuple(
            replace(row, seat=self.moves.get((row.seat, row.person), row.seat))
            if row.kind in CONSENSUS_ANSWERS
            else row
            for row in statements
            if not self.has_left(row.seat, row.person, row.capacity, row.at)
        )

    def choose_proxies(self, proxies: Iterable[LodgedProxy], votes: Sequence[ProxyVote]) -> tuple[LodgedProxy, ...]:
        """A leaver's own proxy goes, and so does one whose vote they chose. An instruction belongs to its member."""
        chosen = {
            vote.proxy
            for vote in votes
            for row in self.departures
            if row.person == vote.cast_by and row.covers(vote.cast_at) and not row.has_other_role
        }
        return tuple(
            replace(proxy, grantor=self.moves.get((proxy.grantor, proxy.lodged_by), proxy.grantor))
            for proxy in proxies
            if proxy.id not in chosen and not self._has_giver_left(proxy)
        )

    def _has_giver_left(self, proxy: LodgedProxy) -> bool:
        """A proxy for a period can have been given before its member's last day."""
        giver = self.moves.get((proxy.grantor, proxy.lodged_by), proxy.grantor), proxy.lodged_by
        own = (row for row in self.departures if (row.seat, row.person) == giver)
        return any(row.is_before or row.covers(proxy.lodged_at) for row in own)


def _find_last(ballots: Sequence[CastBallotFact]) -> CastBallotFact:
    """Return a seat's last ballot. Between two from one person, the later click wins."""
    last = max(reversed(ballots), key=lambda ballot: (ballot.cast_at, ballot.live))
    own = [ballot for ballot in reversed(ballots) if ballot.cast_by == last.cast_by]
    is_timed = all(ballot.action_ts for ballot in own)
    return max(own, key=lambda ballot: (parse_action_ts(ballot.action_ts), ballot.live)) if is_timed else last


def date_namings(mandates: Iterable[Mandate]) -> dict[tuple[str, str], datetime]:
    """Return when each (seat, deputy) was first named in these mandates. When their cover starts does not matter."""
    latest_first = sorted(mandates, key=lambda mandate: mandate.given_at, reverse=True)
    return {(m.seat, m.person): m.given_at for m in latest_first if m.kind is MandateKind.ALTERNATE}


def load_namings(tx: Transaction, facts: DecisionFacts) -> dict[tuple[str, str], datetime]:
    """Return when each (seat, deputy) on a decision was named. Ending cover afterwards does not change the answer."""
    mandates, meeting = tx.mandates_ever(facts.decision.body), facts.room.meeting if facts.room else None
    namings = {}
    for nomination in facts.nominations:
        at, deputy = date_decision(tx, facts.decision, nomination.nominated_at), (nomination.seat, nomination.person)
        named = date_namings(mandate for mandate in mandates if _stood_behind(mandate, nomination, at, meeting))
        namings[deputy] = min(named.get(deputy, nomination.nominated_at), nomination.nominated_at)
    return namings


def _stood_behind(mandate: Mandate, nomination: Nomination, at: datetime, meeting: str | None) -> bool:
    """Return whether a nomination came from a mandate, or the mandate was in force at the moment `at`."""
    if mandate.id == nomination.mandate:
        return True
    if mandate.state is OfferState.DECLINED or mandate.answered_at is None or mandate.answered_at > at:
        return False
    has_ended = mandate.ended_at is not None and mandate.ended_at <= at
    return not has_ended and (mandate.only_when_away or lasts(mandate, at, meeting))


def find_second_votes(facts: DecisionFacts) -> frozenset[str]:
    """Return the second seats whose deputy does not count, because their member's one vote is taken or barred."""
    if not facts.doubled or facts.room is None or facts.decision.edition <= FOURTH_EDITION:
        return frozenset()
    members = {elector.seat: elector.person for elector in facts.electorate}
    proxied = (proxy.grantor for proxy in facts.proxies_in_force if proxy.instruction is not None)
    own = {*facts.room.there, *facts.answered, *facts.recused, *proxied} - facts.ruled.for_alternates
    taken = {members.get(seat) for seat in (own | facts.acting) - facts.doubled}
    surplus = set()
    for seat in sorted(facts.doubled & facts.acting):
        if members[seat] in taken:
            surplus.add(seat)
        taken.add(members[seat])
    return frozenset(surplus)


def find_unruled_second_seats(facts: DecisionFacts) -> frozenset[str]:
    """Return the second seats whose deputy would stop counting after a ruling on their member's other seat."""
    return frozenset(second for second, _ in list_unruled_seconds(facts))


def list_unruled_seconds(facts: DecisionFacts) -> tuple[tuple[str, str], ...]:
    """Return each second seat in which a deputy acts, with the seat in which its member awaits a ruling."""
    if not facts.doubled or facts.room is None or facts.decision.edition <= FOURTH_EDITION:
        return ()
    members = {elector.seat: elector.person for elector in facts.electorate}
    interested = {members.get(seat): seat for seat in facts.unruled.seats - facts.doubled}
    seconds = sorted(facts.doubled & facts.acting)
    return tuple((seat, interested[members[seat]]) for seat in seconds if members[seat] in interested)


def would_displace_vote(facts: DecisionFacts, seat: str, person: str) -> bool:
    """Return whether this person's arrival in a seat would stop a vote that a deputy has cast from counting."""
    if facts.room is None:
        return False
    sent = facts.room.sent if facts.holders.get(seat) == person else facts.room.sent | {seat}
    room = replace(facts.room, there={**facts.room.there, seat: person}, sent=sent)
    displaced = find_second_votes(replace(facts, room=room)) - find_second_votes(facts)
    return not displaced.isdisjoint({*facts.answered, *facts.count_voters})


@dataclass(frozen=True, slots=True, kw_only=True)
class Naming:
    by: str
    at: datetime


def find_naming(tx: Transaction, decision: Decision) -> Naming | None:
    """Return who named a vote's present stand-in and when, or None if it has none."""
    events = tx.entries_since(decision.body, STAND_IN_CHANGED, decision.opened_at) if decision.stand_in else ()
    for event in reversed(events):
        said = json.loads(event.bytes)
        if said["data"]["decision"] == decision.id:
            return Naming(by=said["actor"]["user"], at=event.at)
    return None


def is_naming_void(tx: Transaction, decision: Decision, departures: tuple[Departure, ...]) -> bool:
    """Return whether the Chair had left before naming the stand-in, or before that member first responded."""
    naming = find_naming(tx, decision) if departures else None
    if naming is None:
        return False
    ballots, statements = tx.ballots(decision.id, live_only=False), tx.statements(decision.id, standing_only=False)
    responses = [ballot.cast_at for ballot in ballots if ballot.cast_by == decision.stand_in]
    responses += [row.at for row in statements if row.person == decision.stand_in and row.kind in CONSENSUS_ANSWERS]
    used_at, chair = max(naming.at, min(responses, default=naming.at)), tx.terms_on(decision).chair
    own = (row for row in departures if row.person == naming.by and (row.seat == chair or not row.has_other_role))
    return any(row.covers(used_at) for row in own)


def seeks_consensus(terms: Terms, decision: Decision) -> bool:
    """Return whether a decision starts with a consensus stage in Slack. Meetings seek consensus aloud instead."""
    return decision.channel is Channel.REMOTE and is_consensus_first(terms, decision.channel)


def at_consensus(tx: Transaction, terms: Terms, decision: Decision) -> bool:
    """Return whether a decision is still at the consensus stage, with no vote called."""
    return seeks_consensus(terms, decision) and all(step.kind is not StepKind.VOTE for step in tx.steps(decision.id))


def find_spending_word(tx: Transaction, decision: Decision) -> MoneyWord | None:
    """Return a member's standing statement that the decision involves spending, made while it was open."""
    words = tx.money_words(decision.id) if decision.money_class else ()
    return words[-1] if words and words[-1].commits else None


def is_spending(tx: Transaction, decision: Decision) -> bool:
    """Return whether a decision involves spending, by its type, its amount or a member's statement."""
    if decision.rescinds:
        return False
    return (
        bool(decision.amount_pence or decision.lacks_cost)
        or tx.terms(decision.terms).classes[decision.judged_as].financial
        or find_spending_word(tx, decision) is not None
    )


def is_vote_called(steps: Iterable[Step]) -> bool:
    """Return whether a vote has been called on spending that the plan would have let pass without one."""
    return any(step.kind is StepKind.VOTE for step in steps)


def is_planned(terms: Terms, decision: Decision) -> bool:
    """Return whether a proposal between meetings is treated as already agreed in the plan."""
    if decision.channel is not Channel.REMOTE or not terms.classes[decision.judged_as].ratification_only:
        return False
    return not decision.rescinds and not seeks_consensus(terms, decision)


def can_skip_vote(terms: Terms, decision: Decision) -> bool:
    """Return whether the plan lets a proposal or a motion pass without a vote, unless one is called."""
    if decision.channel is Channel.MEETING:
        return terms.classes[decision.judged_as].ratification_only and not decision.rescinds
    return is_planned(terms, decision)


def can_call_vote(terms: Terms, decision: Decision, steps: Iterable[Step]) -> bool:
    """Return whether an open proposal needs no vote unless a member calls one. Until then, no one is asked to vote."""
    return decision.state is DecisionState.OPEN and is_planned(terms, decision) and not is_vote_called(steps)


def check_hands_allowed(terms: Terms) -> Finding | None:
    rule = terms.ballots
    if rule.shown == "never":
        return Finding(code="hands-secret", clause=rule.clause, met=False, reading=rule.reading)
    if needs_reason(terms, "against"):
        return Finding(code="hands-reasons", clause=rule.clause, met=False, reading=rule.reading)
    return None


def is_decided_alone(tx: Transaction, decision: Decision) -> bool:
    """Return whether one person takes the decision. The channel then gets only its card, and no separate result."""
    return tx.terms_on(decision).channels[decision.channel].alone


def get_body(tx: Transaction, decision: Decision) -> Body:
    """Return a decision's body. The database guarantees that it exists, so the LookupError is never raised."""
    body = tx.body(decision.body)
    if body is None:
        raise LookupError(decision.body)
    return body


def load_proxies(tx: Transaction, decision: Decision) -> tuple[LodgedProxy, ...]:
    """Return a decision's proxies. While it is open, an instruction from before 0.8.0 binds too, even if unanswered."""
    proxies = tx.proxies(decision.id)
    return tuple(map(_bind, proxies)) if decision.state is DecisionState.OPEN else proxies


def _bind(proxy: LodgedProxy) -> LodgedProxy:
    if proxy.is_binding or proxy.instruction is None or proxy.state not in LIVE_OFFER_STATES:
        return proxy
    return replace(proxy, is_binding=True, state=OfferState.ACCEPTED, answered_at=proxy.answered_at or proxy.lodged_at)


def has_binding_vote(tx: Transaction, decision: Decision, seat: str) -> bool:
    """Return whether a seat's member has given a binding vote. A ruling or the terms' limit may still set it aside."""
    proxies = load_proxies(tx, decision)
    return any(proxy.grantor == seat and proxy.is_binding and proxy.state is OfferState.ACCEPTED for proxy in proxies)
