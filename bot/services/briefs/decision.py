"""The briefs of a decision, its seats and its comments. They hold no one else's vote until the terms show votes."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import StrEnum

from bot.rules.decision.rights import ALTERNATE_OVER_LIMIT
from bot.rules.facts.findings import Outcome, Waiting
from bot.rules.facts.record import Capacity, Choice, Entry
from bot.rules.forecast.progress import Outlook
from bot.rules.parsing.money import STERLING
from bot.rules.terms.parts import Terms
from bot.services.alternates.stand_ins import StandIn
from bot.services.briefs.interest_notes import InterestNote
from bot.services.briefs.readers import ReaderBrief
from bot.services.decisions.chairs_action import DeniedLink
from bot.services.decisions.spending_flags import MoneyBrief
from bot.services.ledger.budgets import FundingBrief, SigningBalances
from bot.services.ledger.spending import SpendingStatus
from bot.services.participants.attendance import not_sent
from bot.services.participants.confidentiality import can_read_in_confidence
from bot.services.participants.decision_roles import Room
from bot.services.participants.recusals import recusals_on
from bot.services.results.denials import NO_ENDINGS, Endings
from bot.services.results.disputes import Dispute
from bot.services.results.facts import DecisionFacts
from bot.services.results.how_reached import NOTHING_UNUSUAL, HowReached
from bot.services.results.periods import NO_PERIODS, Periods
from bot.services.results.signatories import Naming
from bot.services.results.status import (
    NO_CONDITIONS,
    Conditions,
    DecisionStatus,
    derive_status,
    is_awaiting_chair,
    loses_ties,
)
from bot.services.results.voters import (
    find_instructed_seats,
    find_proxied_seats,
    find_seats_over_limit,
    find_seats_voted_elsewhere,
    find_voteless_present,
    owing,
)
from bot.services.results.withdrawals import Withdrawal
from bot.services.shared_writes.confirmations import HeldResult, WaitingEntry
from bot.services.shared_writes.ruling_requests import Answered
from storage.facts import (
    Body,
    Budget,
    CastBallotFact,
    Conflict,
    Decision,
    DecisionState,
    LodgedProxy,
    Meeting,
    Nomination,
    Ratification,
    RecordedVote,
    Signature,
    Statement,
    Step,
)
from storage.facts.departures import map_reseated
from storage.facts.meeting_entries import MeetingEntry
from storage.facts.stating import Comment, RuleAnswer
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class CommentBrief:
    id: str
    name: str
    words: str
    at: datetime
    is_confidential: bool = False
    is_recused: bool = False
    """Its author may not vote, because of an interest."""


def describe_comments(tx: Transaction, decision: Decision, reader: str) -> tuple[tuple[CommentBrief, ...], int]:
    """Return the comments that the reader may see, and how many there are. An empty `reader` means the channel."""
    if not (comments := tx.all(Comment, decision=decision.id)):
        return (), 0
    has_confidential = any(comment.is_confidential for comment in comments)
    reads_all = has_confidential and can_read_in_confidence(tx, decision, reader)
    people, recusals = tx.people({comment.person for comment in comments}), recusals_on(tx, decision.id)
    visible = tuple(
        CommentBrief(
            id=comment.id,
            name=people[comment.person].name if comment.person in people else "",
            words=comment.words,
            at=comment.at,
            is_confidential=comment.is_confidential,
            is_recused=comment.person in recusals.people,
        )
        for comment in comments
        if reads_all or not comment.is_confidential
    )
    return visible, len(comments)


class Via(StrEnum):
    """How a seat's vote was cast: by its member, by the member's alternate or by proxy."""

    SELF = "self"
    ALTERNATE = "alternate"
    PROXY = "proxy"


@dataclass(frozen=True, slots=True, kw_only=True)
class SeatBrief:
    """One seat of the frozen electorate. `voted` and `via` are None until the terms show votes, perhaps for good."""

    seat: str
    title: str
    person: str | None
    """The seat's member, or None if it was vacant when the decision was opened."""
    alternate: str | None
    """Who has accepted to act in the seat for this decision."""
    answered: bool
    recused: bool
    voted: Choice | None = None
    """The choice counted for the seat; None also when it was not counted."""
    via: Via | None = None
    cast_by: str = ""
    """The person who chose `voted`: the voter, the member who instructed a proxy, or a free proxy's holder."""
    reason: str = ""
    """The reason for a vote against, if the terms require one."""
    since: bool = False
    """The member who voted took the seat after the decision was opened."""
    doubled: bool = False
    """Its member also holds another seat and is counted there, so `person` is None."""
    not_counted: str = ""
    """After the close, why a vote in this seat was not counted: a code from `Outcome.refused`, or `not-sent`."""
    organisations: tuple[str, ...] = ()
    voted_elsewhere: bool = False
    """Its member gained a seat during the vote, and has cast their one vote in the other."""
    awaits_alternate: bool = False
    """Its member may not vote, and an alternate who is free of the conflict still may."""
    by_deputy: bool = False
    """A deputy answered for the seat or, if no one has yet, is the person who is asked to."""
    proxied: bool = False
    """The vote is open, and one that counts has been cast for this seat by proxy."""
    on_web: bool = False
    """`voted` was cast on the web page. It is false whenever `voted` is hidden."""
    in_count: bool = False
    """A count without names can include its vote, so it is treated as having voted."""
    voteless: bool = False
    """The person at the meeting in this seat has no ordinary vote, so the turnout leaves it out."""
    over_limit: bool = False
    """The vote is open, and its deputy can't vote, because of the limit on deputies."""
    successor: str | None = None
    """For a closed vote between meetings, the new member who had taken over this seat and did not vote in it."""

    @property
    def voter(self) -> str:
        """The person who is to cast this vote: the deputy if there is one within the limit, or else the member."""
        return (None if self.over_limit else self.alternate) or self.person or ""

    @property
    def has_voted(self) -> bool:
        """Whether the turnout counts this seat: it has voted or responded in person, by deputy or by proxy."""
        return self.answered or self.proxied or self.in_count


