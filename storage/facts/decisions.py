"""The stored records of bodies, people, decisions, ballots and nominations."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from enum import StrEnum
from typing import Any, Self

from sqlalchemy import (
    Column,
    ForeignKeyConstraint,
    Index,
    Integer,
    Select,
    Text,
    UniqueConstraint,
    bindparam,
    func,
    literal_column,
    select,
)
from sqlmodel import Field

from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import EDITION, Capacity, Channel, Choice
from bot.rules.parsing.text import MotionTitle, get_stored_title
from storage.columns import Document, Instant, Kept, Number, Words
from storage.facts.acting import OfferState
from storage.facts.base import Fact, Numbered, Row, column, flag, holds, owned, table_of, where
from storage.facts.departures import Departure, LaterDeparture, map_reseated
from storage.facts.meetings import AgendaItems, TabledDecisions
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


class Person(Fact):
    """A user in one workspace, identified by `(team, id)` and never by display name."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    name: str
    zone: str = "Europe/London"
    language: str = "en"
    kind: PersonKind = column(Words(PersonKind), default=PersonKind.MEMBER)
    notices: Notices = column(Words(Notices), default=Notices.ALL, server_default="all")
    has_chosen_notices: bool = flag(default=False)
    """Whether the person chose `notices`. If not, `Notices.ALL` stands for the default, which depends on their role."""


class People(Person, table=True):
    """One row for each person in each workspace."""


class Body(Fact):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    key: str
    """A short name, unique in the workspace, that is used in references. For example, `cluster`."""
    name: str
    channel: str
    """The Slack channel in which cards and results are posted."""
    terms: str
    """SHA-256 of the terms now in force (hex)."""
    language: str = "en"
    missed_since: datetime | None = column(Instant(), default=None)
    """A recurring duty that was due before this time is superseded by its next occurrence.

    If None, every missed duty stays outstanding.
    """
    public: bool = flag(default=False)
    """Whether its decisions and approved minutes may be published."""
    attaches_files: bool = flag(default=False)
    """Whether emails to its people outside Slack have its open papers and minutes attached."""


class Bodies(Body, table=True):
    __table_args__ = (
        UniqueConstraint("team", "key"),
        ForeignKeyConstraint(("team", "terms"), ("terms.team", "terms.sha")),
        Index(None, "team", "channel"),
    )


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


