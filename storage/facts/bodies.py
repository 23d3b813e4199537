"""Records for setting up a body and changing its people: drafts, versions of terms, appointments, contacts."""

from collections.abc import Mapping
from datetime import datetime
from enum import StrEnum

from sqlalchemy import ForeignKeyConstraint, Index, String, Text, UniqueConstraint
from sqlmodel import Field

from storage.columns import Document, Instant, Number, Words
from storage.facts.base import Fact, Numbered, Row, column, holds, owned, where

INTERVIEWED = ("document", "interview")
"""The sources of a draft whose terms are built by an interview."""
NEVER_BEGAN = "never-began"
"""The reason recorded for an appointment that was cancelled before it took effect."""


class DraftState(StrEnum):
    """The state of a draft body, or of a draft change to its terms."""

    OPEN = "open"
    SUBMITTED = "submitted"
    """The draft awaits confirmation by a second person."""
    ACTIVATED = "activated"
    DROPPED = "dropped"


class PlaceKind(StrEnum):
    """The kinds of position that a person can be appointed to."""

    SEAT = "seat"
    ATTENDEE = "attendee"
    OFFICE = "office"


class AppointmentState(StrEnum):
    COMING = "coming"
    CURRENT = "current"
    ENDED = "ended"


class Draft(Fact):
    """A body that is being set up or, if `body` is set, a new version of that body's terms."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    started_by: str
    started_at: datetime = column(Instant())
    body: str | None = None
    key: str = ""
    name: str = ""
    channel: str = ""
    channel_name: str = ""
    """The channel's name when it was chosen, so that the second person can identify it."""
    shared: bool = False
    """Whether the channel is shared with another workspace."""
    source: str = ""
    """The name of the shipped terms that were chosen, or `own`."""
    terms: Mapping[str, object] = column(Document(), default_factory=dict)
    """The terms as written, with their blanks unfilled. Empty until they are chosen."""
    fill: Mapping[str, object] = column(Document(), default_factory=dict)
    seats: Mapping[str, object] = column(Document(), default_factory=dict)
    attendees: Mapping[str, object] = column(Document(), default_factory=dict)
    officers: Mapping[str, object] = column(Document(), default_factory=dict)
    """Maps each office to a list of people in this workspace."""
    outside: Mapping[str, object] = column(Document(), default_factory=dict)
    """Maps each office to a list of external holders, each as [name, email address]."""
    holds_from: str = ""
    """For a change of terms, the first day on which it applies, as an ISO date in the terms' time zone."""
    agreed: str = column(Text(), default="")
    language: str = column(String(), default="", server_default="en")
    """The language of the body's channel: `en`, `cy` or `both`. Empty until it is chosen."""
    since: Mapping[str, object] = column(Document(), default_factory=dict, server_default="{}")
    """Maps each place to its holder's first day in post (ISO), with `all` as the default.

    Anyone not covered starts when the body is activated.
    """
    above: Mapping[str, object] = column(Document(), default_factory=dict, server_default="{}")
    """The parent body: either `body` (its ID), or the `name` and `email` of an external parent."""
    listed: str | None = column(Text(), default=None)
    """A pasted list of people, held until the user confirms how it was parsed."""
    list_answers: Mapping[str, object] = column(Document(), default_factory=dict, server_default="{}")
    """The organisations that were named for its lists, and the answer about each person's vote."""
    interview: Mapping[str, object] = column(Document(), default_factory=dict, server_default="{}")
    """The dumped `Interview` that the terms are built from. Empty if they come from elsewhere."""
    interview_digest: str | None = None
    """A hash of the finished interview together with the terms built from it. None while a step is open."""
    first_attempts: Mapping[str, object] = column(Document(), default_factory=dict, server_default="{}")
    """Maps each approver of this submission to the examples that they first answered differently.

    Each has the commitment to its `question`, the answer `given` and the answer `expected`.
    """
    history: Mapping[str, object] = column(Document(), default_factory=dict, server_default="{}")
    """The dumped `History` of the changes made in "Your rules". Empty until the first, and once the draft has ended."""
    state: DraftState = column(Words(DraftState), default=DraftState.OPEN)
    submitted_by: str | None = None
    submitted_at: datetime | None = column(Instant(), default=None)
    answered_by: str | None = None
    answered_at: datetime | None = column(Instant(), default=None)

    @property
    def begun(self) -> bool:
        """Whether anything has been saved in the draft. Viewing the first step does not count."""
        return bool(self.source if self.body is None else self.holds_from)

    @property
    def was_returned(self) -> bool:
        """Whether the second person has asked for changes since the draft was last submitted."""
        return self.state is DraftState.OPEN and self.answered_by not in {None, self.submitted_by}

    @property
    def is_interviewed(self) -> bool:
        """Whether the terms are to come from an interview, with a document or without."""
        return self.source in INTERVIEWED


class Drafts(Draft, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        holds("state", "state IN ('open', 'submitted', 'activated', 'dropped')"),
        holds("submitted", "state NOT IN ('submitted', 'activated') OR submitted_by IS NOT NULL"),
        holds("two_people", "state <> 'activated' OR (answered_by IS NOT NULL AND answered_by <> submitted_by)"),
        Index(None, "team", "state"),
    )


