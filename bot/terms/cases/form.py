"""The schema of a case about a decision or an act: the facts that it may state and the results it may expect."""

import re
from collections.abc import Mapping
from datetime import date, datetime
from typing import Annotated, Literal, Self

from pydantic import BaseModel, BeforeValidator, ConfigDict, Field, PlainValidator, model_validator

from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Channel, Choice, Entry

DAY = re.compile(r"(19\d{2}|2\d{3})-\d{2}-\d{2}")
LOCAL = re.compile(r"(19\d{2}|2\d{3})-\d{2}-\d{2}T\d{2}:\d{2}(:\d{2})?")


def read_clause(value: object) -> str:
    if isinstance(value, str):
        return value
    if isinstance(value, int) and not isinstance(value, bool):
        return str(value)
    raise ValueError("must be a clause number")


def read_moment(value: object) -> datetime:
    """Parse a local date and time with no offset, such as 2026-03-02T10:00. Raise ValueError otherwise."""
    try:
        return datetime.fromisoformat(value if isinstance(value, str) and LOCAL.fullmatch(value) else "")
    except ValueError:
        raise ValueError("must be a local date and time such as 2026-03-02T10:00") from None


def read_day(value: object) -> date:
    try:
        return date.fromisoformat(value if isinstance(value, str) and DAY.fullmatch(value) else "")
    except ValueError:
        raise ValueError("must be a date such as 2026-03-02") from None


Why = Literal[
    "recused",
    "not-entitled",
    "no-seat",
    "lapsed",
    "not-notified",
    "alternate-acting",
    "attending",
    "proxy-over-limit",
    "organisation-split",
    "not-the-lead",
    "casting-only",
    "alternate-over-limit",
    "without-reason",
]
Name = Annotated[str, Field(min_length=1, max_length=300)]
Seat = Annotated[str, Field(min_length=1, max_length=60)]


Clause = Annotated[str, PlainValidator(read_clause)]


Moment = Annotated[datetime, BeforeValidator(read_moment)]
Day = Annotated[date, BeforeValidator(read_day)]


class Form(BaseModel):
    """The base model for every part of a case. It rejects unknown keys and never coerces types."""

    model_config = ConfigDict(extra="forbid", frozen=True, strict=True)


class AlternateFacts(Form):
    """The alternate who acts in a seat."""

    notified: bool = True


class ActingFacts(AlternateFacts):
    """The alternate who acts in a seat on a decision.

    `unruled` means that they declared an interest of their own that has no ruling yet.
    """

    unruled: bool = False


class MissedFacts(Form):
    """The number of meetings or votes in a row that a member has missed."""

    meetings: Annotated[int, Field(ge=0)] = 0
    without_word: Annotated[int, Field(ge=0)] = 0
    votes: Annotated[int, Field(ge=0)] = 0


class ProxyFacts(Form):
    """A proxy vote, with its holder and any instruction."""

    holder: Seat
    instruct: Choice | None = None


class CountFacts(Form):
    """The hands of those present who have no ballot, counted without names."""

    for_: Annotated[int, Field(ge=0)] = Field(default=0, alias="for")
    against: Annotated[int, Field(ge=0)] = 0
    abstain: Annotated[int, Field(ge=0)] = 0


class Expectation(Form):
    """The results that a case expects. It must give at least one key."""

    @model_validator(mode="after")
    def _check_not_empty(self) -> Self:
        if not self.model_fields_set:
            raise ValueError("must expect something")
        return self


class DecisionExpectation(Expectation):
    """The expected outcome of a decision."""

    result: Result | None = None
    waiting_for: tuple[Waiting, ...] | None = None
    quorate: bool | None = None
    present: int | None = None
    quorum: int | None = None
    for_: int | None = Field(default=None, alias="for")
    against: int | None = None
    abstain: int | None = None
    needed: int | None = None
    base: int | None = None
    refused: dict[Seat, Why] | None = None
    cites: tuple[Clause, ...] | None = None


class ActExpectation(Expectation):
    """Whether an act is expected to be allowed, and under which clause."""

    allowed: bool | None = None
    clause: Clause | None = None


class NoticeExpectation(ActExpectation):
    """The expected result of a notice check."""

    earliest: Day | None = None


class MeetingExpectation(Expectation):
    """The expected due dates of the duties around a meeting."""

    due: dict[Seat, Day | None] | None = None


class YearExpectation(Expectation):
    """The expected due dates of calendar duties."""

    due: dict[Seat, tuple[Day, ...] | None] | None = None


