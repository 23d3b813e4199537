"""The stored records of bodies, people, decisions, ballots and nominations."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import EDITION, Capacity, Channel, Choice
from bot.rules.parsing.motion_titles import MotionTitle, get_stored_title
from storage.facts.acting import OfferState
from storage.facts.departures import Departure, map_reseated
from storage.facts.record_corrections import Hold


class PersonKind(StrEnum):
    MEMBER = "member"
    GUEST = "guest"
    STRANGER = "stranger"
    DEACTIVATED = "deactivated"
    BOT = "bot"
    OUTSIDE = "outside"
    """Takes part by email and the web page, without Slack."""


class Notices(StrEnum):
    """A person's notification preference."""

    ALL = "all"
    OWED = "owed"
    DIGEST = "digest"


class DecisionState(StrEnum):
    OPEN = "open"
    CLOSED = "closed"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True, kw_only=True)
class Person:
    """A user in one workspace, identified by `(team, id)` and never by display name."""

    team: str
    id: str
    name: str
    zone: str = "Europe/London"
    language: str = "en"
    kind: PersonKind = PersonKind.MEMBER
    notices: Notices = Notices.ALL
    has_chosen_notices: bool = False
    """Whether the person chose `notices`. If not, `Notices.ALL` stands for the default, which depends on their role."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Body:
    team: str
    id: str
    key: str
    """A short name, unique in the workspace, that is used in references. For example, `cluster`."""
    name: str
    channel: str
    """The Slack channel in which cards and results are posted."""
    terms: str
    """SHA-256 of the terms now in force (hex)."""
    language: str = "en"
    missed_since: datetime | None = None
    """A recurring duty that was due before this time is superseded by its next occurrence.

    If None, every missed duty stays outstanding.
    """
    public: bool = False
    """Whether its decisions and approved minutes may be published."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Elector:
    """A seat in the electorate that was frozen when a decision opened. `person` is None for a vacant seat."""

    seat: str
    person: str | None