class Version(Fact):
    """One version of a body's terms. Append-only."""

    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    version: int = column(Number, primary_key=True)
    """Versions are numbered from 1."""
    terms: str
    """SHA-256 of the terms (hex)."""
    holds_from: datetime = column(Instant())
    agreed: str = column(Text())
    """Free text that says who agreed the version, and when."""
    entered_by: str
    confirmed_by: str
    entered_at: datetime = column(Instant())
    has_exact_reminders: bool | None = True
    """None if it was stored before 0.8.0, when the reminders of a task's last week were sent as one."""

    order_by = ("version",)


class Versions(Version, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        ForeignKeyConstraint(("team", "terms"), ("terms.team", "terms.sha")),
        holds("version", "version >= 1"),
    )


class AdoptedInterview(Fact):
    """The interview that a version of a body's terms came from. Append-only.

    It is stored apart from the version, because it holds whole documents and versions are read all the time.
    """

    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    version: int = column(Number, primary_key=True)
    interview: Mapping[str, object] = column(Document())
    cases: Mapping[str, object] = column(Document())
    """The answers to the worked examples, as a list under the key `cases`, like a file of cases."""


class Interviews(AdoptedInterview, table=True):
    __table_args__ = (
        ForeignKeyConstraint(("team", "body", "version"), ("versions.team", "versions.body", "versions.version")),
    )


class Appointment(Fact):
    """A person's appointment to a seat, an attendee's place or an office, between two inclusive dates."""

    team: str
    id: str
    body: str
    kind: PlaceKind = column(Words(PlaceKind))
    place: str
    person: str
    since: str
    """The first day, as an ISO date in the terms' time zone. Empty if it was not recorded."""
    until: str
    """The last day, or empty if no end is set."""
    agreed: str = column(Text())
    entered_by: str
    entered_at: datetime = column(Instant())
    state: AppointmentState = column(Words(AppointmentState))
    ended_by: str | None = None
    ended_at: datetime | None = column(Instant(), default=None)
    ended_why: str = column(Text(), default="")
    decision: str | None = None
    """The motion that elected them, if the appointment was made from one."""
    outgoing: str | None = None
    """For an appointment to an office, what was chosen for the person who held it."""
    moved_to: str | None = None
    """The seat in which their membership went on when this appointment ended."""
    member_since: str | None = None
    """The first day of their membership, if they came to this seat from another."""
    member_until: str | None = None
    """The last day of that membership, or empty if no end is set. An office can end sooner.

    A backdated departure also sets it, to the last day that was given.
    """
    began_at: datetime | None = column(Instant(), default=None)
    """When it took effect, if that was through a change of office. It never applies to anything earlier."""


class Appointments(Appointment, Numbered, table=True):
    __table_args__ = (
        UniqueConstraint("team", "id"),
        owned("bodies", "body"),
        Index(None, "team", "body"),
        where(
            "state = 'current' AND kind <> 'office'",
            "uq_appointments_current",
            *("team", "body", "kind", "place"),
            unique=True,
        ),
        holds("kind", "kind IN ('seat', 'attendee', 'office')"),
        holds("state", "state IN ('coming', 'current', 'ended')"),
        holds("days", "since = '' OR until = '' OR since <= until"),
        holds("ended", "(state = 'ended') = (ended_at IS NOT NULL)"),
    )


class HandoverState(StrEnum):
    ASKED = "asked"
    AGREED = "agreed"
    DECLINED = "declined"


class Handover(Fact):
    """A request to hand over a privileged position, which needs a second person's agreement.

    `leaves` means that the holder leaves and no successor is named yet.
    """

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    leaves: bool
    place: str
    person: str
    since: str
    until: str
    agreed: str = column(Text())
    asked_by: str
    asked_at: datetime = column(Instant())
    state: HandoverState = column(Words(HandoverState), default=HandoverState.ASKED)
    answered_by: str | None = None
    answered_at: datetime | None = column(Instant(), default=None)
    decision: str | None = None
    outgoing: str | None = None
    """These two are as in `Appointment`."""


class Handovers(Handover, table=True):
    __table_args__ = (
        owned("bodies", "body"),
        Index(None, "team", "body"),
        holds("state", "state IN ('asked', 'agreed', 'declined')"),
        holds("answered", "(state = 'asked') = (answered_at IS NULL)"),
    )


class Contact(Fact):
    """An office holder outside the workspace, identified by an email address."""

    team: str = Field(primary_key=True)
    id: str = Field(primary_key=True)
    body: str
    office: str
    name: str
    email: str
    entered_by: str
    entered_at: datetime = column(Instant())
    ended_at: datetime | None = column(Instant(), default=None)


class Contacts(Contact, table=True):
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "body"))


class Terms(Row, table=True):
    """Terms of reference, keyed by content hash. Identical terms in a workspace share one immutable row."""

    team: str = Field(primary_key=True)
    sha: str = Field(primary_key=True)
    words: str = column(Text())


class Seats(Row, table=True):
    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    seat: str = Field(primary_key=True)
    person: str | None
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "person"))


class Attendances(Row, table=True):
    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    attendee: str = Field(primary_key=True)
    person: str
    __table_args__ = (owned("bodies", "body"),)


class Offices(Row, table=True):
    team: str = Field(primary_key=True)
    body: str = Field(primary_key=True)
    office: str = Field(primary_key=True)
    person: str = Field(primary_key=True)
    __table_args__ = (owned("bodies", "body"), Index(None, "team", "person"))