class DecisionFacts(Form):
    """A decision's class and channel and, if time matters, the local times at which it opened and closed."""

    class_: Seat = Field(alias="class")
    cost: Annotated[float, Field(ge=0, le=10**12)] | None = None
    """In the terms' currency. If the terms have bands, it chooses the class."""
    channel: Channel = Channel.MEETING
    attempt: Annotated[int, Field(ge=1)] = 1
    rescinds: bool = False
    """It rescinds an earlier decision, whose class is the one that is given."""
    by: Seat | None = None
    chair_away: bool = False
    opened: Moment | None = None
    closed: Moment | None = None


class NoticeFacts(Form):
    """A meeting and its notice, in the body's local time. `consent` lists the seats that agree to short notice."""

    kind: Seat
    given: Moment
    held: Moment
    consent: tuple[Seat, ...] = ()
    vacant: tuple[Seat, ...] = ()


class MeetingFacts(Form):
    """A meeting, in the body's local time. If `kind` is omitted, the duties of every kind of meeting apply."""

    kind: Seat = "ordinary"
    held: Moment

    @property
    def asked_kind(self) -> str:
        """The kind of meeting if the case states it, or else ""."""
        return self.kind if "kind" in self.model_fields_set else ""


class YearFacts(Form):
    """A range of dates, and the dates from which recurring duties are counted."""

    from_: Day = Field(alias="from")
    to: Day
    adopted: Day | None = None
    chair_since: Day | None = None

    @model_validator(mode="after")
    def _in_order(self) -> Self:
        if self.to < self.from_:
            raise ValueError("must not end before it starts")
        return self


class Case(Form):
    """The fields that every kind of case has."""

    name: Name
    clause: Clause | None = None
    expect: Expectation


class DecisionCase(Case):
    """A case that checks the outcome of a closed decision.

    `missed` gives the meetings or votes that members had missed in a row. `conflicts` lists the seats recused by a
    ruling, and `unruled` those with a declared interest and no ruling. `without_reason` lists the seats that gave no
    reason for a vote against or a block. `had_quorum` means that the meeting was quorate earlier. `stands_in` means
    that the chair named the presiding member to stand in. `entry` says that a second person has not confirmed the
    record or has refused to, or that the meeting was held without due notice. `rules` says, by ID, whether each
    unchecked rule was found to be met.
    """

    decision: DecisionFacts
    vacant: tuple[Seat, ...] = ()
    missed: dict[Seat, MissedFacts] = Field(default_factory=dict)
    present: tuple[Seat, ...] = ()
    alternates: dict[Seat, ActingFacts] = Field(default_factory=dict)
    presiding: Seat | None = None
    stands_in: bool = False
    conflicts: tuple[Seat, ...] = ()
    unruled: tuple[Seat, ...] = ()
    proxies: dict[Seat, ProxyFacts] = Field(default_factory=dict)
    positions: dict[Seat, Choice] = Field(default_factory=dict)
    lacks_authority: tuple[Seat, ...] = ()
    without_reason: tuple[Seat, ...] = ()
    had_quorum: bool = False
    objects: tuple[Seat, ...] | None = None
    ballots: dict[Seat, Choice] = Field(default_factory=dict)
    count: CountFacts | None = None
    casting: Choice | Literal["declined", "lapsed", "corrected"] | None = None
    entry: Entry | None = None
    rules: dict[str, bool] = Field(default_factory=dict)
    signed: bool | None = None
    unopposed: bool = False
    ratified: bool | None = None
    expect: DecisionExpectation


class NoticeCase(Case):
    notice: NoticeFacts
    expect: NoticeExpectation


class MeetingCase(Case):
    meeting: MeetingFacts
    expect: MeetingExpectation


class YearCase(Case):
    year: YearFacts
    expect: YearExpectation


def _parse_actor(value: object) -> str:
    """Validate an actor: a seat, an attendee, or a role written as "role: secretariat" or just "secretariat"."""
    role = value.get("role") if isinstance(value, Mapping) and set(value) == {"role"} else None
    if isinstance(value, str) and value.startswith("role:"):
        role = value.removeprefix("role:").strip()
    elif isinstance(value, str) and value in ROLES:
        role = value
    if role is not None and role not in ROLES:
        raise ValueError("must be one of the roles: " + ", ".join(ROLES))
    if role is None and not isinstance(value, str):
        raise ValueError("must be a member's or attendee's ID, or role: secretariat")
    return f"role:{role}" if role is not None else str(value)