class Decision(Fact):
    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    """An opaque ID, which is all that a button's value or a message's metadata ever holds."""
    ref: str
    """The human-readable reference, such as `cluster-2026-3`."""
    body: str
    title: str = column(Text())
    """What it is shown by. For a motion with no title of its own, queries give its wording: see `stored_title`."""
    text: str = column(Text())
    decision_class: str
    channel: Channel = column(Words(Channel))
    opened_by: str
    opened_at: datetime = column(Instant())
    terms: str
    text_sha: str
    electorate_sha: str
    amount_pence: int | None = column(Number, default=None)
    reason: str = column(Text(), default="")
    plan_line: str = column(Text(), default="")
    attempt: int = 1
    again_of: str | None = None
    """The ID of the ended decision that this decision reopens."""
    closes_at: datetime | None = column(Instant(), default=None)
    closes_as_entered: str = ""
    """The deadline as it was typed, in the time zone `zone`."""
    zone: str = "Europe/London"
    state: DecisionState = column(Words(DecisionState), default=DecisionState.OPEN)
    closed_at: datetime | None = column(Instant(), default=None)
    """When the decision took effect as closed. This is the deadline even if the app was down at the time."""
    processed_at: datetime | None = column(Instant(), default=None)
    outcome: Outcome | None = column(Kept(Outcome), default=None)
    """The outcome announced at closing. `decide` derives later signatures and ratifications from the record."""
    card_ts: str = ""
    result_ts: str = ""
    money_class: str | None = None
    """The class that applies since a member said that it commits money, or withdrew that. None if no one has."""
    confidential: str | None = column(Text(), default=None)
    """The reason that it is confidential to the members, or None if it is not confidential."""
    consulted: str | None = column(Text(), default=None)
    """Who was consulted, or None if that was not recorded."""
    papers: str | None = column(Text(), default=None)
    """Papers for members to read before voting, with one link or name per line. None if there are none."""
    uploads: str | None = None
    """The IDs of its uploaded papers, separated by spaces. They are not frozen: the log has the hash of each."""
    reminded_at: datetime | None = column(Instant(), default=None)
    """When someone last sent a reminder to everyone who had not responded."""
    corrected_as: str | None = None
    """The reference of the corrected decision that replaced this one: an early correction, or a chair's action."""
    extended_at: datetime | None = column(Instant(), default=None)
    """When the deadline was extended for lack of a quorum, which can happen once. None if it was not."""
    votes_from: datetime | None = column(Instant(), default=None)
    """When the discussion period ends, or None if the terms set no such period."""
    asked_at: datetime | None = column(Instant(), default=None)
    """When members were asked to vote, after the discussion period."""
    veto_until: datetime | None = column(Instant(), default=None)
    """The deadline for a veto. None if no one is asked, or the terms set no time limit."""
    unopposed_at: datetime | None = column(Instant(), default=None)
    """When the veto deadline was found to have passed without a veto."""
    title_history: str | None = column(Text(), default=None)
    """Every title, one per line, if it has been edited. The first was frozen, and queries give the last as `title`."""
    edition: int = column(Integer, default=EDITION, server_default="1")
    """The edition of the counting rules that applies, which is the one in force when the decision opened."""
    translated: Mapping[str, Mapping[str, str]] | None = column(Document(), default=None)
    """The IDs of the translations of the title and text, by field and language. None if there are none.

    Only storage uses this field. Queries return a title and text that carry their translations (see `Title`).
    """
    matter: str = Field(default="", nullable=True)
    """The ID of the matter that it belongs to. If it is stored without one, it starts a matter under its own ID."""
    committed_pence: int | None = column(Number, default=None)
    """How much stays spent although ratification was refused. None means all of it, until someone says otherwise."""
    committed_at: datetime | None = column(Instant(), default=None)
    """When that amount was recorded, or None if no one has recorded it."""
    casting_until: datetime | None = column(Instant(), default=None)
    """When the casting vote on its tie lapses. None if there is no tie, or it arose before casting votes lapsed."""
    downtime_seconds: int | None = None
    """How long Quorate was unavailable while voting was open, or None if it never was."""
    correction: str | None = None
    """The ID of the last correction to change this motion. The log has every earlier wording, cost and result."""
    agreed: bool | None = None
    """Whether the motion was agreed without a vote, if a correction has changed that."""
    hold: Hold | None = column(Words(Hold), default=None)
    """Only a correction sets this. The decision's status says whether anyone may spend or act."""
    rescinds: bool | None = None
    """True if it rescinds the decision in `again_of` instead of replacing it. It then has no cost and no budget."""
    withdrawn_at: datetime | None = column(Instant(), default=None)
    """When a chair's action was withdrawn. Its `state` and `outcome` stay as they were announced."""
    withdrawn_by: str | None = None
    chair_extended_by: str | None = None
    """Who extended the deadline by hand, which can happen once. It is separate from the terms' own extension."""
    chair_extended_at: datetime | None = column(Instant(), default=None)
    withdrawn_reason: str | None = column(Text(), default=None)
    replaced_pence: int | None = column(Number, default=None)
    """The cost of the spending in force that it would replace, as it was when this decision opened."""
    reported_pence: int | None = column(Number, default=None)
    """The cost according to the standing report of spending. None if there is no report, or its cost is unknown."""
    is_out_of_order: bool | None = None
    """True while a report of spending stands, if the decision could not have started as that spending."""
    cost_confirmed_by: str | None = None
    """Who confirmed the cost, or that there is none, when the form questioned it."""
    named_pence: int | None = column(Number, default=None)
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
    departures: tuple[Departure, ...] | None = column(Kept(tuple[Departure, ...]), default=None)
    """The departures that were entered after it opened, with an earlier date. Read `Transaction.departures`.

    It is empty, and not None, once they have all been undone, because a ballot may then be a restored copy.
    """
    later_departures: tuple[LaterDeparture, ...] | None = column(Kept(tuple[LaterDeparture, ...]), default=None)
    """Those that were entered after it closed, while it could still be disputed."""
    new_officers: Mapping[str, str] | None = column(Document(), default=None)
    """By an office's seat, the seat of the person who had taken that office when the vote closed."""
    kept_from: str | None = None
    """The IDs of the people who must not read it, separated by spaces. Read it through `list_kept_from`."""

    uncompared = ("matter",)
    has_own_methods = True

    @classmethod
    def select(cls) -> Select[Any]:
        return cls.select_with_removed().where(IS_ON_RECORD)

    @classmethod
    def select_with_removed(cls) -> Select[Any]:
        return super().select().add_columns(ITEM_TITLES)

    @classmethod
    def select_by_id(cls) -> Select[Any]:
        return cls.select_with_removed().where(_decisions.c.id == bindparam("by"))

    @classmethod
    def from_row(cls, row: Sequence[Any]) -> Self:
        """Give a decision the title by which it is shown, so that everything that names it agrees.

        That is its latest title. A motion that is stored under its item's name has none, and is shown by its wording.
        """
        decision, size = super().from_row(row), len(cls.field_names)
        if decision.title_history:
            return replace(decision, title=decision.titles[-1])
        if len(row) > size and row[size] and _is_named_after_item(decision, row[size]):
            return replace(decision, title=MotionTitle(decision.text, decision.title, decision.ref))
        return decision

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

    def list_leavers(self, ratified_at: str = "") -> tuple[Departure, ...]:
        """Return the later departures that affect the vote itself or, given a meeting, its ratification there."""
        return tuple(row.departure for row in self.later_departures or () if row.ratified_at == ratified_at)

    @property
    def names_spending(self) -> bool:
        """Whether it has a cost, stated or not, or a member reported one. A rescission only inherits the rule."""
        return not self.rescinds and (bool(self.amount_pence or self.lacks_cost) or self.said_money)