@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictBrief:
    """An interest declared by a member or an alternate. Its text is public (clause 3.2.7)."""

    declaration: Conflict
    asked: str | None
    """The person who must rule on it. None if it has been ruled on, or no one is eligible to rule."""
    asked_as: str = ""
    """That person's capacity: chair, vice-chair, alternate or secretariat."""
    rulers: tuple[str, ...] | None = None
    """Everyone who can give or change the ruling now. It is only read for the request to rule."""
    entered_by: str | None = None
    """Who entered the ruling as what happened or as a correction. It is not read while that applies to an open vote."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Replaced:
    """The earlier decision that a new vote would replace.

    `halted` means that the earlier decision's effects are suspended meanwhile. `disputed` means that it went through
    the dispute procedure, which the new vote ends.
    """

    ref: str
    title: str
    halted: bool
    id: str = ""
    amount_pence: int | None = None
    """Its cost, unless it is confidential."""
    is_spending: bool = False
    is_put_again: bool = False
    """It was rescinded, and a new vote on it has since started or been carried."""
    revived: tuple[tuple[str, int | None], ...] = ()
    """The reference and cost of each decision that the signatory's refusal would bring back."""
    disputed: bool = False
    in_force: bool = False
    """The earlier decision is carried, and neither this one nor another has replaced it."""
    committed: bool = False
    """Money may have been spent under an earlier version, and this decision's cost includes it."""
    others: tuple[str, ...] = ()
    """The references of any more decisions that it would replace."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CastingBrief:
    """The casting vote on a tie."""

    by: str | None = None
    """Who can give it on a waiting tie: "" if no one can, and by default the person who presides."""
    until: datetime | None = None
    """When it lapses, if it does."""
    is_on_hold: bool = False
    """It waits for a ruling on an interest that its holder declared before the vote closed."""
    held_by: frozenset[str] = frozenset()
    """The seats whose interests, declared before the close, it waits for or lapsed waiting for."""
    has_passed: bool = False
    """The casting vote that was given or left unused was not the Chair's own."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SigningBrief:
    """The signature that a decision waits for."""

    signatories: tuple[str, ...] = ()
    """Who is asked to sign."""
    asked_at: datetime | None = None
    """When the signature was first requested."""
    unsigned: Naming | None = None
    """Who can name a signatory, if no one in post may sign."""