ROLES = ("secretariat", "signatory", "attendee")
Actor = Annotated[str, PlainValidator(_parse_actor)]


class OpenWith(Form):
    """The facts for opening a decision. Omitting `consensus_tried`, `seconded_by`, `kind` or `held` skips its check.

    `kind` is the kind of meeting, `held` is when the matter is put, and `given` is when members were notified of it.
    `lost` gives, by class, the day on which the same matter was not carried.
    """

    class_: Seat = Field(alias="class")
    channel: Channel = Channel.MEETING
    reason: str = ""
    consulted: str = ""
    consensus_tried: bool = True
    chair_away: bool = False
    seconded_by: tuple[Seat, ...] | None = None
    kind: str | None = None
    held: Moment | None = None
    given: Moment | None = None
    lost: dict[Seat, Day] = Field(default_factory=dict)


class CastWith(Form):
    channel: Channel = Channel.MEETING
    conflicts: tuple[Seat, ...] = ()
    closed: bool = False
    alternates: dict[Seat, AlternateFacts] = Field(default_factory=dict)
    vacant: tuple[Seat, ...] = ()
    for_seat: Seat | None = None


class CallWith(Form):
    """The facts for calling a meeting. `called` is the day on which it is called.

    `asked_by` lists the members who requested it, and `asked` is the day on which enough of them had.
    """

    kind: Seat = "ordinary"
    matters: tuple[str, ...] = ()
    asked_by: tuple[Seat, ...] = ()
    asked: Day | None = None
    called: Day | None = None

    @model_validator(mode="after")
    def _check_dates(self) -> Self:
        if self.asked_by and (self.asked is None or self.called is None):
            raise ValueError("asked_by needs the dates of the request and of the call")
        return self


class StopWith(Form):
    """The facts for stopping a vote. `asked_by` lists the other members who ask for it."""

    asked_by: tuple[Seat, ...] = ()


class StandDownWith(Form):
    agreed_by: tuple[Seat, ...] = ()


class NominateWith(Form):
    """The facts for naming an alternate at the time `given`, for a meeting `held` at another.

    `sent` is the number of other meetings that year to which the member sent an alternate.
    """

    person: str = ""
    holds_seat: Seat | None = None
    acts_for: tuple[Seat, ...] = ()
    given: Moment | None = None
    held: Moment | None = None
    sent: Annotated[int, Field(ge=0)] = 0


class ProxyWith(Form):
    holder: Seat
    holder_has: Annotated[int, Field(ge=0)] = 0


class CastingWith(Form):
    tied: bool
    presiding: Seat | None = None
    conflicts: tuple[Seat, ...] = ()


class SignWith(Form):
    decided_by: Seat = "group"
    conflicts: tuple[Seat, ...] = ()


class RuleWith(Form):
    of: Seat


class CloseWith(Form):
    financial_log: bool = False


class ActCase[With: Form](Case):
    """A case that checks whether an act is in order. `with` holds the facts that the act needs."""

    act: Seat
    by: Actor
    with_: With = Field(alias="with")
    expect: ActExpectation


ACTS: Mapping[str, type[Form]] = {
    "open-decision": OpenWith,
    "cast-ballot": CastWith,
    "call-meeting": CallWith,
    "stop-vote": StopWith,
    "stand-down-meeting": StandDownWith,
    "nominate-alternate": NominateWith,
    "give-proxy": ProxyWith,
    "give-casting-vote": CastingWith,
    "sign": SignWith,
    "rule-on-conflict": RuleWith,
    "close-meeting": CloseWith,
}

ACT_CASES: Mapping[str, type[Case]] = {
    "open-decision": ActCase[OpenWith],
    "cast-ballot": ActCase[CastWith],
    "call-meeting": ActCase[CallWith],
    "stop-vote": ActCase[StopWith],
    "stand-down-meeting": ActCase[StandDownWith],
    "nominate-alternate": ActCase[NominateWith],
    "give-proxy": ActCase[ProxyWith],
    "give-casting-vote": ActCase[CastingWith],
    "sign": ActCase[SignWith],
    "rule-on-conflict": ActCase[RuleWith],
    "close-meeting": ActCase[CloseWith],
}
KINDS: Mapping[str, type[Case]] = {
    "decision": DecisionCase,
    "act": ActCase,
    "notice": NoticeCase,
    "meeting": MeetingCase,
    "year": YearCase,
}