class Decisions(Decision, table=True):
    unsettled: bool = flag(default=True)
    """Whether the decision may need follow-up. A check clears this, and later activity sets it again."""
    __table_args__ = (
        UniqueConstraint("team", "ref"),
        owned("bodies", "body"),
        ForeignKeyConstraint(("team", "terms"), ("terms.team", "terms.sha")),
        holds("state", "state IN ('open', 'closed', 'withdrawn')"),
        holds("channel", "channel IN ('meeting', 'remote', 'urgent')"),
        holds("amount", "amount_pence >= 0"),
        holds("attempt", "attempt >= 1"),
        holds("closed", "(state = 'closed') = (outcome IS NOT NULL) AND (state <> 'closed' OR closed_at IS NOT NULL)"),
        holds("not_yet_closed", "state <> 'open' OR (closed_at IS NULL AND processed_at IS NULL)"),
        where("state = 'open'", "ix_decisions_due", "closes_at"),
        where("unsettled", "ix_decisions_unsettled", "team", "body"),
        Index(None, "team", "body", "opened_at"),
        Index(None, "team", "again_of"),
        Index(None, "team", "matter"),
        where("kept_from IS NOT NULL", "ix_decisions_kept", "team", "body"),
        Index("ix_decisions_newest", "team", "body", "state", "opened_at", "id"),
    )


_MIN_CUT_LENGTH = 140
_decisions = table_of(Decisions)
_tabled, _item = table_of(TabledDecisions).alias().c, table_of(AgendaItems).alias().c
_titles_of_item = (
    select(_item.title + literal_column("'\n'", Text) + func.coalesce(_item.former_titles, literal_column("''", Text)))
    .where(_item.team == _tabled.team, _item.id == _tabled.item)
    .scalar_subquery()
)
ITEM_TITLES = (
    select(_titles_of_item)
    .where(_tabled.team == _decisions.c.team, _tabled.decision == _decisions.c.id)
    .correlate(_decisions)
    .label("item_titles")
)
"""Every title that a motion's agenda item has had, one per line. It is null for any other decision.

It is not a join, because PostgreSQL would read every item for each decision until it had statistics on the tables.
"""
IS_ON_RECORD = _decisions.c.is_removed.is_(None)