@dataclass(frozen=True, slots=True, kw_only=True)
class RatifyingBrief:
    """The meeting that is asked to ratify a decision, or its answer."""

    asked_meeting: Meeting | None = None
    """The meeting, now due, that is asked."""
    answered: Answered | None = None
    """That meeting's answer, if the answer had to wait for a ruling."""
    at: datetime | None = None
    """The start of the meeting that ratified the decision or refused to."""
    names: Mapping[str, str] = field(default_factory=dict)
    """The name of the person who was in each seat at that meeting: its member or a deputy."""
    refusal_count: Outcome | None = None
    """The vote in which the meeting refused, if the votes were counted."""
    is_unannounced: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordingBrief:
    """The votes that a secretary recorded for members."""

    votes: tuple[RecordedVote, ...] = ()
    """Only the member and the recorder see the evidence."""
    taken_down: frozenset[str] = frozenset()
    """The references of the recorded votes that still count."""
    counted_by: str = ""
    """Who recorded the votes as a count without names, if anyone did."""
    meeting_at: datetime | None = None
    """For a motion with recorded votes, when its meeting was held."""
    endings: Endings = NO_ENDINGS


@dataclass(frozen=True, slots=True, kw_only=True)
class ConfirmingBrief:
    """A second person's confirmation of what was recorded."""

    entry: Entry | None = None
    """Whether the record is still to be confirmed, or was refused."""
    entered_by: tuple[str, ...] = ()
    """Who recorded it, while that can be confirmed or withdrawn."""
    has_late_departure: bool = False
    confirmers: tuple[str, ...] = ()
    can_withdraw_entry: bool = False
    to_confirm: tuple[WaitingEntry, ...] = ()
    """The results that the reader is asked to confirm in the same request as this one, which is among them."""
    waiting_answer: MeetingEntry | None = None
    """A meeting's answer on ratification that is still to be confirmed."""
    is_unannounced: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class UncheckedBrief:
    """The rules that Quorate can't check, and that someone confirms instead."""

    answers: tuple[RuleAnswer, ...] = ()
    confirmers: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """Who is asked about each rule that the result waits for, by the rule's ID."""
    to_confirm: tuple[HeldResult, ...] = ()
    """The results whose rules the reader is asked about in the same request as this one, which is among them."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionBrief:
    """Everything that a card, a result or an explanation shows.

    Show the decision's `current_state` and `judged_as`. Its own `outcome` is the one that was announced.
    """

    decision: Decision
    """It is redacted, with the rest of the brief, if the reader may not read it."""
    casting: CastingBrief
    signing: SigningBrief
    ratifying: RatifyingBrief
    recording: RecordingBrief
    confirming: ConfirmingBrief
    unchecked: UncheckedBrief
    body: Body
    class_title: str
    amount_pence: int | None
    """The cost to show: the decision's own, or else one that a member has reported."""
    terms: Terms
    outlook: Outlook | None
    """The state of the open vote: turnout, quorum and who has yet to vote. None once closed or withdrawn."""
    outcome: Outcome | None
    """The current outcome, including later signatures and ratification. None until it is closed."""
    seats: tuple[SeatBrief, ...]
    conflicts: tuple[ConflictBrief, ...]
    nominations: tuple[Nomination, ...]
    proxies: tuple[LodgedProxy, ...]
    """The proxies. Their instructions are removed before the close."""
    signature: Signature | None
    ratification: Ratification | None
    next_meeting: Meeting | None
    reader: ReaderBrief | None
    attendees: Mapping[str, str]
    votes_received: int = 0
    """Seats that have answered."""
    free_proxies: frozenset[str] = frozenset()
    """Proxies (ids) whose holder is free to choose."""
    chosen: Mapping[str, tuple[Choice, str]] = field(default_factory=dict)
    """The choice and vote reference for each free proxy that the reader holds and has used, by proxy ID."""
    names: Mapping[str, str] = field(default_factory=dict)
    """The names of the members and everyone who acted, by user ID. Empty for the updates sent after each vote."""
    consenting: bool = False
    """Agreement is sought (or was, at the close): there is no vote."""
    statements: tuple[Statement, ...] = ()
    """Members' responses other than votes. Everyone can see them."""
    comments: tuple[CommentBrief, ...] = ()
    """Those that the reader may see. Like the outlook, they are left out of the brief for a receipt."""
    comment_count: int = 0
    steps: tuple[Step, ...] = ()
    money: MoneyBrief | None = None
    reached: HowReached = NOTHING_UNUSUAL
    presiding: str | None = None
    """The person in the chair for this decision now, or None if no one is eligible."""
    stand_in: StandIn | None = None
    """It is read with the names, for an open vote on which a member can stand in for the Chair."""
    opened_for: str = ""
    """The name of the absent officer whose deputy started the vote."""
    dispute: Dispute | None = None
    """Objections to recorded votes that were made after the close."""
    room: Room | None = None
    """For a motion at a meeting, who is present or was present at the close."""
    in_place_of: Replaced | None = None
    approvals: tuple[Statement, ...] = ()
    """For a closed decision, the statements that an organisation's approval is needed and is still missing."""
    funding: FundingBrief | None = None
    """The funding details other than the amount."""
    balances: SigningBalances | None = None
    """What would be left in the budget today. Only filled in for a reader who is asked to sign."""
    was_urgent: bool = False
    """It has ended, and was an urgent vote."""
    upload_count: int = 0
    can_restart: bool = False
    """It is a withdrawn vote between meetings that no other has replaced."""
    check: str = ""
    """The verification code of a closed decision: four words that change if the record is altered."""
    periods: Periods = NO_PERIODS
    withdrawal: Withdrawal | None = None
    """Who withdrew a chair's action, when and why."""
    corrects: str = ""
    """For a chair's action: the reference of the one that it corrects."""
    withheld: bool = False
    """It is confidential, and the reader may not read it in full."""
    outstanding: tuple[str, ...] = ()
    """The seats whose vote on an open motion can still be cast and count."""
    spending: SpendingStatus | None = None
    budgets: tuple[Budget, ...] = ()
    """The budgets that a member can choose from when they say that it involves spending."""
    preset_budget: str = ""
    needs_no_vote: bool = False
    """It is open and agreed in the plan, and no one has called a vote."""
    interest_notes: Mapping[str, tuple[InterestNote, ...]] = field(default_factory=dict)
    """By decision ID, for each decision in the reader's request to sign or confirm."""
    denied_links: tuple[DeniedLink, ...] = ()
    """For a chair's action: the other matters in which the person who took it has a conflict."""
    rejected_as: str = ""
    """For a chair's action: the reference of the decision in which members rejected the same matter."""
    dated_at: datetime | None = None
    """For a motion: a time on the day of its meeting, to show in place of the times of entry."""
    referred_to: Meeting | None = None
    """The meeting whose agenda has it, if it was referred or deferred."""
    proposed_by: str = ""
    """The member who proposed it, if someone else started the vote. It is read with the outlook or result."""
    compromise: str = ""
    also_to_ratify: tuple[DecisionBrief, ...] = ()
    """The same meeting's other decisions. They are loaded only for a prompt to ratify."""

    @property
    def status(self) -> DecisionStatus:
        return derive_status(self.decision.current_state, self.outcome, self.dispute, self.conditions)

    @property
    def conditions(self) -> Conditions:
        """What `read_conditions` reads, which the brief already has in more detail."""
        terms = self.terms
        return Conditions(
            is_chairs_action=bool(terms.channels[self.decision.channel].alone),
            is_delegated=terms.is_urgent_delegated,
            is_spending=bool(self.amount_pence)
            or (terms.classes[self.decision.judged_as].financial and not self.decision.rescinds),
            is_rescission=bool(self.decision.rescinds),
            is_unauthorised=self.spending is not None and self.spending.is_unauthorised,
            is_declined=self.signature is not None and not self.signature.signed,
            needs_approval=bool(self.approvals),
            awaits_chair=is_awaiting_chair(terms, self.decision.outcome, self.steps),
            has_waiting_refusal=self.confirming.waiting_answer is not None
            and self.confirming.waiting_answer.kind == "not-ratified",
            has_casting_lapsed=self.casting.by == "",
            loses_ties=loses_ties(terms),
            is_unannounced=self.confirming.is_unannounced,
            is_ratification_unannounced=self.ratifying.is_unannounced,
            compromise=self.compromise,
        )

    @property
    def needs_signature(self) -> bool:
        return self.terms.classes[self.decision.judged_as].needs_signature and not self.decision.rescinds

    @property
    def is_being_recorded(self) -> bool:
        """Whether it is an open motion of a meeting that has ended, on which members can no longer vote online."""
        return self.room is not None and self.room.has_dispersed

    @property
    def casting_voter(self) -> str | None:
        """The person who can give the casting vote now, or None if there is no tie or no such person."""
        if self.casting.by is not None:
            return self.casting.by or None
        return self.presiding if self.outcome and Waiting.CASTING_VOTE in self.outcome.waiting_for else None

    @property
    def held(self) -> Mapping[str, str]:
        """The members' names, by seat."""
        return {seat.seat: name for seat in self.seats if seat.person and (name := self.names.get(seat.person))}

    @property
    def possible_stand_ins(self) -> tuple[tuple[str, str], ...]:
        """The ID and name of each member whom the reader can name to stand in, in order of name."""
        people = self.stand_in.candidates if self.stand_in else ()
        return tuple(sorted(((person, self.names.get(person, person)) for person in people), key=lambda pair: pair[1]))

    @property
    def mine(self) -> frozenset[str]:
        """The seats in which the reader sits."""
        return frozenset(self.reader.seats if self.reader else ())


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterLine:
    """One line of the register of decisions."""

    decision: Decision
    """It is redacted if the reader may not read it."""
    body: Body
    class_title: str
    amount_pence: int | None
    """As in `DecisionBrief`."""
    opened_at: datetime
    outcome: Outcome | None
    """The current outcome, or None until it is closed."""
    closed_at: datetime | None = None
    """This and `opened_at` are for showing, so a motion's are on the day of its meeting."""
    dispute: Dispute | None = None
    withdrawal: Withdrawal | None = None
    conditions: Conditions = NO_CONDITIONS
    currency: str = STERLING

    @property
    def status(self) -> DecisionStatus:
        return derive_status(self.decision.current_state, self.outcome, self.dispute, self.conditions)