def reseat_electors(frozen: tuple[Elector, ...], departures: tuple[Departure, ...]) -> tuple[Elector, ...]:
    """Return the electorate that a decision would have had if these departures had been entered on time."""
    if not (reseated := map_reseated(departures)):
        return frozen
    return tuple(Elector(seat=row.seat, person=reseated.get(row.seat, row.person)) for row in frozen)


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    team: str
    id: str
    """An opaque ID, which is all that a button's value or a message's metadata ever holds."""
    ref: str
    """The human-readable reference, such as `cluster-2026-3`."""
    body: str
    title: str
    """What it is shown by. For a motion with no title of its own, queries give its wording: see `stored_title`."""
    text: str
    decision_class: str
    channel: Channel
    opened_by: str
    opened_at: datetime
    terms: str
    text_sha: str
    electorate_sha: str
    amount_pence: int | None = None
    reason: str = ""
    plan_line: str = ""
    attempt: int = 1
    again_of: str | None = None
    """The ID of the ended decision that this decision reopens."""
    closes_at: datetime | None = None
    closes_as_entered: str = ""
    """The deadline as it was typed, in the time zone `zone`."""
    zone: str = "Europe/London"
    state: DecisionState = DecisionState.OPEN
    closed_at: datetime | None = None
    """When the decision took effect as closed. This is the deadline even if the app was down at the time."""
    processed_at: datetime | None = None
    outcome: Outcome | None = None
    """The outcome announced at closing. `decide` derives later signatures and ratifications from the record."""
    card_ts: str = ""
    result_ts: str = ""
    money_class: str | None = None
    """The class that applies since a member said that it commits money, or withdrew that. None if no one has."""
    confidential: str | None = None
    """The reason that it is confidential to the members, or None if it is not confidential."""
    consulted: str | None = None
    """Who was consulted, or None if that was not recorded."""
    papers: str | None = None
    """Papers for members to read before voting, with one link or name per line. None if there are none."""
    uploads: str | None = None
    """The IDs of its uploaded papers, separated by spaces. They are not frozen: the log has the hash of each."""
    reminded_at: datetime | None = None
    """When someone last sent a reminder to everyone who had not responded."""
    corrected_as: str | None = None
    """The reference of the corrected decision that replaced this one: an early correction, or a chair's action."""
    extended_at: datetime | None = None
    """When the deadline was extended for lack of a quorum, which can happen once. None if it was not."""
    votes_from: datetime | None = None
    """When the discussion period ends, or None if the terms set no such period."""
    asked_at: datetime | None = None
    """When members were asked to vote, after the discussion period."""
    veto_until: datetime | None = None
    """The deadline for a veto. None if no one is asked, or the terms set no time limit."""
    unopposed_at: datetime | None = None
    """When the veto deadline was found to have passed without a veto."""
    title_history: str | None = None
    """Every title, one per line, if it has been edited. The first was frozen, and queries give the last as `title`."""
    edition: int = EDITION
    """The edition of the counting rules that applies, which is the one in force when the decision opened."""
    translated: Mapping[str, Mapping[str, str]] | None = None
    """The IDs of the translations of the title and text, by field and language. None if there are none.

    Only storage uses this field. Queries return a title and text that carry their translations (see `Title`).
    """
    matter: str = field(default="", compare=False)
    """The ID of the matter that it belongs to. If it is stored without one, it starts a matter under its own ID."""
    committed_pence: int | None = None
    """How much stays spent although ratification was refused. None means all of it, until someone says otherwise."""
    committed_at: datetime | None = None
    """When that amount was recorded, or None if no one has recorded it."""
    casting_until: datetime | None = None
    """When the casting vote on its tie lapses. None if there is no tie, or it arose before casting votes lapsed."""
    downtime_seconds: int | None = None
    """How long Quorate was unavailable while voting was open, or None if it never was."""
    correction: str | None = None
    """The ID of the last correction to change this motion. The log has every earlier wording, cost and result."""
    agreed: bool | None = None
    """Whether the motion was agreed without a vote, if a correction has changed that."""
    hold: Hold | None = None
    """Only a correction sets this. The decision's status says whether anyone may spend or act."""
    rescinds: bool | None = None
    """True if it rescinds the decision in `again_of` instead of replacing it. It then has no cost and no budget."""
    withdrawn_at: datetime | None = None
    """When a chair's action was withdrawn. Its `state` and `outcome` stay as they were announced."""
    withdrawn_by: str | None = None
    chair_extended_by: str | None = None
    """Who extended the deadline by hand, which can happen once. It is separate from the terms' own extension."""
    chair_extended_at: datetime | None = None
    withdrawn_reason: str | None = None
    replaced_pence: int | None = None
    """The cost of the spending in force that it would replace, as it was when this decision opened."""
    reported_pence: int | None = None
    """The cost according to the standing report of spending. None if there is no report, or its cost is unknown."""
    cost_confirmed_by: str | None = None
    """Who confirmed the cost, or that there is none, when the form questioned it."""
    named_pence: int | None = None
    """The largest amount in the text that prompted that question. None if none is known in its currency."""
    lacks_cost: bool | None = None
    """True if it is a motion to spend whose cost was not stated. It authorises nothing."""
    was_asked: bool | None = None
    """True if it continues only what `again_of` names. Otherwise it continues every referral on its matter.

    Only rows from earlier releases, and motions that were entered without a form, have None.
    """
    has_changed_papers: bool | None = None
    """Someone changed its papers after someone else had voted, so it runs to its deadline."""
    had_slip: bool | None = None
    """True if `correction` only put its recorder's slip right, so that it counts as if entered that way."""
    is_removed: bool | None = None
    """True if the whole motion was a slip. Queries then find it only by its ID, for the audit log."""
    stand_in: str | None = None
    """The member whom the Chair last named to stand in on this vote between meetings. The log has any before."""
    stand_in_seat: str | None = None
    departures: tuple[Departure, ...] | None = None
    """The departures that were entered after it opened, with an earlier date. Read `Transaction.departures`."""
    new_officers: Mapping[str, str] | None = None
    """By an office's seat, the seat of the person who had taken that office when the vote closed."""

    @property
    def is_corrected(self) -> bool:
        return self.correction is not None and not self.had_slip

    @property
    def titles(self) -> tuple[str, ...]:
        """The title that was frozen when it opened, followed by each correction."""
        return tuple(self.title_history.split("\n")) if self.title_history else (self.stored_title,)

    @property
    def stored_title(self) -> str:
        """The same as `title`, except that a motion with no title of its own has the name of its agenda item."""
        return get_stored_title(self.title)

    @property
    def own_title(self) -> str:
        """The title that someone gave it, or "" if it is shown by its wording."""
        return "" if isinstance(self.title, MotionTitle) else self.title

    def discussed_at(self, now: datetime) -> bool:
        """Return whether the decision is still in its discussion period, so that no one can vote yet."""
        return self.votes_from is not None and now < self.votes_from

    @property
    def current_state(self) -> DecisionState:
        """The state to act on and to show. It differs from `state` only for a withdrawn chair's action."""
        return self.state if self.withdrawn_at is None else DecisionState.WITHDRAWN

    @property
    def judged_as(self) -> str:
        """The decision class that applies now. `decision_class` is the class under which it was opened."""
        return self.money_class or self.decision_class

    @property
    def said_money(self) -> bool:
        """Whether the decision is currently reclassified because a member said that it commits money."""
        return self.judged_as != self.decision_class

    @property
    def rule_cost_pence(self) -> int | None:
        """The cost that chooses the rule: the largest of its own, what it replaces and what a member reported.

        None if it has no cost, or a member reported spending without an amount.
        """
        if self.said_money and self.reported_pence is None:
            return None
        return max(self.amount_pence or 0, self.replaced_pence or 0, self.reported_pence or 0) or None

    @property
    def names_spending(self) -> bool:
        """Whether it has a cost, stated or not, or a member reported one. A rescission only inherits the rule."""
        return not self.rescinds and (bool(self.amount_pence or self.lacks_cost) or self.said_money)