def _is_named_after_item(motion: Decision, item_titles: str) -> bool:
    """An item's title can be longer than a decision's, and is then cut short."""
    start = motion.title.removesuffix("…").rstrip()
    is_cut = len(motion.title) >= _MIN_CUT_LENGTH
    is_same = any(title == motion.title or (is_cut and title.startswith(start)) for title in item_titles.split("\n"))
    return is_same and bool(motion.text.strip()) and not motion.translated


class CastBallotFact(Fact):
    """A submitted ballot. Only the seat's `live` ballot counts, but the others stay on record."""

    team: str
    id: str
    """The reference shown to the voter, such as `7Q3F-2K`."""
    decision: str
    seat: str
    cast_by: str
    capacity: Capacity = column(Words(Capacity))
    choice: Choice = column(Words(Choice))
    cast_at: datetime = column(Instant())
    action_ts: str = ""
    """Slack's timestamp for the click. A voter's later click wins, whichever request arrives first."""
    live: bool = True
    ended: str = ""
    """Why the ballot no longer counts: `superseded`, `recused` or `withdrawn`."""
    reason: str | None = column(Text(), default=None)
    """The reason for voting against, if the terms ask for one and it was given."""
    on_web: bool = flag(default=False)
    """Whether the voter cast it on the web page, and not in Slack."""

    has_own_methods = True

    def is_copy_of(self, other: CastBallotFact) -> bool:
        """Return whether this is the same vote under another reference, stored when a departure was reviewed."""
        is_same_act = (self.cast_by, self.cast_at, self.action_ts) == (other.cast_by, other.cast_at, other.action_ts)
        return is_same_act and self.choice is other.choice and self.id != other.id


class Ballots(CastBallotFact, Numbered, table=True):
    second: bool = flag(default=False)
    """Whether this was a person's second counted ballot on a decision that ended before that was forbidden."""
    __table_args__ = (
        UniqueConstraint("team", "decision", "id"),
        ForeignKeyConstraint(("team", "decision", "seat"), ("electors.team", "electors.decision", "electors.seat")),
        holds("capacity", "capacity IN ('self', 'alternate')"),
        holds("choice", "choice IN ('for', 'against', 'abstain')"),
        holds("live", "live = (ended = '')"),
        Index(None, "team", "cast_by"),
        where("live", "uq_ballots_live", "team", "decision", "seat", unique=True),
        where("live AND NOT second", "uq_ballots_person", "team", "decision", "cast_by", unique=True),
    )


class Nomination(Fact):
    """The nomination of a person to act as a seat's alternate on one decision."""

    team: str
    id: str
    body: str
    decision: str | None
    seat: str
    person: str
    nominated_by: str
    nominated_at: datetime = column(Instant())
    state: OfferState = column(Words(OfferState), default=OfferState.OFFERED)
    answered_at: datetime | None = column(Instant(), default=None)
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


class Nominations(Nomination, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        owned("decisions", "decision"),
        Index(None, "team", "decision"),
        Index(None, "team", "person"),
        holds("state", "state IN ('offered', 'accepted', 'declined', 'ended')"),
        holds("answered", "state IN ('offered', 'ended') OR answered_at IS NOT NULL"),
    )


class Translations(Row, table=True):
    """Translations of typed text, keyed to the source text (`source` is its SHA-256) and not to where it is used.

    A different translation of the same text gets a new row, so existing references keep their translation.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    source: str
    language: str
    words: str = column(Text())


class Electors(Row, table=True):
    team: str = Field(primary_key=True)
    decision: str = Field(primary_key=True)
    seat: str = Field(primary_key=True)
    person: str | None
    __table_args__ = (owned("decisions", "decision"), Index(None, "team", "decision", "person"))


class Counters(Row, table=True):
    """The last number given to a decision of a body in a year."""

    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    year: int = Field(primary_key=True)
    last: int
    __table_args__ = (owned("bodies", "body"),)


class FormerNames(Row, table=True):
    """People's former names, each with the time until which it was used."""

    team: str = Field(primary_key=True)
    person: str = Field(primary_key=True)
    until: datetime = Field(sa_column=Column(Instant(), primary_key=True))
    name: str