def _find_deputised(facts: DecisionFacts, terms: Terms) -> set[str]:
    if facts.room is not None:
        return set(facts.room.sent)
    if not facts.alternates:
        return set()
    voters = dict(owing(terms, facts))
    if facts.consenting:
        voters |= {seat: answer.person for seat, answer in facts.consensus.items()}
    voters |= {ballot.seat: ballot.cast_by for ballot in facts.ballots}
    return {seat for seat, deputy in facts.alternates.items() if voters.get(seat) == deputy}


def _list_seats_without_votes(facts: DecisionFacts, terms: Terms) -> list[SeatBrief]:
    # A former member's interest says nothing about a seat that was vacant from the start.
    vacant = {seat for seat, successor in map_reseated(facts.departures).items() if successor is None}
    alternates, barred = facts.alternates, facts.recused - vacant
    instructed = find_instructed_seats(terms, facts)
    responded = facts.responded - instructed
    people = facts.holders
    is_open = facts.decision.state is DecisionState.OPEN
    proxied = find_proxied_seats(terms, facts) if is_open else frozenset()
    over_limit = find_seats_over_limit(terms, facts) if is_open else frozenset()
    voteless = find_voteless_present(terms, facts) - proxied - instructed
    voted_elsewhere = find_seats_voted_elsewhere(facts)
    deputised = _find_deputised(facts, terms)
    awaiting_alternate = facts.ruled.for_alternates - responded - vacant
    return [
        SeatBrief(
            seat=seat.id,
            title=seat.shown_title,
            person=people[seat.id],
            alternate=alternates.get(seat.id),
            answered=seat.id in responded,
            by_deputy=seat.id in deputised,
            proxied=seat.id in proxied,
            in_count=seat.id in facts.count_voters,
            recused=seat.id in barred,
            awaits_alternate=seat.id in awaiting_alternate,
            doubled=seat.id in facts.doubled,
            voted_elsewhere=seat.id in voted_elsewhere,
            voteless=seat.id in voteless,
            over_limit=seat.id in over_limit,
            organisations=tuple(seat.organisations),
        )
        for seat in terms.seats
        if seat.id in people
    ]