@dataclass(frozen=True, slots=True, kw_only=True)
class CastBallotFact:
    """A submitted ballot. Only the seat's `live` ballot counts, but the others stay on record."""

    team: str
    id: str
    """The reference shown to the voter, such as `7Q3F-2K`."""
    decision: str
    seat: str
    cast_by: str
    capacity: Capacity
    choice: Choice
    cast_at: datetime
    action_ts: str = ""
    """Slack's timestamp for the click. A voter's later click wins, whichever request arrives first."""
    live: bool = True
    ended: str = ""
    """Why the ballot no longer counts: `superseded`, `recused` or `withdrawn`."""
    reason: str | None = None
    """The reason for voting against, if the terms ask for one and it was given."""
    on_web: bool = False
    """Whether the voter cast it on the web page, and not in Slack."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Nomination:
    """The nomination of a person to act as a seat's alternate on one decision."""

    team: str
    id: str
    body: str
    decision: str | None
    seat: str
    person: str
    nominated_by: str
    nominated_at: datetime
    state: OfferState = OfferState.OFFERED
    answered_at: datetime | None = None
    mandate: str | None = None
    """The ID of the mandate that this nomination was derived from, if any."""
    authority: bool | None = None
    """Whether the alternate has delegated authority, or None if the terms do not ask."""
    standing: bool | None = None
    """Whether the member is not away: the deputy is a standing one, or the member came to the meeting after all."""
    had_voted: bool | None = None
    """True if it ended after the deputy voted. They keep their place within any limit on the number of deputies."""
    left_out: bool | None = None
    """True if a confidential motion closed without counting the deputy, because their address was not confirmed."""
