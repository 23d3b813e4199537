"""What may be shown of a decision, and to whom: nobody's choice to anybody else before the terms show it."""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Waiting
from bot.services.record.periods import NO_PERIODS, Periods

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.rules.facts.findings import Outcome
    from bot.rules.facts.record import Channel, Choice, Ruling
    from bot.rules.forecast.standing import Outlook
    from bot.rules.terms.parts import Terms
    from bot.services.decisions.chairs_action import DeniedLink
    from bot.services.decisions.money import MoneyBrief
    from bot.services.people.room import Room
    from bot.services.read_models.readers import ReaderBrief
    from bot.services.record.awaited_rulings import Answered
    from bot.services.record.budgets import FundingBrief
    from bot.services.record.disputes import Dispute
    from bot.services.record.signatories import Naming
    from bot.services.record.spending import SpendingStatus
    from storage.facts import (
        Body,
        Budget,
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


class Via(StrEnum):
    """In what right a seat's vote came: by its holder, the holder's alternate, or a proxy."""

    SELF = "self"
    ALTERNATE = "alternate"
    PROXY = "proxy"


@dataclass(frozen=True, slots=True, kw_only=True)
class SeatBrief:
    """One seat of the frozen electorate. `voted` and `via` are None until the terms show votes, perhaps for good."""

    seat: str
    title: str
    person: str | None
    """None: vacant when the decision was opened."""
    alternate: str | None
    """Who has accepted to act in the seat for this decision."""
    answered: bool
    recused: bool
    voted: Choice | None = None
    """The choice counted for the seat; None also when it was not counted."""
    via: Via | None = None
    cast_by: str = ""
    """Whose choice `voted` is: of whoever cast it, gave the proxy its instruction, or was free to choose."""
    reason: str = ""
    """Why it is against, where the terms ask for that."""
    since: bool = False
    """Whoever voted as its holder has held it only since the decision was opened."""
    doubled: bool = False
    """Its holder sits in another seat too, and counts there; `person` is None."""
    not_counted: str = ""
    """Why a vote handed in for it was not counted (a code of `Outcome.refused`, or `not-sent`); after the close."""
    organisations: tuple[str, ...] = ()
    awaits_alternate: bool = False
    """Its member may not vote, and an alternate who is free of the conflict still may."""
    proxied: bool = False
    """The vote is open, and one that counts has been cast for this seat by proxy."""

    @property
    def has_voted(self) -> bool:
        """Whether the turnout counts this seat: it has voted or responded in person, by deputy or by proxy."""
        return self.answered or self.proxied


@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictBrief:
    """A declared interest, `of_member` or of an alternate. Its words are openly recorded (clause 3.2.7 asks for it)."""

    id: str
    seat: str
    declared_by: str
    kind: str
    nature: str
    declared_at: datetime
    ruling: Ruling | None
    ruled_by: str | None
    ruled_at: datetime | None = None
    asked: str | None
    """Who presides over it: the person who is to rule. None: ruled already, or nobody is left who may."""
    asked_as: str = ""
    """chair, vice-chair, alternate or secretariat."""
    of_member: bool = True
    raised_by: str | None = None
    """Whoever presides, where they asked the member to abstain."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Replaced:
    """The decision that this one puts again. `halted`: something was to follow from it, and does not meanwhile.

    `disputed`: the dispute procedure has dealt with it, and this one ends that.
    """

    ref: str
    title: str
    halted: bool
    disputed: bool = False
    in_force: bool = False
    """The earlier decision is carried, and neither this one nor another has replaced it."""
    committed: bool = False
    """An earlier version was refused ratification, and money that was committed under it still counts."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionBrief:
    """Everything that a card, a result or an explanation shows."""

    id: str
    ref: str
    body: Body
    title: str
    text: str
    decision_class: str
    class_title: str
    channel: Channel
    amount_pence: int | None
    reason: str
    plan_line: str
    opened_by: str
    opened_at: datetime
    closes_at: datetime | None
    zone: str
    state: DecisionState
    closed_at: datetime | None
    terms: Terms
    outlook: Outlook | None
    """How it stands: heads, quorum, who still owes; None once it is closed or withdrawn."""
    outcome: Outcome | None
    """As it is now, with what was signed and ratified since; None until it is closed."""
    announced: Outcome | None
    seats: tuple[SeatBrief, ...]
    conflicts: tuple[ConflictBrief, ...]
    nominations: tuple[Nomination, ...]
    proxies: tuple[LodgedProxy, ...]
    """Before the close without their instructions."""
    signature: Signature | None
    ratification: Ratification | None
    next_meeting: Meeting | None
    asked_meeting: Meeting | None = None
    """The meeting that has come and is asked to ratify."""
    answered: Answered | None = None
    """What it answered, where that had to wait for a ruling."""
    reader: ReaderBrief | None
    attendees: Mapping[str, str]
    votes_received: int = 0
    """Seats that have answered."""
    free_proxies: frozenset[str] = frozenset()
    """Proxies (ids) whose holder is free to choose."""
    chosen: Mapping[str, tuple[Choice, str]] = field(default_factory=dict)
    """By free proxy: what the reader, who carries it, has chosen, with its reference."""
    names: Mapping[str, str] = field(default_factory=dict)
    """The names of those in the seats and of all who acted, by person; none for what goes out after every vote."""
    consenting: bool = False
    """Agreement is sought (or was, at the close): there is no vote."""
    statements: tuple[Statement, ...] = ()
    """What members have said that is no vote; open to all."""
    steps: tuple[Step, ...] = ()
    money: MoneyBrief | None = None
    recorded: tuple[RecordedVote, ...] = ()
    """Votes that the secretariat took down, without their evidence but for those concerned."""
    taken_down: frozenset[str] = frozenset()
    """The references of those that count now."""
    presiding: str | None = None
    """The person who presides over this decision now; None: nobody is left who may."""
    opened_as: str = ""
    """The class under which it was opened; `decision_class` judges it, which is another where it commits money."""
    dispute: Dispute | None = None
    """Objections since the close to votes that were taken down."""
    unsigned: Naming | None = None
    """Where it waits for a signature and nobody in post may sign: who names a signatory."""
    signatories: tuple[str, ...] = ()
    """Who is asked to sign, while a signature is waited for."""
    room: Room | None = None
    """Who is there, or was at the close, where it was put to a meeting."""
    in_place_of: Replaced | None = None
    approvals: tuple[Statement, ...] = ()
    """Who said that their organisation must still agree, which it has not, once it is closed."""
    funding: FundingBrief | None = None
    """What it says of its money besides the sum."""
    confidential: str | None = None
    """Why it is kept among the members; None: it is not."""
    consulted: str | None = None
    papers: str | None = None
    check: str = ""
    """Once it is closed: four words by which an alteration of the record would be seen."""
    periods: Periods = NO_PERIODS
    corrected_as: str | None = None
    """Under which reference it stands corrected, where it was withdrawn for a mistake."""
    withheld: bool = False
    """It is confidential, and its reader is none of those who read it whole."""
    outstanding: tuple[str, ...] = ()
    """The seats whose vote on an open motion can still be cast and count."""
    spending: SpendingStatus | None = None
    budgets: tuple[Budget, ...] = ()
    """The budgets that a member can choose from when they say that it involves spending."""
    needs_no_vote: bool = False
    """It is open and agreed in the plan, and no one has called a vote."""
    denied_links: tuple[DeniedLink, ...] = ()
    """For a chair's action: the other matters in which the person who took it has a conflict."""
    casting_by: str | None = None
    """Who can give the casting vote on a waiting tie: "" if no one can, and by default the person who presides."""
    casting_until: datetime | None = None
    """When that casting vote lapses, if it does."""
    rejected_as: str = ""
    """For a chair's action: the reference of the decision in which members rejected the same matter."""
    signature_asked_at: datetime | None = None
    """When the signature that it waits for was first requested."""
    ratified_at: datetime | None = None
    """The start of the meeting that ratified it or refused to."""
    ratified_by: Mapping[str, str] = field(default_factory=dict)
    """The name of the person who was in each seat at that meeting: its member or a deputy."""
    referred_to: Meeting | None = None
    """The meeting whose agenda has it, if it was referred or deferred."""
    proposed_by: str = ""
    """The member who proposed it, if someone else started the vote. It is read with the outlook or result."""

    @property
    def casting_voter(self) -> str | None:
        """The person who can give the casting vote now, or None if there is no tie or no such person."""
        if self.outcome is None or Waiting.CASTING_VOTE not in self.outcome.waiting_for:
            return None
        return self.presiding if self.casting_by is None else self.casting_by or None

    @property
    def held(self) -> Mapping[str, str]:
        """The names of those in the seats, by seat."""
        return {one.seat: name for one in self.seats if one.person and (name := self.names.get(one.person))}

    @property
    def mine(self) -> frozenset[str]:
        """The seats in which the reader sits."""
        return frozenset(self.reader.seats if self.reader else ())


@dataclass(frozen=True, slots=True, kw_only=True)
class RegisterLine:
    """One line of the register of decisions."""

    id: str
    ref: str
    body: Body
    title: str
    decision_class: str
    class_title: str
    channel: Channel
    amount_pence: int | None
    state: DecisionState
    opened_at: datetime
    closes_at: datetime | None
    outcome: Outcome | None
    """As it is now; None until closed."""
    closed_at: datetime | None = None
    dispute: Dispute | None = None
    corrected_as: str | None = None
    is_confidential: bool = False