def seat_briefs(
    facts: DecisionFacts, terms: Terms, outcome: Outcome | None, *, displaced: frozenset[str] = frozenset()
) -> tuple[SeatBrief, ...]:
    """Describe every seat of the electorate, including its vote only if the terms show votes at this stage.

    `displaced` has the seats in which the limit on deputies set a vote aside before the close.
    """
    plain, answered, shown = _list_seats_without_votes(facts, terms), facts.answered, terms.ballots.shown
    if outcome is not None:
        plain = [replace(b, not_counted=ALTERNATE_OVER_LIMIT) if b.seat in displaced else b for b in plain]
        chosen_by = {vote.proxy: vote.cast_by for vote in facts.proxy_votes}
        proxies = {  # A member who came after all is in a count without names, so their proxy was not used.
            proxy.grantor: replace(proxy, lodged_by=chosen_by.get(proxy.id, proxy.lodged_by))
            for proxy in reversed(facts.proxies_in_force)
            if not (proxy.grantor in facts.count_voters and facts.room and proxy.grantor in facts.room.there)
        }
        strangers = {
            seat for seat, person in not_sent(facts.sendings) if seat in answered and answered[seat].cast_by == person
        }
        outcome = replace(outcome, refused={**outcome.refused, **dict.fromkeys(facts.set_aside, "recused")})
        counted = (
            _add_counted_vote(b, answered.get(b.seat), proxies.get(b.seat), outcome, disavowed=b.seat in strangers)
            for b in plain
        )
        opened = {elector.seat: elector.person for elector in facts.electorate}
        briefs = (replace(b, since=b.via is Via.SELF and b.cast_by != opened.get(b.seat)) for b in counted)
        return tuple(
            replace(brief, voted=None, cast_by="", reason="", on_web=False) if shown == "never" else brief
            for brief in briefs
        )
    if shown == "as-cast" and facts.decision.state is DecisionState.OPEN:
        return tuple(_add_live_vote(brief, answered.get(brief.seat)) for brief in plain)
    return tuple(plain)


