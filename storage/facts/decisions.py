"""Bodies, people, decisions, ballots and nominations, as they are kept."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import EDITION, Capacity, Channel, Choice
from storage.facts.acting import OfferState


class PersonKind(StrEnum):
    MEMBER = "member"
    GUEST = "guest"
    STRANGER = "stranger"
    DEACTIVATED = "deactivated"
    BOT = "bot"


class Notices(StrEnum):
    """How much somebody wants to be sent."""

    ALL = "all"
    OWED = "owed"
    DIGEST = "digest"


class DecisionState(StrEnum):
    OPEN = "open"
    CLOSED = "closed"
    WITHDRAWN = "withdrawn"


@dataclass(frozen=True, slots=True, kw_only=True)
class Person:
    """Somebody of one workspace; identity is `(team, id)`, never a display name."""

    team: str
    id: str
    name: str
    zone: str = "Europe/London"
    language: str = "en"
    kind: PersonKind = PersonKind.MEMBER
    notices: Notices = Notices.ALL


@dataclass(frozen=True, slots=True, kw_only=True)
class Body:
    team: str
    id: str
    key: str
    """Short, unique in the workspace, stands in references: `cluster`."""
    name: str
    channel: str
    """The Slack channel in which cards and results are posted."""
    terms: str
    """SHA-256 of the terms now in force (hex)."""
    language: str = "en"
    missed_since: datetime | None = None
    """Whatever was due before is overtaken by the next of its kind; None: what was missed stays owed from the first."""
    public: bool = False
    """Whether its decisions and approved minutes may be published."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Elector:
    """One seat of the electorate that was frozen when a decision was opened. `person` None: vacant."""

    seat: str
    person: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    team: str
    id: str
    """Opaque; all that a button's value or a message's metadata ever holds."""
    ref: str
    """For people: `cluster-2026-3`."""
    body: str
    title: str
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
    """The ended decision that this one opens again."""
    closes_at: datetime | None = None
    closes_as_entered: str = ""
    """The deadline as somebody typed it, with `zone`: an instant, a zone and the text as entered are kept."""
    zone: str = "Europe/London"
    state: DecisionState = DecisionState.OPEN
    closed_at: datetime | None = None
    """As of when it closed: the deadline, even if the program was down then."""
    processed_at: datetime | None = None
    outcome: Outcome | None = None
    """As announced when it closed; what was signed or ratified since is derived by `decide` from the record."""
    card_ts: str = ""
    result_ts: str = ""
    money_class: str | None = None
    """The class that judges it since a member said that it commits money, or took that back; None: nobody did."""
    confidential: str | None = None
    """Why it is kept among the members; None: it is not."""
    consulted: str | None = None
    """Who was consulted on it; None: nobody said."""
    papers: str | None = None
    """What members can read before they vote, a link or a name a line; None: nothing."""
    reminded_at: datetime | None = None
    """When somebody last had everybody reminded who had not answered."""
    corrected_as: str | None = None
    """The reference under which it was opened again with a mistake put right, before anybody had voted."""
    extended_at: datetime | None = None
    """When its deadline was put off, once, because there was no quorum; None: it was not."""
    votes_from: datetime | None = None
    """When the time for discussion ends; None: the terms give none."""
    asked_at: datetime | None = None
    """When members were asked to vote, after the time for discussion."""
    veto_until: datetime | None = None
    """Until when those who were asked can veto it; None: nobody is asked, or the terms set no time."""
    unopposed_at: datetime | None = None
    """When that time was found to have passed without a veto."""
    edition: int = EDITION
    """By which rules of counting it is judged: those of the day on which it opened."""
    translated: Mapping[str, Mapping[str, str]] | None = None
    """Where title and text stand in other languages: by field and language a translation's id. None: nowhere.

    The store keeps this: whoever asks for the decision gets words that know their translations (see `Title`).
    """
    matter: str = field(default="", compare=False)
    """The ID of the matter that it belongs to. If it is stored without one, it starts a matter under its own ID."""
    committed_pence: int | None = None
    """How much stays spent although ratification was refused. None means all of it, until someone says otherwise."""
    committed_at: datetime | None = None
    """When that amount was recorded, or None if no one has recorded it."""
    casting_until: datetime | None = None
    """When the casting vote on its tie lapses. None if there is no tie, or it arose before casting votes lapsed."""

    def discussed_at(self, now: datetime) -> bool:
        """Whether it is still being discussed, so that nobody votes yet."""
        return self.votes_from is not None and now < self.votes_from

    @property
    def judged_as(self) -> str:
        """The class by which it is judged now; `decision_class` is that under which it was opened."""
        return self.money_class or self.decision_class

    @property
    def said_money(self) -> bool:
        """Whether a member has said that it commits money, and that stands."""
        return self.judged_as != self.decision_class


@dataclass(frozen=True, slots=True, kw_only=True)
class CastBallotFact:
    """One ballot handed in. `live` is the one that counts for the seat; the others stay on record."""

    team: str
    id: str
    """Its reference for the voter: `7Q3F-2K`."""
    decision: str
    seat: str
    cast_by: str
    capacity: Capacity
    choice: Choice
    cast_at: datetime
    action_ts: str = ""
    """Slack's own time of the tap: of two ballots of one caster the later tap stands, in whatever order they came."""
    live: bool = True
    ended: str = ""
    """Why it counts no more: `superseded`, `recused`, `withdrawn`."""
    reason: str | None = None
    """Why it is against, where the terms ask for that; None: nobody said."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Nomination:
    """Somebody nominated to act in a seat as its alternate, for one decision."""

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
    """The standing nomination, or that for a meeting or a period, from which the right on this decision comes."""
    authority: bool | None = None
    """Whether with delegated authority, where the terms ask; None: they do not."""
    standing: bool | None = None
    """It comes from a standing nomination: the member is asked first, and whoever acts first acts."""