def _add_live_vote(brief: SeatBrief, ballot: CastBallotFact | None) -> SeatBrief:
    """Add the seat's current ballot to its brief, unless the seat is recused or its instructed vote counts."""
    if ballot is None or brief.recused or brief.proxied:
        return brief
    return _add_ballot(brief, ballot)


def _add_ballot(brief: SeatBrief, ballot: CastBallotFact) -> SeatBrief:
    via = Via.SELF if ballot.capacity is Capacity.SELF else Via.ALTERNATE
    return replace(
        brief, voted=ballot.choice, via=via, cast_by=ballot.cast_by, reason=ballot.reason or "", on_web=ballot.on_web
    )


def list_proxied_seats(outcome: Outcome) -> list[str]:
    """Return the seats whose proxy votes were counted."""
    seats = next((finding.facts["seats"] for finding in outcome.findings if finding.code == "proxies-counted"), ())
    return list(map(str, seats)) if isinstance(seats, tuple | list) else []


def _add_counted_vote(
    brief: SeatBrief, ballot: CastBallotFact | None, proxy: LodgedProxy | None, outcome: Outcome, *, disavowed: bool
) -> SeatBrief:
    """Add the seat's vote to its brief, or the reason that the vote was not counted.

    `disavowed` means that the voter was a deputy whom the member denies having sent. Their proxy may count instead.
    """
    refused = outcome.refused.get(brief.seat, "")
    if refused:
        brief = replace(brief, not_counted="not-sent" if disavowed else refused)
        if brief.seat not in list_proxied_seats(outcome):
            return brief
    elif ballot is not None and brief.seat not in list_proxied_seats(outcome):
        return _add_ballot(brief, ballot)
    if proxy is None or proxy.instruction is None:
        return brief
    return replace(brief, voted=proxy.instruction, via=Via.PROXY, cast_by=proxy.lodged_by)
